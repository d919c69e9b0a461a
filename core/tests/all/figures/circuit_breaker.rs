//! The figures of the circuit breaker: its states, and the server's load.

use super::{cards_at, figures_at};
use crate::support::play_to_end;

#[test]
fn breakers_start_closed() {
    assert_eq!(
        figures_at("circuit-breaker", "trials", 0)[0].body.describe()[0],
        "closed (calls go through): c1, c2"
    );
}

#[test]
fn open_breakers_block_calls_to_a_server_that_has_recovered() {
    let figures = figures_at("circuit-breaker", "trials", 130);
    assert_eq!(
        figures[0].body.describe(),
        [
            "closed (calls go through): none",
            "open (calls fail fast): c1, c2",
            "half-open (trial calls only): none",
            "from closed to open: 5 of the last 10 fail",
            "from open to half-open: after 1 s",
            "from half-open to open: a trial fails",
            "from half-open to closed: 2 trial calls succeed",
        ]
    );
    assert_eq!(
        figures[0].conclusion,
        "An open breaker makes calls fail fast, even though s1 is healthy now."
    );
    assert_eq!(figures[1].conclusion, "At the last measurement, the load was 2 and the goodput 0.");
}

#[test]
fn an_open_breaker_is_no_candidate_and_counts_nothing() {
    let card = &cards_at("circuit-breaker", "trials", 130)[1];
    assert_eq!(
        (&*card.epoch.as_ref().unwrap().text, card.rank, card.counters.len()),
        ("breaker open", playground_core::view::Rank::Plain, 0)
    );
}

#[test]
fn a_single_call_shows_its_backoffs_until_the_breaker_blocks_it() {
    let figure = &figures_at("circuit-breaker", "back-off", 12)[1];
    assert_eq!(
        figure.body.describe(),
        [
            "c1 call 1: attempt 1 from 0 µs to 28.246 ms (failed); backoff from 28.246 ms to 45.246 ms; \
             attempt 2 from 45.246 ms to 76.993 ms (failed); backoff from 76.993 ms to 90.993 ms; \
             attempt 3 from 90.993 ms to 114.642 ms (failed); backoff from 114.642 ms to 370.642 ms (blocked)",
            "c1 breaker: closed from 0 µs to 114.642 ms; open since 114.642 ms",
            "s1 server: healthy from 0 µs to 0 µs; failing since 0 µs"
        ]
    );
    assert_eq!(figure.conclusion, "The breaker blocked attempt 4 of call 1.");
    assert_eq!(
        figures_at("circuit-breaker", "back-off", 11)[1].conclusion,
        "Attempt 3 of call 1 failed, and a backoff began."
    );
}

#[test]
fn closed_breakers_do_not_promise_that_calls_reach_a_crashed_server() {
    let figure = play_to_end("protocol circuit-breaker\ncrash s1").figures().remove(0);
    assert_eq!(figure.conclusion, "No breaker is open.");
}

#[test]
fn the_conclusion_explains_the_state_that_a_breaker_has_entered() {
    assert_eq!(
        figures_at("circuit-breaker", "errors", 132)[0].conclusion,
        "c3’s breaker is now closed. A closed breaker lets calls through."
    );
    assert_eq!(
        figures_at("circuit-breaker", "twin-all-try", 95)[0].conclusion,
        "c2’s breaker is now half-open. A half-open breaker lets all calls through, to test whether s1 has recovered."
    );
}

#[test]
fn a_breaker_that_opens_blocks_the_retry_in_the_same_step() {
    assert_eq!(
        figures_at("circuit-breaker", "twin-all-try", 66)[0].conclusion,
        "c1’s breaker is now open. The retry of the failed call fails fast."
    );
}
