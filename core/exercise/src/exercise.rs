//! An exercise of any kind.

use crate::diagram::{self, Diagram};
use crate::given::{self, GivenState};
use crate::history::{self, Answer, History};
use crate::{Evidence, ReadError, Row, question};
use serde::{Deserialize, Serialize};

/// What a text is to be read as.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Kind {
    /// A history of operations.
    History,
    /// A space-time diagram.
    Diagram,
    /// The logs of Raft's servers.
    Raft,
    /// The state of Paxos's acceptors.
    Paxos,
    /// The sizes of quorums.
    Quorums,
}

impl Kind {
    /// Every kind.
    pub const ALL: [Self; 5] = [Self::History, Self::Diagram, Self::Raft, Self::Paxos, Self::Quorums];

    /// Returns the stable name, as used in links and lessons.
    pub const fn id(self) -> &'static str {
        match self {
            Self::History => "history",
            Self::Diagram => "diagram",
            Self::Raft => "raft",
            Self::Paxos => "paxos",
            Self::Quorums => "quorums",
        }
    }

    /// Returns the name for readers.
    pub const fn title(self) -> &'static str {
        match self {
            Self::History => "History",
            Self::Diagram => "Space-time diagram",
            Self::Raft => "Raft logs",
            Self::Paxos => "Paxos acceptors",
            Self::Quorums => "Quorums",
        }
    }

    /// Returns the kind with this [`id`](Self::id).
    ///
    /// # Errors
    /// No kind has the id. The error lists the ids.
    pub fn named(id: &str) -> Result<Self, String> {
        let kind = Self::ALL.into_iter().find(|kind| kind.id().eq_ignore_ascii_case(id));
        kind.ok_or_else(|| format!("wanted a kind of exercise: {}", Self::ALL.map(Self::id).join(", ")))
    }
}

/// An exercise that has been read.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Exercise {
    /// A history of operations.
    History(History),
    /// A space-time diagram.
    Diagram(Diagram),
    /// The state of a protocol.
    Given(GivenState),
}

impl Exercise {
    /// Reads a text. Its `ask:` lines, which are for a [`Question`](crate::question::Question), are skipped.
    ///
    /// # Errors
    /// The text is in no notation of this kind, is ambiguous, or is too large.
    pub fn read(kind: Kind, text: &str) -> Result<Self, ReadError> {
        let text = &question::without_ask(text);
        Ok(match kind {
            Kind::History => Self::History(history::read(text)?),
            Kind::Diagram => Self::Diagram(diagram::read(text)?),
            Kind::Raft => Self::Given(given::raft::answer(text)?),
            Kind::Paxos => Self::Given(given::paxos::read(text)?.state()),
            Kind::Quorums => Self::Given(given::quorums::read(text)?.state()),
        })
    }

    /// Returns how the text was read, in sentences.
    pub fn notes(&self) -> &[String] {
        match self {
            Self::History(history) => &history.notes,
            Self::Diagram(diagram) => &diagram.notes,
            Self::Given(state) => &state.notes,
        }
    }

    /// Returns the answers. For a large history this can take seconds.
    pub fn rows(&self) -> Vec<Row> {
        match self {
            Self::History(history) => history.answer().rows(),
            Self::Diagram(diagram) => diagram.rows(),
            Self::Given(state) => state.rows.clone(),
        }
    }

    /// Returns the same as [`Self::rows`], or `None` if that would take long.
    pub fn quick_rows(&self) -> Option<Vec<Row>> {
        match self {
            Self::History(history) => history.quick_answer().map(Answer::rows),
            _ => Some(self.rows()),
        }
    }

    /// Returns the index of the row to show first: a history's first failure, or a diagram's first question.
    pub fn main_row(&self, rows: &[Row]) -> Option<usize> {
        match self {
            Self::History(_) => rows.iter().position(|row| row.holds == Some(false)).or(Some(0)),
            Self::Diagram(diagram) if diagram.has_questions() => Some(0),
            Self::Diagram(diagram) => {
                rows.iter().position(|row| row.evidence == Evidence::Clocks(diagram.shown_clocks))
            }
            Self::Given(_) => Some(0),
        }
    }
}
