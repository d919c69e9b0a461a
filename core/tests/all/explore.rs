//! The explorer, held against published counts.
//!
//! The counts for the models `TwoPhase` and `PaxosRegister` are those of Stateright's two-phase commit and `paxos` examples. The counts
//! for the catalogue's protocols have no outside source, and only detect unintended changes.

use crate::support::two_phase::TwoPhase;
use crate::support::{LoopBound, assert_replays, backwards, explored, open_with, recipe_with, world_with};
use all_systems::{explore, open};
use playground_core::explore::{Bounds, Ending, Exploration, Explorer, NetworkKind, Order};
use playground_core::recipe::Recipe;
use playground_core::session::Session;
use playground_core::workload::PaxosRegister;

fn set() -> Bounds {
    Bounds { network: NetworkKind::Set, states_max: 10_000_000, ..Bounds::default() }
}

#[test]
fn two_phase_commit_has_as_many_states_as_published() {
    for (managers, distinct) in [(3, 288), (5, 8_832)] {
        let mut explorer = Explorer::new(&world_with::<TwoPhase>(&[("managers", managers)]), set());
        let progress = explorer.run(u64::MAX);
        assert_eq!(
            (progress.distinct, progress.ended),
            (distinct, Some(Ending::Complete)),
            "{managers} managers"
        );
    }
}

#[test]
fn paxos_has_as_many_states_as_published() {
    let bounds = Bounds { states_max: 10_000_000, ..Bounds::default() };
    let mut explorer = Explorer::new(&world_with::<PaxosRegister>(&[("clients", 2)]), bounds);
    let progress = explorer.run(u64::MAX);
    assert_eq!((progress.distinct, progress.ended), (16_668, Some(Ending::Complete)));
}

#[test]
fn a_hasty_commit_is_found_in_the_fewest_moves() {
    let mut explorer = Explorer::new(&world_with::<TwoPhase>(&[("managers", 3), ("hasty", 1)]), set());
    assert_eq!(explorer.run(u64::MAX).ended, Some(Ending::Violation));
    let found = explorer.counterexample().unwrap();
    assert_eq!(found.property, "consistent");
    // One prepares, its vote arrives, commit is decided, arrives there, and another aborts of its own accord.
    assert_eq!(found.moves.len(), 5, "{:?}", found.moves);
}

/// Explores a protocol of the catalogue from the beginning.
fn explore_entry(slug: &str, params: &[(&str, u64)], bounds: Bounds) -> (Session, Box<dyn Exploration>) {
    let session = open_with(slug, params);
    let exploration = explored(&session, bounds);
    (session, exploration)
}

#[test]
fn a_counterexample_opens_as_an_ordinary_run_that_breaks_the_property() {
    let bounds = Bounds { timers: Some(1), ..Bounds::default() };
    let (mut session, exploration) = explore_entry("ping-pong", &[("twin-count-every-ball", 1)], bounds);
    assert_eq!(exploration.progress().ended, Some(Ending::Violation));
    let found = exploration.counterexample().unwrap();
    assert_replays(&mut session, found);
    let again = open(&Recipe::from_link(&session.recipe().to_link()).unwrap()).unwrap();
    assert_eq!(again.fingerprint(), session.fingerprint());
}

#[test]
fn the_correct_ping_pong_breaks_nothing_within_the_same_bounds() {
    let bounds = Bounds { timers: Some(3), depth_max: 30, duplicates: 1, ..Bounds::default() };
    let (_, exploration) = explore_entry("ping-pong", &[], bounds);
    assert_eq!(exploration.progress().ended, Some(Ending::Depth));
}

#[test]
fn any_number_of_workers_finds_the_same() {
    let raft = [("n", 3), ("clients", 0), ("twin-forget-vote", 1)];
    let recipe = recipe_with("raft", &raft);
    let bounds = Bounds { timers: Some(2), crashes: 1, ..Bounds::default() };
    let mut alone = explore(&recipe, bounds.clone()).unwrap();
    let found = alone.run(u64::MAX);
    assert_eq!(found.ended, Some(Ending::Violation));
    for workers in [2, 3, 7] {
        let mut together = explore(&recipe, bounds.clone()).unwrap();
        assert_eq!(together.run_on(u64::MAX, workers, &backwards), found, "{workers} workers");
        assert_eq!(together.counterexample(), alone.counterexample(), "{workers} workers");
    }
    let paxos = world_with::<PaxosRegister>(&[("clients", 2)]);
    let mut together = Explorer::new(&paxos, Bounds::default());
    assert_eq!(together.run_on(u64::MAX, 2, &backwards).distinct, 16_668);
}

#[test]
fn slices_of_any_size_find_the_same() {
    let mut whole = Explorer::new(&world_with::<TwoPhase>(&[("managers", 3)]), set());
    let mut sliced = Explorer::new(&world_with::<TwoPhase>(&[("managers", 3)]), set());
    let found = whole.run(u64::MAX);
    let mut bound = LoopBound::default();
    while sliced.progress().ended.is_none() {
        bound.count();
        sliced.run(7);
    }
    assert_eq!(sliced.progress(), found);
}

#[test]
fn depth_first_finds_as_many_states_as_breadth_first() {
    let bounds = Bounds { order: Order::DepthFirst, ..set() };
    let mut explorer = Explorer::new(&world_with::<TwoPhase>(&[("managers", 3)]), bounds);
    assert_eq!(explorer.run(u64::MAX).distinct, 288);
}

#[test]
fn raft_with_three_servers_is_safe_in_every_future_of_a_timeout_and_a_crash() {
    let bounds = Bounds { timers: Some(1), crashes: 1, ..Bounds::default() };
    for (params, states) in
        [(&[("n", 3), ("clients", 0)][..], 3_497), (&[("n", 3), ("clients", 0), ("pre-vote", 1)], 25_103)]
    {
        let (_, exploration) = explore_entry("raft", params, bounds.clone());
        let progress = exploration.progress();
        assert_eq!((progress.ended, progress.distinct), (Some(Ending::Complete), states), "{params:?}");
    }
}

// Node's own wasm memory gives out under states by the hundred thousand, so this one runs natively only.
#[cfg(not(target_family = "wasm"))]
#[test]
fn raft_with_three_servers_is_safe_in_every_future_of_two_timeouts() {
    let bounds = Bounds { timers: Some(2), states_max: 300_000, ..Bounds::default() };
    let (_, exploration) = explore_entry("raft", &[("n", 3), ("clients", 0)], bounds);
    let progress = exploration.progress();
    assert_eq!((progress.ended, progress.distinct), (Some(Ending::Complete), 256_816));
}

#[test]
fn what_is_found_without_time_can_be_gone_in_a_run() {
    let bounds = Bounds { commands: 2, timers: Some(3), crashes: 1, states_max: 20_000, ..Bounds::default() };
    let mut gone = 0;
    for entry in playground_core::registry::catalogue() {
        for twin in entry.meta.twins {
            let recipe = recipe_with(entry.meta.slug, twin.params);
            let Ok(mut exploration) = explore(&recipe, bounds.clone()) else { continue };
            exploration.run(u64::MAX);
            if let Some(found) = exploration.counterexample() {
                let followed = open(&recipe).unwrap().follow(found);
                assert!(followed.is_ok(), "{} {}: {followed:?} {found:?}", entry.meta.slug, twin.title);
                gone += 1;
            }
        }
    }
    assert!(gone >= 6, "only {gone} twins break within these bounds");
}
