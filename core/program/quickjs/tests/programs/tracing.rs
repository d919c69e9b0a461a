//! The debugger's trace. `../labs/main.rs` checks the evidence for each wrong solution of the labs.

use super::*;
use expect_test::expect;
use playground_program::SOURCE_BYTES_MAX;
use playground_program::trace::{Origin, STEPS_MAX, Trace, TracedStep};

fn trace(source: &str, lines: &str) -> Trace {
    let session = play(source, lines);
    Trace::of(crate::catalogue(), &session.recipe(), session.present()).unwrap()
}

/// Returns the trace of the first step of a program that has `top` on line 1, and a timer handler with `body` from line 4.
fn first_step(top: &str, body: &str) -> TracedStep {
    trace(&with_handler(top, body), "step").steps.pop().unwrap()
}

#[test]
fn the_lines_that_ran_are_those_that_say_so() {
    let body = "const a = 1 // ran
        if (a === 2) // ran
          node.log('no')
        else if (a === 1) { // ran
          node.log(`yes ${ // ran
            a }`, /[{;]/, '}')
        } else {
          node.log('no');
        }
        for (const b of []) node.log(b) // ran
        switch (a) { // ran
          case 0:
            break;
          case 1:
            [node.state.x] = [{ // ran
              a,
              b() { return 1 },
            }.a];
        }
        do a; // ran
        while (false)
        const f = (value) => // ran
          value + 1, // ran
          g = () =>
            2
        try { // ran
          throw f(1) // ran
          node.log('no')
        } catch {
          return // ran
        }
        node.log('no')";
    let mut lines = first_step("", body).lines;
    lines.sort_unstable();
    assert_eq!(
        lines,
        Vec::from_iter(
            (4..).zip(body.lines()).filter(|(_, line)| line.ends_with("// ran")).map(|(number, _)| number)
        )
    );
}

#[test]
fn a_change_has_the_line_that_made_it() {
    let helper = "function next(value) { const sum = value + 1; return sum }";
    for (initial, statement) in [
        ("0", "node.state.x = next(1)"),
        ("0", "node.state.x++"),
        ("0", "node.state = { x: 1 }"),
        ("[]", "node.state.x.push(next(1))"),
        ("{ a: { b: 1 } }", "delete node.state.x.a.b"),
        ("new Set()", "node.state.x.add(1)"),
        ("new Map([[1, [2]]])", "node.state.x.get(1)[0] = 3"),
    ] {
        // The last line assigns the value that the field already has.
        let body = format!("next(0);\n{statement};\nnode.state.x = structuredClone(node.state.x)");
        let source = edited(&with_handler(helper, &body), "x: 0", &format!("x: {initial}"));
        assert_eq!(trace(&source, "step").steps[1].changes[0].line, Some(5), "{statement}");
    }
}

#[test]
fn a_field_leads_to_its_step_and_that_to_the_sender() {
    let trace = trace(FLOOD, "n1 broadcasts 7; run 1 s; crash n3");
    let (origin, change) = trace.last_change(1, 0, 99).unwrap();
    assert_eq!((origin.line, &*change.value), (Some(21), "[7]"));
    let step = trace.steps.iter().find(|own| own.step == origin.step).unwrap();
    assert_eq!(
        (step.input.as_deref(), &step.lines[..]),
        (Some("gossip {message: 7}"), &[11, 20, 21, 22][..])
    );
    assert_eq!(step.cause, Some(Origin { step: 1, node: Some(0), line: Some(22) }));
    let (crash, change) = trace.last_change(2, 0, 99).unwrap();
    assert_eq!((crash.step, crash.line, &*change.value), (trace.steps.last().unwrap().step, Some(4), "[]"));
}

#[test]
fn a_timer_leads_to_the_line_that_set_it_and_start_has_its_log() {
    let trace = trace(
        &edited(&with_handler("", ""), "start: (node) => ", "start: (node) => node.log('up') ?? "),
        "step",
    );
    assert_eq!(
        (&trace.steps[0].logs[..], &trace.steps[0].timers[..]),
        (&["up".into()][..], &["tick".into()][..])
    );
    assert_eq!(trace.steps[1].cause, Some(Origin { step: 0, node: Some(0), line: Some(2) }));
}

#[test]
fn a_handler_that_throws_has_its_lines_up_to_the_error() {
    assert_eq!(first_step("", "node.log(1)\nnull.a\nnode.log(2)").lines, [4, 5]);
}

#[test]
fn a_field_that_a_crash_resets_leads_to_the_list_of_durable_fields() {
    let source = "export default { nodes: 1, state: { kept: 0, lost: 0 },
        durable: ['kept'], requests: { put: {} },
        on: { put(node, msg) { node.state = { kept: 1, lost: 1 }; node.reply(msg) } } }";
    let changes = trace(source, "n1 put; crash n1").steps.pop().unwrap().changes;
    assert_eq!(
        Vec::from_iter(changes.iter().map(|own| (own.field, own.line, own.is_lost))),
        [(1, Some(2), true)]
    );
}

#[test]
fn a_change_of_an_added_object_or_over_several_lines_has_the_line_of_its_statement() {
    for (body, line) in [
        ("node.state.x = {}\nnode.state.x.a = new Set()\nnode.state.x.a.add(1)\nnode.log(1)", 6),
        ("const all = node.state.x = []\nall.push(1)", 5),
        ("node.state.x = Math.max(\nnode.state.x,\n5)", 4),
    ] {
        assert_eq!(first_step("", body).changes[0].line, Some(line), "{body}");
    }
}

#[test]
fn a_step_that_could_have_prevented_a_timeout_is_relevant() {
    let source = "export default { state: { suspects: false },
        start: (node) => node.id === 'n1' ? node.setTimer('check', 200) : node.setTimer('beat', 100),
        timers: { check({ state }) { state.suspects = true }, beat: (node) => node.clearTimer('beat') },
        always: { trusts: ([{ state }]) => !state.suspects } }";
    let steps = trace(source, "run 3 steps").steps;
    assert!(steps.iter().all(|own| own.is_relevant));
    assert_eq!(steps[3].timer_changes, [("clears timers.beat".into(), Some(3))]);
}

#[test]
fn only_what_happened_before_a_violation_is_relevant() {
    let source = "export default { requests: { put: {}, pass: {} }, state: { x: 0, y: 0 }, on: {
        put(node, msg) { node.state.x++; node.reply(msg) }, add({ state }) { state.x++ },
        pass(node, msg) { node.send('n1', { type: 'add' }); node.reply(msg) } },
        always: { small: ([{ state }]) => state.x < 2 } }";
    let trace = trace(source, "n3 put; n2 put; n2 pass; n2 put; n1 put; run 1 s; n1 put");
    let relevant = trace.steps.iter().filter(|own| own.step > 0 && own.is_relevant).map(|own| own.step);
    assert_eq!(Vec::from_iter(relevant), [2, 3, 5, 6]);
    expect![[r#"
        n1: x = 2 (step 6, line 2)
        n1 also has y = 0
        step 2: Put at n2. Sets x = 1
        step 3: Pass at n2
        step 5: Put at n1. Sets x = 1
        step 6: n1 receives add from n2 (sent at step 3). Sets x = 2"#]]
    .assert_eq(&trace.evidence.unwrap().lines().join("\n"));
}

#[test]
fn a_long_run_has_its_last_steps_and_a_trace_can_go_beyond_its_recipe() {
    let recipe = start(&with_handler("", "node.state.x++; node.setTimer('tick', 5)"));
    let trace = Trace::of(crate::catalogue(), &recipe, STEPS_MAX + 10).unwrap();
    let value = |step: &TracedStep| (step.step, step.changes[0].value.parse::<u64>().unwrap());
    assert!(trace.steps.iter().map(value).eq((10..=STEPS_MAX + 10).map(|step| (step, step))));
}

/// Also checks that tracing does not change a handler's result: if it did, that step's trace would contain no source lines.
#[test]
fn every_handler_of_the_built_in_systems_can_be_traced() {
    for entry in playground_quickjs::catalogue(&[]).all() {
        let recipe = entry.scenario(entry.scenarios[0].id).unwrap().session.recipe();
        let steps = Trace::of(crate::catalogue(), &recipe, recipe.length).unwrap().steps;
        let handled = Vec::from_iter(steps.iter().filter(|own| own.handler.is_some()));
        assert!(handled.len() > 3 && handled.iter().all(|own| !own.lines.is_empty()), "{}", entry.meta.slug);
    }
}

#[test]
fn a_program_of_the_largest_size_can_be_traced() {
    let helper = |index| {
        format!(
            "// Returns the sum of the values that are not negative.
function sum{index}(values) {{
  const counted = values.filter((value) => value >= 0);
  return counted.reduce((sum, value) => sum + value, {index});
}}
"
        )
    };
    let body = "node.state.x = sum0([1])";
    let room = SOURCE_BYTES_MAX - with_handler("", body).len();
    let mut top = String::new();
    for function in (0..SOURCE_BYTES_MAX).map(helper) {
        if top.len() + function.len() > room {
            break;
        }
        top += &function;
    }
    assert_eq!(first_step(&top, body).lines, [top.lines().count() as u32 + 4, 3, 4]);
}
