//! Messages as shown in flight, in the space-time diagram and in the inspector.

use super::{Fact, MarkKind, MessageLook, Status, StepKind, WhyView};
use crate::base::id::{MessageId, NodeId};
use crate::base::time::Time;

/// A message in flight.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FlightFrame {
    /// The message's id.
    pub id: MessageId,
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Index into the protocol's message kinds.
    pub kind: u8,
    /// A one-line summary: `term 3, entries 4–5`. Empty if more than 1,000 messages are in flight.
    pub summary: String,
    /// The text on the message's arrow: `write 25`. Filled by `Session::illustrate`, if the nodes get cards.
    pub label: Option<String>,
    /// The result of `Views::message_look`. Filled together with `label`.
    pub look: Option<MessageLook>,
    /// When the message was sent.
    pub sent_at: Time,
    /// When the message arrives, or would arrive if it were not lost. Front ends use this to position the message along its path.
    pub arrives_at: Time,
    /// What will happen to it.
    pub fate: FlightFate,
    /// The original, if this message is a duplicate.
    pub copy_of: Option<MessageId>,
    /// Whether a Byzantine sender substituted it for the correct message.
    pub forged: bool,
    /// The step that sent it.
    pub sent_step: u64,
}

/// What will happen to a message in flight, unless its link is cut or healed first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FlightFate {
    /// The message will arrive.
    Arrives,
    /// The network will lose it.
    Dies {
        /// The time of the loss.
        at: Time,
        /// Whether a cut link causes the loss, rather than random loss. A message that was already in flight when its link
        /// was cut is lost at its arrival time.
        at_cut: bool,
    },
    /// The message waits for the user to deliver it, in manual mode.
    HeldByHand,
    /// The message's network link is cut, so the message is being held there, or will be once it reaches the cut.
    HeldAtCut,
    /// The message is queued at a paused receiver.
    HeldAtDoor,
    /// The message cannot leave its sender until the sender's disk completes an earlier write.
    HeldAtDisk,
}

/// The details of a message for the inspector, whether it is in flight, delivered or lost.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MessageView {
    /// The message's id.
    pub id: MessageId,
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Index into the protocol's message kinds.
    pub kind: u8,
    /// The message's fields, with the names used in the protocol's paper.
    pub fields: Vec<Fact>,
    /// When the message was sent.
    pub sent_at: Time,
    /// The step that sent it.
    pub sent_step: u64,
    /// Why the message was sent.
    pub why: Option<WhyView>,
    /// What has happened to the message so far, such as delivery or loss.
    pub end: StrokeEnd,
}

/// The space-time diagram of a run: one row per node and one stroke per message.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SpaceTime {
    /// The messages, ordered by id.
    pub strokes: Vec<Stroke>,
    /// The events at nodes, ordered by step.
    pub dots: Vec<SpaceTimeEvent>,
    /// The intervals in which a node was crashed or paused.
    pub spans: Vec<SpaceTimeSpan>,
    /// Whether the limit was exceeded, so that the oldest items are omitted.
    pub cut_short: bool,
}

/// A message in the space-time diagram.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stroke {
    /// The message's id.
    pub message: MessageId,
    /// Index into the protocol's message kinds.
    pub kind: u8,
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// When the message was sent.
    pub sent_at: Time,
    /// The step that sent it.
    pub sent_step: u64,
    /// What has happened to the message so far, such as delivery or loss.
    pub end: StrokeEnd,
}

/// The outcome of a message so far.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum StrokeEnd {
    /// Still in flight.
    InFlight {
        /// The scheduled arrival time.
        arrives_at: Time,
    },
    /// Delivered.
    Delivered {
        /// The simulated time of the step.
        at: Time,
        /// The step number.
        step: u64,
    },
    /// Lost.
    Lost {
        /// The simulated time of the step.
        at: Time,
        /// The step number.
        step: u64,
        /// The cause of the loss.
        how: Loss,
    },
}

/// How a message was lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Loss {
    /// The network dropped the message at random.
    Chance,
    /// The network link from the sender to the receiver was cut.
    Cut,
    /// The message's receiver was down.
    Down,
    /// A user command dropped it.
    Hand,
}

/// An event in the space-time diagram: a step at a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpaceTimeEvent {
    /// The step number.
    pub step: u64,
    /// The simulated time of the step.
    pub at: Time,
    /// The node at which it happened.
    pub node: NodeId,
    /// The kind of step.
    pub kind: StepKind,
    /// The step's mark, if it has one.
    pub mark: Option<MarkKind>,
}

/// An interval in which a node did not run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SpaceTimeSpan {
    /// The node.
    pub node: NodeId,
    /// Crashed or paused.
    pub status: Status,
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval; `None` if it has not ended.
    pub until: Option<Time>,
}

/// One of the five colours for message kinds. The front end chooses the actual colours.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Tone {
    /// The first.
    A,
    /// The second.
    B,
    /// The third.
    C,
    /// The fourth.
    D,
    /// The fifth: background traffic, heartbeats.
    E,
}
