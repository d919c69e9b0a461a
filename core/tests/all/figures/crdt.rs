//! The figure of `crdt`.

use super::figures_at;

#[test]
fn a_merge_marks_the_element_that_it_brought_in() {
    let figure = &figures_at("crdt", "shopping-list", 16)[0];
    assert_eq!(
        figure.body.describe()[3..6],
        [
            "r2, converged: {bread, tea}. Merged the state of r1",
            "Elements and their tags: bread (r1:2), tea (r1:3; from r1)",
            "Highest tag seen: 3 (r1; from r1), 0 (r2)",
        ]
    );
    assert_eq!(figure.conclusion, "Converged: all replicas have the same state.");
    assert_eq!(
        figures_at("crdt", "shopping-list", 15)[0].conclusion,
        "Not converged yet: r2 lacks 1 update."
    );
}

#[test]
fn last_writer_wins_shows_the_concurrent_write_as_lost() {
    let figure = &figures_at("crdt", "last-writer", 8)[0];
    assert_eq!(
        figure.body.describe()[1],
        "Value and timestamp: jam (50 ms, r2; from r2), tea (0 ms, r1; lost)"
    );
    assert_eq!(
        figure.conclusion,
        "The replicas have converged, but the write of tea is lost: only the highest timestamp survives."
    );
    assert!(figure.is_harmful);
}

#[test]
fn a_merge_that_is_not_idempotent_is_shown_before_it_has_done_harm() {
    let figure = &figures_at("crdt", "twin-add-up", 1)[0];
    assert_eq!(figure.body.describe()[2], "If merged with itself: 2 (should stay 1)");
    assert_eq!(figure.conclusion, "Merging r1 with itself must change nothing, but would turn 1 into 2.");
    assert!(figure.is_harmful);
}

#[test]
fn replicas_that_converge_on_a_removed_element_get_a_warning() {
    let figure = &figures_at("crdt", "twin-plain-remove", 10)[0];
    assert_eq!(figure.conclusion, "A merge that brought no new update has changed r2 to {milk}.");
}
