//! The torn log: entries as small squares with the values they write, standing on the disk; above them, what a crash wipes, and in
//! small print by which term they came.

use super::draft::{LINE, LOG, SQUARE};
use super::geometry::{Side, Spot};
use super::shape::{Point, Rect};
use super::svg::{Pen, group, keyed, path, rect, svg, title, translate, words};
use playground_core::view::{CellState, Kept, LogCell, LogView};
use yew::prelude::*;

/// The log of a node, of at most so many squares, under the first line of its block.
///
/// `over` is the room for flags over it: 0 if there are none. With `has_keys` an entry reads `x=3`, else `3`.
pub fn torn_log(log: &LogView, spot: &Spot, squares_max: usize, over: f64, has_keys: bool) -> Html {
    let shown = shown(log, squares_max);
    let hidden = log.last_index.saturating_sub(shown.len() as u64);
    let lead = if hidden > 0 { LEAD } else { 0.0 };
    let tail = if over > 0.0 && has_flag_ahead(log) { LEAD } else { 0.0 };
    let edge =
        |index: u64| lead + length(&shown[..shown.partition_point(|cell| cell.index <= index)], has_keys);
    let width = edge(u64::MAX).max(SQUARE * 2.0) + tail;
    let left = match spot.side {
        Side::Above | Side::Below => spot.block.x + (spot.block.w - width) / 2.0,
        Side::Left => spot.block.x + spot.block.w - width,
        Side::Right => spot.block.x,
    };
    let top = spot.block.y + LINE + 2.0;
    let mut parts = Vec::with_capacity(shown.len() + 4);
    if hidden > 0 {
        let dots = words("log-more", Point::new(4.0, over + 12.0), None, "…");
        parts.push(group("", vec![title(&format!("{hidden} earlier entries")), dots]));
    }
    if tail > 0.0 {
        parts.push(words("log-more", Point::new(width - tail + 4.0, over + 12.0), None, "…"));
    }
    let mut before = u64::MAX;
    let mut at = Point::new(lead, over);
    // Without small print, nothing else would tell a row of no-ops apart.
    let has_only_numbers = over == 0.0 && shown.len() > 1 && shown.iter().all(LogCell::is_no_op);
    for cell in shown {
        let label = if has_only_numbers { number(log, cell) } else { label(cell, has_keys) };
        parts.push(square(log, cell, at, &label));
        // Said once for all that came by the same number; flags stand to its right.
        if over > 0.0 && before != cell.term {
            parts.push(words("log-more", Point::new(at.x, over - 2.0), None, &number(log, cell)));
        }
        before = cell.term;
        at.x += pitch(&label);
    }
    if log.kept == Kept::Durable {
        parts.push(disk(width, over + LOG - 5.0));
    }
    let flags = log.flags.iter().enumerate().filter(|(position, _)| flies(log, *position) && over > 0.0);
    for (position, flag) in flags {
        let x = if flag.index > log.last_index { width } else { edge(flag.index).min(width) };
        parts.push(pennant(flag.label, flag.index, x, position));
    }
    let place = translate(Point::new(left, top));
    svg!("g", "class" = "log", "transform" = &place; parts)
}

/// Room for the dots that stand for earlier entries, or for places not yet taken.
const LEAD: f64 = 15.0;

/// The width of a letter in an entry.
const LETTER: f64 = 7.0;

/// The entries of a log that are drawn where there is room for so many squares: its last. Of those that write words there are fewer, so
/// that they can be read.
pub fn shown(log: &LogView, squares_max: usize) -> &[LogCell] {
    let mut left = room(log, squares_max);
    // A log that is shown whole needs no room for dots.
    if log.last_index == log.cells.len() as u64 && length(&log.cells, false) <= left + LEAD {
        return &log.cells;
    }
    let fits = |cell: &&LogCell| {
        left -= pitch(&label(cell, false));
        left >= 0.0
    };
    &log.cells[log.cells.len() - log.cells.iter().rev().take_while(fits).count()..]
}

/// Whether all of a log fits with the keys of its entries.
pub fn fits_with_keys(log: &LogView, squares_max: usize) -> bool {
    log.last_index == log.cells.len() as u64
        && log.cells.len() <= squares_max
        && length(&log.cells, true) <= room(log, squares_max) + LEAD
}

fn room(log: &LogView, squares_max: usize) -> f64 {
    (squares_max - usize::from(has_flag_ahead(log))) as f64 * SQUARE
}

fn length(cells: &[LogCell], has_keys: bool) -> f64 {
    cells.iter().map(|cell| pitch(&label(cell, has_keys))).sum()
}

/// The width of an entry with these letters, gap included.
fn pitch(label: &str) -> f64 {
    if label.len() > 2 { (label.len() + 1) as f64 * LETTER } else { SQUARE }
}

/// The letters in an entry. A word speaks for itself; of a long number the last two digits tell neighbours apart.
fn label(cell: &LogCell, has_keys: bool) -> String {
    let value = cell.value();
    if value.starts_with(|letter: char| letter.is_ascii_alphabetic()) {
        return value;
    }
    let mut words = cell.text.rsplit(' ').skip(1);
    match (words.next(), words.next()) {
        (Some("←"), Some(key)) if has_keys => [key, "=", &value].concat(),
        (Some("+"), Some(key)) if has_keys => [key, &value].concat(),
        _ if value.len() > 3 => value[value.len() - 2..].into(),
        _ => value,
    }
}

/// Whether a flag stands past the last entry: how far the log may grow.
fn has_flag_ahead(log: &LogView) -> bool {
    log.flags.iter().any(|flag| flag.index > log.last_index)
}

/// Whether a flag of a log is drawn, by its position. Before the first entry there is nothing to fly it at, and at one entry there is
/// room for one.
pub fn flies(log: &LogView, position: usize) -> bool {
    let index = log.flags.get(position).map_or(0, |flag| flag.index);
    index > 0 && log.flags[..position].iter().all(|other| other.index != index)
}

/// How entries are drawn: on the stage, and in the legend.
pub const STATES: [(CellState, &str, &str); 6] = [
    (CellState::Committed, "square is-committed", "cell-mark is-committed"),
    (CellState::Unaware, "square is-unaware", "cell-mark is-unaware"),
    (CellState::Uncommitted, "square is-uncommitted", "cell-mark is-uncommitted"),
    (CellState::Doomed, "square is-doomed", "cell-mark is-doomed"),
    (CellState::Betrayed, "square is-betrayed", "cell-mark is-betrayed"),
    (CellState::Gap, "square is-gap", "cell-mark is-gap"),
];

fn square(log: &LogView, cell: &LogCell, at: Point, label: &str) -> Html {
    let (_, class, _) = STATES[cell.state as usize];
    let word = log.meaning(cell.state);
    let said = match cell.state {
        CellState::Gap => format!("{}: {word}", cell.index),
        _ if log.number.is_empty() => format!("{}: {}, {word}", cell.index, cell.text),
        _ => format!("{}: {}, {} {}, {word}", cell.index, cell.text, log.number, cell.term),
    };
    let pitch = pitch(label);
    // Nobody asked for a no-op: it is round.
    let (w, round) = if cell.is_no_op() { (EDGE, EDGE / 2.0) } else { (pitch - SQUARE + EDGE, 2.0) };
    let middle = (pitch - 1.0) / 2.0;
    let place = translate(at);
    let parts = vec![
        title(&said),
        rect("", Rect { x: middle - w / 2.0, y: 0.75, w, h: EDGE }, round),
        words("", Point::new(middle, 12.5), None, label),
    ];
    keyed(cell.index, svg!("g", "class" = class, "transform" = &place; parts))
}

/// The edge of a square as it is drawn, without its outline.
const EDGE: f64 = 14.5;

/// The number that an entry came by, in two digits; empty for a gap, and in a tale.
fn number(log: &LogView, cell: &LogCell) -> String {
    match cell.term {
        _ if log.number.is_empty() || cell.state == CellState::Gap => String::new(),
        term if term < 100 => term.to_string(),
        term => format!("{:02}", term % 100),
    }
}

/// The line durable state stands on.
fn disk(width: f64, y: f64) -> Html {
    let right = width + 1.0;
    let mut pen = Pen::line(&[Point::new(-2.0, y - 4.0), Point::new(-2.0, y)]);
    pen.to('L', Point::new(right, y)).to('L', Point::new(right, y - 4.0));
    group("disk", vec![title("On disk: a crash leaves this"), path("", &pen.0)])
}

/// How flags are drawn, by their places in the log's list.
pub const PENNANTS: [&str; 3] = ["pennant is-solid", "pennant is-hollow", "pennant is-square"];

fn pennant(label: &str, index: u64, x: f64, position: usize) -> Html {
    let class = PENNANTS[position.min(PENNANTS.len() - 1)];
    let shape = if position < 2 { "M0 10.5V1L-6.5 3.75L0 6.5" } else { "M0 10.5V1H-6V6H0" };
    let place = translate(Point::new(x - 1.5, 0.0));
    let parts = vec![title(&format!("{label} {index}")), path("", shape)];
    svg!("g", "class" = class, "transform" = &place; parts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_that_write_words_are_fewer_and_wider() {
        let log = |value: &str| {
            let text = ["x ← ", value].concat();
            let cell = |index| LogCell { index, term: 1, text: text.clone(), state: CellState::Committed };
            let cells = (1..=9).map(cell).collect();
            let (title, number, done) = ("log", "term", "committed");
            LogView { title, kept: Kept::Durable, number, done, last_index: 9, cells, flags: vec![] }
        };
        assert_eq!(["7", "cat"].map(|value| shown(&log(value), 8).len()), [8, 4]);
        let labels = ["7", "cat"].map(|value| [true, false].map(|keys| label(&log(value).cells[0], keys)));
        assert_eq!(labels, [["x=7", "7"], ["cat", "cat"]]);
        assert_eq!([13, 14].map(|squares| fits_with_keys(&log("7"), squares)), [false, true]);
        assert_eq!(shown(&log("cat"), 3).last().map(|cell| cell.index), Some(9));
    }
}
