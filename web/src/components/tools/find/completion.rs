//! The phrases that a condition can be made of, and the choice of those that complete a text.

use playground_core::script::Aliases;
use playground_core::search::suggestions;
use playground_core::session::Session;
use playground_core::view::{Lens, MemberKind, NodeFrame, Panel};
use std::collections::BTreeSet;

/// The most nodes that get phrases of their own.
const NODES_MAX: usize = 30;
/// The most completions of a text that is not empty.
const SHOWN_MAX: usize = 12;
/// What can stand before a part of a condition.
const CONNECTIVES: [&str; 4] = [" and ", " or ", " then ", "("];

/// A condition, or the beginning of one if it ends in a space.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Completion {
    pub(super) text: String,
    /// An explanation; may be empty.
    pub(super) meaning: &'static str,
}

/// What can be said about the runs of one system.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Vocabulary {
    /// The conditions that are offered before anything is typed.
    pub(super) suggested: Vec<Completion>,
    others: Vec<Completion>,
    /// All names of the situations. They are offered last.
    names: Vec<Completion>,
}

impl Vocabulary {
    /// Collects the suggestions, goals, situations, roles, aliases, nodes and labels of values at a session's current step.
    pub(super) fn of(session: &dyn Session, aliases: &Aliases) -> Self {
        let suggested = suggestions(session).into_iter();
        let suggested =
            suggested.map(|own| Completion { text: own.condition, meaning: own.meaning }).collect();
        let goals =
            session.goals().into_iter().map(|goal| Completion { text: goal.id.into(), meaning: goal.text });

        let roles: Vec<&str> =
            session.meta().roles.iter().copied().filter(|role| *role != "client").collect();
        let frame = session.frame(&Lens::BARE);
        let nodes = || frame.nodes.iter().take(NODES_MAX);
        let mut phrases = alias_phrases(&roles, aliases);
        for node in nodes() {
            let own = if node.kind == MemberKind::Client { &["answered"][..] } else { &roles[..] };
            phrases.extend(own.iter().chain(&["crashed"]).map(|state| format!("{} is {state}", node.name)));
        }
        phrases.extend(roles.iter().map(|role| format!("somebody is {role}")));
        for node in nodes() {
            phrases.extend(labels(session, node).iter().map(|label| format!("{label} of {} is ", node.name)));
        }
        phrases.push("nothing is in flight".into());
        let phrases = phrases.into_iter().map(|text| Completion { text, meaning: "" });
        let names = session.vocabulary().situations.into_iter().flat_map(|own| {
            own.names.iter().map(move |name| Completion { text: (*name).into(), meaning: own.meaning })
        });
        Self { suggested, others: goals.chain(phrases).collect(), names: names.collect() }
    }

    /// Returns the whole texts that complete the last part of `typed`. Phrases that begin with that part come first, and then
    /// those in which each of its words begins a word.
    pub(super) fn complete(&self, typed: &str) -> Vec<Completion> {
        if typed.trim().is_empty() {
            return self.suggested.clone();
        }
        let starts = CONNECTIVES.iter().filter_map(|word| Some(typed.rfind(word)? + word.len()));
        let (head, part) = typed.split_at(starts.max().unwrap_or(0));
        let part = part.trim().to_lowercase();
        let mut matches = vec![];
        let phrases = self.suggested.iter().chain(&self.others).map(|phrase| (false, phrase));
        for (is_name, phrase) in phrases.chain(self.names.iter().map(|name| (true, name))) {
            let text = phrase.text.to_lowercase();
            if text.trim_end() == part {
                return vec![];
            }
            let has_word = |word: &str| text.split([' ', '-']).any(|own| own.starts_with(word));
            if part.split([' ', '-']).all(has_word) {
                matches.push(((is_name, !text.starts_with(&part)), phrase));
            }
        }
        matches.sort_by_key(|(rank, _)| *rank);
        // Of a situation's names, only the one that fits best is offered.
        let mut meanings = BTreeSet::new();
        matches.retain(|(_, own)| own.meaning.is_empty() || meanings.insert(own.meaning));
        let best = matches.into_iter().take(SHOWN_MAX);
        best.map(|(_, own)| Completion { text: format!("{head}{}", own.text), meaning: own.meaning })
            .collect()
    }
}

/// Returns the conditions that give each name from `call` a role, or say that it has crashed.
pub(crate) fn alias_phrases(roles: &[&str], aliases: &Aliases) -> Vec<String> {
    let states = || roles.iter().filter(|role| **role != "client").chain(&["crashed"]);
    let names = aliases.names().into_iter();
    names.flat_map(|name| states().map(move |state| format!("{name} is {state}"))).collect()
}

/// Returns the labels of the values that a node shows outside tables.
fn labels(session: &dyn Session, node: &NodeFrame) -> Vec<&'static str> {
    let Some(node) = session.node(node.id, &Lens { panels: true, ..Lens::BARE }) else { return vec![] };
    let facts = node.view.panels.iter().flat_map(|panel| match panel {
        Panel::Facts { facts, .. } => &facts[..],
        _ => &[],
    });
    let mut labels = vec![];
    for fact in node.view.headline.iter().chain(facts) {
        if !fact.label.is_empty() && !labels.contains(&fact.label) {
            labels.push(fact.label);
        }
    }
    labels
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::recipe::Recipe;
    use playground_core::registry::{catalogue, open};
    use playground_core::script::Predicate;

    fn completions(typed: &str) -> Vec<String> {
        let vocabulary = Vocabulary::of(&*open(&Recipe::new("raft")).unwrap(), &Aliases::default());
        vocabulary.complete(typed).into_iter().map(|own| own.text).collect()
    }

    #[test]
    fn the_last_part_of_a_condition_is_completed() {
        assert_eq!(
            completions("n1 is crashed and N2 is lea")[..2],
            ["n1 is crashed and n2 is leader", "n1 is crashed and n2 is learner"]
        );
        assert_eq!(completions("two lead")[0], "there are two leaders");
        assert_eq!(
            completions("the leader crashes then split v"),
            ["the leader crashes then there is a split vote"]
        );
        assert_eq!(completions("term of n3")[0], "term of n3 is ");
    }

    #[test]
    fn a_whole_phrase_and_an_unknown_word_have_no_completion() {
        assert!(completions("n2 is leader").is_empty() && completions("xylophone").is_empty());
    }

    #[test]
    fn every_whole_phrase_of_every_system_is_a_valid_condition() {
        for entry in catalogue() {
            let session = entry.open(&Recipe::new(entry.meta.slug)).unwrap();
            let vocabulary = Vocabulary::of(&*session, &Aliases::default());
            for phrase in vocabulary.others.iter().filter(|own| !own.text.ends_with(' ')) {
                let error = Predicate::parse(&*session, &phrase.text).err();
                assert_eq!(error, None, "{}: {}", entry.meta.slug, phrase.text);
            }
        }
    }
}
