//! The kinds of fault that a program can declare.

use crate::search::FaultKind;
use serde::{Deserialize, Serialize};

/// A kind of fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// Links between servers are cut. If operations are invoked on client nodes, their links can be cut too.
    Partition,
    /// Messages are delayed.
    Delay,
    /// Messages are lost.
    Loss,
    /// A message arrives a second time, later.
    Duplication,
    /// A server crashes, and restarts at once or later.
    Crash,
    /// A server pauses.
    Pause,
    /// A server's clock jumps by up to 16 s, or runs up to 50 % too fast or too slow.
    Clock,
}

impl Fault {
    /// Every kind, with its name.
    pub const ALL: [(Self, &'static str); 7] = [
        (Self::Partition, "partition"),
        (Self::Delay, "delay"),
        (Self::Loss, "loss"),
        (Self::Duplication, "duplication"),
        (Self::Crash, "crash"),
        (Self::Pause, "pause"),
        (Self::Clock, "clock"),
    ];

    pub(super) const fn kind(self) -> FaultKind {
        match self {
            Self::Partition => FaultKind::Cut,
            Self::Delay => FaultKind::Delay,
            Self::Loss => FaultKind::Drop,
            Self::Duplication => FaultKind::Copy,
            Self::Crash => FaultKind::Crash,
            Self::Pause => FaultKind::Pause,
            Self::Clock => FaultKind::Clock,
        }
    }

    /// Parses the name of a fault kind, such as `partition`. The error message lists the valid names.
    pub fn named(name: &str) -> Result<Self, String> {
        let found = Self::ALL.iter().find(|(_, own)| *own == name).map(|(fault, _)| *fault);
        found.ok_or_else(|| {
            format!("there is no fault “{name}”: wanted one of {}", Self::ALL.map(|(_, own)| own).join(", "))
        })
    }
}
