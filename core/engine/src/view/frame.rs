//! Frames: the state of a run at one step, ready to draw.

use super::{Annotations, Fact, FlightFrame, NodeCard, Panel, PhaseTrack, QuorumView, StepView, VerdictView};
use crate::base::id::NodeId;
use crate::base::member::{Member, MemberKind};
use crate::base::regions::RegionMap;
use crate::base::time::Time;
use crate::base::value::{Phrase, Say};
use std::borrow::Cow;
use std::sync::Arc;

/// Everything that a front end draws at one step.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Frame {
    /// Steps taken so far; 0 is before the first.
    pub step: u64,
    /// The furthest step this branch has been run to.
    pub head: u64,
    /// Simulated time of the step just taken.
    pub now: Time,
    /// The time of the next scheduled step; `None` if nothing is pending.
    pub next_at: Option<Time>,
    /// Why the run cannot advance without a user command; `None` if it can.
    pub idle: Option<Idle>,
    /// Whether the run is in manual mode, in which the user delivers each message.
    pub manual: bool,
    /// Titles of the enabled twins. The run omits these rules, even if an explanation cites them.
    pub twins: Vec<&'static str>,
    /// The nodes, in roster order.
    pub nodes: Vec<NodeFrame>,
    /// Messages sent and not yet delivered or lost, ordered by id.
    pub flights: Vec<FlightFrame>,
    /// Directed links that are cut.
    pub cuts: Arc<[CutLink]>,
    /// The regions, if the run has any.
    pub regions: Option<Arc<RegionMap>>,
    /// The protocol's phases, a track for each instance in progress.
    pub phases: Vec<PhaseTrack>,
    /// Panels about the whole run. Facts are drawn above the stage, charts beside it.
    pub overview: Vec<Panel>,
    /// The step just taken; `None` at step 0.
    pub last: Option<StepView>,
    /// The properties, each with its verdict up to this step.
    pub verdicts: Vec<VerdictView>,
    /// The labels and layout hints of the cluster diagram and the phase strip. Filled by `Session::illustrate`.
    pub annotations: Annotations,
}

impl Frame {
    /// Returns all members of the cluster.
    pub fn roster(&self) -> &[Member] {
        self.nodes.first().map_or(&[], |node| &node.roster)
    }
}

/// Why a run cannot advance without a user command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Idle {
    /// No message is in flight and no timer runs.
    NothingPending,
    /// Messages are held: in manual mode, at a cut link that holds them, or at a paused node.
    Held {
        /// The number of held messages.
        messages: usize,
    },
    /// The run has reached the most steps that a link can store: [`crate::recipe::LENGTH_MAX`].
    Full,
}

/// The level of detail of a frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Lens {
    /// Maximum number of log entries per node.
    pub log_entries_max: usize,
    /// Index of the first log entry wanted; `None` for the newest ones.
    pub log_from: Option<u64>,
    /// Whether to include all panels of each node. If not, only the node summary is needed: what the stage draws, including
    /// the log.
    pub panels: bool,
}

impl Lens {
    /// Node summaries only, without log entries.
    pub const BARE: Self = Self { log_entries_max: 0, log_from: None, panels: false };
}

impl Default for Lens {
    fn default() -> Self {
        Self { log_entries_max: 12, log_from: None, panels: true }
    }
}

/// One node in a frame.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeFrame {
    /// The node's id.
    pub id: NodeId,
    /// The node's name: `n1` for a server, `c1` for a client.
    pub name: String,
    /// Server or client.
    pub kind: MemberKind,
    /// The group in which the node is laid out. Servers with different values are drawn in separate groups.
    pub band: u8,
    /// Up, paused or crashed.
    pub status: Status,
    /// The node's Byzantine behaviour, if it has one.
    pub behaviour: Option<&'static str>,
    /// The number of messages queued for it while it is paused.
    pub waiting: usize,
    /// The node's running timers, in the order that `Command::Fire` indexes them.
    pub timers: Vec<TimerFrame>,
    /// The node's own clock minus true time, in microseconds.
    pub clock_error_us: i64,
    /// The drift of the node's clock, in parts per million: positive if the clock runs fast, negative if it runs slow.
    pub clock_drift_ppm: i32,
    /// Whether the node's disk works, hangs or loses writes in a crash.
    pub disk: DiskState,
    /// The protocol's description of the node's state, for display.
    pub view: NodeView,
    /// The node's labels in the cluster diagram. Filled by `Session::illustrate`, for at most [`Annotations::NODES_MAX`] nodes.
    pub card: Option<Box<NodeCard>>,
    /// All members of the cluster, for formatting node ids in its state.
    pub roster: Arc<[Member]>,
}

impl NodeFrame {
    /// Formats a value, with node ids as names.
    pub fn say(&self, value: &Phrase) -> String {
        value.say(&self.roster)
    }

    /// Returns the formatted value of its headline, or an empty string if it has none.
    pub fn headline(&self) -> String {
        self.view.headline.as_ref().map_or_else(String::new, |fact| self.say(&fact.value))
    }
}

/// Whether a node runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Status {
    /// Running.
    Up,
    /// Paused: its messages and timers wait.
    Paused,
    /// Crashed: only durable state is left.
    Crashed,
}

/// The condition of a disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum DiskState {
    /// The disk stores every write.
    #[default]
    Works,
    /// The disk completes no writes.
    Hangs,
    /// The disk confirms writes, but loses them in a crash.
    Forgets,
}

impl DiskState {
    /// Returns the words that complete `the disk of n1 …`.
    pub const fn words(self) -> &'static str {
        match self {
            Self::Works => "works",
            Self::Hangs => "hangs",
            Self::Forgets => "forgets in a crash",
        }
    }
}

/// A running timer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TimerFrame {
    /// The timer's purpose: `election timeout`.
    pub label: &'static str,
    /// When the timer was set.
    pub set_at: Time,
    /// The time at which the timer will fire. While the node's clock is stopped, this is at least [`Time::NEVER`].
    pub due: Time,
}

/// The displayed state of one node. Returned by [`crate::protocol::Protocol::view`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeView {
    /// The paper's word for its role: `leader`, `follower`, `candidate`, `client`.
    pub role: Cow<'static, str>,
    /// Whether the node is a leader, is trying to become one, or neither.
    pub rank: Rank,
    /// The node's most important value: `term 3`. `None` for clients.
    pub headline: Option<Fact>,
    /// The node's progress towards a quorum, if it is collecting replies such as votes.
    pub quorum: Option<QuorumView>,
    /// What the node wrongly believes about itself, such as being leader or holding the lock; `None` if nothing.
    pub belief: Option<Belief>,
    /// Panels that show the rest of the node's state, in display order.
    /// Log panels are always included; the others only if [`Lens::panels`] selects this node.
    pub panels: Vec<Panel>,
}

/// A wrong belief of a node about itself.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Belief {
    /// The belief in the first person, short enough to draw beside the node: `I have the lock`.
    pub thinks: Phrase,
    /// The truth: `c2 has it`.
    pub truth: Phrase,
}

impl NodeView {
    /// Creates a view that has only a role.
    pub fn new(role: &'static str) -> Self {
        Self {
            role: role.into(),
            rank: Rank::Plain,
            headline: None,
            quorum: None,
            belief: None,
            panels: vec![],
        }
    }

    /// Returns this view with its leadership status set to `rank`.
    #[must_use]
    pub fn ranked(self, rank: Rank) -> Self {
        Self { rank, ..self }
    }

    /// Sets the headline.
    #[must_use]
    pub fn headline(self, label: &'static str, value: impl Say) -> Self {
        Self { headline: Some(Fact::new(label, value)), ..self }
    }

    /// Sets a wrong belief of the node, and the truth.
    #[must_use]
    pub fn believes(self, thinks: impl Say, truth: impl Say) -> Self {
        Self { belief: Some(Belief { thinks: thinks.phrase(), truth: truth.phrase() }), ..self }
    }

    /// Appends `panel` to the view. If it is a `Panel::Quorum`, also stores a copy in [`NodeView::quorum`].
    #[must_use]
    pub fn with(mut self, panel: Panel) -> Self {
        if let Panel::Quorum(quorum) = &panel {
            self.quorum = Some(quorum.clone());
        }
        self.panels.push(panel);
        self
    }
}

/// A node's leadership status, independent of the protocol's own role names.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Rank {
    /// The node acts as a leader.
    Leads,
    /// The node is trying to become a leader, or is changing from one role to another.
    Tries,
    /// The node neither leads nor is trying to lead.
    Plain,
}

/// A directed link that is cut.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct CutLink {
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Whether messages are held at the link rather than lost.
    pub holds: bool,
}
