//! What a protocol draws its figures from: the current state, and the last steps of the run.

use super::{Cell, Nodes, Protocol};
use crate::base::action::Command;
use crate::base::id::{MessageId, NodeId};
use crate::base::time::Time;
use crate::kernel::trace::Why;
use crate::view::{CutLink, Example, Findings, MarkKind, Status, StepSubject};
use std::sync::Arc;

/// The state of a node: running, or crashed with its disk.
type NodeState<P> = Cell<<P as Protocol>::State, <P as Protocol>::Durable>;

/// A run at its current step, with the last `Views::figure_steps` steps before it.
///
/// It depends only on the recipe and the step, not on how the step was reached.
#[non_exhaustive]
pub struct Past<'a, P: Protocol> {
    /// The current step.
    pub step: u64,
    /// The step's simulated time.
    pub now: Time,
    /// The nodes at the current step.
    pub nodes: &'a Nodes<P>,
    /// What the properties remember at the current step.
    pub ghost: &'a P::Ghost,
    /// Whether each node is running, paused or crashed, by its index.
    pub statuses: Vec<Status>,
    /// The directed links that are cut.
    pub cuts: Arc<[CutLink]>,
    /// The last steps, oldest first. The last is the current one.
    pub steps: &'a [PastStep<P>],
    /// The messages sent in these steps, oldest first. While the steps reach back to the start, those sent at the start are included.
    pub messages: Vec<PastMessage<P::Msg>>,
    /// The fired rule that the narration gives as the main reason for the current step, with its values.
    pub reason: Option<Why>,
    /// The request, round or operation that the current step concerns, as returned by `Views::subject`.
    pub subject: StepSubject,
    /// The verdicts and anomalies up to the current step.
    pub findings: &'a Findings,
}

impl<P: Protocol> Past<'_, P> {
    /// Returns the name of a node.
    pub fn name(&self, node: NodeId) -> String {
        self.nodes.say(node)
    }

    /// Returns the violation or harmful anomaly whose nodes the topology marks. A figure's warning must show this example.
    pub fn example(&self) -> Option<&Example> {
        self.findings.example.as_ref()
    }

    /// Returns whether `node` is among the nodes of [`Past::example`].
    pub fn is_marked(&self, node: NodeId) -> bool {
        self.example().is_some_and(|example| example.nodes.contains(&node))
    }

    /// Returns the node that took the current step.
    pub fn actor(&self) -> Option<NodeId> {
        Some(self.steps.last()?.change.as_ref()?.node)
    }

    /// Returns whether [`Past::steps`] reaches back to the start of the run.
    pub fn is_whole_run(&self) -> bool {
        self.steps.len() as u64 == self.step
    }

    /// Returns the time from which the steps are known.
    pub fn since(&self) -> Time {
        if self.is_whole_run() { Time(0) } else { self.steps.first().map_or(self.now, |step| step.at) }
    }

    /// Returns a message, if it was sent in these steps.
    pub fn message(&self, id: MessageId) -> Option<&PastMessage<P::Msg>> {
        self.messages.binary_search_by_key(&id, |message| message.id).ok().map(|index| &self.messages[index])
    }

    /// Returns the states of a node, each with the time from which it had it: first that at [`Past::since`], and then one for each of
    /// its steps.
    pub fn states(&self, node: NodeId) -> Vec<(Time, &NodeState<P>)> {
        let changes = self.steps.iter().filter_map(|step| Some((step.at, step.change.as_ref()?)));
        let mut changes = changes.filter(|(_, change)| change.node == node).peekable();
        let first = changes.peek().map_or(self.nodes.cell(node), |(_, change)| &*change.before);
        [(self.since(), first)].into_iter().chain(changes.map(|(at, change)| (at, &*change.after))).collect()
    }
}

/// One step of a run.
#[non_exhaustive]
pub struct PastStep<P: Protocol> {
    /// The step's number, from 1.
    pub step: u64,
    /// The step's simulated time.
    pub at: Time,
    /// The user's command, if the step is one.
    pub command: Option<Command>,
    /// The message that the step delivered.
    pub delivered: Option<MessageId>,
    /// The sender, receiver and content of the message that the step delivered or lost, however long ago the message was sent.
    pub message: Option<(NodeId, NodeId, Arc<P::Msg>)>,
    /// The node whose state it may have changed.
    pub change: Option<StateChange<P>>,
    /// The ids of the rules that fired, in order.
    pub rules: Vec<&'static str>,
    /// The rules that fired in the step, with their values.
    pub reasons: Vec<Why>,
    /// The kinds of notable event, such as an election or a fault, that the step is tagged with.
    pub marks: Vec<MarkKind>,
    /// How far each node's clock is ahead of true time after the step, in microseconds. Empty unless [`Checks::sees_clocks`](crate::protocol::Checks::sees_clocks).
    pub clock_errors_us: Vec<i64>,
}

/// A node's state before and after a step.
#[non_exhaustive]
pub struct StateChange<P: Protocol> {
    /// The node.
    pub node: NodeId,
    /// The node's state before the step.
    pub before: Arc<NodeState<P>>,
    /// The node's state after the step.
    pub after: Arc<NodeState<P>>,
}

/// A message of a run, with its content.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct PastMessage<M> {
    /// The message's id.
    pub id: MessageId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The content.
    pub msg: Arc<M>,
    /// Whether a Byzantine node sent it in place of the correct message.
    pub is_forged: bool,
    /// Whether the message is a duplicate of an earlier message, made by the network or the user.
    pub is_duplicate: bool,
    /// The step that sent it; 0 for the start.
    pub sent_step: u64,
    /// When the message was sent.
    pub sent_at: Time,
    /// The message's delivery or loss; `None` while it is in flight.
    pub end: Option<MessageEnd>,
}

impl<M> PastMessage<M> {
    /// Returns whether the message has reached its receiver.
    pub fn is_delivered(&self) -> bool {
        self.end.is_some_and(|end| !end.is_lost)
    }

    /// Returns whether the message was lost.
    pub fn is_lost(&self) -> bool {
        self.end.is_some_and(|end| end.is_lost)
    }
}

/// The delivery or loss of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct MessageEnd {
    /// In which step.
    pub step: u64,
    /// When.
    pub at: Time,
    /// Whether the message was lost.
    pub is_lost: bool,
}
