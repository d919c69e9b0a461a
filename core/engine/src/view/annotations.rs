//! What the topology and the phase strip say about one step. See `Protocol::annotate`.

use super::{Answer, Frame, NodeFrame, PhaseTrack, QuorumView, Rank, StepSubject, Threshold, Tone};
use crate::base::id::{MessageId, NodeId};

/// The words and counts that are drawn with a [`Frame`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Annotations {
    /// What the step is about.
    pub subject: StepSubject,
    /// The phases of the subject, which the title names; `None` if the subject has no phases.
    pub phases: Option<PhaseTrack>,
    /// How the servers are placed. The arrangement must be the same at every step of a run.
    pub arrangement: Arrangement,
    /// The links that are part of the architecture, such as those from each server of a chain to its successor.
    pub links: Vec<(NodeId, NodeId)>,
    /// A card for each node, in roster order. Empty for a cluster of more than [`Annotations::NODES_MAX`] nodes.
    pub cards: Vec<NodeCard>,
    /// The labels of the frame's messages, in their order. Empty if there are no cards.
    pub message_labels: Vec<String>,
    /// The message that the step delivered or lost.
    pub step_message: Option<StepMessage>,
    /// The timer or command of the step, if nothing else shows it: `timer: heartbeat`, `restarted`, `user: put x 3`.
    pub step_cause: Option<String>,
}

impl Annotations {
    /// Maximum number of nodes in a cluster whose nodes get cards.
    pub const NODES_MAX: usize = 200;

    /// Returns the default annotations, which follow from `frame` alone. A protocol then edits these defaults.
    pub fn of(frame: &Frame) -> Self {
        let nodes = if frame.nodes.len() <= Self::NODES_MAX { &frame.nodes[..] } else { &[] };
        Self {
            phases: frame.phases.last().cloned(),
            cards: nodes.iter().map(NodeCard::of).collect(),
            ..Self::default()
        }
    }

    /// Returns the card of a node.
    ///
    /// # Panics
    /// If the node has none. In `Protocol::annotate`, every node has one.
    pub fn card(&mut self, node: NodeId) -> &mut NodeCard {
        &mut self.cards[node.index()]
    }
}

/// How the servers are placed. Clients stand in a row of their own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Arrangement {
    /// Around a ring, in roster order. If the servers have several bands, each band is a row, with the first at the top.
    #[default]
    Ring,
    /// In a straight line, in roster order.
    Line,
    /// This server stands above the others, as a coordinator above its participants.
    Above(NodeId),
}

/// What the topology says about a node, besides its name and whether it runs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeCard {
    /// The node's role, in about 12 characters: `leader`, `tail`.
    pub role: String,
    /// Whether the node leads or is trying to lead. A leader is drawn with a crown.
    pub rank: Rank,
    /// The node's term, view or ballot.
    pub epoch: Option<Epoch>,
    /// The node's most important value, with a word that names it, in about 16 characters: `x = 25`, `read 20`. May be empty.
    pub value: String,
    /// The colour of `value` in the system's figure, if any. The card is tinted with this colour.
    pub tone: Option<Tone>,
    /// The answers that the node is collecting: one counter, or two for a joint majority. A full counter is shown only in the step
    /// that filled it.
    pub counters: Vec<Counter>,
    /// Whether the node is Byzantine.
    pub is_byzantine: bool,
}

impl NodeCard {
    /// Creates a card that has only a role.
    pub fn new(role: impl Into<String>) -> Self {
        let (value, counters) = Default::default();
        Self {
            role: role.into(),
            rank: Rank::Plain,
            epoch: None,
            value,
            tone: None,
            counters,
            is_byzantine: false,
        }
    }

    fn of(node: &NodeFrame) -> Self {
        let view = &node.view;
        let value = view.headline.as_ref().map(|fact| format!("{} {}", fact.label, node.say(&fact.value)));
        let open = view.quorum.as_ref().filter(|quorum| !quorum.is_reached());
        Self {
            rank: view.rank,
            value: value.map_or_else(String::new, |value| value.trim().to_owned()),
            counters: open.map_or_else(Vec::new, |quorum| Counter::of("replies", quorum)),
            is_byzantine: node.behaviour.is_some(),
            ..Self::new(view.role)
        }
    }
}

/// A node's term, view or ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Epoch {
    /// The epoch's name and number: `term 4`.
    pub text: String,
    /// The epoch's colour in the system's figure, if any.
    pub tone: Option<Tone>,
    /// Whether a later epoch has replaced this epoch. A leader of a replaced epoch is drawn as an old leader.
    pub is_old: bool,
}

impl Epoch {
    /// Creates an epoch.
    pub fn new(text: String, tone: Option<Tone>, is_old: bool) -> Self {
        Self { text, tone, is_old }
    }
}

/// A count towards a threshold: `commits 2 of 3`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Counter {
    /// What is counted, as a plural of about 9 letters: `commits`.
    pub what: String,
    /// The current count.
    pub count: usize,
    /// The threshold that `count` must reach.
    pub needed: usize,
    /// The nodes that are counted. May be empty.
    pub voters: Vec<NodeId>,
    /// The colour of the messages that are counted, if they have one.
    pub tone: Option<Tone>,
    /// The request, round or operation that the count belongs to. The topology names this subject if the step has another subject.
    pub subject: StepSubject,
}

impl Counter {
    /// Creates a counter of nodes.
    pub fn new(what: &str, voters: Vec<NodeId>, needed: usize) -> Self {
        let subject = StepSubject::default();
        Self { what: what.to_owned(), count: voters.len(), needed, voters, tone: None, subject }
    }

    /// Returns the counter of a quorum, or the two of a joint quorum.
    pub fn of(what: &str, quorum: &QuorumView) -> Vec<Self> {
        match quorum.threshold {
            Threshold::Of(needed) => {
                let in_favour = quorum.notches.iter().filter(|notch| notch.answer == Answer::Yes);
                vec![Self::new(what, in_favour.map(|notch| notch.node).collect(), needed)]
            }
            Threshold::Joint([old, new]) => Vec::from([("old", old), ("new", new)].map(|(half, tally)| {
                Self { count: tally.count, ..Self::new(&format!("{half} {what}"), vec![], tally.needed) }
            })),
        }
    }

    /// Sets the subject and the colour.
    #[must_use]
    pub fn about(self, subject: StepSubject, tone: Tone) -> Self {
        Self { subject, tone: Some(tone), ..self }
    }
}

/// Writes `commits 2 of 3`.
impl std::fmt::Display for Counter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {} of {}", self.what, self.count, self.needed)
    }
}

/// The message that a step delivered or lost.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct StepMessage {
    /// The message's id.
    pub id: MessageId,
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Index into the protocol's message kinds.
    pub kind: u8,
    /// The message's name, and its value if that is short: `write 25`.
    pub label: String,
    /// Whether a Byzantine sender substituted it for the correct message.
    pub is_forged: bool,
    /// Whether the message was lost.
    pub is_lost: bool,
}
