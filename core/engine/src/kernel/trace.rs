//! The record of a step: its trigger, its effects and the rules that fired. Records are compact, and text is formatted only when
//! it is displayed, so that a full trace stays cheap.

use crate::base::id::{MessageId, NodeId, OperationId};
use crate::base::time::Time;
use crate::base::value::Value;
use crate::spec::citation::Citation;
use crate::spec::rule::{Rule, VALUES_MAX, Values, Wording};
use crate::view::{GuardView, Loss, is_ignored};
use std::sync::Arc;

pub use crate::view::{Mark, MarkKind, MarkSet};

/// A rule that fired, with the values its guards saw.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Why {
    /// The rule.
    pub rule: &'static Wording,
    /// The values, in the order in which the rule names them.
    pub values: [Value; VALUES_MAX],
    /// Bit `i` is set if guard `i` held.
    pub holds: u8,
}

impl Why {
    /// Records that `rule` fired with `values`. `holds[i]` is whether guard `i` held.
    pub fn new<const GUARDS: usize, V: Values>(
        rule: &'static Rule<GUARDS, V>,
        holds: [bool; GUARDS],
        values: V,
    ) -> Self {
        let bits = holds.iter().enumerate().map(|(bit, held)| u8::from(*held) << bit);
        Self { rule: &rule.words, values: values.told(), holds: bits.sum() }
    }

    /// Returns whether this is a record of `rule`.
    pub fn is<const GUARDS: usize, V>(&self, rule: &Rule<GUARDS, V>) -> bool {
        self.rule.id == rule.words.id
    }

    /// Returns the value that the rule's placeholder `name` had when the rule fired, or `None` if the rule has no such placeholder.
    pub fn value(&self, name: &str) -> Option<Value> {
        self.values.get(self.rule.values.iter().position(|own| *own == name)?).copied()
    }

    /// Returns whether the guard with this index held.
    pub const fn held(&self, guard: usize) -> bool {
        self.holds >> guard & 1 == 1
    }

    /// Returns whether the rule fired although one of its guards forbade that, as in a faulty variant.
    #[doc(hidden)]
    pub fn ignores_guard(&self) -> bool {
        self.rule.guards.iter().enumerate().any(|(index, guard)| !self.held(index) && is_ignored(guard.fails))
    }
}

/// The trigger of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trigger {
    /// A message arrived.
    Delivered {
        /// The message's id.
        message: MessageId,
        /// The sender.
        from: NodeId,
        /// Index into the protocol's message kinds.
        kind: u8,
    },
    /// A message was lost.
    Dropped {
        /// The message's id.
        message: MessageId,
        /// The sender.
        from: NodeId,
        /// Index into the protocol's message kinds.
        kind: u8,
        /// The cause of the loss.
        how: Loss,
    },
    /// A timer fired.
    Fired {
        /// The timer's label.
        label: &'static str,
    },
    /// A user command other than delivering a message, dropping one or firing a timer.
    Command {
        /// Index into the recipe's commands.
        position: u32,
        /// The message that the command targets, if any.
        about: Option<About>,
    },
}

/// The sender, receiver and kind of a message, for describing a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct About {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Index into the protocol's message kinds.
    pub kind: u8,
}

/// An effect of a step, besides the change of state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    /// A message was sent.
    Sent {
        /// The message's id.
        message: MessageId,
        /// The receiver.
        to: NodeId,
        /// Index into the protocol's message kinds.
        kind: u8,
        /// The scheduled arrival time.
        arrives_at: Time,
    },
    /// A rule fired. Refers to the step's next [`Why`], which is stored separately because it is large and most effects have
    /// none.
    Because,
    /// The step was marked as a notable event.
    Marked(MarkKind),
    /// A client operation began.
    Invoked(OperationId),
    /// A client operation ended.
    Returned(OperationId),
}

/// The effects of one step, and the rules that fired.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Effects<'a> {
    pub(crate) all: &'a [Effect],
    /// One for each [`Effect::Because`], in their order.
    pub(crate) whys: &'a [Why],
    pub(crate) texts: &'a [WhyText],
}

/// The parts of an explanation that are worded at run time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct WhyText {
    /// Index into the step's rules.
    pub(crate) index: usize,
    /// The text with which the rule's sentences go on.
    pub(crate) text: Arc<str>,
    pub(crate) guards: Arc<[GuardView]>,
    pub(crate) citation: Option<Arc<Citation>>,
}

/// The record of one step. Its effects are stored in the step log or in the session.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StepRecord {
    /// The simulated time of the step.
    pub at: Time,
    /// The step that sent the message or set the timer. 0 if that happened at startup, and for [`Trigger::Command`].
    pub cause: u64,
    /// The trigger of the step.
    pub trigger: Trigger,
    /// The node at which the step happened, if any.
    pub node: Option<NodeId>,
}

/// The kind of a [`Milestone`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MilestoneKind {
    /// A node proposed a value.
    Proposed,
    /// A node learned that a value is decided.
    Decided,
    /// A message was sent, with [`Milestone::number`] parts.
    Carried,
}

/// An event that is recorded for measurements, such as the time from proposal to decision. Unlike a [`Mark`], it is not shown on
/// the session and playback does not stop at it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Milestone {
    /// The step in which it happened.
    pub step: u64,
    /// The simulated time of that step.
    pub at: Time,
    /// The node that reported it.
    pub node: NodeId,
    /// The kind of event.
    pub kind: MilestoneKind,
    /// The number of the decision: a log index, slot or sequence number. For [`MilestoneKind::Carried`], the number of parts.
    pub number: u64,
    /// Fingerprint of the proposed or decided value. It distinguishes competing proposals for the same number.
    pub what: u64,
}
