//! A live cluster: a run without a script, which plays by the clock while the user acts on it.
//!
//! A live cluster is an ordinary run. This module decides only its [main actions](main_actions), its speed and its sentence.

mod actions;
mod nodes;
mod requests;

pub use actions::{awaited_role, commands, is_broken, main_actions, offered_actions};

use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::{Mark, MarkKind};

/// The wall time in which an average message crosses the picture, in microseconds.
const FLIGHT_US: f64 = 500_000.0;
/// The latency that is assumed if the links differ or deliver at once, in microseconds.
const ASSUMED_LATENCY_US: u64 = 15_000;

/// Returns the run with which a system's live cluster begins.
pub fn recipe(entry: &Entry) -> Recipe {
    let params = entry.meta.live_params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    Recipe { params, node_numbers: entry.meta.live_node_numbers.into(), ..Recipe::of(entry.meta) }
}

/// Returns the simulated seconds per second at which one can follow a message.
pub fn speed(session: &Session) -> f64 {
    let latency_us = session.latency().and_then(|latency| latency.mean_us()).filter(|us| *us > 0);
    latency_us.unwrap_or(ASSUMED_LATENCY_US) as f64 / FLIGHT_US
}

/// Returns the mark whose sentence should replace the one about step `shown`, if any. `marks` end at the current step.
///
/// Until the shown sentence `is_read`, only a more important outcome replaces it.
pub fn next_outcome(marks: &[Mark], shown: u64, is_read: bool) -> Option<&Mark> {
    let (earlier, later) = marks.split_at(marks.partition_point(|mark| mark.step <= shown));
    let of_shown = earlier.iter().rev().take_while(|mark| mark.step == shown);
    let shown_importance = of_shown.map(importance).max();
    later.iter().rfind(|mark| is_read || Some(importance(mark)) > shown_importance)
}

const fn importance(mark: &Mark) -> u8 {
    match mark.kind {
        MarkKind::Violation => 3,
        MarkKind::Elected | MarkKind::Lost => 2,
        MarkKind::Decided => 1,
        MarkKind::NewTerm | MarkKind::Operation | MarkKind::Fault | MarkKind::Turn => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::time::Time;

    #[test]
    fn an_unread_sentence_gives_way_only_to_a_more_important_outcome() {
        let kinds = [MarkKind::NewTerm, MarkKind::Elected, MarkKind::Decided, MarkKind::Operation];
        let mark = |(step, kind)| Mark { step, at: Time(0), node: None, kind, number: 0, label: None };
        let marks = Vec::from_iter((1..).zip(kinds).map(mark));
        let next =
            |now: usize, shown, is_read| next_outcome(&marks[..now], shown, is_read).map(|own| own.kind);
        assert_eq!(next(1, 0, false), Some(MarkKind::NewTerm));
        assert_eq!(next(2, 1, false), Some(MarkKind::Elected));
        assert_eq!(next(3, 2, false), None);
        assert_eq!(next(3, 2, true), Some(MarkKind::Decided));
        assert_eq!(next(4, 2, true), Some(MarkKind::Operation), "the sentence does not lag behind");
        assert_eq!(next(4, 4, true), None, "the last outcome stays");
    }
}
