//! Opens the draft of the clock sketch, a tool of earlier releases, as a typed diagram.

use super::sheet::Sheet;
use crate::components::exercise::practice;
use crate::state::Drafts;
use playground_exercise::Kind;
use playground_exercise::diagram::{clock_title, letter, lettered};
use serde::Deserialize;

const PROCESSES: [&str; 3] = ["p1", "p2", "p3"];

/// A column, which is a time, and a row.
type Position = (u8, u8);

/// The stored form of a sketch. The answer for its event number N, in the order of time, is the draft `clock-N`.
#[derive(Deserialize)]
struct Sketch {
    /// Every event, those at the ends of messages included.
    events: Vec<Position>,
    messages: Vec<(Position, Position)>,
    is_exercise: bool,
    is_lamport: bool,
}

/// Returns the stored sketch, unless there is none or it is damaged. If it was an exercise, its answers become those of the practice.
pub(super) fn migrate(drafts: &Drafts) -> Option<Sheet> {
    let Sketch { mut events, messages, is_exercise, is_lamport } = drafts.load("sketch")?;
    events.sort_unstable();
    let rows = Vec::from_iter(events.iter().map(|(_, row)| usize::from(*row)));
    if rows.is_empty() || rows.iter().any(|row| *row >= PROCESSES.len()) {
        return None;
    }
    let index = |position: &Position| events.binary_search(position).ok();
    let messages: Option<Vec<_>> = messages.iter().map(|(from, to)| index(from).zip(index(to))).collect();
    let text = lettered(&PROCESSES, &rows, &messages?) + if is_lamport { "clocks: Lamport\n" } else { "" };
    if is_exercise && practice::load(drafts, &text).is_empty() {
        let answer = |event| (clock_title(&letter(event), is_lamport), drafts.get(&format!("clock-{event}")));
        practice::save(drafts, &text, &(0..rows.len()).map(answer).collect());
    }
    Some(Sheet { kind: Kind::Diagram, text, is_practice: is_exercise })
}
