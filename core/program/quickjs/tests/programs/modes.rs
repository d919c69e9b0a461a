//! Programs whose properties, variants and node names depend on their parameters.

use crate::{failure, load, play, start};
use all_systems::open;
use playground_core::recipe::Recipe;
use playground_core::view::Lens;
use playground_engine::internal::{Guarantee, guarantees};
use playground_service::Task;
use playground_service::check::{Check, Request, Verdict};

const MODES: &str = "export default { nodes: 1, state: { x: 0 },
    params: { mode: ['weak', 'strong'], skip: { breaks: 'ordered', params: { mode: 'strong' } } },
    start: (node) => node.setTimer('tick', 5), timers: { tick(node) { node.state.x = 1 } },
    always: { ordered: ([{ state }]) => state.x === 0 }, eventually: { settled: () => false },
    sometimes: { held: ([{ state }]) => state.x === 2 },
    assumes: { 'nobody crashes': { never: ['crash'], properties: ['ordered'] } },
    only: { ordered: { mode: ['strong'] }, settled: { mode: ['strong'] }, held: { mode: ['strong'] } } }";

fn in_mode(mode: u64) -> Recipe {
    Recipe { params: vec![("mode".into(), mode)], length: 1, ..start(MODES) }
}

#[test]
fn a_property_of_another_mode_is_neither_listed_nor_checked() {
    let [weak, strong] = [0, 1].map(|mode| {
        let properties = open(&in_mode(mode)).unwrap().findings().properties;
        Vec::from_iter(properties.iter().map(|own| (own.id, own.failure.is_some())))
    });
    assert_eq!(weak, [("no-errors", false)]);
    assert_eq!(strong, [("no-errors", false), ("ordered", true), ("liveness", true)]);
}

#[test]
fn a_test_need_not_reach_the_situations_of_another_mode() {
    let request = Request { start: Recipe { length: 0, ..in_mode(0) }, runs: Some(2), faults: Some(vec![]) };
    let mut check = Check::start(crate::catalogue(), request).unwrap();
    check.advance_until(|_| false);
    assert_eq!(check.report().verdict, Verdict::Passed);
}

#[test]
fn a_variant_sets_the_mode_that_it_needs() {
    assert_eq!(load(MODES).unwrap().entry.meta.twins[0].params, [("skip", 1), ("mode", 1)]);
}

#[test]
fn a_run_takes_the_first_numbers_and_sorts_them() {
    let source = "export default { nodes: 2, numbers: [32, 8, 21], requests: { go: {} }, on: { go: (node, msg) => node.reply(msg) } }";
    let names = |params| {
        let frame = open(&Recipe { params, ..start(source) }).unwrap().frame(&Lens::BARE);
        Vec::from_iter(frame.nodes.into_iter().map(|node| node.name))
    };
    assert_eq!(names(vec![]), ["n8", "n32"]);
    assert_eq!(names(vec![("n".into(), 3)]), ["n8", "n21", "n32"]);
    assert!(load(source).unwrap().entry.scenario("no-faults").is_ok());
    assert_eq!(failure(&play(source, "n32 go")), "");
}

#[test]
fn a_field_can_be_one_of_several_words() {
    let source =
        "export default { nodes: 1, state: { phase: 'open' }, start: (node) => node.setTimer('tick', 5),
        timers: { tick(node) { node.state.phase = 'won' } } }";
    assert_eq!(play(source, "until phase of n1 is lost or won").present(), 1);
}

#[test]
fn none_matches_both_null_and_the_word() {
    let source = "export default { nodes: 1, state: { x: null, y: 1, z: 1 }, start: (node) => node.setTimer('tick', 5),
        timers: { tick(node) { Object.assign(node.state, { x: 1, y: null, z: 'none' }) } } }";
    for condition in ["x of n1 is not none", "y of n1 is none", "z of n1 is none"] {
        assert_eq!(play(source, &format!("until {condition}")).present(), 1, "{condition}");
    }
}

fn guarantee(slug: &str, id: &str) -> Guarantee {
    guarantees(crate::catalogue().find(slug).unwrap(), &Recipe::new(slug))
        .into_iter()
        .find(|own| own.id == id)
        .unwrap()
}

#[test]
fn a_guarantee_names_the_modes_in_which_it_holds() {
    for (slug, id, modes) in [
        ("transactions", "serializability", Some("mode locking or optimistic")),
        ("broadcast", "total-order", Some("mode sequencer or lamport")),
        ("primary-backup", "ok-survives", Some("mode sync or semi-sync")),
        ("partition", "one-leader", Some("policy majority, witness or fencing")),
        ("quorum", "linearizable", Some("versions abd")),
        ("raft", "election-safety", None),
    ] {
        assert_eq!(guarantee(slug, id).modes.as_deref(), modes, "{slug}");
    }
}

#[test]
fn an_assumption_is_listed_only_in_its_modes() {
    for (slug, id, assumption, modes) in [
        ("broadcast", "fifo-order", "fifo-links", "mode lamport"),
        ("cache-leases", "liveness", "no-writer-crashes-between-its-write-and-its-delete", "mode memcache"),
        ("leader-election", "one-leader", "synchrony", "algorithm bully or ring"),
        ("leader-election", "one-leader", "bounded-drift", "algorithm lease"),
    ] {
        let mut cases = guarantee(slug, id).cases;
        cases.retain(|case| case.assumptions.iter().any(|own| own.id == assumption));
        assert_eq!(Vec::from_iter(cases.iter().map(|case| case.modes.as_deref())), [Some(modes)], "{slug}");
    }
}
