//! Consistent hashing: answers, anomalies and the example of a needless move.

use super::chord::{anomalies, answer};
use crate::{inspected, play_system};
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::grid::Look;

const START: &str = "hash-ring; seed 20; settle";

#[test]
fn a_lookup_is_answered_with_the_preference_list() {
    assert_eq!(
        answer(&format!("{START}; s1 looks up key 5"), 1),
        "s2 owns key 5 (preference list s2, s3, s1)"
    );
    assert_eq!(answer("hash-ring; s1 looks up key 5", 1), "s1 does not know the members yet");
}

#[test]
fn the_old_owner_is_a_wrong_answer_once_it_has_handed_the_key_over() {
    let left = format!("{START}; cut s5 | others holding messages; s2 leaves; until a stale view");
    assert_eq!(anomalies(&format!("{left}; s5 looks up key 5; run 100 ms")), [""; 0]);
    assert_eq!(
        anomalies(&format!("{left}; run 100 ms; s5 looks up key 5")),
        ["s5 has named s2 as the owner of key 5, which belongs to s3"]
    );
}

#[test]
fn only_the_crash_of_an_owner_makes_keys_unavailable() {
    assert_eq!(anomalies(&format!("{START}; crash s4")), [""; 0]);
    assert_eq!(
        anomalies(&format!("{START}; crash s2; restart s2; until data loss")),
        ["s2 has crashed, and owns 6 keys that no other server holds"]
    );
}

#[test]
fn the_table_keeps_the_example_after_a_later_change() {
    let text =
        "hash-ring; with modulo on; seed 20; settle; s4 joins; until a needless move; s5 joins; settle";
    let figure = play_system(text).figures().remove(0);
    assert_eq!(figure.title, "View 2: a key belongs to the server at position hash mod 4");
    assert_eq!(
        figure.conclusion,
        "The owner changes for 17 of 24 keys, for 9 needlessly. For example, key 0 moves from s3 to s2, although both stay."
    );
    let FigureBody::Grid(grid) = figure.body else { panic!("no table") };
    let red = grid.rows.iter().map(|row| row.cells.iter().position(|(_, cell)| cell.look == Look::Harm));
    assert_eq!(Vec::from_iter(red), [None, None, Some(1)]);
}

#[test]
fn the_inspector_shows_the_view_and_the_keys() {
    assert_eq!(
        Vec::from_iter(inspected(START, "s2").lines()),
        [
            "member",
            "Membership (on disk)",
            "view: 1",
            "members: s1, s2, s3",
            "Stored keys",
            "load: 6 keys",
            "keys: 5, 9, 11, 13, 21, 23"
        ]
    );
}

#[test]
fn the_figure_tells_an_announcement_from_a_finished_handover() {
    assert_eq!(
        play_system(&format!("{START}; s4 joins; until a stale view")).figures()[0].conclusion,
        "d1 has added s4: the owner changes for 6 of 24 keys. 6 keys are not at their owner."
    );
}

#[test]
fn a_useless_change_says_why_and_the_stored_words_still_match() {
    for lines in [
        "s1 joins; until d1 has nothing to change",
        "s1 joins; until d1 has nothing to change: s1 is already a member",
        "s4 leaves; until d1 has nothing to change: s4 is already a spare",
    ] {
        assert_eq!(play_system(&format!("{START}; {lines}")).length(), 10, "{lines}");
    }
}

#[test]
fn the_legend_shows_a_moved_key_in_the_colour_that_the_ring_uses() {
    let figure = play_system(&format!("{START}; s4 joins; settle")).figures().remove(0);
    let FigureBody::Ring(ring) = figure.body else { panic!("no ring") };
    let sample = ring.legend.iter().find(|cell| cell.text == "moved").unwrap();
    let alike = ring.items.iter().filter(|(_, cell)| cell.look == sample.look && cell.tone == sample.tone);
    assert_eq!(alike.count(), 6);
}
