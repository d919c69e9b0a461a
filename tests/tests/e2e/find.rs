//! Finding and shortening a run, and challenges.

use crate::drafts::open_text;
use crate::steps::{ask, axe, click_text, ready, says, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};
use serde_json::json;

/// Sets the value of the field with this id, as typing and leaving it would.
fn fill(page: &Page, id: &str, value: &str) -> Result<()> {
    let script = "const field = document.getElementById(arguments[0]); field.value = arguments[1]; \
        for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, {bubbles: true}))";
    page.eval_with(script, &[json!(id), json!(value)]).map(drop)
}

fn open_empty_raft_run(page: &Page) -> Result<()> {
    page.eval("location.hash = '#v1.BHJhZnQCAW4DB2NsaWVudHMAAQAA898'").map(drop)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_condition_is_suggested_or_completed_and_gets_each_of_the_three_verdicts() {
    Visit::wide().still().run("find", "#raft@0", |page| {
        ready(page)?;
        page.key("x")?;
        ask(page, "condition")?;
        fill(page, "find-states", "5000")?;
        take_a_suggestion_and_read_what_was_tested(page)?;
        complete_a_condition_and_open_its_run(page)?;
        get_a_proof_and_then_no_proof(page)
    });
}

fn take_a_suggestion_and_read_what_was_tested(page: &Page) -> Result<()> {
    page.click("#condition")?;
    page.type_text("Can n2 crash right after voting?")?;
    says(page, ".find-examples", "n2 crash after voting")?;
    says(page, "#condition-problem", "“crash right”")?;
    page.click(".find-examples .button")?;
    until_gone(page, ".find-examples")?;
    page.key("Enter")?;
    says(page, ".is-found", "crash n2")?;
    says(page, ".find-meanings", "A server grants a vote")
}

fn complete_a_condition_and_open_its_run(page: &Page) -> Result<()> {
    fill(page, "condition", "")?;
    until_gone(page, ".find-verdict")?;
    page.click("#condition")?;
    page.type_text("n9 is leader")?;
    says(page, "#condition-problem", "n9")?;
    fill(page, "condition", "n1 is follower")?;
    says(page, "#condition-problem", "already true at step 0")?;
    fill(page, "condition", "two lead")?;
    page.key("ArrowDown")?;
    says(page, "[role=option][aria-selected=true]", "there are two leaders")?;
    axe(page)?;
    page.key("Enter")?;
    page.key("Enter")?;
    says(page, ".is-found", "This can happen: ")?;
    click_text(page, ".is-found .button", "Another")?;
    says(page, ".find-answers", "Found before: 1 run")?;
    page.click(".find-open")?;
    says(page, ".notice", "Restore previous run")?;
    says(page, ".finding", "leader")?;
    assert_eq!(page.count(".find-other-run")?, 0);
    axe(page)
}

fn get_a_proof_and_then_no_proof(page: &Page) -> Result<()> {
    // With three servers, the model checker can visit every state.
    open_empty_raft_run(page)?;
    says(page, ".find-other-run", "an earlier run")?;
    fill(page, "condition", "election-safety has failed")?;
    for id in ["find-faults", "find-operations", "find-runs"] {
        fill(page, id, "0")?;
    }
    fill(page, "find-timers", "1")?;
    page.click(".condition-line .button")?;
    says(page, ".is-impossible", "no crashes or duplicates, at most 0 operations and 1 timeout")?;
    fill(page, "find-states", "0")?;
    fill(page, "find-runs", "1")?;
    page.click(".condition-line .button")?;
    says(page, ".is-unknown", "This is no proof: only random runs were tried.")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn runs_are_shortened_to_an_anomaly_or_to_a_condition_with_their_own_names() {
    Visit::wide().still().run("shorten", "#primary-backup/ok-and-lost@9999", |page| {
        shorten_an_anomaly_but_no_good_run(page)?;
        page.click(".explore .heading button")?;
        use_the_names_of_a_run_text_until_another_run_opens(page)
    });
}

fn shorten_an_anomaly_but_no_good_run(page: &Page) -> Result<()> {
    page.click(".finding button")?;
    click_text(page, ".outcome-offers .button", "Shorten")?;
    page.click(".condition-line .button")?;
    says(page, ".is-found", "an acknowledged write is lost")?;
    says(page, ".is-found pre", "protocol primary-backup")?;
    axe(page)?;
    open_empty_raft_run(page)?;
    until_gone(page, ".find-verdict")?;
    page.click(".condition-line .button")?;
    says(page, ".find-refused", "Nothing goes wrong in this run so far")
}

fn use_the_names_of_a_run_text_until_another_run_opens(page: &Page) -> Result<()> {
    let text = "protocol raft\nwith n 3\nuntil there is a leader\ncall the leader old\ncrash old\nopen here";
    open_text(page)?;
    fill(page, "run-text", text)?;
    click_text(page, "dialog button", "Play this text")?;
    until_gone(page, "dialog")?;
    page.key("x")?;
    ask(page, "condition")?;
    page.click("#condition")?;
    page.type_text("old is lead")?;
    page.key("ArrowDown")?;
    says(page, "[role=option][aria-selected=true]", "leader")?;
    page.key("Enter")?;
    page.key("Enter")?;
    says(page, ".is-found", "This can happen: ")?;
    page.click(".find-open")?;
    says(page, ".notice", "Restore previous run")?;

    page.click("#search-tab-shorten")?;
    says(page, ".condition", "The shorter run must still reach")?;
    fill(page, "condition", "old is leader")?;
    page.click(".condition-line .button")?;
    says(page, ".is-found", "old is leader")?;
    open_empty_raft_run(page)?;
    says(page, "#condition-problem", "“old is leader” is not understood")
}
