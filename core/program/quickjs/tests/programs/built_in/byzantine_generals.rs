//! The names, formulas and pictures of the Byzantine generals.

use crate::{inspected, play_system};
use playground_core::view::figure::FigureBody;

const THREE: &str = "byzantine-generals; with n 3, lies opposite";

#[test]
fn among_three_generals_g2_hears_the_same_in_two_runs() {
    let figures = play_system(&format!("{THREE}; run at most 1 s")).figures();
    assert_eq!(figures[0].conclusion, "At step 5: g2 retreats, against the order of a loyal commander.");
    let FigureBody::Graph(graph) = &figures[1].body else { panic!("the second figure is not a graph") };
    // Each run lists g1 to g2, g1 to g3, and g3 to g2.
    let values = Vec::from_iter(graph.edges.iter().map(|edge| edge.cell.text.as_str()));
    assert_eq!(values, ["attack", "attack", "retreat", "attack", "retreat", "retreat"]);
}

#[test]
fn no_second_run_is_claimed_after_a_missing_message() {
    let figures = play_system("byzantine-generals; with n 3, lies silent; run 1 s").figures();
    assert_eq!(figures[1].title, "Who told whom. A lieutenant sees only its column");
}

#[test]
fn the_names_of_the_paper_are_conditions() {
    for name in ["IC2 is violated", "the traitor wins"] {
        assert_eq!(play_system(&format!("{THREE}; until {name}")).present(), 5, "{name}");
    }
    let split = "byzantine-generals; with m 0, commander traitor, lies split; until IC1 is violated";
    assert_eq!(play_system(split).present(), 4);
}

#[test]
fn three_traitors_need_ten_generals_and_3609_orders() {
    let readings = play_system("byzantine-generals; with n 10, traitors 3").measures().values;
    let theory = |id: &str| readings.iter().find(|own| own.id == id).unwrap().theory;
    assert_eq!(["generals-needed", "orders-needed"].map(theory), [Some(10.0), Some(3609.0)]);
}

#[test]
fn a_lieutenant_shows_its_values_and_names_no_traitor() {
    let text = inspected("byzantine-generals; with lies silent; run 1 s", "g2");
    assert_eq!(
        Vec::from_iter(text.lines()),
        [
            "lieutenant",
            "Decision",
            "Obeys: attack",
            "What g1 is said to order",
            "From | Value",
            "g1 | attack",
            "g3 | attack",
            "g4 | none in time, so retreat"
        ]
    );
}

#[test]
fn the_table_shows_orders_that_have_not_arrived() {
    let figure = play_system("byzantine-generals; step; drop g1 -> g2 order").figures().remove(1);
    let FigureBody::Grid(grid) = figure.body else { panic!("no table") };
    let orders = grid.rows[0].cells.iter().map(|(_, cell)| cell.text.as_str());
    assert_eq!(Vec::from_iter(orders), ["lost", "in flight", "in flight"]);
}

#[test]
fn the_table_keeps_an_order_that_arrived_before_a_crash() {
    let figure =
        play_system("byzantine-generals; step; deliver g1 -> g2 order; crash g2").figures().remove(1);
    let FigureBody::Grid(grid) = figure.body else { panic!("no table") };
    let orders = grid.rows[0].cells.iter().map(|(_, cell)| cell.text.as_str());
    assert_eq!(Vec::from_iter(orders), ["attack", "in flight", "in flight"]);
}

#[test]
fn an_order_that_a_crash_erased_is_never_called_late() {
    let mut session = play_system(
        "byzantine-generals; step; deliver g1 -> g2 order; crash g2; restart g2; run at most 1 s",
    );
    let FigureBody::Grid(grid) = session.figures().remove(1).body else { panic!("no table") };
    assert_eq!(grid.rows[0].cells[0].1.note, "forgotten");
    let findings = session.findings();
    let agreement = findings.property("loyal-lieutenants-agree").unwrap();
    let causes = agreement.unmet_assumptions().into_iter().map(|cause| cause.text.as_str());
    assert_eq!(
        Vec::from_iter(causes),
        ["the loyal general g2 crashed", "g2 lacked the order of g1 at the deadline"]
    );
}
