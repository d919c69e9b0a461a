//! The anomalies, names, formulas and pictures of Nakamoto consensus.

use crate::{catalogue, inspected, play_system};
use playground_core::id::NodeId;
use playground_core::script::Predicate;
use playground_core::session::Session;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::grid::Look;

/// Opens a scenario at its last step.
fn scenario(id: &str) -> Session {
    let mut session = catalogue().find("nakamoto").unwrap().scenario(id).unwrap().session;
    session.seek(session.length());
    session
}

fn anomalies(session: &Session) -> Vec<(&'static str, u64)> {
    session.findings().anomalies.iter().map(|own| (own.spec.id(), own.first.step)).collect()
}

fn theory(settings: &str, id: &str) -> Option<f64> {
    let readings = play_system(&format!("nakamoto; with {settings}")).measures().values;
    readings.into_iter().find(|own| own.id == id).unwrap().theory
}

#[test]
fn a_double_spend_is_an_anomaly_and_an_honest_fork_is_not() {
    assert_eq!(anomalies(&scenario("double-spend")), [("reversed-payment", 21)]);
    assert_eq!(anomalies(&scenario("no-confirmation")), [("reversed-payment", 10)]);
    assert_eq!(anomalies(&scenario("fork")), []);
    assert_eq!(anomalies(&play_system("nakamoto; with z 0; a1 pays shop; run 100 ms")), []);
}

#[test]
fn a_dropped_payment_is_an_anomaly_only_if_the_shop_has_shipped() {
    let lines = "cut a1, s1, m1 | others; a1 pays shop; run at most 100 ms; fire m1 mine; run at most 100 ms; \
                 heal; fire m2 mine; fire m2 mine; run at most 200 ms";
    let found = |z: u32| anomalies(&play_system(&format!("nakamoto; with z {z}; {lines}")));
    assert_eq!(found(1), [("dropped-payment", 25)]);
    assert_eq!(found(2), []);
}

#[test]
fn the_textbook_terms_are_conditions() {
    for (id, condition, step) in [
        ("double-spend", "a double spend", Some(21)),
        ("double-spend", "the attack succeeds", Some(21)),
        ("double-spend", "a block is orphaned", Some(19)),
        ("no-validation", "a double spend", Some(14)),
        ("no-validation", "there is a fork", None),
        ("fork", "there is a fork", Some(7)),
    ] {
        let mut session = scenario(id);
        let end = session.length();
        session.seek(0);
        let predicate = Predicate::parse(&session, condition).unwrap();
        assert_eq!(predicate.first_step(&mut session, 0, end), step, "{id}: {condition}");
    }
}

#[test]
fn the_mark_the_red_blocks_and_the_sentence_share_one_example() {
    for (id, node, blocks, sentence) in [
        ("no-validation", 3, "by m1, by m2", "At step 14: the chain of m2 spends the coin twice."),
        ("newest-block", 1, "by m3", "At step 19: s1 follows a chain of 1, although it knows a longer one."),
    ] {
        let mut session = scenario(id);
        assert_eq!(session.findings().example.unwrap().nodes, [NodeId(node)]);
        let figure = session.figures().remove(0);
        assert_eq!(figure.conclusion, sentence);
        let FigureBody::Graph(graph) = &figure.body else { panic!("{id} has no graph") };
        let red = graph.nodes.iter().filter(|block| block.cell.look == Look::Harm);
        assert_eq!(Vec::from_iter(red.map(|block| block.cell.text.as_str())).join(", "), blocks);
    }
}

#[test]
fn a_refused_request_says_why() {
    for (lines, answer) in [
        ("a1 pays shop", "payment announced"),
        ("a1 pays shop; a1 attacks", "the coin is already used or reserved"),
        ("a1 attacks; a1 attacks", "the coin is already used or reserved"),
        ("a1 attacks; a1 pays shop", "the attack needs the coin"),
    ] {
        let session = play_system(&format!("nakamoto; {lines}"));
        assert_eq!(session.last_answer(NodeId(0)).unwrap().1, answer);
    }
}

#[test]
fn the_confirmations_needed_match_the_last_table_of_the_paper() {
    let needed = |q: u32| theory(&format!("q {q} %"), "confirmations-needed");
    let table = [5.0, 8.0, 11.0, 15.0, 24.0, 41.0, 89.0, 340.0];
    assert_eq!([10, 15, 20, 25, 30, 35, 40, 45].map(needed), table.map(Some));
    assert_eq!(needed(50), None);
}

/// The values for 45 % were computed from the displayed formulas with 80-digit precision.
#[test]
fn the_formulas_reach_beyond_the_limits_of_a_run() {
    for (settings, risks) in [
        ("q 10 %, z 0", [1.0, 1.0]),
        ("q 45 %, z 340", [8.968e-3, 9.947e-4]),
        ("q 45 %, z 1000", [7.366e-6, 3.659e-9]),
        ("q 51 %, z 1000", [1.0, 1.0]),
    ] {
        assert_eq!(["reversed", "reversed-paper"].map(|id| theory(settings, id)), risks.map(Some));
    }
    assert_eq!(theory("q 20 %, z 2", "catch-up"), Some(0.0625));
    assert_eq!(theory("q 45 %, z 340; run 1 s", "reversed"), None);
}

#[test]
fn the_risk_table_names_its_formulas() {
    let FigureBody::Grid(grid) = scenario("majority").figures().remove(1).body else { panic!("no table") };
    assert_eq!(
        Vec::from_iter(grid.rows.iter().map(|row| row.heading.label.as_str())),
        ["Rosenfeld", "Nakamoto"]
    );
}

#[test]
fn the_stored_sentences_are_conditions() {
    let mut session = scenario("double-spend");
    let end = session.length();
    session.seek(0);
    assert!(Predicate::parse(&session, "a1 mines a secret block at height 1, which pays itself").is_ok());
    let switch = "s1 switches to another branch, and drops 2 of the blocks in its chain";
    let predicate = Predicate::parse(&session, switch).unwrap();
    assert_eq!(predicate.first_step(&mut session, 0, end), Some(21));
}

#[test]
fn the_formulas_apply_to_a_scenario_that_forces_its_first_block() {
    use playground_service::sweep::theory::predict;
    let entry = playground_quickjs::catalogue(&[]).find("nakamoto").unwrap();
    let run = entry.scenario("double-spend").unwrap().session.recipe();
    let readings = predict(entry, &run, &[]).unwrap();
    assert_eq!(Vec::from_iter(readings.iter().map(|reading| reading.theory.is_some())), [true; 4]);
}

#[test]
fn the_shop_shows_its_confirmations_and_no_secret_block() {
    let text = inspected(
        "nakamoto; a1 attacks; fire a1 mine; run at most 100 ms; fire m1 mine; run at most 100 ms",
        "s1",
    );
    assert_eq!(
        Vec::from_iter(text.lines()),
        [
            "shop",
            "Sale (on disk)",
            "Confirmations: 1",
            "Needed: 2",
            "Shipped: no",
            "Chain (on disk)",
            "Tip: height 1, by m1",
            "Coin paid to: s1",
            "Blocks on other branches: 0",
            "Latest blocks (on disk)",
            "Height | Miner | Payment",
            "1 | m1 | to s1"
        ]
    );
}

#[test]
fn the_figures_mark_the_last_confirmation_and_give_the_current_odds() {
    let mut session = scenario("race");
    session.seek(47);
    let figures = session.figures();
    assert_eq!(figures[0].body.describe().concat().matches("enough to ship").count(), 1);
    // (20 / 80)² is 6.25 %.
    assert_eq!(
        figures[1].conclusion,
        "To lead, a1 must gain 2 blocks: a chance of 6.3 % in an endless race without faults."
    );
}

#[test]
fn a_majority_is_compared_with_smaller_shares() {
    let FigureBody::Grid(grid) = scenario("majority").figures().remove(1).body else { panic!("no table") };
    let risks = grid.rows[1].cells.iter().map(|(_, cell)| cell.text.as_str());
    assert_eq!(Vec::from_iter(risks), ["0.024 %", "13 %", "77 %", "100 %"]);
}

#[test]
fn a_shop_that_needs_1000_confirmations_is_drawn() {
    let text = "nakamoto; with z 1000; a1 pays shop; run 50 ms; fire m1 mine; run 50 ms";
    assert_eq!(
        play_system(text).figures()[0].conclusion,
        "The shop has 1 confirmation, and needs 1000. All honest nodes follow the same chain."
    );
}

#[test]
fn a_public_block_is_not_said_to_extend_the_attackers_chain() {
    for condition in
        ["a1 extends its chain to height 1", "a1 learns that the public chain has reached height 1"]
    {
        let mut session =
            play_system(&format!("nakamoto; a1 attacks; fire a1 mine; fire m1 mine; until {condition}"));
        let step = session.present();
        let sentence = session.steps(step..step + 1)[0].whys[0].sentence.plain();
        assert_eq!(sentence, "a1 learns that the public chain has reached height 1");
    }
}
