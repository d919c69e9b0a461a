//! Gossip's picture is the topology itself, with the infected nodes filled and the overview's curve beside it.

use crate::support::open_scenario;
use all_systems::find;
use playground_core::view::{Lens, MarkKind, Panel};

/// The page fills a node whose role is the word for one of these marks.
#[test]
fn the_roles_with_the_update_are_named_like_their_marks() {
    let meta = find("gossip").unwrap().meta;
    let words = [MarkKind::Decided, MarkKind::Lost].map(|kind| meta.mark_words(kind)[0]);
    assert_eq!(meta.roles[1..], words);
    assert!(meta.shared_marks.is_empty());
}

#[test]
fn a_node_with_an_older_version_is_out_of_date() {
    let cards = super::cards_at("gossip", "twin-take-older", 14);
    assert_eq!([&cards[0].role, &cards[1].role], ["infected", "out of date"]);
    assert_eq!(super::cards_at("gossip", "twin-take-older", 16)[0].role, "out of date");
}

#[test]
fn the_curve_falls_when_a_node_gives_up_the_update() {
    let mut session = open_scenario("gossip", "twin-take-older");
    session.seek(17);
    let Some(Panel::Series(chart)) = session.frame(&Lens::default()).overview.pop() else {
        panic!("no chart")
    };
    assert_eq!(Vec::from_iter(chart.curves[0].points.iter().map(|point| point.1)), [1_000, 1_000, 0, 0]);
}

#[test]
fn the_curve_rises_in_steps_and_ends_now() {
    let mut session = open_scenario("gossip", "twin-tell-once");
    session.seek(407);
    let mut frame = session.frame(&Lens::default());
    let Some(Panel::Series(chart)) = frame.overview.pop() else { panic!("no chart") };
    let points = &chart.curves[0].points;
    assert!(points.windows(2).all(|pair| pair[0].0 == pair[1].0 || pair[0].1 == pair[1].1), "{points:?}");
    assert_eq!(points.last(), Some(&(frame.now.us() as i64 * 1_000, 6_000)));
}
