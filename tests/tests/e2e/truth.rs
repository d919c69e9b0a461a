//! The page never contradicts the run: at every looked-at step what is read, heard and drawn of a node is one thing.

use crate::steps::{at_step, figure_lines, press_until, ready, step, texts};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};

/// Node by node: what is heard, how it is drawn, and what the inspector says.
fn agree(page: &Page) -> Result<()> {
    let at = step(page)?;
    let drawn = texts(
        page,
        "return [...document.querySelectorAll('.node')].map(e => e.getAttribute('class') + '|' + \
         e.querySelector('[role=button]').getAttribute('aria-label'))",
    )?;
    for (number, node) in drawn.iter().enumerate() {
        let (class, heard) = node.split_once('|').context("a class and a label")?;
        let mut heard = heard.split(", ");
        let (name, role) = (heard.next().unwrap_or_default(), heard.next().unwrap_or_default());
        page.key(&(number + 1).to_string())?;
        let named =
            format!("return document.querySelector('.inspected h2')?.firstChild.textContent === '{name}'");
        page.wait_until(&named)?;
        assert_eq!(page.text(".inspected h2 .role")?, role, "step {at}, {name}");
        assert_eq!(class.contains("leads"), role == "leader", "step {at}, {name}: {class}");
        assert_eq!(class.contains("is-crashed"), role == "crashed", "step {at}, {name}: {class}");
    }
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn label_role_and_style_agree_all_through_the_first_story() {
    Visit::wide().still().run("truth", "?step=0", |page| {
        ready(page)?;
        for at in (0..=254).step_by(17) {
            page.eval("document.querySelector('.scrubber').focus()")?;
            let ahead = at - step(page)?;
            (0..ahead / 10).try_for_each(|_| page.key("PageUp"))?;
            (0..ahead % 10).try_for_each(|_| page.key("ArrowRight"))?;
            at_step(page, at)?;
            agree(page)?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn entries_are_read_by_their_values_and_terms_are_small_print() {
    Visit::wide().still().run("values", "", |page| {
        ready(page)?;
        // c1 gave x = 7 to the leader that is cut off with one follower.
        let logs = figure_lines(page)?;
        let conflicts = logs.iter().map(|log| log.contains("x ← 7 (term 1, conflicts"));
        assert_eq!(Vec::from_iter(conflicts), [true, true, false, false, false]);
        assert!(
            logs[2].contains("index 3 no-op (term 3, committed); index 4 x ← 9 (term 3, committed)"),
            "{logs:?}"
        );
        page.screenshot("values")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_client_shows_the_replies_that_it_has_collected() {
    Visit::wide().still().run("replies", "?step=1#pbft", |page| {
        page.wait_until("return document.querySelector('h1')?.textContent.startsWith('PBFT')")?;
        ready(page)?;
        let counter =
            "document.querySelector('[data-lit=n4] .node-counter').textContent.replace(/\\s/g, ' ')";
        assert_eq!(page.eval(&format!("return {counter}"))?, "replies 0 of 2");
        press_until(page, "ArrowRight", &format!("return {counter} !== 'replies 0 of 2'"))?;
        assert_eq!(
            page.eval(&format!("return {counter}"))?,
            "replies 1 of 2",
            "replies arrive one at a time"
        );
        page.screenshot("replies")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_broken_property_is_said_where_it_breaks() {
    Visit::wide().still().run("violation", "", |page| {
        ready(page)?;
        page.eval("location.hash = 'raft/figure-8-twin'")?;
        page.wait_until("return document.querySelector('h1').textContent.includes('Faulty variant')")?;
        press_until(page, "Shift+ArrowRight", "return !!document.querySelector('.finding.broken')")?;
        assert!(page.text(".finding")?.contains(&format!("is violated at step {}", step(page)?)));
        // The witness has crashed; the figure still shows the entry that it committed.
        let logs = figure_lines(page)?;
        assert!(logs[0].contains("crashed") && logs[0].contains("index 2"), "{logs:?}");
        assert_eq!(page.count(".figures .conclusion.harmful")?, 1);
        assert_eq!(page.count(".finding .verdict-icon.broken")?, 1);
        let broken = step(page)?;
        page.key("ArrowRight")?;
        page.click(".finding button")?;
        page.click(".properties li.broken .button")?;
        at_step(page, broken)
    });
}
