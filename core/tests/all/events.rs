//! Causes of an event (its past in happened-before), over whole runs.

use crate::support::recipe_with;
use all_systems::open;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::catalogue;
use playground_core::session::Session;
use playground_core::time::Time;
use playground_core::toolkit::vector_clock::{Relation, VectorClock};
use playground_core::view::Cone;

fn run(slug: &str, params: &[(&str, u64)], length: u64) -> Session {
    open(&Recipe { length, ..recipe_with(slug, params) }).unwrap()
}

/// Two ways to the same: from the lanes of the page, and from the events of the run.
#[test]
fn causes_are_the_same_in_the_lanes_and_in_the_whole_run() {
    for entry in catalogue() {
        let mut session = run(entry.meta.slug, &[], 400);
        let events = session.events();
        let lanes = session.space_time(Time(0), session.now(), usize::MAX);
        for step in (1..=400).step_by(37) {
            let (one, other) = (Cone::of(&lanes, step), Cone::over(&events, step));
            for event in &events {
                let of =
                    |cone: &Option<Cone>| cone.as_ref().map(|cone| cone.relation_of(event.step, event.node));
                assert_eq!(of(&one), of(&other), "{}: {} to {step}", entry.meta.slug, event.step);
            }
        }
    }
}

/// An event is before another if and only if its vector is less (Fidge 1988; Mattern 1989): counted here, in a run of a hundred
/// thousand steps, for the one in its middle.
#[test]
fn the_past_of_an_event_in_a_long_run_is_what_its_vector_knows() {
    let mut session = run("raft", &[("clients", 2), ("client-load-ms", 50)], 100_000);
    let events = session.events();
    assert!(events.len() > 99_000, "{} events", events.len());
    let mut vectors: Vec<VectorClock> = Vec::with_capacity(events.len());
    let mut last = vec![None; 16];
    for event in &events {
        let of = |at: Option<usize>| at.map_or_else(VectorClock::default, |at| vectors[at].clone());
        let mut vector = of(last[event.node.index()]);
        let sent = event.heard.map(|heard| events.binary_search_by_key(&heard.sent, |event| event.step).ok());
        vector.merge(&of(sent.flatten()));
        vector.tick(event.node);
        last[event.node.index()] = Some(vectors.len());
        vectors.push(vector);
    }
    let middle = events.len() / 2;
    let cone = Cone::over(&events, events[middle].step).unwrap();
    let mut counts = [0; 4];
    for (event, vector) in events.iter().zip(&vectors) {
        let relation = cone.relation_of(event.step, event.node);
        assert_eq!(relation, vector.compare(&vectors[middle]), "step {}", event.step);
        counts[relation as usize] += 1;
    }
    let [same, before, after, apart] =
        [Relation::Equal, Relation::Before, Relation::After, Relation::Concurrent]
            .map(|relation| counts[relation as usize]);
    assert_eq!(same, 1);
    assert!(
        before > 49_000 && after > 49_000 && apart < 1_000,
        "{before} before, {after} after, {apart} apart"
    );
    assert_eq!(Cone::over(&events, 0), None);
    assert_eq!(cone.relation_of(1, NodeId(99)), Relation::Concurrent, "nobody has that number");
}
