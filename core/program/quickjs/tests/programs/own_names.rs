//! Conditions read a program's own names first, and compare only its numbers by size.

use super::{load, play};
use playground_core::script::{Aliases, ConditionError, ConditionErrorKind, Predicate};
use std::collections::BTreeSet;

/// Runs the program `source` for up to ten steps, and returns the first step at which `condition` holds.
fn first_step(source: &str, condition: &str) -> Result<Option<u64>, ConditionError> {
    let mut session = play(source, "");
    Ok(Predicate::read(&session, condition, &Aliases::default())?.first_step(&mut session, 0, 10))
}

/// Returns the words that may be keywords of the condition language, gathered mainly from its synonyms and its parser's string literals.
fn reserved_words() -> BTreeSet<String> {
    let read = |file: &str| {
        std::fs::read_to_string(format!("{}/../../engine/src/language/{file}", env!("CARGO_MANIFEST_DIR")))
            .unwrap()
    };
    let leaves =
        "anomalies atom clause comparison faults grammar question state stems subject value".split(' ');
    let files =
        leaves.map(|name| format!("condition/{name}.rs")).chain(["nodes.rs".into(), "selector.rs".into()]);
    let mut phrases = vec![read("condition/synonyms.txt"), "step message".into()];
    phrases.extend(playground_core::view::MarkKind::ALL.map(|kind| kind.title().into()));
    for source in files.map(|file| read(&file)) {
        phrases.extend(
            source
                .split('"')
                .skip(1)
                .step_by(2)
                .filter(|text| text.split(' ').count() <= 3)
                .map(String::from),
        );
    }
    let words = phrases.iter().flat_map(|phrase| phrase.split_whitespace());
    words.filter(|word| word.bytes().all(|letter| letter.is_ascii_lowercase())).map(String::from).collect()
}

#[test]
fn no_word_of_the_language_replaces_a_name_of_a_program() {
    let (words, mut refused, mut misread) = (reserved_words(), vec![], vec![]);
    assert!(["dead", "done", "commit"].iter().all(|word| words.contains(*word)));
    for word in words.iter().filter(|word| *word != "role") {
        let source = "export default { nodes: 1, roles: ['plain', 'WORD'], state: { role: 'plain', WORD: 0, ticks: 0 },
            start(node) { node.setTimer('tick', 5) },
            timers: { tick(node) {
              node.state.role = 'WORD';
              node.state.WORD = node.state.ticks++;
              if (node.state.ticks < 3) node.setTimer('tick', 5); else node.send('n1', { type: 'WORD' });
            } },
            on: { 'WORD': () => {} },
            sometimes: { WORD: (nodes) => nodes[0].state.ticks === 3 } }".replace("WORD", word);
        if load(&source).is_err() {
            refused.push(format!("the name {word}"));
            continue;
        }
        for (form, step) in [("n1 is WORD", 1), ("WORD of n1 is 1", 2), ("WORD", 3), ("n1 gets a WORD", 4)] {
            let condition = form.replace("WORD", word);
            match first_step(&source, &condition) {
                Ok(found) => misread.extend((found != Some(step)).then_some(condition)),
                Err(_) => refused.push(condition),
            }
        }
    }
    assert_eq!(misread, [""; 0]);
    expect_test::expect!["n1 is and; n1 is or"].assert_eq(&refused.join("; "));
}

/// A program whose role, field and property names clash with each other and with words of the condition language.
/// At step 1, n1 changes from `replica` to `leader`; n2 stays `primary`.
const CLASHES: &str = "export default { nodes: 2, roles: ['replica', 'primary', 'leader', 'server', 'done'],
    state: { role: 'replica', leader: null, last_vote: 0, lastVote: 0, peers: ['n2'], name: 'v2', owner: 'n2', size: null },
    start(node) { if (node.id === 'n1') node.setTimer('tick', 5); else node.state.role = 'primary' },
    timers: { tick(node) { node.state.role = 'leader'; node.state.size = 3 } },
    always: { primary: () => true },
    sometimes: { leader: () => false, 'a call is dropped': () => false, 'a request is discarded': () => false,
                 'the leader sings': () => false } }";

#[test]
fn a_role_is_not_read_as_a_synonym() {
    for (condition, step) in [
        ("n2 is leader", None),
        ("the leader is up", Some(1)),
        ("two replicas are up", None),
        ("at least 1 server is up", None),
        ("servers are up", None),
        ("two nodes are up", Some(0)),
        ("n1 is done", None),
    ] {
        assert_eq!(first_step(CLASHES, condition), Ok(step), "{condition}");
    }
    assert!(first_step(CLASHES, "the primary sings").is_err());
}

#[test]
fn words_that_fit_two_names_are_refused_with_both() {
    for (condition, readings) in [
        ("there is a leader", ["leader", "somebody is leader"]),
        ("the leader changes", ["the leader is replaced", "leader of somebody changes"]),
        (
            "n1 is up and primary fails",
            ["n1 is up and the primary crashes", "n1 is up and primary is violated"],
        ),
        ("last vote of n1 is 1", ["last_vote of n1 is 1", "lastVote of n1 is 1"]),
        ("a request is dropped", ["a call is dropped", "a request is discarded"]),
        ("Can a request be dropped?", ["a call is dropped", "a request is discarded"]),
    ] {
        let error = first_step(CLASHES, condition).unwrap_err();
        assert_eq!(error.kind, ConditionErrorKind::Ambiguous, "{condition}");
        assert_eq!(Vec::from_iter(error.suggestions.iter().map(|own| &own.condition)), readings);
    }
}

#[test]
fn only_a_field_that_holds_numbers_has_an_order() {
    for field in ["peers", "name", "owner", "role"] {
        for form in [
            "F of n1 is at least 2",
            "F of n1 increases",
            "n1 has a higher F than n2",
            "lastVote of n1 < F of n2",
        ] {
            let condition = form.replace('F', field);
            assert_eq!(
                first_step(CLASHES, &condition).map_err(|own| own.kind),
                Err(ConditionErrorKind::NoOrder),
                "{condition}"
            );
        }
    }
    assert_eq!(first_step(CLASHES, "size of n1 is at least 2"), Ok(Some(1)));
}

#[test]
fn what_a_program_lacks_is_refused() {
    for condition in ["n1 has 2 entries", "entry 1 at n1", "no election", "n1 is leader", "n1 is answered"] {
        let kind =
            first_step("export default { nodes: 2, state: { x: 0 } }", condition).map_err(|own| own.kind);
        assert_eq!(kind, Err(ConditionErrorKind::NeverTrue), "{condition}");
    }
}

#[test]
fn a_field_may_hold_a_placeholder_before_its_first_number() {
    let condition = "size of n1 is at least 2";
    let source = |first| CLASHES.replace("size: null", &format!("size: {first}"));
    for first in ["'?'", "''"] {
        assert_eq!(first_step(&source(first), condition), Ok(Some(1)), "{first}");
    }
    for first in ["'?'", "''", "'none'", "false", "[]"] {
        assert_eq!(play(&source(first), &format!("until {condition}")).present(), 1, "{first}");
    }
}

#[test]
fn a_stored_goal_without_an_exact_reading_is_no_error() {
    let session = play(&CLASHES.replace("size: null", "size: 'none'"), "");
    for (goal, is_used) in [
        ("size of n1 > 2", true),
        ("name of n1 > 1", false),
        ("peers of n1 > 1", false),
        ("the leader changes", false),
    ] {
        let (predicate, doubts) = Predicate::parse_stored(&session, goal, &Aliases::default(), true).unwrap();
        assert_eq!((predicate.is_some(), doubts.refusal.is_none()), (is_used, is_used), "{goal}");
    }
}

#[test]
fn a_property_keeps_the_capitals_of_its_declared_name() {
    let program = load("export default { always: { 'FIFO order': () => true } }").unwrap();
    assert_eq!(program.property_name("fifo-order"), Some("FIFO order"));
    assert_eq!(program.property_name("no-errors"), None);
}
