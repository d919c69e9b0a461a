//! Legends, whose samples are drawn by the same code as the diagram.

use super::message::{DUPLICATE, HELD, sign};
use super::{End, Event, Message, Sign, Span, SpanKind};
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::{Anchor, Color, Picture, Shape, flow};
use playground_engine::view::Relation;

/// The areas of a sample of a sign and of an arrow.
const SIGN: Rect = Rect::around(Point::new(0.0, 0.0), 16.0, 16.0);
const ARROW: Rect = Rect { x: 0.0, w: 34.0, ..SIGN };

/// Samples with their meanings.
pub(super) struct Legend {
    width: f64,
    entries: Vec<(Picture, String)>,
}

impl Legend {
    pub(super) const fn new(width: f64) -> Self {
        Self { width, entries: vec![] }
    }

    /// Explains a sign around the origin, a variation of [`sample`], or both.
    pub(super) fn add(&mut self, sign: Option<Shape>, arrow: Option<Message>, meaning: &str) {
        let parts = [(sign, SIGN), (arrow.map(|it| it.shape(ARROW)), ARROW)].into_iter().filter_map(
            |(shape, area)| {
                Some(Picture::new(area.w, area.h, [shape?.translate(Point::new(-area.x, -area.y))]))
            },
        );
        self.entries.push((flow::row(parts, 3.0, Anchor::Middle), meaning.into()));
    }

    pub(super) fn note(&mut self, text: &str) {
        self.add(None, None, text);
    }

    pub(super) fn span(&mut self, kind: SpanKind, meaning: &str) {
        self.add(Span { area: SIGN.inset(1.0, 2.0), kind }.shape(SIGN), None, meaning);
    }

    /// Explains the ends and signs that these messages have.
    pub(super) fn explain(&mut self, messages: &[Message]) {
        if messages.iter().any(|message| message.is_forged) {
            self.add(None, Some(Message { is_forged: true, ..sample() }), "a lie");
        }
        for (end, meaning) in [(End::Lost, "lost"), (End::InFlight, "in flight")] {
            if messages.iter().any(|message| message.end == end) {
                self.add(None, Some(Message { end, ..sample() }), meaning);
            }
        }
        for (data, meaning) in [(HELD, "held"), (DUPLICATE, "duplicate")] {
            if messages.iter().flat_map(Message::signs).any(|(_, own)| own == data) {
                self.add(Some(sign(data)), None, meaning);
            }
        }
    }

    pub(super) fn picture(self) -> Picture {
        flow::legend(self.entries, self.width)
    }
}

/// Draws the legend of dots that show their causal relation to the event in the ring.
pub fn causality_legend(width: f64) -> Picture {
    let mut legend = Legend::new(width);
    legend.add(Some(super::ring(Point::default(), 6.0)), None, "this event");
    for (relation, meaning) in [
        (Relation::Before, "happened before it"),
        (Relation::After, "happened after it"),
        (Relation::Concurrent, "concurrent with it"),
    ] {
        legend.add(Some(Event::new(Point::default(), Sign::Dot(5.0, Some(relation))).shape()), None, meaning);
    }
    legend.picture()
}

/// Returns a plain arrow of a legend.
pub(super) const fn sample() -> Message {
    Message::new(
        Arrow::straight(Point::new(0.0, 0.0), Point::new(ARROW.w - 3.0, 0.0)),
        End::Delivered,
        Color::Ink2,
    )
}
