//! Asks the npm package, in Node.js.

use super::Answer;
use super::questions::{QUESTIONS, Question, RAFT, history};
use crate::npm_package::node;
use anyhow::{Context, Result, ensure};
use serde_json::json;

#[test]
#[ignore = "needs Node.js and the npm tarball: cargo xtask test"]
fn the_npm_package_gives_the_verdicts() -> Result<()> {
    for (question, verdict, words) in QUESTIONS {
        if let Some(answer) = ask(question).with_context(|| format!("{question:?}"))? {
            answer.require(question, verdict, words);
        }
    }
    Ok(())
}

/// Returns `None` if the package lacks the tool.
fn ask(question: Question) -> Result<Option<Answer>> {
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
        Question::Compare(first, second) => (
            format!("open('{first}').compare(open('{second}')).difference"),
            "result === null ? 'same' : `${result.kind} at step ${result.first.step}`, ''",
        ),
        Question::Sweep(_) | Question::Grade => return Ok(None),
        Question::Open(address) => (format!("open('{address}')"), "String(result.currentStep), ''"),
        Question::OpenInvalid(address) => (
            format!("orError(() => open('{address}'))"),
            "result instanceof EngineError ? 'refused' : 'opened', result.message ?? ''",
        ),
    };
    let script = format!(
        "import {{ EngineError, checkHistory, open }} from 'quorum-playground'; \
         const orError = (call) => {{ try {{ return call(); }} catch (error) {{ return error; }} }}; \
         const result = {call}; console.log(JSON.stringify([{answer}]))"
    );
    let output = node().args(["--input-type=module", "--eval", &script]).output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let [verdict, text]: [String; 2] = serde_json::from_slice(&output.stdout)?;
    Ok(Some(Answer { verdict, text }))
}
