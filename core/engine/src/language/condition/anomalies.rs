//! Anomalies in conditions: `until an acknowledged write is lost`, `until another stale read`.

use super::Window;
use super::grammar::is_over;
use crate::language::words::Words;
use crate::run::session::Session;
use crate::run::timeline::Timeline;
use crate::view::AnomalyKind;

/// A condition that waits for an anomaly.
#[derive(Debug, Clone, Copy)]
pub(super) struct AnomalyCondition {
    /// `None` stands for any kind.
    pub(super) kind: Option<AnomalyKind>,
    /// Whether only an occurrence after the start of the wait counts.
    is_next: bool,
}

/// Returns the phrases for a kind besides its id and title, without their article.
const fn synonyms(kind: AnomalyKind) -> &'static [&'static str] {
    match kind {
        AnomalyKind::LostWrite => &["acknowledged write is lost", "write is lost", "lost write"],
        AnomalyKind::StaleRead => &[
            "read is stale",
            "read returns an old value",
            "read returns a stale value",
            "client reads a stale value",
        ],
        AnomalyKind::TwoLeaders => {
            &["split brain", "two primaries", "2 leaders", "two nodes think they are leader"]
        }
        AnomalyKind::TwoLockHolders => &["two clients hold the lock", "two holders"],
        AnomalyKind::ResurrectedKey => {
            &["deleted key comes back", "key comes back", "key is resurrected", "removed element comes back"]
        }
        AnomalyKind::DuplicateEffect => {
            &["request takes effect twice", "effect is duplicated", "request is executed twice"]
        }
        AnomalyKind::BlockedParticipant => &["participant is blocked"],
        AnomalyKind::FalseSuspicion => {
            &["running node is suspected", "false alarm", "live node is suspected"]
        }
        AnomalyKind::ClockStepBack => &["clock is set back", "clock steps back", "clock goes backwards"],
    }
}

/// Returns all phrases for a kind.
pub(super) fn phrases(kind: AnomalyKind) -> impl Iterator<Item = &'static str> {
    [kind.id(), kind.title()].into_iter().chain(synonyms(kind).iter().copied())
}

impl AnomalyCondition {
    /// Reads the condition if the next words are one, up to the end of the line or an `and`.
    pub(super) fn read(words: &mut Words<'_>) -> Option<Self> {
        words.takes_any(&["there is", "there are"]);
        let is_next = words.takes_any(&["another", "the next"]);
        words.takes_any(&["a", "an", "the"]);
        let named =
            AnomalyKind::ALL.iter().flat_map(|kind| phrases(*kind).map(|phrase| (Some(*kind), phrase)));
        let phrases: Vec<_> = named.chain([(None, "anomaly")]).collect();
        let (kind, _) = phrases[words.take_longest(phrases.iter().map(|(_, phrase)| *phrase))?];
        words.takes_any(&["happens", "occurs", "has happened", "at once", "at the same time"]);
        let is_next = words.takes("again") || is_next;
        is_over(words).then_some(Self { kind, is_next })
    }

    /// Returns whether the anomaly has happened by the current step.
    pub(super) fn holds(self, timeline: &Timeline, window: Window) -> bool {
        let must_be_new = self.is_next || window.is_strict;
        timeline.latest_anomaly(self.kind).is_some_and(|step| !must_be_new || step > window.since)
    }

    /// Explains why the condition can never hold, if the protocol has no such anomaly.
    pub(super) fn impossible(self, session: &dyn Session) -> Option<String> {
        let kinds = session.anomaly_kinds();
        let Some(wanted) = self.kind else {
            return kinds.is_empty().then(|| format!("{} has no anomalies", session.meta().slug));
        };
        if kinds.contains(&wanted) {
            return None;
        }
        let others: Vec<String> = kinds.iter().map(|kind| format!("“{}”", kind.condition())).collect();
        let others =
            if others.is_empty() { String::new() } else { format!("; it has {}", others.join(", ")) };
        Some(format!("{} has no anomaly “{}”{others}", session.meta().slug, wanted.title()))
    }
}
