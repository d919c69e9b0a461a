//! The title, picture and sentence that the page shows before its module has arrived.

use crate::element::IDLE_PAGE;
use crate::hosts::base_module;
use crate::steps::{axe, ready, says, settle};
use anyhow::{Result, ensure};
use playground_tests::{Page, Visit};
use serde_json::json;
use std::collections::BTreeMap;

/// How far a text may move when the live page replaces the first screen, in CSS pixels. A scroll bar takes 15 on some systems.
const SHIFT_MAX: f64 = 24.0;

/// A script that returns the centre of each visible text that occurs only once in the drawings under `arguments[0]`, by its content.
const TEXTS: &str = "
    const shown = [...document.querySelectorAll(arguments[0] + ' text')].filter(text => text.getBoundingClientRect().width > 0);
    const isUnique = text => shown.filter(other => other.textContent === text.textContent).length === 1;
    const centre = ({x, y, width, height}) => [x + width / 2, y + height / 2];
    return Object.fromEntries(shown.filter(isUnique).map(text => [text.textContent, centre(text.getBoundingClientRect())]))";

fn texts_under(page: &Page, selector: &str) -> Result<BTreeMap<String, [f64; 2]>> {
    Ok(serde_json::from_value(page.eval_with(TEXTS, &[json!(selector)])?)?)
}

/// Opens an address while the server withholds the page's module. Returns the module's path.
fn open_without_module(page: &mut Page, address: &str) -> Result<String> {
    let module = format!("/{}", base_module()?);
    page.goto(&page.server().url(IDLE_PAGE))?;
    page.server().answer_with(&module, "");
    page.goto(&page.server().url(address))?;
    page.wait_for(".first-picture")?;
    Ok(module)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_live_page_has_its_texts_where_the_first_screen_had_them() {
    let desktop = Visit::wide().new().still();
    let phone = Visit::phone().new().still().sized(390, 664);
    desktop.run("first-screen", IDLE_PAGE, |page| {
        for (visit, address, words) in [
            (desktop, "#pbft", "PBFT · The normal case"),
            (phone, "#pbft", "c1 asks the primary"),
            (desktop.sized(700, 560), "?embed=1#raft", "Five servers elect"),
        ] {
            page.become_viewer(&visit)?;
            let module = open_without_module(page, address)?;
            says(page, ".first", words)?;
            let before = texts_under(page, ".first-picture")?;
            page.server().restore(&module);
            page.reload()?;
            ready(page)?;
            settle(page)?;
            let after = texts_under(page, ".stage-box")?;
            let shifts = Vec::from_iter(before.iter().filter_map(|(text, [x, y])| {
                after.get(text).map(|[live_x, live_y]| (text, (live_x - x).hypot(live_y - y)))
            }));
            let is_still = shifts.len() >= 7 && shifts.iter().all(|(_, shift)| *shift <= SHIFT_MAX);
            ensure!(is_still, "`{address}` at {} px: {shifts:.0?}", visit.width_px);
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_first_screen_of_another_run_does_not_tell_the_first_scenarios_story() {
    Visit::wide().still().run("first-screen-of-other-run", IDLE_PAGE, |page| {
        open_without_module(page, "#pbft@20")?;
        assert_eq!(page.text(".first h1")?, "PBFT");
        assert!(page.text(".first-words")?.starts_with("The picture is an example, not this run."));
        axe(page)?;
        open_without_module(page, "?lesson=course/retries.md")?;
        assert_eq!(page.text(".first h1")?, "Retries and overload");
        assert!(page.text(".first-words")?.starts_with("Why a retry can"));
        axe(page)
    });
}
