//! What a program or a spec can require beyond a workload.

use crate::{Check, ELECTION, FLOOD, Request, Task, catalogue, edited, failure, load, play, start, test};
use expect_test::expect;
use playground_program::spec;

/// Returns the failure of each run, on a line of its own.
fn failures(source: &str, runs: &[&str]) -> String {
    String::from_iter(runs.iter().map(|lines| format!("{lines} => [{}]\n", failure(&play(source, lines)))))
}

fn under(source: &str, keys: &str) -> String {
    spec::apply(source, &spec::marked(&format!("export default {{ {keys} }}")))
}

#[test]
fn a_property_remembers_across_a_crash() {
    let source = under(
        FLOOD,
        "workload: 'broadcast', state: { messages: [] }, always: { grows: ([{ state }], { memory }) =>
            (memory.count ?? 0) <= (memory.count = state.messages.length) }",
    );
    expect![[r#"
        crash n1 => []
        n1 broadcasts 1; crash n1 => [grows at 2: the check “grows” returns false]
    "#]]
    .assert_eq(&failures(&source, &["crash n1", "n1 broadcasts 1; crash n1"]));
}

#[test]
fn an_eventual_property_is_due_even_if_no_node_acts() {
    let source = under(
        FLOOD,
        "requests: { broadcast: { message: ['a', 'b'] } }, state: { messages: [] }, tolerates: 1, eventually: {
            spreads: (nodes, { calls }) => nodes.every((own) => !own.up || own.state.messages.length === calls.length) || JSON.stringify(calls) }",
    );
    let runs = ["", "; heal", "; crash n2; heal", "; crash n1; crash n2; heal"]
        .map(|end| format!("cut n1 | others; n1 broadcasts b; run 1 s{end}"));
    expect![[r#"
        cut n1 | others; n1 broadcasts b; run 1 s => []
        cut n1 | others; n1 broadcasts b; run 1 s; heal => [liveness at 6: after the run has settled, [{"node":"n1","request":{"message":"b","msg_id":1,"type":"broadcast"},"reply":{"type":"broadcast_ok","in_reply_to":1},"lost":false}]]
        cut n1 | others; n1 broadcasts b; run 1 s; crash n2; heal => [liveness at 7: after the run has settled, [{"node":"n1","request":{"message":"b","msg_id":1,"type":"broadcast"},"reply":{"type":"broadcast_ok","in_reply_to":1},"lost":false}]]
        cut n1 | others; n1 broadcasts b; run 1 s; crash n1; crash n2; heal => []
    "#]].assert_eq(&failures(&source, &runs.each_ref().map(String::as_str)));
}

#[test]
fn a_request_has_its_deadline_unless_its_node_crashes() {
    let source = "export default { requests: { ask: { ms: 99 } }, replyMs: 50, state: { open: null },
        on: { ask: (node, msg) => msg.ms ? node.setTimer('t', (node.state.open = msg).ms) : node.reply(msg, { type: 'error' }) },
        timers: { t: (node) => node.reply(node.state.open) } }";
    let runs = ["n1 asks 50; run 1 s", "n1 asks 51; run 1 s", "n1 asks 51; crash n1; run 1 s", "n1 asks 0"];
    expect![[r#"
        n1 asks 50; run 1 s => []
        n1 asks 51; run 1 s => [latency at 2: n1 does not answer “ask” within 50 ms]
        n1 asks 51; crash n1; run 1 s => []
        n1 asks 0 => [latency at 1: n1 refuses “ask”: {"type":"error","in_reply_to":1}]
    "#]]
    .assert_eq(&failures(source, &runs));
}

#[test]
fn a_test_leaves_the_tolerated_nodes_crashed() {
    let sentences = [1, 2].map(|count| {
        let goal = "eventually: { led: (nodes) => nodes.some(({ state }) => state.role === 'leader') || 'nobody leads' }";
        test(&edited(ELECTION, "  on: {", &format!("tolerates: {count}, {goal}, on: {{"))).sentence
    });
    expect![[r#"
        Passed 200 runs. Random runs are no proof.
        Failed: “liveness” is violated at step 115: after the run has settled, nobody leads."#]]
    .assert_eq(&sentences.join("\n"));
}

#[test]
fn a_program_cannot_make_its_spec_easier() {
    let easy = edited(FLOOD, "  on: {", "nodes: 1, faults: [], settleMs: 1e9, on: {");
    for source in [easy.clone(), under(&easy, "nodes: 1").replace('\n', "\r\n"), easy + "//# spec"] {
        assert_eq!(test(&under(&source, "workload: 'broadcast'")).sentence, test(FLOOD).sentence);
    }
}

#[test]
fn a_mistake_in_a_spec_has_no_line_of_the_program() {
    let errors =
        ["state: { term: 0 }", "on: {}", "nodes: x", "nodes: (", "settle: 1", "eventualy: { a() {} }"].map(
            |keys| {
                load(&under(FLOOD, keys)).err().map(|error| format!("{:.90}\n", error.to_string())).unwrap()
            },
        );
    let hidden = under(FLOOD, "always: { a: ([{ state }]) => !state.messages }");
    expect![[r#"
        line 4: “state” needs “term: 0”, which the tests read
        a spec has no handlers, at “export default { on: {} }” in the spec
        x is not defined, at “export default { nodes: x }” in the spec
        unexpected token in expression: '}', at “export default { nodes: ( }” in the spec
        a program has no key “settle” (did you mean “settleMs”?)
        a program has no key “eventualy” (did you mean “eventually”?)
        no-errors at 0: a property fails: there is no field “messages” under “state”, at “export default { always: { a: ([{ state }]) => !state.messages } }” in the spec"#]].assert_eq(&(errors.concat() + &failure(&play(&hidden, ""))));
}

#[test]
fn a_test_without_a_number_of_runs_plays_more_if_they_are_short() {
    let sentences = ["", "node.setTimer('tick', 8)"].map(|tick| {
        let source = format!(
            "export default {{ nodes: 1, faults: [], start: tick, timers: {{ tick }}, settleMs: 10000, always: {{ fine: () => true }} }};
            function tick(node) {{ {tick} }}"
        );
        let mut check = Check::start(catalogue(), Request { start: start(&source), runs: None, faults: None }).unwrap();
        check.advance_until(|_| false);
        check.report().sentence
    });
    expect![[r#"
        Passed 14,949 runs. Random runs are no proof.
        Passed 200 runs. Random runs are no proof."#]]
    .assert_eq(&sentences.join("\n"));
}
