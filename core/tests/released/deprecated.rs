//! Uses each deprecated item at its released path.

#![allow(deprecated, reason = "they are the subject")]

use playground_core::explore::Bounds;
use playground_core::fingerprint::Fingerprint;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, KeptRun, Shelf, catalogue, engines, entries, find, pages};
use playground_core::scenario::Scenario;
use playground_core::toolkit::sorted::Sorted;
use playground_core::{each_protocol, protocols};

/// The release's groups, with their protocols in the order of its catalogue.
const GROUPS: [(&str, &[&str]); 4] = [
    ("consensus", &["raft", "paxos", "multi-paxos", "two-phase-commit"]),
    ("replicas", &["pbft", "primary-backup", "quorum"]),
    ("merging", &["partition", "anti-entropy", "gossip", "crdt", "clocks"]),
    (
        "faults",
        &[
            "clock-sync",
            "failure-detector",
            "leader-election",
            "lock",
            "retry",
            "circuit-breaker",
            "ping-pong",
        ],
    ),
];

fn slugs<'a>(entries: impl IntoIterator<Item = &'a Entry>) -> Vec<&'static str> {
    entries.into_iter().map(|entry| entry.meta.slug).collect()
}

#[test]
fn engines_return_the_released_groups() {
    let groups = [engines::consensus(), engines::replicas(), engines::merging(), engines::faults()];
    for (group, (name, expected)) in groups.into_iter().zip(GROUPS) {
        assert_eq!(slugs(group), expected);
        for slug in expected {
            assert_eq!(engines::of(slug), Some(name));
        }
    }
    assert_eq!(protocols::engines::of("no-such"), None);
}

#[test]
fn each_protocol_names_the_pages_of_the_release() {
    macro_rules! pages_of {
        ($($module:ident)*) => { [$(pages::$module()),*] };
    }
    let expected: Vec<_> = GROUPS.iter().flat_map(|(_, slugs)| *slugs).copied().collect();
    assert_eq!(slugs(each_protocol!(pages_of)), expected);
    assert_eq!(slugs(protocols::pages::all()), slugs(catalogue()));
}

#[test]
fn a_page_entry_is_complete() {
    let (page, entry) = (pages::raft(), find("raft").unwrap());
    let id = entry.scenarios[0].id;
    let [played, expected] = [page, entry].map(|entry| entry.scenario(id).unwrap().session);
    assert_ne!(played.fingerprint(), 0);
    assert_eq!(played.fingerprint(), expected.fingerprint());
    assert!(played.measures().values.iter().any(|measure| measure.id == page.measures()[0].id));
    assert!(page.explore(&Recipe::new("raft"), Bounds::default()).is_ok());
}

#[test]
fn a_scenario_plays_the_run_that_the_release_precomputed() {
    const SHELF: &Shelf = &[(
        "raft",
        &[KeptRun {
            edition: 0x9334_a97f,
            run: b"\x04raft\x00\x01\x010\x11\x05\x00\x02\x00\x03w",
            opens_at: 0,
        }],
    )];
    let (kept, played) = (SHELF[0].1[0], entries::raft().scenario("first-election").unwrap());
    assert_eq!(played.session.recipe().to_bytes(), kept.run);
    assert_eq!(played.opens_at, kept.opens_at);
}

#[test]
fn an_edition_is_the_released_hash() {
    const SCENARIO: Scenario =
        Scenario { id: "", title: "", caption: "", ends: "", params: &[("n", 3)], seed: 7, text: "run 1 s" };
    assert_eq!(const { SCENARIO.edition() }, 0x4bd5_76be);
}

#[test]
fn a_sorted_map_keeps_the_first_value_of_a_key_and_hashes_as_its_pairs() {
    let mut map = Sorted::default();
    for (key, value) in [(5, 'a'), (1, 'b'), (9, 'c'), (5, 'd')] {
        map.set_once(key, value);
    }
    assert_eq!([map.get(5), map.get(1), map.get(2)], [Some(&'a'), Some(&'b'), None]);
    assert_eq!(Fingerprint::of(&map), Fingerprint::of(&vec![(1, 'b'), (5, 'a'), (9, 'c')]));
}

#[test]
fn the_manifest_declares_the_feature_compact() {
    assert!(include_str!("../../Cargo.toml").lines().any(|line| line.starts_with("compact = ")));
}

#[test]
fn a_form_has_the_parameters_of_its_protocol() {
    let form = playground_core::registry::form("raft").unwrap();
    assert_eq!(form.params.len(), entries::raft().meta.params.len());
    assert!(playground_core::registry::form("none").is_none());
}
