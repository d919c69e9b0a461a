//! Ordered broadcast: the disorder that each mode permits, and the waits in the space-time diagram.

use crate::{failure, inspected, play_system};
use expect_test::expect;
use playground_core::id::NodeId;
use playground_core::session::Session;
use playground_core::view::figure::FigureBody;

const OVERTAKING: &str = "links from n2 take 60 ms; n2 adds; links behave as usual; n2 doubles";
const ANSWER: &str = "links to n3 take 100 ms; n1 adds; until n2 delivers; links behave as usual; n2 doubles";
const CONCURRENT: &str = "n2 adds; n3 doubles";

fn play(lines: &str) -> Session {
    play_system(&format!("broadcast; {lines}"))
}

#[test]
fn each_mode_reports_exactly_the_disorder_that_it_permits() {
    for (mode, lines, expected) in [
        ("reliable", OVERTAKING, "causal-violation fifo-violation opposite-orders"),
        ("fifo", OVERTAKING, ""),
        ("sequencer", OVERTAKING, "causal-violation fifo-violation"),
        ("lamport", OVERTAKING, ""),
        ("fifo", ANSWER, "causal-violation opposite-orders"),
        ("sequencer", ANSWER, ""),
        ("best-effort", CONCURRENT, "opposite-orders"),
        ("lamport", CONCURRENT, ""),
    ] {
        let session = play(&format!("with mode {mode}; {lines}; run 1 s"));
        let mut found = Vec::from_iter(session.findings().anomalies.iter().map(|own| own.spec.id()));
        found.sort_unstable();
        assert_eq!(found.join(" "), expected, "{mode}: {lines}");
        assert_eq!(failure(&session), "");
    }
}

#[test]
fn a_late_duplicate_does_not_violate_fifo_order() {
    let lines = "with mode fifo, noFilter on; n1 adds; delay n1 -> n2 update by 200 ms; run 80 ms; n1 adds; run 200 ms; n1 adds; run 1 s";
    assert!(play(lines).findings().property("fifo-order").unwrap().failure.is_none());
}

#[test]
fn orders_and_situations_have_names_in_modes_that_do_not_check_them() {
    for (lines, step) in [
        ("n2 adds; n3 doubles; until total-order has failed", 5),
        ("n2 adds; n3 doubles; until divergence", 5),
        ("n1 adds; n1 doubles; delay n1 -> n3 update by 1 s; until fifo-order has failed", 4),
        ("n1 adds; n1 doubles; delay n1 -> n3 update by 1 s; until causal order is violated", 4),
        ("with mode best-effort; n1 adds; crash n1; drop n1 -> n3 update; until a partial broadcast", 4),
        ("with noFilter on; n1 adds; until a duplicate delivery", 4),
        ("n1 adds; until all messages are delivered", 3),
    ] {
        assert_eq!(play(lines).present(), step, "{lines}");
    }
}

#[test]
fn the_diagram_says_what_is_missing_and_why() {
    for (lines, conclusion) in [
        (
            "with mode fifo; n1 adds; n1 doubles; deliver 2nd n1 -> n3 update",
            "n3 holds back n1.2 until it has delivered n1.1, which was sent earlier.",
        ),
        (
            "with mode sequencer; n1 adds; n1 doubles; deliver 2nd n1 -> n3 update",
            "n3 holds back n1.2 (number 2) until it has delivered number 1.",
        ),
        (
            "with mode lamport; n2 adds",
            "n2 holds back n2.1 until it has a timestamp of at least 1 from n1 and n3.",
        ),
        ("with mode best-effort; n1 adds; crash n1; step", "n3 has not delivered n1.1."),
        (
            "with mode best-effort; n1 adds; crash n1; drop n1 -> n3 update; step",
            "n3 has not delivered n1.1, and never will: no copy is on its way.",
        ),
    ] {
        assert_eq!(play(lines).figures()[0].conclusion, conclusion);
    }
}

#[test]
fn a_bar_lasts_from_the_receipt_until_the_missing_message_is_delivered() {
    let mut session = play(
        "with mode sequencer; n1 adds; n1 doubles; deliver 2nd n1 -> n3 update; deliver n1 -> n3 update",
    );
    let FigureBody::Stamped(lanes) = session.figures().remove(0).body else { panic!("expected lanes") };
    assert_eq!(lanes.describe()[2..5], ["n3 : gets n1.2", "n3 +10: n1.1", "n3 ×2: n1.2"]);
    let bars = lanes.buffers.iter().map(|bar| (bar.from, bar.until, bar.label.as_str()));
    assert_eq!(Vec::from_iter(bars), [(2, Some(3), "awaits number 1")]);
}

#[test]
fn an_answer_names_the_message_or_the_reason_for_a_refusal() {
    for (lines, answer) in [
        ("n1 adds", "accepted as message n1.1"),
        ("crash n1; restart n1; n1 doubles", "n1 has crashed before, and takes no further part"),
    ] {
        assert_eq!(play(lines).last_answer(NodeId(0)).unwrap().1, answer);
    }
}

#[test]
fn ten_nodes_need_ninety_messages_by_the_formula_alone() {
    let readings = play("with n 10").measures().values;
    let reading = readings.iter().find(|own| own.id == "messages-per-broadcast").unwrap();
    assert_eq!(reading.theory, Some(90.0));
}

#[test]
fn a_run_can_wait_for_the_stored_sentence_about_holding_back() {
    let lines = format!("with mode fifo; {OVERTAKING}; until n3 holds back n2.2, which needs n2.1");
    assert_eq!(play(&lines).present(), 6);
}

#[test]
fn a_named_message_is_delivered_and_changes_no_value() {
    let figure = play("n1 broadcasts m1; until n2 delivers m1").figures().remove(1);
    assert_eq!(figure.body.describe()[1..3], ["n2: n1.1: m1 (delivered)", "n3: n1.1: m1 (not received)"]);
    assert_eq!(figure.conclusion, "Each node has the value 1.");
}

#[test]
fn a_bar_of_lamports_algorithm_names_the_silent_peers() {
    let figure = play("with mode lamport; n2 adds").figures().remove(0);
    let FigureBody::Stamped(lanes) = figure.body else { panic!("expected lanes") };
    assert_eq!(lanes.buffers[0].label, "awaits n1 and n3");
}

#[test]
fn the_inspector_shows_only_the_ordering_state_of_the_mode() {
    let run = "broadcast; with mode lamport; n2 adds; n3 doubles; step";
    expect![[r#"
        replica
        Replica (on disk)
        value: 1
        own broadcasts: 1
        Delivered (on disk)
        place | message
        Held back
        message | timestamp
        n2.1: add 10 | 1
        n3.1: double | 1
        Lamport clock
        time: 2
        Heard from
        node | highest timestamp
        n3 | 1"#]]
    .assert_eq(&inspected(run, "n2"));
    let run = "broadcast; with mode fifo; n1 adds; n1 doubles; deliver 2nd n1 -> n3 update";
    expect![[r#"
        replica
        Replica (on disk)
        value: 1
        own broadcasts: 0
        Delivered (on disk)
        place | message
        Held back
        message | waits for
        n1.2: double | n1.1"#]]
    .assert_eq(&inspected(run, "n3"));
}

#[test]
fn opposite_orders_are_not_named_as_a_second_violation_of_total_order() {
    let start = "with mode lamport, unordered on; links from n2 to n3 take 100 ms; n2 adds; links behave as usual; n3 doubles";
    for name in ["opposite delivery orders", "total order violation", "there is a total order violation"] {
        let mut session = play(&format!("{start}; until {name}"));
        assert_eq!(session.present(), 14, "{name}");
        assert_eq!(session.findings().anomalies[0].spec.title(), "opposite delivery orders");
        assert!(!session.figures()[0].conclusion.contains("does not promise"));
    }
}
