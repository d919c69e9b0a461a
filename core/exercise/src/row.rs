//! One answer to an exercise, with what a picture shows for it.

use crate::diagram::Clocks;
use crate::history::Order;
use serde::{Deserialize, Serialize};

/// One row in the table of an exercise's answers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Row {
    /// What is asked: `Linearizable`.
    pub title: String,
    /// The answer in a few words; empty if only the picture and the reason have it.
    pub verdict: String,
    /// The answer to a question of yes or no.
    pub holds: Option<bool>,
    /// The reason, in sentences.
    pub reason: String,
    /// What the picture marks.
    pub evidence: Evidence,
    /// A run text that begins from the exercise's state and does what the answer says, if the state is complete.
    pub run: Option<String>,
}

/// What a picture marks. Numbers are indexes into the lists of the exercise.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Evidence {
    /// Nothing.
    #[default]
    Nothing,
    /// Orders of a history's operations.
    Orders(Vec<Order>),
    /// Operations that conflict.
    Conflict(Vec<usize>),
    /// These clocks of all events.
    Clocks(Clocks),
    /// The past and the future of an event.
    Around(usize),
    /// A chain of events, each of which happened before the next.
    Chain(Vec<usize>),
    /// Two concurrent events.
    Concurrent(usize, usize),
    /// A cut, with the messages that cross it.
    Cut(usize),
    /// A message, and the message that overtook it.
    Overtaken(usize, usize),
    /// Cells of a table, each as its row and its column.
    Cells(Vec<(usize, usize)>),
    /// Cells that break a rule, or whose content can be lost.
    HarmedCells(Vec<(usize, usize)>),
}

impl Row {
    pub(crate) fn new(title: impl Into<String>, verdict: impl Into<String>, reason: String) -> Self {
        let (title, verdict) = (title.into(), verdict.into());
        Self { title, verdict, holds: None, reason, evidence: Evidence::Nothing, run: None }
    }

    pub(crate) fn yes_or_no(title: impl Into<String>, holds: bool, reason: String) -> Self {
        Self { holds: Some(holds), ..Self::new(title, if holds { "yes" } else { "no" }, reason) }
    }

    pub(crate) fn showing(self, evidence: Evidence) -> Self {
        Self { evidence, ..self }
    }

    pub(crate) fn playing(self, run: Option<String>) -> Self {
        Self { run, ..self }
    }
}
