//! Asks the page, in Chromium.

use super::Answer;
use super::questions::{BACKWARD_READS, QUESTIONS, Question, RAFT, history};
use crate::loading::switch_to;
use crate::marking;
use crate::steps::{
    ask, at_step, click_text, from_header, go_to_import, ready, text_of_all, texts, until_gone, upload,
};
use anyhow::{Context, Result, bail};
use playground_tests::{Page, Visit};
use serde_json::json;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_tools_of_the_page_give_the_verdicts() {
    Visit::wide().plain().still().run("same-verdicts", "#ping-pong", |page| {
        ready(page)?;
        for (question, verdict, words) in QUESTIONS {
            let answer = match question {
                Question::Explore { run, timers } => in_run(page, run, |page| explore(page, timers)),
                Question::History { read } => in_run(page, RAFT, |page| check_history(page, &history(read))),
                Question::WeakerModels => in_run(page, RAFT, weaker_models),
                Question::Find { condition, states } => {
                    in_run(page, RAFT, |page| find(page, condition, states))
                }
                Question::Shorten(run) => in_run(page, run, shorten),
                Question::Likelihood(run) => in_run(page, run, likelihood),
                Question::Sweep(run) => in_run(page, run, sweep),
                Question::Grade => grade(page),
                Question::Compare(..) | Question::Open(_) | Question::OpenInvalid(_) => continue,
            };
            answer.with_context(|| format!("{question:?}"))?.require(question, verdict, words);
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_page_starts_at_the_step_of_each_address_or_refuses_it() {
    for (question, verdict, words) in QUESTIONS {
        let (Question::Open(address) | Question::OpenInvalid(address)) = question else { continue };
        // A tour plays by itself, and does not show the step.
        let has_tour = address.ends_with('!');
        let visit = if has_tour { Visit::wide().manual_clock() } else { Visit::wide() };
        let suffix = if address.contains('#') { address.into() } else { format!("#{address}") };
        visit.plain().still().run("same-addresses", &suffix, |page| {
            ready(page)?;
            if has_tour {
                from_header(page, "Continue without the tour")?;
            }
            if let Question::Open(_) = question {
                return at_step(page, verdict.parse()?);
            }
            refusal(page)?.require(question, verdict, words);
            Ok(())
        });
    }
}

/// Opens the run at `address`, and returns the result of `ask`. Cleans up by switching to the ping-pong system and closing the tool's panel.
fn in_run(page: &Page, address: &str, ask: impl FnOnce(&Page) -> Result<Answer>) -> Result<Answer> {
    page.eval_with("location.hash = arguments[0]", &[json!(address)])?;
    page.wait_for("[data-protocol]:not([data-protocol=ping-pong])")?;
    if let Some((_, step)) = address.split_once('@') {
        at_step(page, step.parse()?)?;
    }
    let answer = ask(page)?;
    switch_to(page, "ping-pong")?;
    // The button can move when the tool's result for ping-pong arrives, so a mouse click could miss.
    page.eval("document.querySelector(`[data-tool-panel] [aria-label^='Close the']`).click()")?;
    until_gone(page, "[data-tool-panel]")?;
    Ok(answer)
}

fn explore(page: &Page, timers: u8) -> Result<Answer> {
    page.key("x")?;
    ask(page, "properties")?;
    for (bound, value) in [("timeouts", timers), ("commands", 0), ("crashes", 0), ("random-runs", 0)] {
        fill(page, &format!("#bound-{bound}"), &value.to_string())?;
    }
    page.click(".explore .start")?;
    let classes = [("broken", "counterexample"), ("complete", "exhausted"), ("cut-short", "inconclusive")];
    let verdict = shown_verdict(page, ".explore .outcome", classes)?;
    Ok(Answer { verdict, text: page.text(".explore .outcome")? })
}

fn weaker_models(page: &Page) -> Result<Answer> {
    check_history(page, BACKWARD_READS)?;
    let holds =
        "return [...document.querySelectorAll('.weaker li')].map(model => String(model.matches('.kept')))";
    Ok(Answer { verdict: texts(page, holds)?.join(" "), text: page.text(".weaker")? })
}

fn check_history(page: &Page, history: &str) -> Result<Answer> {
    page.key("h")?;
    // The run's own history is checked first.
    page.wait_for(".history .because")?;
    go_to_import(page)?;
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

fn find(page: &Page, condition: &str, states: u32) -> Result<Answer> {
    page.key("x")?;
    ask(page, "condition")?;
    for (bound, value) in [("faults", 0), ("operations", 0), ("timers", 1), ("runs", 1), ("states", states)] {
        fill(page, &format!("#find-{bound}"), &value.to_string())?;
    }
    fill(page, "#condition", condition)?;
    page.click(".condition-line .button")?;
    let classes = [("is-found", "found"), ("is-impossible", "impossible"), ("is-unknown", "not-found")];
    let verdict = shown_verdict(page, ".find-verdict", classes)?;
    Ok(Answer { verdict, text: page.text(".find-verdict")? })
}

fn shorten(page: &Page) -> Result<Answer> {
    page.key("x")?;
    page.click("#search-tab-shorten")?;
    page.click(".condition-line .button")?;
    let text = page.text(".is-found pre, .find-refused")?;
    Ok(Answer { verdict: if page.count(".is-found")? > 0 { "shortened" } else { "refused" }.into(), text })
}

fn likelihood(page: &Page) -> Result<Answer> {
    page.key("x")?;
    page.click("#search-tab-likelihood")?;
    page.click(".likelihood .measure")?;
    page.wait_for(".likelihood[data-done='true']")?;
    let text = page.text(".likelihood-answer")?.replace('\u{a0}', " ");
    let step = text.split_once("at step ").and_then(|(_, rest)| rest.split(':').next());
    Ok(Answer { verdict: step.with_context(|| format!("no step in: {text}"))?.into(), text })
}

/// Sweeps with the form's defaults, which are the seeds 1 to 100.
fn sweep(page: &Page) -> Result<Answer> {
    const METRIC: &str = ".swept select";
    page.key("m")?;
    // The run's own measures move the button when they arrive.
    page.wait_for(".measured")?;
    click_text(page, ".sweep .button", "Run with many seeds")?;
    // Partial results are shown too. The first cell says how many runs they cover.
    page.wait_until(
        "return document.querySelector('.swept .measured tbody td')?.textContent.endsWith(' of 100')",
    )?;
    let find = "return [...document.querySelector(arguments[0]).options] \
                .find(option => option.textContent === 'Messages per election')?.value";
    let option = page.eval_with(find, &[json!(METRIC)])?;
    fill(page, METRIC, option.as_str().context("the messages per election have no values")?)?;
    // The list keeps its old value until the new metric has been rendered.
    page.wait_until_with(
        "return document.querySelector(arguments[0]).value === arguments[1]",
        &[json!(METRIC), option],
    )?;
    let cells = text_of_all(page, ".swept .measured tbody td")?;
    let [runs, p50, p90, p99, mean, ..] = cells.as_slice() else { bail!("too few statistics: {cells:?}") };
    let count = runs.trim_end_matches(" of 100");
    let verdict = format!("{count} values: p50 {p50}, p90 {p90}, p99 {p99}, mean {mean}");
    Ok(Answer { verdict, text: page.text(".swept")? })
}

fn grade(page: &Page) -> Result<Answer> {
    marking::open_marking(page)?;
    upload(page, "#marking-lesson", "lost-write.md", marking::LESSON)?;
    upload(page, "#marking-answers", "answers.csv", marking::ANSWERS)?;
    marking::grade(page)?;
    marking::show_answers(page)?;
    let text = page.text(".marking-table")?;
    // Each cell has a tick or a cross, and then the result.
    let results = "return [...document.querySelectorAll('.marking-verdict')].map(e => e.textContent.slice(2).toLowerCase())";
    let verdict = texts(page, results)?.join(" ");
    page.click("dialog header button")?;
    Ok(Answer { verdict, text })
}

/// Reads the notice about the address. The page shows another run in its place.
fn refusal(page: &Page) -> Result<Answer> {
    let text = page.text(".notice.is-failure p")?;
    let verdict = if text.starts_with("This link can't be opened: ") { "refused" } else { "opened" };
    Ok(Answer { verdict: verdict.into(), text })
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
