//! A condition that names an action either holds at every step that its words describe, or is refused.

use super::grammar::{RAFT, played, steps_of};
use crate::support::{entries, is_small};
use playground_core::recipe::Recipe;
use playground_core::script::Predicate;
use playground_core::view::Lens;
use playground_engine::protocol::ActionSpec;
use std::collections::BTreeSet;

/// Asserts that `condition` holds at the last step of the script `run`, and at no earlier step.
fn ends(run: &str, condition: &str) {
    assert_eq!(steps_of(run, condition), [played(run).unwrap().length()], "{condition}");
}

#[test]
fn an_entry_is_committed_in_the_step_that_passes_its_index() {
    let run = "protocol raft ; with n 3 ; fire n1 election timeout ; until n1 is leader ; c1 puts x 7";
    ends(&format!("{run} ; until commitIndex of n1 is 2"), "the leader commits entry 2");
    let run = format!(
        "{run} ; crash n3 ; until c1 is answered ; restart n3 ; until commitIndex of n3 is at least 1"
    );
    for condition in ["n3 commits entry 1", "n3 commits entry 2", "n3 learns that entry 1 is committed"] {
        ends(&run, condition);
    }
    for never in
        ["c1 is answered before the leader commits entry 2", "n1 commits entry 1 twice", "n1 commits entry 7"]
    {
        assert_eq!(steps_of(&run, never), [0; 0], "{never}");
    }
}

#[test]
fn a_candidate_votes_for_itself_and_starts_an_election_whatever_the_cause() {
    assert_eq!(steps_of(RAFT, "n1 votes for n1")[0], 5);
    assert_eq!(steps_of(RAFT, "n1 votes for n2"), [0; 0]);
    let run = "protocol raft ; with n 3 ; fire n1 election timeout ; run 100 ms ; n1 transfers to n2 ; until n2 is candidate";
    ends(run, "n2 starts an election");
    ends(run, "an election starts twice");
    assert_eq!(steps_of(run, "n2 times out"), [0; 0]);
}

#[test]
fn a_phrase_covers_the_rules_that_say_it_in_other_words() {
    ends("protocol lock ; until c1 acquires the lock", "c1 gets the lock");
    ends("protocol failure-detector ; until n1 receives a heartbeat from n2", "n1 hears from n2");
    ends("protocol paxos ; until p1 sends a prepare request", "p1 starts a ballot");
    ends("protocol multi-paxos ; c1 puts x 1 ; until entry 1 applied at n1", "n1 applies slot 1");
}

#[test]
fn what_a_node_cannot_do_is_refused_and_two_readings_are_both_offered() {
    let errors = [
        ("lock", "c1 receives a lock"),
        ("lock", "somebody gets the lock"),
        ("lock", "a write from c1 to l1 is lost"),
        ("paxos", "an acceptor receives a promise"),
        ("two-phase-commit", "r1 sends a prepare"),
        ("two-phase-commit", "r1 decides"),
    ]
    .map(|(slug, text)| {
        Predicate::parse(&played(&format!("protocol {slug}")).unwrap(), text).unwrap_err().text
    });
    expect_test::expect![[r#"
        c1 never receives a message of the kind “lock”, but l1 can
        “gets the lock” can mean a step or a message (did you mean “acquires lock” or “receives a lock message”?)
        l1 never receives a message of the kind “write”, but s1 can
        a1 never receives a message of the kind “promise”, but p1 can
        r1 never sends a message of the kind “prepare”, but t1 can
        “decides” is not something that a node is or does here. Try “crashes”, or “is” and a role (did you mean “the coordinator decides”? That drops or weakens “r1”)"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn declarations_name_existing_rules_and_kinds_and_every_message_takes_its_route() {
    let mut wrong = BTreeSet::new();
    for entry in entries() {
        let (meta, mut routes) = (entry.meta, vec![]);
        let index = |name: &str| meta.messages.iter().position(|own| own.name == name).expect(name);
        for spec in entry.open(&Recipe::of(meta)).unwrap().vocabulary().actions {
            match *spec {
                ActionSpec::Implied { rules, .. } | ActionSpec::Advances { rules, .. } => {
                    for id in rules {
                        assert!(meta.rules.iter().copied().flatten().any(|own| own.id == *id), "{id}");
                    }
                }
                ActionSpec::Route { from, to, kinds } => {
                    routes.extend(kinds.iter().map(|own| (index(own), from, to)))
                }
                ActionSpec::Subkind { kind, of } => assert_ne!(index(kind), index(of)),
                _ => panic!("{spec:?} has no check"),
            }
        }
        for scenario in entry.scenarios.iter().filter(|own| !routes.is_empty() && is_small(own)) {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            let end = session.length();
            session.seek(end.saturating_sub(200));
            while session.present() < end && session.step() {
                for flight in session.frame(&Lens::BARE).flights {
                    let Some((kind, from, to)) = routes.iter().find(|own| own.0 == usize::from(flight.kind))
                    else {
                        continue;
                    };
                    let (sender, receiver) = (session.name(flight.from), session.name(flight.to));
                    if !from.contains(&sender[..1]) || !to.contains(&receiver[..1]) {
                        wrong.insert(format!(
                            "{}: {sender} -> {receiver} {}",
                            meta.slug, meta.messages[*kind].name
                        ));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
