//! The memory of nodes and servers.

use playground_engine::id::NodeId;
use playground_engine::time::LocalTime;
use playground_engine::timers;
use playground_engine::toolkit::intersection::Interval;
use playground_engine::toolkit::time_exchange::{Exchange, Offset, Sample};

timers! { Timer;
    /// When it fires, a node asks for the time again.
    Round = "next round";
    /// When it fires, the node considers the slew of its clock finished.
    MadeUp = "end of slew";
    /// When it fires, the node stops waiting for the replies to its pending requests.
    Patience = "reply timeout";
}

/// A node's disk: all that a crash leaves.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// Whether the node has started before. Its clock keeps running during a crash, so only the first start sets an initial clock error.
    pub has_run: bool,
}

/// A node or a server.
#[derive(Debug, Clone, Default, Hash)]
pub struct State {
    /// The clocks that this node reads. Empty if the node only answers requests.
    pub peers: Vec<Peer>,
    /// The number of requests sent to each peer in this round; 0 between rounds.
    pub asked: u64,
    /// T1 of the last requests.
    pub asked_at: LocalTime,
    /// The peer and the four timestamps of the last exchange whose reply arrived in time.
    pub exchange: Option<(NodeId, Exchange)>,
    /// The result of the last round.
    pub round: Option<Round>,
    /// How the clock was corrected after that round.
    pub correction: Option<Correction>,
    /// At a slave: T1 of the master's last request, until the adjustment for it comes.
    pub awaits: Option<LocalTime>,
    /// Effects of the step just taken: properties look at them.
    pub effects: StepEffects,
}

/// A clock that is read.
#[derive(Debug, Clone, Hash)]
pub struct Peer {
    /// The node whose clock is read.
    pub node: NodeId,
    /// T1 of the request that has no answer yet (`xmt` in RFC 5905 §8).
    pub sent: Option<LocalTime>,
    /// The samples of this round.
    pub samples: Vec<Sample>,
}

/// The result of a round.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Round {
    /// The reading of each clock.
    pub readings: Vec<Reading>,
    /// The interval in which the true time should lie, as offsets from the node's clock in microseconds. `None` if NTP found no
    /// majority, and in the Berkeley algorithm.
    pub within: Option<Interval>,
    /// The correction to apply to the node's clock; `None` if NTP found no majority.
    pub offset: Option<Offset>,
}

/// The reading of one clock, from its samples.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Reading {
    /// The node whose clock was read.
    pub node: NodeId,
    /// Offset and delay.
    pub sample: Sample,
    /// Whether the reading was used to compute the clock correction, rather than discarded.
    pub counts: bool,
}

impl Reading {
    /// Returns the interval offset ± delay / 2, in microseconds, which should contain the true offset of the clock that was read.
    pub const fn interval(&self) -> Interval {
        Interval::around(self.sample.offset.0, self.sample.bound_us())
    }
}

/// A correction of the node's own clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Correction {
    /// The amount of the correction.
    pub by: Offset,
    /// Whether the clock was stepped (set at once) rather than slewed.
    pub is_step: bool,
}

/// Effects of one step on the node that took it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct StepEffects {
    /// Whether the node began a synchronisation round in this step.
    pub begins: bool,
    /// Whether the node finished a synchronisation round in this step.
    pub ends: bool,
    /// The amount by which the clock was stepped, in microseconds; negative if it was set back.
    pub moved_us: i64,
}
