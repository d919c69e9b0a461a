//! The two generals: the second run, the deadline, the names and the formulas.

use crate::{inspected, play_system};
use playground_core::session::Session;
use playground_core::view::figure::{Figure, FigureBody};

fn play(lines: &str) -> Session {
    play_system(&format!("two-generals; {lines}"))
}

/// Describes a diagram without its highlight. The lines are sorted, because concurrent events may come in any order.
fn drawing(figure: &Figure) -> Vec<String> {
    let mut lines = figure.body.describe();
    lines.retain(|line| !line.contains("in both runs"));
    lines.sort();
    lines
}

#[test]
fn playing_the_second_run_gives_its_diagram_and_the_same_row_for_one_general() {
    for (first, second, observer, conclusion) in [
        (
            "until step 3; drop g1 -> g2 ack",
            "step",
            "g1",
            "In the second run, message 3 arrives. Both attack.",
        ),
        (
            "with k 6",
            "with k 6; until step 6; drop g2 -> g1 ack",
            "g2",
            "In the second run, message 6 is lost. g2 attacks alone.",
        ),
        (
            "step; drop g1 -> g2 order",
            "until step 2; drop g2 -> g1 ack",
            "g1",
            "In the second run, message 1 arrives, but its acknowledgement is lost. Neither attacks.",
        ),
        (
            "with strategy repeat",
            "with strategy repeat; cut g1 | g2",
            "g1",
            "In the second run, messages 1, 2 and 3 of g1 are lost. g1 attacks alone.",
        ),
        (
            "with strategy repeat, order none",
            "with strategy repeat; cut g1 | g2",
            "g2",
            "In the second run, g1 has the order, and g2 hears nothing. g1 attacks alone.",
        ),
        (
            "with strategy random; until 90 ms; cut g1 | g2",
            "with strategy random; until 55 ms; drop g1 -> g2 level; until 90 ms; cut g1 | g2",
            "g1",
            "In the second run, g1’s message of round 2 is lost too. g1 attacks alone.",
        ),
    ] {
        let drawn = play(&format!("{first}; run 1 s")).figures();
        let played = play(&format!("{second}; run 1 s")).figures();
        assert_eq!(drawn[1].title, format!("A second run, which {observer} cannot tell from the first"));
        assert_eq!(drawn[1].conclusion, conclusion);
        assert_eq!(drawing(&drawn[1]), drawing(&played[0]), "{first}");
        let row = |figure: &Figure| {
            Vec::from_iter(drawing(figure).into_iter().filter(|line| line.starts_with(observer)))
        };
        assert_eq!(row(&drawn[0]), row(&played[0]), "{first}");
    }
}

#[test]
fn no_second_run_is_claimed_after_a_crash() {
    let figures = play("step; step; crash g1; restart g1; run 1 s").figures();
    assert_eq!(figures[1].title, "No second run is drawn");
    assert_eq!(
        figures[0].conclusion,
        "g1 lost its state in a crash. The problem assumes that no general crashes."
    );
}

#[test]
fn both_decisions_are_on_one_deadline_after_the_last_arrival() {
    let FigureBody::Stamped(lanes) = play("run 1 s").figures().remove(0).body else {
        panic!("expected lanes")
    };
    assert_eq!(lanes.columns, [0, 1, 2, 3, 4, 4]);
    assert_eq!(lanes.lines, [(4, "deadline".to_owned())]);
    assert_eq!(lanes.highlights, [(0, "sees the same in both runs, so it attacks in both".to_owned())]);
}

#[test]
fn the_violated_assumption_names_the_lost_or_late_message() {
    for (lines, step, text) in [
        ("with strategy random; links lose 30 %; run 1 s", 12, "a message from g2 to g1 was lost"),
        ("step; delay g1 -> g2 order by 1 s; run 200 ms", 4, "g2 had to decide without message 1 from g1"),
    ] {
        let findings = play(lines).findings();
        let assumptions = &findings.property("agreement").unwrap().assumptions;
        let violation = assumptions.iter().find_map(|own| own.violation.as_ref()).unwrap();
        assert_eq!((violation.step, violation.text.as_str()), (step, text));
    }
}

#[test]
fn each_outcome_has_names() {
    for (lines, step) in [
        ("until step 3; drop g1 -> g2 ack; until g1 attacks alone", 6),
        ("until step 3; drop g1 -> g2 ack; until a general attacks alone", 6),
        ("with k 2; until step 2; drop g2 -> g1 ack; until only g2 attacks", 5),
        ("until both attack", 6),
        ("until the generals agree", 6),
        ("step; drop g1 -> g2 order; until the attack is called off", 4),
    ] {
        assert_eq!(play(lines).present(), step, "{lines}");
    }
}

#[test]
fn waiting_without_an_order_abandons_no_attack() {
    assert!(play("with strategy random, order none; cut g1 | g2; run 1 s").findings().anomalies.is_empty());
}

#[test]
fn seventeen_messengers_bring_the_risk_below_one_percent() {
    let readings = play("with strategy repeat, k 17; links lose 75 %; step").measures().values;
    let theory = |id: &str| readings.iter().find(|own| own.id == id).unwrap().theory;
    assert_eq!(["disagreement", "joint-attack"].map(theory), [Some(0.007517), Some(0.992483)]);
}

#[test]
fn the_hundredth_message_is_still_unconfirmed() {
    assert_eq!(
        play("with k 100; run 6 s").figures()[1].conclusion,
        "In the second run, message 100 is lost. g2 attacks alone."
    );
}

#[test]
fn the_opening_shows_the_planned_copies() {
    let FigureBody::Stamped(lanes) = play("with strategy repeat").figures().remove(0).body else {
        panic!("expected lanes")
    };
    assert_eq!(lanes.columns, [0, 1, 2]);
}

#[test]
fn the_title_explains_only_notation_that_is_drawn() {
    assert_eq!(play("with order none; run 1 s").figures()[0].title, "This run");
    assert_eq!(play("until step 2").figures()[0].title, "This run. K₂ reads “g2 knows”");
}

#[test]
fn the_last_message_gets_no_answer() {
    assert_eq!(
        play("until step 4").steps(4..5)[0].whys[0].sentence.plain(),
        "g2 has message 3, and sends no answer"
    );
}

#[test]
fn a_general_shows_what_it_would_decide_and_why() {
    let text = inspected("two-generals; until step 3", "g2");
    assert_eq!(
        Vec::from_iter(text.lines()),
        [
            "undecided",
            "Knowledge",
            "Knows of an order: yes",
            "Messages needed: 2",
            "Sent: message 2",
            "Received: message 1",
            "If nothing more arrives",
            "Attacks: no",
            "Because: it lacks a message meant for it"
        ]
    );
}
