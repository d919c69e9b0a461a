//! Crash, cut, drop and deliver with the mouse. Back undoes each.

use crate::steps::{
    choose, click_text, flights, focus, from_menu, labels, open_run, place, ready, says, step, until_gone,
    until_label,
};
use anyhow::Result;
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn faults_are_injected_and_repaired_by_mouse() {
    Visit::wide().still().run("mouse", "?speed=16#raft@174", |page| {
        ready(page)?;
        crash_and_restart_a_node_and_undo_both(page)?;
        drop_a_message(page)?;
        partition_and_heal_in_each_way(page)?;
        deliver_a_message_by_hand(page)
    });
}

fn crash_and_restart_a_node_and_undo_both(page: &Page) -> Result<()> {
    page.click("[data-lit=n1] > [role=button]")?;
    page.wait_for(".toolbar")?;
    assert!(page.text(".inspected .heading")?.starts_with("n2"));
    let opened = step(page)?;
    click_text(page, ".toolbar button", "Crash")?;
    until_label(page, 1, "crashed")?;
    assert!(page.text(".inspected")?.contains("the crash wiped it"));
    click_text(page, ".toolbar button", "Restart")?;
    until_label(page, 1, "follower")?;
    page.key("ArrowLeft")?;
    until_label(page, 1, "crashed")?;
    page.key("ArrowLeft")?;
    until_label(page, 1, "follower")?;
    assert_eq!(step(page)?, opened);
    page.click(".inspected .heading button")?;
    until_gone(page, ".inspected")
}

fn drop_a_message(page: &Page) -> Result<()> {
    open_run(page, "raft@174")?;
    let before = flights(page)?;
    let id = before.first().expect("a message in flight");
    page.click(&format!("[data-lit=m{id}] > [role=button]"))?;
    page.wait_for(".inspected .heading")?;
    assert!(page.text(".inspected")?.contains("Why it was sent"));
    page.key("d")?;
    until_gone(page, &format!("[data-lit=m{id}].flight"))?;
    assert_eq!(flights(page)?.len(), before.len() - 1);
    page.key("d")?;
    says(page, ".notice", "does nothing here")
}

fn deliver_a_message_by_hand(page: &Page) -> Result<()> {
    open_run(page, "raft@174")?;
    choose(page)?;
    click_text(page, ".network .check", "Manual delivery")?;
    page.wait_until("return document.querySelector('.network input').checked")?;
    let held = flights(page)?;
    let before = labels(page)?;
    page.key("Shift+ArrowRight")?;
    for id in &held {
        assert!(flights(page)?.contains(id), "{id} waits");
    }
    page.eval("document.querySelector('.flight > [role=button]').dispatchEvent(new MouseEvent('contextmenu', {bubbles: true}))")?;
    assert!(
        page.text(".toolbar")?.contains("Drop") && page.text(".inspected")?.contains("until you deliver it")
    );
    // One click delivers the held message.
    page.click(&format!("[data-lit=m{}] > [role=button]", held[0]))?;
    until_gone(page, &format!("[data-lit=m{}].flight", held[0]))?;
    assert_ne!(labels(page)?, before);
    Ok(())
}

fn partition_and_heal_in_each_way(page: &Page) -> Result<()> {
    open_run(page, "raft@174")?;
    draw_a_line_under_n1(page)?;
    page.key("ArrowLeft")?;
    until_gone(page, ".fence")?;
    open_run(page, "raft@174")?;
    draw_a_line_under_n1(page)?;
    heal_at_the_fence_by_mouse_and_by_keyboard(page)?;
    partition_in_the_menu_and_heal_in_setup(page)
}

fn draw_a_line_under_n1(page: &Page) -> Result<()> {
    let [x, _, width, _] = place(page, ".stage-svg")?;
    // Between n1 at the top and all others.
    let between = (page.center("[data-lit=n0]")?.1 + page.center("[data-lit=n1]")?.1) / 2.0;
    page.drag(&[(x + width * 0.2, between), (x + width / 2.0, between), (x + width * 0.8, between)])?;
    page.wait_for(".fence")
}

fn heal_at_the_fence_by_mouse_and_by_keyboard(page: &Page) -> Result<()> {
    page.wait_for(".fence-sign")?;
    assert_eq!(
        page.text(".heal title")?.split(" and ").next(),
        Some("Heal the partition between n1, c1, c2")
    );
    page.click(".fence-sign")?;
    until_gone(page, ".fence")?;
    // A cut that was healed by mistake comes back with a step back.
    page.key("ArrowLeft")?;
    page.wait_for(".fence")?;
    focus(page, ".fence-stop")?;
    page.key("Enter")?;
    until_gone(page, ".fence")?;
    page.wait_until("return document.activeElement.closest('.node')")?;
    // Letters act on the focused element, though a node is selected.
    page.key("ArrowLeft")?;
    page.wait_for(".fence")?;
    page.key("2")?;
    focus(page, ".fence-stop")?;
    page.key("c")?;
    says(page, ".notices", "r or Enter heals it")?;
    assert_eq!(page.count(".node.is-crashed")?, 0);
    page.key("r")?;
    until_gone(page, ".fence")
}

fn partition_in_the_menu_and_heal_in_setup(page: &Page) -> Result<()> {
    page.key("1")?;
    from_menu(page, "more-actions", "Partition the network")?;
    click_text(page, ".cut-form .check", "n1")?;
    click_text(page, ".cut-form .button", "Create partition")?;
    says(page, ".notice", "a node on each side")?;
    from_menu(page, "more-actions", "Partition the network")?;
    click_text(page, ".cut-form .check", "n2")?;
    click_text(page, ".cut-form .button", "Create partition")?;
    page.wait_for(".fence")?;
    choose(page)?;
    click_text(page, ".network .button", "Heal all")?;
    until_gone(page, ".fence")
}
