//! The drawing as a draft. The answers to an exercise are drafts of their own fields.

use super::Sketch;
use crate::desk::drafts;
use playground_core::drawing::{COLUMNS, Drawing, ROWS, Spot};
use serde::{Deserialize, Serialize};

const NAME: &str = "sketch";

/// A position as column and row.
type Position = (u8, u8);

#[derive(Serialize, Deserialize)]
struct Draft {
    /// Every event, those at the ends of messages included.
    events: Vec<Position>,
    /// Where each message is sent and received.
    messages: Vec<(Position, Position)>,
    is_exercise: bool,
    seed: u64,
    is_lamport: bool,
}

impl Draft {
    fn of(sketch: &Sketch) -> Self {
        let position = |spot: Spot| (spot.column, spot.row);
        Self {
            events: sketch.drawing.events().iter().map(|event| position(event.at)).collect(),
            messages: sketch
                .drawing
                .messages()
                .iter()
                .map(|(from, to)| (position(*from), position(*to)))
                .collect(),
            is_exercise: sketch.asks,
            seed: sketch.seed,
            is_lamport: sketch.is_lamport,
        }
    }

    /// Returns the sketch; `None` if it could not have been drawn.
    fn into_sketch(self) -> Option<Sketch> {
        let spot = |(column, row): Position| (column < COLUMNS && row < ROWS).then_some(Spot { column, row });
        let mut drawing = Drawing::default();
        for event in self.events {
            drawing.toggle(spot(event)?);
        }
        for (from, to) in self.messages {
            drawing.connect(spot(from)?, spot(to)?).ok()?;
        }
        let (asks, seed, is_lamport) = (self.is_exercise, self.seed, self.is_lamport);
        Some(Sketch { drawing, asks, seed, is_lamport, ..Sketch::default() })
    }
}

impl Sketch {
    /// Returns the sketch that was saved last in this tab, or an empty one.
    pub(in crate::desk) fn restored() -> Self {
        drafts::load(NAME).and_then(Draft::into_sketch).unwrap_or_default()
    }

    /// Saves the sketch as a draft.
    pub(super) fn save(&self) {
        drafts::save(NAME, &Draft::of(self));
    }
}
