//! The figure of `failure-detector`.

use super::{cards_at, figures_at};

#[test]
fn a_pause_and_a_crash_are_both_suspected_and_only_one_rightly() {
    let figure = figures_at("failure-detector", "slow-or-dead", 712).remove(0);
    let lines = figure.body.describe();
    assert_eq!(lines[0], "n2 heartbeats: paused since 3.2 s; arrivals at 2.884 s, 2.961 s, 3.028 s, 3.132 s");
    assert_eq!(lines[2], "n2 phi: φ = 8 after 442 ms from 3.132 s to 3.575 s; false suspicion since 3.6 s");
    assert_eq!(lines[4], "n3 timeout: timeout after 200 ms from 3.307 s to 3.507 s; suspected since 3.525 s");
    assert_eq!(
        figure.conclusion,
        "False suspicion: n1 suspects n2 by timeout and by phi, but n2 is only paused. It also suspects n3, which did crash."
    );
    assert!(!figure.is_harmful, "accuracy is not promised");
}

#[test]
fn suspecting_a_node_that_did_crash_is_no_harm() {
    let figure = figures_at("failure-detector", "slow-or-dead", 735).remove(0);
    assert_eq!(figure.conclusion, "n1 suspects n3 by timeout and by phi, and n3 did crash.");
    assert!(!figure.is_harmful);
}

#[test]
fn a_card_names_its_suspects() {
    assert_eq!(cards_at("failure-detector", "slow-or-dead", 712)[0].value, "suspects n2, n3");
}

#[test]
fn a_card_shows_a_stored_value_with_its_key() {
    assert_eq!(cards_at("failure-detector", "short-crash", 145)[0].value, "grace = water");
}

#[test]
fn the_title_says_how_often_deadlines_are_checked() {
    let figure = figures_at("failure-detector", "all-at-once", 504).remove(0);
    assert_eq!(figure.title, "Heartbeats that n1 receives, checked every 25 ms");
}

#[test]
fn a_peer_stays_cut_off_while_it_is_crashed() {
    let text = "protocol failure-detector\nrun 100 ms\ncut n2 from n1\nrun 50 ms\ncrash n2";
    let lines = crate::support::play_to_end(text).figures()[0].body.describe();
    assert!(lines[0].contains("crashed and cut off since"), "{lines:?}");
}

#[test]
fn earlier_mistakes_are_those_of_the_time_shown() {
    assert_eq!(
        figures_at("failure-detector", "all-at-once", 800)[0].conclusion,
        "n1 suspects nobody now. In the time shown it falsely suspected n2."
    );
}
