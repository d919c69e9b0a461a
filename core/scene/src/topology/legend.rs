//! The legend of the topology. It lists only the symbols that are visible and have no label in the drawing.

use super::fill::{Fill, redundancy_note};
use super::symbols::{self, BUNDLE};
use super::{FONT, ORIGIN, View};
use crate::geometry::Point;
use crate::words::counted;
use crate::{Anchor, Color, Picture, Shape};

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
    /// The symbol's meaning in a few words.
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

/// Returns the legend entries for the symbols in a frame.
pub fn entries(view: &View<'_>) -> Vec<Entry> {
    let View { meta, frame, drawing, .. } = *view;
    let mut entries = Vec::from_iter((!view.marked.is_empty()).then(finding_entry));
    push_dot_entries(view, &mut entries);
    entries.extend((!drawing.fences.cut_marks.is_empty()).then(|| {
        Entry::new(symbols::cross(), "cut link")
            .explained("no message passes it. Click the cross to heal it.")
    }));
    let bridging_clients: Vec<&str> =
        drawing.fences.sides.bridging_clients().map(|client| frame.nodes[client].name.as_str()).collect();
    entries.extend(
        (!bridging_clients.is_empty())
            .then(|| Entry::note(format!("{} can reach across the partition", bridging_clients.join(", ")))),
    );
    entries.extend(redundancy_note(meta, frame).map(|note| Entry::new(symbols::message(Color::Edge), &note)));
    for (node, _) in frame.nodes.iter().zip(&drawing.geometry.spots).filter(|(_, spot)| spot.size.rows == 0) {
        let card = &view.annotations.cards[node.id.index()];
        let label = if card.tone.is_some() { &card.value } else { node.view.role };
        if let Some(fill) =
            Fill::of_card(meta, node, card).filter(|_| entries.iter().all(|entry| entry.label != label))
        {
            entries.push(Entry::new(fill.paint(Shape::circle(ORIGIN, 6.0).stroke(Color::Edge, 1.5)), label));
        }
    }
    entries
}

pub(super) fn finding_entry() -> Entry {
    Entry::new(symbols::warning(), "involved in what went wrong")
        .explained("the latest violation or loss of data concerns this node. It need not be at fault.")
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
