//! The leaves of a condition that one step decides, and the parser that chooses among all kinds of leaf.

use super::action::{self, Action};
use super::anomalies::AnomalyCondition;
use super::comparison::Comparison;
use super::faults::{self, ClockError};
use super::grammar::{Grammar, Parsed, ended, is_over};
use super::lexicon::Named;
use super::state::{self, ARTICLES, States};
use super::subject::{Count, Subject};
use super::{Condition, Explained, Window, logs, names, other_modes, own_names, transfer, value};
use crate::base::suggest::folded;
use crate::language::messages::Messages;
use crate::language::resolve::Resolver;
use crate::language::selector::{Cast, Selector};
use crate::language::words::Words;
use crate::run::meta::Meta;
use crate::run::vocabulary::SituationKind;
use crate::stored::renamed_labels::earlier_names;
use crate::view::{MarkKind, MarkSet, Standing};

#[derive(Debug, Clone)]
pub(super) enum Atom {
    /// Nothing is in flight.
    Quiet,
    /// A link is cut.
    Partition,
    /// Clocks are wrong.
    Clocks(ClockError),
    /// An event of this kind has happened.
    Event(MarkKind),
    /// An anomaly has happened.
    Anomaly(AnomalyCondition),
    /// A property has failed. With `is_guaranteed`, its assumptions were met.
    Failure { property: &'static str, is_guaranteed: bool },
    /// A liveness goal of the protocol is reached.
    Goal(&'static str),
    /// The protocol's named state predicate (`Situation`) with this index holds.
    Situation(usize),
    /// A matching message is in flight, or none is.
    Flight { is_there: bool, messages: Messages },
    /// Nodes are, or are not, in one of some states. `is_change` says that this is worded as a change: `n1 crashes`.
    State { subject: Subject, is: bool, states: States, is_change: bool },
    /// Logs contain an entry, at the stage `done` (`committed`, `applied`) unless that is empty. `None` selects every server that
    /// has not crashed.
    Entry { index: u64, done: String, selector: Option<Selector> },
    /// Every operation is answered, and all servers that have not crashed have logs of equal length whose last entry is decided.
    Settled,
    /// A labelled value is compared.
    Value(Box<Comparison>),
}

const QUIET: [&str; 5] = [
    "nothing is in flight",
    "nothing in flight",
    "no messages are in flight",
    "no message is in flight",
    "no messages in flight",
];

impl Atom {
    /// Parses a leaf, up to the end of the words or an `and`.
    pub(super) fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Condition> {
        if let Some(own) = own_names::read(grammar, words)? {
            return Ok(own);
        }
        if grammar.lexicon.is_none() {
            return Self::read_by_form(grammar, words);
        }
        // The longest name wins over a shorter leaf, as “an add and a remove are concurrent” must.
        match names::take_by_stems(grammar, words) {
            Some(Named::Situation(index)) => return situation(grammar, index, words),
            Some(Named::Anomaly(kind)) => {
                let meaning = format!("This is the anomaly “{}”.", kind.condition());
                return Ok(Condition::Atom(Self::Anomaly(AnomalyCondition::of(kind))).explained(meaning));
            }
            None => {}
        }
        words.try_parse(|words| ended(Self::read_by_form(grammar, words)?, words)).or_else(|error| {
            (faults::read(grammar, words))
                .or_else(|| words.attempt(|words| transfer::read_message_event(grammar, words)))
                // An action may look like a label: `c1 runs out of attempts`.
                .or_else(|| words.attempt(|words| read_about_nodes(grammar, words).ok()))
                .ok_or(error)
        })
    }

    /// Parses a fixed phrase, or the kind of leaf that the first words announce.
    fn read_by_form(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Condition> {
        let cast = grammar.cast;
        // Word for word, `nobody leads` is a protocol's name for an event. It gets here if a state was needed.
        let is_state = grammar.lexicon.is_some() && words.is_next("nobody");
        // `there is an anomaly` is about a program's role of that name.
        let is_state = is_state
            || words.is_next("there")
                && cast.is_own_role(words.peek_at(3))
                && words.is_at(2, &["a", "an"])
                && words.is_at(4, &["", "and"]);
        if let Some(atom) = words.attempt(|words| Self::read_phrase(cast, words).filter(|_| !is_state)) {
            return Ok(other_modes::substitute(cast, &atom).unwrap_or(Condition::Atom(atom)));
        }
        if let Some(index) = names::take_situation(grammar, words) {
            return situation(grammar, index, words);
        }
        if let Some(event) = words.attempt(|words| read_absence(cast, words)) {
            return Ok(Condition::Not(Box::new(Condition::Atom(Self::Event(event)))));
        }
        if words.takes_any(&["there is", "there are", "there's", "there’s"]) {
            return state::read_existence(grammar, words);
        }
        if words.is_next("no") && cast.is_role(words.peek_at(1)) && words.is_at(2, &["", "and"]) {
            return state::read_existence(grammar, words);
        }
        if words.is_next("entry") && !value::is_next(grammar, words) {
            words.take();
            return read_entry(grammar, words).map(Condition::Atom);
        }
        if Messages::are_next(words) {
            let is_there = !words.takes("no");
            if words.has_before(&["saying"], &["and"], usize::MAX) {
                words.look_ahead(|words| {
                    words.take_until(&["saying"]);
                    grammar.free_text(words, &["and"])
                })?;
            }
            let messages = Messages::read(cast, words)?;
            return Ok(Condition::Atom(Self::Flight { is_there, messages }));
        }
        if value::is_next(grammar, words) {
            return value::read(grammar, words);
        }
        read_about_nodes(grammar, words)
    }

    /// Parses a condition that is a fixed phrase. A protocol's own word for an event comes before the general phrases.
    fn read_phrase(cast: &Cast, words: &mut Words<'_>) -> Option<Self> {
        const NEW_LEADER: [&str; 4] =
            ["there is a new leader", "a new leader is elected", "a new leader", "new leader"];
        const LEADER: [&str; 5] =
            ["a leader is elected", "leader is elected", "leader elected", "a leader", "leader"];
        let goal = |words: &mut Words<'_>| {
            words.take_span(6, |text, next| {
                cast.goals.iter().copied().find(|goal| names::ends_leaf(next) && folded(goal) == folded(text))
            })
        };
        let (subject, is_change) =
            (Subject::somebody(words), LEADER[..3].iter().any(|own| words.is_next(own)));
        let leader = Self::State { subject, is: true, states: States::one("leader"), is_change };
        let settled = ["committed everywhere", "everything is committed", "all is committed"];
        (words.takes_any(&QUIET).then_some(Self::Quiet))
            .or_else(|| words.attempt(|words| read_event(cast.meta, words)).map(Self::Event))
            .or_else(|| words.attempt(AnomalyCondition::read).map(Self::Anomaly))
            .or_else(|| takes_whole(words, &NEW_LEADER).then_some(Self::Event(MarkKind::Elected)))
            .or_else(|| takes_whole(words, &LEADER).then_some(leader))
            .or_else(|| takes_whole(words, &settled).then_some(Self::Settled))
            .or_else(|| goal(words).map(Self::Goal))
            .or_else(|| words.attempt(|words| read_failure(cast, words)))
    }

    /// Returns whether the atom holds at the resolver's step. Without a session, nothing has happened.
    pub(super) fn holds(&self, resolver: &Resolver<'_>, window: Window) -> bool {
        let (world, session) = (resolver.world, resolver.session);
        match self {
            Self::Quiet => world.kernel().flights().next().is_none(),
            Self::Clocks(error) => error.holds(resolver),
            Self::Partition => !world.cut_links().is_empty(),
            Self::Event(kind) => session
                .and_then(|session| session.mark_after(MarkSet::of(&[*kind]), window.since))
                .is_some_and(|mark| mark.step <= world.step()),
            Self::Anomaly(anomaly) => session.is_some_and(|session| anomaly.holds(session, window)),
            Self::Failure { property, is_guaranteed } => session.is_some_and(|session| {
                let is_broken = || {
                    session
                        .findings()
                        .property(property)
                        .is_some_and(|own| own.standing() == Standing::Broken)
                };
                session.failure_step(property).is_some_and(|step| !window.is_strict || step > window.since)
                    && (!is_guaranteed || is_broken())
            }),
            Self::Goal(id) => world.goals().iter().any(|goal| goal.id == *id && goal.reached),
            Self::Situation(index) => world.is_in_situation(*index),
            Self::Flight { is_there, messages } => {
                messages.find(resolver).is_ok_and(|found| found.is_empty() != *is_there)
            }
            Self::State { subject, is, states, .. } => {
                subject.holds(resolver, &|node| states.holds(resolver, node) == *is)
            }
            Self::Entry { index, done, selector } => {
                let nodes = selector
                    .as_ref()
                    .map_or_else(|| logs::running_servers(resolver), |own| resolver.matching(own));
                !nodes.is_empty() && nodes.iter().all(|node| logs::has_entry(world, *node, *index, done))
            }
            Self::Settled => logs::is_settled(resolver),
            Self::Value(comparison) => comparison.holds(resolver),
        }
    }

    /// Returns whether the atom stays true once something has happened.
    pub(super) const fn is_event(&self) -> bool {
        matches!(self, Self::Event(_) | Self::Anomaly(_) | Self::Failure { .. })
    }
}

/// Consumes one of the phrases if the leaf ends after it.
pub(super) fn takes_whole(words: &mut Words<'_>, phrases: &[&str]) -> bool {
    words.attempt(|words| words.take_longest(phrases.iter().copied()).filter(|_| is_over(words))).is_some()
}

/// Parses a leaf that begins with its subject, or with a label that any node may have.
fn read_about_nodes(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Condition> {
    let cast = grammar.cast;
    let (first, start) = (words.peek(), words.remaining());
    let error = match words.try_parse(|words| read_predicate(grammar, Subject::read(grammar, words)?, words))
    {
        Ok(condition) => return Ok(condition),
        Err(error) if error.is_ambiguous() => return Err(error),
        Err(error) => error,
    };
    if let Some(of_anybody) = value::read_without_subject(grammar, words) {
        return of_anybody;
    }
    let has_verb = words.has_before(&["is", "are", "becomes", "has", "have"], &[], start);
    let has_subject =
        words.look_ahead(|words| Subject::read(grammar, words).is_ok()) || words.is_next("a majority");
    let is_name = first.ends_with(|letter: char| letter.is_ascii_digit());
    Err(if has_subject && (has_verb || is_name) || has_verb && is_name {
        error
    } else {
        names::no_condition(cast, words)
    })
}

/// Parses what follows a subject: a state, a value or an action.
pub(super) fn read_predicate(
    grammar: Grammar<'_>,
    subject: Subject,
    words: &mut Words<'_>,
) -> Parsed<Condition> {
    // In `n1 wins without a crash`, the crash is a noun, and need not be that of n1.
    let grammar =
        if words.is_at(0, &["a", "an", "the", "its", "some"]) { grammar.word_for_word() } else { grammar };
    if action::replaces_state(grammar, &subject, words) || action::replaces_value(grammar, &subject, words) {
        return action::read(grammar, &subject, words).unwrap_or_else(|| Err(words.wanted("an action")));
    }
    words.try_parse(|words| state::read(grammar, subject.clone(), words)).or_else(|error| {
        let of_value = words.try_parse(|words| {
            value::read_after_subject(grammar, subject.clone(), words).unwrap_or(Err(error))
        });
        of_value.or_else(|error| action::read(grammar, &subject, words).unwrap_or(Err(error)))
    })
}

/// Returns the protocol's situation with this index.
pub(super) fn situation(grammar: Grammar<'_>, index: usize, words: &Words<'_>) -> Parsed<Condition> {
    let spec = &grammar.cast.vocabulary.situations[index];
    let inner = match spec.kind {
        SituationKind::State | SituationKind::Timed => Condition::Atom(Atom::Situation(index)),
        SituationKind::Rule(test) => Action::Situation(test).by(&Subject::somebody(words)),
        SituationKind::Condition(text) => {
            let grammar = grammar.of_definition();
            let parsed = grammar.word_for_word().parse(text).or_else(|_| grammar.parse(text));
            parsed.map_err(|error| words.place().error(format!("this means “{text}”: {}", error.text)))?
        }
    };
    Ok(Condition::Explained(Box::new(Explained {
        inner,
        meaning: spec.definition(),
        situation: Some(index),
    })))
}

/// Parses `election-safety is broken` or `election-safety has failed`.
fn read_failure(cast: &Cast, words: &mut Words<'_>) -> Option<Atom> {
    let property =
        words.take_span(6, |text, _| cast.properties_of_all_modes().find(|id| folded(id) == folded(text)))?;
    let is_guaranteed = takes_whole(words, &["is broken"]);
    (is_guaranteed || takes_whole(words, &["has failed", "fails", "is violated"]))
        .then_some(Atom::Failure { property, is_guaranteed })
}

/// Parses the rest of `entry 3 committed everywhere` or `entry 3 at n1, n2`.
fn read_entry(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Atom> {
    let index = words.number("an index", 1, u64::MAX).map_err(|_| words.missing("an index, from 1"))?;
    words.takes("is");
    let done = grammar.free_text(words, &["at", "on", "everywhere", "and"])?.to_ascii_lowercase();
    if words.takes("everywhere") {
        return Ok(Atom::Entry { index, done, selector: None });
    }
    if !words.takes_any(&["at", "on"]) {
        return Err(words.missing("where: everywhere, or at and the names of servers"));
    }
    if words.look_ahead(|words| Count::read(grammar.cast, words)).is_some() {
        return Err(words.missing("the names of servers"));
    }
    Ok(Atom::Entry { index, done, selector: Some(grammar.cast.last_selector(words)?) })
}

/// Parses a kind of event, by the protocol's name for it or by the general one.
fn read_event(meta: &Meta, words: &mut Words<'_>) -> Option<MarkKind> {
    let names_of = |kind: MarkKind| {
        let own = meta.mark_words(kind)[0];
        [own, kind.title()].into_iter().chain(earlier_names(own)).map(move |name| (name, kind))
    };
    let violation = ["property is violated", "property has failed"].map(|name| (name, MarkKind::Violation));
    let (names, kinds): (Vec<_>, Vec<_>) =
        MarkKind::ALL.into_iter().flat_map(names_of).chain(violation).unzip();
    words.takes_any(&ARTICLES);
    let kind = words.take_longest(names.into_iter()).map(|at| kinds[at]);
    words.takes_any(&["happens", "occurs"]);
    kind.filter(|_| is_over(words))
}

/// Parses `no election` or `nothing is chosen`, and returns the kind of event. A word that is also a role means the role.
fn read_absence(cast: &Cast, words: &mut Words<'_>) -> Option<MarkKind> {
    words.takes_any(&["there is no", "nothing is", "nothing gets", "no"]).then_some(())?;
    if cast.begins_own_name(words) {
        return None;
    }
    let text = words.look_ahead(|words| words.take_until(&["and"]));
    read_event(cast.meta, words).filter(|_| !cast.is_role(&text) || cast.meta.roles.is_empty())
}
