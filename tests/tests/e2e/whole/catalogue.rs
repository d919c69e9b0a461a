//! Checks every system at its key step for layout flaws and overlapping texts, and on a desktop for accessibility.

use super::{Screen, flaws};
use crate::figures::{key_steps, open};
use crate::steps::{axe, open_run, settle};
use anyhow::{Context, Result, ensure};
use playground_tests::Page;
use serde_json::json;

/// A script that returns the number of visible text labels in the main area, and each pair of labels that overlap.
const FIND_OVERLAPS: &str = r"
const box = document.querySelector('.stage-box');
const walker = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
const texts = [];
while (walker.nextNode()) {
    const node = walker.currentNode, parent = node.parentElement;
    const isShown = parent.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    if (!node.data.trim() || !isShown || parent.closest('.hidden, .unseen, title, [data-folded]')) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
        // A line's box is taller than its letters.
        const text = { name: node.data.trim(), parent, left, right, top: top + height / 5, bottom: bottom - height / 5 };
        for (let outer = parent; outer !== box; outer = outer.parentElement) {
            if (getComputedStyle(outer).overflowX === 'visible') continue;
            const clip = outer.getBoundingClientRect();
            for (const side of ['left', 'top']) text[side] = Math.max(text[side], clip[side]);
            for (const side of ['right', 'bottom']) text[side] = Math.min(text[side], clip[side]);
        }
        texts.push(text);
    }
}
const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
    && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
const pairs = texts.flatMap((a, index) => texts.slice(index + 1).filter(b => a.parent !== b.parent && overlap(a, b)).map(b => a.name + ' / ' + b.name));
return { count: texts.length, pairs };
";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn all_systems_are_whole_on_a_desktop() {
    check_systems(Screen::Desktop);
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn all_systems_are_whole_in_a_frame() {
    check_systems(Screen::Frame);
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn all_systems_are_whole_on_a_phone() {
    check_systems(Screen::Phone);
}

fn check_systems(screen: Screen) {
    screen.check("systems", |page| {
        let mut found = Vec::new();
        for (slug, step) in key_steps() {
            open(page, slug, step)?;
            let mut own = check_with_least_room(page, screen).context(slug)?;
            own.extend(flaws_with_and_without_a_selection(page)?);
            found.extend(own.iter().map(|flaw| format!("{slug}@{step}: {flaw}")));
        }
        open_run(page, "ping-pong@1")?;
        found.extend(
            flaws_with_and_without_a_selection(page)?.iter().map(|flaw| format!("ping-pong@1: {flaw}")),
        );
        Ok(found)
    });
}

fn flaws_with_and_without_a_selection(page: &Page) -> Result<Vec<String>> {
    let mut found = flaws(page)?;
    page.eval("document.body.dispatchEvent(new KeyboardEvent('keydown', {key: '1', bubbles: true}))")?;
    page.wait_for(".toolbar")?;
    found.extend(flaws(page)?.iter().map(|flaw| format!("with a selection, {flaw}")));
    Ok(found)
}

/// Returns the text labels that overlap in the layout that leaves the least space for the cluster picture.
/// On a desktop, also checks that layout's accessibility.
fn check_with_least_room(page: &Page, screen: Screen) -> Result<Vec<String>> {
    set_least_room(page, screen, true)?;
    settle(page)?;
    let found = overlaps(page)?;
    if screen == Screen::Desktop {
        axe(page)?;
    }
    set_least_room(page, screen, false)?;
    Ok(found)
}

/// Minimises the space for the cluster picture if `is_least` is set, and restores it otherwise.
/// An iframe gets a fixed height; on other screens, the controls and the space-time diagram are expanded.
fn set_least_room(page: &Page, screen: Screen, is_least: bool) -> Result<()> {
    if screen == Screen::Frame {
        return page
            .eval_with("frameElement.style.height = arguments[0] ? '560px' : ''", &[json!(is_least)])
            .map(drop);
    }
    let buttons = if is_least { [".unfold", ".spacetime-fold"] } else { [".spacetime-fold", ".unfold"] };
    let press = "const button = document.querySelector(arguments[0]); button?.click(); return !!button";
    buttons.iter().try_for_each(|button| {
        page.wait_until_with(press, &[json!(format!("{button}[aria-expanded={}]", !is_least))])
    })
}

/// Returns each pair of texts in the main area that overlap.
pub(super) fn overlaps(page: &Page) -> Result<Vec<String>> {
    let mut found = page.eval(FIND_OVERLAPS)?;
    ensure!(found["count"].as_u64() >= Some(6), "the picture has almost no text");
    Ok(serde_json::from_value(found["pairs"].take())?)
}
