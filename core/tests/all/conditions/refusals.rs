//! Conditions that could be misread are refused. Also tests the corrections that a refusal suggests.

use super::grammar::{played, steps_of};
use playground_core::script::{Aliases, ConditionError, ConditionErrorKind, Predicate};

fn read(system: &str, condition: &str) -> Result<Predicate, ConditionError> {
    Predicate::read(&played(&format!("protocol {system}")).unwrap(), condition, &Aliases::default())
}

fn assert_refused(kind: ConditionErrorKind, system: &str, condition: &str) {
    assert_eq!(read(system, condition).err().map(|error| error.kind), Some(kind), "{system}: {condition}");
}

#[test]
fn lists_names_and_text_have_no_order() {
    for (system, value) in [
        ("crdt", "updates seen of r1"),
        ("crdt", "value of r1"),
        ("failure-detector", "suspects of n1"),
        ("clocks", "vector time of p1"),
        ("raft", "voters of n1"),
        ("distributed-lock", "not answered yet of c1"),
        ("raft", "catching up of n1"),
        ("partition", "hears of a server"),
    ] {
        for comparison in
            ["is at least 2", "is negative", "increases", "goes below 1", "is greater than that of a server"]
        {
            assert_refused(ConditionErrorKind::NoOrder, system, &format!("{value} {comparison}"));
        }
    }
    assert_refused(ConditionErrorKind::NoOrder, "raft", "n1 restarts and has voters at least 1");
    assert_refused(ConditionErrorKind::NoOrder, "pbft", "view of n1 is less than view-change timeout of n1");
}

#[test]
fn a_size_is_that_of_the_typed_value() {
    for (run, by_size, exact) in [
        ("paxos ; run 1 s", "accepted of a1 is at least 1", "accepted of a1 is not nothing"),
        ("paxos ; run 1 s", "phase of a proposer is at least 2", "phase of a proposer contains acceptance"),
        ("crdt ; with type G-counter ; run 1 s", "value of r1 is at least 1", "value of r1 is not 0"),
        (
            "failure-detector ; with n 2 ; crash n2 ; run 2 s",
            "silent for of n2 at n1 is at least 600",
            "silent for of n2 at n1 is at least 0.6 s",
        ),
    ] {
        let run = format!("protocol {run}");
        let steps = steps_of(&run, by_size);
        assert!(!steps.is_empty(), "{by_size}");
        assert_eq!(steps, steps_of(&run, exact), "{by_size}");
    }
}

#[test]
fn what_a_system_lacks_is_refused() {
    for (system, condition) in [
        ("paxos", "a1 has 2 entries"),
        ("paxos", "a value is chosen without an election"),
        ("paxos", "there is no leader"),
        ("crdt", "the leader crashes"),
        ("quorum", "committed everywhere"),
        ("gossip", "entry 1 everywhere"),
        ("raft", "c1 is 1 entry behind"),
        ("raft", "entry 1 chosen at n1"),
        ("raft", "entry 1 committed wrongly at n1"),
        ("raft", "term of n1 contains apple"),
    ] {
        assert_refused(ConditionErrorKind::NeverTrue, system, condition);
    }
}

#[test]
fn a_suggestion_is_a_whole_condition_and_names_what_it_leaves_out() {
    let mut found = vec![];
    for condition in [
        "a committed entry gets overwritten",
        "n1 is up and n2 is leeder",
        "highest term of n1 is 2",
        "entry 1 uncommitted at n1",
        "n1 never votes",
        "there is no leader forever",
        "a follower is leader or candidate",
    ] {
        found.push(condition.to_owned());
        let suggestions = read("raft", condition).unwrap_err().suggestions;
        found.extend(suggestions.iter().map(|own| format!("  {} {:?}", own.condition, own.left_out)));
    }
    expect_test::expect![[r#"
        a committed entry gets overwritten
          a committed entry is lost ["overwritten"]
          a leader lacks a committed entry ["overwritten"]
          an entry is overwritten ["committed"]
        n1 is up and n2 is leeder
          n1 is up and n2 is leader []
        highest term of n1 is 2
          term of n1 is 2 ["highest"]
          there are two leaders in one term ["highest", "of", "n1"]
        entry 1 uncommitted at n1
          entry 1 committed at n1 ["uncommitted"]
        n1 never votes
          not (n1 votes) for 5 s ["never"]
        there is no leader forever
          there is no leader for 5 s ["forever"]
        a follower is leader or candidate
          a follower becomes leader ["or", "candidate"]"#]]
    .assert_eq(&found.join("\n"));
}

#[test]
fn a_skipped_word_that_could_narrow_the_question_is_named() {
    let meanings = read("raft", "n1 is still leader").unwrap().meanings();
    assert_eq!(meanings, ["“still” is not tested: this need not have been true before."]);
}

#[test]
fn a_wait_plays_on_with_a_note_on_a_part_that_is_never_true() {
    for (system, wanted, never) in [
        ("paxos", "a value is chosen", "a1 has 2 entries"),
        ("paxos", "a value is chosen", "a1 receives a promise"),
        ("raft", "there is a leader", "term of n1 contains apple"),
    ] {
        let text = format!("protocol {system}\nuntil {wanted}");
        for connective in ["or", "without"] {
            let script = all_systems::parse(&format!("{text} {connective} {never}")).unwrap();
            let (opened, notes, ..) = script.play_with_notes(&mut |_| ()).unwrap();
            assert_eq!(opened.session.recipe(), played(&text).unwrap().recipe());
            assert_eq!(notes[0].text, read(system, never).unwrap_err().text);
        }
    }
}

#[test]
fn a_wait_fails_with_the_reason_if_it_has_no_exact_reading_or_needs_what_is_never_true() {
    for (system, condition) in [
        ("paxos", "a1 has 2 entries"),
        ("raft", "not voters of n1 is at least 2"),
        ("raft", "catching up of n1 increases"),
    ] {
        let error = played(&format!("protocol {system} ; until {condition}")).err();
        assert_eq!(error, Some(read(system, condition).unwrap_err().text));
    }
}
