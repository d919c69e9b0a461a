//! Reads an exercise as a textbook prints it, and answers it. `docs/exercises.md` describes the notations.
//!
//! | module | job |
//! |---|---|
//! | [`history`] | reads a history of reads and writes, and checks it against ten consistency models |
//! | [`diagram`] | reads a space-time diagram, and finds its clocks, its cuts and its order of delivery |
//! | [`given`] | reads Raft's logs, Paxos's acceptors or the sizes of quorums, and says what follows from them |
//! | [`question`] | selects what a student is asked about an exercise, and marks the student's answers |
//! | [`generate`] | makes random questions |
//!
//! [`Exercise`] gives all kinds the same form of answer, and a [`Link`] carries one.

pub mod diagram;
mod examples;
mod exercise;
mod forms;
pub mod generate;
pub mod given;
pub mod history;
mod link;
pub mod question;
mod row;
mod text;

pub use exercise::{Exercise, Kind};
pub use link::Link;
pub use row::{Evidence, Row};
pub use text::{ReadError, TEXT_BYTES_MAX, setting, without_note};
