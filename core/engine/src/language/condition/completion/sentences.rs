//! The patterns for names, states, actions and messages.

use super::pattern::{Pattern, Proposal, Slot, Typed, has_prefix, slot};
use crate::language::condition::lexicon::Lexicon;
use crate::language::selector::Cast;
use crate::run::session::Session;

/// Maximum number of node names offered as completions.
pub(super) const NODES_MAX: usize = 20;
pub(super) const NUMBERS: [&str; 4] = ["1", "2", "3", "0"];
pub(super) const TIMES: [&str; 3] = ["100 ms", "1 s", "5 s"];
/// A condition that is valid in every system, and so can serve as a placeholder after a connective such as `and`.
const QUIET: &str = "nothing is in flight";

/// A fixed phrase that is a complete condition, such as `there is a partition`, with its synonyms.
pub(super) struct Name {
    spellings: Vec<String>,
    meaning: &'static str,
}

impl Name {
    /// Proposes the first synonym that starts with `typed`, or whose words start with the typed words in order.
    /// Returns `None` if `typed` already equals one of the synonyms.
    pub(super) fn propose(&self, typed: Typed<'_>) -> Option<Proposal> {
        let text = typed.words.join(" ");
        let fits = |name: &&String| {
            let mut words = name.split([' ', '-']);
            has_prefix(name, &text)
                || typed.is_open && typed.words.iter().all(|typed| words.any(|own| has_prefix(own, typed)))
        };
        let is_typed = self.spellings.iter().any(|own| own.eq_ignore_ascii_case(&text));
        let words = self.spellings.iter().find(fits).filter(|_| !is_typed)?.clone();
        Some(Proposal { replaced: typed.words.len(), words, ending: String::new(), meaning: self.meaning })
    }
}

/// Returns the conditions that are fixed phrases: anomalies, `Situation` names, property failures, goals and network states.
pub(super) fn names(cast: &Cast, session: &Session) -> Vec<Name> {
    let name = |spellings: &[&str], meaning| Name { spellings: slot(spellings).to_vec(), meaning };
    let mut all: Vec<_> = cast
        .anomalies
        .iter()
        .map(|spec| {
            name(
                &Vec::from_iter(
                    [spec.condition()]
                        .into_iter()
                        .chain(spec.is_custom().then(|| spec.title()))
                        .chain(spec.synonyms().iter().copied()),
                ),
                "",
            )
        })
        .collect();
    all.extend(cast.vocabulary.situations.iter().map(|own| name(own.names, own.meaning)));
    all.extend(
        session.findings().properties.iter().map(|own| name(&[&format!("{} has failed", own.id)], own.text)),
    );
    all.extend(session.goals().iter().map(|own| name(&[own.id], own.text)));
    all.extend(["there is a partition", "the partition heals", QUIET].map(|own| name(&[own], "")));
    all
}

/// Returns the completion patterns for the states and actions of nodes, such as `n1 is leader` and `n1 crashes`.
pub(super) fn about_nodes(cast: &Cast, lexicon: &Lexicon) -> Vec<Pattern> {
    let (subjects, roles) = (subjects(cast), cast.meta.roles);
    let states =
        [roles, &["crashed", "paused", "isolated", "in the minority", "Byzantine", "answered"]].concat();
    let kinds: Slot = cast
        .meta
        .messages
        .iter()
        .map(|kind| cast.meta.shown_name(kind.name))
        .chain(["a message".into()])
        .collect();
    let about = |predicate: &[Slot]| Pattern([std::slice::from_ref(&subjects), predicate].concat());

    let mut all: Vec<_> =
        states.iter().map(|state| about(&[slot(&["is", "is not", "becomes"]), slot(&[state])])).collect();
    all.push(about(&[slot(&[
        "crashes",
        "restarts",
        "steps down",
        "waits for an answer",
        "has 1 entry",
        "has 2 entries",
    ])]));
    for kind in kinds.iter() {
        for (verb, preposition) in [("sends", "to"), ("receives", "from")] {
            all.push(about(&[slot(&[verb]), slot(&[kind])]));
            all.push(about(&[slot(&[verb]), slot(&[kind]), slot(&[preposition]), subjects.clone()]));
        }
    }
    let values = any_value(cast);
    all.extend(lexicon.verb_phrases.iter().map(|phrase| about(&action(&phrase.text, &values))));
    all.push(Pattern(vec![slot(&["there is a", "there is no"]), slot(roles)]));
    all.push(Pattern(vec![
        slot(&["two servers are", "all servers are", "a majority of servers is"]),
        slot(&states),
    ]));
    all.push(Pattern(vec![kinds, slot(&["is lost", "arrives"])]));
    all
}

/// Returns the completion patterns that can follow a complete condition, such as `and …` and `twice`.
pub(super) fn continuations() -> [Pattern; 3] {
    [
        Pattern(vec![slot(&["and", "or", "then", "before", "while"]), slot(&[QUIET])]),
        Pattern(vec![slot(&["for", "within"]), slot(&TIMES)]),
        Pattern(vec![slot(&["twice"])]),
    ]
}

pub(super) fn node_names(cast: &Cast) -> Vec<&str> {
    cast.story.roster.iter().take(NODES_MAX).map(|own| own.name.as_str()).collect()
}

fn subjects(cast: &Cast) -> Slot {
    let mut all =
        slot(&[&["somebody"][..], &node_names(cast), &["the leader", "a server"]].concat()).to_vec();
    all.extend(cast.called.iter().cloned());
    // A role such as “in doubt” or “waiting” is not a noun.
    let is_noun = |role: &&str| !role.contains(' ') && !role.ends_with("ed") && !role.ends_with("ing");
    let nouns = cast
        .vocabulary
        .nouns
        .iter()
        .map(|(noun, _)| *noun)
        .chain(cast.meta.roles.iter().copied().filter(is_noun));
    all.extend(
        nouns.map(|noun| {
            format!("{} {noun}", if noun.starts_with(['a', 'e', 'i', 'o']) { "an" } else { "a" })
        }),
    );
    all.into()
}

/// Returns the named values that the arguments of the system's operations accept, followed by `strings`.
pub(super) fn known_words<'a>(cast: &'a Cast, strings: &'a [String]) -> Vec<&'a str> {
    let args = cast.meta.operations.iter().flat_map(|spec| spec.args);
    let mut words: Vec<&str> = args.flat_map(|arg| arg.words).copied().collect();
    words.extend(strings.iter().map(String::as_str));
    words
}

/// Returns the phrases to offer where a sentence has a value of unknown type.
fn any_value(cast: &Cast) -> Slot {
    let words = known_words(cast, cast.vocabulary.program.compared);
    slot(&[&["something", "somebody"][..], &node_names(cast), &NUMBERS, &words].concat())
}

/// Converts the first clause of `phrase` to a completion pattern, in which each `…` can be any of `values`.
fn action(phrase: &str, values: &Slot) -> Vec<Slot> {
    let clause = phrase.split([',', ';', '(']).next().unwrap_or(phrase);
    let mut slots = vec![];
    for (index, piece) in clause.split('…').enumerate() {
        slots.extend((index > 0).then(|| values.clone()));
        let words = piece.trim_matches(|letter: char| !letter.is_alphanumeric());
        slots.extend((!words.is_empty()).then(|| slot(&[words])));
    }
    slots
}
