//! Anomalies in conditions: `until an acknowledged write is lost`, `until another stale read`.

use super::words::Words;
use crate::run::session::Session;
use crate::view::AnomalyKind;

/// A condition that waits for an anomaly.
#[derive(Debug, Clone, Copy)]
pub(super) struct AnomalyCondition {
    /// `None` stands for any kind.
    kind: Option<AnomalyKind>,
    /// Whether only an occurrence after the start of the wait counts.
    is_next: bool,
}

/// Returns the phrases for a kind besides its id and title, without their article.
const fn synonyms(kind: AnomalyKind) -> &'static [&'static str] {
    match kind {
        AnomalyKind::LostWrite => &["acknowledged write is lost", "write is lost", "lost write"],
        AnomalyKind::StaleRead => &["read is stale"],
        AnomalyKind::TwoLeaders => &["split brain", "two primaries", "2 leaders"],
        AnomalyKind::TwoLockHolders => &["two clients hold the lock", "two holders"],
        AnomalyKind::ResurrectedKey => &["deleted key comes back", "key comes back", "key is resurrected"],
        AnomalyKind::DuplicateEffect => &["request takes effect twice", "effect is duplicated"],
        AnomalyKind::BlockedParticipant => &["participant is blocked"],
        AnomalyKind::FalseSuspicion => &["running node is suspected", "false alarm"],
        AnomalyKind::ClockStepBack => &["clock is set back", "clock steps back"],
    }
}

impl AnomalyCondition {
    /// Reads the condition if the next words are one, up to the end of the line or an `and`.
    pub(super) fn read(words: &mut Words<'_>) -> Option<Self> {
        words.takes_any(&["there is", "there are"]);
        let is_next = words.takes_any(&["another", "the next"]);
        words.takes_any(&["a", "an", "the"]);
        let phrases_of = |kind: AnomalyKind| [&[kind.id(), kind.title()], synonyms(kind)].concat();
        let named = AnomalyKind::ALL
            .iter()
            .flat_map(|kind| phrases_of(*kind).into_iter().map(|phrase| (Some(*kind), phrase)));
        let phrases: Vec<_> = named.chain([(None, "anomaly")]).collect();
        let (kind, _) = phrases[words.take_longest(phrases.iter().map(|(_, phrase)| *phrase))?];
        words.takes_any(&["happens", "occurs", "has happened"]);
        let is_next = words.takes("again") || is_next;
        (words.is_at_end() || words.is_next("and")).then_some(Self { kind, is_next })
    }

    /// Returns whether the anomaly has happened by the current step, in a wait that began at step `since`.
    pub(super) fn holds(self, session: &dyn Session, since: u64) -> bool {
        session.timeline().anomaly_views().iter().any(|anomaly| {
            self.kind.is_none_or(|kind| kind == anomaly.kind)
                && (!self.is_next || anomaly.latest.step > since)
        })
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
