//! Replicated data types: nine types, and three ways to send what has changed.

use crate::support::{measure_of, open_scenario, open_with, run_clean, seeds};
use all_systems::{find, open};
use playground_core::chaos::{Plan, run};
use playground_core::scenario::Director;

/// The values of the parameter `sends`, in order.
const WAYS: [&str; 3] = ["whole copies", "deltas", "operations"];

/// Under random faults, replicas with equal updates have equal states at every step, and in the end every replica has every update.
#[test]
fn whatever_is_sent_all_copies_become_equal() {
    for (kind, way) in (0..9).flat_map(|kind| (0..3).map(move |way| (kind, way))) {
        let params = [("type", kind), ("sends", way), ("n", 3), ("change-ms", 0)];
        for seed in seeds(12) {
            run_clean("crdt", &params, seed, &Plan::default());
        }
    }
}

/// These types keep every change, and no message counts twice, whatever the network does.
#[test]
fn types_that_keep_every_change_show_no_anomaly_without_disk_faults() {
    let entry = find("crdt").unwrap();
    for (kind, way) in [1, 3, 4, 6, 8].into_iter().flat_map(|kind| (0..3).map(move |way| (kind, way))) {
        let params = [("type", kind), ("sends", way), ("n", 3), ("change-ms", 0)];
        for seed in seeds(3) {
            let recipe = run(entry, &params, seed, &Plan::default()).unwrap().recipe;
            let mut session = open(&recipe).unwrap();
            session.seek(recipe.length);
            assert_eq!(session.findings().anomalies, [], "#{}", recipe.to_link());
        }
    }
}

#[test]
fn the_default_run_still_takes_changes_after_more_than_a_minute() {
    let mut session = open_with("crdt", &[]);
    Director::new(&mut session).play("run 70 s\nr1 adds tea").unwrap();
    let whys = session.frame(&Default::default()).last.unwrap().whys;
    assert_eq!(whys.iter().map(|why| why.rule).collect::<Vec<_>>(), ["changes"]);
}

/// Five words, each sent before the next is added: a copy has one part more each time, a delta and an operation have one.
#[test]
fn a_change_costs_as_much_as_is_sent_for_it() {
    let parts = |way: u64, words: &[&str]| {
        let params = [("sends", way), ("change-ms", 0), ("send-ms", 60_000)];
        let mut session = open_with("crdt", &params);
        for word in words {
            let lines =
                format!("r1 adds {word}\nrun at most 60 ms\nfire r1 next exchange\nrun at most 60 ms");
            Director::new(&mut session).play(&lines).unwrap();
        }
        measure_of(&session, "parts-per-change").value
    };
    let words = ["milk", "bread", "tea", "jam", "eggs"];
    assert_eq!([0, 1, 2].map(|way| parts(way, &words)), [3.0, 1.0, 1.0].map(Some));
    assert_eq!([0, 1, 2].map(|way| parts(way, &words[..1])), [Some(1.0); 3], "one is one");
    assert_eq!(parts(0, &[]), None);
}

/// A replica that comes back with an empty disk is told everything again, though it had confirmed it.
#[test]
fn whoever_lost_its_disk_hears_everything_again() {
    for (way, name) in (0..).zip(WAYS) {
        let mut session = open_with("crdt", &[("sends", way), ("change-ms", 0)]);
        let lines = "r1 adds milk\nr1 adds tea\nrun at most 1 s\ncrash r2\ndisk of r2 is wiped\nrestart r2\nr1 adds jam\nrun at most 3 s";
        Director::new(&mut session).play(lines).unwrap_or_else(|error| panic!("{name}: {error}"));
        let frame = session.frame(&Default::default());
        let values: Vec<_> = frame.nodes.iter().map(|node| node.headline()).collect();
        assert_eq!(values, ["milk, tea, jam"; 2], "{name}");
        assert!(frame.verdicts.iter().all(|verdict| verdict.holds), "{name}");
    }
}

/// The clock of r1 is a second ahead, so what r2 writes later has an earlier time.
#[test]
fn a_write_that_is_lost_at_once_is_told() {
    let mut session = open_scenario("crdt", "later-write-lost");
    let length = session.length();
    session.seek(length);
    let whys = session.steps(1..length + 1).into_iter().flat_map(|step| step.whys);
    assert_eq!(whys.filter(|why| why.rule == "loses").count(), 1);
}
