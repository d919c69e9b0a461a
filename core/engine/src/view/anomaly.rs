//! The kinds of anomaly.

/// A kind of anomaly. Each means the same in every protocol, and is a condition of the run language.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum AnomalyKind {
    /// A write was acknowledged and is then discarded, although no later write replaced it.
    LostWrite,
    /// A read returns a value older than a write that was acknowledged before the read began.
    StaleRead,
    /// Two running nodes consider themselves leader at the same time.
    TwoLeaders,
    /// Two clients consider themselves the holder of one lock at the same time.
    TwoLockHolders,
    /// A deleted key has a value again, although nobody wrote it after the deletion.
    ResurrectedKey,
    /// One request takes effect more than once.
    DuplicateEffect,
    /// A participant has voted yes, has timed out waiting for the decision, and can neither commit nor abort.
    BlockedParticipant,
    /// A failure detector suspects a node that has not crashed.
    FalseSuspicion,
    /// Clock synchronisation sets a clock back.
    ClockStepBack,
}

impl AnomalyKind {
    /// Every kind.
    pub const ALL: &'static [Self] = &[
        Self::LostWrite,
        Self::StaleRead,
        Self::TwoLeaders,
        Self::TwoLockHolders,
        Self::ResurrectedKey,
        Self::DuplicateEffect,
        Self::BlockedParticipant,
        Self::FalseSuspicion,
        Self::ClockStepBack,
    ];

    /// Returns the stable name, as used in JSON: `lost-write`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::LostWrite => "lost-write",
            Self::StaleRead => "stale-read",
            Self::TwoLeaders => "two-leaders",
            Self::TwoLockHolders => "two-lock-holders",
            Self::ResurrectedKey => "resurrected-key",
            Self::DuplicateEffect => "duplicate-effect",
            Self::BlockedParticipant => "blocked-participant",
            Self::FalseSuspicion => "false-suspicion",
            Self::ClockStepBack => "clock-step-back",
        }
    }

    /// Returns the display name: `lost acknowledged write`.
    pub const fn title(self) -> &'static str {
        match self {
            Self::LostWrite => "lost acknowledged write",
            Self::StaleRead => "stale read",
            Self::TwoLeaders => "two leaders",
            Self::TwoLockHolders => "two lock holders",
            Self::ResurrectedKey => "resurrected key",
            Self::DuplicateEffect => "duplicate effect",
            Self::BlockedParticipant => "blocked participant",
            Self::FalseSuspicion => "false suspicion",
            Self::ClockStepBack => "clock set back",
        }
    }

    /// Returns a clause, shown after the anomaly's title, on why it is not unsafe by itself. `None` if the anomaly means lost or wrong data.
    pub const fn why_harmless(self) -> Option<&'static str> {
        match self {
            Self::LostWrite | Self::StaleRead | Self::ResurrectedKey | Self::DuplicateEffect => None,
            Self::TwoLeaders => Some("safe as long as only one of them can commit"),
            Self::TwoLockHolders => Some("safe as long as the storage refuses the earlier one"),
            Self::BlockedParticipant => Some("safe, because it waits for the decision"),
            Self::FalseSuspicion => Some("allowed, because a slow node is as silent as a crashed one"),
            Self::ClockStepBack => Some("safe as long as nothing orders events by that clock"),
        }
    }

    /// Returns whether this kind of anomaly means lost or wrong data. Only such anomalies are drawn in the colour of a violation.
    pub const fn is_harmful(self) -> bool {
        self.why_harmless().is_none()
    }

    /// Returns the run language's condition for this anomaly: `an acknowledged write is lost`.
    pub const fn condition(self) -> &'static str {
        match self {
            Self::LostWrite => "an acknowledged write is lost",
            Self::StaleRead => "a read is stale",
            Self::TwoLeaders => "there are two leaders",
            Self::TwoLockHolders => "two clients hold the lock",
            Self::ResurrectedKey => "a deleted key comes back",
            Self::DuplicateEffect => "a request takes effect twice",
            Self::BlockedParticipant => "a participant is blocked",
            Self::FalseSuspicion => "a running node is suspected",
            Self::ClockStepBack => "a clock is set back",
        }
    }
}
