//! A live cluster: it runs by itself, and its main actions need no selection.

use crate::steps::{
    TOGGLE, axe, click_text, focus, ready, says, set_value, step, texts, until_gone, until_playing,
};
use crate::whole::flaws;
use anyhow::Result;
use playground_tests::{Page, Visit};

const BARS: &str =
    "return [...document.querySelectorAll('.timer-bar')].map(bar => bar.getAttribute('width'))";

/// A script that returns the names of the visible controls in the order of the Tab key, without nodes and other parts of the picture.
const CONTROLS: &str = "return [...document.querySelectorAll('button, a, select, input, summary, [role=slider]')] \
    .filter(e => e.checkVisibility({ visibilityProperty: true }) && !e.closest('.stage-box, .why-sentence')) \
    .map(e => e.ariaLabel ?? e.textContent)";

fn press(page: &Page, label: &str) -> Result<()> {
    click_text(page, ".main-actions button", label)
}

/// Lets time pass until the sentence has some words.
fn until_told(page: &Page, words: &str) -> Result<()> {
    page.advance_until(&format!(
        "return document.querySelector('.why-sentence').textContent.includes({words:?})"
    ))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn raft_elects_a_leader_by_itself_and_survives_its_crash() {
    Visit::wide().plain().manual_clock().run("live-raft", "#raft/live", |page| {
        ready(page)?;
        page.advance(200)?;
        let before = texts(page, BARS)?;
        page.advance(200)?;
        let after = texts(page, BARS)?;
        assert_eq!(before.iter().zip(&after).filter(|(old, new)| old != new).count(), 5, "all timers run");
        until_told(page, "n2 wins the election")?;
        let header = ["Course", "Raft · Live cluster", "Share", "Details", "Menu"];
        assert_eq!(texts(page, CONTROLS)?[..6], [&header[..], &["Write"]].concat());
        page.key("?")?;
        until_playing(page, false)?;
        page.key("Escape")?;
        until_playing(page, true)?;

        let pressed_at = page.text("#when")?;
        press(page, "Write")?;
        says(page, ".why-sentence", "to write x")?;
        assert_eq!(page.text("#when")?, pressed_at, "the clock does not go back");
        until_told(page, "c1 learns that its request is done")?;
        focus(page, ".main-actions button:nth-child(3)")?;
        page.key("Enter")?;
        until_gone(page, ".main-actions .is-absent")?;
        assert_eq!(texts(page, CONTROLS)?.len(), 17, "{:?}", texts(page, CONTROLS)?);
        assert_eq!(page.eval("return document.activeElement.textContent")?, "Crash the leader");
        until_told(page, "wins the election")?;
        press(page, "Repair")?;
        until_gone(page, ".node.is-crashed")?;

        page.click(TOGGLE)?;
        let paused_at = step(page)?;
        page.wait_until(&format!("return location.hash.endsWith('@{paused_at}/live')"))?;
        page.reload()?;
        ready(page)?;
        until_playing(page, true)?;
        assert_eq!(step(page)?, paused_at);
        set_value(page, ".live-settings label:last-child select", "3")?;
        page.wait_until("return document.querySelectorAll('.timer-bar').length === 3")?;
        until_playing(page, true)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_pbft_says_what_it_waits_for_and_a_lie_starts_a_request() {
    Visit::phone().sized(390, 664).run("live-pbft", "#pbft/live", |page| {
        says(page, ".why-sentence", "Press “Send a request”")?;
        assert_eq!(flaws(page)?, [""; 0]);
        axe(page)?;
        press(page, "Make the primary lie")?;
        says(page, ".figures", "equivocated")
    });
}
