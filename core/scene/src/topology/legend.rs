//! The legend. It explains only what is visible.

use super::disc::{VALUE_TINT, paint_activity};
use super::fill::{Fill, held_value, redundancy_note};
use super::layout::geometry::Detail;
use super::log::{EntryLabels, STATES, is_flag_drawn, visible_cells};
use super::node::has_quorum;
use super::symbols::{self, BAR, BUNDLE, CELL, MessageLook, PENNANT, ROUND};
use super::{FONT, View, labels, unanswered_word};
use crate::geometry::Point;
use crate::words::counted;
use crate::{Anchor, Color, Picture, Shape};
use playground_core::protocol::Meta;
use playground_core::view::{Answer, CellState, LogView, MemberKind};
use std::collections::BTreeMap;

/// The space left and right of the legend, in pixels.
const PADDING: f64 = 16.0;
/// The gap between entries, in pixels.
const ENTRY_GAP: f64 = 14.0;
/// The gap between a symbol and its label, in pixels.
const SYMBOL_GAP: f64 = 6.0;
/// The height of a row, in pixels.
const ROW_HEIGHT: f64 = 24.0;

/// An item of the legend.
#[derive(Debug, Clone, PartialEq)]
pub struct Entry {
    /// The symbol; `None` for a note.
    pub symbol: Option<Picture>,
    /// Its meaning in a few words.
    pub label: String,
    /// What the page says about it on request.
    pub explanation: Option<&'static str>,
}

impl Entry {
    pub(super) fn note(label: String) -> Self {
        Self { symbol: None, label, explanation: None }
    }

    pub(super) fn new(symbol: Shape, label: &str) -> Self {
        Self { symbol: Some(symbols::sample(symbol, 18.0, 18.0)), ..Self::note(label.to_owned()) }
    }

    fn explained(self, explanation: &'static str) -> Self {
        Self { explanation: Some(explanation), ..self }
    }

    fn indent(&self) -> f64 {
        self.symbol.as_ref().map_or(0.0, |symbol| symbol.width + SYMBOL_GAP)
    }
}

/// Returns the row and the left edge of each entry, in a legend of a given width.
pub fn positions<'a>(entries: impl IntoIterator<Item = &'a Entry>, width: f64) -> Vec<(usize, f64)> {
    let (mut row, mut next) = (0, PADDING);
    let place = |entry: &Entry| {
        let length = entry.indent() + FONT.width(&entry.label);
        if next > PADDING && next + length > width - PADDING {
            (row, next) = (row + 1, PADDING);
        }
        let left = next;
        next += length + ENTRY_GAP;
        (row, left)
    };
    entries.into_iter().map(place).collect()
}

/// Draws entries in rows.
pub(super) fn draw(entries: Vec<Entry>, width: f64) -> Picture {
    let mut picture = Picture::new(width, 0.0, []);
    for ((row, x), entry) in positions(&entries, width).into_iter().zip(entries) {
        let at = Point::new(x + entry.indent(), 6.0 + (row as f64 + 0.5) * ROW_HEIGHT);
        let label = FONT.shorten(&entry.label, width - PADDING / 2.0 - at.x);
        picture.shapes.push(Shape::label(at, Anchor::Start, FONT, &label).fill(Color::Ink2));
        if let Some(symbol) = entry.symbol {
            let top = at.y - symbol.height / 2.0;
            picture.shapes.push(symbol.at(Point::new(x, top)));
        }
        picture.height = at.y + ROW_HEIGHT;
    }
    picture
}

/// Returns the entry of a message kind.
pub fn kind_entry(meta: &Meta, kind: u8) -> Option<Entry> {
    let spec = meta.messages.get(usize::from(kind))?;
    let explanation = match spec.name {
        "heartbeat" => "a periodic message that shows that its sender is still alive.",
        _ if spec.reply => "a reply to another message. Select one to see its fields.",
        _ => "a kind of message. Select one to see its fields.",
    };
    Some(Entry {
        symbol: Some(MessageLook::of(meta, kind).sample()),
        label: spec.name.into(),
        explanation: Some(explanation),
    })
}

/// Returns the entries for all symbols in use other than message kinds.
pub fn symbol_entries(view: &View<'_>) -> Vec<Entry> {
    const FORGED: &str = "M-8-5L-4-8L0-5L4-8L8-5L6 0L8 5L4 8L0 5L-4 8L-8 5L-6 0Z";
    const GATE: &str = "M-6-5.5H6V5.5H-6ZM0-9V-5.5M0 5.5V9";
    const CUT_LINK: &str = "M0-8V8M-4-8H4M-4 8H4";
    let fences = &view.drawing.fences;
    let mut entries = Vec::from_iter((!view.marked.is_empty()).then(finding_entry));
    push_dot_entries(view, &mut entries);
    for (is_drawn, path, label) in [
        (view.frame.flights.iter().any(|flight| flight.forged), FORGED, "a lie"),
        (
            fences.enclaves.iter().any(|enclave| enclave.side.is_none()),
            GATE,
            "reaches both sides of the partition",
        ),
        (!fences.ticks.is_empty(), CUT_LINK, "cut link"),
    ] {
        entries.extend(is_drawn.then(|| Entry::new(line(path), label)));
    }
    push_answer_entries(view, &mut entries);
    push_disc_entries(view, &mut entries);
    push_log_entries(view, &mut entries);
    entries
}

pub(super) fn finding_entry() -> Entry {
    Entry::new(symbols::warning(), "involved in what went wrong")
        .explained("the latest violation or anomaly concerns this node. It need not be at fault.")
}

fn line(path: &str) -> Shape {
    Shape::path(path).stroke(Color::Ink, 1.5)
}

fn push_dot_entries(view: &View<'_>, entries: &mut Vec<Entry>) {
    const ADVICE: &str = "pause, or point at a node, to see its messages.";
    let counts = || view.drawing.dots.iter().map(|dot| dot.count).filter(|count| *count > 1);
    let bundles = counts().count();
    if bundles > 0 {
        let label = format!("{} messages in {}", counts().sum::<usize>(), counted(bundles, "bundle"));
        entries.push(Entry::new(Shape::path(BUNDLE).fill(Color::Ink2), &label).explained(ADVICE));
    }
    if view.drawing.dots.len() > bundles {
        entries.push(
            Entry::new(Shape::circle(Point::default(), 5.0).fill(Color::Ink2), "one of many messages")
                .explained(ADVICE),
        );
    }
}

fn push_answer_entries(view: &View<'_>, entries: &mut Vec<Entry>) {
    const CROSSED: &str = "M-7-4H7V4H-7ZM-3-2.5L3 2.5M3-2.5L-3 2.5";
    let drawn =
        view.frame.nodes.iter().zip(&view.drawing.geometry.spots).filter(|(_, spot)| has_quorum(spot));
    let quorums = drawn.filter_map(|(node, _)| node.view.quorum.as_ref());
    let notches = quorums.clone().flat_map(|quorum| &quorum.notches);
    let incomplete =
        quorums.filter(|quorum| quorum.notches.iter().any(|notch| notch.answer == Answer::Awaited));
    let unanswered = incomplete.max_by_key(|quorum| quorum.is_reached()).map_or("", unanswered_word);
    for (answer, path, label, explanation) in [
        (
            Answer::Yes,
            BAR,
            "reply received",
            "this node has said yes. The tick on the ring marks how many must do so.",
        ),
        (Answer::No, CROSSED, "refused", "this node has said no."),
        (
            Answer::Awaited,
            BAR,
            unanswered,
            "this node has not answered yet, or only after enough others had.",
        ),
        (Answer::Unreachable, BAR, "unreachable", "this node is down or cut off, so it can’t answer."),
    ] {
        if notches.clone().any(|notch| notch.answer == answer) {
            entries.push(
                Entry::new(symbols::paint_answer(Shape::path(path), answer), label).explained(explanation),
            );
        }
    }
}

fn push_disc_entries(View { meta, frame, .. }: &View<'_>, entries: &mut Vec<Entry>) {
    let values: BTreeMap<&str, Color> =
        frame.nodes.iter().filter_map(|node| held_value(meta, node)).collect();
    for (value, color) in values {
        entries.push(Entry::new(Shape::path(ROUND).tint(color, VALUE_TINT).stroke(Color::Edge, 1.0), value));
    }
    for fill in [Fill::Reached, Fill::Spent] {
        if let Some(node) = frame.nodes.iter().find(|node| Fill::of(meta, node) == Some(fill)) {
            entries.push(Entry::new(fill.paint(Shape::path(ROUND)), node.view.role));
        }
    }
    if let Some(note) = redundancy_note(meta, frame) {
        entries.push(Entry::new(symbols::paint_redundant(Shape::path(BAR)), &note));
    }
    for (role, activity) in meta.activities {
        if frame.nodes.iter().any(|node| node.view.role == *role) {
            entries.push(Entry::new(paint_activity(line(CELL), *activity), role));
        }
    }
}

fn push_log_entries(view: &View<'_>, entries: &mut Vec<Entry>) {
    const SQUARE_FLAG: &str = "M4 8V-7H-5V1H4";
    let geometry = &view.drawing.geometry;
    let logs = || view.frame.nodes.iter().filter_map(labels::log);
    let Detail::Squares(squares) = geometry.detail else {
        let has_words =
            geometry.spots.iter().any(|spot| spot.kind == MemberKind::Server && spot.block.h > 0.0);
        if let Some(log) = logs().find(|log| has_words && labels::committed(log).is_some()) {
            entries
                .push(Entry::note(format!("3 ✓2: 3 entries, 2 known {}", log.meaning(CellState::Committed))));
        }
        return;
    };
    let cells: Vec<(&LogView, _)> =
        logs().flat_map(|log| visible_cells(log, squares).iter().map(move |cell| (log, cell))).collect();
    for (state, _) in STATES {
        if let Some((log, _)) = cells.iter().find(|(_, cell)| cell.state == state) {
            let entry = Entry::new(symbols::paint_cell(Shape::path(CELL), state), &log.meaning(state));
            entries.push(Entry { explanation: cell_explanation(state), ..entry });
        }
    }
    let EntryLabels { has_keys, numbers_no_ops } = EntryLabels::of(view, squares);
    // Textbooks write the term into an entry, so a bare number would be read as one.
    if let Some((log, _)) = cells.iter().find(|(_, cell)| !has_keys && cell.value().parse::<u64>().is_ok()) {
        let above =
            (geometry.has_flags() && !log.number.is_empty()).then(|| format!("; above: {}", log.number));
        entries.push(Entry::note(format!("in a square: value{}", above.unwrap_or_default())));
    }
    if let Some((log, _)) = cells.iter().find(|(_, cell)| cell.is_no_op()) {
        let label = if numbers_no_ops { format!("no-op, with its {}", log.number) } else { "no-op".into() };
        entries.push(Entry::new(line(ROUND), &label).explained(
            "an entry that writes nothing. A new leader uses one to commit earlier entries or to fill a gap.",
        ));
    }
    for (place, path) in
        [PENNANT, PENNANT, SQUARE_FLAG].into_iter().enumerate().filter(|_| geometry.has_flags())
    {
        if let Some(flag) = logs().find(|log| is_flag_drawn(log, place)).map(|log| &log.flags[place]) {
            // If the entries' state has the same name as the flag, the flag marks the last of them.
            let suffix = if logs().any(|log| log.done == flag.label) { " up to here" } else { "" };
            entries.push(Entry::new(
                symbols::paint_flag(Shape::path(path), place),
                &[flag.label, suffix].concat(),
            ));
        }
    }
}

fn cell_explanation(state: CellState) -> Option<&'static str> {
    Some(match state {
        CellState::Committed => "enough servers have this log entry for it to be permanent.",
        CellState::Unaware => "this entry is permanent, but this server does not know that yet.",
        CellState::Uncommitted => "too few servers are known to have this entry, so it may still be lost.",
        CellState::Doomed => "the other servers have agreed on a different entry at this index.",
        CellState::Betrayed | CellState::Gap => return None,
    })
}
