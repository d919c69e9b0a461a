//! The systems' figures, and the choice of the main picture.

use crate::steps::{at_step, axe, step};
use anyhow::{Result, ensure};
use playground_tests::{Page, Visit};
use serde_json::json;

/// The key step of each system's first scenario.
pub(crate) const KEY_STEPS: [(&str, u64); 32] = [
    ("raft", 174),
    ("paxos", 26),
    ("multi-paxos", 46),
    ("two-phase-commit", 12),
    ("pbft", 28),
    ("primary-backup", 80),
    ("quorum", 23),
    ("partition", 87),
    ("anti-entropy", 17),
    ("gossip", 60),
    ("crdt", 16),
    ("clocks", 8),
    ("clock-sync", 16),
    ("failure-detector", 712),
    ("leader-election", 19),
    ("lock", 29),
    ("retry", 330),
    ("circuit-breaker", 406),
    ("snapshot", 12),
    ("byzantine-generals", 10),
    ("hash-ring", 16),
    ("chain", 3),
    ("swim", 40),
    ("transactions", 26),
    ("spanner", 17),
    ("nakamoto", 13),
    ("two-generals", 3),
    ("broadcast", 5),
    ("mapreduce", 60),
    ("chord", 4),
    ("gfs", 60),
    ("cache-leases", 12),
];

/// Returns how many texts are visible in the main area, and each pair of them that overlaps.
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

/// Opens a system at a step, and waits until its picture is drawn in the site's typeface.
pub(crate) fn open(page: &Page, slug: &str, step: u64) -> Result<()> {
    page.eval(&format!("location.hash = '{slug}@{step}'"))?;
    page.wait_until(&format!("return document.querySelector('.layout')?.dataset.protocol === '{slug}'"))?;
    at_step(page, step)?;
    page.wait_for(if slug == "gossip" { ".stage-svg .node" } else { ".figures .drawing > *" })?;
    page.eval("return document.fonts.ready.then(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))))")?;
    Ok(())
}

fn check_every_system(visit: Visit, name: &str, query: &str) {
    visit.still().run(name, &format!("{query}#raft@1"), |page| {
        at_step(page, 1)?;
        let mut overlaps = vec![];
        for (slug, step) in KEY_STEPS {
            open(page, slug, step)?;
            let found = page.eval(FIND_OVERLAPS)?;
            ensure!(found["count"].as_u64() >= Some(6), "{slug} shows almost no text");
            if found["pairs"] != json!([]) {
                overlaps.push(format!("{slug}: {}", found["pairs"]));
            }
            page.screenshot(&format!("{name}-{slug}"))?;
        }
        ensure!(overlaps.is_empty(), "texts overlap:\n{}", overlaps.join("\n"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn no_text_overlaps_another_on_a_desktop() {
    check_every_system(Visit::wide().sized(1440, 900), "figure-desktop", "");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn no_text_overlaps_another_in_a_frame() {
    check_every_system(Visit::wide().sized(700, 560), "figure-frame", "?embed=1");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn no_text_overlaps_another_on_a_phone() {
    check_every_system(Visit::phone().sized(390, 664).dark(), "figure-phone", "");
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_overlap_is_found_and_the_typeface_is_loaded() {
    Visit::wide().still().run("figure-overlap", "#pbft@1", |page| {
        open(page, "pbft", 1)?;
        assert_eq!(
            page.eval("return [...document.fonts].map(font => font.family + ' ' + font.status)")?,
            json!(["Inter loaded"])
        );
        page.eval(
            "const title = document.querySelector('.figures figcaption'), copy = title.cloneNode(true); \
             copy.style.position = 'absolute'; title.before(copy)",
        )?;
        let title = page.text(".figures figcaption")?;
        assert_eq!(page.eval(FIND_OVERLAPS)?["pairs"], json!([format!("{title} / {title}")]));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_figure_passes_axe() {
    Visit::wide().still().dark().run("figure-axe", "#raft@1", |page| {
        at_step(page, 1)?;
        KEY_STEPS.into_iter().try_for_each(|(slug, step)| open(page, slug, step).and_then(|()| axe(page)))
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_figure_follows_stepping_back_and_the_keyboard_chooses_the_picture() {
    Visit::wide().still().run("figure-choice", "#pbft@12", |page| {
        open(page, "pbft", 12)?;
        let description =
            |page: &Page| page.eval("return document.querySelector('.figures .hidden').textContent");
        let before = description(page)?;
        page.key("ArrowRight")?;
        at_step(page, 13)?;
        assert_ne!(description(page)?, before);
        page.key("ArrowLeft")?;
        at_step(page, 12)?;
        assert_eq!(description(page)?, before);

        for (picture, figures, stages) in [("space-time", 0, 0), ("topology", 0, 1), ("figure", 1, 1)] {
            let button = format!("[data-picture={picture}]");
            page.eval(&format!("document.querySelector('{button}').focus()"))?;
            page.key("Enter")?;
            page.wait_for(&format!("{button}[aria-pressed=true]"))?;
            assert_eq!(
                (page.count(".stage-box > .figures")?, page.count(".stage")?),
                (figures, stages),
                "{picture}"
            );
            axe(page)?;
        }
        assert_eq!(step(page)?, 12);
        Ok(())
    });
}
