//! Changing the seed at a step, and the likelihood of a run's outcome.

use crate::support::{open_scenario, recipe_of};
use all_systems::{find, open};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::script::{self, Predicate};
use playground_core::search::{Curve, Estimator, LaterActions, Outcome, Sampler};

/// Two rallies of ping-pong, over links that lose 30 %. Nothing is sent again within a continuation.
const RALLIES: &str = "protocol ping-pong\nwith patience 10000\nlinks take 10 ms, lose 30 %\nuntil 45 ms";

fn scenario(slug: &str, id: &str) -> Recipe {
    open_scenario(slug, id).recipe()
}

fn sampler(recipe: &Recipe, outcome: Option<Outcome>) -> Sampler {
    Sampler::new(find(&recipe.protocol).unwrap(), recipe, outcome, None, None).unwrap()
}

fn curve(sampler: &mut Sampler, samples: u32) -> Curve {
    let mut estimator = Estimator::new(sampler, samples).unwrap();
    while let Some(batch) = estimator.next_batch() {
        estimator.add(sampler.sample(batch));
    }
    assert!(estimator.is_done());
    estimator.curve()
}

#[test]
fn a_new_seed_changes_only_later_draws_and_survives_a_link_and_a_text() {
    let text = |seed: u64| format!("protocol raft\nuntil step 20\nreseed {seed}\nuntil step 200");
    let recipe = recipe_of(&text(u64::MAX));
    assert_eq!(recipe.commands, [(20, Command::Reseed(u64::MAX))]);
    assert_eq!(Recipe::from_link(&recipe.to_link()), Ok(recipe.clone()));
    assert_eq!(recipe_of(&script::write(find("raft").unwrap(), &recipe, 0).unwrap()), recipe);
    let times = |seed| {
        let session = open(&recipe_of(&text(seed))).unwrap();
        [20, 200].map(|step| session.time_of(step))
    };
    assert!(times(1)[0] == times(2)[0] && times(1)[1] != times(2)[1]);
    // Any other command for a node that does not exist is refused, as before.
    assert!(
        open(&recipe).unwrap().check(&Command::Answer { node: NodeId(u16::MAX), answers: vec![1] }).is_err()
    );
}

#[test]
fn the_intervals_cover_the_exact_probabilities() {
    let curve = curve(&mut sampler(&recipe_of(RALLIES), Some(Outcome::ever("completed of n1 is 2"))), 12_000);
    // A loss is drawn when a message is sent. The first was sent before the links changed, and three more must arrive.
    let exact = [0.343, 0.343, 0.49, 0.7, 1.0, 1.0];
    assert_eq!((curve.points.len(), curve.samples()), (exact.len(), 12_000));
    for (point, exact) in curve.points.iter().zip(exact) {
        let (low, high) = point.interval();
        assert!(low <= exact && exact <= high && high - low < 0.05, "{point:?}");
    }
    assert_eq!(curve.jump.unwrap().after.step, 4);
}

#[test]
fn only_the_step_that_has_the_outcome_is_exact() {
    let exact_points = |at_end: bool| {
        let outcome = Outcome { condition: "completed of n1 is 2".into(), at_end };
        let curve = curve(&mut sampler(&recipe_of(RALLIES), Some(outcome)), 100);
        let exact = curve.points.iter().filter(|point| point.is_exact);
        exact.map(|point| (point.step, point.interval())).collect::<Vec<_>>()
    };
    assert_eq!(exact_points(false), [(5, (1.0, 1.0))]);
    assert_eq!(exact_points(true), []);
}

#[test]
fn the_interval_is_wilsons() {
    let mut point = playground_core::search::Point::default();
    (point.samples, point.bad) = (10, 2);
    let (low, high) = point.interval();
    assert_eq!([low, high].map(|end| (end * 10_000.0).round()), [567.0, 5_098.0]);
}

#[test]
fn the_curve_does_not_depend_on_the_workers_or_the_order_of_their_results() {
    let recipe = scenario("raft", "figure-8-twin");
    let mut workers = [(); 3].map(|()| sampler(&recipe, None));
    let mut estimator = Estimator::new(&workers[0], 400).unwrap();
    while !estimator.is_done() {
        let tallies: Vec<_> =
            workers.iter_mut().filter_map(|worker| Some(worker.sample(estimator.next_batch()?))).collect();
        tallies.into_iter().rev().for_each(|tally| estimator.add(tally));
    }
    assert_eq!(estimator.curve(), curve(&mut sampler(&recipe, None), 400));
}

#[test]
fn the_jump_is_narrowed_to_one_step_and_its_continuations_end_as_promised() {
    for (recipe, later, step) in [
        // The primary crashes.
        (scenario("primary-backup", "ok-and-lost"), LaterActions::NoFaults, 39),
        // The entry of the old term reaches a majority.
        (scenario("raft", "figure-8-twin"), LaterActions::All, 94),
    ] {
        let mut sampler = sampler(&recipe, None);
        let jump = curve(&mut sampler, 800).jump.unwrap();
        assert_eq!((sampler.experiment().later, jump.before.step, jump.after.step), (later, step - 1, step));
        let ends_badly = [jump.bad(), jump.good()].map(|own| {
            let (step, seed) = own.unwrap();
            let session =
                open(&Recipe::from_link(&sampler.continuation(step, seed).to_link()).unwrap()).unwrap();
            Predicate::parse(&session, &sampler.experiment().outcome.condition).unwrap().holds(&session, 0)
        });
        assert_eq!(ends_badly, [true, false]);
    }
}

#[test]
fn a_retry_storm_becomes_likely_gradually() {
    let storm = recipe_of(
        "protocol retry\nwith load \"open, as by strangers\", slow-by 3, think-ms 1000\nuntil 500 ms\ns1 slows 1\nuntil 5 s",
    );
    let outcome = Outcome { condition: "queued of s1 is at least 10".into(), at_end: true };
    let curve = curve(&mut sampler(&storm, Some(outcome)), 400);
    let (first, last) = (curve.points[0], curve.points[curve.points.len() - 1]);
    assert!(
        first.bad > 0
            && first.share() < 0.5
            && last.share() == 1.0
            && curve.jump.unwrap().after.step < last.step / 2,
        "{curve:?}"
    );
}
