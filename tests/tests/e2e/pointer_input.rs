//! Crash, cut, drop and deliver, by mouse, touch and keyboard. Back undoes each.

use crate::steps::{
    choose, click_text, flights, from_menu, labels, place, ready, step, until_gone, until_label,
};
use playground_tests::Visit;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_node_is_crashed_and_started_by_mouse() {
    Visit::wide().still().run("crash-mouse", "", |page| {
        ready(page)?;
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
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_node_is_crashed_and_started_by_keyboard() {
    Visit::wide().still().run("crash-keys", "", |page| {
        ready(page)?;
        page.key("2")?;
        page.wait_for(".node.is-selected")?;
        page.key("c")?;
        until_label(page, 1, "crashed")?;
        page.key("c")?;
        until_label(page, 1, "follower")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_cut_is_chosen_in_the_menu_and_healed() {
    Visit::wide().still().run("cut-menu", "", |page| {
        ready(page)?;
        page.key("1")?;
        from_menu(page, "more-actions", "Partition the network")?;
        click_text(page, ".cut-form .check", "n1")?;
        click_text(page, ".cut-form .button", "Create partition")?;
        page.wait_until(
            "return document.querySelector('.notice')?.textContent.includes('a node on each side')",
        )?;
        from_menu(page, "more-actions", "Partition the network")?;
        click_text(page, ".cut-form .check", "n2")?;
        click_text(page, ".cut-form .button", "Create partition")?;
        page.wait_for(".fence")?;
        choose(page)?;
        click_text(page, ".network .button", "Heal all")?;
        until_gone(page, ".fence")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_line_across_the_stage_cuts_what_it_crosses() {
    Visit::wide().still().run("cut-line", "", |page| {
        ready(page)?;
        let [x, _, width, _] = place(page, ".stage-svg")?;
        // Between n1 at the top and all others.
        let between = (page.center("[data-lit=n0]")?.1 + page.center("[data-lit=n1]")?.1) / 2.0;
        page.drag(&[(x + width * 0.2, between), (x + width / 2.0, between), (x + width * 0.8, between)])?;
        page.wait_for(".fence")?;
        page.screenshot("cut")?;
        page.key("ArrowLeft")?;
        until_gone(page, ".fence")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_cut_is_healed_where_it_is_drawn_by_mouse_and_by_keyboard() {
    Visit::wide().still().run("heal-fence", "", |page| {
        ready(page)?;
        let [x, _, width, _] = place(page, ".stage-svg")?;
        let between = (page.center("[data-lit=n0]")?.1 + page.center("[data-lit=n1]")?.1) / 2.0;
        page.drag(&[(x + width * 0.2, between), (x + width / 2.0, between), (x + width * 0.8, between)])?;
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
        page.eval("document.querySelector('.fence-stop').focus()")?;
        page.key("Enter")?;
        until_gone(page, ".fence")?;
        page.wait_until("return document.activeElement.closest('.node')")?;
        // Letters act on the focused element, though a node is selected.
        page.key("ArrowLeft")?;
        page.wait_for(".fence")?;
        page.key("2")?;
        page.eval("document.querySelector('.fence-stop').focus()")?;
        page.key("c")?;
        page.wait_until(
            "return document.querySelector('.notices').textContent.includes('r or Enter heals it')",
        )?;
        assert_eq!(page.count(".node.is-crashed")?, 0);
        page.key("r")?;
        until_gone(page, ".fence")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_swipe_over_the_nodes_scrolls_and_cuts_nothing() {
    Visit::phone().plain().still().sized(390, 664).run("scroll-touch", "#raft", |page| {
        ready(page)?;
        let [x, y, width, height] = place(page, ".stage-svg")?;
        page.drag_as("touch", &[0.95, 0.7, 0.4, 0.05].map(|share| (x + 0.6 * width, y + share * height)))?;
        page.wait_until("return scrollY > 0")?;
        assert_eq!(page.count(".fence")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_finger_cuts_on_a_phone() {
    Visit::phone().still().run("cut-touch", "", |page| {
        ready(page)?;
        let [x, _, width, _] = place(page, ".stage-svg")?;
        // Between n5 and n4.
        let heights =
            (page.center("[data-lit=n4] > [role=button]")?, page.center("[data-lit=n3] > [role=button]")?);
        let between = (heights.0.1 + heights.1.1) / 2.0;
        page.drag_as("touch", &[(x + 8.0, between), (x + width / 2.0, between), (x + width - 8.0, between)])?;
        page.wait_for(".fence")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_message_is_dropped() {
    Visit::wide().still().run("drop", "", |page| {
        ready(page)?;
        let before = flights(page)?;
        let id = before.first().expect("a message in flight");
        page.click(&format!("[data-lit=m{id}] > [role=button]"))?;
        page.wait_for(".inspected .heading")?;
        assert!(page.text(".inspected")?.contains("Why it was sent"));
        page.key("d")?;
        until_gone(page, &format!("[data-lit=m{id}].flight"))?;
        assert_eq!(flights(page)?.len(), before.len() - 1);
        page.key("d")?;
        page.wait_until("return document.querySelector('.notice')?.textContent.includes('does nothing here')")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn in_manual_mode_nothing_arrives_but_by_hand() {
    Visit::wide().still().run("manual", "?speed=16#raft@174", |page| {
        ready(page)?;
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
        assert!(page.text(".toolbar")?.contains("Drop") && page.text(".inspected")?.contains("until you deliver it"));
        // One tap.
        page.click(&format!("[data-lit=m{}] > [role=button]", held[0]))?;
        until_gone(page, &format!("[data-lit=m{}].flight", held[0]))?;
        assert_ne!(labels(page)?, before);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_the_buttons_under_the_figure_do_what_they_say() {
    Visit::phone().still().run("docked-buttons", "", |page| {
        crate::steps::ready(page)?;
        page.eval(
            "document.querySelector('.node[data-lit=n3]').dispatchEvent(new MouseEvent('click', {bubbles: true}))",
        )?;
        page.wait_for(".toolbar button")?;
        crate::steps::click_text(page, ".toolbar button", "Crash")?;
        crate::steps::until_label(page, 3, "crashed")
    });
}

/// Whether the row of buttons lies on nothing that must be read.
const CLEAR: &str = "const of = e => e.getBoundingClientRect(); const row = of(document.querySelector('.toolbar')); \
    const things = document.querySelectorAll('.node .node-card, .node .epoch'); \
    return row.width > 0 && ![...things].some(e => { const r = of(e); return r.left < row.right - 1 \
        && row.left < r.right - 1 && r.top < row.bottom - 1 && row.top < r.bottom - 1 })";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_row_of_buttons_covers_no_node_and_no_words() {
    Visit::wide().still().run("buttons-clear", "", |page| {
        ready(page)?;
        for width in [1440, 1024, 768] {
            page.become_viewer(&Visit::wide().still().sized(width, 800))?;
            for node in 1..=5 {
                page.key(&node.to_string())?;
                page.wait_for(&format!(".node.is-selected[data-lit=n{}]", node - 1))?;
                page.wait_until(CLEAR)?;
            }
            page.eval("document.querySelector('.flight [role=button]').focus()")?;
            page.key("Enter")?;
            page.wait_for(".flight.is-selected")?;
            page.wait_until(CLEAR)?;
        }
        Ok(())
    });
}
