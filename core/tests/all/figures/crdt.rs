//! The figure of `crdt`.

use super::{cards_at, figures_at};
use crate::support::play_to_end;
use playground_core::id::NodeId;
use playground_core::view::StepSubject;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::cards::Look;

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
        "Value and timestamp: jam (50 ms, r2; from r2), tea (0 µs, r1; lost)"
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

#[test]
fn a_held_back_operation_is_shown_while_it_waits_and_when_it_is_applied() {
    let [waiting, applied] = [6, 10].map(|step| figures_at("crdt", "operations", step)[0].body.describe());
    assert_eq!(waiting[11], "Hold-back queue: remove milk (from r2; too early)");
    assert_eq!(cards_at("crdt", "operations", 6)[2].role, "1 held back");
    assert_eq!(applied[8], "r3, converged: {}. Applied “add milk”, then the held-back “remove milk”");
    assert_eq!(applied[11], "Hold-back queue: remove milk (from r2; now applied)");
}

#[test]
fn only_the_latest_change_has_a_colour() {
    let figure = figures_at("crdt", "last-writer", 8).remove(0);
    assert_eq!(figure.subject, StepSubject::new("change at", NodeId(0)));
    let FigureBody::Cards(body) = figure.body else { panic!("not cards") };
    assert_eq!([0, 1].map(|card| body.cards[card].rows[0].items[0].look), [Look::Arrived, Look::Plain]);
}

#[test]
fn a_card_says_what_its_value_is() {
    let value = |(scenario, step)| cards_at("crdt", scenario, step).remove(0).value;
    assert_eq!(
        [("shopping-list", 16), ("last-writer", 8), ("twin-add-up", 1)].map(value),
        ["set: bread, tea", "value: jam", "count: 1"]
    );
}

#[test]
fn an_add_that_survives_a_concurrent_remove_is_not_credited_to_the_remover() {
    let run = "protocol crdt\nwith change-ms 0\nr1 adds milk\nuntil value of r2 is milk\ncut r1 | r2\n\
               r1 adds milk\nrun 50 ms\nr2 removes milk\nrun 50 ms\nheal\nrun 600 ms";
    let mut session = play_to_end(run);
    assert_eq!(session.figures()[0].body.describe()[1], "Elements and their tags: milk (r1:2; survives)");
}

#[test]
fn a_replica_does_not_claim_to_strike_out_a_word_that_it_lacks() {
    let mut session = play_to_end("protocol crdt\nr2 removes milk");
    let step = session.steps(1..2).pop().unwrap();
    assert_eq!(step.whys[0].summary.plain(), "r2 has no milk to strike out");
}

#[test]
fn a_removal_without_a_record_is_blamed_before_any_merge() {
    let figure = &figures_at("crdt", "twin-plain-remove", 9)[0];
    assert_eq!(figure.body.describe()[2], "r2, unsafe to merge: {}. Local update: remove milk");
    assert_eq!(
        figure.conclusion,
        "A removal leaves no record, so a future merge of r2 with the older state of r1 would turn {} into {milk}."
    );
}

#[test]
fn equal_states_have_not_converged_while_an_operation_is_missing() {
    let mut session = play_to_end(
        "protocol crdt
        with type g-set, sends operations, change-ms 0
        r1 adds milk
        r2 adds milk",
    );
    assert_eq!(
        session.figures()[0].conclusion,
        "The states are equal, but r1 lacks 1 update, and r2 lacks 1 update."
    );
}

#[test]
fn a_dropped_element_is_not_shown_after_the_step_that_dropped_it() {
    let text = figures_at("crdt", "shopping-list", 16)[0].body.describe().join("\n");
    assert!(!text.contains("milk"), "{text}");
}
