//! Finding a run that reaches a condition.

use crate::support::{backwards, entries, recipe_of};
use all_systems::{find, open};
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::script::{Aliases, Predicate};
use playground_core::search::{
    FaultKind, FindOptions, FindQuery, FindVerdict, Finder, Found, NoProof, Widening, suggestions,
};

fn finder(text: &str, query: FindQuery) -> Finder {
    let start = recipe_of(text);
    Finder::new(find(&start.protocol).unwrap(), &start, query).unwrap()
}

/// Checks that the verdict is a run whose link first reaches the condition at its last step.
fn found(verdict: FindVerdict, condition: &str, since: u64) -> Found {
    let FindVerdict::Found(found) = verdict else { panic!("{condition}: {verdict:?}") };
    let mut session = open(&Recipe::from_link(&found.recipe.to_link()).unwrap()).unwrap();
    let predicate = Predicate::parse(&session, condition).unwrap();
    session.seek(since);
    assert_eq!(
        predicate.first_step(&mut session, since, found.recipe.length),
        Some(found.recipe.length),
        "{condition}"
    );
    found
}

/// Returns a query for the model checker alone.
fn checked(condition: &str, faults: u8, operations: u8, timers: u8) -> FindQuery {
    FindQuery { faults, operations, timers, runs: 0, ..FindQuery::new(condition) }
}

#[test]
fn a_found_run_continues_the_start_within_the_budget() {
    let (text, condition) =
        ("protocol primary-backup\nwith mode async\ncrash n3\nrun 100 ms", "a write is lost");
    let query = FindQuery { faults: 1, kinds: vec![FaultKind::Crash], ..FindQuery::new(condition) };
    let start = recipe_of(text);
    let found = found(finder(text, query).finish(), condition, start.length);
    assert_eq!((found.faults, found.operations, found.early_timers), (1, 1, 0));
    assert!(found.recipe.commands.starts_with(&start.commands));
    assert!(
        found
            .recipe
            .commands
            .iter()
            .any(|(_, command)| matches!(command, Command::Crash(node) if node.index() == 0))
    );
}

#[test]
fn another_run_is_no_renaming_and_the_answers_run_out() {
    // Crashing n1, n2 or n3 at the start is one answer, not three.
    let condition = "one of servers is crashed";
    let query = FindQuery {
        faults: 1,
        operations: 0,
        kinds: vec![FaultKind::Crash],
        runs: 60,
        steps: 3,
        states: 0,
        ..FindQuery::new(condition)
    };
    let mut finder = finder(
        "protocol raft\nwith n 3, clients 0\nby hand\nfire n1 election timeout\nsettle\nby itself",
        query,
    );
    let mut roles = vec![];
    while let FindVerdict::Found(found) = finder.finish() {
        let mut session = open(&found.recipe).unwrap();
        session.back();
        let Some((_, Command::Crash(node))) = found.recipe.commands.last() else { panic!("{found:?}") };
        roles.push(session.frame(&Default::default()).nodes[node.index()].view.role.clone());
        finder.find_another();
    }
    roles.sort_unstable();
    assert_eq!(
        (roles, finder.verdict()),
        (vec!["follower".into(), "leader".into()], FindVerdict::NotFound(NoProof::NoOther))
    );
}

#[test]
fn the_model_checker_finds_what_one_more_timeout_makes_possible() {
    let raft = "protocol raft\nwith n 3, clients 0";
    // Each kind of condition takes its own way through the checker: a role, an anomaly, a value.
    for (condition, timers) in
        [("two servers are candidate", 2), ("there are two leaders", 2), ("term of n2 is 2", 2)]
    {
        assert_eq!(
            finder(raft, checked(condition, 0, 0, timers - 1)).finish(),
            FindVerdict::Impossible,
            "{condition}"
        );
        found(finder(raft, checked(condition, 0, 0, timers)).finish(), condition, 0);
    }
}

#[test]
fn a_search_of_one_paxos_acceptor_is_a_proof_with_every_value_proposed() {
    // A proposer starts its own operation, whose id must not be taken for a reading of its clock.
    let query = checked("chosen-value-stays is broken", 0, 1, 1);
    assert_eq!(finder("protocol paxos\nwith n 1, learners 0", query).finish(), FindVerdict::Impossible);
}

#[test]
fn a_twin_breaks_the_property_that_is_proved_without_it() {
    let (raft, condition) = ("protocol raft\nwith n 3, clients 0", "election-safety is broken");
    let proof = FindQuery { states: 500_000, ..checked(condition, 0, 0, 2) };
    assert_eq!(finder(raft, proof).finish(), FindVerdict::Impossible);
    let query = FindQuery { states: 500_000, kinds: vec![FaultKind::Crash], ..checked(condition, 1, 0, 2) };
    assert_eq!(
        found(finder(&format!("{raft}, twin-forget-vote on"), query).finish(), condition, 0).faults,
        1
    );
}

#[test]
fn a_search_that_is_no_proof_says_why() {
    let verdict = |query| finder("protocol raft\nwith n 3", query).finish();
    let never = "n1 is leader and n1 is follower";
    for (query, why) in [
        (FindQuery { runs: 3, states: 0, ..FindQuery::new(never) }, NoProof::OnlySampled),
        (FindQuery { states: 50, ..checked(never, 1, 0, 2) }, NoProof::States),
        (checked("election and n1 is crashed", 0, 0, 1), NoProof::History),
    ] {
        assert_eq!(verdict(query), FindVerdict::NotFound(why));
    }
}

#[test]
fn a_bad_condition_is_refused() {
    let error =
        |query| Finder::new(find("raft").unwrap(), &Recipe::new("raft"), query).err().unwrap().to_string();
    assert_eq!(
        error(FindQuery::new("n1 is follower")),
        "the condition is true already at step 0, where the search begins; add “again” for a later time"
    );
    assert!(
        error(FindQuery::new("n9 is leader"))
            .starts_with("the condition, column 1: wanted somebody: n1 to n5")
    );
    assert!(
        error(FindQuery::new("n1 is"))
            .starts_with("the condition, column 6: the condition must go on with what to wait for")
    );
    assert_eq!(
        error(FindQuery { states: u64::MAX, ..FindQuery::new("election") }),
        "a search takes at most 5000000 states"
    );
}

#[test]
fn every_system_has_suggestions_and_each_can_be_searched_for() {
    for entry in entries() {
        let start = Recipe::of(entry.meta);
        let suggestions = suggestions(&open(&start).unwrap());
        assert!(!suggestions.is_empty(), "{}", entry.meta.slug);
        for condition in suggestions.iter().map(|own| own.condition.as_str()) {
            let query = FindQuery { runs: 4, steps: 60, states: 10, ..FindQuery::new(condition) };
            if let verdict @ FindVerdict::Found(_) = Finder::new(entry, &start, query).unwrap().finish() {
                assert!(found(verdict, condition, 0).faults <= 2);
            }
        }
    }
}

#[test]
fn what_the_model_checker_does_not_model_is_never_called_impossible() {
    let verdict = |text, query| finder(text, query).finish();
    // Both can be reached: by a late renewal of a lease, and by a pause.
    let late = FindQuery { kinds: vec![FaultKind::Delay], ..checked("two leaders", 2, 2, 2) };
    assert_eq!(
        verdict("protocol leader-election\nwith twin-renew-any on", late),
        FindVerdict::NotFound(NoProof::History)
    );
    let paused = FindQuery { kinds: vec![FaultKind::Pause], ..checked("n1 is paused", 1, 0, 1) };
    assert_eq!(
        verdict("protocol raft\nwith n 3, clients 0", paused),
        FindVerdict::NotFound(NoProof::Unmodelled)
    );
}

fn with_options(text: &str, query: FindQuery, set: impl FnOnce(&mut FindOptions)) -> Finder {
    let (start, mut options) = (recipe_of(text), FindOptions::default());
    set(&mut options);
    Finder::with_options(find(&start.protocol).unwrap(), &start, query, &Aliases::default(), options).unwrap()
}

fn sampled(condition: &str) -> FindQuery {
    FindQuery { states: 0, ..FindQuery::new(condition) }
}

#[test]
fn the_answers_do_not_depend_on_the_threads() {
    let answers = |threads| {
        let mut finder = finder("protocol raft\nwith n 3", sampled("an entry is overwritten"));
        [(); 3].map(|()| {
            finder.find_another();
            // In reverse, as threads may finish in any order.
            while finder.advance_on(threads, &backwards) {}
            (found(finder.verdict(), "an entry is overwritten", 0), finder.progress().runs)
        })
    };
    assert_eq!(answers(1), answers(3));
}

#[test]
fn shards_divide_the_runs_and_only_the_first_checks() {
    let progress = |shard| {
        let query = FindQuery { runs: 8, steps: 20, states: 9, ..FindQuery::new("term of n1 is 99") };
        let mut finder = with_options("protocol raft", query, |own| (own.shard, own.shards) = (shard, 3));
        finder.finish();
        (finder.progress().runs, finder.progress().states)
    };
    assert_eq!([0, 1, 2].map(progress), [(3, 9), (3, 0), (2, 0)]);
}

#[test]
fn a_wider_search_raises_only_what_it_may() {
    let verdict = |condition, set: fn(&mut Widening)| {
        let mut widening = Widening::default();
        widening.runs = 1_500;
        set(&mut widening);
        let query = FindQuery { runs: 64, steps: 60, ..sampled(condition) };
        with_options("protocol raft", query, |own| own.widening = Some(widening)).finish()
    };
    let (three, all) = ("n3, n4, n5 are crashed", "at most 1 server is up");
    assert_eq!(found(verdict(three, |_| ()), three, 0).faults, 3);
    assert!(matches!(verdict(three, |own| own.faults = false), FindVerdict::NotFound(_)));
    assert_eq!(found(verdict(all, |own| own.faults = false), all, 0).recipe.params, [("n".into(), 3)]);
    assert!(matches!(
        verdict(all, |own| (own.faults, own.cluster) = (false, false)),
        FindVerdict::NotFound(_)
    ));
}

#[test]
fn settings_change_only_on_request() {
    let turns = |settings| {
        let condition = "quorums overlap of c1 contains no";
        let mut finder = with_options(
            "protocol quorum",
            FindQuery { faults: 0, runs: 200, ..sampled(condition) },
            |own| own.settings = settings,
        );
        matches!(finder.finish(), FindVerdict::Found(_))
    };
    assert_eq!([false, true].map(turns), [false, true]);
}

#[test]
fn a_wiped_server_can_lose_a_committed_entry() {
    let (raft, condition) = ("protocol raft\nwith n 1", "a committed entry is lost");
    let query = |kinds| FindQuery { kinds, runs: 300, ..sampled(condition) };
    assert!(matches!(finder(raft, query(FaultKind::ALL.into())).finish(), FindVerdict::NotFound(_)));
    found(finder(raft, query(vec![FaultKind::Disk])).finish(), condition, 0);
}

#[test]
fn the_bounds_of_a_proof_name_its_budgets_and_the_settings_that_it_left_alone() {
    let bounds = |protocol, kinds: &[FaultKind], settings| {
        let query = FindQuery { kinds: kinds.into(), ..checked("violation", 1, 2, 0) };
        let text = with_options(protocol, query, |own| own.settings = settings).proof_bounds();
        text.split_once("with ").unwrap().1.split_once(" Runs with").unwrap().0.to_owned()
    };
    assert_eq!(
        [
            bounds("protocol paxos", &[], false),
            bounds("protocol quorum", &[FaultKind::Crash], false),
            bounds("protocol quorum", &FaultKind::ALL, true),
        ],
        [
            "no crashes or duplicates, at most 2 operations and 0 timeouts.",
            "no duplicates, at most 1 crash, 2 operations and 0 timeouts. No operation changed a setting.",
            "at most 1 crash or duplicate, 2 operations and 0 timeouts.",
        ]
    );
}

#[test]
fn the_default_random_runs_find_failures_that_need_several_aimed_faults() {
    for (text, condition) in [
        ("protocol quorum", "a read returns the new value and a later read the old one"),
        ("protocol raft\nwith check-quorum on, twin-lease-read on", "fresh-reads is broken"),
    ] {
        let mut finder =
            with_options(text, sampled(condition), |own| own.widening = Some(Widening::default()));
        found(finder.finish(), condition, 0);
    }
}

/// Returns the run that a search finds with few plain runs, and then the default wider runs.
fn found_widely(text: &str, condition: &str) -> (Found, u32) {
    let query = FindQuery { runs: 64, ..sampled(condition) };
    let mut finder = with_options(text, query, |own| own.widening = Some(Widening::default()));
    (found(finder.finish(), condition, 0), finder.progress().runs)
}

#[test]
fn a_wider_search_tries_least_limits_an_even_cluster_and_the_operations_of_a_faulty_variant() {
    let changes = |twin| {
        let (run, _) =
            found_widely(&format!("protocol raft\nwith {twin} on"), "leader-completeness has failed");
        Vec::from_iter(run.recipe.params.into_iter().filter(|(id, _)| id != twin))
    };
    assert_eq!(changes("twin-commit-old-term"), [("n".into(), 3), ("entries-max".into(), 1)]);
    assert_eq!(changes("twin-early-change"), [("n".into(), 4)]);
}

#[test]
fn a_search_takes_as_many_runs_for_each_interchangeable_node() {
    let runs = ["a1", "a3"].map(|name| {
        found_widely("protocol paxos\nwith n 3", &format!("{name} accepts apple then {name} accepts banana"))
            .1
    });
    assert!(runs[0] > 64, "a plain run must not be enough");
    assert_eq!(runs[0], runs[1]);
}
