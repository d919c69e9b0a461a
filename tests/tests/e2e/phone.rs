//! The page on a phone: touch, scrolling, and what stays in sight.

use crate::steps::{
    at_step, axe, click_text, figure_lines, from_header, open_panel, open_run, place, ready, until_gone,
    until_label,
};
use anyhow::{Context, Result, ensure};
use playground_tests::{Page, Visit};

const TALL: Visit = Visit::phone().still();
/// A phone viewport whose height is reduced by the browser's toolbars.
const SHORT: Visit = TALL.sized(390, 664);

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn faults_are_injected_by_touch() {
    TALL.run("touch", "#raft@174", |page| {
        ready(page)?;
        axe(page)?;
        page.become_viewer(&TALL.dark())?;
        select_and_crash_a_node(page)?;
        cut_with_a_finger(page)?;
        check_that_marks_do_not_overlap(page)
    });
}

fn select_and_crash_a_node(page: &Page) -> Result<()> {
    assert_eq!(figure_lines(page)?.len(), 5);
    assert!(page.count(".node .role")? >= 5, "each server says its role");
    page.tap("[data-lit=n2] > [role=button]")?;
    page.wait_for(".toolbar")?;
    let [_, y, _, h] = place(page, ".stage-figure")?;
    assert!(place(page, ".toolbar")?[1] >= y + h - 0.5);
    page.wait_for(".node.is-selected")?;
    page.wait_for(".inspected .heading")?;
    axe(page)?;
    click_text(page, ".toolbar button", "Details")?;
    page.wait_until("return document.activeElement.id === 'side' && scrollY > 0")?;
    page.eval("scrollTo(0, 0)")?;
    click_text(page, ".toolbar button", "Crash")?;
    until_label(page, 2, "crashed")
}

fn cut_with_a_finger(page: &Page) -> Result<()> {
    open_run(page, "raft@174")?;
    until_gone(page, ".node.is-crashed")?;
    assert_eq!(page.count(".fence")?, 0);
    let [x, _, width, _] = place(page, ".stage-svg")?;
    // Between n5 and n4.
    let heights =
        (page.center("[data-lit=n4] > [role=button]")?, page.center("[data-lit=n3] > [role=button]")?);
    let between = (heights.0.1 + heights.1.1) / 2.0;
    page.drag_as("touch", &[(x + 8.0, between), (x + width / 2.0, between), (x + width - 8.0, between)])?;
    page.wait_for(".fence")
}

fn check_that_marks_do_not_overlap(page: &Page) -> Result<()> {
    let overlaps = "return ['.scrubber text', '.scrubber .mark'].some(selector => {
        const boxes = [...document.querySelectorAll(selector)].map(e => e.getBoundingClientRect());
        return boxes.some(a => boxes.some(b => a !== b && a.left < b.right && b.left < a.right));
    })";
    open_run(page, "raft/figure-8@96")?;
    page.wait_for(".scrubber text")?;
    assert_eq!(page.eval(overlaps)?, false);
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_newcomer_reads_a_run_and_scrolls_to_its_details() {
    SHORT.plain().run("phone-reading", "#raft", |page| {
        ready(page)?;
        look_up_a_term_and_step(page)?;
        open_the_guards_and_the_search(page)?;
        page.key("Escape")?;
        until_gone(page, ".explore")?;
        open_the_actions_without_a_topology(page)?;
        swipe_over_the_nodes(page)
    });
}

fn look_up_a_term_and_step(page: &Page) -> Result<()> {
    let before = place(page, "[data-lit=n3] .node-card")?;
    axe(page)?;
    click_text(page, ".story .term", "majority")?;
    assert!(page.text(".notice")?.contains("more than half"));
    page.tap(".playback-buttons .step")?;
    at_step(page, 9)?;
    page.eval("scrollTo(0, 0)")?;
    assert_eq!(place(page, "[data-lit=n3] .node-card")?, before);
    Ok(())
}

fn open_the_guards_and_the_search(page: &Page) -> Result<()> {
    open_run(page, "raft@60")?;
    page.tap(".why-more")?;
    assert!(page.text(".reason .guard")?.contains("no leader heard"));
    assert!(place(page, ".reason .guard")?[1] < place(page, ".foot")?[1]);
    page.tap(".inspected .heading button")?;
    page.wait_until("return scrollY === 0")?;
    from_header(page, "Search runs")?;
    page.wait_until("return document.querySelector('.explore')?.getBoundingClientRect().top < 100")
}

fn open_the_actions_without_a_topology(page: &Page) -> Result<()> {
    open_run(page, "leader-election")?;
    ready(page)?;
    assert_eq!(page.count(".stage, .toolbar")?, 0);
    page.key("1")?;
    page.tap(".toolbar .menu-button")?;
    page.wait_for("#slider-clock-speed")?;
    page.key("Escape")
}

fn swipe_over_the_nodes(page: &Page) -> Result<()> {
    open_run(page, "raft")?;
    page.wait_until("return scrollY === 0")?;
    let [x, y, width, height] = place(page, ".stage-svg")?;
    page.drag_as("touch", &[0.95, 0.7, 0.4, 0.05].map(|share| (x + 0.6 * width, y + share * height)))?;
    page.wait_until("return scrollY > 0")?;
    assert_eq!(page.count(".fence")?, 0);
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn play_stays_in_sight_and_the_panels_have_the_whole_width() {
    SHORT.run("phone-panels", "#raft@174", |page| {
        ready(page)?;
        choose_a_faulty_variant_in_setup(page)?;
        open_panel(page, "Run")?;
        for slug in ["clocks", "partition", "quorum", "leader-election"] {
            open_run(page, slug)?;
            ready(page)?;
            check_that_play_is_in_sight(page).context(slug)?;
        }
        open_an_anomaly(page)
    });
}

fn choose_a_faulty_variant_in_setup(page: &Page) -> Result<()> {
    page.tap(".tabs button:nth-child(4)")?;
    page.wait_for(".choice-body")?;
    let [.., width, height] = place(page, ".side")?;
    ensure!(width.round() as u32 == 390 && height > 400.0, "{width} wide, {height} high");
    // Once a scenario is chosen, its picture is in view.
    page.wait_until("return scrollY > 0")?;
    click_text(page, ".twins .quiet", "See it break")?;
    page.wait_until("return scrollY === 0")
}

fn check_that_play_is_in_sight(page: &Page) -> Result<()> {
    page.wait_for(".overview-line .picture-choice")?;
    page.wait_until(
        "return document.querySelector('.playback-buttons').getBoundingClientRect().bottom <= innerHeight",
    )
}

fn open_an_anomaly(page: &Page) -> Result<()> {
    open_run(page, "primary-backup@70")?;
    page.tap(".finding .verdict-icon.anomaly")?;
    page.wait_for(".properties li.anomaly")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_phone_on_its_side_keeps_the_stage_and_the_main_button_in_sight() {
    TALL.new().sized(844, 342).run("phone-side", "#raft/first-minute", |page| {
        page.wait_until("return document.querySelector('.tour p')?.textContent.length > 9")?;
        [".stage-box", ".tour p", ".tour .button"].iter().try_for_each(|part| in_sight(page, part))?;
        ensure!(place(page, ".tour")?[1] > place(page, ".stage-box")?[1], "it is told under the stage");
        open_run(page, "raft@174")?;
        [".stage-box", ".why-sentence", ".playback-buttons .primary"]
            .iter()
            .try_for_each(|part| in_sight(page, part))?;
        ensure!(
            place(page, ".stage-box")?[3] >= 200.0,
            "the stage is {} high",
            place(page, ".stage-box")?[3]
        );
        Ok(())
    });
}

fn in_sight(page: &Page, part: &str) -> Result<()> {
    let [_, y, _, h] = place(page, part)?;
    ensure!(h > 20.0 && y >= 0.0 && y + h <= 342.5, "{part} is at {y}, {h} high");
    Ok(())
}
