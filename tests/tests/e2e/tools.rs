//! The tool panels: opening, closing, and following the run.

use crate::search_and_history::FORGETFUL;
use crate::steps::{axe, click_text, from_header, open_check, ready, step, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// Makes every download of the worker's module fail, until `window.fetch` is restored from `window.real`.
const NO_NETWORK: &str = "window.real = window.fetch; \
    window.fetch = (what, ...rest) => String(what).includes('worker_bg') \
        ? Promise.reject(new TypeError('offline')) : window.real(what, ...rest)";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_panel_opens_and_closes_and_opens_again_as_it_was_left() {
    Visit::wide().still().run("tools", "", |page| {
        ready(page)?;
        from_header(page, "Search")?;
        page.click("#search-tab-check")?;
        page.wait_for(".explore .start")?;
        page.eval(
            "const e = document.getElementById('bound-crashes'); e.value = '3'; \
             e.dispatchEvent(new Event('change', {bubbles: true}))",
        )?;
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
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn measures_are_those_of_the_present_step_with_theory_beside_them() {
    let tell = |page: &mut Page| -> Result<()> {
        ready(page)?;
        page.key("m")?;
        page.wait_for(".measured")?;
        page.wait_until("return document.querySelector('.measures').textContent.includes('to step 174.')")?;
        axe(page)
    };
    let row = "return [...document.querySelectorAll('.measured tr')].find(r => r.cells[0].textContent === arguments[0])";
    Visit::wide().still().run("measures", "", |page| {
        tell(page)?;
        page.screenshot("measures")?;
        let theory = format!("{row}.cells[2]?.textContent ?? ''");
        let latency = ["Commit latency, median".into()];
        assert_eq!(page.eval_with(&theory, &latency)?, "", "the formula does not allow for a partition");
        let requests = format!("{row}.cells[1].textContent");
        let votes = "RequestVote";
        assert_ne!(page.eval_with(&requests, &[votes.into()])?, "0");
        page.key("Home")?;
        page.wait_until("return document.querySelector('.measures').textContent.includes('to step 0.')")?;
        assert_eq!(page.eval_with(&theory, &latency)?, "30 ms", "one round trip");
        assert_eq!(page.eval_with(&requests, &[votes.into()])?, "0");
        assert_eq!(page.eval_with(&requests, &["Availability".into()])?, "none yet");
        page.key("m")?;
        until_gone(page, ".measures")
    });
    Visit::phone().dark().still().run("measures-phone", "", |page| {
        tell(page)?;
        assert_eq!(page.eval("return document.documentElement.scrollWidth")?, 390);
        page.screenshot("measures-phone-dark")
    });
    Visit::wide().sized(720, 700).still().run("measures-embed", "?embed=1&panel=stage,measures", |page| {
        page.wait_for(".measured")?;
        assert_eq!(page.count(".event-list")?, 0);
        page.screenshot("measures-embed")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_open_tool_follows_a_change_of_protocol() {
    Visit::wide().still().run("tool-taken-over", "", |page| {
        ready(page)?;
        page.key("h")?;
        page.wait_for(".history .because")?;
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
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn what_is_found_in_the_past_of_a_run_is_a_branch_of_its_own() {
    Visit::wide().still().run("counterexample-of-the-past", FORGETFUL, |page| {
        ready(page)?;
        for _ in 0..3 {
            page.key("ArrowRight")?;
        }
        for _ in 0..2 {
            page.key("ArrowLeft")?;
        }
        page.wait_until("return document.querySelector('.readout b').textContent === '1'")?;
        open_check(page)?;
        page.click(".explore .start")?;
        page.wait_for(".outcome.broken")?;
        page.wait_for(".branch")?;
        assert_eq!(step(page)?, 1);
        click_text(page, ".outcome .button", "Go to the violation")?;
        page.wait_for(".finding .verdict-icon.broken")?;
        page.wait_for(".finding")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_cancelled_sweep_says_that_it_is_partial() {
    Visit::wide().still().run("sweep-cancelled", "", |page| {
        ready(page)?;
        page.key("m")?;
        page.wait_for(".measured")?;
        // This worker never answers, so the sweep cannot end before it is cancelled.
        page.eval("window.Worker = class extends EventTarget { postMessage() {} terminate() {} }")?;
        click_text(page, ".sweep .button", "Run with many seeds")?;
        click_text(page, ".sweep .button", "Cancel")?;
        assert!(page.text(".sweep [role=status]")?.contains("only the seeds that had finished"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_tool_says_that_the_worker_could_not_be_loaded_and_tries_again() {
    for (key, tab, tool, result) in [
        ("x", None, ".explore", ".explore .questions"),
        ("x", Some("#search-tab-check"), ".explore", ".explore .outcome:is(.complete, .cut-short)"),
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
