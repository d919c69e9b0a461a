//! Every future of a small Paxos cluster: no order of messages, timeouts and crashes within the bounds breaks a property,
//! and the number of distinct states is pinned. Each twin is caught by the same search.

use crate::support::{LoopBound, recipe_with, search};
use all_systems::open;
use playground_core::action::Command;
use playground_core::explore::{Bounds, Ending};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::view::Lens;

pub(crate) fn bounds(timers: u8, crashes: u8) -> Bounds {
    Bounds { timers: Some(timers), crashes, states_max: 2_000_000, ..Bounds::default() }
}

/// Returns the recipe of a Paxos cluster at step 0. Proposers start on their own, each using one of the model checker's timer firings.
pub(crate) fn paxos(acceptors: u64, proposers: u64, learners: u64, twin: Option<&str>) -> Recipe {
    let mut params = vec![("n", acceptors), ("proposers", proposers), ("learners", learners)];
    params.extend(twin.map(|twin| (twin, 1)));
    recipe_with("paxos", &params)
}

/// See `explore_symmetry.rs` for the expected state counts of more clusters, with and without symmetry reduction.
#[test]
fn small_clusters_are_explored_completely() {
    for (acceptors, proposers, bounds, distinct) in [
        (1, 2, bounds(2, 0), 62),
        (2, 2, bounds(2, 0), 790),
        (1, 2, bounds(4, 2), 22_855),
        (1, 3, bounds(3, 0), 1_062),
        (3, 2, bounds(2, 0), 341_374),
    ] {
        let (progress, found) = search(&paxos(acceptors, proposers, 0, None), bounds.clone());
        let said = format!("{acceptors} acceptors, {proposers} proposers, {bounds:?}");
        assert_eq!(found, None, "{said}");
        assert_eq!((progress.ended, progress.distinct), (Some(Ending::Complete), distinct), "{said}");
    }
}

#[test]
fn each_twin_is_caught_in_the_fewest_moves() {
    for (twin, acceptors, bounds, property, moves) in [
        // A timer, a prepare, a promise, an accept: apple is chosen by one acceptor. Again without the accept: banana is
        // proposed.
        ("twin-ignore-accepted", 1, bounds(2, 0), "chosen-value-stays", 7),
        ("twin-ignore-accepted", 3, bounds(2, 0), "chosen-value-stays", 12),
        ("twin-forget-promise", 1, bounds(2, 1), "chosen-value-stays", 9),
        ("twin-shared-ballots", 1, bounds(2, 0), "one-value-per-ballot", 6),
        ("twin-shared-ballots", 3, bounds(2, 0), "one-value-per-ballot", 10),
    ] {
        let (progress, found) = search(&paxos(acceptors, 2, 0, Some(twin)), bounds);
        assert_eq!((progress.ended, found), (Some(Ending::Violation), Some((property, moves))), "{twin}");
    }
}

#[test]
fn a_learner_that_believes_the_first_acceptance_is_caught() {
    let (progress, found) = search(&paxos(3, 1, 1, Some("twin-learn-first")), bounds(1, 0));
    assert_eq!(progress.ended, Some(Ending::Violation));
    // A timer, two prepares, two promises, an accept, and what the acceptor tells the learner.
    assert_eq!(found, Some(("learned-is-chosen", 7)));
    assert_eq!(search(&paxos(3, 1, 1, None), bounds(1, 0)).1, None);
}

/// Returns a run in which p1 proposes `apple` in ballot `1.p1`, crashes, restarts, and is then asked to propose `banana`.
pub(crate) fn second_life(twin: Option<&str>) -> Recipe {
    let mut recipe = paxos(3, 1, 0, twin);
    recipe.params.push(("propose-within-ms".into(), 1));
    let mut session = open(&recipe).unwrap();
    let mut bound = LoopBound::default();
    while !session.frame(&Lens::default()).flights.iter().any(|flight| flight.summary == "apple in 1.p1") {
        bound.count();
        assert!(session.step());
    }
    let (p1, banana) = (NodeId(0), 1);
    for command in [
        Command::Crash(p1),
        Command::Restart(p1),
        Command::Operate { node: p1, operation: 0, args: vec![banana] },
    ] {
        session.command(command).unwrap();
    }
    session.recipe_here()
}

#[test]
fn a_proposer_that_forgets_its_round_is_caught_from_where_it_restarts() {
    let (progress, found) = search(&second_life(Some("twin-forget-round")), bounds(0, 0));
    assert_eq!(progress.ended, Some(Ending::Violation));
    assert_eq!(found.unwrap().0, "one-value-per-ballot");
    let (progress, found) = search(&second_life(None), bounds(0, 0));
    assert_eq!((progress.ended, found), (Some(Ending::Complete), None));
}
