//! `quorum check --lab`, and `quorum lesson check` on a lab.

use crate::support::{Folder, quorum, run_line};
use expect_test::expect;
use playground_course::lesson::{Lab, check};
use playground_service::check::Verdict;
use playground_service::lab::{Tester, Undecided};
use serde_json::Value;
use std::io::{BufRead, BufReader};
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::thread;

const EXAMPLE: &str = include_str!("../../../docs/examples/lab-maximum.md");
/// Statements that use most of a call's instructions, and of its built-in work.
pub(crate) const BURNS: [&str; 2] = [
    "for (let i = 0; i < 400000; i++);",
    "const text = 'a'.repeat(1e6); for (let i = 0; i < 18; i++) text.indexOf('b');",
];

/// Returns the example with few runs, and with the same numbers of lines.
pub(crate) fn lesson() -> String {
    EXAMPLE.replace("latency: 0 ms", "runs: 4").replace("hint: Who sends a lost message again?", "runs: 12")
}

pub(crate) fn lab() -> Lab {
    check(playground_quickjs::catalogue(&[]), &lesson(), &mut |_| ()).lesson.unwrap().lab.unwrap()
}

pub(crate) fn solution() -> String {
    lab().solution.unwrap()
}

/// Returns a program that passes each bid on only once.
pub(crate) fn sends_once() -> String {
    solution().replace("node.reply(msg)", "node.reply(msg), gossip(node)").replace("node.setTimer", "//")
}

/// Returns a correct program that runs a statement every millisecond, and never repeats a call.
pub(crate) fn busy(statement: &str) -> String {
    solution()
        .replace("1000);", &format!("1); node.state.ticks++; {statement}"))
        .replace("best: 0", "best: 0, ticks: 0")
}

/// Returns the sentence of each stage, given by its lines, under the example's spec and a further one.
fn sentences(name: &str, spec: &str, stages: &[&str], program: &str) -> String {
    let start = EXAMPLE.split("```stage").next().unwrap();
    let stages = stages
        .iter()
        .enumerate()
        .map(|(title, lines)| format!("```stage\ntitle: {title}\nruns: 2\n{lines}\n```\n"));
    let folder = Folder::new(name);
    folder.write(
        "a.md",
        format!("{start}```js spec\nexport default {{ {spec} }};\n```\n{}", String::from_iter(stages)),
    );
    folder.write("a.js", program);
    let (status, out, errors) = folder.run("check a.js --lab a.md");
    assert_eq!((status, &*errors), (1, ""), "{out}");
    let result: Value = serde_json::from_str(&out).unwrap();
    result["stages"]
        .as_array()
        .unwrap()
        .iter()
        .map(|own| format!("{}\n", own["sentence"].as_str().unwrap()))
        .collect()
}

#[test]
fn each_run_begins_with_the_script() {
    let stages = ["n1 bids 99", "cut n1 | others\nn1 bids 99\nrun 1 s\ncrash n1", "restart n1"];
    expect![[r#"
        Passed 2 runs. Random runs are no proof.
        Failed: “liveness” is violated at step 39: after the run has settled, n1 has 0, and the greatest bid is 99.
        Failed: the test's line “restart n1” cannot be played: this can't be done: n1 is not crashed.
    "#]].assert_eq(&sentences("lab-script", "", &stages, &solution()));
}

#[test]
fn messages_are_counted_under_a_steady_load() {
    let stages = ["rate: 10\nmessages: 3", "rate: 10\nmessages: 2"];
    expect![[r#"
        Passed 2 runs. Random runs are no proof.
        Failed: the nodes send 52 messages for 23 requests: 2.3 for each, and the limit is 2. The run is shown up to step 94, where they have sent more than 46.
    "#]]
    .assert_eq(&sentences("lab-messages", "", &stages, &sends_once()));
}

#[test]
fn a_reply_must_come_within_the_latency() {
    let program = solution()
        .replace("node.reply(msg)", "node.send(node.peers[0], { type: 'relay', msg })")
        .replace("on: {", "on: { relay(node, { msg }) { node.reply(msg); },");
    expect![[r#"
        Passed 2 runs. Random runs are no proof.
        Failed: “latency” is violated at step 9: n2 does not answer “bid” within 5 ms.
    "#]]
    .assert_eq(&sentences("lab-latency", "", &["latency: 50 ms", "latency: 5 ms"], &program));
}

#[test]
fn the_model_check_finds_what_the_runs_do_not() {
    let spec = "always: { 'all are up': (nodes) => nodes.every(({ up }) => up) }";
    expect![[r#"
        Passed 2 runs, and a model check of 1 state. That is no proof.
        Failed: “all are up” is violated at step 1: the check “all are up” returns false.
    "#]]
    .assert_eq(&sentences("lab-explore", spec, &["explore: crashes 0", "explore: crashes 1"], &sends_once()));
}

#[test]
fn the_time_limit_acts_within_a_run_and_blames_nobody() {
    let folder = Folder::new("lab-time-limit");
    folder.write("a.md", lesson().replace("runs: 4", "settle: 60 s"));
    folder.write("a.js", busy(BURNS[0]).replace("on: {", "settleMs: 60000, on: {"));
    let sentences = ["", "--lab a.md --work-limit 1000000"].map(|options| {
        let (status, out, _) = folder.run(&format!("check a.js --time-limit 200ms {options}"));
        let result: Value = serde_json::from_str(&out).unwrap();
        format!("{status} {} {}\n", result["partial"], result["sentence"])
    });
    expect![[r#"
        1 "time-limit" "Inconclusive: no run fails, but the test was stopped after 0 runs."
        1 "time-limit" "Passed 0 of 2 stages, for 0 of 3 points. Not tested: 2 stages."
    "#]]
    .assert_eq(&sentences.concat());
}

#[test]
fn a_stop_at_any_call_gives_no_verdict_or_the_shortest_failure_so_far() {
    let Lab { starter, mut stages, .. } = lab();
    stages[0].script = "isolate n3\nheal".into();
    let tester = Tester::new(playground_quickjs::catalogue(&[]));
    let shortest = tester.test(&starter, &stages[0]);
    let first = Tester { shortens: false, ..tester.clone() }.test(&starter, &stages[0]);
    assert!(first != shortest && first.as_ref().unwrap().verdict == Verdict::Failed);
    let results = (0..1_000).map(|calls_max| {
        let calls = AtomicU32::new(0);
        // The watchdog calls `should_stop` on this thread, at times that depend on the machine, so its calls are not counted.
        let watchdog = thread::current().id();
        let should_stop =
            Arc::new(move || thread::current().id() != watchdog && calls.fetch_add(1, Relaxed) >= calls_max);
        Tester { should_stop, ..tester.clone() }.test(&starter, &stages[0])
    });
    let mut results = results.skip_while(|result| *result == Err(Undecided::Stopped));
    assert_eq!(results.next(), Some(first));
    assert_eq!(results.find(|result| result.is_err() || *result == shortest), Some(shortest.clone()));
}

#[test]
fn a_stage_is_printed_while_the_next_is_still_running() {
    let folder = Folder::new("lab-streamed");
    folder.write("a.md", lesson().replace("runs: 12", "runs: 10000\nnodes: 25\nsettle: 600 s"));
    folder.write("a.js", solution());
    let mut command = quorum(["check", "a.js", "--lab", "a.md", "--summary"]);
    let mut child = command.current_dir(folder.path("")).stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap);
    let verdict = lines.nth(1);
    child.kill().unwrap();
    child.wait().unwrap();
    assert_eq!(verdict.unwrap(), "Passed 4 runs. Random runs are no proof.");
    assert_eq!(String::from_iter(lines), "");
}

#[test]
fn lesson_check_runs_the_starter_and_the_solution() {
    let edits = [
        ("", ""),
        ("      node.reply(msg);", "      node.reply(msg;"),
        ("  state: { best: 0 },", ""),
        ("const wrong =", "const wrong"),
        ("eventually:", "eventualy:"),
        ("${wrong.id}", "${wrogn.id}"),
        ("runs: 4", "n1 bdis 3"),
        ("runs: 4", "restart n1"),
        ("js spec", "js example"),
        ("return !wrong", "return true"),
        ("function gossip(node)", "function gossip(node"),
        ("msg.amount", "amount"),
    ];
    let reports = edits.map(|(old, new)| {
        let (status, out, _) = run_line("lesson check - --summary", &lesson().replacen(old, new, 1));
        format!("{status} {}", out.split_once('\n').unwrap().1)
    });
    expect![[r#"
        0   The lab has 2 stages, for 3 points. Its solution was tested.
        1 -:11:1: error: the starter does not load: Unexpected token ';'
        1 -:17:1: error: the starter does not load with this spec: “state” needs “best: 0”, which the tests read
        1 -:24:1: error: the starter does not load with this spec: missing initializer for variable, at “const wrong nodes.find(({ state }) => state.best !== best);” in the spec
        1 -:17:1: error: the starter does not load with this spec: a program has no key “eventualy” (did you mean “eventually”?)
        1 -:25:1: error: a property fails: wrogn is not defined, at “return !wrong || `${wrogn.id} has ${wrong.state.best}, and the greatest bid is $” in the spec
        1 -:33:4: error: wanted what to do: bids, now, crashes, restarts, not “bdis” (did you mean “bids”?)
        1 -:31:1: error: the solution does not pass this stage. Failed: the test's line “restart n1” cannot be played: this can't be done: n1 is not crashed
        1 -:31:1: error: this stage checks nothing: give it a “workload:”, or a spec before it
        -:38:1: error: this stage checks nothing: give it a “workload:”, or a spec before it
        0 -:31:1: warning: the unchanged starter passes this stage
        -:38:1: warning: the unchanged starter passes this stage
          The lab has 2 stages, for 3 points. Its solution was tested.
        1 -:59:1: error: the solution does not load: Unexpected token '{'
        1 -:31:1: error: the solution does not pass this stage. Error at step 2: n2, line 53: on.bid fails: amount is not defined
        -:38:1: error: the solution does not pass this stage. Error at step 2: n2, line 53: on.bid fails: amount is not defined
    "#]].assert_eq(&reports.concat());
}

#[test]
fn a_failed_stage_shows_its_evidence_and_its_hints_only_on_request() {
    let folder = Folder::new("lab-hints");
    folder.write("a.md", EXAMPLE);
    folder.write("a.js", lab().starter);
    for (option, has_hint) in [("", false), (" --hints", true)] {
        let (_, out, _) = folder.run(&format!("check a.js --lab a.md --stage 2 --summary{option}"));
        assert!(out.contains("What the property read:"), "{out}");
        assert_eq!(out.contains("Who sends a lost message again?"), has_hint, "{out}");
    }
}

#[test]
fn mutants_are_listed_with_their_lines_in_the_lesson() {
    let (status, out, _) = run_line("lesson check - --mutants --longer 0 --json", &lesson());
    let report: Value = serde_json::from_str(&out).unwrap();
    let mutants = report[0]["mutation"]["mutants"].as_array().unwrap();
    let least = mutants.iter().find(|own| own["change"] == "“Math.max” becomes “Math.min”").unwrap();
    let line = lesson().lines().nth(least["line"].as_u64().unwrap() as usize - 1).map(String::from);
    assert_eq!((status, line.unwrap().contains("Math.max"), &least["result"]), (0, true, &"caught".into()));
    let (status, _, errors) = run_line("lesson check - --longer 2", &lesson());
    assert_eq!((status, errors.trim()), (2, "lesson check wants --mutants"));
}
