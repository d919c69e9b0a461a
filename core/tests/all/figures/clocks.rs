//! The figure of `clocks`.

use super::{cards_at, figures_at, frame_at};

#[test]
fn each_event_has_its_stamps_and_the_early_answer_is_buffered() {
    let figure = &figures_at("clocks", "answer-first", 8)[0];
    assert_eq!(
        figure.body.describe(),
        [
            "Lamport time in the circle, vector [p1,p2,p3] beside it",
            "p1 1: [1,0,0] (happened before the latest event)",
            "p2 2: [1,1,0] (happened before the latest event)",
            "p2 3: [1,2,0] (happened before the latest event)",
            "p1 4: [2,2,0] (concurrent with the latest event)",
            "p3 4: [1,2,1] (happened before the latest event)",
            "p3 5: [1,2,2] (the latest event)",
            "“lunch?” from p1 1 to p2 2",
            "“lunch?” from p1 1 to p3 5",
            "“yes” from p2 3 to p1 4",
            "“yes” from p2 3 to p3 4",
            "“yes” buffered from p3 4 until p3 5",
        ]
    );
    assert_eq!(
        figure.conclusion,
        "p3 delivers “lunch?”, and only then what it had buffered: causal order is kept."
    );
}

#[test]
fn a_post_that_is_delivered_too_early_is_reported() {
    let figure = &figures_at("clocks", "twin-no-buffer", 7)[0];
    assert!(figure.is_harmful);
    assert_eq!(
        figure.conclusion,
        "p3 delivered “yes” before a post that it depends on: causal order is violated."
    );
}

#[test]
fn a_card_shows_the_vector_or_the_buffered_post() {
    let frame = frame_at("clocks", "answer-first", 7);
    assert_eq!([1, 2].map(|at| &frame.nodes[at].card().value), ["vector [1,2,0]", "buffers “yes”"]);
    assert_eq!(
        Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())),
        ["post “lunch?”"]
    );
}

#[test]
fn hybrid_time_that_is_ahead_stands_beside_the_clock() {
    let lines = super::figures_at("clocks", "twin-count-in-time", 1)[0].body.describe().join("\n");
    assert!(lines.contains("clock 0 µs, HLC (1 µs, 0)"), "{lines}");
}

#[test]
fn a_missing_entry_is_a_dash_where_it_does_not_mean_zero() {
    assert_eq!(cards_at("clocks", "twin-missing-is-more", 3)[0].value, "vector [2,–,–]");
    assert_eq!(
        figures_at("clocks", "twin-missing-is-more", 3)[0].conclusion,
        "[2,–,–] at p1 and [1,1,–] at p2 are concurrent: no chain of messages connects them."
    );
}

#[test]
fn a_buffered_post_is_explained_by_its_post_vector() {
    expect_test::expect!["p3 buffered “yes”: its post vector is [1,1,0], and p3 had delivered only [0,0,0]. The diagram’s vectors count all events."].assert_eq(&figures_at("clocks", "answer-first", 7)[0].conclusion);
}

#[test]
fn a_jump_concerns_only_the_physical_clock() {
    assert_eq!(
        figures_at("clocks", "wall-clock", 2)[0].conclusion,
        "p1’s physical clock jumped ahead by 1 s. Lamport and vector clocks do not depend on it."
    );
}

#[test]
fn a_wrong_comparison_names_its_two_vectors() {
    assert_eq!(
        figures_at("clocks", "twin-missing-is-more", 4)[0].conclusion,
        "p2 compared the message’s [2,–,–] with its own [1,1,–], and wrongly found “after”."
    );
}
