//! The main view with nothing unfolded: a large stage, and one side panel.

use crate::stage_layout::fits;
use crate::steps::{
    axe, choose, click_text, is_shown, open_panel, open_run, place, ready, resize, step, until_gone,
};
use anyhow::Result;
use playground_tests::{Page, Visit};

const DESKTOP: Visit = Visit::wide().plain().still();
const LAPTOP: Visit = DESKTOP.sized(1366, 657);

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_nodes_fill_a_large_stage_and_move_only_for_a_tool() {
    LAPTOP.run("side-panel", "#raft", |page| {
        ready(page)?;
        assert_eq!(step(page)?, 8);
        for (visit, share, margin) in [(LAPTOP, 0.45, 6.0), (DESKTOP, 0.6, 12.0)] {
            resize(page, visit)?;
            open_run(page, "raft@174")?;
            check_the_share_of_the_picture(page, visit, share)?;
            open_run(page, "raft")?;
            check_the_share_of_the_picture(page, visit, share)?;
            check_the_margins_of_the_nodes(page, margin)?;
            open_and_close_the_panels(page, visit.width_px)?;
        }
        drag_from_a_card_without_cutting(page)?;
        check_that_the_panels_stand_beside_the_stage(page)
    });
}

fn check_the_share_of_the_picture(page: &Page, visit: Visit, share_min: f64) -> Result<()> {
    let [left, _, _, height] = place(page, ".picture")?;
    let [figure_left, _, figure_width, _] = place(page, ".figures")?;
    let width = figure_left + figure_width - left;
    let share = width * height / f64::from(visit.width_px * visit.height_px);
    assert!(share >= share_min, "the picture has {share:.3} of a screen that is {} px wide", visit.width_px);
    Ok(())
}

fn check_the_margins_of_the_nodes(page: &Page, margin_min: f64) -> Result<()> {
    let [x, y, w, h] = place(page, ".stage-figure")?;
    let [left, top, across, down] = place(page, ".nodes")?;
    let margins = [left - x, top - y, x + w - left - across, y + h - top - down];
    assert!(margins.iter().all(|margin| (margin_min..64.0).contains(margin)), "{margins:?}");
    axe(page)
}

fn open_and_close_the_panels(page: &Page, width: u32) -> Result<()> {
    assert_eq!(page.count(".side")?, 0, "the panel has nothing to show");
    let before = place(page, "[data-lit=n3] .node-card")?;
    choose(page)?;
    assert_eq!(place(page, "[data-lit=n3] .node-card")?, before);
    page.key("4")?;
    page.wait_for(".inspected .heading")?;
    assert_eq!(place(page, "[data-lit=n3] .node-card")?, before);
    page.key("Escape")?;
    let side_width = |page: &Page| anyhow::Ok(place(page, ".side")?[2].round());
    assert_eq!(side_width(page)?, 286.0);
    for (key, opens) in [("m", ".measures"), ("x", ".explore .questions")] {
        page.key(key)?;
        page.wait_for(opens)?;
        assert_eq!(side_width(page)?, (f64::from(width) * 0.34).round(), "{opens}");
    }
    axe(page)?;
    page.key("Escape")?;
    until_gone(page, ".side")
}

fn drag_from_a_card_without_cutting(page: &Page) -> Result<()> {
    open_run(page, "raft")?;
    let (left, right) = (page.center("[data-lit=n4] .role")?, page.center("[data-lit=n1] .role")?);
    page.drag(&[left, (left.0, left.1 + 110.0), (right.0, right.1 + 110.0)])?;
    assert_eq!((step(page)?, page.count(".fence, .tick")?), (8, 0));
    Ok(())
}

fn check_that_the_panels_stand_beside_the_stage(page: &Page) -> Result<()> {
    open_run(page, "raft@174")?;
    let [_, top, ..] = place(page, ".stage-box")?;
    assert!(top <= 88.0, "the header and the phases take {top} px");
    page.click("[data-lit=n0] > [role=button]")?;
    page.wait_for(".inspected")?;
    let [x, _, w, _] = place(page, ".stage-box")?;
    assert!(x + w <= place(page, ".inspected")?[0] + 0.5, "the inspector stands beside the stage");
    fits(page, 1440, 900)?;
    choose(page)?;
    fits(page, 1440, 900)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn details_open_on_request_and_what_was_unfolded_stays_open() {
    LAPTOP.run("unfolded", "#raft", |page| {
        ready(page)?;
        read_the_simplifications_and_sources(page)?;
        step_to_a_finding_that_moves_nothing(page)?;
        open_panels_beside_the_finding(page)?;
        unfold_the_diagram_and_reload(page)
    });
}

fn read_the_simplifications_and_sources(page: &Page) -> Result<()> {
    open_panel(page, "Run")?;
    click_text(page, ".notes summary", "Simplifications and sources")?;
    page.wait_for(".notes .simplifications li")?;
    assert!(page.text(".notes .sources")?.contains("Ongaro"));
    axe(page)
}

fn step_to_a_finding_that_moves_nothing(page: &Page) -> Result<()> {
    open_run(page, "pbft/too-many-traitors@53")?;
    let before = place(page, ".stage-box")?;
    page.key("ArrowRight")?;
    page.wait_for(".finding.failed")?;
    assert_eq!(place(page, ".stage-box")?, before);
    axe(page)
}

fn open_panels_beside_the_finding(page: &Page) -> Result<()> {
    open_panel(page, "Events")?;
    page.wait_for(".events")?;
    choose(page)?;
    assert!(is_shown(page, ".finding")?);
    Ok(())
}

fn unfold_the_diagram_and_reload(page: &mut Page) -> Result<()> {
    let shown = |page: &Page| anyhow::Ok([is_shown(page, ".seed")?, is_shown(page, ".spacetime-figure")?]);
    assert_eq!(shown(page)?, [false; 2]);
    page.click(".unfold")?;
    page.click(".spacetime-fold")?;
    page.wait_until("return document.querySelector('.spacetime-figure')?.offsetHeight > 0")?;
    page.reload()?;
    ready(page)?;
    assert_eq!(shown(page)?, [true; 2]);
    Ok(())
}
