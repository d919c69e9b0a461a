//! Keeps the sketch as a draft. Each answer to an exercise is a separate draft.

use super::model::Sketch;
use crate::state::Drafts;
use playground_analysis::drawing::{COLUMNS, Drawing, ROWS, Spot};
use serde::{Deserialize, Serialize};

const NAME: &str = "sketch";
const EVENTS_MAX: usize = COLUMNS as usize * ROWS as usize;

/// Returns the sketch that was last saved in this tab, or an empty one.
pub(super) fn load(drafts: &Drafts) -> Sketch {
    drafts.load(NAME).and_then(Draft::into_sketch).unwrap_or_default()
}

/// Saves the sketch if it has changed. Merely opening the tool must not warn that storage is forbidden.
pub(super) fn save(drafts: &Drafts, sketch: &Sketch) {
    let draft = Draft::of(sketch);
    if draft != drafts.load(NAME).unwrap_or_default() {
        drafts.save(NAME, &draft);
    }
}

/// Returns the name of the draft that holds the answer for an event. It is also the id of the answer's field.
pub(super) fn answer_name(event_index: usize) -> String {
    format!("clock-{event_index}")
}

/// Returns the user's saved answers to the clock exercise, indexed by event. An unanswered event has an empty string.
pub(super) fn answers(drafts: &Drafts) -> Vec<String> {
    (0..EVENTS_MAX).map(|index| drafts.get(&answer_name(index))).collect()
}

/// Discards all answers.
pub(super) fn clear_answers(drafts: &Drafts) {
    for index in 0..EVENTS_MAX {
        drafts.set(&answer_name(index), "");
    }
}

/// A position as column and row.
type Position = (u8, u8);

/// The stored form of a sketch.
#[derive(PartialEq, Default, Serialize, Deserialize)]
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
            is_exercise: sketch.is_exercise,
            seed: sketch.seed,
            is_lamport: sketch.is_lamport,
        }
    }

    /// Returns the sketch; `None` if the draft is no valid drawing.
    fn into_sketch(self) -> Option<Sketch> {
        let spot = |(column, row): Position| (column < COLUMNS && row < ROWS).then_some(Spot { column, row });
        let mut drawing = Drawing::default();
        for event in self.events {
            drawing.toggle(spot(event)?);
        }
        for (from, to) in self.messages {
            drawing.connect(spot(from)?, spot(to)?).ok()?;
        }
        let (is_exercise, seed, is_lamport) = (self.is_exercise, self.seed, self.is_lamport);
        Some(Sketch { drawing, is_exercise, seed, is_lamport, ..Sketch::default() })
    }
}
