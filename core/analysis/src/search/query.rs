//! The question of a search, and its bounds.

use serde::{Deserialize, Serialize};

/// What to find, and within which bounds. The budgets count from the step at which the search begins.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindQuery {
    /// A condition of the run language.
    pub condition: String,
    /// Maximum number of faults. Repairs are free.
    pub faults: u8,
    /// The kinds of fault to use.
    pub kinds: Vec<FaultKind>,
    /// Maximum number of client operations.
    pub operations: u8,
    /// Maximum number of timers that the model checker fires on one path. It does not limit random runs.
    pub timers: u8,
    /// Number of random runs.
    pub runs: u32,
    /// Maximum length of a random run, in steps.
    pub steps: u64,
    /// Maximum number of states for the model checker; 0 turns the model checker off.
    pub states: u64,
}

impl FindQuery {
    /// Returns a query with the default bounds.
    pub fn new(condition: &str) -> Self {
        Self {
            condition: condition.into(),
            faults: 2,
            kinds: FaultKind::ALL.into(),
            operations: 2,
            timers: 2,
            runs: 2_000,
            steps: 1_000,
            states: 50_000,
        }
    }

    /// Returns the maximum number of faults of one kind.
    pub(super) fn budget_of(&self, kind: FaultKind) -> u8 {
        if self.kinds.contains(&kind) { self.faults } else { 0 }
    }
}

/// A kind of fault that a search may use.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum FaultKind {
    /// A node crashes, and may restart.
    Crash,
    /// The network is partitioned, and may heal.
    Cut,
    /// A node pauses, and may resume.
    Pause,
    /// A message is lost.
    Drop,
    /// A message is delayed.
    Delay,
    /// A message is duplicated.
    Copy,
    /// A clock jumps, or changes its speed.
    Clock,
    /// A server becomes Byzantine, if its protocol has such behaviours.
    Byzantine,
    /// A disk is wiped, forgets writes or hangs. Most protocols assume that this never happens.
    Disk,
}

impl FaultKind {
    /// All kinds, also [`FaultKind::Disk`].
    pub fn every() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().chain([Self::Disk])
    }

    /// The kinds that a search uses by default: all but [`FaultKind::Disk`].
    pub const ALL: [Self; 8] = [
        Self::Crash,
        Self::Cut,
        Self::Pause,
        Self::Drop,
        Self::Delay,
        Self::Copy,
        Self::Clock,
        Self::Byzantine,
    ];

    /// Returns the word for this kind of fault in the run language.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::Cut => "cut",
            Self::Pause => "pause",
            Self::Drop => "drop",
            Self::Delay => "delay",
            Self::Copy => "copy",
            Self::Clock => "clock",
            Self::Byzantine => "byzantine",
            Self::Disk => "disk",
        }
    }
}
