//! Conditions on roles and statuses: `n2 is leader`, `there is no leader`, `the leader crashes`, `n1 stops being leader`.

use super::Condition;
use super::atom::{Atom, takes_whole};
use super::change::{Change, ChangeKind};
use super::grammar::{Grammar, Parsed};
use super::subject::{self, Count, Subject};
use crate::base::id::NodeId;
use crate::base::suggest::suggestion;
use crate::language::resolve::{Resolver, singular};
use crate::language::selector::Selector;
use crate::language::words::{Words, is_among};
use crate::view::Status;

pub(super) const ARTICLES: [&str; 5] = ["a", "an", "the next", "another", "the"];
/// States that any node can be in, besides its role.
const STATES: [&str; 5] = ["up", "paused", "crashed", "down", "answered"];
const UP: [&str; 3] = ["up", "alive", "running"];
const CRASHED: [&str; 3] = ["crashed", "down", "dead"];
/// Words that link nodes to a state.
const COPULAS: [&str; 4] = ["is", "are", "has", "have"];
/// Such words that mean a change.
const BECOMES: [&str; 4] = ["becomes", "become", "has become", "gets"];
/// Phrases without a copula, each with the state that it means.
const PREDICATES: [(&[&str], &str); 3] = [
    (&["leads", "is elected leader", "is elected", "wins the election", "wins an election"], "leader"),
    (&["crashes", "crash", "dies", "fails", "goes down"], "crashed"),
    (
        &[
            "has its answer",
            "has an answer",
            "gets an answer",
            "gets its answer",
            "gets a reply",
            "has a reply",
            "is done",
        ],
        "answered",
    ),
];

/// Alternative states of a node: roles, statuses, or `answered`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct States(Vec<State>);

#[derive(Debug, Clone, PartialEq, Eq)]
enum State {
    Status(Status),
    Answered,
    /// A role as it was written, and its singular if it may be a plural.
    Role(String, Option<String>),
}

impl State {
    fn named(word: &str) -> Self {
        match word {
            _ if UP.contains(&word) => Self::Status(Status::Up),
            _ if CRASHED.contains(&word) => Self::Status(Status::Crashed),
            "paused" => Self::Status(Status::Paused),
            "answered" => Self::Answered,
            _ => Self::Role(word.into(), singular(word)),
        }
    }
}

impl States {
    pub(super) fn one(word: &str) -> Self {
        Self(vec![State::named(word)])
    }

    /// Parses `a candidate or crashed`.
    fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Self> {
        let mut states = vec![];
        loop {
            words.takes_any(&ARTICLES);
            let place = words.place();
            let state = words.look_ahead(|words| words.take_until(&["and", "or"])).to_ascii_lowercase();
            let state = state.strip_suffix(" again").filter(|_| grammar.ignores_again).unwrap_or(&state);
            if state.is_empty() {
                return Err(words.wanted("what to wait for, such as leader, crashed or answered"));
            }
            let state = grammar.cast.respelled_role(state).unwrap_or(state);
            if !UP.contains(&state) && !CRASHED.contains(&state) {
                grammar.cast.role(place, state, &STATES)?;
            }
            states.push(State::named(state));
            // A protocol that declares no roles accepts any text as one.
            if grammar.cast.meta.roles.is_empty() {
                grammar.free_text(words, &["and"])?;
            }
            words.take_until(&["and", "or"]);
            if !words.takes("or") {
                return Ok(Self(states));
            }
        }
    }

    /// Returns whether a node is in one of the states.
    pub(super) fn holds(&self, resolver: &Resolver<'_>, node: NodeId) -> bool {
        self.0.iter().any(|state| match state {
            State::Status(status) => resolver.status(node) == *status,
            State::Answered => resolver.answers().is_some_and(|answers| answers.is_answered(node)),
            State::Role(role, one) => {
                resolver.plays(node, role) || one.as_ref().is_some_and(|one| resolver.plays(node, one))
            }
        })
    }

    pub(super) fn has_answered(&self) -> bool {
        self.0.contains(&State::Answered)
    }

    /// Returns whether a pause can change which nodes are in these states.
    pub(super) fn sees_pauses(&self) -> bool {
        self.0.iter().any(|state| matches!(state, State::Status(Status::Up | Status::Paused)))
    }

    pub(super) fn is_crashed(&self) -> bool {
        self.0 == [State::Status(Status::Crashed)]
    }
}

/// Parses the rest of `there is a leader`, `there is no leader` or `there are at least 2 candidates`.
pub(super) fn read_existence(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Condition> {
    let selector = Selector::everybody(words.place());
    let count = if words.takes("no") { Some(Count::AtMost(0)) } else { Count::read(grammar.cast, words) };
    let count = count.or_else(|| subject::number(words).map(Count::AtLeast)).unwrap_or(Count::AtLeast(1));
    if matches!(count, Count::Half | Count::Majority) {
        return Err(selector.place.error("say of which nodes: “a majority of servers is …”"));
    }
    Ok(Condition::Atom(Atom::State {
        subject: Subject { selector, count },
        is: true,
        states: States::read(grammar, words)?,
    }))
}

/// Parses what follows the subject in `n2 is leader`, `nobody is candidate` or `the leader steps down`.
pub(super) fn read(grammar: Grammar<'_>, subject: Subject, words: &mut Words<'_>) -> Parsed<Condition> {
    if let Some(change) = read_change(grammar, &subject, words)? {
        return Ok(Condition::Change(change));
    }
    let place = subject.selector.place;
    let is_nobody = subject.selector.is_nobody();
    let subject =
        if is_nobody { Subject { selector: Selector::everybody(place), ..subject } } else { subject };
    let (is, is_change, states) = match PREDICATES.iter().find(|(phrases, _)| takes_whole(words, phrases)) {
        Some((_, state)) => (!is_nobody, true, States::one(state)),
        None => {
            let Some(verb) = words.take_longest(COPULAS.into_iter().chain(BECOMES)) else {
                return Err(words.wanted("“is” and what to wait for, such as “is leader” or “is answered”"));
            };
            let is = words.takes_any(&["not", "no longer"]) == is_nobody;
            if grammar.cast.node(words.peek()).is_some() {
                let hint = suggestion(&format!("{} is leader", words.peek()));
                return Err(words.wanted("a role after “is”").with_hint(&hint));
            }
            (is, verb >= COPULAS.len(), States::read(grammar, words)?)
        }
    };
    // The subject is resolved anew at each step, and a follower that has crashed or become leader is no follower any more.
    if let Some(role) = subject.role().filter(|role| is && excludes(grammar, role, &states)) {
        if is_change || states.is_crashed() {
            return Ok(Condition::Change(Change::new(subject.any_in_role(), ChangeKind::Enters(states))));
        }
        if let [State::Role(other, _)] = &states.0[..] {
            let hint = suggestion(&format!("a {role} becomes {other}"));
            return Err(place.error(format!("a node has one role at a time{hint}")));
        }
    }
    Ok(Condition::Atom(Atom::State { subject, is, states }))
}

/// Parses `stops being leader`, `steps down`, `restarts` or `is replaced`.
fn read_change(grammar: Grammar<'_>, subject: &Subject, words: &mut Words<'_>) -> Parsed<Option<Change>> {
    let leaves = |states, stays_up| {
        Change::new(subject.clone().any_in_role(), ChangeKind::Leaves { states, stays_up })
    };
    Ok(Some(match () {
        () if words.takes_any(&["stops being", "stop being", "ceases to be"]) => {
            leaves(States::read(grammar, words)?, false)
        }
        () if takes_whole(words, &["steps down", "step down", "is deposed", "resigns"]) => {
            leaves(States::one("leader"), true)
        }
        () if subject.role().is_none() && takes_whole(words, &["restarts", "restart", "recovers"]) => {
            leaves(States::one("crashed"), true)
        }
        () if subject.role().is_some() && takes_whole(words, &["changes", "is replaced"]) => {
            Change::new(subject.clone(), ChangeKind::Replaced)
        }
        () => return Ok(None),
    }))
}

/// Returns whether a node in `role` is never in one of `states`.
fn excludes(grammar: Grammar<'_>, role: &str, states: &States) -> bool {
    let meta = grammar.cast.meta;
    let declared = |role: &str| {
        let one = singular(role).unwrap_or_default();
        meta.roles.iter().copied().find(|own| is_among(own, &[role, &one]))
    };
    // `leader` also means any leading role, but none of these.
    let follows = |role: &str| is_among(role, &["follower", "candidate", "backup"]);
    states.0.iter().all(|state| match state {
        State::Status(status) => *status == Status::Crashed,
        State::Answered => false,
        State::Role(other, _) => match (declared(role), declared(other)) {
            (Some(own), _) if other == "leader" => follows(own),
            (_, Some(other)) if role == "leader" => follows(other),
            (Some(own), Some(other)) => own != other && own != "leader" && other != "leader",
            _ => false,
        },
    })
}
