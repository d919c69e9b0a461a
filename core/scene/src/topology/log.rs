//! A node's log as a row of squares with the values that they write. A line under it marks a log that is on disk, and terms
//! and flags are drawn above it.

use super::layout::geometry::{Side, Spot};
use super::layout::node_size::{LINE, LOG, SQUARE};
use super::symbols::{paint_cell, paint_flag};
use super::{View, labels};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::{Anchor, Color, Font, Shape};
use playground_core::view::{CellState, Kept, LogCell, LogView};

/// What the entries show. It is decided for all nodes together, so that their logs can be compared.
#[derive(Clone, Copy)]
pub(super) struct EntryLabels {
    /// Whether a write reads `x=3`, and not `3`.
    pub has_keys: bool,
    /// Whether a no-op shows its term. With no terms over them, nothing else tells a row of no-ops apart.
    pub numbers_no_ops: bool,
}

impl EntryLabels {
    pub(super) fn of(view: &View<'_>, squares_max: usize) -> Self {
        let logs = || view.frame.nodes.iter().filter_map(labels::log);
        let is_row_of_no_ops = |log: &LogView| {
            let cells = visible_cells(log, squares_max);
            !log.number.is_empty() && cells.len() > 1 && cells.iter().all(LogCell::is_no_op)
        };
        Self {
            has_keys: logs().all(|log| fits_with_keys(log, squares_max)),
            numbers_no_ops: !view.drawing.geometry.has_flags() && logs().any(is_row_of_no_ops),
        }
    }
}

/// Draws the last entries of a log under the node's role.
///
/// `flags_height` is the space over the squares, in pixels; 0 hides flags and terms.
pub(super) fn draw_log(
    log: &LogView,
    spot: &Spot,
    squares_max: usize,
    flags_height: f64,
    EntryLabels { has_keys, numbers_no_ops }: EntryLabels,
) -> Shape {
    let visible_cells = visible_cells(log, squares_max);
    let hidden = log.last_index.saturating_sub(visible_cells.len() as u64);
    let lead = if hidden > 0 { ELLIPSIS_WIDTH } else { 0.0 };
    let tail = if flags_height > 0.0 && has_flag_ahead(log) { ELLIPSIS_WIDTH } else { 0.0 };
    let edge = |index: u64| {
        lead + length(&visible_cells[..visible_cells.partition_point(|cell| cell.index <= index)], has_keys)
    };
    let width = edge(u64::MAX).max(SQUARE * 2.0) + tail;
    let left = match spot.side {
        Side::Above | Side::Below => spot.block.x + (spot.block.w - width) / 2.0,
        Side::Left => spot.block.x + spot.block.w - width,
        Side::Right => spot.block.x,
    };
    let top = spot.block.y + LINE + 2.0;
    let mut parts = Vec::with_capacity(visible_cells.len() + 4);
    if hidden > 0 {
        let dots = small_text(Point::new(1.0, flags_height + 12.0), "…");
        parts.push(Shape::group([Shape::tooltip(format!("{hidden} earlier entries")), dots]));
    }
    if tail > 0.0 {
        parts.push(small_text(Point::new(width - tail + 4.0, flags_height + 12.0), "…"));
    }
    let mut before = u64::MAX;
    let mut at = Point::new(lead, flags_height);
    for cell in visible_cells {
        let label = if numbers_no_ops && cell.is_no_op() { number(log, cell) } else { label(cell, has_keys) };
        parts.push(square(log, cell, at, &label));
        // The term is shown once for each run of entries that share it.
        if flags_height > 0.0 && before != cell.term {
            parts.push(small_text(Point::new(at.x, flags_height - 2.0), &number(log, cell)));
        }
        before = cell.term;
        at.x += pitch(&label);
    }
    if log.kept == Kept::Durable {
        parts.push(disk(width, flags_height + LOG - 5.0));
    }
    let flags = log
        .flags
        .iter()
        .enumerate()
        .filter(|(position, _)| is_flag_drawn(log, *position) && flags_height > 0.0);
    for (position, flag) in flags {
        let x = if flag.index > log.last_index { width } else { edge(flag.index).min(width) };
        parts.push(draw_flag(flag.label, flag.index, x, position));
    }
    Shape::group(parts).translate(Point::new(left, top)).class("log")
}

fn small_text(at: Point, content: &str) -> Shape {
    Shape::text(at, Anchor::Start, Font::SMALL, content).fill(Color::Ink3).class("log-more")
}

/// The width of the ellipsis for earlier entries or for unused slots, in pixels.
const ELLIPSIS_WIDTH: f64 = 15.0;

/// Returns the last entries that fit into the width of `squares_max` squares. Entries with long values are wider.
pub(super) fn visible_cells(log: &LogView, squares_max: usize) -> &[LogCell] {
    let mut left = available_width(log, squares_max);
    // A log that is shown whole needs no room for dots.
    if log.last_index == log.cells.len() as u64 && length(&log.cells, false) <= left + ELLIPSIS_WIDTH {
        return &log.cells;
    }
    let fits = |cell: &&LogCell| {
        left -= pitch(&label(cell, false));
        left >= 0.0
    };
    &log.cells[log.cells.len() - log.cells.iter().rev().take_while(fits).count()..]
}

/// Returns whether the whole log fits if its entries show their keys.
fn fits_with_keys(log: &LogView, squares_max: usize) -> bool {
    log.last_index == log.cells.len() as u64
        && log.cells.len() <= squares_max
        && length(&log.cells, true) <= available_width(log, squares_max) + ELLIPSIS_WIDTH
}

fn available_width(log: &LogView, squares_max: usize) -> f64 {
    (squares_max - usize::from(has_flag_ahead(log))) as f64 * SQUARE
}

fn length(cells: &[LogCell], has_keys: bool) -> f64 {
    cells.iter().map(|cell| pitch(&label(cell, has_keys))).sum()
}

/// Returns the width of an entry with this label and the gap after it, in pixels.
fn pitch(label: &str) -> f64 {
    (Font::SMALL.width(label) + if label.len() > 2 { 5.0 } else { 3.0 }).ceil().max(SQUARE)
}

/// Returns the text in an entry. A long number is cut to its last two digits, which tell neighbours apart.
fn label(cell: &LogCell, has_keys: bool) -> String {
    let value = cell.value();
    if value.starts_with(|letter: char| letter.is_ascii_alphabetic()) {
        return value;
    }
    let mut words = cell.text.rsplit(' ').skip(1);
    match (words.next(), words.next()) {
        (Some("←"), Some(key)) if has_keys => format!("{key}={value}"),
        (Some("+"), Some(key)) if has_keys => format!("{key}{value}"),
        _ if value.len() > 3 => value[value.len() - 2..].into(),
        _ => value,
    }
}

/// Returns whether a flag is beyond the last entry, such as a limit on the log's growth.
fn has_flag_ahead(log: &LogView) -> bool {
    log.flags.iter().any(|flag| flag.index > log.last_index)
}

/// Returns whether the flag at this position in the list is drawn: not at index 0, and only the first at each index.
pub(super) fn is_flag_drawn(log: &LogView, position: usize) -> bool {
    let index = log.flags.get(position).map_or(0, |flag| flag.index);
    index > 0 && log.flags[..position].iter().all(|other| other.index != index)
}

/// The classes of each entry state.
pub(super) const STATES: [(CellState, &str); 6] = [
    (CellState::Committed, "square is-committed"),
    (CellState::Unaware, "square is-unaware"),
    (CellState::Uncommitted, "square is-uncommitted"),
    (CellState::Doomed, "square is-doomed"),
    (CellState::Betrayed, "square is-betrayed"),
    (CellState::Gap, "square is-gap"),
];

fn square(log: &LogView, cell: &LogCell, at: Point, label: &str) -> Shape {
    let (_, class) = STATES[cell.state as usize];
    let word = log.meaning(cell.state);
    let tooltip = match cell.state {
        CellState::Gap => format!("{}: {word}", cell.index),
        _ if log.number.is_empty() => format!("{}: {}, {word}", cell.index, cell.text),
        _ => format!("{}: {}, {} {}, {word}", cell.index, cell.text, log.number, cell.term),
    };
    let pitch = pitch(label);
    // A no-op is round, because no client asked for it.
    let (w, round) = if cell.is_no_op() { (EDGE, EDGE / 2.0) } else { (pitch - SQUARE + EDGE, 2.0) };
    let middle = (pitch - 1.0) / 2.0;
    let ink = match cell.state {
        CellState::Committed => Color::Surface,
        CellState::Betrayed => Color::OnDanger,
        _ => Color::Ink,
    };
    let parts = [
        Shape::tooltip(tooltip),
        paint_cell(Shape::rect(Rect { x: middle - w / 2.0, y: 0.75, w, h: EDGE }, round), cell.state),
        Shape::text(Point::new(middle, 12.5), Anchor::Middle, Font::SMALL, label).fill(ink),
    ];
    Shape::group(parts).translate(at).class(class)
}

/// The side of a square without its outline, in pixels.
const EDGE: f64 = 14.5;

/// Returns the last two digits of an entry's term. It is empty for a gap, and if the log hides its terms.
fn number(log: &LogView, cell: &LogCell) -> String {
    match cell.term {
        _ if log.number.is_empty() || cell.state == CellState::Gap => String::new(),
        term if term < 100 => term.to_string(),
        term => format!("{:02}", term % 100),
    }
}

/// Draws the line that marks a log as durable.
fn disk(width: f64, y: f64) -> Shape {
    let right = width + 1.0;
    let mut data = PathData::polyline(&[Point::new(-2.0, y - 4.0), Point::new(-2.0, y)]);
    data.push('L', Point::new(right, y)).push('L', Point::new(right, y - 4.0));
    Shape::group([Shape::tooltip("On disk: survives a crash"), Shape::path(data.0).stroke(Color::Ink2, 2.0)])
        .class("disk")
}

fn draw_flag(label: &str, index: u64, x: f64, position: usize) -> Shape {
    let shape = if position < 2 { "M0 10.5V1L-6.5 3.75L0 6.5" } else { "M0 10.5V1H-6V6H0" };
    let parts = [Shape::tooltip(format!("{label} {index}")), paint_flag(Shape::path(shape), position)];
    Shape::group(parts).translate(Point::new(x - 1.5, 0.0)).class("pennant")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_with_long_values_are_fewer_and_wider() {
        let log = |value: &str| {
            let text = format!("x ← {value}");
            let cell = |index| LogCell { index, term: 1, text: text.clone(), state: CellState::Committed };
            let cells = (1..=9).map(cell).collect();
            let (title, number, done) = ("log", "term", "committed");
            LogView { title, kept: Kept::Durable, number, done, last_index: 9, cells, flags: vec![] }
        };
        assert_eq!(["7", "cat"].map(|value| visible_cells(&log(value), 8).len()), [8, 5]);
        let labels = ["7", "cat"].map(|value| [true, false].map(|keys| label(&log(value).cells[0], keys)));
        assert_eq!(labels, [["x=7", "7"], ["cat", "cat"]]);
        assert_eq!([13, 14].map(|squares| fits_with_keys(&log("7"), squares)), [false, true]);
        assert_eq!(visible_cells(&log("cat"), 3).last().map(|cell| cell.index), Some(9));
    }
}
