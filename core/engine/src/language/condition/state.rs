//! Conditions on roles and statuses: `n2 is leader`, `there is no leader`, `the leader crashes`, `n1 stops being leader`.

use super::atom::Atom;
use super::change::{Change, ChangeKind};
use super::grammar::{Grammar, Parsed};
use super::logs::log_of;
use super::subject::{self, Count, Subject};
use super::{Condition, ConditionErrorKind};
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::language::resolve::{Resolver, singular};
use crate::language::selector::{Cast, Selector};
use crate::language::words::{Words, is_among, quoted};
use crate::view::Status;

pub(super) const ARTICLES: [&str; 5] = ["a", "an", "the next", "another", "the"];
const DETERMINERS: [&str; 4] = ["a", "an", "the", "its"];
/// States that any node can be in, besides its role.
const STATES: [&str; 5] = ["up", "paused", "crashed", "down", "answered"];
const UP: [&str; 3] = ["up", "alive", "running"];
const CRASHED: [&str; 3] = ["crashed", "down", "dead"];
/// Words for a node that cannot reach a majority of the servers.
const IN_MINORITY: [&str; 7] = [
    "in the minority",
    "in a minority",
    "in the minority partition",
    "in a minority partition",
    "on the minority side",
    "partitioned",
    "partitioned away",
];
const ISOLATED: [&str; 4] = ["unreachable", "isolated", "cut off", "disconnected"];
const BYZANTINE: [&str; 3] = ["byzantine", "malicious", "traitor"];
/// Words that link nodes to a state.
const COPULAS: [&str; 10] =
    ["is", "are", "has", "have", "being", "stays", "stay", "remains", "remain", "is stuck"];
/// Such words that mean a change.
const BECOMES: [&str; 10] = [
    "becomes",
    "become",
    "becoming",
    "has become",
    "gets",
    "get",
    "goes",
    "go",
    "goes back to being",
    "reverts to",
];
/// Phrases without a copula, each with the state that it means.
const PREDICATES: [(&[&str], &str); 3] = [
    (
        &[
            "leads",
            "is elected leader",
            "is elected",
            "wins the election",
            "wins an election",
            "wins",
            "takes over",
            "is promoted",
        ],
        "leader",
    ),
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
pub(super) struct States(pub(super) Vec<State>);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum State {
    Status(Status),
    Answered,
    /// The node's last operation has no answer yet.
    Waiting,
    /// The node's links to and from all other servers are cut.
    Isolated,
    /// The node has working links to at most half of the servers, counting itself.
    InMinority,
    Byzantine,
    /// The node's log has at least this many entries.
    HasEntries(u64),
    /// The node's log is at least this many entries shorter than some server's log.
    IsBehind(u64),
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

    /// Returns the program's role that `word` names, if any. Such a role takes precedence over a built-in state.
    fn own(cast: &Cast, word: &str) -> Option<Self> {
        cast.meta.own_role(word).map(|role| Self::Role(role.to_ascii_lowercase(), None))
    }

    /// Returns the fault that some words name, if the protocol can have it.
    fn of_fault(grammar: Grammar<'_>, text: &str) -> Option<Self> {
        match text {
            _ if grammar.cast.is_role(text) => None,
            _ if ISOLATED.contains(&text) => Some(Self::Isolated),
            _ if IN_MINORITY.contains(&text) => Some(Self::InMinority),
            _ => (BYZANTINE.contains(&text) && !grammar.cast.meta.behaviours.is_empty())
                .then_some(Self::Byzantine),
        }
    }
}

impl States {
    /// Returns whether one of the states is the direct result of a fault.
    pub(super) fn has_fault(&self) -> bool {
        self.0.iter().any(|state| {
            matches!(
                state,
                State::Status(Status::Crashed | Status::Paused)
                    | State::Isolated
                    | State::InMinority
                    | State::Byzantine
            )
        })
    }

    pub(super) fn one(word: &str) -> Self {
        Self(vec![State::named(word)])
    }

    /// Like [`States::one`], but a program's role named `word` takes precedence over a built-in state of that name.
    fn of_role(cast: &Cast, word: &str) -> Self {
        Self(vec![State::own(cast, word).unwrap_or_else(|| State::named(word))])
    }

    /// Parses `a candidate or crashed`.
    fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Self> {
        let mut states = vec![];
        loop {
            if !grammar.cast.is_own_role_next(words) {
                words.takes_any(&ARTICLES);
            }
            let place = words.place();
            let state = words.look_ahead(|words| words.take_until(&["and", "or"])).to_ascii_lowercase();
            let state = state.as_str();
            if state.is_empty() {
                return Err(words.missing("what to wait for, such as leader, crashed or answered"));
            }
            let state = grammar.cast.respelled_role(state).unwrap_or(state);
            let known = State::own(grammar.cast, state).or_else(|| State::of_fault(grammar, state));
            if known.is_none() && !UP.contains(&state) && !CRASHED.contains(&state) {
                grammar.cast.role(place, state, &STATES)?;
            }
            states.push(known.unwrap_or_else(|| State::named(state)));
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
        let kernel = resolver.world.kernel();
        let servers =
            || resolver.nodes().filter(|own| resolver.roster()[own.index()].kind == MemberKind::Server);
        let cuts = |other| [kernel.cut(node, other).is_some(), kernel.cut(other, node).is_some()];
        let length = |node| log_of(resolver.view(node)).map(|log| log.last_index);
        self.0.iter().any(|state| match state {
            State::Isolated | State::InMinority if resolver.world.cut_links().is_empty() => false,
            State::Isolated => {
                let others = || servers().filter(|other| *other != node);
                others().next().is_some() && others().all(|other| cuts(other) == [true; 2])
            }
            State::InMinority => {
                2 * servers().filter(|other| cuts(*other) == [false; 2]).count() <= servers().count()
            }
            State::Waiting => resolver.answers().is_some_and(|answers| answers.is_waiting(node)),
            State::Byzantine => kernel.behaviour(node) > 0,
            State::HasEntries(count) => length(node) >= Some(*count),
            State::IsBehind(count) => length(node)
                .is_some_and(|own| servers().any(|other| length(other) >= Some(own.saturating_add(*count)))),
            State::Status(status) => resolver.status(node) == *status,
            State::Answered => resolver.answers().is_some_and(|answers| answers.is_answered(node)),
            State::Role(role, one) => {
                resolver.plays(node, role) || one.as_ref().is_some_and(|one| resolver.plays(node, one))
            }
        })
    }

    /// Returns whether any of the states is about the length of a log.
    pub(super) fn needs_log(&self) -> bool {
        self.0.iter().any(|state| matches!(state, State::HasEntries(_) | State::IsBehind(_)))
    }

    /// Returns whether any of the states is about a client's operation.
    pub(super) fn needs_operation(&self) -> bool {
        self.has_answered() || self.0.contains(&State::Waiting)
    }

    /// Returns whether any of the states is the role of leader.
    pub(super) fn needs_leader(&self) -> bool {
        self.0
            .iter()
            .any(|state| matches!(state, State::Role(role, _) if is_among(role, &["leader", "leaders"])))
    }

    pub(super) fn has_answered(&self) -> bool {
        self.0.contains(&State::Answered)
    }

    /// Returns whether the states depend on what the model checker leaves out of its hashes.
    pub(super) fn read_history(&self) -> bool {
        self.0.iter().any(|state| {
            matches!(state, State::Answered | State::Waiting | State::HasEntries(_) | State::IsBehind(_))
        })
    }

    /// Returns whether a fault other than a crash can change which nodes are in these states.
    pub(super) fn sees_faults(&self) -> bool {
        self.0.iter().any(|state| {
            matches!(
                state,
                State::Status(Status::Up | Status::Paused)
                    | State::Isolated
                    | State::InMinority
                    | State::Byzantine
            )
        })
    }

    fn has_crashed(&self) -> bool {
        self.0.contains(&State::Status(Status::Crashed))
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
        subject: Subject::new(selector, count),
        is: true,
        states: States::read(grammar, words)?,
        is_change: false,
    }))
}

/// Parses states without a verb, as in `crashes while in doubt`.
pub(super) fn read_role(grammar: Grammar<'_>, subject: &Subject, words: &mut Words<'_>) -> Option<Condition> {
    words.takes("still");
    let states = States::read(grammar, words).ok().filter(|_| !grammar.cast.meta.roles.is_empty())?;
    Some(Condition::Atom(Atom::State { subject: subject.clone(), is: true, states, is_change: false }))
}

/// Parses `has at least 3 entries` or `falls 5 entries behind`.
fn read_log_length(words: &mut Words<'_>) -> Option<State> {
    let has = words.takes_any(&["has", "have"]);
    (has || words.takes_any(&["is", "are", "falls", "fall", "lags", "lag"])).then_some(())?;
    words.takes("at least");
    let more = u64::from(words.takes("more than"));
    let count = (subject::number(words)? as u64).saturating_add(more);
    (count > 0 && words.takes_any(&["log entries", "entries", "entry", "slots"])).then_some(())?;
    if has { Some(State::HasEntries(count)) } else { words.takes("behind").then_some(State::IsBehind(count)) }
}

/// Parses what follows the subject in `n2 is leader`, `nobody is candidate` or `the leader steps down`.
pub(super) fn read(grammar: Grammar<'_>, subject: Subject, words: &mut Words<'_>) -> Parsed<Condition> {
    if words.is_at(0, &["gets", "get", "getting"])
        && words.is_at(1, &DETERMINERS)
        && grammar.cast.has_message(words.peek_at(2))
    {
        // The caller goes on to read an action.
        return Err(words.missing("“receives”").of_kind(ConditionErrorKind::NotUnderstood));
    }
    let is_own = words.look_ahead(|words| is_about_own_name(grammar.cast, words));
    if !is_own && let Some(change) = read_change(grammar, &subject, words)? {
        return Ok(Condition::Change(change));
    }
    let place = subject.selector.place;
    let is_nobody = subject.selector.is_nobody();
    let subject = if is_nobody { Subject::new(Selector::everybody(place), subject.count) } else { subject };
    let waiting = grammar.takes_phrase(words, &["waits for an answer"]).then_some(State::Waiting);
    if let Some(state) = waiting.or_else(|| words.attempt(read_log_length)) {
        return Ok(Condition::Atom(Atom::State {
            subject,
            is: !is_nobody,
            states: States(vec![state]),
            is_change: false,
        }));
    }
    // A Paxos proposer that wins is no leader, and neither is a participant that takes over.
    let has_leader = ["leader", "primary"].iter().any(|role| grammar.cast.meta.has_role(role));
    let is_other_win = !has_leader
        && words.look_ahead(|words| grammar.takes_phrase(words, &["wins", "takes over", "is promoted"]));
    let is_state = words.is_at(0, &["leads", "lead", "leading", "has"]);
    let (is, is_change, states) = match PREDICATES
        .iter()
        .find(|(phrases, _)| !is_own && !is_other_win && grammar.takes_phrase(words, phrases))
    {
        Some((_, state)) => (!is_nobody, !is_state || subject.role().is_some(), States::one(state)),
        None => {
            let has_crashed = words.is_next("has crashed") || words.is_next("have crashed");
            let Some(verb) = take_verb(grammar.cast, words) else {
                let (place, rest) = (words.place(), words.take_until(&["and"]));
                let fault = if rest.is_empty() {
                    "the sentence has no verb".into()
                } else {
                    format!("{} is not something that a node is or does here", quoted(&rest))
                };
                return Err(place
                    .error(format!("{fault}. Try “crashes”, or “is” and a role"))
                    .of_kind(ConditionErrorKind::NotUnderstood));
            };
            if !is_own {
                words.takes("still");
            }
            let is = (!is_own && words.takes_any(&["not", "no longer"])) == is_nobody;
            if grammar.cast.node(words.peek()).is_some() && words.is_at(1, &["", "and"]) {
                let meant = format!("{} is {}", words.peek(), subject.role().unwrap_or("leader"));
                return Err(words.missing("a role").suggesting("", Some(&meant)));
            }
            (is, has_crashed || verb >= COPULAS.len(), States::read(grammar, words)?)
        }
    };
    // The subject is resolved anew at each step, and a follower that has crashed or become leader is no follower any more.
    if let Some(role) = subject.role().filter(|role| is && excludes(grammar, role, &states)) {
        if let (false, Some(State::Role(other, _))) = (is_change || states.has_crashed(), states.0.first()) {
            let meant = format!("a {role} becomes {other}");
            return Err(place
                .error("a node has one role at a time")
                .of_kind(ConditionErrorKind::NeverTrue)
                .suggesting("", Some(&meant)));
        }
        return Ok(Condition::Change(Change::new(subject.any_in_role(), ChangeKind::Enters(states))));
    }
    // Likewise `the leader is no longer leader` would never be true.
    if !is && subject.role().is_some_and(|role| states == States::of_role(grammar.cast, role)) {
        let kind = ChangeKind::Leaves { states, stays_up: false };
        return Ok(Condition::Change(Change::new(subject.any_in_role(), kind)));
    }
    Ok(Condition::Atom(Atom::State { subject, is, states, is_change }))
}

/// Returns the one-word names of built-in node states, such as `crashed` and `paused`.
pub(super) fn built_in_words() -> impl Iterator<Item = &'static str> {
    UP.into_iter().chain(CRASHED).chain(ISOLATED).chain(["paused", "answered", "done", "partitioned"])
}

/// Consumes a verb from [`COPULAS`] or [`BECOMES`], and returns its index in the two lists concatenated.
/// The second word of a verb such as `is stuck` is not consumed if the program has a role of that name.
fn take_verb(cast: &Cast, words: &mut Words<'_>) -> Option<usize> {
    let length = if cast.meta.own_role(words.peek_at(1)).is_some() { 1 } else { words.remaining() };
    words.within(length, |words| words.take_longest(COPULAS.into_iter().chain(BECOMES)))
}

/// Returns whether `words` continues with a verb and a program-defined role or field, as in `is done` or `has an answer`. May consume the verb.
fn is_about_own_name(cast: &Cast, words: &mut Words<'_>) -> bool {
    let noun = if words.is_at(1, &DETERMINERS) { words.peek_at(2) } else { words.peek_at(1) };
    cast.has_field(noun) && words.is_at(0, &["has", "have"])
        || take_verb(cast, words).is_some() && cast.is_own_role_next(words)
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
        () if grammar.takes_phrase(
            words,
            &["steps down", "step down", "is deposed", "resigns", "loses leadership"],
        ) =>
        {
            leaves(States::one("leader"), true)
        }
        () if subject.role().is_none()
            && grammar.takes_phrase(
                words,
                &["restarts", "restart", "recovers", "comes back up", "is restarted"],
            ) =>
        {
            leaves(States::one("crashed"), true)
        }
        () if subject.role().is_some() && grammar.takes_phrase(words, &["changes", "is replaced"]) => {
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
        State::Role(other, _) => match (declared(role), declared(other)) {
            (Some(own), _) if other == "leader" => follows(own),
            (_, Some(other)) if role == "leader" => follows(other),
            (Some(own), Some(other)) => own != other && own != "leader" && other != "leader",
            _ => false,
        },
        _ => false,
    })
}
