//! The function `show.inspect`.

use crate::{inspector_text, load, play, start};
use all_systems::tell;

const PANELS: &str = "{ role: 'shard', panels: [
    { title: 'Lock', facts: { waiting: node.up, holder: node.state.holder, hidden: undefined, at: `${node.id}, step ${run.step}` } },
    { title: 'Unused', facts: {} },
    { title: 'Values', durable: true, columns: ['key', 'value'], rows: [['7', node.state.x]] } ] }";

/// Returns a program whose `show.inspect` returns the expression `result`, which begins in line 1.
fn program(result: &str) -> String {
    format!(
        "export default {{ show: {{ inspect: (node, run) => ({result}) }},
        nodes: 2, state: {{ x: 0, holder: null }}, durable: ['x'], requests: {{ lock: {{}} }},
        on: {{ lock(node) {{ node.state.x++; node.state.holder = 'n1' }} }} }}"
    )
}

fn inspect(result: &str, lines: &str) -> String {
    inspector_text(&mut play(&program(result), lines), "n2")
}

#[test]
fn panels_replace_the_fields_and_keep_the_order_of_their_facts() {
    assert_eq!(
        inspect(PANELS, "n1 locks"),
        "shard\nLock\nwaiting: yes\nholder: none\nat: n2, step 1\nValues (on disk)\nkey | value\n7 | 0"
    );
}

#[test]
fn a_crashed_node_shows_only_its_durable_panels() {
    assert_eq!(inspect(PANELS, "n2 locks; crash n2"), "crashed\nValues (on disk)\nkey | value\n7 | 1");
}

#[test]
fn the_function_sees_the_current_step_after_a_seek() {
    let result =
        "{ panels: [{ title: 'Step', facts: { before: run.current.before.x, after: node.state.x } }] }";
    let mut session = play(&program(result), "n2 locks; n2 locks");
    for step in [2, 1, 2] {
        session.seek(step);
        assert_eq!(
            inspector_text(&mut session, "n2"),
            format!("running\nStep\nbefore: {}\nafter: {step}", step - 1)
        );
    }
}

#[test]
fn show_prints_the_panels_while_conditions_read_the_fields() {
    let slug = start(&program(PANELS)).protocol;
    let told = tell(&format!("protocol {slug}\nn2 locks\nuntil x of n2 is 1\nshow n2")).unwrap();
    let shown = Vec::from_iter(told.lines().skip_while(|line| *line != "show n2").skip(1));
    assert_eq!(
        shown,
        ["> shard", "> Lock: waiting yes, holder n1, at n2, step 1", "> Values (key value): 7 1"]
    );
}

#[test]
fn a_long_table_is_cut() {
    let result =
        "{ panels: [{ title: 'T', columns: ['a'], rows: Array.from({ length: 203 }, (_, row) => [row]) }] }";
    assert!(inspect(result, "n1 locks").ends_with("\n199\nand 3 more"));
}

#[test]
fn an_error_is_shown_above_the_raw_fields() {
    assert_eq!(
        inspect("node.state.y", "n1 locks"),
        "running\nThe inspector has an error\nerror: line 1: show.inspect fails: there is no field “y” under “state”\n\
         Durable fields (on disk)\nx: 0\nFields\nholder: null"
    );
}

#[test]
fn a_malformed_panel_is_named_with_what_it_needs() {
    for (panels, error) in [
        ("{ facts: {} }", "[0].title” needs a string"),
        ("{ title: 'T' }", "[0]” needs either “facts”, or “columns” and “rows”"),
        ("{ title: 'T', facts: [1] }", "[0].facts” needs an object with at most 64 keys"),
        ("{ title: 'T', facts: { a: [] } }", "[0].facts.a” needs a string, a number, a boolean or null"),
        ("{ title: 'T', rows: [] }", "[0].columns” needs at least one name"),
        (
            "{ title: 'T', columns: ['a'], rows: [[]] }",
            "[0].rows[0]” needs a list with one value for each column",
        ),
        ("{ title: 'T', facts: {} }, { title: 'T', facts: {} }", "[1]” needs a title of its own"),
        ("...Array(13).fill(null)", "” needs a list of at most 12 items"),
    ] {
        let text = inspect(&format!("{{ panels: [{panels}] }}"), "n1 locks");
        assert_eq!(text.lines().nth(2).unwrap(), format!("error: “show.inspect.panels{error}"));
    }
}

#[test]
fn inspect_must_be_a_function() {
    let error = load("export default { show: { inspect: [] } }").err().unwrap();
    assert_eq!(error.text, "“show” needs a function under inspect");
}
