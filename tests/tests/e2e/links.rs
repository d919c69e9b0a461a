//! Links: what is copied opens the same step of the same run; what is broken opens the first run and says why.

use crate::drafts::open_text;
use crate::steps::{
    at_step, choose, click_text, fill, from_header, from_menu, labels, place, ready, says, step, until_gone,
};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};

fn shared_link(page: &Page) -> Result<String> {
    from_header(page, "Share")?;
    page.wait_for("#share-link")?;
    let link = page.eval("return document.querySelector('#share-link').value")?;
    Ok(link.as_str().context("a link")?.to_owned())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_shared_link_and_the_address_open_the_same_step_of_the_same_run() {
    Visit::wide().still().run("link", "?theme=dark#raft@174", |page| {
        ready(page)?;
        step_and_reload(page)?;
        page.key("ArrowLeft")?;
        at_step(page, 174)?;
        share_the_scenario(page)?;
        share_a_changed_run(page)
    });
}

fn step_and_reload(page: &mut Page) -> Result<()> {
    page.key("ArrowRight")?;
    page.wait_until("return location.search === '?theme=dark' && /^#v1.*@175$/.test(location.hash)")?;
    page.reload()?;
    ready(page)?;
    assert_eq!(step(page)?, 175);
    Ok(())
}

fn share_the_scenario(page: &mut Page) -> Result<()> {
    let (title, caption) = (page.text("h1")?, page.text(".story")?);
    let link = shared_link(page)?;
    page.goto("about:blank")?;
    page.goto(&link)?;
    ready(page)?;
    assert_eq!((page.text("h1")?, page.text(".story")?), (title, caption));
    Ok(())
}

fn share_a_changed_run(page: &mut Page) -> Result<()> {
    page.key("2")?;
    page.key("c")?;
    for _ in 0..9 {
        page.key("ArrowRight")?;
    }
    let (told, seen, why) = (step(page)?, labels(page)?, page.text(".why-sentence")?);
    assert_eq!(told, 184);
    let link = shared_link(page)?;
    assert!(link.len() < 400, "{} characters", link.len());
    page.goto("about:blank")?;
    page.goto(&link)?;
    ready(page)?;
    assert_eq!((step(page)?, labels(page)?, page.text(".why-sentence")?), (told, seen, why));
    assert_eq!(page.count(".notice.is-failure")?, 0);
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_invalid_query_or_link_opens_the_first_run_and_says_why() {
    Visit::wide().still().run("bad-links", "?speed=fast&theme=%3Cb%3Ex&step=-1&controls=all", |page| {
        ready(page)?;
        read_the_errors_of_the_query(page)?;
        let markup = "v1.%3Cimg%20src=x%20onerror=alert(1)%3E";
        let long = format!("v1.{}", "A".repeat(40_000));
        for link in
            ["v1.AAAA", "v1.", "v9.AAAA", "v1z.////", "%F0%9F", "no-link-at-all", markup, long.as_str()]
        {
            open_an_invalid_link(page, link).with_context(|| format!("{link:.20}"))?;
        }
        check_that_the_error_covers_nothing_and_goes_with_its_run(page)?;
        keep_an_invalid_link_in_the_address_bar(page)
    });
}

fn read_the_errors_of_the_query(page: &Page) -> Result<()> {
    assert_eq!(page.count(".notice.is-failure")?, 1);
    let said = page.text(".notice.is-failure p")?;
    for name in ["speed=fast (wanted", "theme=<b>x (wanted", "step=-1 (wanted", "controls=all (wanted"] {
        assert!(said.contains(name), "{said}");
    }
    assert_eq!(page.count(".notice b")?, 0);
    assert_eq!(page.text(".speed-pick option:checked")?, "Guided");
    Ok(())
}

fn open_an_invalid_link(page: &mut Page, link: &str) -> Result<()> {
    page.goto("about:blank")?;
    page.goto(&page.server().url(&format!("#{link}")))?;
    ready(page)?;
    let said = page.text(".notice.is-failure p")?;
    assert!(said.starts_with("This link can't be opened: "), "{said}");
    assert!(page.text("h1")?.contains("A cut-off leader"));
    let kept = page.eval("return document.querySelector('.notice-link').value.length")?;
    assert!(kept.as_u64() >= Some(3), "{kept}");
    assert_eq!(page.count(".layout img")?, 0);
    Ok(())
}

fn check_that_the_error_covers_nothing_and_goes_with_its_run(page: &Page) -> Result<()> {
    let [_, y, _, h] = place(page, ".notice.is-failure")?;
    let [_, diagram, _, diagram_h] = place(page, ".spacetime-box")?;
    assert!(diagram + diagram_h <= y + 0.5 && y + h <= place(page, ".transport")?[1] + 0.5);
    from_menu(page, "scenarios", "First election")?;
    until_gone(page, ".notice.is-failure")
}

fn keep_an_invalid_link_in_the_address_bar(page: &mut Page) -> Result<()> {
    let bad = format!("#v1.{}@4700", "A".repeat(33_000));
    let is_in_address = format!("return location.hash === '{bad}'");
    page.goto("about:blank")?;
    page.goto(&page.server().url(&bad))?;
    for _ in 0..2 {
        ready(page)?;
        assert_eq!(page.count(".notice")?, 1, "nothing is said of its step");
        assert!(page.text(".notice p")?.starts_with("This link can't be opened: it is 33003 bytes long"));
        assert_eq!(page.eval("return document.querySelector('.notice-link').value.length")?, 33_003);
        assert!(page.text("h1")?.contains("A cut-off leader"));
        assert_eq!(page.eval(&is_in_address)?, true);
        page.reload()?;
    }
    // The run that is shown instead gets its own history entry when the reader changes that run.
    ready(page)?;
    let next = step(page)? + 1;
    page.key("ArrowRight")?;
    let has_own_address = format!("return location.hash.endsWith('@{next}')");
    page.wait_until(&has_own_address)?;
    page.back()?;
    says(page, ".notices", "Your run is unchanged")?;
    assert_eq!(page.eval(&is_in_address)?, true);
    page.forward()?;
    page.wait_until(&has_own_address)?;
    page.reload()?;
    at_step(page, next)
}

/// Raft with 15 servers and 5 clients that ask every 20 ms: 5,000,000 steps, as many as a link may have.
const LONGEST: &str = "#v1.BHJhZnQDAW4PB2NsaWVudHMFDmNsaWVudC1sb2FkLW1zFAEAwJaxAt7T";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_long_link_says_how_far_it_is_and_ends_where_one_stops_it() {
    Visit::wide().still().run("long-link", LONGEST, |page| {
        ready(page)?;
        page.wait_for(".way progress")?;
        page.key("ArrowRight")?;
        says(page, ".notices", "still loading")?;
        page.click(".way button")?;
        until_gone(page, ".way")?;
        let stopped = step(page)?;
        assert!(0 < stopped && stopped < 5_000_000, "stopped at {stopped}");
        page.key("ArrowRight")?;
        at_step(page, stopped + 1)?;
        page.key("ArrowLeft")?;
        at_step(page, stopped)?;
        // The whole run is still there, behind the part of it.
        page.back()?;
        page.wait_for(".way progress")?;
        page.forward()?;
        until_gone(page, ".way")?;
        at_step(page, stopped)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_text_or_a_change_that_is_too_long_for_a_link_is_refused() {
    let text = format!("protocol raft\n{}open here", "cut n1, n2 | others\nheal\nstep\n".repeat(1_538));
    let is_refused =
        "return document.querySelector('.notices').textContent.includes('too many commands for a link')";
    Visit::wide().still().run("full-link", "#raft/first-election", |page| {
        page.set_patience(std::time::Duration::from_secs(120));
        open_text(page)?;
        paste_a_million_lines(page)?;
        fill(page, "#run-text", &text)?;
        click_text(page, "dialog button", "Play this text")?;
        at_step(page, 3 * 1_538)?;
        until_gone(page, ".way")?;
        // Pausing and resuming n1 takes four bytes each time, and the link has room for fewer than 32 of them.
        page.key("1")?;
        for _ in 0..32 {
            page.key("z")?;
        }
        page.wait_until(is_refused)?;
        let last = step(page)?;
        assert!(3 * 1_538 < last && last < 3 * 1_538 + 32, "{last}");
        // A parameter that differs from its default is in the link, too.
        choose(page)?;
        page.wait_until(&format!("return !(() => {{ {is_refused} }})()"))?;
        click_text(page, ".twins .check", "Forget")?;
        page.wait_until(is_refused)?;
        assert_eq!(page.count(".twins input:checked")?, 0);
        page.reload()?;
        at_step(page, last)?;
        assert_eq!(page.count(".notice.is-failure")?, 0);
        Ok(())
    });
}

fn paste_a_million_lines(page: &Page) -> Result<()> {
    let is_pasted = page.eval(
        "const clipboardData = new DataTransfer(); clipboardData.setData('text', 'step\\n'.repeat(1e6)); \
         return document.getElementById('run-text') \
             .dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true}))",
    )?;
    assert_eq!(is_pasted, false);
    says(page, "#run-text-error", "1,000,000 lines")
}
