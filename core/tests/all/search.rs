//! A search goes further than its model checker, and reports nothing that time does not allow.

use crate::support::{LoopBound, backwards, open_with, recipe_with};
use all_systems::{explore, find, open};
use playground_core::action::Command;
use playground_core::chaos::Search;
use playground_core::explore::{Bounds, Ending, Order};
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::view::Lens;

/// The page's default bounds, with fewer states.
const BOUNDS: Bounds = Bounds {
    states_max: 20_000,
    depth_max: u32::MAX,
    drops: Some(0),
    duplicates: 0,
    crashes: 1,
    commands: 1,
    timers: Some(2),
    network: playground_core::explore::NetworkKind::Multiset,
    order: Order::Mixed,
    symmetry: false,
    random_runs: 300,
};

fn searched(recipe: &Recipe, bounds: Bounds) -> Search {
    let mut search = Search::open(find(&recipe.protocol).unwrap(), recipe, bounds).unwrap();
    let mut bound = LoopBound::default();
    while search.run(4_096) {
        bound.count();
    }
    search
}

/// Opens what was found anew: the same property breaks at its last step.
fn assert_real(search: &Search, property: &str) {
    let found = search.found().expect("a counterexample");
    let session = open(&Recipe::from_link(&found.recipe.to_link()).unwrap()).unwrap();
    let verdicts = session.frame(&Lens::default()).verdicts;
    let verdict = verdicts.iter().find(|verdict| verdict.id == property).unwrap();
    let seen = (found.property, verdict.holds, verdict.broken_at, verdict.witness.as_deref());
    assert_eq!(seen, (property, false, Some(found.recipe.length), Some(&*found.witness)));
}

#[test]
fn a_path_that_time_does_not_allow_is_rejected_for_one_that_it_does() {
    let search = searched(&recipe_with("lock", &[("twin-delete-any", 1)]), BOUNDS);
    assert_real(&search, "released-by-owner");
    assert_eq!((search.far().passed_over, search.far().random_runs), (1, 0));
}

#[test]
fn random_runs_find_what_exploring_does_not() {
    for (slug, twin, property) in [
        ("lock", "twin-no-fencing", "no-late-write"),
        ("quorum", "twin-count-stand-ins", "fresh-read"),
        ("circuit-breaker", "twin-retries-pass", "open-is-open"),
    ] {
        let twins = find(slug).unwrap().meta.twins;
        let recipe = recipe_with(slug, twins.iter().find(|own| own.id == twin).unwrap().params);
        let without = Bounds { random_runs: 0, ..BOUNDS };
        assert_eq!(searched(&recipe, without).found(), None, "{twin}");
        let search = searched(&recipe, BOUNDS);
        assert_real(&search, property);
        assert!(search.far().random_runs > 0);
    }
}

#[test]
fn what_was_done_before_the_search_is_part_of_its_counterexample() {
    let mut session = open_with("lock", &[("twin-no-fencing", 1)]);
    session.command(Command::ClockDrift { node: NodeId(0), ppm: 10 }).unwrap();
    session.seek(30);
    let begins = session.recipe_here();
    let search = searched(&begins, BOUNDS);
    assert_real(&search, "no-late-write");
    let found = &search.found().unwrap().recipe;
    assert!(found.length > 30);
    assert_eq!(found.commands[..begins.commands.len()], begins.commands);
}

#[test]
fn nothing_is_found_where_every_rule_is_kept() {
    for slug in ["lock", "leader-election", "circuit-breaker", "quorum"] {
        let search = searched(&Recipe::new(slug), BOUNDS);
        assert_eq!((search.found(), search.far().random_runs), (None, 300), "{slug}");
    }
}

/// A search that skips each violation visits all other states in the end, on any number of workers.
#[test]
fn skipping_a_violation_leaves_nothing_else_out() {
    let recipe = recipe_with("clocks", &[("twin-tick-when-told", 1), ("n", 2)]);
    let bounds = Bounds { timers: Some(2), order: Order::BreadthFirst, ..Bounds::default() };
    let run = |workers: usize| {
        let mut exploration = explore(&recipe, bounds.clone()).unwrap();
        let mut violations = 0;
        let mut bound = LoopBound::default();
        loop {
            bound.count();
            let progress =
                exploration.run_on(u64::MAX, workers, &|jobs| jobs.into_iter().for_each(|job| job()));
            if progress.ended != Some(Ending::Violation) {
                return (violations, progress.ended, progress.distinct, progress.transitions > 0);
            }
            violations += 1;
            exploration.pass_over();
        }
    };
    let alone = run(1);
    assert!(alone.0 > 1, "{alone:?}");
    assert_eq!(alone.1, Some(Ending::Complete));
    assert_eq!(alone, run(3));
}

#[test]
fn random_runs_find_the_same_on_any_number_of_workers() {
    let recipe = recipe_with("lock", &[("twin-no-fencing", 1)]);
    let search_on = |workers| {
        let bounds = Bounds { states_max: 1, random_runs: 500, ..Bounds::default() };
        let mut search = Search::open(all_systems::find("lock").unwrap(), &recipe, bounds).unwrap();
        assert!((0..100_000).any(|_| !search.run_on(1, workers, &backwards)));
        (search.far(), search.found().expect("a random run breaks the twin").clone())
    };
    assert_eq!(search_on(3), search_on(1));
}
