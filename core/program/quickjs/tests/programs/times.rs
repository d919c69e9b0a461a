//! True time in properties, and faults of clocks in tests.

use super::*;
use all_systems::explore;
use expect_test::expect;
use playground_core::explore::Bounds;

/// A single-node program that replies after 30 ms. Its property fails on purpose, to report the request time, reply time and current time.
const SLOW: &str = "export default { nodes: 1, timed: true, requests: { ask: {} },
  on: { ask: (node, request) => node.setTimer('reply', 30, { request }) },
  timers: { reply: (node, { request }) => node.reply(request) },
  always: { quick: (nodes, { calls: [call], nowMs }) => !call?.reply || `${call.requestedAtMs} ${call.repliedAtMs} ${nowMs}` } }";

#[test]
fn a_timed_property_sees_true_times_whatever_the_clocks_say() {
    let session = play(SLOW, "run 1.5 ms; clock of n1 jumps 5 s; n1 ask; run 1 s");
    assert!(failure(&session).ends_with(": 1.5 31.5 31.5"), "{}", failure(&session));
}

#[test]
fn reading_a_time_without_the_key_is_an_error() {
    let untimed = edited(SLOW, "timed: true,", "");
    let errors = [&untimed, &edited(&untimed, ", nowMs }", " }")]
        .map(|source| failure(&play(source, "n1 ask; run 1 s")));
    expect![[r#"
        no-errors at 0: line 4: a property fails: this property gets no nowMs: there are params, calls with “requests” or “calls”, nowMs with “timed”, and memory except in “eventually”
        no-errors at 2: line 4: a property fails: calls have times only with “timed: true”"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn the_model_checker_proves_nothing_about_a_timed_program() {
    for is_timed in [false, true] {
        let source = edited(&with_handler("", ""), "nodes: 1,", &format!("nodes: 1, timed: {is_timed},"));
        let mut search = explore(&start(&source), Bounds::default()).unwrap();
        search.run(1_000);
        assert_eq!(search.omissions().clocks, is_timed);
    }
}

#[test]
fn a_test_with_faults_of_clocks_fails_a_program_that_trusts_its_clock() {
    let source = "export default { faults: [], state: { last: 0, wentBack: false }, start: (node) => node.setTimer('tick', 500),
        timers: { tick(node) { node.state = { last: node.now(), wentBack: node.now() < node.state.last }; node.setTimer('tick', 500) } },
        always: { monotonic: (nodes) => nodes.every(({ state }) => !state.wentBack) } }";
    assert_eq!(test(source).failure, None);
    assert!(test(&edited(source, "[]", "['clock']")).failure.unwrap().text(catalogue()).contains("clock of"));
}
