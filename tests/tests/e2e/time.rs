//! Time: a story opens paused, plays, stops, goes back and forth, and ends.

use crate::steps::{TOGGLE, at_step, flights, place, ready, step, texts, until_label};
use anyhow::Result;
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_link_opens_paused_in_mid_story_and_one_press_loses_the_uncommitted_entry() {
    Visit::wide().manual_clock().run("opening", "?speed=0.033#raft@174", |page| {
        ready(page)?;
        assert_eq!(page.text(TOGGLE)?, "Play");
        assert!(step(page)? > 100);
        assert!(flights(page)?.len() >= 3, "messages are drawn in flight");
        let moving = "return [...document.querySelectorAll('.flight')].map(e => e.getAttribute('transform'))";
        let before = texts(page, moving)?;
        page.advance(200)?;
        assert_eq!(texts(page, moving)?, before, "nothing moves at rest");

        until_label(page, 0, "n1, leader, term 1")?;
        page.click(TOGGLE)?;
        page.advance_until(&label_says("n1, follower, term 3"))?;
        // The entry of term 1 that no majority had is gone; the new leader's stand in its place.
        page.advance_until(&label_says("4 log entries, 4 committed"))
    });
}

/// A script that is true once the label of the first node has some words.
fn label_says(words: &str) -> String {
    format!("return document.querySelector('.node > [role=button]').ariaLabel.includes({words:?})")
}

/// Pictures are rare where they make frames late. A rest is no late frame: after it the next picture comes at once.
#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn after_a_short_pause_the_picture_moves_at_once() {
    Visit::wide().manual_clock().run("pause", "?speed=0.1", |page| {
        ready(page)?;
        page.click(TOGGLE)?;
        page.advance(300)?;
        page.click(TOGGLE)?;
        page.advance(600)?;
        let rested = step(page)?;
        page.click(TOGGLE)?;
        page.advance(1_500)?;
        assert!(step(page)? > rested, "it still shows step {rested}");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn played_as_a_story_each_turning_point_can_be_read() {
    Visit::wide().manual_clock().run("story", "", |page| {
        ready(page)?;
        assert_eq!(page.text(".speed-pick option:checked")?, "Guided");
        page.click(TOGGLE)?;
        // The two losses are told together.
        let is_said = "return /n1 drops x ← 7.*Similarly for n2/ \
            .test(document.querySelector('.why-sentence').textContent)";
        page.advance_until(is_said)?;
        page.advance(2_000)?;
        assert_eq!(page.eval(is_said)?, true, "for two seconds");
        assert_eq!((page.text(TOGGLE)?.as_str(), step(page)?), ("Pause", 176));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_turning_point_can_be_read_by_the_clock_too() {
    Visit::wide().manual_clock().run("clock", "?speed=0.033#raft/first-election", |page| {
        ready(page)?;
        page.click(TOGGLE)?;
        let is_said =
            "return document.querySelector('.why-sentence').textContent.includes('n2 wins the election')";
        page.advance_until(is_said)?;
        let step_then = step(page)?;
        page.advance(900)?;
        assert_eq!(page.eval(is_said)?, true, "the sentence stays");
        assert!(step(page)? > step_then, "time does not");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn space_plays_after_a_button_was_used_by_mouse() {
    Visit::wide().manual_clock().run("space", "", |page| {
        ready(page)?;
        page.click(".playback-buttons .step")?;
        page.advance(1_000)?;
        at_step(page, 175)?;
        page.key("Space")?;
        page.wait_until(
            "return document.querySelector('.playback-buttons .primary').textContent === 'Pause'",
        )?;
        page.key("Space")?;
        page.wait_until("return document.querySelector('.playback-buttons .primary').textContent === 'Play'")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn enter_presses_a_button_reached_by_keyboard_and_space_plays() {
    Visit::wide().still().manual_clock().run("tab", "", |page| {
        ready(page)?;
        page.eval("document.querySelector('#stage').focus()")?;
        for _ in 0..40 {
            page.key("Tab")?;
            if page.eval("return document.activeElement.matches('.playback-buttons .step')")? == true {
                page.key("Enter")?;
                at_step(page, 175)?;
                assert_eq!(page.text(TOGGLE)?, "Play");
                page.key("Space")?;
                return page.wait_until(
                    "return document.querySelector('.playback-buttons .primary').textContent === 'Pause'",
                );
            }
        }
        panic!("Tab never came to Step");
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn keys_step_and_go_back_and_find_what_matters() {
    Visit::wide().still().run("keys", "", |page| {
        ready(page)?;
        let opened = step(page)?;
        page.key("ArrowRight")?;
        at_step(page, opened + 1)?;
        page.key("ArrowLeft")?;
        page.key("ArrowLeft")?;
        at_step(page, opened - 1)?;
        page.key("Shift+ArrowLeft")?;
        let mark = step(page)?;
        assert!(mark < opened - 1);
        page.key("Shift+ArrowRight")?;
        assert!(step(page)? > mark);
        page.key("Home")?;
        at_step(page, 0)?;
        assert_eq!(page.attribute(".playback-buttons .back", "aria-disabled")?.as_deref(), Some("true"));
        page.click(".playback-buttons .back")?;
        page.wait_until("return document.querySelector('.notice')?.textContent.includes('beginning')")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_scrubber_takes_keys_and_the_mouse() {
    Visit::wide().still().run("scrubber", "", |page| {
        ready(page)?;
        page.eval("document.querySelector('.scrubber').focus()")?;
        page.key("End")?;
        at_step(page, 254)?;
        page.key("PageDown")?;
        at_step(page, 244)?;
        page.key("ArrowLeft")?;
        at_step(page, 243)?;
        assert_eq!(page.attribute(".scrubber", "aria-valuenow")?.as_deref(), Some("243"));
        let [x, y, width, height] = place(page, ".scrubber")?;
        let middle = y + height - 11.0;
        page.drag(&[(x + width * 0.75, middle), (x + width * 0.6, middle), (x + width / 2.0, middle)])?;
        page.wait_until("return Math.abs(document.querySelector('.readout b').textContent - 127) < 3")
    });
}

const IS_OVER: &str = "return !!document.querySelector('.caption.over')";

fn played_to_its_end(page: &Page) -> Result<()> {
    ready(page)?;
    page.key("Space")?;
    page.advance_until(IS_OVER)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_story_ends_with_what_was_decided_and_what_to_try() {
    Visit::wide().manual_clock().run("end", "?speed=1", |page| {
        played_to_its_end(page)?;
        at_step(page, 254)?;
        let said = page.text(".caption")?;
        assert!(said.contains("The run ends here.") && said.contains("4 commits"), "{said}");
        page.click(".caption .button:first-child")?;
        page.wait_until("return document.querySelector('.readout b').textContent < 254")?;
        page.advance_until(IS_OVER)?;
        let next = page.text(".caption .next")?;
        page.click(".caption .next")?;
        page.wait_until(&format!(
            "return {next:?}.endsWith(document.querySelector('h1').textContent.split(' · ')[1])"
        ))
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_slow_machine_autoplay_starts_at_the_step_of_the_link() {
    let address = "?autoplay=1&speed=0.001#v1.BHJhZnQBAW4DAQEGBQEHjqc@1";
    Visit::wide().manual_clock().run("slow-autoplay", address, |page| {
        // Every slice of work overruns its time, so opening is interrupted at the run's last step.
        page.before_each_load("{ let now = 0; performance.now = () => now += 1000; }")?;
        page.reload()?;
        page.wait_for(".playback-buttons .primary")?;
        page.advance_until(
            "return document.querySelector('.playback-buttons .primary').innerText === 'Pause'",
        )?;
        assert_eq!(page.text(".readout b")?, "1");
        Ok(())
    });
}
