//! The faulty variants that are modelled on bug reports: a search finds each failure, and only with the variant on.

use crate::support::{Play, broken, fact, recipe_of};
use all_systems::find;
use playground_core::search::{FindQuery, FindVerdict, Finder};
use playground_core::view::Lens;

/// Returns whether a search that continues `text` finds `condition`, with `twin` on and with it off.
fn is_found(params: &str, twin: &str, text: &str, condition: &str) -> [bool; 2] {
    ["on", "off"].map(|switch| {
        let start = recipe_of(&format!("protocol raft\nwith n 3, {params}, {twin} {switch}\n{text}"));
        let query = FindQuery { steps: 300, ..FindQuery::new(condition) };
        let verdict = Finder::new(find("raft").unwrap(), &start, query).unwrap().finish();
        matches!(verdict, FindVerdict::Found(_))
    })
}

#[test]
fn a_search_finds_the_stale_read_at_a_new_leader() {
    let text = "
        fire n1 election timeout
        until n1 is leader
        cut n1 | n3
        c1 puts x 2
        until c1 is answered
        crash n1
        c1 turns n2
        fire n2 election timeout
        until n2 is leader
        cut n2 | n3
    ";
    assert_eq!(is_found("reads ReadIndex", "twin-early-read", text, "fresh-reads is broken"), [true, false]);
}

#[test]
fn a_search_finds_the_snapshot_loop() {
    let text = "fire n1 election timeout\nuntil n1 is leader\ncut n1 | others";
    assert_eq!(
        is_found("snapshot-after 1", "twin-stale-log", text, "a snapshot is reinstalled"),
        [true, false]
    );
}

#[test]
fn a_stale_entry_stops_its_follower_and_breaks_no_safety_property() {
    let end = Play::new("raft", "twin-stale-log", Lens::default()).end();
    assert_eq!([0, 1, 2].map(|node| fact(&end, node, "commitIndex")), ["2", "3", "3"]);
    assert!(broken(&end).is_empty());
}

#[test]
fn a_stale_entry_is_shown_with_the_term_that_the_server_takes_for_its_snapshot() {
    let end = Play::new("raft", "twin-stale-log", Lens::default()).end();
    assert_eq!(fact(&end, 0, "stale entry"), "index 2, term 1");
    assert_eq!(fact(&end, 0, "lastIncludedTerm"), "1");
}
