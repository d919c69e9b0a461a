//! The symbols that the topology shares with its legend, the measures and the help. Each lies around the origin.

use super::{FONT, ORIGIN};
use crate::geometry::{Point, Rect};
use crate::{Anchor, Color, Picture, Shape};
use playground_core::protocol::Meta;
use playground_core::view::{Answer, CellState};

/// The path of a flag over a log.
pub const PENNANT: &str = "M4 8V-7L-6-2.5L4 2";
/// The path of an answer in a quorum ring.
pub const BAR: &str = "M-7-4H7V4H-7Z";
/// The path of a log entry.
pub const CELL: &str = "M-6-6H6V6H-6Z";
/// The path of a log entry that no client asked for.
pub const ROUND: &str = "M-6 0A6 6 0 1 0 6 0A6 6 0 1 0-6 0";

/// Half the height of the capsule that shows a message, in pixels.
pub(crate) const CAPSULE_HALF_HEIGHT: f64 = 12.0;

/// The path of a bundle's mark. It is no arrowhead, because the messages go in several directions.
pub(super) const BUNDLE: &str = "M-6 0L0-6L6 0L0 6Z";

/// How a kind of message looks: filled for a request, and hollow for a reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MessageLook<'a> {
    /// The short code, such as `AE`.
    pub code: &'a str,
    /// The colour.
    pub color: Color,
    /// Whether it answers another message.
    pub is_reply: bool,
}

impl MessageLook<'_> {
    /// Returns the look of one of a protocol's message kinds.
    pub fn of(meta: &Meta, kind: u8) -> Self {
        match meta.messages.get(usize::from(kind)) {
            Some(kind) => Self { code: kind.code, color: kind.tone.into(), is_reply: kind.reply },
            None => Self { code: "?", color: Color::ToneE, is_reply: false },
        }
    }

    /// Returns the capsule as a picture for a line of text.
    pub fn sample(self) -> Picture {
        let half = self.half_width();
        sample(Shape::group([self.paint(capsule_box(half, -3.0)), self.text()]), half * 2.0 - 4.0, 20.0)
    }

    pub(crate) fn half_width(self) -> f64 {
        CAPSULE_HALF_HEIGHT.max(7.0 + FONT.bold().width(self.code) / 2.0)
    }

    pub(crate) fn paint(self, outline: Shape) -> Shape {
        outline.fill(if self.is_reply { Color::Surface } else { self.color }).stroke(self.color, 2.0)
    }

    pub(crate) fn text(self) -> Shape {
        Shape::label(ORIGIN, Anchor::Middle, FONT.bold(), self.code).fill(if self.is_reply {
            Color::Ink
        } else {
            Color::OnTone
        })
    }
}

/// Returns a picture with a symbol at its centre.
pub fn sample(symbol: Shape, width: f64, height: f64) -> Picture {
    Picture::new(width, height, [symbol.translate(Point::new(width / 2.0, height / 2.0))])
}

/// Paints the outline of a log entry.
pub fn paint_cell(outline: Shape, state: CellState) -> Shape {
    match state {
        CellState::Committed => outline.fill(Color::Ink2).stroke(Color::Ink2, 1.5),
        CellState::Unaware => outline.stroke(Color::Ink2, 1.5),
        CellState::Uncommitted => outline.stroke(Color::Ink3, 1.5).dashes(&[3.0, 2.0]),
        CellState::Doomed => outline.fill(Color::DangerSoft).stroke(Color::Danger, 2.0),
        CellState::Betrayed => outline.fill(Color::Danger).stroke(Color::Danger, 1.5),
        CellState::Gap => outline.stroke(Color::Ink3, 1.5).dashes(&[1.0, 3.0]),
    }
}

/// Paints the outline of an answer in a quorum ring.
pub fn paint_answer(outline: Shape, answer: Answer) -> Shape {
    match answer {
        Answer::Yes => outline.fill(Color::Ink).stroke(Color::Ink, 1.25),
        Answer::No => outline.fill(Color::Surface).stroke(Color::Ink, 1.25),
        Answer::Awaited => outline.fill(Color::Surface).stroke(Color::Ink3, 1.25),
        Answer::Unreachable => outline.stroke(Color::Ink3, 1.25).dashes(&[2.5, 2.5]),
    }
}

/// Paints the outline of a log's flag. Only the first is solid.
pub(super) fn paint_flag(outline: Shape, position: usize) -> Shape {
    let outline = outline.stroke(Color::Ink, 1.25);
    if position == 0 { outline.fill(Color::Ink) } else { outline }
}

/// Paints the outline of a request between two nodes that have the same value.
pub(super) fn paint_redundant(outline: Shape) -> Shape {
    outline.fill(Color::Page).stroke(Color::Edge, 1.5).dashes(&[3.0, 2.0])
}

/// Returns a capsule's outline, with a margin of `grow` pixels.
pub(crate) fn capsule_box(half: f64, grow: f64) -> Shape {
    Shape::rect(Rect::around(ORIGIN, half * 2.0, CAPSULE_HALF_HEIGHT * 2.0).grown(grow), f64::MAX)
}

/// Returns the warning sign of a node that a finding concerns.
pub(crate) fn warning() -> Shape {
    const TRIANGLE: &str = "M0-7L8 7H-8Z";
    Shape::group([
        Shape::path(TRIANGLE).stroke(Color::Page, 6.0),
        Shape::path(TRIANGLE).fill(Color::Danger).stroke(Color::Danger, 2.0),
        Shape::path("M0-3V2.5M0 4V6").stroke(Color::OnDanger, 2.0),
    ])
    .class("finding-mark")
}
