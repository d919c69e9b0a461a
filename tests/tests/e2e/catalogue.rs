//! The catalogue, and the page as a returning visitor sees it.

use crate::figures::KEY_STEPS;
use crate::steps::{at_step, axe, from_header, place, ready, step, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// The systems, and the example for protocol authors.
const CARDS: usize = KEY_STEPS.len() + 1;

fn opened(page: &Page) -> Result<()> {
    from_header(page, "Systems")?;
    page.wait_until(&format!("return document.querySelectorAll('.card .thumbnail').length === {CARDS}"))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_system_is_found_by_a_word_and_begins_with_its_first_story() {
    Visit::wide().still().run("catalogue", "", |page| {
        ready(page)?;
        opened(page)?;
        axe(page)?;
        page.screenshot("catalogue")?;
        page.click("#catalogue-search")?;
        page.type_text("primary backups")?;
        page.wait_until("return document.querySelector('.card b')?.textContent.startsWith('Primary')")?;
        assert!(page.text(".card")?.contains("The problem: "));
        axe(page)?;
        page.click(".card")?;
        page.wait_for(".tour p")?;
        page.wait_until("return location.hash === '#primary-backup/first-minute'")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_browser_that_remembers_nothing_is_told_of() {
    Visit::wide().still().run("forgetful", "", |page| {
        ready(page)?;
        page.eval(
            "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('no', 'SecurityError') } })",
        )?;
        opened(page)?;
        assert!(page.text("#catalogue [role=status]")?.contains("blocks storage"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_thumbnails_load_with_the_catalogue_and_every_card_has_one() {
    Visit::wide().dark().still().run("thumbnails", "", |page| {
        ready(page)?;
        assert_eq!(page.count("#thumbnails")?, 0);
        opened(page)?;
        page.wait_until(
            "return [...document.querySelectorAll('.card')].every(e => e.querySelector('use').getBBox().width > 50)",
        )?;
        page.screenshot("thumbnails")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn who_knows_the_page_meets_the_first_story_at_its_beginning() {
    Visit::wide().still().run("known", "?", |page| {
        ready(page)?;
        assert_eq!(page.text("h1")?, "Raft · A cut-off leader loses an entry");
        assert_eq!(step(page)?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn nothing_moves_when_a_node_is_selected() {
    let sized = |width, height| Visit::wide().sized(width, height);
    for (name, visit, run) in [
        ("calm", Visit::wide(), "#raft/split-vote"),
        ("calm-low", sized(1366, 657), "#raft"),
        ("calm-1280", sized(1280, 720), "#raft"),
        ("calm-1280-high", sized(1280, 800), "#raft/split-vote"),
        ("calm-1024", sized(1024, 768), "#raft"),
    ] {
        visit.still().run(name, run, |page| {
            ready(page)?;
            let before = place(page, "[data-lit=n3] .node-card")?;
            page.key("4")?;
            page.wait_for(".inspected .heading")?;
            assert_eq!(place(page, "[data-lit=n3] .node-card")?[..2], before[..2]);
            // The buttons stand beside the node, and nowhere else.
            assert!(page.text(".toolbar")?.contains("Crash"));
            assert!(!page.text(".inspected")?.contains("Crash"));
            page.key("Escape")?;
            until_gone(page, ".inspected")?;
            assert_eq!(place(page, "[data-lit=n3] .node-card")?[..2], before[..2]);
            Ok(())
        });
    }
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_slide_has_its_title_whole_and_nothing_beside_the_story() {
    Visit::wide().plain().still().sized(1280, 720).run("slide", "?theme=projector#raft@174", |page| {
        ready(page)?;
        let is_whole =
            "const e = document.querySelector('.top-title button'); return e.scrollWidth <= e.clientWidth";
        assert_eq!(page.eval(is_whole)?, true);
        for hidden in [".why-full", ".more-controls", ".spacetime-figure"] {
            let is_shown = format!("return !!document.querySelector('{hidden}')?.getClientRects().length");
            assert_eq!(page.eval(&is_shown)?, false, "{hidden}");
        }
        page.click(".playback-buttons .step")?;
        page.wait_until("return document.querySelector('.readout b').textContent === '175'")?;
        // The way back to the full page is in sight.
        page.click(".unfold")?;
        page.click(".theme")?;
        page.wait_until("return document.documentElement.dataset.theme === 'contrast'")?;
        page.screenshot("slide")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_catalogue_and_the_course_have_addresses_that_back_returns_to() {
    Visit::wide().new().still().run("indexes", "#course", |page| {
        let is_open = |page: &Page, title: &str, fragment: &str| {
            let shown = "document.querySelector('#window-title')?.textContent";
            page.wait_until(&format!("return {shown} === '{title}' && location.hash === '{fragment}'"))
        };
        is_open(page, "Course", "#course")?;
        assert_eq!(page.count(".notice")?, 0);
        page.eval("location.hash = 'paxos@7'")?;
        until_gone(page, "dialog")?;
        opened(page)?;
        page.reload()?;
        is_open(page, "All systems", "#systems")?;
        page.click(".card")?;
        page.wait_for(".tour")?;
        page.back()?;
        is_open(page, "All systems", "#systems")?;
        page.back()?;
        page.wait_for("[data-protocol=paxos]:not(:has(dialog))")?;
        at_step(page, 7)?;

        from_header(page, "Course")?;
        page.key("Escape")?;
        page.wait_until("return location.hash.endsWith('@7')")
    });
}
