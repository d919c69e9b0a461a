//! The page without scripts, without WebAssembly, without an origin, and after a panic.

use crate::steps::{at_step, ready, step};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};

/// Opens a page of the same site that holds nothing but a sandboxed frame with the page in it, and goes into the frame.
pub(crate) fn enter_sandbox(page: &mut Page, suffix: &str) -> Result<()> {
    let home = page.eval("return location.href.split('hosts/')[0]")?;
    let frame = format!(
        "document.querySelector('main').innerHTML = '<iframe sandbox=\"allow-scripts\" id=\"box\" width=\"900\" height=\"640\" src=\"{}index.html{suffix}\"></iframe>'",
        home.as_str().context("an address")?
    );
    page.eval(&frame)?;
    page.enter_frame("#box")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn in_a_frame_without_an_origin_it_works_and_stores_nothing() {
    Visit::wide().still().shared().run("sandboxed", "hosts/talking.html", |page| {
        enter_sandbox(page, "?embed=1")?;
        ready(page)?;
        assert_eq!(page.eval("return self.origin")?, "null");
        let storage = "try { localStorage; return 'allowed' } catch (e) { return e.name }";
        assert_eq!(page.eval(storage)?, "SecurityError");
        let opened = step(page)?;
        page.click(".playback-buttons .step")?;
        at_step(page, opened + 1)?;
        // There is no clipboard either: what is to be copied stands in a field.
        page.click("[data-lit=n0] > [role=button]")?;
        page.wait_for(".node.is-selected")?;
        page.key("l")?;
        page.wait_for(".notice-link")?;
        let link = page.eval("return document.querySelector('.notice-link').value")?;
        assert!(link.as_str().is_some_and(|link| link.contains("#v1.")), "{link}");
        assert!(page.text(".notice")?.contains("blocked the clipboard"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_panic_shows_what_happened_a_link_and_a_reload() {
    Visit::wide().still().run("panic", "", |page| {
        ready(page)?;
        page.key("ArrowRight")?;
        at_step(page, 175)?;
        // A browser that refuses to make elements: no page can go on then, and this one panics.
        page.eval("Document.prototype.createElementNS = Document.prototype.createElement = () => { throw new Error('broken') }")?;
        page.key("ArrowRight")?;
        page.wait_for("#panic")?;
        assert!(page.text("#panic-title")?.contains("has stopped"));
        let what = page.eval("return document.querySelector('#panic-what').textContent")?;
        assert!(what.as_str().is_some_and(|what| what.contains("panicked")), "{what}");
        let link = page.eval("return document.querySelector('#panic-link').value")?;
        let link = link.as_str().context("a link")?.to_owned();
        assert!(link.contains("#v1.") && (link.ends_with("@175") || link.ends_with("@176")), "{link}");
        assert_eq!(page.eval("return getComputedStyle(document.querySelector('#page')).display")?, "none");
        page.click("#panic-reload")?;
        ready(page)?;
        assert!([175, 176].contains(&step(page)?));
        page.expect_errors(&["panicked", "unreachable", "broken", "recursive"])
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_page_that_cannot_start_says_what_is_missing() {
    Visit::wide().still().run("no-start", "hosts/talking.html", |page| {
        open_in_a_sandbox_that_may_not_read_the_files(page)?;
        open_without_web_assembly(page)?;
        open_without_scripts(page)
    });
}

fn open_in_a_sandbox_that_may_not_read_the_files(page: &mut Page) -> Result<()> {
    enter_sandbox(page, "?embed=1")?;
    page.wait_for("#no-load")?;
    assert!(page.text("#no-load")?.contains("allow-same-origin"));
    assert_eq!(page.eval("return getComputedStyle(document.querySelector('.loading')).display")?, "none");
    page.leave_frame()
}

fn open_without_web_assembly(page: &mut Page) -> Result<()> {
    page.before_each_load("delete globalThis.WebAssembly")?;
    page.goto(&page.server().url(""))?;
    page.wait_for("#no-wasm")?;
    assert!(page.text("#no-wasm")?.contains("WebAssembly"));
    assert_eq!(page.count(".stage-svg")?, 0);
    assert_eq!(page.eval("return document.documentElement.scrollWidth")?, 1440);
    Ok(())
}

fn open_without_scripts(page: &mut Page) -> Result<()> {
    page.allow_scripts(false)?;
    page.goto(&page.server().url(""))?;
    page.wait_for("noscript .plain")?;
    assert!(page.text("noscript .plain")?.contains("needs JavaScript"));
    let shown = "return getComputedStyle(document.querySelector('.loading')).display";
    assert_eq!(page.eval(shown)?, "none", "nothing is loading");
    page.allow_scripts(true)
}
