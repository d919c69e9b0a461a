//! Descriptions of steps, rules, verdicts and operations.

use super::MarkKind;
use crate::base::id::{MessageId, NodeId, OperationId};
use crate::base::sentence::Sentence;
use crate::base::time::Time;
use std::borrow::Cow;

/// The id of the rule under which the explanations that a program passes to `node.why` are recorded.
pub const SENTENCE_RULE: &str = "why";

/// The phases of one protocol instance, and which one is current.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PhaseTrack {
    /// The name of the instance: `term 3`.
    pub title: String,
    /// The paper's names, in order.
    pub phases: Vec<Cow<'static, str>>,
    /// Index of the current phase; `None` before the first.
    pub current: Option<usize>,
}

impl PhaseTrack {
    /// Creates the track of the instance `title`, which is in the phase with the index `current`.
    pub fn new(title: String, phases: &[&'static str], current: Option<usize>) -> Self {
        Self { title, phases: phases.iter().copied().map(Cow::from).collect(), current }
    }

    /// Returns the name of the current phase.
    pub fn current_phase(&self) -> Option<&str> {
        Some(self.phases.get(self.current?)?)
    }
}

/// One step as an event list shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepView {
    /// The step's number, from 1. “The state at this step” means the state after the step.
    pub step: u64,
    /// The simulated time of the step.
    pub at: Time,
    /// The node at which it happened, if any.
    pub node: Option<NodeId>,
    /// The kind of step.
    pub kind: StepKind,
    /// The event in a sentence: `n2 receives RequestVote from n1`.
    pub title: Sentence,
    /// Why the node did what it did: one entry for each rule that fired, in order.
    pub whys: Vec<WhyView>,
    /// The step that led to this one: where the message was sent or the timer set.
    pub cause: Option<u64>,
    /// The message delivered or lost.
    pub message: Option<MessageId>,
    /// The ids of the messages sent during this step.
    pub sent: Vec<MessageId>,
    /// The step's marks.
    pub marks: Vec<MarkKind>,
}

impl StepView {
    /// Returns the explanation that best summarises the step: the one with the highest weight. Among equals it is the first,
    /// which triggered the others.
    pub fn main_why(&self) -> Option<&WhyView> {
        self.whys.iter().rev().max_by_key(|why| why.weight)
    }

    /// Returns the explanations to show to a reader.
    ///
    /// If a built-in program explains the step with `node.why`, the generated notes on its handlers are left out. An error that
    /// stops a node is always shown.
    #[doc(hidden)]
    pub fn shown_whys(&self, is_built_in_program: bool) -> Vec<&WhyView> {
        let is_explained = is_built_in_program && self.whys.iter().any(|why| why.rule == SENTENCE_RULE);
        self.whys.iter().filter(|why| !is_explained || [SENTENCE_RULE, "stop"].contains(&why.rule)).collect()
    }
}

/// Returns the most important rule that fired in `step`, which is the one used to summarise the step.
///
/// Rules are compared by `breaks_rule`, then by `weight`, then by `is_main`, then by whether they have guards.
/// In a tie the first rule wins, because it caused the others. Among `is_main` rules, however, the last one wins, because it states
/// the outcome: for example, a leader steps down, and as a result a log entry is lost.
#[doc(hidden)]
pub fn main_reason(step: &StepView) -> Option<&WhyView> {
    let rank = |(index, why): &(isize, &WhyView)| {
        let order = if why.is_main { *index } else { -index };
        (breaks_rule(why), why.weight, why.is_main, !why.guards.is_empty(), order)
    };
    (0..).zip(&step.whys).max_by_key(rank).map(|(_, why)| why)
}

/// Returns whether `why` describes a deviation from the protocol: a Byzantine node's lie, or a rule that fired despite a failed guard.
#[doc(hidden)]
pub fn breaks_rule(why: &WhyView) -> bool {
    why.rule.starts_with("lie-") || why.guards.iter().any(|guard| !guard.holds && is_ignored(&guard.text))
}

/// Returns whether the text of a failed guard says that the node ignores the guard.
pub(crate) fn is_ignored(failure: &str) -> bool {
    // Protocols that were written for a release have the second ending.
    ["the node acts anyway", "not checked"].iter().any(|ending| failure.ends_with(ending))
}

/// The kind of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum StepKind {
    /// A message was delivered.
    Delivered,
    /// A message was lost.
    Dropped,
    /// A timer fired.
    Fired,
    /// A client operation was invoked.
    Operated,
    /// A fault was injected or repaired.
    Fault,
    /// Any other user command, such as duplicating or delaying a message, or switching to manual mode.
    Hand,
}

/// The explanation of a node's action: a rule that fired, with its values filled in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WhyView {
    /// Stable name of the rule.
    pub rule: &'static str,
    /// The rule's importance in the narration.
    pub weight: Weight,
    /// A summary in everyday words: `n2 votes for n1`.
    pub summary: Sentence,
    /// The full explanation: `n2 grants its vote to n1 in term 3`.
    pub sentence: Sentence,
    /// The guards with their values, each holding or not.
    pub guards: Vec<GuardView>,
    /// The citation: `Raft §5.4.1`.
    pub section: Cow<'static, str>,
    /// Whether this rule explains the step's mark: a loss, an election or a decision.
    pub is_main: bool,
}

/// A guard of a rule with its values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GuardView {
    /// `term 3 ≥ 2`.
    pub text: String,
    /// Whether the guard held.
    pub holds: bool,
}

/// Whether a property has failed up to a step. [`super::PropertyView`] also says whether its assumptions were met.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerdictView {
    /// Stable name.
    pub id: &'static str,
    /// The property in prose.
    pub text: &'static str,
    /// Whether the property held at every step so far.
    pub holds: bool,
    /// The first step that broke it on this branch, even if it lies ahead of the frame.
    pub broken_at: Option<u64>,
    /// The description of that violation.
    pub witness: Option<String>,
}

/// A liveness goal: a condition that must be reached once faults have ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GoalView {
    /// Stable name.
    pub id: &'static str,
    /// The goal in prose.
    pub text: &'static str,
    /// The time allowed for reaching the goal after all faults have been repaired, in microseconds.
    pub within_us: u64,
    /// Whether the goal is reached at this step.
    pub reached: bool,
}

/// One client operation in the history of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OperationView {
    /// The operation's id.
    pub id: OperationId,
    /// The node on which it was invoked.
    pub node: NodeId,
    /// The operation with its arguments: `put x 3`.
    pub call: String,
    /// When the operation was invoked.
    pub invoked_at: Time,
    /// The step that invoked it.
    pub invoked_step: u64,
    /// The time, step and text of its response; `None` if it has not returned.
    pub returned: Option<(Time, u64, String)>,
    /// Whether the response is a refusal: the operation did not take effect and never will.
    pub is_refused: bool,
}

/// The importance of a rule in the narration of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Weight {
    /// Animated but not narrated: heartbeats, their replies, and messages that arrive too late to matter.
    Background,
    /// Narrated as it happens.
    Ordinary,
    /// A key event, at which playback lingers: an election is won, a value is chosen, an entry is lost, a Byzantine node
    /// lies.
    TurningPoint,
}
