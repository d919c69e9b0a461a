//! The model checker with `Bounds::commands`, which lets clients make requests during the search.

use crate::support::{recipe_with, search};
use all_systems::{explore, find};
use playground_core::action::Command;
use playground_core::explore::{Bounds, Ending, MoveKind, Order};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;

fn bounds(commands: u8, timers: u8, crashes: u8) -> Bounds {
    Bounds { commands, timers: Some(timers), crashes, ..Bounds::default() }
}

/// The bounds that the page begins with.
fn of_the_page() -> Bounds {
    Bounds { states_max: 500_000, order: Order::Mixed, ..bounds(1, 2, 1) }
}

#[test]
fn each_command_writes_a_value_of_its_own_and_steering_is_no_command() {
    let recipe =
        recipe_with("paxos", &[("n", 1), ("proposers", 2), ("learners", 0), ("twin-shared-ballots", 1)]);
    let mut exploration = explore(&recipe, bounds(2, 0, 0)).unwrap();
    exploration.run(u64::MAX);
    let found = exploration.counterexample().expect("two values in one ballot");
    let asked = found.moves.iter().filter_map(|one| match &one.kind {
        MoveKind::Ask { operation, args, .. } => Some((*operation, args.clone())),
        _ => None,
    });
    assert_eq!(asked.collect::<Vec<_>>(), [(0, vec![0]), (0, vec![1])], "apple, then banana");
}

#[test]
fn twins_that_need_a_request_are_found_from_an_empty_run() {
    for (slug, params, property, moves) in [
        ("raft", &[("n", 3), ("twin-no-up-to-date-check", 1)][..], "leader-completeness", 10),
        ("paxos", &[("propose-within-ms", 0), ("twin-learn-first", 1)], "learned-is-chosen", 7),
        ("paxos", &[("twin-shared-ballots", 1)], "one-value-per-ballot", 10),
        ("paxos", &[("twin-ignore-accepted", 1)], "chosen-value-stays", 12),
    ] {
        let recipe = recipe_with(slug, params);
        let bounds =
            Bounds { symmetry: find(&recipe.protocol).unwrap().is_symmetric(&recipe), ..of_the_page() };
        let (progress, found) = search(&recipe, bounds);
        println!("{slug} {params:?}: {} states", progress.distinct);
        assert_eq!(found, Some((property, moves)), "{slug} {params:?}");
    }
}

/// A replica that lies to clients, and a client that believes the first reply. Nobody has asked for anything yet.
#[test]
fn a_first_reply_that_lies_is_found_from_an_empty_run() {
    const LIES_TO_CLIENTS: u8 = 5;
    let lie = Command::Byzantine { node: NodeId(0), behaviour: LIES_TO_CLIENTS };
    let with = |twin| Recipe {
        commands: vec![(0, lie.clone())],
        length: 1,
        ..recipe_with("pbft", &[("twin-first-reply", twin)])
    };
    let (progress, found) = search(&with(1), of_the_page());
    println!("{} states", progress.distinct);
    assert_eq!(found, Some(("true-replies", 11)));
    let silent = Bounds { commands: 0, ..of_the_page() };
    let (progress, found) = search(&with(1), silent);
    assert_eq!((progress.ended, found), (Some(Ending::Complete), None), "without a request nothing happens");
}

#[test]
fn correct_protocols_break_nothing_when_they_are_asked() {
    for (slug, params, bounds, distinct) in [
        ("raft", &[("n", 3)][..], bounds(1, 1, 0), 26_241),
        ("multi-paxos", &[], bounds(1, 1, 0), 2_741),
        ("paxos", &[("n", 2), ("propose-within-ms", 0), ("learners", 0)], bounds(2, 0, 0), 1_477),
    ] {
        let (progress, found) = search(&recipe_with(slug, params), bounds);
        assert_eq!((progress.ended, found), (Some(Ending::Complete), None), "{slug}");
        assert_eq!(progress.distinct, distinct, "{slug}");
    }
    // No property breaks in the first 50,000 states of the page's default search either.
    for slug in ["raft", "paxos", "multi-paxos", "pbft"] {
        let (progress, found) =
            search(&recipe_with(slug, &[]), Bounds { states_max: 50_000, ..of_the_page() });
        assert_eq!((progress.ended, found), (Some(Ending::States), None), "{slug}");
    }
}

#[test]
fn renamed_nodes_are_asked_for_the_same() {
    let recipe =
        recipe_with("paxos", &[("n", 2), ("proposers", 2), ("learners", 0), ("propose-within-ms", 0)]);
    let (all, _) = search(&recipe, bounds(2, 0, 0));
    let (fewer, found) = search(&recipe, Bounds { symmetry: true, ..bounds(2, 0, 0) });
    assert_eq!((fewer.ended, found), (Some(Ending::Complete), None));
    assert_eq!((all.distinct, fewer.distinct), (1_477, 785));
}

#[test]
fn in_mixed_order_the_same_states_are_found() {
    let recipe = recipe_with("paxos", &[("n", 2), ("proposers", 2), ("learners", 0)]);
    let nearest = search(&recipe, bounds(1, 2, 0)).0;
    let mixed = search(&recipe, Bounds { order: Order::Mixed, ..bounds(1, 2, 0) }).0;
    assert_eq!(mixed, nearest);
}
