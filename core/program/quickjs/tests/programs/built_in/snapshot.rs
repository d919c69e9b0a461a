//! Chandy–Lamport snapshots: the comparison with the real states, the names and the answers.

use crate::{inspected, play_system};
use playground_core::id::NodeId;
use playground_core::view::figure::FigureBody;

const PAIR: &str = "snapshot; with n 2, trades 0";

#[test]
fn the_figures_name_the_channels_and_say_whether_the_recorded_balances_occurred() {
    for (lines, expected) in [
        (
            "p2 pays p1 20; p1 snapshots; settle",
            "The processes really had the recorded balances after step 1.",
        ),
        (
            "p1 snapshots; p1 pays p2 10; p2 pays p1 20; run at most 100 ms",
            "The processes have never had the recorded balances at the same moment.",
        ),
    ] {
        let figures = play_system(&format!("{PAIR}; {lines}")).figures();
        assert_eq!(figures[0].conclusion, "The snapshot is complete, with $20 in channel p2 → p1.");
        assert_eq!(figures[1].conclusion, expected);
    }
}

#[test]
fn a_lost_or_duplicated_transfer_is_marked() {
    for (fault, total) in [("drop", 191), ("copy", 209)] {
        let text = format!("{PAIR}; p1 pays p2 9; {fault} p1 -> p2 transfer; p1 snapshots; settle");
        let figure = play_system(&text).figures().remove(0);
        assert_eq!(figure.conclusion, format!("Wrong: the snapshot has ${total}, but there is $200."));
        let FigureBody::Stamped(lanes) = figure.body else { panic!("no lanes") };
        assert_eq!(lanes.events.iter().filter(|event| event.is_harmful).count(), 1, "{fault}");
    }
}

#[test]
fn the_textbooks_terms_are_conditions() {
    let overtaken = ", unordered on; p1 snapshots; p1 pays p2 30; deliver p1 -> p2 transfer";
    for (start, condition, step) in [
        ("; p1 snapshots", "the snapshot terminates", 3),
        (", ignoreChannels on; p2 pays p1 20; p1 snapshots", "money is missing", 3),
        (overtaken, "money is counted twice", 5),
        (overtaken, "the total is wrong", 5),
    ] {
        assert_eq!(play_system(&format!("{PAIR}{start}; until {condition}")).present(), step, "{condition}");
    }
}

#[test]
fn an_answer_says_what_was_done_or_why_not() {
    for (line, answer) in [
        ("p1 snapshots", "p1 has recorded its balance"),
        ("p1 pays p2 5", "p1 has sent $5 to p2"),
        ("p1 pays p1 5", "p1 cannot pay itself"),
        ("p1 pays p3 5", "p1 has less than $5, or there is no p3"),
    ] {
        assert_eq!(play_system(&format!("{PAIR}; {line}")).last_answer(NodeId(0)).unwrap().1, answer);
    }
}

#[test]
fn a_process_shows_what_it_records_for_each_channel() {
    let text = inspected(
        "snapshot; with n 2, trades 0; p2 pays p1 20; p1 snapshots; deliver p2 -> p1 transfer",
        "p1",
    );
    assert_eq!(
        Vec::from_iter(text.lines()),
        [
            "process",
            "Account (on disk)",
            "Balance now: $120",
            "Recorded balance: $100",
            "Transfers sent: 0",
            "Transfers received: 1",
            "Incoming channels (on disk)",
            "From | Recording | Recorded",
            "p2 | until marker | $20"
        ]
    );
}

#[test]
fn real_balances_do_not_excuse_missing_money() {
    let text = format!("{PAIR}, ignoreChannels on; p2 pays p1 20; p1 snapshots; settle");
    assert_eq!(
        play_system(&text).figures()[1].conclusion,
        "The processes really had the recorded balances after step 1, but with $20 in transit."
    );
}

#[test]
fn the_same_sum_in_another_channel_is_not_the_recorded_state() {
    let figure = play_system("snapshot; run 35 ms; p2 snapshots; run at most 60 ms").figures().remove(1);
    assert_eq!(
        figure.conclusion,
        "The processes really had the recorded balances after step 7, but with other transfers in transit."
    );
    assert_eq!(figure.body.describe()[3].split(';').next(), Some("in transit: step 7 $5"));
}

#[test]
fn a_transfer_that_is_lost_after_the_cut_has_no_arrow() {
    let text = format!("{PAIR}; p1 snapshots; p1 pays p2 5; drop p1 -> p2 transfer");
    let lines = play_system(&text).figures()[0].body.describe();
    assert_eq!(Vec::from_iter(lines.iter().filter(|line| line.contains("$5"))), ["p1 95: $5 lost"]);
}

#[test]
fn a_lost_marker_ends_the_snapshot() {
    assert_eq!(
        play_system("snapshot; p1 snapshots; drop p1 -> p2 marker").figures()[0].conclusion,
        "The marker from p1 to p2 is lost, so the snapshot cannot complete."
    );
}
