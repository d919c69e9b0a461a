//! Chain replication's anomalies, names, answers and examples.

use crate::{inspected, play_system};
use expect_test::expect;
use playground_core::id::NodeId;
use playground_core::view::Lens;
use playground_core::view::figure::FigureBody;

/// Update 1 is lost with s2, and update 2 is on its way to s3.
const SKIPPED: &str = "with noResend on; s1 writes 0 1; crash s2; run 700 ms; s1 writes 1 2";

#[test]
fn the_textbooks_terms_are_conditions() {
    for (lines, name, step) in [
        ("isolate s3", "reconfiguration", 8),
        ("isolate s3", "the master is wrong", 8),
        ("isolate s3", "split brain", 10),
        (SKIPPED, "a gap", 19),
        (SKIPPED, "the replicas diverge", 19),
    ] {
        assert_eq!(play_system(&format!("chain; {lines}; until {name}")).length(), step, "{name}");
    }
}

#[test]
fn answers_name_the_key_or_the_reason() {
    for (lines, server, answer) in [
        ("s3 reads 0", 3, "k0 has no value"),
        ("s1 writes 0 1; run 100 ms", 1, "the tail has k0 = 1"),
        ("s1 writes 0 1; run 100 ms; s3 reads 0", 3, "k0 = 1"),
        ("crash s3; restart s3; s3 reads 0", 3, "the server counts as failed, and may have missed updates"),
    ] {
        assert_eq!(play_system(&format!("chain; {lines}")).last_answer(NodeId(server)).unwrap().1, answer);
    }
}

#[test]
fn the_violated_assumption_says_who_has_removed_a_server() {
    let findings = play_system("chain; cut s3 | others holding messages; until s2 is tail").findings();
    let assumptions = &findings.property("update-propagation").unwrap().assumptions;
    let texts = assumptions.iter().filter_map(|own| Some(own.violation.as_ref()?.text.as_str()));
    assert_eq!(Vec::from_iter(texts), ["the master has removed s3, which is still running"]);
}

#[test]
fn an_old_value_is_stale_only_once_the_new_value_has_been_seen() {
    let anomalies = |reads: &str| {
        let run = format!("chain; with readAnywhere on; s1 writes 0 1; run 100 ms; s1 writes 0 2; {reads}");
        Vec::from_iter(play_system(&run).findings().anomalies.iter().map(|own| own.spec.id()))
    };
    assert_eq!(anomalies("s3 reads 0; s1 reads 0"), [""; 0]);
    assert_eq!(anomalies("s1 reads 0; s3 reads 0"), ["stale-read"]);
}

#[test]
fn the_figure_keeps_its_example_after_the_server_has_been_removed() {
    let mut session = play_system(&format!("chain; {SKIPPED}; until a gap; crash s3; run 700 ms"));
    assert_eq!(session.findings().example.unwrap().nodes, [NodeId(3), NodeId(1)]);
    assert_eq!(session.figures()[0].conclusion, "At step 19: s3's history is not a prefix of s1's.");
}

#[test]
fn an_update_is_pending_at_the_servers_that_it_has_yet_to_reach() {
    let FigureBody::Grid(grid) = play_system("chain; s1 writes 0 1").figures().remove(0).body else {
        panic!("no table")
    };
    assert_eq!(
        Vec::from_iter(grid.rows.iter().map(|row| row.cells[0].1.text.as_str())),
        ["k0 ← 1", "not received", "not received"]
    );
}

#[test]
fn the_conclusion_follows_a_repair() {
    for (lines, conclusion) in [
        ("crash s3", "s3 has failed, but m1 has not removed it from the chain."),
        ("crash s3; until reconfiguration", "The news of the shorter chain has yet to reach s1, s2."),
        ("crash s3; until s2 is tail", "s2 has learnt the new chain from the ping of m1."),
    ] {
        assert_eq!(play_system(&format!("chain; {lines}")).figures()[0].conclusion, conclusion);
    }
}

#[test]
fn the_inspector_shows_the_history_and_the_unacknowledged_updates() {
    let run = "chain; s1 writes 0 1; run 100 ms; s1 writes 1 2";
    expect![[r#"
        master
        Chain (on disk)
        head to tail: s1 → s2 → s3
        Latest ping
        no answer from: none"#]]
    .assert_eq(&inspected(run, "m1"));
    expect![[r#"
        head
        Chain (on disk)
        head to tail: s1 → s2 → s3
        History (on disk)
        update | key | value
        1 | k0 | 1
        2 | k1 | 2
        Sent, not yet acknowledged
        update | key | value
        2 | k1 | 2"#]]
    .assert_eq(&inspected(run, "s1"));
    expect![[r#"
        tail
        Chain (on disk)
        head to tail: s1 → s2 → s3
        History (on disk)
        update | key | value
        1 | k0 | 1"#]]
    .assert_eq(&inspected(run, "s3"));
}

#[test]
fn the_label_of_a_read_says_that_its_number_is_a_key() {
    let mut session = play_system("chain; s3 reads 0");
    let mut frame = session.frame(&Lens::BARE);
    session.illustrate(&mut frame);
    assert_eq!(frame.annotations.step_cause.as_deref(), Some("user: read key 0"));
}
