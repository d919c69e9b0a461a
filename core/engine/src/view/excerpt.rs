//! Consecutive steps of a run, with everything that a full space-time diagram shows of them.

use super::{MarkKind, MessageLook, Status, StepKind, StrokeEnd};
use crate::base::id::{MessageId, NodeId};
use crate::base::time::Time;
use std::borrow::Cow;

/// Consecutive steps of a run, with their messages, phases and downtimes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct RunExcerpt {
    /// The step after which the excerpt begins; 0 if it begins with the run.
    pub since: u64,
    /// The time of that step.
    pub since_at: Time,
    /// The steps after it, in order and without gaps.
    pub steps: Vec<ExcerptStep>,
    /// The messages that were in flight at `since` or were sent later, ordered by id.
    pub messages: Vec<ExcerptMessage>,
    /// The phases that instances of the protocol were in, ordered by their first step.
    pub phases: Vec<PhaseInterval>,
    /// The intervals in which a node was crashed or paused.
    pub downtimes: Vec<Downtime>,
}

/// One step of a [`RunExcerpt`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExcerptStep {
    /// The step's number.
    pub step: u64,
    /// The step's simulated time.
    pub at: Time,
    /// The node at which it happened, if any.
    pub node: Option<NodeId>,
    /// The step's kind.
    pub kind: StepKind,
    /// The most important kind of event, such as an election or a fault, that the step is tagged with, if any.
    pub mark: Option<MarkKind>,
}

/// One message of a [`RunExcerpt`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExcerptMessage {
    /// The message's id.
    pub id: MessageId,
    /// Index into the protocol's message kinds.
    pub kind: u8,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The message's content in one line. May be empty.
    pub summary: String,
    /// The message's name, and its value if that is short: `write 25`.
    pub label: String,
    /// The result of `Views::message_look`.
    pub look: Option<MessageLook>,
    /// The step that sent it; for a duplicate the step that sent the original, if that is in the excerpt. 0 for the start.
    pub sent_step: u64,
    /// Whether the message is a duplicate of another message.
    pub is_duplicate: bool,
    /// Whether the message was ever held back: by manual delivery mode, a cut link, a paused receiver or a wait for the sender's disk.
    pub was_held: bool,
    /// What has happened to the message as of the excerpt's last step.
    pub end: StrokeEnd,
}

/// The steps during which one instance of a protocol was in one phase.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PhaseInterval {
    /// The name of the instance: `term 3`.
    pub instance: String,
    /// The name of the phase.
    pub phase: Cow<'static, str>,
    /// The first step in the phase.
    pub from: u64,
    /// The step that ended it; `None` if it outlasts the excerpt.
    pub until: Option<u64>,
}

/// The steps during which a node did not run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Downtime {
    /// The node.
    pub node: NodeId,
    /// Crashed or paused.
    pub status: Status,
    /// The step that began it.
    pub from: u64,
    /// The step that ended it; `None` if it has not ended.
    pub until: Option<u64>,
}

impl RunExcerpt {
    /// Returns the number of the last step.
    pub fn last_step(&self) -> u64 {
        self.since + self.steps.len() as u64
    }
}
