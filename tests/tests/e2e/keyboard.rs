//! Keys reach everything: links too, and the focus is never lost on the way.

use crate::steps::{at_step, choose, click_text, flights, labels, ready, step, until_gone, until_label};
use anyhow::{Context, Result, bail};
use playground_tests::{Page, Visit};

/// The accessible name of the focused element, or its text; empty if nothing has the focus.
const FOCUSED: &str = "const e = document.activeElement; \
    return e === document.body ? '' : (e.getAttribute('aria-label') ?? e.textContent)";

fn until_focused(page: &Page, words: &str) -> Result<()> {
    let script = format!("return (() => {{ {FOCUSED} }})().startsWith('{words}')");
    page.wait_until(&script)
        .with_context(|| format!("the focus is on “{}”", page.eval(FOCUSED).unwrap_or_default()))
}

/// Goes by Tab until something has the focus.
fn tab_to(page: &Page, words: &str) -> Result<()> {
    for _ in 0..30 {
        page.key("Tab")?;
        if page.eval(FOCUSED)?.as_str().unwrap_or_default().starts_with(words) {
            return Ok(());
        }
    }
    bail!("Tab never comes to “{words}”")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_node_keeps_the_focus_when_the_inspector_opens_and_a_button_keeps_it() {
    Visit::wide().still().run("focus-stays", "", |page| {
        ready(page)?;
        tab_to(page, "n1, ")?;
        assert_eq!(page.count(".inspected")?, 0);
        page.key("Enter")?;
        page.wait_for(".inspected .heading")?;
        until_focused(page, "n1, ")?;
        // Once more goes to what can be done, and a button that is replaced hands the focus on.
        page.key("Enter")?;
        page.wait_until("return document.activeElement.closest('.toolbar')")?;
        for _ in 0..8 {
            if page.eval(FOCUSED)?.as_str().unwrap_or_default().starts_with("Crash") {
                break;
            }
            page.key("Tab")?;
        }
        page.key("Enter")?;
        until_label(page, 0, "crashed")?;
        until_focused(page, "Restart n1")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn links_are_named_stops_and_are_cut_and_healed_by_keyboard() {
    Visit::wide().still().run("links-by-keyboard", "", |page| {
        ready(page)?;
        // The first scene has a cut of its own.
        page.key("Home")?;
        page.wait_until("return !document.querySelector('.fence')")?;
        page.key("1")?;
        page.wait_for(".node.is-selected")?;
        page.key("k")?;
        until_focused(page, "link n1 → n2, open both ways")?;
        page.key("k")?;
        until_focused(page, "link n1 → n3, open both ways")?;
        page.screenshot("link-focused")?;
        page.key("Enter")?;
        page.wait_for(".link-selected")?;
        until_focused(page, "link n1 → n3")?;
        page.key("Enter")?;
        until_focused(page, "Cut n1 → n3")?;
        page.key("Enter")?;
        page.wait_for(".tick")?;
        until_focused(page, "Heal n1 → n3")?;
        page.key("k")?;
        page.key("k")?;
        until_focused(page, "link n1 → n3, cut; back open")?;
        page.key("ArrowDown")?;
        until_focused(page, "link n1 → n4, open both ways")?;
        page.key("ArrowUp")?;
        page.key("Enter")?;
        until_focused(page, "Heal n1 → n3")?;
        page.key("Enter")?;
        until_focused(page, "Cut n1 → n3")?;
        assert_eq!(page.count(".tick")?, 0);
        // Another node has other links.
        page.key("4")?;
        until_focused(page, "n4, ")?;
        // It stands in the map of keys.
        page.key("?")?;
        assert!(page.text(".keys")?.contains("links of the selected node"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_command_of_what_is_selected_has_a_letter() {
    Visit::wide().still().run("letters", "#raft/leader-crash", |page| {
        ready(page)?;
        page.key("1")?;
        page.wait_for(".toolbar")?;
        page.key("z")?;
        until_label(page, 0, "paused")?;
        page.key("z")?;
        page.wait_until("return !document.querySelector('.node > [role=button]').getAttribute('aria-label').includes('paused')")?;
        page.key("i")?;
        page.wait_for(".fence")?;
        page.key("r")?;
        until_gone(page, ".fence")?;
        page.key("f")?;
        page.wait_until("return /still leads/.test(document.querySelector('.why').textContent)")?;
        page.key("c")?;
        until_label(page, 0, "crashed")?;
        page.key("c")?;
        page.wait_until("return !document.querySelector('.node > [role=button]').getAttribute('aria-label').includes('crashed')")?;
        // A message, by its name.
        let before = flights(page)?;
        page.eval("document.querySelector('.flight [role=button]').focus()")?;
        page.key("Enter")?;
        page.wait_for(".flight.is-selected")?;
        page.key("u")?;
        page.wait_until(&format!("return document.querySelectorAll('.flight').length === {}", before.len() + 1))?;
        page.key("d")?;
        page.wait_until(&format!("return document.querySelectorAll('.flight').length === {}", before.len()))?;
        // On a link it means the link, not the node that is selected.
        page.key("1")?;
        page.key("k")?;
        until_focused(page, "link n1 → n2")?;
        page.key("i")?;
        page.wait_for(".tick")?;
        assert!(page.text(".why-sentence")?.starts_with("Messages from n1 to n2 are lost"));
        // A key that does nothing says so.
        page.key("Escape")?;
        page.key("g")?;
        page.wait_until("return /“g” does nothing here/.test(document.body.textContent)")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn links_come_after_their_node_in_the_order_of_tab() {
    Visit::wide().still().run("links-by-tab", "", |page| {
        ready(page)?;
        tab_to(page, "n1, ")?;
        page.key("ArrowDown")?;
        until_focused(page, "n2, ")?;
        page.key("Tab")?;
        until_focused(page, "link n2 → n1")
    });
}

fn playing(page: &Page, is_playing: bool) -> Result<()> {
    let word = if is_playing { "Pause" } else { "Play" };
    page.wait_until(&format!(
        "return document.querySelector('.playback-buttons .primary').textContent === '{word}'"
    ))
    .with_context(|| format!("the button says {word}"))
}

/// Space plays and pauses, arrows step, wherever the focus is: on a node, a button, a list.
#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn keys_of_time_do_the_same_wherever_the_focus_is() {
    Visit::wide().still().manual_clock().run("same-keys", "?speed=0.001", |page| {
        ready(page)?;
        page.key("1")?;
        page.wait_for(".toolbar")?;
        // Whatever Space could do by pressing what has the focus.
        let pressed = "return JSON.stringify([document.querySelectorAll('.branch option').length, \
                       document.querySelector('.tabs button').ariaPressed, document.querySelector('h1').textContent])";
        let before = page.eval(pressed)?;
        for place in [
            ".node [tabindex='0']",
            ".toolbar button",
            ".playback-buttons .next",
            ".tabs button",
            ".speed-pick",
            ".scrubber",
        ] {
            let focus = format!("const e = document.querySelector(\"{place}\"); e.focus(); return document.activeElement === e");
            assert_eq!(page.eval(&focus)?, true, "{place}");
            page.key("Space")?;
            playing(page, true).context(place)?;
            page.key("Space")?;
            playing(page, false).context(place)?;
            assert_eq!(page.eval(pressed)?, before, "{place}: Space did something else, too");
            page.wait_for(".toolbar")?;
            page.eval(&focus)?;
            let at = step(page)?;
            if place != ".speed-pick" {
                page.key("ArrowRight")?;
                at_step(page, at + 1).context(place)?;
            }
        }
        let at = step(page)?;
        choose(page)?;
// A text keeps its keys until Escape, which leaves it.
        page.eval("const e = document.querySelector('#seed'); e.focus(); e.select()")?;
        page.type_text("12")?;
        page.key("ArrowLeft")?;
        assert_eq!(page.eval("return document.querySelector('#seed').value")?, "12");
        assert_eq!(step(page)?, at);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_letter_acts_on_what_has_the_ring() {
    Visit::wide().still().run("marked", "", |page| {
        ready(page)?;
        let opened = step(page)?;
        page.key("1")?;
        until_focused(page, "n1, ")?;
        // Stepping leaves the mark where it is.
        page.key("ArrowRight")?;
        at_step(page, opened + 1)?;
        until_focused(page, "n1, ")?;
        page.key("ArrowDown")?;
        until_focused(page, "n2, ")?;
        page.key("c")?;
        until_label(page, 1, "crashed")?;
        page.wait_for(".node.is-selected[data-lit=n1]")?;
        assert!(!labels(page)?[0].contains("crashed"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_panel_opened_by_key_takes_the_focus_and_escape_gives_it_back() {
    Visit::wide().still().run("panel-focus", "", |page| {
        ready(page)?;
        for (key, panel) in [("x", "Filter the questions"), ("m", "Metrics"), ("h", "Client history")] {
            page.key("2")?;
            until_focused(page, "n2, ")?;
            page.key(key)?;
            until_focused(page, panel)?;
            page.wait_until("return document.querySelector('[data-tool-panel] button')")?;
            until_gone(page, "[aria-label='Loading the questions']")?;
            page.key("Tab")?;
            page.wait_until("return document.activeElement.closest('[data-tool-panel] *')")?;
            page.key("Escape")?;
            until_gone(page, "[data-tool-panel]")?;
            until_focused(page, "n2, ")?;
            // Once more lets go of the node.
            page.wait_for(".node.is-selected")?;
            page.key("Escape")?;
            until_gone(page, ".node.is-selected")?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn space_ticks_a_check_box_and_does_not_play() {
    Visit::wide().still().run("space-ticks", "", |page| {
        choose(page)?;
        page.eval("document.querySelector('.twins input').focus()")?;
        page.key("Space")?;
        page.wait_for(".twins input:checked")?;
        playing(page, false)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_partition_is_made_by_keyboard_in_a_task() {
    Visit::wide().plain().still().run("task-keys", "?lesson=course/challenge-raft.md", |page| {
        page.wait_for("[data-lesson=task] .node")?;
        page.key("1")?;
        tab_to(page, "More")?;
        // Escape closes the menu, and leaves the node selected.
        ["Enter", "Escape", "Enter"].into_iter().try_for_each(|key| page.key(key))?;
        tab_to(page, "Partition the network")?;
        page.key("Enter")?;
        page.wait_for(".cut-form")?;
        ["Tab", "Tab", "Space"].into_iter().try_for_each(|key| page.key(key))?;
        assert_eq!(page.count(".cut-form input:checked")?, 2);
        tab_to(page, "Create partition")?;
        page.key("Enter")?;
        page.wait_for(".fence")?;
        until_focused(page, "More")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_time_shown_runs_on_between_two_events() {
    Visit::wide().manual_clock().run("time-runs", "?speed=0.001", |page| {
        ready(page)?;
        let seen = "return [document.querySelector('.readout b').textContent, document.querySelector('.when').textContent]";
        page.key(" ")?;
        page.advance(80)?;
        let first = page.eval(seen)?;
        page.advance(200)?;
        let later = page.eval(seen)?;
        page.key(" ")?;
        assert_eq!(later[0], first[0], "the step is the same");
        assert_ne!(later[1], first[1], "the time is not");
        // At rest it is the time at which the picture stands.
        click_text(page, ".playback-buttons .button", "Step")?;
        page.advance_until(&format!("return document.querySelector('.readout b').textContent !== {}", first[0]))
    });
}
