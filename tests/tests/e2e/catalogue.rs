//! The catalogue, and the page as a returning visitor sees it.

use crate::figures::key_steps;
use crate::steps::{at_step, axe, from_header, open_panel, ready, step, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};

fn opened(page: &Page) -> Result<()> {
    // The systems, and the example for protocol authors.
    let cards = key_steps().len() + 1;
    from_header(page, "Systems")?;
    page.wait_until(&format!("return document.querySelectorAll('.card .thumbnail').length === {cards}"))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_returning_visitor_finds_a_system_by_a_word_and_gets_its_tour() {
    Visit::wide().still().run("catalogue", "#raft", |page| {
        ready(page)?;
        assert_eq!(page.text("h1")?, "Raft · A cut-off leader loses an entry");
        assert_eq!(step(page)?, 8, "after the election, at the first write");
        // In a document without a link to another page, axe takes every link to a scenario for a skip link.
        open_panel(page, "Run")?;
        open_with_thumbnails(page)?;
        search_and_open_a_card(page)?;
        open_with_blocked_storage(page)
    });
}

fn open_with_thumbnails(page: &Page) -> Result<()> {
    assert_eq!(page.count("#thumbnails")?, 0);
    opened(page)?;
    page.wait_until(
        "return [...document.querySelectorAll('.card')].every(e => e.querySelector('use').getBBox().width > 50)",
    )?;
    axe(page)
}

fn search_and_open_a_card(page: &Page) -> Result<()> {
    page.click("#catalogue-search")?;
    page.type_text("primary backups")?;
    page.wait_until("return document.querySelector('.card b')?.textContent.startsWith('Primary')")?;
    assert!(page.text(".card")?.contains("The problem: "));
    axe(page)?;
    page.click(".card-tour")?;
    page.wait_for(".tour p")?;
    page.wait_until("return location.hash === '#primary-backup/first-minute'")
}

fn open_with_blocked_storage(page: &Page) -> Result<()> {
    page.eval(
        "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('no', 'SecurityError') } })",
    )?;
    opened(page)?;
    assert!(page.text("#catalogue [role=status]")?.contains("blocks storage"));
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_catalogue_and_the_course_have_addresses_that_back_returns_to() {
    Visit::wide().new().still().run("indexes", "#course", |page| {
        let is_open = |page: &Page, title: &str, fragment: &str| {
            let shown = "document.querySelector('#window-title, .course-page h1')?.textContent";
            page.wait_until(&format!("return {shown} === '{title}' && location.hash === '{fragment}'"))
        };
        is_open(page, "Course", "#course")?;
        assert_eq!(page.count(".notice")?, 0);
        page.eval("location.hash = 'paxos@7'")?;
        until_gone(page, ".course")?;
        opened(page)?;
        page.reload()?;
        is_open(page, "All systems", "#systems")?;
        page.click(".card")?;
        page.wait_for(".live-settings")?;
        page.back()?;
        is_open(page, "All systems", "#systems")?;
        page.back()?;
        page.wait_for("[data-protocol=paxos]:not(:has(dialog))")?;
        at_step(page, 7)?;

        from_header(page, "Course")?;
        is_open(page, "Course", "#course")?;
        from_header(page, "Simulator")?;
        page.wait_until("return location.hash.endsWith('@7')")
    });
}
