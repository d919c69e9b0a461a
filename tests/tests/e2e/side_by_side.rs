//! Two runs side by side.

use crate::steps::{axe, click_text, open_run, place, ready, resize, says, until_gone};
use anyhow::{Result, ensure};
use playground_tests::{Page, Visit};
use serde_json::json;

const SECOND: &str = ".side-by-side-run:last-child";

fn open_tab(page: &Page) -> Result<()> {
    ready(page)?;
    page.key("x")?;
    page.click("#search-tab-compare")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_is_compared_with_a_twin_a_branch_and_a_link() {
    Visit::wide().still().run("side-by-side", "#lock", |page| {
        step_with_a_twin_from_the_first_difference(page)?;
        page.click(".explore .heading button")?;
        open_run(page, "raft@20")?;
        resize(page, Visit::wide().sized(390, 664).still())?;
        compare_a_branch_and_a_link_on_a_narrow_screen(page)
    });
}

fn step_with_a_twin_from_the_first_difference(page: &Page) -> Result<()> {
    open_tab(page)?;
    page.click(".compare-tab li button")?;
    says(page, ".is-at-difference .side-by-side-difference", "The same event has different effects")?;
    says(page, SECOND, "Faulty variant")?;
    says(page, ".side-by-side-nodes", "State differs at")?;
    axe(page)?;
    page.key("ArrowLeft")?;
    says(page, ".side-by-side-nodes", "the same state in both runs")?;
    page.key(" ")?;
    page.wait_for(".is-at-difference")?;
    page.key("End")?;
    says(page, SECOND, "is violated")?;
    ensure!(!page.text(".side-by-side-run")?.contains("is violated"));
    click_text(page, &format!("{SECOND} button"), "Open this run")?;
    until_gone(page, "dialog")?;
    says(page, ".compare-tab", "The correct protocol")
}

fn compare_a_branch_and_a_link_on_a_narrow_screen(page: &Page) -> Result<()> {
    ready(page)?;
    page.key("1")?;
    page.key("c")?;
    open_tab(page)?;
    click_text(page, ".compare-tab button", "Original run")?;
    says(page, ".side-by-side-event", "Step 21")?;
    says(page, ".side-by-side-nodes mark", "n1")?;
    click_text(page, "dialog button", "Topology")?;
    page.wait_for(".stage-halos .halo")?;
    let (first, second) = (place(page, ".side-by-side-run")?, place(page, SECOND)?);
    ensure!(first[0] == second[0] && first[1] < second[1], "{first:?} {second:?}");
    page.key("Escape")?;
    until_gone(page, "dialog")?;

    let paste = |link: &str| {
        page.eval_with("document.getElementById('compare-link').value = arguments[0]", &[json!(link)])?;
        page.click(".compare-tab [type=submit]")
    };
    paste("v1.nonsense")?;
    says(page, ".compare-tab [role=alert]", "This link can't be opened")?;
    paste("https://example.org/playground/#raft@3")?;
    says(page, ".side-by-side-difference", "n1 crashes")
}
