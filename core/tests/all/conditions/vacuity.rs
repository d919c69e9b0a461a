//! How a condition is understood, and that no verdict rests on a part that was never seen true.

use crate::support::recipe_with;
use all_systems::{find, open};
use expect_test::expect;
use playground_core::recipe::Recipe;
use playground_core::script::{Aliases, Predicate};
use playground_core::search::{FindOptions, FindQuery, FindVerdict, Finder, NoProof};
use playground_core::view::AnomalyKind;

fn raft() -> Recipe {
    recipe_with("raft", &[("n", 3)])
}

fn parse(condition: &str) -> Predicate {
    Predicate::parse(&open(&raft()).unwrap(), condition)
        .unwrap_or_else(|error| panic!("{condition}: {error}"))
}

fn finder(condition: &str, options: FindOptions) -> Finder {
    let query =
        FindQuery { faults: 0, operations: 0, timers: 1, runs: 6, steps: 25, ..FindQuery::new(condition) };
    Finder::with_options(find("raft").unwrap(), &raft(), query, &Aliases::default(), options).unwrap()
}

#[test]
fn a_reading_has_canonical_words_and_shows_the_grouping_and_what_is_negated() {
    let lines = [
        "n1 is dead",
        "split brain",
        "n1 leads or n2 leads and n3 is down",
        "n1 crashes after n2 becomes leader",
        "there is no leader for 2 s",
        "the leader crashes before committing",
        "a server crashes twice",
        "n3 becomes leader in term 2",
        "n1 becomes leader without n2 votes for n1 or a heartbeat is lost",
        "a majority of servers have term 2 while n1 is not candidate or leader",
        "matchIndex of n2 at n1 >= 2 and n1's term is not 1",
        "election before there is no follower",
        "not (not n1 is leader)",
        "no n1 -> n2 AppendEntries and entry 1 committed everywhere",
        "there is a leader then there is a split vote within 1 s",
        "the old leader times out",
    ]
    .map(|condition| {
        let predicate = parse(condition);
        let negated =
            predicate.negated_parts().into_iter().map(|part| format!("\n  negates {}", part.reading()));
        std::iter::once(predicate.reading()).chain(negated).collect::<String>()
    });
    expect![[r#"
        n1 is crashed
        there are two leaders
        n1 is leader or (n2 is leader and n3 is crashed)
        n2 is leader then n1 becomes crashed
        no node is leader for 2 s
          negates some node is leader
        some leader becomes crashed before the same node commits
          negates some node commits
        (some server is crashed) at least 2 times
        n3 becomes leader at a step where term of n3 is 2
        n1 becomes leader before (n2 votes for n1 or a message ‘heartbeat’ from some node to some node is lost)
          negates n2 votes for n1
          negates a message ‘heartbeat’ from some node to some node is lost
        term of a majority of all servers is 2 and n1 is not (candidate or leader)
          negates n1 is (candidate or leader)
        matchIndex of n2 at n1 is at least 2 and term of n1 is not 1
          negates term of n1 is 1
        the event ‘election’ happens before no node is follower
          negates no node is follower
        not (not (n1 is leader))
        no message ‘AppendEntries’ n1 -> n2 is in flight and entry 1 is committed at every running server
          negates a message ‘AppendEntries’ n1 -> n2 is in flight
        some node is leader then ((there is a split vote) becomes true within 1 s)
        (some node is leader then the leader is replaced by another node) then (the same node times out while not (the same node is not leader then the same node is leader))
          negates some node is not leader then the same node is leader"#]].assert_eq(&lines.join("\n"));
}

#[test]
fn only_the_findings_that_are_asked_for_are_named() {
    assert_eq!(
        parse("two leaders without violation").named_findings(),
        (vec![Some(AnomalyKind::TwoLeaders.into())], vec![])
    );
    assert_eq!(
        parse("election-safety is broken or violation and not an anomaly").named_findings(),
        (vec![], vec![Some("election-safety"), None])
    );
}

#[test]
fn a_verdict_needs_a_witness_for_each_part_that_it_rests_on() {
    for (condition, wanted, unseen) in [
        ("election before term of n1 is 99", "UnseenNegation", "term of n1 is 99"),
        ("election without n1 crashes or term of n1 is 99", "UnseenNegation", "term of n1 is 99"),
        ("there is a leader and no server has term 99", "UnseenNegation", "term of some server is 99"),
        ("there is a leader and c1 is not candidate", "UnseenNegation", "c1 is candidate"),
        // A witness may need a fault that the question does not allow.
        ("election without a crash", "found", ""),
        ("(election before term of n1 is 99) or there is a candidate", "found", ""),
        ("n1 is leader and term of n2 is 99", "UnseenPart", "term of n2 is 99"),
        ("n1 is leader and n1 is candidate", "impossible", ""),
        ("term of n1 is 99", "impossible", ""),
        ("term of n1 is 99 or term of n2 is 99", "impossible", ""),
    ] {
        let mut finder = finder(condition, FindOptions::default());
        let verdict = match finder.finish() {
            FindVerdict::Found(_) => "found".into(),
            FindVerdict::Impossible => "impossible".into(),
            FindVerdict::NotFound(why) => format!("{why:?}"),
        };
        assert_eq!((&*verdict, &*finder.unseen_parts().join("; ")), (wanted, unseen), "{condition}");
    }
}

#[test]
fn witnesses_depend_on_neither_threads_nor_shards() {
    let verdict = |condition, shard, threads| {
        let mut options = FindOptions::default();
        (options.shard, options.shards) = (shard, 3);
        let mut finder = finder(condition, options);
        while finder.advance_on(threads, &|jobs| jobs.into_iter().rev().for_each(|job| job())) {}
        finder.verdict()
    };
    for shard in 0..3 {
        let alone = verdict("election without n3 restarts", shard, 1);
        assert!(matches!(alone, FindVerdict::Found(_)), "{alone:?}");
        assert_eq!(verdict("election without n3 restarts", shard, 2), alone);
        assert_eq!(
            verdict("election without term of n1 is 99", shard, 2),
            FindVerdict::NotFound(NoProof::UnseenNegation)
        );
    }
}

#[test]
fn a_line_that_negates_an_action_which_its_run_never_shows_gets_a_note() {
    let notes = |action| {
        let script =
            all_systems::parse(&format!("protocol raft\nwith n 3\nuntil election before {action}")).unwrap();
        script.play_with_notes(&mut |_| ()).unwrap().1.iter().map(ToString::to_string).collect::<String>()
    };
    assert_eq!(notes("the leader commits"), "");
    expect!["line 3: this negates “n1 votes for c1”, which is not true in the next 500 steps either: check that it can be"].assert_eq(&notes("n1 votes for c1"));
}

#[test]
fn one_step_can_give_a_node_a_role_and_be_its_action() {
    let first_step = |condition| parse(condition).first_step(&mut open(&raft()).unwrap(), 0, 5);
    assert_eq!(first_step("a server becomes candidate and asks for votes"), Some(1));
    assert_eq!(first_step("a server becomes candidate and then asks for votes"), None);
}

#[test]
fn a_comment_does_not_silently_cut_a_value_short() {
    let column =
        |condition| Predicate::parse(&open(&raft()).unwrap(), condition).err().map(|error| error.column);
    assert_eq!(
        ["term of n1 is 1#2", "term of n1 is 1 #2", "term of n1 is 1# two"].map(column),
        [Some(16), None, None]
    );
}

#[test]
fn what_only_other_nodes_do_is_no_witness() {
    let (entry, start) = (find("two-phase-commit").unwrap(), Recipe::new("two-phase-commit"));
    let predicate =
        Predicate::parse(&open(&start).unwrap(), "the coordinator commits without preparing").unwrap();
    let unseen = playground_core::search::unseen_negations(entry, &start, 0, &predicate).unwrap();
    assert!(matches!(&unseen[..], [only] if only.starts_with("t1 prepares")), "{unseen:?}");
}
