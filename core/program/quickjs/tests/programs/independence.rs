//! A result depends only on its input, and not on the programs and runs that came before it in the process.

use crate::{catalogue, failure, inspector_text, load, play, play_system, start, test_from};
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::{Lens, MarkKind, Weight};
use playground_service::lab::Tester;
use std::process::Command;
use std::thread;

/// Each step has 20 new citations, a new mark, 192 new labels and 32 new lists of phases.
const FILLER: &str = "const range = (length) => Array.from({ length }, (_, index) => index);
export default {
  nodes: 1,
  state: { count: 0 },
  start: (node) => node.setTimer('tick', 1),
  timers: {
    tick(node) {
      const count = ++node.state.count;
      for (const index of range(19)) node.why('counts', `source ${count}.${index}`, 'routine');
      node.why('decides', `source ${count}`, { decided: `mark ${count}` });
      node.setTimer('tick', 1);
    },
  },
  show: {
    inspect: ({ state }) => ({
      panels: range(3).map((panel) => ({
        title: `panel ${panel}`,
        facts: Object.fromEntries(range(64).map((index) => [`label ${state.count}.${panel}.${index}`, 1])),
      })),
    }),
    phases: ([{ state }]) =>
      range(32).map((index) => ({ title: `track ${index}`, names: [`phase ${state.count}.${index}`], current: `phase ${state.count}.${index}` })),
  },
};";
const FILLER_STEPS: u64 = 60;

/// A wrong solution of `lab-maximum.md`: it never repeats a bid. Its routine steps influence where a test injects faults.
const FORGETFUL: &str = "export default {
  requests: { bid: { amount: 99 } },
  state: { best: 0 },
  start: (node) => node.setTimer('beat', 40),
  timers: { beat(node) { node.why('waits', 'lecture 5', 'routine'); node.setTimer('beat', 40) } },
  on: {
    bid(node, msg) {
      node.why('hears a bid', 'lecture 5', msg.amount > node.state.best ? { event: 'raise' } : 'routine');
      node.state.best = Math.max(node.state.best, msg.amount);
      if (msg.src === 'client') { node.broadcast({ type: 'bid', amount: msg.amount }); node.reply(msg) }
    },
  },
  eventually: { agreement: (nodes) => nodes.every(({ state }) => state.best === nodes[0].state.best) },
};";

/// Plays [`FILLER`] and looks at every step. Returns the run at its last step.
fn fill() -> Session {
    let mut session = play(FILLER, &format!("run {FILLER_STEPS} steps"));
    for step in 0..=FILLER_STEPS {
        session.seek(step);
        inspector_text(&mut session, "n1");
    }
    session.steps(1..FILLER_STEPS + 1);
    session.diagram_excerpt(0, u64::MAX);
    session
}

/// Returns everything that is shown of a built-in system's run at its last step.
fn shown(run: &str, node: &str) -> String {
    let mut session = play_system(run);
    let mut frame = session.frame(&Lens::default());
    let pictures = (session.illustrate(&mut frame), session.diagram_excerpt(0, u64::MAX));
    let (steps, marks) = (session.steps(1..frame.step + 1), session.marks().to_vec());
    format!("{:?}", (inspector_text(&mut session, node), frame, pictures, steps, marks))
}

/// Does a job, and returns its result as one line.
fn result_of(job: &str) -> String {
    match job {
        "fill" => fill().present().to_string(),
        "lab" => {
            let markdown = include_str!("../../../../../docs/examples/lab-maximum.md");
            let lesson = playground_course::lesson::check(catalogue(), markdown, &mut |_| ()).lesson.unwrap();
            let tester = Tester { shortens: false, ..Tester::new(catalogue()) };
            let result = tester.test(FORGETFUL, &lesson.lab.unwrap().stages[1]).unwrap();
            assert!(result.failure.is_some(), "{}", result.sentence);
            format!("{result:?}")
        }
        "test" => format!("{:?}", test_from(start(FORGETFUL), 10)),
        "chain" => shown("chain; s1 writes 0 1; run 200 ms", "s1"),
        "snapshot" => shown("snapshot; p1 snapshots; run 200 ms", "p1"),
        _ => panic!("there is no job {job}"),
    }
}

/// The test starts itself again for each order of jobs, because only a new process has nothing left from earlier work.
#[test]
fn a_result_is_the_same_alone_in_any_order_and_after_a_program_that_fills_every_table() {
    const JOBS_VARIABLE: &str = "INDEPENDENCE_JOBS";
    if let Ok(jobs) = std::env::var(JOBS_VARIABLE) {
        return jobs.split(' ').for_each(|job| println!("\nresult of {job}: {}", result_of(job)));
    }
    let results = |jobs: &str| {
        let mut command = Command::new(std::env::current_exe().unwrap());
        command.args(["independence::a_result_is_the_same_alone", "--nocapture"]).env(JOBS_VARIABLE, jobs);
        let output = command.output().unwrap();
        assert!(output.status.success(), "{jobs}: {}", String::from_utf8_lossy(&output.stderr));
        let printed = String::from_utf8(output.stdout).unwrap();
        let lines = Vec::from_iter(
            printed.lines().filter_map(|line| line.strip_prefix("result of ")).map(String::from),
        );
        assert_eq!(lines.len(), jobs.split(' ').count(), "{jobs}");
        lines
    };
    let alone = ["fill", "lab", "test", "chain", "snapshot"].map(results).concat();
    for jobs in ["fill lab test chain snapshot", "snapshot chain test lab lab test chain"] {
        for result in results(jobs) {
            assert!(alone.contains(&result), "in the order “{jobs}”, this differs: {result}");
        }
    }
}

#[test]
fn a_program_keeps_its_citations_marks_labels_and_phases_however_many_it_has() {
    let mut session = fill();
    let whys = session.steps(FILLER_STEPS..FILLER_STEPS + 1).remove(0).whys;
    assert_eq!((&*whys[0].section, whys[0].weight), ("source 60.0", Weight::Background));
    assert_eq!((&*whys[19].section, whys[19].weight), ("source 60", Weight::TurningPoint));
    let label = session.marks().last().unwrap().label.clone().unwrap();
    assert_eq!((label.shape, &*label.name), (MarkKind::Decided, "mark 60"));
    assert_eq!(inspector_text(&mut session, "n1").lines().last(), Some("label 60.2.63: 1"));
    let bands = session.diagram_excerpt(0, u64::MAX).phases;
    assert!(bands.iter().any(|band| band.phase == "phase 59.31"));
}

/// Returns the failure of `lines` without its step. The run gets a new thread, and so a new interpreter and an empty cache.
fn failure_in_new_thread(source: &str, lines: &str) -> String {
    let text = thread::scope(|scope| scope.spawn(|| failure(&play(source, lines))).join().unwrap());
    text.split_once(": ").map_or(text.clone(), |(_, witness)| witness.into())
}

#[test]
fn an_endless_loop_is_stopped_at_the_same_line_whatever_ran_before() {
    let branches = "if (turn < 0) break;\n".repeat(12);
    let source = format!(
        "export default {{ nodes: 1, requests: {{ count: {{ to: 99 }}, spin: {{}} }}, on: {{
           count(node, msg) {{ for (let turn = 0; turn < msg.to; turn++); }},
           spin() {{ for (let turn = 0; ; turn++) {{\n{branches} }} }} }} }}"
    );
    let alone = failure_in_new_thread(&source, "n1 spins");
    assert!(alone.contains("A loop may be endless"), "{alone}");
    for count in 1..4 {
        assert_eq!(failure_in_new_thread(&source, &format!("n1 counts {count}; n1 spins")), alone);
    }
}

#[test]
fn the_garbage_of_earlier_calls_and_programs_does_not_count_towards_a_call() {
    // Only the cycle collector frees the first text, and it is not due before the second text is allocated.
    let source = "export default { nodes: 1, requests: { waste: {}, use: {} }, on: {
        waste(node, msg) { const cycle = [{ text: 'a'.repeat(5e7) }]; cycle.push(cycle, {}); node.reply(msg) },
        use(node, msg) { 'a'.repeat(4e7); node.reply(msg) } } }";
    assert_eq!(failure_in_new_thread(source, "n1 wastes; n1 uses"), "");
    play(source, "n1 wastes");
    assert_eq!(failure(&play(&format!("{source} // Another program."), "n1 uses")), "");
}

#[test]
fn a_property_cannot_leave_a_value_on_the_getters_that_all_calls_share() {
    let source = "export default { nodes: 1, requests: { ask: {} }, on: { ask: (node, msg) => node.reply(msg) }, always: {
        stores: (nodes, { calls }) => calls.every((call) =>
          !Reflect.set(Object.getOwnPropertyDescriptor(Object.getPrototypeOf(call), 'repliedAtMs').get, 'seen', 1)) } }";
    assert_eq!(failure(&play(source, "n1 asks")), "");
}

/// The checks of a built-in program share their data, also from step to step. Each check of a user's program has its own copy.
#[test]
fn a_built_in_program_has_the_findings_of_a_users_copy() {
    let finding_steps = |entry: &Entry, id| {
        let mut session = entry.scenario(id).unwrap().session;
        session.seek(session.length());
        let findings = session.findings();
        let failures = findings.properties.iter().map(|own| Some(own.failure.as_ref()?.step));
        let anomalies = findings.anomalies.iter().map(|own| (own.first.step, own.latest.step));
        (Vec::from_iter(failures), Vec::from_iter(anomalies))
    };
    for built_in in playground_quickjs::catalogue(&[]).all() {
        let path = format!("{}/../systems/{}.js", env!("CARGO_MANIFEST_DIR"), built_in.meta.slug);
        let copy = load(&std::fs::read_to_string(&path).unwrap()).unwrap().entry;
        for id in built_in.scenarios.iter().map(|own| own.id) {
            assert_eq!(finding_steps(built_in, id), finding_steps(&copy, id), "{path}: {id}");
        }
    }
}
