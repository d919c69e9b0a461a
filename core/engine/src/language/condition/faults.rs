//! Conditions on faults that name no node: `there is a partition`, `a crash`, `two clocks differ by more than 50 ms`.

use super::Condition;
use super::atom::Atom;
use super::grammar::{Grammar, duration_us};
use crate::language::resolve::Resolver;
use crate::language::words::Words;
use crate::view::Status;

/// The clocks of the nodes that have not crashed are further than this many microseconds from true time, or from each other.
#[derive(Debug, Clone, Copy)]
pub(super) enum ClockError {
    Offset(u64),
    Skew(u64),
}

impl ClockError {
    pub(super) fn holds(self, resolver: &Resolver<'_>) -> bool {
        let running = || resolver.nodes().filter(|node| resolver.status(*node) != Status::Crashed);
        let errors = || running().map(|node| resolver.world.kernel().clock_error_us(node));
        match self {
            Self::Offset(us) => errors().any(|error| error.unsigned_abs() > us),
            Self::Skew(us) => {
                errors().min().zip(errors().max()).is_some_and(|(least, most)| most.abs_diff(least) > us)
            }
        }
    }
}

/// Parses a fault or a repair that names no node.
pub(super) fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Option<Condition> {
    const PARTITION: [&str; 6] = [
        "a partition",
        "a network partition",
        "the split",
        "the network is partitioned",
        "the network is split",
        "a link is cut",
    ];
    const DEFINED: [(&[&str], &str); 3] = [
        (&["the network splits", "the network partitions"], "not a partition then a partition"),
        (
            &[
                "healing",
                "the partition heals",
                "the partition is healed",
                "the partition ends",
                "the network heals",
            ],
            "a partition then not a partition",
        ),
        (&["leadership changes", "a change of leader"], "the leader is replaced"),
    ];
    // Without the article, these are verbs of an earlier subject.
    for (noun, text) in
        [("crash", "somebody crashes"), ("restart", "somebody restarts"), ("pause", "somebody gets paused")]
    {
        if words.is_at(0, &["a", "any"]) && grammar.takes_phrase(words, &[noun, &format!("any {noun}")]) {
            return grammar.parse(text).ok();
        }
    }
    if let Some(clocks) = words.attempt(read_clocks) {
        return Some(clocks);
    }
    if grammar.takes_phrase(words, &PARTITION) {
        return Some(
            Condition::Atom(Atom::Partition).explained("“a partition”: At least one link is cut.".into()),
        );
    }
    let (_, text) = DEFINED.iter().find(|(phrases, _)| grammar.takes_phrase(words, phrases))?;
    grammar.of_definition().parse(text).ok()
}

/// Parses `a clock is off by more than 50 ms`, `clocks differ by 1 s` or `all clocks are within 5 ms of each other`.
fn read_clocks(words: &mut Words<'_>) -> Option<Condition> {
    let bound = |words: &mut Words<'_>| {
        words.takes_any(&["more than", "over"]);
        duration_us(words)
    };
    let exceeds = |error| Condition::Atom(Atom::Clocks(error));
    let is_pair = words.takes("two");
    words.takes_any(&["a", "the", "all"]);
    if words.takes_any(&["clock is off by", "clock is wrong by", "clock error exceeds"]) {
        return Some(exceeds(ClockError::Offset(bound(words)?)));
    }
    if words.takes_any(&["clocks differ by", "clocks drift apart by", "clock skew exceeds", "skew exceeds"]) {
        return Some(exceeds(ClockError::Skew(bound(words)?)));
    }
    (!is_pair && words.takes_any(&["clocks are within", "clocks get within", "clocks agree within"]))
        .then_some(())?;
    let skew = exceeds(ClockError::Skew(duration_us(words)?));
    words.takes("of each other");
    Some(Condition::Not(Box::new(skew)))
}
