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
    /// An anomaly that a program defines. Its [`AnomalySpec`] has its names, and says whether it is harmful.
    Custom,
}

impl AnomalyKind {
    /// Every kind except [`Self::Custom`].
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
            Self::Custom => "custom",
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
            Self::Custom => "anomaly",
        }
    }

    /// Returns a clause, shown after the anomaly's title, on why it is not unsafe by itself. `None` if the anomaly means lost or wrong data.
    pub const fn why_harmless(self) -> Option<&'static str> {
        match self {
            Self::LostWrite
            | Self::StaleRead
            | Self::ResurrectedKey
            | Self::DuplicateEffect
            | Self::Custom => None,
            Self::TwoLeaders => Some("safe as long as only one of them can commit"),
            Self::TwoLockHolders => Some("safe as long as the storage refuses the earlier one"),
            Self::BlockedParticipant => Some("safe, because it waits for the decision"),
            Self::FalseSuspicion => {
                Some("allowed, because a slow or unreachable node is as silent as a crashed one")
            }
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
            Self::Custom => "there is an anomaly",
        }
    }
}

/// An anomaly that a system detects: a built-in kind, or a program's custom anomaly. Two specs are equal if their ids are equal.
#[derive(Debug, Clone, Copy, Eq)]
pub struct AnomalySpec {
    kind: AnomalyKind,
    declared: Option<&'static DeclaredAnomaly>,
}

/// What a program declares about an anomaly. [`AnomalySpec`] has a method for each field.
#[doc(hidden)]
#[derive(Debug, PartialEq, Eq)]
pub struct DeclaredAnomaly {
    pub id: &'static str,
    pub title: &'static str,
    pub condition: &'static str,
    pub why_harmless: Option<&'static str>,
    pub synonyms: &'static [&'static str],
    pub violates: &'static [&'static str],
}

impl AnomalySpec {
    /// Creates the spec of an anomaly that a program declares.
    #[doc(hidden)]
    pub const fn declared(kind: AnomalyKind, declared: &'static DeclaredAnomaly) -> Self {
        Self { kind, declared: Some(declared) }
    }

    /// Returns the built-in kind, or [`AnomalyKind::Custom`].
    pub const fn kind(self) -> AnomalyKind {
        self.kind
    }

    /// Returns whether a program defines the anomaly.
    pub const fn is_custom(self) -> bool {
        matches!(self.kind, AnomalyKind::Custom)
    }

    /// Returns the stable name, as used in JSON: `write-skew`.
    pub fn id(self) -> &'static str {
        self.declared.map_or(self.kind.id(), |declared| declared.id)
    }

    /// Returns the display name: `write skew`.
    pub fn title(self) -> &'static str {
        self.declared.map_or(self.kind.title(), |declared| declared.title)
    }

    /// Returns the run language's condition for the anomaly: `there is write skew`.
    pub fn condition(self) -> &'static str {
        self.declared.map_or(self.kind.condition(), |declared| declared.condition)
    }

    /// Returns a clause on why the anomaly is not unsafe by itself, or `None` if the anomaly is harmful.
    pub fn why_harmless(self) -> Option<&'static str> {
        self.declared.map_or(self.kind.why_harmless(), |declared| declared.why_harmless)
    }

    /// Returns whether the anomaly means lost or wrong data.
    pub fn is_harmful(self) -> bool {
        self.why_harmless().is_none()
    }

    /// Returns the further names that a program gives to the anomaly.
    pub fn synonyms(self) -> &'static [&'static str] {
        self.declared.map(|declared| declared.synonyms).unwrap_or_default()
    }

    /// Returns the ids of the properties that a program declares the anomaly to violate.
    pub fn violates(self) -> &'static [&'static str] {
        self.declared.map(|declared| declared.violates).unwrap_or_default()
    }

    /// Returns all names for the anomaly that come from a program, and not from the run language.
    #[doc(hidden)]
    pub fn declared_names(self) -> impl Iterator<Item = &'static str> {
        let custom = self.is_custom().then(|| [self.condition(), self.title(), self.id()]);
        custom.into_iter().flatten().chain(self.synonyms().iter().copied())
    }
}

impl From<AnomalyKind> for AnomalySpec {
    fn from(kind: AnomalyKind) -> Self {
        Self { kind, declared: None }
    }
}

impl PartialEq for AnomalySpec {
    fn eq(&self, other: &Self) -> bool {
        self.id() == other.id()
    }
}
