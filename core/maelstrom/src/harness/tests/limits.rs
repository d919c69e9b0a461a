//! Heavy runs, floods and slow machines.

use super::cluster::{Node, acknowledge, initialised, node_error, options, print, run, run_within, verdict};
use super::nodes::{proxy, set, silent};
use crate::harness::limits::Limits;
use crate::harness::{Harness, Input, MS, Options, S};
use expect_test::expect;
use playground_recording::{Ending, Workload};
use serde_json::{Value, json};

/// Sends to all peers on each tick and on each message.
fn storm(node: &mut Node, _: &str, _: &Value) {
    node.send_to_peers(&json!({ "type": "storm" }));
}

#[test]
fn truncated_bodies_change_only_the_recording() {
    let options = options(Workload::Broadcast, 3, &[]);
    let whole = run(options.clone(), set("messages", true));
    let truncated =
        run_within(Limits { body_bytes: 10_000, ..Limits::DEFAULT }, options, set("messages", true));
    assert_eq!(truncated.operations, whole.operations);
    assert_eq!(verdict(&truncated), verdict(&whole));
    assert_eq!(whole.warnings, [""; 0]);
    expect![[r#"{"type":"read_ok","in_reply_to":76}"#]]
        .assert_eq(&truncated.messages.iter().rfind(|message| message.is_truncated).unwrap().body);
    expect![
        "From 2.854 s on, the recording has only the type and ids of some messages. They were sent whole."
    ]
    .assert_eq(&truncated.warnings.join("\n"));
}

#[test]
fn the_last_lines_of_standard_error_survive_the_budget_and_the_exit() {
    let limits = Limits { log_bytes: 200, ..Limits::DEFAULT };
    let mut harness = Harness::with_limits(options(Workload::Echo, 2, &[]), limits);
    for number in 0..1_000 {
        harness.handle(number, Input::Stderr { node: 1, line: &number.to_string() });
    }
    harness.handle(S, Input::Failed { node: 0, sentence: "n0 exited." });
    harness.handle(S, Input::Stderr { node: 0, line: &"€".repeat(1_000) });
    let recording = harness.finish(S);
    let kept = (0..2).chain(800..1_000).map(|number| number.to_string()).chain(["€".repeat(667) + "…"]);
    assert_eq!(Vec::from_iter(recording.logs.iter().map(|line| &*line.text)), Vec::from_iter(kept));
    assert_eq!(node_error(&recording), "n0 exited.");
    expect![
        "The recording omits 798 lines of standard error. It has each node's first lines and its last 200."
    ]
    .assert_eq(&recording.warnings.join("\n"));
}

#[test]
fn a_node_that_prints_in_a_loop_floods_and_one_that_gossips_does_not() {
    let limits = Limits { excess_messages: 100, ..Limits::DEFAULT };
    let options = options(Workload::Broadcast, 3, &[]);
    assert_eq!(run_within(limits, options.clone(), set("messages", true)).ending, Ending::Completed);
    let mut harness = Harness::with_limits(options, limits);
    for _ in 0..1_000 {
        print(&mut harness, S, 1, r#"{"src":"n1","dest":"n0","body":{}}"#);
    }
    expect!["n1 flooded the network: by 1 s it had sent 101 messages, far more than it had received."]
        .assert_eq(node_error(&harness.finish(S)));
}

#[test]
fn nodes_that_answer_each_other_for_ever_flood() {
    let within = |limits| run_within(limits, Options { rate: 0.0, ..options(Workload::Echo, 3, &[]) }, storm);
    expect!["n1 flooded the network: by 0.6 s it had sent 3,591 messages, and over 1 MB were waiting for delivery."].assert_eq(node_error(&within(Limits { pending_bytes: 1_000_000, ..Limits::DEFAULT })));
    expect!["n1 flooded the network: by 0.57 s it had sent 333 messages, for 0 operations."]
        .assert_eq(node_error(&within(Limits { records: 1_000, ..Limits::DEFAULT })));
}

#[test]
fn a_run_that_is_too_long_stops_without_blaming_a_node() {
    let limits = [
        Limits { records: 100, ..Limits::DEFAULT },
        Limits { history_bytes: 0, ..Limits::DEFAULT },
        Limits { stored_bytes: 0, ..Limits::DEFAULT },
    ];
    let warnings = limits.map(|limits| {
        let recording = run_within(limits, options(Workload::LinKv, 1, &[]), proxy("lin-kv"));
        assert_eq!(recording.ending, Ending::Interrupted);
        recording.warnings.join("\n")
    });
    expect![[r#"
        The test stopped at its limit of 100 events. Lower --time-limit or --rate.
        The test stopped at its limit of 0 MB of operations. Lower --time-limit or --rate.
        The test stopped at its limit of 0 MB in its services. Lower --time-limit or --rate."#]]
    .assert_eq(&warnings.join("\n"));
}

#[test]
fn a_missed_rate_is_reported_with_its_cause() {
    let options = options(Workload::Echo, 1, &[]);
    expect!["The test reached 0.2 of 20 operations a second, because all clients were waiting for their nodes, and requests timed out."].assert_eq(&run(options.clone(), silent).warnings.join("\n"));
    let mut harness = initialised(Options { concurrency: 100, ..options });
    (1..=10).for_each(|second| harness.handle(second * S, Input::Timeout));
    expect!["The test reached 2.9 of 20 operations a second, because the machine was too busy."]
        .assert_eq(&harness.finish(10 * S).warnings.join("\n"));
}

#[test]
fn waits_before_and_after_the_network_count_as_distortion() {
    let warnings = |late_us| {
        let mut harness = initialised(Options { rate: 0.0, ..options(Workload::Echo, 2, &[]) });
        let line = r#"{"src":"n0","dest":"n1","body":{}}"#;
        harness.handle(S, Input::Stdout { node: 0, line, read_us: S - late_us });
        harness.handle(S + 10 * MS + late_us, Input::Timeout);
        harness.finish(2 * S).warnings.join("\n")
    };
    assert_eq!(warnings(5 * MS), "");
    expect!["The machine distorted the latencies: it delayed 1 of 1 messages by more than 10 ms, and one by 12 ms."].assert_eq(&warnings(6 * MS));
}

#[test]
fn a_wait_for_a_core_extends_the_start_and_is_named() {
    let starved = |seconds, waited_us| {
        let mut harness = Harness::new(options(Workload::Echo, 1, &[]));
        (1..=seconds).for_each(|second| harness.handle(second * S, Input::Starved { node: 0, waited_us }));
        acknowledge(&mut harness, seconds * S, 0, 0, "init");
        harness.finish(seconds * S)
    };
    let late = starved(20, 900 * MS);
    assert_eq!(late.ending, Ending::Interrupted);
    expect!["The start was delayed: n0 waited 18 s for a core, because the machine is too busy. Stop other programs, or lower --node-count."].assert_eq(&late.warnings.join("\n"));
    expect!["n0 did not answer “init” in time. It waited 54 s for a core, because the machine is too busy. Stop other programs, or lower --node-count."].assert_eq(node_error(&starved(60, 900 * MS)));
    expect!["n0 did not answer “init” within 10 s. It must print “init_ok” with “in_reply_to”, end the line, and flush its output."].assert_eq(node_error(&starved(11, MS)));
}

#[test]
fn late_lines_late_timers_and_waits_for_a_core_are_recorded() {
    let mut harness = initialised(Options { rate: 0.0, ..options(Workload::Broadcast, 2, &[]) });
    (0..2).for_each(|node| acknowledge(&mut harness, 0, node, 2 + node, "topology"));
    let line = r#"{"src":"n0","dest":"n1","body":{}}"#;
    harness.handle(S, Input::Stdout { node: 0, line, read_us: 900 * MS });
    harness.handle(2 * S, Input::Timeout);
    harness.handle(3 * S, Input::Starved { node: 1, waited_us: 200 * MS });
    assert_eq!(
        harness.finish(3 * S).delays.periods(),
        [(900 * MS, S), (1_010 * MS, 2 * S), (2_800 * MS, 3 * S)]
    );
}

#[test]
fn more_clients_are_advised_only_if_the_nodes_reply() {
    let warning = |has_reply| {
        let mut pace = crate::harness::timing::Pace::new(20.0, 0);
        pace.block(0);
        if has_reply {
            pace.unblock(2 * S);
        }
        pace.stop(3 * S, 2).unwrap()
    };
    assert!(warning(true).ends_with("raise --concurrency."));
    assert!(warning(false).ends_with("still waiting for a reply at its end."));
}
