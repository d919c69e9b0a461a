//! The tour of a first visit.

use crate::steps::{click_text, from_header, place, press_until};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// The button of the viewer's turn: beside its node.
const TURN: &str = ".toolbar.is-turn button";

/// Lets the page's time pass until the tour says something with these words.
pub(crate) fn hears(page: &Page, words: &str) -> Result<()> {
    page.wait_for("[data-tour] .node")?;
    page.advance_until(&format!("return document.querySelector('.tour p')?.textContent.includes({words:?})"))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_first_minute_is_told_and_led() {
    Visit::wide().new().manual_clock().run("tour", "", |page| {
        hears(page, "Five computers must keep the same list")?;
        hears(page, "times out first")?;
        hears(page, "More than half")?;
        assert_eq!(page.text(".node.leads .node-counter")?, "votes 3\u{a0}of\u{a0}3", "as the sentence says");
        hears(page, "Your turn")?;
        page.click(TURN)?;
        hears(page, "Nobody hears from")?;
        hears(page, "Now cut")?;
        page.wait_for(".guide-line")?;
        crate::steps::axe(page)?;
        page.click(TURN)?;
        hears(page, "write cat")?;
        hears(page, "back in")?;
        page.click(TURN)?;
        page.wait_until("return !document.querySelector('.is-turn')")?;
        hears(page, "cat was never committed")?;
        hears(page, "every later leader has every committed entry")?;
        // The workshop goes on with the same run, and the next visit begins there.
        page.click(".tour .quiet:last-child")?;
        page.wait_for(".transport")?;
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn who_wants_the_workshop_has_it_at_once_and_finds_the_tour_again() {
    Visit::phone().new().manual_clock().run("tour-left", "", |page| {
        page.wait_for(".tour")?;
        page.click(".tour .quiet:last-child")?;
        page.wait_for(".transport")?;
        page.wait_until("return document.querySelector('.readout').textContent.includes('step 0 of 2')")?;
        page.reload()?;
        page.wait_for(".transport")?;
        assert_eq!(page.count(".tour")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_tour_stands_still_when_it_is_asked_to_and_survives_a_reload() {
    Visit::wide().new().manual_clock().run("tour-held", "", |page| {
        let button = "return document.querySelector('.tour-pause').textContent";
        hears(page, "Five computers must keep the same list")?;
        page.key("Space")?;
        page.wait_until(&format!("{button} === 'Continue'"))?;
        page.advance(6_000)?;
        assert!(page.text(".tour p")?.contains("Five computers must keep the same list"));
        page.key("Space")?;
        hears(page, "times out first")?;
        hears(page, "Your turn")?;
        page.click(TURN)?;
        hears(page, "Nobody hears from")?;
        let crashed = "return document.querySelectorAll('.node > [role=button][aria-label*=crashed]').length";
        assert_eq!(page.eval(crashed)?, 1);
        page.reload()?;
        page.wait_for("[data-tour] .node")?;
        assert_eq!(page.eval(crashed)?, 1, "who was crashed is so still");
        page.key("Space")?;
        hears(page, "comes back, and follows")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_the_stage_stays_still_whatever_buttons_there_are() {
    Visit::phone().new().sized(390, 664).manual_clock().run("tour-still", "", |page| {
        hears(page, "Five computers must keep the same list")?;
        let before = place(page, ".stage-box")?;
        for words in ["times out first", "Your turn"] {
            hears(page, words)?;
            assert_eq!(place(page, ".stage-box")?, before, "while it says “{words}”");
        }
        page.tap(".tour .primary")?;
        hears(page, "Nobody hears from")?;
        assert_eq!(place(page, ".stage-box")?, before);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn back_shows_earlier_sentences_and_continue_returns_without_repeating_the_action() {
    Visit::wide().new().manual_clock().run("tour-back", "", |page| {
        let crashed = "return document.querySelectorAll('.node > [role=button][aria-label*=crashed]').length";
        page.wait_for("[data-tour] .node")?;
        assert_eq!(page.text("h1")?, "Raft");
        page.advance_until("return !!document.querySelector('.toolbar.is-turn button')")?;
        let (request, place) = (page.text(".tour p")?, page.text(".guide-place")?);
        page.click(TURN)?;
        page.advance_until(&format!(
            "return document.querySelector('.guide-place').textContent !== {place:?}"
        ))?;
        let latest = page.text(".tour p")?;
        page.key("ArrowLeft")?;
        assert_eq!(page.text(".tour p")?, request);
        assert_eq!(page.eval(crashed)?, 0);
        page.click(".tour .button")?;
        assert_eq!(page.text(".tour p")?, latest);
        assert_eq!(page.eval(crashed)?, 1);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_first_screen_names_the_product_and_next_needs_no_waiting() {
    Visit::wide().new().manual_clock().run("tour-next", "", |page| {
        hears(page, "Five computers must keep the same list")?;
        assert_eq!(page.text(".brand")?, "Quorum Playground\n32 systems and a course");
        // A press plays on, and another skips to the next sentence. The page's clock stands still.
        page.eval("document.querySelector('.tour .primary').focus()")?;
        press_until(
            page,
            "Enter",
            "return document.querySelector('.tour p').textContent.includes('Your turn')",
        )?;
        from_header(page, "Start over")?;
        hears(page, "Five computers must keep the same list")?;
        click_text(page, ".notice button", "Undo")?;
        page.wait_for("[data-tour] .node.leads")
    });
}
