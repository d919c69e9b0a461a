//! Gives the same questions to `quorum`, the npm package and the page, and requires the same verdicts.

use crate::npm_package::node;
use crate::steps::{at_step, click_text, history_tab, ready};
use anyhow::{Context, Result, bail, ensure};
use playground_tests::{Page, Visit};
use serde_json::{Value, json};
use std::env;
use std::io::Write;
use std::process::{Command, Output, Stdio};

/// Raft with three servers and no clients, at step 0.
const RAFT: &str = "v1.BHJhZnQCAW4DB2NsaWVudHMAAQAA898";
/// Paxos with a proposer that ignores accepted values.
const BROKEN_PAXOS: &str = "v1.BXBheG9zAwFuAQhsZWFybmVycwAUdHdpbi1pZ25vcmUtYWNjZXB0ZWQBAQAAeJQ";
/// The bully election with two nodes. An early timeout elects both, which violates an assumption.
const BULLY: &str = "v1.D2xlYWRlci1lbGVjdGlvbgIBbgIJYWxnb3JpdGhtAQEAAPFF";
/// Gossip in which a node picks 4 of 7 others, in one of 840 ways.
const WIDE_GOSSIP: &str = "v1.Bmdvc3NpcAIBbggGZmFub3V0BAEAAKQe";
/// Asynchronous replication loses an acknowledged write.
const LOST_WRITE: &str = "primary-backup/ok-and-lost";
/// The next timer of this failure detector breaks a property, because time has passed.
const LATE_TIMER: &str = "failure-detector/twin-never-longer@122";

/// Each question, its verdict, and words that the answer must contain.
const QUESTIONS: [(Question, &str, &str); 22] = {
    use Question::{Explore, Find, History, Likelihood, Open, Shorten};
    const UNSAFE: &str = "election-safety has failed";
    [
        (Explore { run: BROKEN_PAXOS, timers: 2 }, "counterexample", "Counterexample"),
        (Explore { run: RAFT, timers: 1 }, "exhausted", "every state within these bounds was checked"),
        (Explore { run: RAFT, timers: 0 }, "inconclusive", "no proof: no event can happen"),
        (Explore { run: BULLY, timers: 2 }, "inconclusive", "no proof: the states after the discarded paths"),
        (Explore { run: WIDE_GOSSIP, timers: 1 }, "inconclusive", "no proof: a node has more random choices"),
        (Explore { run: LATE_TIMER, timers: 1 }, "inconclusive", "no proof: this system reads clocks"),
        (History { read: Some(1) }, "linearizable", "Linearizable"),
        (History { read: Some(2) }, "not-linearizable", "read → 2"),
        (History { read: None }, "nothing-to-check", "could be wrong"),
        (Find { condition: "there is a leader", states: 5_000 }, "found", ""),
        (Find { condition: UNSAFE, states: 5_000 }, "impossible", "0 crashes, 0 operations and 1 timeout"),
        (Find { condition: UNSAFE, states: 0 }, "not-found", "only random runs were tried"),
        (
            Shorten(LOST_WRITE),
            "shortened",
            "with mode async, ship-ms 300 until 114.039 ms c1 puts x 7 until 342.659 ms crash n1",
        ),
        (Shorten(RAFT), "refused", ""),
        (Likelihood(LOST_WRITE), "39", ""),
        // This run has 120 steps.
        (Open("v1.BHJhZnQAAQB4XqU@94!"), "94", ""),
        (Open("v1.BHJhZnQAAQB4XqU%4094"), "94", ""),
        (Open("v1.BHJhZnQAAQB4XqU@999"), "120", ""),
        (Open("raft%2Ffigure-8%4030"), "30", ""),
        (Open("?step=x#raft/figure-8@30"), "30", ""),
        (Open("?step=5&step=9#raft/figure-8@30"), "9", ""),
        (Open("?step=%35#raft/figure-8"), "5", ""),
    ]
};

#[derive(Debug, Clone, Copy)]
enum Question {
    /// Model-checks a run with this many timeouts, and no faults, operations or random runs.
    Explore { run: &'static str, timers: u8 },
    /// Checks a register's history: a write of 1, and then perhaps a read of this value.
    History { read: Option<u8> },
    /// Looks for a condition in [`RAFT`] with one timeout, one random run, and no faults or operations.
    Find { condition: &'static str, states: u32 },
    /// Shortens a run to the first thing that goes wrong in it.
    Shorten(&'static str),
    /// Measures when that became likely. The verdict is the step of the steepest rise.
    Likelihood(&'static str),
    /// Opens an address. The verdict is its step.
    Open(&'static str),
}

/// What a front end answered.
struct Answer {
    /// The verdict, by its name in the npm package.
    verdict: String,
    /// What a reader is told.
    text: String,
}

impl Answer {
    fn require(self, question: Question, verdict: &str, words: &str) {
        assert_eq!(self.verdict, verdict, "{question:?}: {}", self.text);
        let text = self.text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains(words), "{question:?}: wanted “{words}” in: {text}");
    }
}

#[test]
#[ignore = "needs the built quorum command: cargo xtask test"]
fn quorum_gives_the_verdicts() -> Result<()> {
    for (question, verdict, words) in QUESTIONS {
        ask_quorum(question).with_context(|| format!("{question:?}"))?.require(question, verdict, words);
    }
    Ok(())
}

#[test]
#[ignore = "needs Node.js and the npm tarball: cargo xtask test"]
fn the_npm_package_gives_the_verdicts() -> Result<()> {
    for (question, verdict, words) in QUESTIONS {
        ask_npm(question).with_context(|| format!("{question:?}"))?.require(question, verdict, words);
    }
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_page_gives_the_verdicts() {
    for (question, verdict, words) in QUESTIONS {
        let address = match question {
            Question::Explore { run, .. }
            | Question::Shorten(run)
            | Question::Likelihood(run)
            | Question::Open(run) => run,
            Question::History { .. } | Question::Find { .. } => RAFT,
        };
        // A tour plays by itself, and does not show the step.
        let has_tour = address.ends_with('!');
        let visit = if has_tour { Visit::wide().manual_clock() } else { Visit::wide() };
        let suffix = if address.contains('#') { address.into() } else { format!("#{address}") };
        visit.still().run("same-verdicts", &suffix, |page| {
            ready(page)?;
            if has_tour {
                click_text(page, ".tour button", "Explore freely")?;
            }
            let answer = match question {
                Question::Explore { timers, .. } => explore_on_page(page, timers)?,
                Question::History { read } => check_on_page(page, &history(read))?,
                Question::Find { condition, states } => find_on_page(page, condition, states)?,
                Question::Shorten(_) => shorten_on_page(page)?,
                Question::Likelihood(_) => likelihood_on_page(page)?,
                Question::Open(_) => return at_step(page, verdict.parse()?),
            };
            answer.require(question, verdict, words);
            Ok(())
        });
    }
}

fn history(read: Option<u8>) -> String {
    let read = read.map(|value| format!("1 :invoke :read nil\n1 :ok :read {value}\n"));
    format!("0 :invoke :write 1\n0 :ok :write 1\n{}", read.unwrap_or_default())
}

/// Takes the verdict from the JSON of `quorum`, and the text from its summary.
fn ask_quorum(question: Question) -> Result<Answer> {
    let (line, condition, input) = match question {
        Question::Explore { run, timers } => (format!("explore {run} --timers {timers}"), None, None),
        Question::History { read } => ("linearizable - --model register".into(), None, Some(history(read))),
        Question::Find { condition, states } => {
            let bounds =
                format!("--faults 0 --operations 0 --timers 1 --random-runs 1 --max-states {states}");
            (format!("find {RAFT} {bounds} --until"), Some(condition), None)
        }
        Question::Shorten(run) => (format!("shorten {run}"), None, None),
        Question::Likelihood(run) => (format!("likelihood {run}"), None, None),
        Question::Open(address) => (format!("explore {address} --max-states 1"), None, None),
    };
    let run = |format| quorum(line.split(' ').chain(condition).chain([format]), input.as_deref());
    let (json, summary) = (run("--json")?, run("--text")?);
    let text = String::from_utf8([summary.stdout, summary.stderr].concat())?;
    // These two count as unusable input.
    match (json.status.code(), question) {
        (Some(2), Question::History { .. }) => {
            return Ok(Answer { verdict: "nothing-to-check".into(), text });
        }
        (Some(2), Question::Shorten(_)) => return Ok(Answer { verdict: "refused".into(), text }),
        _ => {}
    }
    ensure!(json.status.success(), "{text}");
    let json: Value = serde_json::from_slice(&json.stdout)?;
    let jump = json["jump"]["step"].to_string();
    let verdict = match question {
        Question::Explore { .. } if json["proof"] == true => Some("exhausted"),
        Question::Explore { .. } if json["violations"] == json!([]) => Some("inconclusive"),
        Question::Explore { .. } => Some("counterexample"),
        Question::History { .. } => {
            json["linearizable"].as_bool().map(|is| if is { "linearizable" } else { "not-linearizable" })
        }
        Question::Find { .. } => json["verdict"].as_str(),
        Question::Shorten(_) => (json["minimal"] == true).then_some("shortened"),
        Question::Likelihood(_) => Some(jump.as_str()),
        Question::Open(_) => text.split_once(", from step ").and_then(|(_, rest)| rest.lines().next()),
    };
    Ok(Answer { verdict: verdict.with_context(|| format!("no verdict in {json}"))?.into(), text })
}

/// Runs the `quorum` that Cargo has built beside this test's folder.
fn quorum<'a>(words: impl Iterator<Item = &'a str>, input: Option<&str>) -> Result<Output> {
    let test = env::current_exe()?;
    let folder = test.ancestors().nth(2).context("the test is not in Cargo's deps folder")?;
    let program = folder.join(format!("quorum{}", env::consts::EXE_SUFFIX));
    let mut command = Command::new(&program);
    command.args(words).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().with_context(|| format!("cannot start {}", program.display()))?;
    if let Some(input) = input {
        child.stdin.take().context("no standard input")?.write_all(input.as_bytes())?;
    }
    Ok(child.wait_with_output()?)
}

fn ask_npm(question: Question) -> Result<Answer> {
    let (call, answer) = match question {
        Question::Explore { run, timers } => {
            (format!("open('{run}').explore({{ timers: {timers} }})"), "result.outcome, result.summary")
        }
        Question::History { read } => {
            (format!("checkHistory({}, 'register')", json!(history(read))), "result.verdict, result.summary")
        }
        Question::Find { condition, states } => {
            let bounds = format!("faults: 0, operations: 0, timers: 1, randomRuns: 1, maxStates: {states}");
            let call = format!("open('{RAFT}').find('{condition}', {{ {bounds} }})");
            (call, "result.verdict, result.bounds ?? result.reason ?? ''")
        }
        Question::Shorten(run) => (
            format!("orError(() => open('{run}').shorten())"),
            "result instanceof EngineError ? 'refused' : result.minimal && 'shortened', result.text ?? result.message",
        ),
        Question::Likelihood(run) => {
            (format!("open('{run}').likelihood()"), "String(result.jump.after.step), ''")
        }
        Question::Open(address) => (format!("open('{address}')"), "String(result.currentStep), ''"),
    };
    let script = format!(
        "import {{ EngineError, checkHistory, open }} from 'quorum-playground'; \
         const orError = (call) => {{ try {{ return call(); }} catch (error) {{ return error; }} }}; \
         const result = {call}; console.log(JSON.stringify([{answer}]))"
    );
    let output = node().args(["--input-type=module", "--eval", &script]).output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let [verdict, text]: [String; 2] = serde_json::from_slice(&output.stdout)?;
    Ok(Answer { verdict, text })
}

fn explore_on_page(page: &Page, timers: u8) -> Result<Answer> {
    page.key("x")?;
    for (bound, value) in [("timeouts", timers), ("commands", 0), ("crashes", 0), ("random-runs", 0)] {
        fill(page, &format!("#bound-{bound}"), &value.to_string())?;
    }
    page.click(".explore .start")?;
    let classes = [("broken", "counterexample"), ("complete", "exhausted"), ("cut-short", "inconclusive")];
    let verdict = shown_verdict(page, ".explore .outcome", classes)?;
    Ok(Answer { verdict, text: page.text(".explore .outcome")? })
}

fn check_on_page(page: &Page, history: &str) -> Result<Answer> {
    page.key("h")?;
    // The run's own history is checked first.
    page.wait_for(".history .because")?;
    history_tab(page, "Import")?;
    fill(page, "#history-text", history)?;
    page.click(".history .check-history")?;
    page.wait_for(".history .op")?;
    let title = page.text(".history .verdict")?;
    let verdict = match page.attribute(".history .verdict", "class")?.as_deref() {
        Some("verdict explained") => "linearizable",
        Some("verdict unexplained") => "not-linearizable",
        _ if title == "Nothing was checked" => "nothing-to-check",
        _ => "unknown",
    };
    Ok(Answer { verdict: verdict.into(), text: format!("{title} {}", page.text(".history .because")?) })
}

fn find_on_page(page: &Page, condition: &str, states: u32) -> Result<Answer> {
    page.key("x")?;
    page.click("#search-tab-find")?;
    for (bound, value) in [("faults", 0), ("operations", 0), ("timers", 1), ("runs", 1), ("states", states)] {
        fill(page, &format!("#find-{bound}"), &value.to_string())?;
    }
    fill(page, "#condition", condition)?;
    page.click(".condition-line .button")?;
    let classes = [("is-found", "found"), ("is-impossible", "impossible"), ("is-unknown", "not-found")];
    let verdict = shown_verdict(page, ".find-verdict", classes)?;
    Ok(Answer { verdict, text: page.text(".find-verdict")? })
}

fn shorten_on_page(page: &Page) -> Result<Answer> {
    page.key("x")?;
    page.click("#search-tab-shorten")?;
    page.click(".condition-line .button")?;
    let text = page.text(".is-found pre, .find-refused")?;
    Ok(Answer { verdict: if page.count(".is-found")? > 0 { "shortened" } else { "refused" }.into(), text })
}

fn likelihood_on_page(page: &Page) -> Result<Answer> {
    page.key("x")?;
    page.click("#search-tab-likelihood")?;
    page.click(".likelihood .measure")?;
    page.wait_for(".likelihood[data-done='true']")?;
    let text = page.text(".likelihood-answer")?.replace('\u{a0}', " ");
    let step = text.split_once("at step ").and_then(|(_, rest)| rest.split(':').next());
    Ok(Answer { verdict: step.with_context(|| format!("no step in: {text}"))?.into(), text })
}

/// Waits until an element has one of these classes, and returns the verdict that it stands for.
fn shown_verdict(page: &Page, selector: &str, classes: [(&str, &str); 3]) -> Result<String> {
    let selectors = classes.map(|(class, _)| format!("{selector}.{class}"));
    page.wait_for(&selectors.join(", "))?;
    for (selector, (_, verdict)) in selectors.iter().zip(classes) {
        if page.count(selector)? > 0 {
            return Ok(verdict.into());
        }
    }
    bail!("the verdict in `{selector}` has gone")
}

/// Sets a field once it is there, as typing and leaving it would.
fn fill(page: &Page, selector: &str, value: &str) -> Result<()> {
    let script = "const field = document.querySelector(arguments[0]); if (!field) return false; \
                  field.value = arguments[1]; \
                  for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, {bubbles: true})); \
                  return true";
    page.wait_until_with(script, &[json!(selector), json!(value)])
}
