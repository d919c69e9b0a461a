//! The figure of `multi-paxos`.

use super::figures_at;
use all_systems::find;
use expect_test::expect;
use playground_core::tour::Tour;

#[test]
fn a_no_op_fills_the_gap_that_a_crashed_leader_left() {
    let figure = figures_at("multi-paxos", "half-finished-slots", 46).remove(0);
    let described = figure.body.describe();
    for line in [
        "n1 crashed (promised 1): slot 1 x ← 1 (ballot 1, chosen value); slot 2 x ← 7 (ballot 1, chosen value); \
         slot 3 z ← 7 (ballot 1, another was chosen); slot 4 y ← 7 (ballot 1, chosen value)",
        "chosen (2 needed): slot 1 x ← 1 (chosen value); slot 2 x ← 7 (chosen value); slot 3 no-op (chosen value); slot 4 y ← 7 (chosen value)",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(
        figure.conclusion,
        "Slots 1 to 4 are chosen, with no gap. The leader n2 does not yet know that slot 2 is chosen."
    );
    assert!(!figure.is_harmful);
}

#[test]
fn two_commands_chosen_in_one_slot_are_harm() {
    let figure = figures_at("multi-paxos", "twin-skip-phase-1", 25).remove(0);
    let described = figure.body.describe();
    for line in [
        "n3 leader (promised 3): slot 1 x + 2 (ballot 3, chosen value)",
        "chosen (2 needed): slot 1 x + 1 (& x + 2)",
    ] {
        assert!(described.iter().any(|own| own == line), "“{line}” is not among {described:#?}");
    }
    assert_eq!(figure.conclusion, "Two values are chosen in slot 1: x + 1 and x + 2.");
    assert!(figure.is_harmful);
}

#[test]
fn the_tour_shows_phase_1_while_it_speaks_of_it() {
    let entry = find("multi-paxos").unwrap();
    let tour = entry.meta.tour.unwrap();
    let six_pages = Box::leak(Box::new(Tour { steps: &tour.steps[..6], ..*tour }));
    let (_, mut session) = crate::tours::tell(entry, six_pages, tour.seed, &mut |_| ());
    let figure = session.figures().remove(0);
    expect![[r#"
        n1 (promised 5): slot 1 x ← 3 (ballot 3, chosen value); slot 3 x ← 7 (ballot 3, chosen value)
        n2 (promised 5): slot 1 x ← 3 (ballot 3, chosen value); slot 3 x ← 7 (ballot 3, chosen value)
        n3 crashed (promised 3): slot 1 x ← 3 (ballot 3, chosen value); slot 2 x ← 5 (ballot 3, accepted); slot 3 x ← 7 (ballot 3, chosen value)
        chosen (2 needed): slot 1 x ← 3 (chosen value); slot 2 gap; slot 3 x ← 7 (chosen value)
        Phase 1 of ballot 5: n2 has 1 of the 2 promises needed, its own. Slot 3 is chosen, but must not be applied until the gap at slot 2 is filled."#]].assert_eq(&format!("{}\n{}", figure.body.describe().join("\n"), figure.conclusion));
}

#[test]
fn a_reply_to_a_client_highlights_no_other_commands_slot() {
    let frame = super::frame_at("multi-paxos", "half-finished-slots", 49);
    assert_eq!((frame.annotations.subject.is_empty(), frame.annotations.phases), (true, None));
}

#[test]
fn a_skipped_phase_is_not_shown_as_completed() {
    assert_eq!(super::frame_at("multi-paxos", "twin-skip-phase-1", 11).annotations.phases, None);
}

#[test]
fn the_legend_has_no_grey_key_while_only_empty_slots_are_grey() {
    let body = figures_at("multi-paxos", "window", 33).remove(0).body;
    let playground_core::view::figure::FigureBody::Grid(grid) = body else { panic!("a grid") };
    assert_eq!(Vec::from_iter(grid.legend.iter().map(|key| &*key.text)), ["accepted", "chosen value"]);
}

#[test]
fn the_result_of_an_addition_does_not_read_as_an_equation() {
    let cards = super::cards_at("multi-paxos", "twin-skip-phase-1", 33);
    assert!(cards.iter().any(|card| card.value == "add 2 → 2"));
}

#[test]
fn the_strip_shows_the_slot_of_a_lost_message() {
    let frame = super::frame_at("multi-paxos", "half-finished-slots", 31);
    assert_eq!(frame.annotations.phases.unwrap().title, "slot 2");
}

#[test]
fn the_card_and_the_strip_say_that_a_leader_is_pre_empted() {
    let frame = super::frame_at("multi-paxos", "partitioned-leader", 158);
    assert_eq!(frame.nodes[0].card().role, "old leader");
    assert_eq!(frame.annotations.phases.unwrap().title, "ballot 1 (pre-empted)");
}

#[test]
fn a_value_copied_from_the_leader_is_not_shown_as_an_acceptance() {
    let body = figures_at("multi-paxos", "catch-up", 95).remove(0).body;
    let playground_core::view::figure::FigureBody::Grid(grid) = body else { panic!("a grid") };
    let notes = |row: usize| Vec::from_iter(grid.rows[row].cells.iter().map(|(_, cell)| &*cell.note));
    assert_eq!(notes(1), ["ballot 1"; 8]);
    assert_eq!(notes(2), [&["ballot 1"][..], &["learned"; 7]].concat());
}
