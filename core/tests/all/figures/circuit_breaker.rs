//! The figures of the circuit breaker: its states, and the server's load.

use super::{annotations_at, figures_at};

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
    assert_eq!(figures[1].conclusion, "In the last second measured, the load was 2 and the goodput 0.");
}

#[test]
fn an_open_breaker_is_no_candidate_and_counts_nothing() {
    let card = &annotations_at("circuit-breaker", "trials", 130).cards[1];
    assert_eq!(
        (&*card.epoch.as_ref().unwrap().text, card.rank, card.counters.len()),
        ("breaker open", playground_core::view::Rank::Plain, 0)
    );
}
