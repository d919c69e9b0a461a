//! Links: what is copied opens the same step of the same run; what is broken opens the first run and says why.

use crate::drafts::{fill, open_text};
use crate::steps::{
    TOGGLE, at_step, choose, click_text, from_header, from_menu, labels, place, ready, step, until_gone,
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
fn a_copied_link_opens_the_same_step_of_the_same_run() {
    Visit::wide().still().run("link", "", |page| {
        ready(page)?;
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
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_link_to_a_scenario_keeps_its_name_and_caption() {
    Visit::wide().still().run("named-link", "", |page| {
        ready(page)?;
        let (title, caption) = (page.text("h1")?, page.text(".caption")?);
        let link = shared_link(page)?;
        page.goto("about:blank")?;
        page.goto(&link)?;
        ready(page)?;
        assert_eq!((page.text("h1")?, page.text(".caption")?), (title, caption));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_address_follows_at_rest_and_survives_a_reload() {
    Visit::wide().still().run("address", "?theme=dark#raft@174", |page| {
        ready(page)?;
        page.key("ArrowRight")?;
        page.wait_until("return location.search === '?theme=dark' && /^#v1.*@175$/.test(location.hash)")?;
        page.reload()?;
        ready(page)?;
        assert_eq!(step(page)?, 175);
        Ok(())
    });
}

/// The error in each link is shown, the link is kept, and the first run stands there.
#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_bad_link_opens_the_first_run_and_says_why() {
    let hostile = "v1.%3Cimg%20src=x%20onerror=alert(1)%3E";
    let long = format!("v1.{}", "A".repeat(40_000));
    Visit::wide().still().run("bad-links", "", |page| {
        ready(page)?;
        let opened = page.eval("return location.href")?;
        let home = opened.as_str().context("an address")?.split('#').next().unwrap_or_default();
        let home = home.split('?').next().unwrap_or_default().to_owned();
        for bad in
            ["v1.AAAA", "v1.", "v9.AAAA", "v1z.////", "%F0%9F", "no-link-at-all", hostile, long.as_str()]
        {
            page.goto("about:blank")?;
            page.goto(&format!("{home}#{bad}"))?;
            ready(page).with_context(|| bad.chars().take(20).collect::<String>())?;
            let said = page.text(".notice.is-failure p")?;
            assert!(said.starts_with("This link can't be opened: "), "{said}");
            assert!(page.text("h1")?.contains("A cut-off leader"));
            let kept = page.eval("return document.querySelector('.notice-link').value.length")?;
            assert!(kept.as_u64() >= Some(3.min(bad.len() as u64)), "{kept}");
            assert_eq!(page.count(".layout img")?, 0);
        }
        // It covers nothing, and is not about the next run.
        let [_, y, _, h] = place(page, ".notice.is-failure")?;
        let [_, diagram, _, diagram_h] = place(page, ".spacetime-box")?;
        assert!(diagram + diagram_h <= y + 0.5 && y + h <= place(page, ".transport")?[1] + 0.5);
        from_menu(page, "scenarios", "First election")?;
        until_gone(page, ".notice.is-failure")?;
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn settings_that_cannot_be_read_fall_back_to_their_defaults() {
    let query = "?speed=fast&theme=%3Cb%3Ex&step=-1&controls=all";
    Visit::wide().still().run("bad-settings", query, |page| {
        ready(page)?;
        assert_eq!(page.count(".notice.is-failure")?, 1);
        let said = page.text(".notice.is-failure p")?;
        for name in ["speed=fast (wanted", "theme=<b>x (wanted", "step=-1 (wanted", "controls=all (wanted"] {
            assert!(said.contains(name), "{said}");
        }
        assert_eq!(page.count(".notice b")?, 0);
        assert_eq!(page.text(".speed-pick option:checked")?, "Guided");
        Ok(())
    });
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
        page.wait_until("return document.querySelector('.notices').textContent.includes('still loading')")?;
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
fn a_link_that_cannot_be_opened_stays_in_the_address_bar() {
    let bad = format!("#v1.{}@4700", "A".repeat(33_000));
    let is_in_address = format!("return location.hash === '{bad}'");
    Visit::wide().still().run("bad-link-stays", &bad, |page| {
        for _ in 0..2 {
            ready(page)?;
            assert_eq!(page.count(".notice")?, 1, "nothing is said of its step");
            assert!(page.text(".notice p")?.starts_with("This link can't be opened: it is 33003 bytes long"));
            assert_eq!(page.eval("return document.querySelector('.notice-link').value.length")?, 33_003);
            assert_eq!(page.eval(&is_in_address)?, true);
            page.reload()?;
        }
        // The run shown instead gets an entry of its own when the reader changes it.
        ready(page)?;
        let next = step(page)? + 1;
        page.key("ArrowRight")?;
        let has_own_address = format!("return location.hash.endsWith('@{next}')");
        page.wait_until(&has_own_address)?;
        page.back()?;
        page.wait_until(
            "return document.querySelector('.notices').textContent.includes('Your run is unchanged')",
        )?;
        assert_eq!(page.eval(&is_in_address)?, true);
        page.forward()?;
        page.wait_until(&has_own_address)?;
        page.reload()?;
        at_step(page, next)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_change_that_would_make_the_link_too_long_is_refused() {
    let text = format!("protocol raft\n{}open here", "cut n1, n2 | others\nheal\nstep\n".repeat(1_538));
    let is_refused =
        "return document.querySelector('.notices').textContent.includes('too many commands for a link')";
    Visit::wide().still().run("full-link", "#raft/first-election", |page| {
        page.set_patience(std::time::Duration::from_secs(120));
        open_text(page)?;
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

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_that_waits_for_a_request_does_not_ask_for_a_step() {
    Visit::wide().still().run("idle-start", "#lock", |page| {
        ready(page)?;
        page.click(".seed")?;
        at_step(page, 0)?;
        assert_eq!(page.attribute(TOGGLE, "aria-disabled")?.as_deref(), Some("true"));
        assert_eq!(
            page.text(".why-sentence")?,
            "Nothing happens until a client sends a request: select a client and choose an operation."
        );
        page.screenshot("idle-start")
    });
}
