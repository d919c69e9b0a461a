//! Anomalies in conditions: `until an acknowledged write is lost`, `until another stale read`.

use super::atom::Atom;
use super::grammar::is_over;
use super::names::significant;
use super::{Condition, Window};
use crate::base::duration::time_text;
use crate::language::ParseError;
use crate::language::selector::Cast;
use crate::language::words::{Place, Words};
use crate::run::session::Session;
use crate::view::{AnomalyKind, AnomalySpec};

/// A condition that waits for an anomaly.
#[derive(Debug, Clone, Copy)]
pub(super) struct AnomalyCondition {
    /// `None` stands for any anomaly.
    pub(super) spec: Option<AnomalySpec>,
    /// Whether only an occurrence after the start of the wait counts.
    pub(super) is_next: bool,
}

/// Returns the phrases for a kind besides its id and title, without their article.
const fn synonyms(kind: AnomalyKind) -> &'static [&'static str] {
    match kind {
        AnomalyKind::Custom => &[],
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

/// Returns further phrases, which mean a kind only in the protocols that have it.
const fn paraphrases(kind: AnomalyKind) -> &'static [&'static str] {
    match kind {
        AnomalyKind::Custom => &[],
        AnomalyKind::LostWrite => &[
            "data is lost",
            "data loss",
            "update is lost",
            "lost update",
            "acknowledged update is lost",
            "committed write is lost",
            "write disappears",
            "acknowledged write disappears",
            "write is thrown away",
            "increment is lost",
        ],
        AnomalyKind::StaleRead => &[
            "client reads stale data",
            "client sees stale data",
            "client sees a stale value",
            "client gets a stale read",
            "read returns stale data",
            "read misses the latest write",
            "stale data is read",
            "stale value is read",
        ],
        AnomalyKind::TwoLeaders => {
            &["more than one leader", "multiple leaders", "two leaders exist", "two nodes claim to be leader"]
        }
        AnomalyKind::TwoLockHolders => &[
            "mutual exclusion is violated",
            "two clients think they hold the lock",
            "two clients are in the critical section",
            "both clients hold the lock",
            "two clients hold the same lock",
            "two clients have the lock",
        ],
        AnomalyKind::ResurrectedKey => &[
            "deleted key reappears",
            "deleted data comes back",
            "deleted value comes back",
            "deleted item comes back",
            "deleted element reappears",
            "deleted item reappears",
            "deleted key is resurrected",
            "delete is undone",
        ],
        AnomalyKind::DuplicateEffect => &[
            "request is processed twice",
            "request is applied twice",
            "command is applied twice",
            "update is applied twice",
            "write is applied twice",
            "operation is applied twice",
            "increment is counted twice",
            "client is charged twice",
        ],
        AnomalyKind::BlockedParticipant => &[
            "participant blocks",
            "participant is stuck",
            "protocol blocks",
            "transaction blocks",
            "blocking",
        ],
        AnomalyKind::FalseSuspicion => &[
            "false positive",
            "node is wrongly suspected",
            "live node is declared dead",
            "node is wrongly declared dead",
            "correct node is suspected",
        ],
        AnomalyKind::ClockStepBack => {
            &["time goes backwards", "clock jumps backwards", "clock jumps back", "clock runs backwards"]
        }
    }
}

/// Returns the phrases that mean a kind in every protocol.
fn names(kind: AnomalyKind) -> impl Iterator<Item = &'static str> {
    [kind.id(), kind.title()].into_iter().chain(synonyms(kind).iter().copied())
}

/// Returns all phrases for an anomaly.
pub(super) fn phrases(spec: AnomalySpec) -> impl Iterator<Item = &'static str> {
    let built_in = names(spec.kind()).chain(paraphrases(spec.kind()).iter().copied());
    built_in.filter(move |_| !spec.is_custom()).chain(spec.declared_names())
}

impl AnomalyCondition {
    pub(super) const fn of(spec: AnomalySpec) -> Self {
        Self { spec: Some(spec), is_next: false }
    }

    /// Returns a condition for each anomaly that the program calls `text`. An exact match excludes all other matches.
    pub(super) fn named(cast: &Cast, text: &str) -> Vec<Self> {
        let matching = |is_next: bool, is_name: &dyn Fn(&str) -> bool| -> Vec<Self> {
            let named = cast.anomalies_of_all_modes().filter(|spec| spec.declared_names().any(is_name));
            named.map(|spec| Self { spec: Some(spec), is_next }).collect()
        };
        let exact = matching(false, &|name| name.eq_ignore_ascii_case(text));
        if !exact.is_empty() || text.contains(['(', ')']) {
            return exact;
        }
        let typed = significant(text);
        let found = matching(false, &|name| !typed.is_empty() && significant(name) == typed);
        let repeated = match &typed[..] {
            _ if !found.is_empty() => return found,
            [first, rest @ ..] if first == "another" || first == "next" => rest,
            [rest @ .., last] if last == "again" => rest,
            _ => return found,
        };
        matching(true, &|name| significant(name) == repeated)
    }

    /// Reads the condition if the next words are one, up to the end of the line or an `and`.
    pub(super) fn read(words: &mut Words<'_>) -> Option<Self> {
        words.takes_any(&["there is", "there are"]);
        let is_next = words.takes_any(&["another", "the next"]);
        words.takes_any(&["a", "an", "the"]);
        let named = AnomalyKind::ALL.iter().flat_map(|kind| names(*kind).map(|phrase| (Some(*kind), phrase)));
        let phrases: Vec<_> = named.chain([(None, "anomaly")]).collect();
        let (kind, _) = phrases[words.take_longest(phrases.iter().map(|(_, phrase)| *phrase))?];
        words.takes_any(&["happens", "occurs", "has happened", "at once", "at the same time"]);
        let is_next = words.takes("again") || is_next;
        is_over(words).then_some(Self { spec: kind.map(AnomalySpec::from), is_next })
    }

    /// Returns whether the anomaly has happened by the current step.
    pub(super) fn holds(self, session: &Session, window: Window) -> bool {
        let must_be_new = self.is_next || window.is_strict;
        session.latest_anomaly(self.spec).is_some_and(|step| !must_be_new || step > window.since)
    }

    /// Explains why the condition can never hold, if the protocol has no such anomaly.
    pub(super) fn impossible(self, cast: &Cast) -> Option<String> {
        let kinds = &cast.anomalies;
        let Some(wanted) = self.spec else {
            return kinds.is_empty().then(|| format!("{} has no anomalies", cast.meta.slug));
        };
        if kinds.contains(&wanted) {
            return None;
        }
        if let Some((_, modes)) =
            cast.vocabulary.other_modes.anomalies.iter().find(|(spec, _)| *spec == wanted)
        {
            return Some(format!(
                "this mode does not detect the anomaly “{}”, which is detected with {modes}",
                wanted.title()
            ));
        }
        let others: Vec<String> = kinds.iter().map(|kind| format!("“{}”", kind.condition())).collect();
        let others =
            if others.is_empty() { String::new() } else { format!("; it has {}", others.join(", ")) };
        Some(format!("{} has no anomaly “{}”{others}", cast.meta.slug, wanted.title()))
    }
}

impl Condition {
    pub(super) fn is_anomaly(&self) -> bool {
        !self.contains(&|part| !matches!(part, Self::Atom(Atom::Anomaly(_)) | Self::Explained(_)))
    }

    /// Says that an anomaly cannot be timed, and names the state that can.
    pub(super) fn lacks_duration(&self, place: Place, duration_us: u64) -> ParseError {
        let state = self.walk().into_iter().find_map(|part| match part {
            Self::Atom(Atom::Anomaly(own)) => match own.spec?.kind() {
                AnomalyKind::TwoLeaders => Some("there are at least 2 leaders"),
                AnomalyKind::BlockedParticipant => Some("a participant is in doubt"),
                _ => None,
            },
            _ => None,
        });
        let meant = state.map(|state| format!("{state} for {}", time_text(duration_us)));
        place
            .error("“for” needs a state, but an anomaly stays true once it has happened")
            .suggesting("", meant.as_deref())
    }
}
