//! Seed sweeps: repeats a run's user commands at the same times under many seeds, so that each run can be measured.
//!
//! Under another seed another node leads, so the commands are repeated as text of the run language, which can name “the leader”.
//! [`replay`](crate::replay) keeps each command at its node.

mod interventions;
mod spread;

pub use interventions::{Interventions, Played};
use playground_engine::entry::OpenError;
pub use spread::{Bucket, Spread};
use std::fmt;

/// An error from playing a run under one seed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SweepError {
    /// The recipe cannot be opened.
    Open(OpenError),
    /// The run takes more than five million steps.
    TooLong {
        /// The seed of that run.
        seed: u64,
    },
}

impl From<OpenError> for SweepError {
    fn from(error: OpenError) -> Self {
        Self::Open(error)
    }
}

impl fmt::Display for SweepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Open(error) => error.fmt(f),
            Self::TooLong { seed } => write!(f, "seed {seed}: the run takes more than 5000000 steps"),
        }
    }
}

impl std::error::Error for SweepError {}
