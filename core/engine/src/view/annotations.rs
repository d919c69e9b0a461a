//! What the topology and the phase strip say about one step. See `Views::annotate`.

use super::{Answer, Frame, NodeFrame, PhaseTrack, QuorumView, Rank, StepSubject, Threshold, Tone};
use crate::base::id::{MessageId, NodeId};
use crate::base::sentence::Sentence;

/// The labels and layout hints of a [`Frame`] that belong to no single node or message in flight.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Annotations {
    /// The request, round or operation that the current step concerns.
    pub subject: StepSubject,
    /// The protocol phases of the request, round or operation in `subject`, with a title that names it; `None` if it has no phases.
    pub phases: Option<PhaseTrack>,
    /// The layout of the servers in the cluster diagram. It must be the same at every step of a run.
    pub arrangement: Arrangement,
    /// The nodes of each row, from the top left. Unless empty, the rows replace `arrangement`. They must be the same at every step.
    pub rows: Vec<Vec<NodeId>>,
    /// The nodes that the run's parameters give nothing to do. They are drawn small, in a corner.
    pub unused: Vec<NodeId>,
    /// A part of the real system that is drawn under the nodes, but not simulated.
    pub unsimulated: Option<UnsimulatedPart>,
    /// Where the topology goes when it shares the stage with a figure. It must be the same at every step.
    pub topology_place: TopologyPlace,
    /// The links that make up the system's structure, such as from each server to its successor in chain replication.
    pub links: Vec<(NodeId, NodeId)>,
    /// The labels of the timers that get no countdown bar, because they only repeat a routine and race with no other timer.
    pub routine_timers: &'static [&'static str],
    /// The message that the step delivered or lost.
    pub step_message: Option<StepMessage>,
    /// The step's title, with the name that `step_message` has on its arrow. `None` if the step has no labelled message.
    pub step_title: Option<Sentence>,
    /// A label for the timer or command that caused the step, unless the diagram already shows it: `timer: heartbeat`, `user: put x 3`.
    pub step_cause: Option<String>,
    /// For a system without figures, the sentence that a figure's conclusion would be. May be empty.
    pub conclusion: String,
}

impl Annotations {
    /// Maximum cluster size for which each node gets a `NodeCard` with its labels.
    pub const NODES_MAX: usize = 200;
}

impl Frame {
    /// Sets the annotations and the nodes' cards to the defaults, which follow from the frame alone. A protocol then edits these defaults.
    pub fn annotate_with_defaults(&mut self) {
        self.annotations = Annotations { phases: self.phases.last().cloned(), ..Annotations::default() };
        if self.nodes.len() <= Annotations::NODES_MAX {
            for node in &mut self.nodes {
                node.card = Some(Box::new(NodeCard::of(node)));
            }
        }
    }

    /// Returns the nodes' cards, in roster order. Either every node has a card, or none has.
    pub fn cards(&self) -> impl Iterator<Item = &NodeCard> {
        self.nodes.iter().filter_map(|node| node.card.as_deref())
    }

    /// Like [`Frame::cards`], but returns mutable references.
    pub fn cards_mut(&mut self) -> impl Iterator<Item = &mut NodeCard> {
        self.nodes.iter_mut().filter_map(|node| node.card.as_deref_mut())
    }

    /// Returns a mutable reference to the card of `node`.
    ///
    /// # Panics
    /// If the node has no card. In `Views::annotate`, every node has one.
    pub fn card_mut(&mut self, node: NodeId) -> &mut NodeCard {
        self.nodes[node.index()].card.as_deref_mut().expect("the frame is annotated")
    }
}

impl NodeFrame {
    /// Returns the node's card.
    ///
    /// # Panics
    /// If the frame is not annotated, or has more than [`Annotations::NODES_MAX`] nodes.
    pub fn card(&self) -> &NodeCard {
        self.card.as_deref().expect("the frame is annotated")
    }
}

/// The layout of the servers in the cluster diagram. Clients are drawn in a separate row.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Arrangement {
    /// In a ring, ordered by node id. If the servers form several layout groups (`Member::band`), each group is a row instead, first at the top.
    #[default]
    Ring,
    /// In a straight line, ordered by node id.
    Line,
    /// The given server is drawn above the others, like a coordinator above its participants.
    Above(NodeId),
}

/// Where the topology goes when it shares the stage with a figure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum TopologyPlace {
    /// The front end decides.
    #[default]
    Auto,
    /// Beside the figure.
    Beside,
    /// In a narrow column beside the figure.
    Narrow,
    /// In a low strip above the figure.
    Above,
}

/// A part of the real system that no node simulates, such as Spanner's time masters.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct UnsimulatedPart {
    /// The part's label, in about 60 characters.
    pub text: String,
    /// The nodes that use the part.
    pub nodes: Vec<NodeId>,
}

impl UnsimulatedPart {
    /// Creates a part that is linked to `nodes`.
    pub fn new(text: String, nodes: Vec<NodeId>) -> Self {
        Self { text, nodes }
    }
}

/// The look of a message that is drawn by its content rather than by its kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct MessageLook {
    /// The colour of the value that the message carries. `None` gives a neutral colour, which no value has.
    pub tone: Option<Tone>,
    /// Whether the message carries bulk data rather than control information, and so has a thick arrow.
    pub is_data: bool,
    /// The term, view or ballot that `tone` stands for, as a noun and a number. `None` if `tone` stands for a value in the label.
    pub epoch: Option<(&'static str, u64)>,
}

impl MessageLook {
    /// Creates the look of a thin arrow.
    pub fn new(tone: Option<Tone>) -> Self {
        Self { tone, is_data: false, epoch: None }
    }

    /// Creates the look of a thin arrow in the colour of an epoch, such as `term` 3.
    pub fn of_epoch(tone: Tone, noun: &'static str, number: u64) -> Self {
        Self { epoch: Some((noun, number)), ..Self::new(Some(tone)) }
    }
}

/// The information shown on a node in the cluster diagram, besides its name and whether it is running.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeCard {
    /// A second name from the node's program: `Alice` in `c1 Alice`. Empty if there is none, or if the run gives the node a story name.
    pub nickname: String,
    /// The number of replicas that the node stands for. Several replicas are drawn as a stack.
    pub replicas: usize,
    /// Whether the node's timers get no countdown bar, because they model random events that nobody can foresee.
    pub hides_timers: bool,
    /// The node's role, in about 12 characters: `leader`, `tail`.
    pub role: String,
    /// Whether the node leads or is trying to lead. A leader is drawn with a crown.
    pub rank: Rank,
    /// The node's term, view or ballot.
    pub epoch: Option<Epoch>,
    /// The node's most important value, with a word that names it, in about 16 characters: `x = 25`, `read 20`. May be empty.
    pub value: String,
    /// The colour that the system's figure uses for `value`, if any. The node is tinted to match.
    pub tone: Option<Tone>,
    /// The node's progress towards a quorum: one counter, or two for a joint majority.
    /// A counter that has reached its threshold is shown only in the step that reached it.
    pub counters: Vec<Counter>,
    /// Whether the node is Byzantine.
    pub is_byzantine: bool,
}

impl NodeCard {
    /// Creates a `NodeCard` that shows only `role`.
    pub fn new(role: impl Into<String>) -> Self {
        let (value, counters) = Default::default();
        Self {
            nickname: String::new(),
            replicas: 1,
            hides_timers: false,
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
            ..Self::new(&*view.role)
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
    /// What is counted, as a plural noun of about 9 characters, such as `commits`.
    pub what: String,
    /// The current count.
    pub count: usize,
    /// The threshold that `count` must reach.
    pub needed: usize,
    /// The nodes that are counted. May be empty.
    pub voters: Vec<NodeId>,
    /// The colour of the messages that are counted, if they have one.
    pub tone: Option<Tone>,
    /// The request, round or operation that the count belongs to. The cluster diagram names it if the current step concerns a different one.
    pub subject: StepSubject,
}

impl Counter {
    /// Creates a counter labelled `what`, whose count is the number of `voters` and whose threshold is `needed`.
    pub fn new(what: &str, voters: Vec<NodeId>, needed: usize) -> Self {
        let subject = StepSubject::default();
        Self { what: what.to_owned(), count: voters.len(), needed, voters, tone: None, subject }
    }

    /// Returns one counter for a simple quorum, or two (old and new configuration) for a joint quorum.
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

    /// Sets the request, round or operation that the count belongs to, and the counter's colour.
    #[must_use]
    pub fn about(self, subject: StepSubject, tone: Tone) -> Self {
        Self { subject, tone: Some(tone), ..self }
    }
}

/// Formats the counter like `commits 2 of 3`.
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
    /// The result of `Views::message_look`.
    pub look: Option<MessageLook>,
    /// Whether a Byzantine sender sent this message in place of the correct one.
    pub is_forged: bool,
    /// Whether the message was lost.
    pub is_lost: bool,
}
