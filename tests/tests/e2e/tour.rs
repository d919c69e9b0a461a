//! The tour of Raft.

use crate::steps::{axe, click_text, focus, from_header, place, press_until, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// The button of the viewer's turn.
const TURN: &str = ".tour .primary";
const CRASHED: &str = ".node > [role=button][aria-label*=crashed]";

const FIRST_WORDS: &str = "five servers elect a leader";

/// Presses Next at each sentence, and lets the page's time pass, until the tour's card has these words.
pub(crate) fn hears(page: &Page, words: &str) -> Result<()> {
    page.wait_for("[data-tour] .tour p")?;
    let has_words = format!("document.querySelector('.tour').textContent.includes({words:?})");
    page.advance_until(&format!(
        "if ({has_words}) return true; \
         const next = document.querySelector('.tour .primary'); \
         if (next.textContent === 'Next') next.click(); \
         return false"
    ))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_first_minute_is_told_and_led() {
    Visit::wide().new().manual_clock().run("tour", "#raft/first-minute", |page| {
        hears(page, FIRST_WORDS)?;
        assert_eq!(page.text("h1")?, "Raft");
        wait_at_the_first_screen(page)?;
        watch_the_election(page)?;
        crash_the_leader_and_look_back(page)?;
        cut_and_heal_the_network(page)?;
        page.click(".tour .primary")?;
        page.wait_for(".live-settings")
    });
}

fn wait_at_the_first_screen(page: &Page) -> Result<()> {
    page.advance(20_000)?;
    assert!(page.text(".tour p")?.contains(FIRST_WORDS));
    assert_eq!((page.count(".timer-bar")?, page.count(".figures")?), (5, 0));
    page.key("Space")?;
    page.advance_until("return document.querySelector('.tour p').textContent.includes('times out first')")
}

fn watch_the_election(page: &Page) -> Result<()> {
    hears(page, "More than half")?;
    assert_eq!(page.text(".node.leads .node-counter")?, "votes 3\u{a0}of\u{a0}3", "as the sentence says");
    assert_eq!(page.count(".epoch")?, 0, "terms have not been named");
    hears(page, "its log")?;
    page.wait_for(".figures")?;
    hears(page, "Your turn")?;
    page.click(TURN)?;
    hears(page, "Your turn: crash")
}

fn crash_the_leader_and_look_back(page: &Page) -> Result<()> {
    let (request, place) = (page.text(".tour p")?, page.text(".guide-place")?);
    page.click(TURN)?;
    page.advance_until(&format!("return document.querySelector('.guide-place').textContent !== {place:?}"))?;
    let latest = page.text(".tour p")?;
    page.key("ArrowLeft")?;
    assert_eq!(page.text(".tour p")?, request);
    assert_eq!(page.count(CRASHED)?, 0);
    page.click(".tour .button")?;
    assert_eq!(page.text(".tour p")?, latest);
    assert_eq!(page.count(CRASHED)?, 1);
    Ok(())
}

fn cut_and_heal_the_network(page: &Page) -> Result<()> {
    hears(page, "Nobody hears from")?;
    hears(page, "Now cut")?;
    page.wait_for(".guide-line")?;
    axe(page)?;
    page.click(TURN)?;
    hears(page, "write cat")?;
    hears(page, "back in")?;
    page.click(TURN)?;
    hears(page, "cat was never committed")?;
    hears(page, "every later leader has every committed entry")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_tour_is_skipped_through_reloaded_and_started_over() {
    Visit::wide().new().manual_clock().run("tour-next", "#raft/first-minute", |page| {
        hears(page, FIRST_WORDS)?;
        skip_to_the_first_turn(page)?;
        crash_the_leader_and_reload(page)?;
        start_over_and_undo(page)
    });
}

fn skip_to_the_first_turn(page: &Page) -> Result<()> {
    // One Enter resumes the tour, and another Enter skips to the next sentence. The page's clock stands still.
    focus(page, ".tour .primary")?;
    press_until(page, "Enter", "return document.querySelector('.tour p').textContent.includes('Your turn')")
}

fn start_over_and_undo(page: &Page) -> Result<()> {
    from_header(page, "Start over")?;
    hears(page, FIRST_WORDS)?;
    until_gone(page, ".node.leads")?;
    click_text(page, ".notice button", "Undo")?;
    page.wait_for("[data-tour] .node.leads")
}

fn crash_the_leader_and_reload(page: &mut Page) -> Result<()> {
    page.click(TURN)?;
    hears(page, "Your turn: crash")?;
    page.click(TURN)?;
    hears(page, "Nobody hears from")?;
    assert_eq!(page.count(CRASHED)?, 1);
    page.reload()?;
    page.wait_for("[data-tour] .node")?;
    assert_eq!(page.count(CRASHED)?, 1, "who was crashed is so still");
    hears(page, "comes back")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_the_stage_stays_still_and_a_tour_that_was_left_does_not_return() {
    Visit::phone().new().sized(390, 664).manual_clock().run("tour-phone", "#raft/first-minute", |page| {
        follow_the_tour_on_a_still_stage(page)?;
        from_header(page, "Start over")?;
        hears(page, FIRST_WORDS)?;
        leave_at_the_start_and_reload(page)
    });
}

fn follow_the_tour_on_a_still_stage(page: &Page) -> Result<()> {
    // The logs appear here.
    hears(page, "its log")?;
    let before = place(page, ".stage-box")?;
    hears(page, "Your turn")?;
    for words in ["Your turn: crash", "Nobody hears from"] {
        page.tap(".tour .primary")?;
        hears(page, words)?;
        assert_eq!(place(page, ".stage-box")?, before, "while it says “{words}”");
    }
    Ok(())
}

fn leave_at_the_start_and_reload(page: &mut Page) -> Result<()> {
    page.click(".tour .quiet:last-child")?;
    page.wait_for(".transport")?;
    page.wait_for(".main-actions")?;
    page.reload()?;
    page.wait_for(".main-actions")?;
    assert_eq!(page.count(".tour")?, 0);
    Ok(())
}
