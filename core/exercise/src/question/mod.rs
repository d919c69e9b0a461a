//! What a student is asked about an exercise, and how the student's answers are marked. `docs/sheets.md` describes the topics.
//!
//! Hand-in links list a question's answers by position. So a topic must keep the number and the order of its parts.

pub(crate) mod ask;
mod part;
mod topic;

pub(crate) use ask::without_ask;
pub use part::{Form, Part};
pub use topic::Topic;

use crate::diagram::Clocks;
use crate::{Evidence, Exercise, Kind, ReadError, given};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// An exercise with what is asked about it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Question {
    /// What the picture shows.
    pub exercise: Exercise,
    /// What the answers assume besides the picture, in sentences.
    pub premises: Vec<String>,
    /// The answers that the student gives. Empty only if the text has no `ask:` line, and nothing can be asked.
    pub parts: Vec<Part>,
}

/// How many of a question's answers are right.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Score {
    /// The number of right answers.
    pub right: u32,
    /// The number of answers that the question asks for.
    pub total: u32,
}

impl Question {
    /// What the picture marks while a student answers: nothing that is asked for.
    pub const EVIDENCE: Evidence = Evidence::Clocks(Clocks::None);

    /// Reads an exercise with its `ask:` lines. Without such a line, all topics are asked.
    ///
    /// # Errors
    /// The exercise cannot be read, or has no question on a topic that it asks for.
    pub fn read(kind: Kind, text: &str) -> Result<Self, ReadError> {
        let asked = ask::read(kind, text)?;
        let mut question = Self::of_all_topics(kind, &without_ask(text))?;
        if !asked.is_empty() {
            let selected = asked.iter().map(|own| own.select(kind, &question.parts));
            question.parts =
                selected.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().cloned().collect();
        }
        let mut titles = BTreeSet::new();
        question.parts.retain(|part| titles.insert(part.title.clone()));
        if let Exercise::Diagram(diagram) = &question.exercise
            && question.parts.iter().all(|part| part.topic != Topic::Lamport)
        {
            let needless = diagram.first_time_note();
            question.premises.retain(|premise| Some(premise) != needless.as_ref());
        }
        Ok(question)
    }

    fn of_all_topics(kind: Kind, text: &str) -> Result<Self, ReadError> {
        Ok(match kind {
            Kind::History => crate::history::read(text)?.question(),
            Kind::Diagram => crate::diagram::read(text)?.question(),
            Kind::Raft => given::raft::question(text)?,
            Kind::Paxos => given::paxos::read(text)?.question(),
            Kind::Quorums => given::quorums::read(text)?.question(),
        })
    }

    /// Marks a student's answers, which are in the order of the parts. A missing answer is wrong.
    pub fn score(&self, answers: &[String]) -> Score {
        let right = self.parts.iter().zip(answers).filter(|(part, answer)| part.accepts(answer)).count();
        Score { right: right as u32, total: self.parts.len() as u32 }
    }
}
