//! "When did it go wrong?": the likelihood curve.

use crate::steps::{at_step, axe, click_text, focus, ready};
use anyhow::Result;
use playground_tests::{Page, Visit};

fn open_tab(page: &Page) -> Result<()> {
    ready(page)?;
    page.key("x")?;
    page.click("#search-tab-likelihood")
}

/// Waits for the finished curve, and returns the text of its table.
fn finished_table(page: &Page) -> Result<String> {
    page.wait_for(".likelihood[data-done='true'][data-samples='2000']")?;
    Ok(page.eval("return document.querySelector('.likelihood-table tbody').textContent")?.to_string())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_harmless_run_offers_an_example_whose_curve_leads_to_the_crash_with_or_without_workers() {
    Visit::wide().still().run("likelihood-example", "#ping-pong", |page| {
        ready(page)?;
        page.eval("Object.defineProperty(navigator, 'hardwareConcurrency', { value: 3 })")?;
        open_tab(page)?;
        page.click(".likelihood .measure")?;
        assert!(page.text(".likelihood-message p")?.starts_with("Nothing has gone wrong in this run"));
        page.click(".likelihood [data-example='primary-backup']")?;
        let with_three_workers = finished_table(page)?;
        follow_the_jump_to_the_crash_and_to_a_continuation(page)?;

        page.before_each_load("window.Worker = class { constructor() { throw new Error('forbidden') } }")?;
        page.reload()?;
        open_tab(page)?;
        page.click(".likelihood [data-example='primary-backup']")?;
        assert_eq!(finished_table(page)?, with_three_workers);
        Ok(())
    });
}

fn follow_the_jump_to_the_crash_and_to_a_continuation(page: &Page) -> Result<()> {
    let answer = page.text(".likelihood-answer")?.replace('\u{a0}', " ");
    assert!(answer.starts_with("The steepest clear rise is at step 39: from 0 % to 100 %."), "{answer}");
    assert!(answer.contains("n1 crashes"), "{answer}");
    page.click(".likelihood-jump text")?;
    at_step(page, 39)?;
    axe(page)?;
    focus(page, ".likelihood-chart")?;
    page.key("ArrowLeft")?;
    at_step(page, 38)?;

    page.click(".likelihood .is-good .open")?;
    page.wait_for(".likelihood-other-run")?;
    assert_eq!(page.count(".scrubber-curve")?, 0, "the curve is not this run's");
    click_text(page, ".likelihood-other-run .button", "Go back")?;
    at_step(page, 39)?;
    page.wait_for(".scrubber-curve")
}
