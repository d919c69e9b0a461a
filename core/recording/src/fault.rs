//! Injected faults.

use crate::EndpointId;
use serde::{Deserialize, Serialize};

/// A fault, from its start to its repair.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    /// What the fault does.
    pub kind: FaultKind,
    /// When the fault began, in microseconds since the start of the test.
    pub start_us: u64,
    /// When the fault was repaired; `None` if it lasted to the end.
    pub end_us: Option<u64>,
}

/// What a fault does.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultKind {
    /// Messages are lost between the nodes of each pair, in both directions.
    Partition(Vec<(EndpointId, EndpointId)>),
    /// Messages are lost from the first node of each pair to the second.
    OneWay(Vec<(EndpointId, EndpointId)>),
    /// A node's process is killed. The repair starts a new one.
    Crash(EndpointId),
    /// A node's process is suspended.
    Pause(EndpointId),
    /// This many of 1,000 messages between nodes are lost.
    Loss(u16),
    /// This many of 1,000 messages between nodes arrive twice.
    Duplicate(u16),
}

impl Fault {
    /// Returns whether the fault is in effect at `time_us`.
    pub fn is_active(&self, time_us: u64) -> bool {
        self.start_us <= time_us && self.end_us.is_none_or(|end_us| time_us < end_us)
    }
}

impl FaultKind {
    /// Returns whether the fault is a partition or one-way cut that blocks messages from `from` to `to`.
    pub fn cuts(&self, from: EndpointId, to: EndpointId) -> bool {
        match self {
            Self::Partition(pairs) => pairs.contains(&(from, to)) || pairs.contains(&(to, from)),
            Self::OneWay(pairs) => pairs.contains(&(from, to)),
            _ => false,
        }
    }

    /// Infers which nemesis (fault injector) produces this kind of fault, since saved recordings and test cases do not store that.
    pub fn nemesis(&self) -> Nemesis {
        match self {
            // `partition` cuts three nodes in a one-way ring, in which each receiver is also a sender. `one-way` cuts the links from
            // one group to another, so no receiver is a sender.
            Self::OneWay(pairs) if pairs.iter().all(|cut| pairs.iter().any(|next| next.0 == cut.1)) => {
                Nemesis::Partition
            }
            Self::Partition(_) => Nemesis::Partition,
            Self::OneWay(_) => Nemesis::OneWay,
            Self::Crash(_) => Nemesis::Crash,
            Self::Pause(_) => Nemesis::Pause,
            Self::Loss(_) => Nemesis::Loss,
            Self::Duplicate(_) => Nemesis::Duplicate,
        }
    }
}

/// A kind of fault that a test can ask for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Nemesis {
    /// Network partitions.
    Partition,
    /// Links that are cut in one direction.
    OneWay,
    /// Crashes and restarts.
    Crash,
    /// Suspended processes.
    Pause,
    /// Random loss of messages.
    Loss,
    /// Random duplication of messages.
    Duplicate,
}

impl Nemesis {
    /// Every kind of nemesis (fault injector).
    pub const ALL: [Self; 6] =
        [Self::Partition, Self::OneWay, Self::Crash, Self::Pause, Self::Loss, Self::Duplicate];

    /// Returns the nemesis's name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Partition => "partition",
            Self::OneWay => "one-way",
            Self::Crash => "crash",
            Self::Pause => "pause",
            Self::Loss => "loss",
            Self::Duplicate => "duplicate",
        }
    }

    /// Returns the nemesis with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|own| own.name() == name)
    }
}
