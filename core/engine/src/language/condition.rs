//! Parses the conditions that a script waits for: `until n2 is follower`, `until committed everywhere`.

use super::ScriptError;
use super::anomalies::AnomalyCondition;
use super::facts::Test;
use super::messages::Messages;
use super::selector::{Cast, Selector, SelectorItem};
use super::words::{Place, Words};
use crate::base::renamed_labels::released_names;
use crate::base::suggest::{did_you_mean, folded, suggestion};
use crate::run::meta::Meta;
use crate::view::MarkKind;

/// Conditions that must hold at the same step.
#[derive(Debug, Clone)]
pub(crate) struct Until {
    pub(super) place: Place,
    pub(super) all: Vec<Condition>,
}

#[derive(Debug, Clone)]
pub(super) enum Condition {
    /// Nothing is in flight.
    Quiet,
    /// An event of this kind has happened since the wait began.
    Event(MarkKind),
    /// An anomaly has happened.
    Anomaly(AnomalyCondition),
    /// A property has failed. With `is_guaranteed`, its assumptions were met.
    Failure { property: &'static str, is_guaranteed: bool },
    /// A liveness goal of the protocol is reached.
    Goal(&'static str),
    /// A matching message is in flight, or none is.
    Flight { is_there: bool, messages: Messages },
    /// Nodes are, or are not, in one of these states: a role, `up`, `paused`, `crashed`, `answered`.
    State { selector: Selector, count: Count, is: bool, states: Vec<String> },
    /// Logs contain an entry, at the stage `done` (`committed`, `applied`) unless that is empty. `None` selects every server that
    /// has not crashed.
    Entry { index: u64, done: String, selector: Option<Selector> },
    /// Every operation is answered, and all servers that have not crashed have logs of equal length whose last entry is decided.
    Settled,
    /// A labelled value of nodes passes a test. With a `row`, the label is a column of a table.
    Fact { label: String, row: String, selector: Selector, count: Count, test: Test },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Count {
    All,
    /// At least this many; never 0.
    AtLeast(usize),
}

const ARTICLES: [&str; 5] = ["a", "an", "the next", "another", "the"];

impl Until {
    pub(super) fn read(cast: &Cast, meta: &Meta, words: &mut Words<'_>) -> Result<Self, ScriptError> {
        let place = words.place();
        let mut all = vec![condition(cast, meta, words)?];
        while words.takes("and") {
            all.push(condition(cast, meta, words)?);
        }
        Ok(Self { place, all })
    }
}

/// States that any node can be in, besides its role.
const STATES: [&str; 5] = ["up", "paused", "crashed", "down", "answered"];
/// Words that link nodes to a state.
const COPULAS: [&str; 8] = ["is", "are", "becomes", "become", "has become", "gets", "has", "have"];
/// Phrases without a copula, each with the state that it means.
const PREDICATES: [(&[&str], &str); 3] = [
    (&["leads", "is elected leader", "is elected", "wins the election"], "leader"),
    (&["crashes", "dies"], "crashed"),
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

/// Consumes one of the phrases if it is a whole condition.
fn takes_whole(words: &mut Words<'_>, phrases: &[&str]) -> bool {
    words.attempt(|words| words.take_longest(phrases.iter().copied()).filter(|_| is_over(words))).is_some()
}

fn is_over(words: &Words<'_>) -> bool {
    words.is_at_end() || words.is_next("and")
}

fn condition(cast: &Cast, meta: &Meta, words: &mut Words<'_>) -> Result<Condition, ScriptError> {
    let everybody = Selector::everybody(words.place());
    if words.takes_any(&[
        "nothing is in flight",
        "nothing in flight",
        "no messages are in flight",
        "no message is in flight",
        "no messages in flight",
    ]) {
        return Ok(Condition::Quiet);
    }
    // A protocol's own word for an event comes first, so that released texts keep their meaning.
    if let Some(kind) = words.attempt(|words| event(meta, words)) {
        return Ok(Condition::Event(kind));
    }
    if let Some(anomaly) = words.attempt(AnomalyCondition::read) {
        return Ok(Condition::Anomaly(anomaly));
    }
    if takes_whole(words, &["there is a new leader", "a new leader is elected", "a new leader", "new leader"])
    {
        return Ok(Condition::Event(MarkKind::Elected));
    }
    if takes_whole(
        words,
        &["a leader is elected", "leader is elected", "leader elected", "a leader", "leader"],
    ) {
        return Ok(Condition::State {
            selector: everybody,
            count: Count::AtLeast(1),
            is: true,
            states: vec!["leader".into()],
        });
    }
    if words.takes_any(&["there is", "there are", "there's", "there’s"]) {
        let is = !words.takes("no");
        let count = if is { Count::AtLeast(1) } else { Count::All };
        return Ok(Condition::State { selector: everybody, count, is, states: states(cast, words)? });
    }
    if words.takes("committed everywhere")
        || takes_whole(words, &["everything is committed", "all is committed"])
    {
        return Ok(Condition::Settled);
    }
    let goal = words.take_span(6, |text, next| {
        let is_whole = next.is_empty() || next.eq_ignore_ascii_case("and");
        cast.goals.iter().copied().find(|goal| is_whole && folded(goal) == folded(text))
    });
    if let Some(goal) = goal {
        return Ok(Condition::Goal(goal));
    }
    if let Some(failure) = words.attempt(|words| failure(cast, words)) {
        return Ok(failure);
    }
    if words.takes("entry") {
        return entry(cast, words);
    }
    if Messages::are_next(words) {
        let is_there = !words.takes("no");
        return Ok(Condition::Flight { is_there, messages: Messages::read(cast, meta.messages, words)? });
    }
    let is_one_of = words.takes_any(&["one of", "any of"]);
    let is_quantifier = words.is_at(0, &["all", "two", "three", "four", "five"]) && words.is_at(1, &["of"]);
    if !is_one_of && !is_quantifier && words.has_before(&["of"], &["is", "are"], 12) {
        return fact(cast, words);
    }
    state(cast, meta, words, is_one_of)
}

/// Parses `election-safety is broken` or `election-safety has failed`.
fn failure(cast: &Cast, words: &mut Words<'_>) -> Option<Condition> {
    let property = words
        .take_span(6, |text, _| cast.properties.iter().copied().find(|id| folded(id) == folded(text)))?;
    let is_guaranteed = takes_whole(words, &["is broken"]);
    (is_guaranteed || takes_whole(words, &["has failed", "fails", "is violated"]))
        .then_some(Condition::Failure { property, is_guaranteed })
}

/// Parses the subject of a condition: the nodes, and how many of them must satisfy it.
fn subject(cast: &Cast, words: &mut Words<'_>, is_one_of: bool) -> Result<(Selector, Count), ScriptError> {
    let is_one = is_one_of || words.is_at(0, &["somebody", "anybody"]);
    let (selector, count) = cast.selector(words)?.quantified();
    Ok((selector, count.or(is_one.then_some(1)).map_or(Count::All, Count::AtLeast)))
}

/// Parses `n2 is leader`, `two servers are crashed` or `nobody is candidate`.
fn state(cast: &Cast, meta: &Meta, words: &mut Words<'_>, is_one_of: bool) -> Result<Condition, ScriptError> {
    let (first, place) = (words.peek(), words.place());
    if !words.has_before(&COPULAS, &[], 64) && words.look_ahead(|words| cast.selector(words).is_err()) {
        return Err(no_condition(cast, meta, words));
    }
    let (selector, count) = subject(cast, words, is_one_of)?;
    let (selector, is_nobody) =
        if selector.is_nobody() { (Selector::everybody(place), true) } else { (selector, false) };
    if let Some((_, state)) = PREDICATES.iter().find(|(phrases, _)| takes_whole(words, phrases)) {
        return Ok(Condition::State { selector, count, is: !is_nobody, states: vec![(*state).into()] });
    }
    if words.take_longest(COPULAS.into_iter()).is_none() {
        let hint = if words.is_next("suspects") && cast.node(words.peek_at(1)).is_some() {
            let row = words.peek_at(1);
            suggestion(&format!(
                "by phi of {row} at {first} is crashed” or “by timeout of {row} at {first} is crashed"
            ))
        } else {
            format!("; a value that “show” prints is waited for as “LABEL of {first} is VALUE”")
        };
        return Err(words
            .wanted("“is” and what to wait for, such as “is leader” or “is answered”")
            .with_hint(&hint));
    }
    let is = words.takes_any(&["not", "no longer"]) == is_nobody;
    if cast.node(words.peek()).is_some() {
        let hint = suggestion(&format!("{} is leader", words.peek()));
        return Err(words.wanted("a role after “is”").with_hint(&hint));
    }
    let states = states(cast, words)?;
    // The subject is resolved anew at each step, and a node that has become leader is no follower any more.
    let is_follower =
        |role: &str| ["follower", "candidate", "backup"].iter().any(|own| role.eq_ignore_ascii_case(own));
    if is
        && states == ["leader"]
        && matches!(&selector.items[..], [SelectorItem::Role(role, _)] if is_follower(role))
    {
        return Err(place.error(format!("a node has one role at a time{}", suggestion("there is a leader"))));
    }
    Ok(Condition::State { selector, count, is, states })
}

/// Returns the error for words that start no known condition.
fn no_condition(cast: &Cast, meta: &Meta, words: &mut Words<'_>) -> ScriptError {
    let events = MarkKind::ALL.iter().map(|kind| meta.mark_words(*kind)[0]);
    let known = cast.goals.iter().copied().chain(events).chain([
        "committed everywhere",
        "nothing is in flight",
        "anomaly",
    ]);
    let text = words.look_ahead(|words| words.take_until(&["and"]));
    let hint = Some(did_you_mean(&text, known.clone())).filter(|hint| !hint.is_empty());
    let is_agreement = ["converge", "consensus", "agree"].iter().any(|word| folded(&text).contains(word));
    let hint = hint.or_else(|| cast.goals.first().filter(|_| is_agreement).map(|goal| suggestion(goal)));
    let hint = hint.unwrap_or_else(|| cast.similar_name(words.peek()));
    let known = known.collect::<Vec<_>>().join(", ");
    let wanted = format!(
        "a time, “NODE is ROLE”, “LABEL of NODE is VALUE” (nodes: {}), or one of {known}",
        cast.names()
    );
    words.wanted(&wanted).with_hint(&hint)
}

/// Parses alternative states: `a candidate or crashed`.
fn states(cast: &Cast, words: &mut Words<'_>) -> Result<Vec<String>, ScriptError> {
    let mut states = vec![];
    loop {
        words.takes_any(&ARTICLES);
        let place = words.place();
        let state = words.take_until(&["and", "or"]).to_ascii_lowercase();
        let state = state.strip_suffix(" again").unwrap_or(&state);
        if state.is_empty() {
            return Err(words.wanted("what to wait for, such as leader, crashed or answered"));
        }
        if state.contains(" is ") {
            return Err(place.error("“or” joins roles, not conditions: write “one of n1, n2 is leader”"));
        }
        let state = cast.respelled_role(state).unwrap_or(state);
        if !["alive", "running", "dead"].contains(&state) {
            cast.role(place, state, &STATES)?;
        }
        states.push(state.into());
        if !words.takes("or") {
            return Ok(states);
        }
    }
}

/// Parses the rest of `entry 3 committed everywhere` or `entry 3 at n1, n2`.
fn entry(cast: &Cast, words: &mut Words<'_>) -> Result<Condition, ScriptError> {
    let index = words.number("an index", 1, u64::MAX)?;
    words.takes("is");
    let done = words.take_until(&["at", "on", "everywhere", "and"]).to_ascii_lowercase();
    if words.takes("everywhere") {
        return Ok(Condition::Entry { index, done, selector: None });
    }
    if !words.takes_any(&["at", "on"]) {
        return Err(words.wanted("where: everywhere, or at and the names of servers"));
    }
    Ok(Condition::Entry { index, done, selector: Some(cast.last_selector(words)?) })
}

/// Parses `promised of a3 is 1.p1` or `matchIndex of n2 at n1 is at least 3`.
fn fact(cast: &Cast, words: &mut Words<'_>) -> Result<Condition, ScriptError> {
    const COMPARISONS: [&str; 9] = ["is", "are", "=", "==", "!=", ">=", "<=", ">", "<"];
    let label = words.take_until(&["of"]);
    words.takes("of");
    let is_table = words.has_before(&["at"], &COMPARISONS, 12);
    let row = if is_table { words.take_until(&["at"]) } else { String::new() };
    words.takes("at");
    let is_one_of = words.takes_any(&["one of", "any of"]);
    let (selector, count) = subject(cast, words, is_one_of)?;
    let number = |words: &mut Words<'_>, min: u64| words.number("a number", min, u64::MAX);
    let test = match () {
        () if words.takes_any(&["is at least", "are at least", ">=", "reaches"]) => {
            Test::AtLeast(number(words, 0)?)
        }
        () if words.takes_any(&["is at most", "are at most", "<="]) => Test::AtMost(number(words, 0)?),
        () if words.takes_any(&["is more than", "is greater than", ">"]) => {
            Test::AtLeast(number(words, 0)?.saturating_add(1))
        }
        () if words.takes_any(&["is less than", "<"]) => Test::AtMost(number(words, 1)? - 1),
        () if words.takes_any(&["is not", "are not", "!="]) => Test::IsNot(words.take_until(&["and"])),
        () if words.takes_any(&["is", "are", "=", "==", "equals", "becomes"]) => {
            Test::Is(words.take_until(&["and"]))
        }
        () => return Err(words.wanted("“is” and a value")),
    };
    if let Test::Is(value) | Test::IsNot(value) = &test
        && value.is_empty()
    {
        return Err(words.wanted("a value"));
    }
    Ok(Condition::Fact { label, row, selector, count, test })
}

/// Parses a kind of event, by the protocol's name for it or by the general one.
fn event(meta: &Meta, words: &mut Words<'_>) -> Option<MarkKind> {
    let names_of = |kind: MarkKind| {
        let own = meta.mark_words(kind)[0];
        [own, kind.title()].into_iter().chain(released_names(own)).map(move |name| (name, kind))
    };
    let (names, kinds): (Vec<_>, Vec<_>) = MarkKind::ALL.into_iter().flat_map(names_of).unzip();
    words.takes_any(&ARTICLES);
    let kind = words.take_longest(names.into_iter()).map(|at| kinds[at]);
    kind.filter(|_| is_over(words))
}
