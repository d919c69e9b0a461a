//! A property or an anomaly can name its nodes and data, which the figure gets as `run.example`.

use crate::{failure, play};

/// Returns a program in which n1 counts its steps in `x`, and whose figure has `run.example` as its title.
fn counting(checks: &str) -> String {
    format!(
        "export default {{ nodes: 3, state: {{ x: 0 }}, on: {{ ping() {{}} }},
         start(node) {{ if (node.id === 'n1') node.setTimer('tick', 5) }},
         timers: {{ tick(node) {{ if (++node.state.x < 3) node.setTimer('tick', 5) }} }},
         figure: (_, run) => ({{ title: JSON.stringify(run.example), ring: {{}} }}), {checks} }}"
    )
}

/// Returns a program whose property returns `result` from step 2 on.
fn failing_with(result: &str) -> String {
    counting(&format!("always: {{ 'x is small': ([{{ state: {{ x }} }}]) => x < 2 || ({result}) }}"))
}

fn example_at(source: &str, step: u64) -> String {
    let mut session = play(source, "step; step; step");
    session.seek(step);
    session.figures().remove(0).title
}

#[test]
fn the_example_stays_as_it_was_when_the_property_failed() {
    let source = failing_with("{ text: `n1 has ${x}`, nodes: ['n3', 'n2', 'n3'], data: [x] }");
    let example = r#"{"name":"x is small","isAnomaly":false,"step":2,"text":"n1 has 2","nodes":["n3","n2"],"data":[2]}"#;
    assert_eq!([1, 2, 3].map(|step| example_at(&source, step)), ["null", example, example]);
}

#[test]
fn the_nodes_are_by_default_the_names_in_the_text() {
    let example =
        r#"{"name":"x is small","isAnomaly":false,"step":2,"text":"n2 has 1.n3","nodes":["n2"],"data":null}"#;
    for result in ["'n2 has 1.n3'", "{ text: 'n2 has 1.n3' }"] {
        assert_eq!(example_at(&failing_with(result), 3), example);
    }
}

#[test]
fn nodes_and_data_are_not_part_of_the_fingerprint() {
    let fingerprint = |result| play(&failing_with(result), "step; step; step").fingerprint();
    assert_eq!(fingerprint("'wrong'"), fingerprint("{ text: 'wrong', nodes: ['n2'], data: x }"));
}

#[test]
fn a_harmful_anomaly_is_the_example_while_it_is_detected() {
    let source = counting(
        "anomalies: { 'stale-read': { note: 'Allowed.',
         detect: ([n1]) => n1.state.x === 2 && { text: 'old', nodes: ['n2'], data: 7 } } }",
    );
    let example = r#"{"name":"stale-read","isAnomaly":true,"step":2,"text":"old","nodes":["n2"],"data":7}"#;
    assert_eq!([2, 3].map(|step| example_at(&source, step)), [example, "null"]);
}

#[test]
fn a_cycle_of_transactions_gives_its_nodes_and_names() {
    let source = failing_with(
        "{ isolation: 'serializable', transactions: [
         { name: 'A', node: 'n3', outcome: 'committed', steps: [['r', 'x', null], ['w', 'y', 1]] },
         { name: 'B', node: 'n2', outcome: 'committed', steps: [['r', 'y', null], ['w', 'x', 2]] }] }",
    );
    let example = example_at(&source, 2);
    assert!(example.ends_with(r#""nodes":["n3","n2"],"data":{"transactions":["A","B"]}}"#), "{example}");
}

#[test]
fn a_malformed_witness_is_an_error_that_names_its_place() {
    for (result, place) in [
        ("{ text: 'a', nodes: ['n9'] }", "result.nodes"),
        ("{ text: 'a', node: 'n1' }", "has no key “node”"),
        ("{ text: 'a', data: 'a'.repeat(5000) }", "result.data"),
    ] {
        let error = failure(&play(&failing_with(result), "step; step"));
        assert!(error.contains(place), "{error}");
    }
}
