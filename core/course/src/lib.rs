//! What a course needs on top of the engine. Like the engine, this crate does no I/O, so the page and `quorum` share it.
//!
//! | module | job |
//! |---|---|
//! | [`address`] | parses and opens the address of a run: a link or a scenario, and a step |
//! | [`arguments`] | chooses useful arguments for an operation at the current step |
//! | [`live`] | chooses the main actions, the speed and the sentence of a live cluster |
//! | [`stops`] | goes from one event or phase of a run to the next |
//! | [`lesson`] | reads a lesson's Markdown, plays its runs, and grades one answer to a task |
//! | [`slides`] | turns a lesson, a tour or a run into slides |
//! | [`vote`] | writes the addresses with which phones vote on a lesson's questions |
//! | [`assignment`] | derives homework from a lesson, and writes and reads the link that sets it |
//! | [`hand_in`] | writes and reads the link that hands in all tasks and questions of a lesson |
//! | [`homework`] | reads a list of answers, grades them all, and writes the results |
//! | [`progress`] | merges a student's stored work, and applies it to an edited lesson |
//! | [`pair`] | repeats a run's commands in a second cluster, and names the two sides |
//! | [`difference`] | finds the first event in which two runs differ |

pub mod address;
pub mod arguments;
pub mod assignment;
pub mod difference;
pub mod failure;
pub mod hand_in;
pub mod homework;
pub mod lesson;
pub mod live;
pub mod offers;
mod packing;
pub mod pair;
pub mod progress;
pub mod slides;
pub mod stops;
mod stored;
mod values;
pub mod vote;
mod wrapping;

#[cfg(test)]
fn catalogue() -> playground_program::Catalogue {
    playground_program::Catalogue::without_programs(playground_core::registry::catalogue())
}
