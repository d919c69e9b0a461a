//! The actions that change a world: the scheduler's next event, or a command.

use super::id::{MessageId, NodeId};
use super::link::LinkProfile;
use serde::{Deserialize, Serialize};

/// One step of a run. A world is a fold of these.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Action {
    /// Process the earliest scheduled event.
    Next,
    /// Apply a command from the user, a scenario or a test.
    Command(Command),
}

/// An intervention in a run. A recipe stores only these and the initial setup.
///
/// The order of the variants is part of the link format: append only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Command {
    /// Deliver a message now, whether it is in flight or held.
    Deliver(MessageId),
    /// Drop a message in flight.
    Drop(MessageId),
    /// Send a second copy of a message in flight. The copy gets its own id.
    Duplicate(MessageId),
    /// Delay a message in flight.
    Delay {
        /// The message to delay.
        message: MessageId,
        /// The extra delay, in microseconds.
        by_us: u64,
    },
    /// Fire a running timer of a node now.
    Fire {
        /// The node that owns the timer.
        node: NodeId,
        /// Index in the node's list of running timers.
        timer: u8,
    },
    /// Stop a node: its volatile state is gone, its durable state stays on disk.
    Crash(NodeId),
    /// Start a crashed node from its durable state.
    Restart(NodeId),
    /// Freeze a node: its incoming messages and its timers wait until it resumes.
    Pause(NodeId),
    /// Resume a paused node.
    Resume(NodeId),
    /// Cut links: nothing sent from a node of `from` reaches a node of `to`.
    Cut {
        /// Senders.
        from: Vec<NodeId>,
        /// Receivers.
        to: Vec<NodeId>,
        /// The directions to cut.
        ways: Ways,
        /// What happens to messages on the cut links.
        fate: CutFate,
    },
    /// Heal links.
    Heal {
        /// Senders.
        from: Vec<NodeId>,
        /// Receivers.
        to: Vec<NodeId>,
        /// The directions to heal.
        ways: Ways,
    },
    /// Heal all cut links.
    HealAll,
    /// Set the profile of links.
    Link {
        /// The sender, or `None` for every node.
        from: Option<NodeId>,
        /// The receiver, or `None` for every node.
        to: Option<NodeId>,
        /// The new profile.
        profile: LinkProfile,
    },
    /// Make a node's local clock jump.
    ClockJump {
        /// The node whose clock jumps.
        node: NodeId,
        /// The offset in microseconds. A negative one sets the clock back.
        by_us: i64,
    },
    /// Set the drift of a node's local clock. Running timers keep their deadlines, unlike with [`Command::ClockSpeed`].
    ClockDrift {
        /// The node whose clock drifts.
        node: NodeId,
        /// The drift in parts per million, clamped to ±500,000. A negative one makes the clock slow.
        ppm: i32,
    },
    /// Make a node Byzantine, or correct again.
    Byzantine {
        /// The target node.
        node: NodeId,
        /// One of the protocol's Byzantine behaviours, numbered from 1, or 0 for correct behaviour.
        behaviour: u8,
    },
    /// Turn manual mode on or off. In manual mode, messages wait for a [`Command::Deliver`].
    Manual(bool),
    /// Invoke one of the protocol's operations on a node.
    Operate {
        /// The target node, often a client.
        node: NodeId,
        /// Index in the protocol's list of operations.
        operation: u8,
        /// One value for each of the operation's arguments.
        args: Vec<u64>,
    },
    /// Fix the outcomes of a node's next random choices.
    Answer {
        /// The target node.
        node: NodeId,
        /// The outcomes, in order. Each is limited to the range of its choice.
        answers: Vec<u32>,
    },
    /// Inject or repair a fault in a node's disk.
    Disk {
        /// The node that owns the disk.
        node: NodeId,
        /// What happens to the disk.
        action: DiskAction,
    },
    /// Advance time without processing an event, at most until the next event is due.
    Wait {
        /// The duration, in microseconds.
        by_us: u64,
    },
    /// Set the speed of a node's local clock. It also applies to running timers, and at 0 none fires.
    ClockSpeed {
        /// The node whose clock changes.
        node: NodeId,
        /// The speed as a percentage of true time, up to [`CLOCK_SPEED_MAX_PERCENT`].
        percent: u8,
    },
    /// Take every later random draw from this seed: latencies, losses, timeouts and the protocol's own choices. Messages in flight and
    /// running timers keep what was drawn for them.
    Reseed(u64),
}

/// Maximum clock speed, as a percentage of true time.
pub const CLOCK_SPEED_MAX_PERCENT: u8 = 200;

/// A command to a disk. Append only: it is part of the link format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum DiskAction {
    /// Stop completing writes, while the network keeps working. Messages that depend on an unfinished write wait.
    Hang,
    /// Acknowledge writes without persisting them, like a cache without a battery. Nothing waits, and a crash loses them.
    Forget,
    /// Repair the disk and persist the outstanding writes.
    Mend,
    /// Erase the disk of a crashed node.
    Wipe,
    /// Back up the current contents, replacing any earlier backup.
    Copy,
    /// Restore the backup to the disk of a crashed node.
    Restore,
}

/// The directions in which links are cut or healed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Ways {
    /// Both directions.
    Both,
    /// Only from the senders to the receivers.
    Forth,
}

/// What happens to a message on a cut link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum CutFate {
    /// The message is lost, as in a network that drops packets.
    Lose,
    /// The message is held until the link heals and then delivered, as on a connection that retransmits.
    Hold,
}

impl Command {
    /// Returns whether this command counts against a budget of faults.
    ///
    /// Repairs, operations and the order of delivery are free. A timer that fires early is a fault, as a wrong clock would be.
    pub const fn injects_fault(&self) -> bool {
        match self {
            Self::Restart(_)
            | Self::Resume(_)
            | Self::Heal { .. }
            | Self::HealAll
            | Self::Byzantine { behaviour: 0, .. }
            | Self::ClockDrift { ppm: 0, .. }
            | Self::ClockSpeed { percent: 100, .. }
            | Self::Disk { action: DiskAction::Mend | DiskAction::Copy, .. } => false,
            Self::Fire { .. } => true,
            _ => self.is_fault(),
        }
    }

    /// Returns whether this command injects or repairs a fault. A session marks such commands.
    pub const fn is_fault(&self) -> bool {
        !matches!(
            self,
            Self::Deliver(_)
                | Self::Fire { .. }
                | Self::Manual(_)
                | Self::Operate { .. }
                | Self::Answer { .. }
                | Self::Reseed(_)
                | Self::Wait { .. }
        )
    }
}
