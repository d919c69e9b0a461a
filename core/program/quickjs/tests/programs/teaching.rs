//! The keys that make a program teaching material.

use crate::{failure, load, play, with_handler};
use expect_test::expect;

fn program(keys: &str) -> String {
    format!("export default {{ on: {{ ping() {{}} }}, always: {{ safe: () => true }},\n{keys} }}")
}

#[test]
fn a_wrong_declaration_is_refused_with_its_place() {
    let errors = [
        "about: { sumary: '' }",
        "about: { sources: [{ title: 'x', url: 'javascript:1' }] }",
        "params: { k: { default: 2, min: 3 } }",
        "params: { k: { title: 'K' } }",
        "params: { n: { max: 33 } }",
        "params: { k: { breaks: 'sound' } }",
        "scenarios: { a: { title: 'A' } }",
        "scenarios: { a: { run: '', params: { n: 0 } } }",
        "assumes: { a: {} }",
        "assumes: { a: { never: ['fire'] } }",
        "assumes: { a: { never: ['loss'], properties: ['no-errors'] } }",
        "measures: { a: { value: 1 } }",
        "measures: { a: { value() {}, formula: 'n' } }",
        "fifo: 'yes'",
        "figure: {}",
        "show: { steps: 401 }",
        "show: { headlineOf: 's' }",
        "about: { properties: { sound: 'It is.' } }",
        "about: { properties: { safe: '' } }",
        "numbers: [5, 7]",
        "numbers: [5, 7, 5]",
        "only: { sound: { n: [3] } }",
        "only: { safe: { m: [3] } }",
        "only: { safe: { n: 3 } }",
        "params: { k: { breaks: 'safe', params: { n: 0 } } }",
    ]
    .map(|keys| load(&program(keys)).err().expect(keys).to_string());
    expect![[r#"
        line 2: “about” has no key “sumary”: wanted one of group, question, without, summary, sources, simplifications, keywords, basics, properties, conditions, names, titles, citations (did you mean “summary”?)
        line 2: “about.sources[0].url” needs an address that begins with https://
        line 2: “params.k.min” needs a whole number from 0 to 2
        line 2: “params.k.default” needs a whole number, a boolean or a list of at least one word
        line 2: “params.n.max” needs a whole number from 3 to 32
        line 2: “params” names the property “sound”, which is not among [safe]
        line 2: “scenarios.a.run” needs a string
        line 2: “scenarios.a.params” needs valid values: parameter “n” can't be “0”: wanted a whole number from 1 to 32
        line 2: “assumes.a” needs “never” or “holds”
        line 2: “assumes.a.never[0]” needs one of crash, loss, duplication, clock, drift, loss from a running node, early timer
        line 2: “assumes” names the property “no-errors”, which is not among [safe]
        line 2: measures.a.value must be a function
        line 2: “measures.a” needs both “formula” and “theory”, or neither
        line 2: “fifo” needs true or false
        line 2: figure must be a function
        line 2: “show” needs at most 400 steps
        line 2: “show” needs a prefix of “nodes” under headlineOf
        line 2: “about” needs a property “sound” under “always” or “sometimes”
        line 2: “about.properties.safe” needs a sentence
        line 2: “numbers” needs a different number for each of the 3 nodes “n”
        line 2: “numbers” needs a different number for each of the 3 nodes “n”
        line 2: “only” needs the name of a property, an assumption or an anomaly, not “sound”
        line 2: “only.safe” has no key “m”: wanted one of n
        line 2: “only.safe.n” needs a list of at most 1000 items
        line 2: “params.k.params” needs valid values: parameter “n” can't be “0”: wanted a whole number from 1 to 32"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn a_wrong_figure_says_what_is_wrong() {
    let errors = [
        "for (;;);",
        "return 1",
        "return { grid: {}, ring: {} }",
        "return { grid: { columns: ['a'], rows: [{ cells: [{}, {}] }] } }",
        "return { ring: { arcs: [{ at: 1 }] } }",
        "return { ring: { items: [{ at: NaN }] } }",
        "return { ring: { items: Array(401).fill({ at: 0 }) } }",
        "return { trees: [{ tone: 5 }] }",
        "return { trees: [{ children: [{ children: [{ children: [] }] }] }] }",
        "return { lanes: { rows: ['a'], events: [{ row: 'b' }] } }",
        "return { lanes: { rows: ['a'], events: [{ row: 'a' }], messages: [{ sent: 1 }] } }",
        "return { lanes: { rows: ['a', 'b'], cut: [0] } }",
        "return { graph: { columns: ['a'] } }",
        "return { graph: { columns: ['a'], rows: ['b'], nodes: [{ column: 1, row: 0 }] } }",
        "return { graph: { nodes: [{ id: 1, at: 0 }, { id: 1, at: 0.5 }] } }",
        "return { graph: { nodes: [{ id: 1, at: 0 }], edges: [{ from: 1, to: 2 }] } }",
        "return { graph: { nodes: [{ id: 1, at: 0 }], edges: [{ from: 1, to: 1 }] } }",
        "return { intervals: { rows: [{ bars: [{ fromMs: 5, toMs: 4 }] }] } }",
        "return { intervals: { rows: [{ marks: [{ atMs: 'now' }] }] } }",
        "return { intervals: { rows: [{ faultsOf: 's1' }] } }",
    ]
    .map(|body| play(&program(&format!("figure() {{ {body} }}")), "").figures().remove(0).conclusion);
    expect![[r#"
        line 2: it takes more than a million branches and calls. A loop may be endless
        “figure” needs an object
        “figure” needs exactly one of grid, ring, trees, lanes, graph and intervals
        “figure.grid.rows[0].cells” needs a list of at most 1 items
        “figure.ring.arcs[0].at” needs a number from 0 to below 1
        the result.ring.items[0].at is NaN: wanted plain data, which is null, a boolean, a finite number, a string, an array, an object, a Set or a Map
        “figure.ring.items” needs a list of at most 400 items
        “figure.trees[0].tone” needs a whole number from 0 to 4
        “figure.trees[0].children[0].children[0]” has no key “children”: wanted one of text, note, look, tone
        “figure.lanes.events[0].row” needs one of a
        “figure.lanes.messages[0].sent” needs a whole number from 0 to 0
        “figure.lanes.cut” needs a number for each row
        “figure.graph” needs both “columns” and “rows”, or neither
        “figure.graph.nodes[0].column” needs a whole number from 0 to 0
        “figure.graph.nodes[1].id” needs a value that no other node has
        “figure.graph.edges[0].to” needs the id of a node
        “figure.graph.edges[0]” needs two different nodes
        “figure.intervals.rows[0].bars[0].toMs” needs a time that is not before “fromMs”
        “figure.intervals.rows[0].marks[0].atMs” needs a time in milliseconds
        “figure.intervals.rows[0].faultsOf” needs one of n1, n2, n3"#]].assert_eq(&errors.join("\n"));
}

#[test]
fn a_wrong_measure_says_what_is_wrong() {
    let source = program("measures: { a: { value: () => -1 } }");
    let measure = play(&source, "").measures().values.remove(0);
    assert_eq!(
        (measure.value, &*measure.text),
        (None, "“value” returns -1: wanted null, or a number from 0 to 10¹².")
    );
}

#[test]
fn a_reason_is_the_steps_first_sentence() {
    let session = play(&with_handler("", "node.why('votes {me}', '§5', 'key')"), "step");
    let frame = session.frame(&playground_core::view::Lens::default());
    let why = &frame.last.as_ref().unwrap().whys[0];
    assert_eq!(
        format!("{} {} {:?}", why.sentence.plain(), why.section, why.weight),
        "n1 votes {me} §5 TurningPoint"
    );
    expect![[r#"no-errors at 1: n1, line 4: timers.tick fails: there is no weight "big": wanted one of ordinary, key, routine"#]].assert_eq(&failure(&play(&with_handler("", "node.why('votes', '§5', 'big')"), "step")));
}

#[test]
fn a_property_has_its_sentence_or_else_its_name() {
    for (keys, text) in [("", "safe"), ("about: { properties: { safe: 'All is well.' } }", "All is well.")] {
        assert_eq!(play(&program(keys), "").findings().property("safe").unwrap().text, text);
    }
}

#[test]
fn a_messages_summary_has_one_short_part_for_each_field() {
    let body = "const long = Array(9).fill(1); node.send('n1', { type: 'ping', a: [1, 2], b: [], c: long, d: { long } })";
    let frame = play(&with_handler("", body), "step").frame(&playground_core::view::Lens::default());
    assert_eq!(frame.flights[0].summary, "a [1,2], c [9 items], d {…}");
}

const IN_ORDER: &str =
    "always: { ordered: (nodes) => nodes[0].state.got.every((own, index) => own === index) }";

fn sender(keys: &str) -> String {
    format!(
        "export default {{ state: {{ got: [] }}, {IN_ORDER}, {keys},
        start: (node) => node.id === 'n2' && node.setTimer('go', 1),
        timers: {{ go(node) {{ for (let i = 0; i < 9; i++) node.send('n1', {{ type: 'item', i }}) }} }},
        on: {{ item: (node, msg) => node.state.got.push(msg.i) }} }}"
    )
}

#[test]
fn fifo_links_keep_order_whatever_their_latency() {
    for (fifo, holds) in
        [("true", true), ("false", false), ("({ n }) => n === 3", true), ("({ n }) => n === 4", false)]
    {
        let session = play(&sender(&format!("fifo: {fifo}")), "links take 1 to 90 ms; run 1 s");
        assert_eq!(failure(&session).is_empty(), holds, "{fifo}");
    }
}

#[test]
fn under_a_spec_a_program_cannot_assume_anything() {
    let own = sender(
        "fifo: true, assumes: { nothing: { holds: () => false } }, params: { n: { max: 3 }, k: { breaks: 'other' } }",
    );
    let source = format!("{own}\n//# spec\nexport default {{ nodes: 5, state: {{ got: [] }}, {IN_ORDER} }}");
    let findings = play(&source, "run 1 s").findings();
    assert_eq!(findings.property("ordered").unwrap().standing(), playground_core::view::Standing::Broken);
}

/// Returns the guards of the first two explanations of a handler with this body.
fn guards(body: &str) -> [Vec<String>; 2] {
    let frame = play(&with_handler("", body), "step").frame(&playground_core::view::Lens::default());
    let whys = &frame.last.as_ref().unwrap().whys;
    [0, 1].map(|index: usize| {
        let all = whys.get(index).into_iter().flat_map(|why| &why.guards);
        all.map(|guard| format!("{}: {}", guard.holds, guard.text)).collect()
    })
}

#[test]
fn a_check_is_listed_under_the_next_reason_or_else_the_last() {
    let body = "node.check('a', true); node.why('votes'); node.check('b', false); node.why('waits'); node.check(['c', 'no c'], false)";
    assert_eq!(guards(body), [vec!["true: a"], vec!["false: b", "false: no c"]]);
    assert_eq!(guards("node.check('a', true); node.why('votes')"), [vec!["true: a"], vec![]]);
}

#[test]
fn a_skipped_check_passes_and_says_so_if_it_fails() {
    let body = "node.check('b', node.check(['a', 'no a'], false, true), true)";
    assert_eq!(guards(body)[0], ["false: no a; the node acts anyway", "true: b"]);
}

#[test]
fn a_step_keeps_twenty_checks() {
    assert_eq!(guards("for (let i = 0; i < 30; i++) node.check('a', true)")[0].len(), 20);
}

#[test]
fn a_check_refuses_wrong_arguments() {
    for (body, expected) in [
        ("node.check(true, 'a')", "wanted a text or a pair of texts first"),
        ("node.check('a')", "whether “a” holds, not a value of type undefined"),
        ("node.check('a', true, 'off')", "whether “a” is skipped, not a value of type string"),
    ] {
        let error = failure(&play(&with_handler("", body), "step"));
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_labelled_title_names_the_message_as_the_pictures_do() {
    let keys = "start(node) { if (node.id === 'n1') node.send('n2', { type: 'ping' }) }, show: { label: () => 'has data' }";
    let title = play(&program(keys), "run 500 ms").labelled_title(1).unwrap();
    assert_eq!(title.plain(), "n2 receives “has data” from n1");
}
