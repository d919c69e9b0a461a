//! Tests of the public API.

mod brute_force;
mod diagrams;
mod drawing;
mod every_word;
mod forms;
mod generated;
mod histories;
mod links;
mod misreadings;
mod mixed_lines;
mod models;
mod notations;
mod paxos;
mod prose;
mod questions;
mod quorums;
mod raft;
mod worked_examples;

use playground_engine::internal::Stream;
use playground_exercise::{Exercise, Kind};

/// Returns a function that draws a number below its argument.
fn numbers(seed: u64) -> impl FnMut(usize) -> usize {
    let mut stream = Stream::new(seed, 0);
    move |below| stream.below(below as u32) as usize
}

/// Returns each answer to an exercise as a line, with its reason if `has_reasons`; or the error.
fn answers(kind: Kind, text: &str, has_reasons: bool) -> String {
    let rows = match Exercise::read(kind, text) {
        Ok(exercise) => exercise.rows(),
        Err(error) => return format!("{error}\n"),
    };
    let reason = |reason: &str| if has_reasons { format!(". {reason}") } else { String::new() };
    rows.iter().map(|row| format!("{}: {}{}\n", row.title, row.verdict, reason(&row.reason))).collect()
}
