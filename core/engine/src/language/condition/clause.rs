//! Several predicates about one subject: `the leader crashes before committing`, `n3 becomes leader in term 2`.
//!
//! If the subject is any one of some nodes, all predicates must be true of the same node.

use super::atom::Atom;
use super::change::ChangeKind;
use super::grammar::{AFTER, BEFORE, Grammar, Parsed, THEN, WHILE, WITH};
use super::order::Timing;
use super::subject::{Count, Subject};
use super::{Condition, atom, state, value};
use crate::language::words::Words;

/// Words before a label and its value, which the node has at that step.
const AT: [&str; 2] = ["in", WITH];

const FORMER_LEADER: &str = "An “old leader” has been replaced, and may be a follower by now. A “stale leader” still believes that it leads.";

/// What an adjective says about the subject.
#[derive(Clone, Copy)]
enum Adjective {
    /// This predicate is true of it at the time.
    Now(&'static str),
    /// This one was true of it earlier.
    Earlier(&'static str),
    /// `the old leader`: a node that was replaced as leader, and has not become leader again.
    Former,
    /// `a stale leader`: a node that was replaced as leader, but has not stepped down.
    Stale,
    /// `the new leader`: a node that has replaced another node as leader.
    New,
}

const ADJECTIVES: [(&[&str], Adjective); 8] = [
    (&["isolated", "disconnected"], Adjective::Now("is isolated")),
    (&["partitioned", "minority"], Adjective::Now("is in the minority")),
    (&["byzantine", "malicious"], Adjective::Now("is byzantine")),
    (&["correct", "honest"], Adjective::Now("is not byzantine")),
    (&["restarted", "rebooted", "recovered"], Adjective::Earlier("restarts")),
    (&["old", "former", "previous"], Adjective::Former),
    (&["stale", "deposed"], Adjective::Stale),
    (&["new"], Adjective::New),
];

/// Parses a subject with at least two predicates, of which an adjective can be one.
pub(super) fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Option<Condition> {
    let adjective = words.attempt(|words| read_adjective(grammar, words));
    let subject = Subject::read(grammar, words).ok()?;
    if subject.is_fixed() && adjective.is_none() {
        return read_predicates(grammar, None, (&subject, &subject), words);
    }
    let mut length = 0;
    let each = subject.any_in_role().alternatives(grammar.cast)?.into_iter().map(|first| {
        words.look_ahead(|words| {
            let before = words.remaining();
            let condition = read_predicates(grammar, adjective, (&first, &first.in_any_role()), words);
            length = before - words.remaining();
            condition
        })
    });
    let parts = each.collect::<Option<_>>()?;
    words.skip(length);
    Some(Condition::Any(parts))
}

/// Parses an article and an adjective.
fn read_adjective(grammar: Grammar<'_>, words: &mut Words<'_>) -> Option<Adjective> {
    (words.takes_any(&["a", "an", "the", "one"]) && grammar.cast.called(words.peek()).is_none())
        .then_some(())?;
    let (_, adjective) = ADJECTIVES.iter().find(|(all, _)| words.takes_any(all))?;
    let is_of_leader = matches!(adjective, Adjective::Former | Adjective::Stale | Adjective::New);
    (!is_of_leader || words.is_at(0, &["leader", "primary"])).then_some(*adjective)
}

/// Parses a predicate about `first`, and then more about `same`, which is that node in any role.
fn read_predicates(
    grammar: Grammar<'_>,
    adjective: Option<Adjective>,
    (first, same): (&Subject, &Subject),
    words: &mut Words<'_>,
) -> Option<Condition> {
    let about = |text| read_predicate(grammar, same, &mut Words::new(text, 1).ok()?, false);
    let subject = if matches!(adjective, Some(Adjective::Former)) { same } else { first };
    let predicate = read_predicate(grammar, subject, words, false)?;
    let mut condition = match adjective {
        None => read_next(grammar, &predicate, same, words)?,
        Some(Adjective::Now(text)) => grammar.during(predicate, about(text)?, Timing::While),
        _ => predicate,
    };
    while let Some(longer) = words.attempt(|words| read_next(grammar, &condition, same, words)) {
        condition = longer;
    }
    let change = || grammar.word_for_word().parse("the leader is replaced").ok();
    let earlier = match adjective {
        None | Some(Adjective::Now(_)) => return Some(condition),
        Some(Adjective::Earlier(text)) => about(text)?,
        Some(Adjective::Former | Adjective::Stale) => {
            let leads_anew = grammar.then(about("is not leader")?, about("is leader")?);
            condition = grammar.during(condition, Condition::Not(Box::new(leads_anew)), Timing::While);
            grammar.then(about("is leader")?, change()?).explained(FORMER_LEADER.into())
        }
        Some(Adjective::New) => grammar.during(about("becomes leader")?, change()?, Timing::At),
    };
    Some(grammar.then(earlier, condition))
}

/// Parses a connective and a predicate, and joins that with what came before.
fn read_next(
    grammar: Grammar<'_>,
    earlier: &Condition,
    subject: &Subject,
    words: &mut Words<'_>,
) -> Option<Condition> {
    let earlier = earlier.clone();
    let next = |words: &mut Words<'_>| {
        // In `n1 is leader and commit`, the last word is a condition of its own.
        words.look_ahead(|words| grammar.word_for_word().leaf(words)).err()?;
        words.takes_any(&["it", "they"]);
        read_predicate(grammar, subject, words, true)
    };
    Some(match () {
        () if words.takes_any(&THEN) => grammar.then(earlier, next(words)?),
        () if words.takes_any(&AFTER) => grammar.then(next(words)?, earlier),
        () if words.takes_any(&BEFORE) => grammar.before(earlier, next(words)?),
        () if words.takes_any(&WHILE) => {
            grammar.during(earlier, next(words).filter(|own| !own.stays_true())?, Timing::While)
        }
        () if words.takes_any(&[", and", "and", ", but", "but", ","]) => match next(words)? {
            later if grammar.is_change(&earlier) => grammar.and_then(earlier, later),
            later => grammar.during(earlier, later, Timing::While),
        },
        () if words.takes_any(&AT) => {
            let read = |words: &mut Words<'_>| {
                value::read_possession(grammar, subject.clone(), words)
                    .unwrap_or_else(|| Err(words.wanted("a label")))
            };
            grammar.during(earlier, grammar.longest(words, &[], &read).ok()?, Timing::At)
        }
        () => return None,
    })
}

/// Parses a predicate with its suffixes. With `may_lack_verb` it can be a role alone, as in `crashes while in doubt`.
fn read_predicate(
    grammar: Grammar<'_>,
    subject: &Subject,
    words: &mut Words<'_>,
    may_lack_verb: bool,
) -> Option<Condition> {
    let read = |words: &mut Words<'_>| {
        let role = words.attempt(|words| state::read_role(grammar, subject, words).filter(|_| may_lack_verb));
        role.map_or_else(|| atom::read_predicate(grammar, subject.clone(), words), Ok)
    };
    let predicate = grammar.longest(words, &[AT[0], AT[1], ","], &read).ok()?;
    grammar.suffixes(predicate, words).ok()
}

/// Parses the suffixes after `a server crashes`, which must be true of one node: `twice`, `for 2 s`.
pub(super) fn read_suffixes_of_one_node(
    grammar: Grammar<'_>,
    mut leaf: Condition,
    words: &mut Words<'_>,
) -> Parsed<Condition> {
    let Some(subject) = leaf.subject_mut().filter(|own| own.count == Count::AtLeast(1)) else {
        return grammar.suffixes(leaf, words);
    };
    let each = subject
        .alternatives(grammar.cast)
        .ok_or_else(|| words.place().error("name the node: this system has too many to follow each"))?;
    let mut parts = vec![];
    for subject in each {
        leaf.subject_mut().into_iter().for_each(|own| *own = subject.clone());
        parts.push(words.look_ahead(|words| grammar.suffixes(leaf.clone(), words))?);
    }
    grammar.suffixes(leaf, words).map(|_| Condition::Any(parts))
}

impl Condition {
    fn subject_mut(&mut self) -> Option<&mut Subject> {
        match self {
            Self::Atom(Atom::State { subject, .. }) => Some(subject),
            Self::Atom(Atom::Value(comparison)) => Some(&mut comparison.value.subject),
            Self::Change(change) if !matches!(change.kind, ChangeKind::Replaced) => Some(&mut change.subject),
            Self::Explained(own) => own.inner.subject_mut(),
            _ => None,
        }
    }
}
