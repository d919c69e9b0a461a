//! A live cluster: it runs by itself, and its main actions need no selection.

use crate::steps::{
    TOGGLE, axe, click_text, focus, from_header, ready, says, set_value, step, texts, until_gone,
    until_playing,
};
use crate::whole::flaws;
use anyhow::Result;
use playground_tests::{Page, Visit};

const BARS: &str =
    "return [...document.querySelectorAll('.timer-bar')].map(bar => bar.getAttribute('width'))";

/// A script that returns the names of the visible controls in the order of the Tab key, without nodes and other parts of the picture.
const CONTROLS: &str = "return [...document.querySelectorAll('button, a, select, input, summary, [role=slider]')] \
    .filter(e => e.checkVisibility({ visibilityProperty: true }) && !e.closest('.stage-box, .why-sentence, .why-causes')) \
    .map(e => e.ariaLabel ?? e.textContent)";

fn press(page: &Page, label: &str) -> Result<()> {
    click_text(page, ".main-actions button", label)
}

/// Lets time pass until the sentence or a cause has some words.
fn until_told(page: &Page, words: &str) -> Result<()> {
    page.advance_until(&format!("return document.querySelector('.why').textContent.includes({words:?})"))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn raft_survives_the_crash_of_its_leader_and_a_reload_restores_the_screen() {
    Visit::wide().plain().manual_clock().run("live-raft", "#raft/live", |page| {
        ready(page)?;
        page.advance(200)?;
        let before = texts(page, BARS)?;
        page.advance(200)?;
        let after = texts(page, BARS)?;
        assert!(
            before.iter().zip(&after).filter(|(old, new)| old != new).count() >= 4,
            "the followers' timers run"
        );
        says(page, ".why-sentence", "Index 2 is committed")?;
        let header = ["Course", "Raft · Live cluster", "Share", "Details", "Menu"];
        assert_eq!(texts(page, CONTROLS)?[..6], [&header[..], &["Write"]].concat());
        page.key("?")?;
        until_playing(page, false)?;
        page.key("Escape")?;
        until_playing(page, true)?;
        from_header(page, "Course")?;
        page.wait_until("return location.hash === '#course'")?;
        page.advance(2_000)?;
        page.back()?;
        until_playing(page, true)?;

        press(page, "Write")?;
        says(page, ".why-causes li", "to write x")?;
        says(page, ".why-causes [translate=no]", "c1")?;
        focus(page, ".why-causes li:last-child button")?;
        until_told(page, "Index 3 is committed")?;
        assert_eq!(page.eval("return document.activeElement.matches('.why-causes button')")?, true);
        focus(page, ".main-actions button:nth-child(3)")?;
        page.key("Enter")?;
        until_gone(page, ".main-actions .is-absent")?;
        assert_eq!(texts(page, CONTROLS)?.len(), 18, "{:?}", texts(page, CONTROLS)?);
        assert_eq!(page.eval("return document.activeElement.textContent")?, "Crash the leader");
        until_told(page, "wins the election")?;
        press(page, "Repair")?;
        until_gone(page, ".node.is-crashed")?;

        page.click(TOGGLE)?;
        until_playing(page, false)?;
        let paused_at = step(page)?;
        page.wait_until(&format!("return /@{paused_at}(t[0-9]+)?.paused$/.test(location.hash)"))?;
        let screen =
            |page: &Page| Ok::<_, anyhow::Error>((step(page)?, page.text("#when")?, page.text(".why")?));
        let before = screen(page)?;
        page.reload()?;
        ready(page)?;
        until_playing(page, false)?;
        assert_eq!(screen(page)?, before);
        page.click(".why-causes li:last-child button")?;
        says(page, ".why-causes li", "Just now")?;
        assert!(step(page)? < paused_at, "a cause leads to its step");
        set_value(page, ".live-settings label:last-child select", "3")?;
        page.wait_until("return document.querySelectorAll('.timer-bar').length === 3")?;
        until_playing(page, true)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_pbft_shows_its_nodes_and_its_goal_and_a_lie_starts_a_request() {
    Visit::phone().sized(390, 664).run("live-pbft", "#pbft/live", |page| {
        says(page, ".why-note", "Press “Make the primary lie”")?;
        page.wait_for(".node")?;
        assert_eq!(flaws(page)?, [""; 0]);
        axe(page)?;
        press(page, "Make the primary lie")?;
        says(page, ".why", "equivocate")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_system_that_works_once_waits_for_the_first_press() {
    Visit::wide().plain().manual_clock().run("live-once", "#two-generals/live", |page| {
        says(page, ".why-note", "waits for you")?;
        until_playing(page, false)?;
        press(page, "Partition")?;
        until_told(page, "g1 attacks alone")
    });
}
