//! A node's accessible name, its style and the inspector agree.

use crate::steps::{at_step, focus, ready, step, texts};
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
    assert_eq!(drawn.len(), 7);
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
            focus(page, ".scrubber")?;
            let ahead = at - step(page)?;
            (0..ahead / 10).try_for_each(|_| page.key("PageUp"))?;
            (0..ahead % 10).try_for_each(|_| page.key("ArrowRight"))?;
            at_step(page, at)?;
            agree(page)?;
        }
        Ok(())
    });
}
