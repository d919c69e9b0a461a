//! The legend of the topology. It lists only the symbols that are visible and have no label in the drawing.

use super::cuts::clearing;
use super::fill::{Fill, redundancy_note};
use super::message_look::DATA_WIDTH;
use super::symbols::{self, BUNDLE};
use super::unsimulated::band;
use super::{FONT, ORIGIN, View};
use crate::geometry::{Point, Rect};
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
/// The area of a symbol that is a box.
const SAMPLE_BOX: Rect = Rect::around(ORIGIN, 14.0, 11.0);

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
    push_architecture_entries(view, &mut entries);
    entries.extend((!drawing.fences.cut_marks.is_empty()).then(|| {
        Entry::new(symbols::cross(), "cut link or lost message")
            .explained("no message passes a cut link. Click its cross to heal it.")
    }));
    let bridging_clients: Vec<&str> =
        drawing.fences.sides.bridging_clients().map(|client| frame.nodes[client].name.as_str()).collect();
    entries.extend((!bridging_clients.is_empty()).then(|| {
        let label = format!("{} can reach across the partition", bridging_clients.join(", "));
        Entry::new(clearing(SAMPLE_BOX), &label)
    }));
    entries.extend(redundancy_note(meta, frame).map(|note| Entry::new(symbols::message(Color::Edge), &note)));
    for (node, _) in frame.nodes.iter().zip(&drawing.geometry.spots).filter(|(_, spot)| spot.size.rows == 0) {
        let card = node.card();
        let label = if card.tone.is_some() { card.value.as_str() } else { &node.view.role };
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

/// Explains thick arrows, masks, stacks, unused nodes and the part that is not simulated.
fn push_architecture_entries(view: &View<'_>, entries: &mut Vec<Entry>) {
    let View { drawing, frame, .. } = *view;
    if drawing.flights.iter().any(|flight| flight.is_data)
        || drawing.step_arrow.as_ref().is_some_and(|arrow| arrow.is_data)
    {
        for (width, label) in [(DATA_WIDTH, "data"), (3.0, "control")] {
            entries.push(Entry::new(Shape::path("M-9 0H9").stroke(Color::Ink2, width), label));
        }
    }
    if frame.cards().zip(&drawing.geometry.spots).any(|(card, spot)| card.is_byzantine && spot.size.rows > 0)
    {
        let symbol = Some(symbols::sample(symbols::mask(), 30.0, 18.0));
        entries.push(Entry { symbol, ..Entry::note("Byzantine".into()) });
    }
    let mut counts = frame.cards().map(|card| card.replicas).filter(|count| *count > 1);
    if let Some(first) = counts.next() {
        let count = if counts.all(|count| count == first) { first.to_string() } else { "several".to_owned() };
        let sheet = Shape::rect(SAMPLE_BOX, 2.0).fill(Color::Surface).stroke(Color::Edge, 1.0);
        let stack = Shape::group([1.5, -1.5].map(|by| sheet.clone().translate(Point::new(by, by))));
        entries.push(Entry::new(stack, &format!("{count} replicas, simulated as one node")));
    }
    if frame.annotations.unsimulated.is_some() {
        entries.push(Entry::new(band(SAMPLE_BOX), "not simulated"));
    }
    if !frame.annotations.unused.is_empty() {
        let names: Vec<&str> = frame.annotations.unused.iter().map(|id| view.node_name(*id)).collect();
        entries.push(Entry::note(format!("not needed here: {}", names.join(", "))));
    }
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
