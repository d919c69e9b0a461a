//! The tool panels: opening, closing, and following the run.

use crate::search_and_history::bound;
use crate::steps::{
    ask, at_step, axe, click_text, from_header, open_check, open_run, ready, resize, says, step, until_gone,
};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// Makes every download of the worker's server fail, until `window.fetch` is restored from `window.real`.
const NO_NETWORK: &str = "window.real = window.fetch; \
    window.fetch = (what, ...rest) => String(what).includes('server.wasm') \
        ? Promise.reject(new TypeError('offline')) : window.real(what, ...rest)";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_tool_says_that_the_worker_could_not_be_loaded_and_tries_again() {
    for (key, tab, tool, result) in [
        ("x", None, ".explore", ".explore .questions"),
        ("x", Some("#ask-properties"), ".explore", ".explore .outcome:is(.complete, .cut-short)"),
        ("h", None, ".history", ".history .because"),
        ("m", None, ".measures", ".measured"),
    ] {
        Visit::wide().still().run("worker-missing", "", |page| {
            ready(page)?;
            // Without Web Workers the module runs in the page's thread, where its download can be made to fail.
            page.eval("window.Worker = undefined")?;
            page.eval(NO_NETWORK)?;
            page.key(key)?;
            if let Some(tab) = tab {
                page.click(tab)?;
                until_gone(page, ".find")?;
                bound(page, "states", "1000")?;
                bound(page, "random-runs", "0")?;
            }
            let has_failed =
                format!("document.querySelector('{tool}')?.textContent.includes('could not be loaded')");
            page.wait_until(&format!("return {has_failed}"))?;
            page.eval("window.fetch = window.real")?;
            click_text(page, &format!("{tool} button"), "Try again")?;
            page.wait_until(&format!("return !{has_failed}"))?;
            page.wait_for(result)
        });
    }
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn panels_keep_their_settings_and_follow_and_measure_the_run() {
    Visit::wide().still().run("tools", "", |page| {
        ready(page)?;
        zoom_the_diagram(page)?;
        reopen_the_search_as_it_was_left_and_switch_to_the_history(page)?;
        change_the_protocol_under_the_open_history(page)?;
        open_run(page, "raft@174")?;
        open_measures_on_a_phone_and_on_a_desktop(page)?;
        compare_two_steps_with_theory(page)?;
        cancel_a_sweep_after_a_change_of_panel(page)?;
        close_measures(page)?;
        embed_only_the_stage_and_the_measures(page)
    });
}

fn zoom_the_diagram(page: &Page) -> Result<()> {
    page.wait_for(".spacetime-figure svg")?;
    let at = step(page)?;
    let label = "return document.querySelector('.spacetime-figure svg').getAttribute('aria-label')";
    let before = page.eval(label)?;
    page.key("-")?;
    page.wait_until(&format!("return (() => {{ {label} }})() !== {before}"))?;
    let more = page.eval(label)?;
    page.key("+")?;
    page.wait_until(&format!("return (() => {{ {label} }})() !== {more}"))?;
    at_step(page, at)
}

fn reopen_the_search_as_it_was_left_and_switch_to_the_history(page: &Page) -> Result<()> {
    from_header(page, "Search runs")?;
    ask(page, "properties")?;
    page.wait_for(".explore .start")?;
    bound(page, "crashes", "3")?;
    page.click(".explore .heading button")?;
    until_gone(page, ".explore")?;
    open_check(page)?;
    page.wait_for("#bound-crashes")?;
    assert_eq!(page.eval("return document.getElementById('bound-crashes').value")?, "3");
    // An open tool follows the run.
    let before = step(page)?;
    page.click(".playback-buttons .step")?;
    page.wait_until(&format!(
        "return document.querySelector('.readout b').textContent === '{}'",
        before + 1
    ))?;
    page.wait_until(&format!(
        "return document.querySelector('.explore').textContent.includes('step {}:')",
        before + 1
    ))?;
    page.key("h")?;
    page.wait_for(".history .because")?;
    assert_eq!(page.count("[data-tool-panel]")?, 1);
    axe(page)
}

fn change_the_protocol_under_the_open_history(page: &Page) -> Result<()> {
    page.eval("location.hash = '#paxos'")?;
    page.wait_until("return document.querySelector('h1').textContent.startsWith('Paxos')")?;
    page.wait_for(".history .verdict")?;
    page.wait_for(".history .because")?;
    assert_eq!(page.count(".history")?, 1);
    page.key("m")?;
    page.wait_for(".measured")?;
    until_gone(page, ".history")?;
    page.key("h")?;
    page.wait_for(".history .because")
}

fn open_measures_on_a_phone_and_on_a_desktop(page: &mut Page) -> Result<()> {
    resize(page, Visit::phone().dark().still())?;
    open_measures(page)?;
    assert_eq!(page.eval("return document.documentElement.scrollWidth")?, 390);
    close_measures(page)?;
    resize(page, Visit::wide().still())?;
    open_measures(page)
}

fn embed_only_the_stage_and_the_measures(page: &mut Page) -> Result<()> {
    page.become_viewer(&Visit::wide().sized(720, 700).still())?;
    page.goto(&page.server().url("?embed=1&panel=stage,measures"))?;
    page.wait_for(".measured")?;
    assert_eq!(page.count(".event-list")?, 0);
    Ok(())
}

fn close_measures(page: &Page) -> Result<()> {
    page.key("m")?;
    until_gone(page, ".measures")
}

fn open_measures(page: &Page) -> Result<()> {
    page.key("m")?;
    page.wait_for(".measured")?;
    says(page, ".measures", "to step 174.")?;
    axe(page)
}

fn compare_two_steps_with_theory(page: &Page) -> Result<()> {
    let row = "return [...document.querySelectorAll('.measured tr')].find(r => r.cells[0].textContent === arguments[0])";
    let theory = format!("{row}.cells[2]?.textContent ?? ''");
    let latency = ["Commit latency, median".into()];
    assert_eq!(page.eval_with(&theory, &latency)?, "", "the formula does not allow for a partition");
    let requests = format!("{row}.cells[1].textContent");
    let votes = "RequestVote";
    assert_ne!(page.eval_with(&requests, &[votes.into()])?, "0");
    page.key("Home")?;
    says(page, ".measures", "to step 0.")?;
    assert_eq!(page.eval_with(&theory, &latency)?, "30 ms", "one round trip");
    assert_eq!(page.eval_with(&format!("{row} === undefined"), &[votes.into()])?, true, "none was sent");
    assert_eq!(page.eval_with(&requests, &["Availability".into()])?, "none yet");
    Ok(())
}

fn cancel_a_sweep_after_a_change_of_panel(page: &Page) -> Result<()> {
    // This worker never answers, so the sweep cannot end before it is cancelled.
    page.eval("window.Worker = class extends EventTarget { postMessage() {} terminate() {} }")?;
    click_text(page, ".sweep .button", "Run with many seeds")?;
    page.key("x")?;
    until_gone(page, ".measures")?;
    page.key("m")?;
    click_text(page, ".sweep .button", "Cancel")?;
    assert!(page.text(".sweep [role=status]")?.contains("only the seeds that had finished"));
    Ok(())
}
