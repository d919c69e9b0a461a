//! Time: a story opens paused, plays, stops, goes back and forth, and ends.

use crate::steps::{
    TOGGLE, at_step, click_text, flights, focus, from_menu, open_run, place, ready, says, set_value, step,
    texts, titled, until_label, until_playing,
};
use anyhow::Result;
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_link_opens_paused_and_plays_at_its_speed() {
    Visit::wide().manual_clock().run("opening", "?speed=0.033#raft@174", |page| {
        ready(page)?;
        play_until_the_uncommitted_entry_is_lost(page)?;
        read_a_turning_point_while_time_goes_on(page)
    });
}

fn play_until_the_uncommitted_entry_is_lost(page: &Page) -> Result<()> {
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
    // The new leader's entries have replaced the entry of term 1 that no majority had.
    page.advance_until(&label_says("4 log entries, 4 committed"))
}

/// A script that is true once the label of the first node has some words.
fn label_says(words: &str) -> String {
    format!("return document.querySelector('.node > [role=button]').ariaLabel.includes({words:?})")
}

/// Checks that the explanation of an election win stays on screen while playback continues. The current run must be playing.
fn read_a_turning_point_while_time_goes_on(page: &Page) -> Result<()> {
    page.click(TOGGLE)?;
    from_menu(page, "scenarios", "First election")?;
    titled(page, "First election")?;
    until_playing(page, false)?;
    page.click(TOGGLE)?;
    let is_said =
        "return document.querySelector('.why-sentence').textContent.includes('n2 wins the election')";
    page.advance_until(is_said)?;
    let step_then = step(page)?;
    page.advance(900)?;
    assert_eq!(page.eval(is_said)?, true, "the sentence stays");
    assert!(step(page)? > step_then, "time does not");
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn guided_playback_waits_at_a_turning_point() {
    Visit::wide().manual_clock().run("story", "#raft@174", |page| {
        ready(page)?;
        read_a_turning_point(page)?;
        page.click(TOGGLE)?;
        step_by_mouse_and_play_by_space(page)?;
        check_that_events_stay_at_their_times(page)
    });
}

fn read_a_turning_point(page: &Page) -> Result<()> {
    assert_eq!(page.text(".speed-pick option:checked")?, "Guided");
    page.click(TOGGLE)?;
    // One sentence reports that both n1 and n2 drop the entry.
    let is_said = "return /n1 drops x ← 7.*Similarly for n2/ \
        .test(document.querySelector('.why-sentence').textContent)";
    page.advance_until(is_said)?;
    page.advance(2_000)?;
    assert_eq!(page.eval(is_said)?, true, "for two seconds");
    assert_eq!((page.text(TOGGLE)?.as_str(), step(page)?), ("Pause", 176));
    Ok(())
}

fn step_by_mouse_and_play_by_space(page: &Page) -> Result<()> {
    let before = step(page)?;
    page.click(".playback-buttons .step")?;
    page.advance(1_000)?;
    at_step(page, before + 1)?;
    page.key("Space")?;
    until_playing(page, true)?;
    page.key("Space")?;
    until_playing(page, false)
}

fn check_that_events_stay_at_their_times(page: &Page) -> Result<()> {
    page.eval("location.hash = 'paxos'")?;
    page.wait_for("[data-protocol=paxos] .node")?;
    for word in ["Pause", "Play"] {
        page.key("Space")?;
        page.advance(400)?;
        says(page, ".playback-buttons .primary", word)?;
        assert_eq!(page.count(".spacetime-dots:not([transform])")?, 1);
    }
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_is_played_faster_and_faster_to_its_end() {
    Visit::wide().manual_clock().run("speeds", "?speed=0.001#raft@0", |page| {
        ready(page)?;
        watch_the_time_between_two_events(page)?;
        set_value(page, ".speed-pick", "Clock 1:30")?;
        pause_and_resume(page)?;
        set_value(page, ".speed-pick", "Clock 1:5")?;
        play_to_the_end_replay_and_go_on(page)
    });
}

fn watch_the_time_between_two_events(page: &Page) -> Result<()> {
    let seen = "return [document.querySelector('.readout b').textContent, document.querySelector('.when').textContent]";
    page.key(" ")?;
    page.advance(80)?;
    let first = page.eval(seen)?;
    page.advance(200)?;
    let later = page.eval(seen)?;
    page.key(" ")?;
    assert_eq!(later[0], first[0], "the step is the same");
    assert_ne!(later[1], first[1], "the time is not");
    // Step still advances a run that was paused between two events.
    click_text(page, ".playback-buttons .button", "Step")?;
    page.advance_until(&format!("return document.querySelector('.readout b').textContent !== {}", first[0]))
}

/// Checks that playback advances after a pause. The page lowers its frame rate after a slow frame, and must not mistake a pause for one.
fn pause_and_resume(page: &Page) -> Result<()> {
    page.click(TOGGLE)?;
    page.advance(300)?;
    page.click(TOGGLE)?;
    page.advance(600)?;
    let rested = step(page)?;
    page.click(TOGGLE)?;
    page.advance(1_500)?;
    assert!(step(page)? > rested, "it still shows step {rested}");
    // A step back pauses before the end of the run, even if playback has reached the end.
    page.key("ArrowLeft")?;
    until_playing(page, false)
}

const IS_OVER: &str = "return !!document.querySelector('.caption.over')";

fn play_to_the_end_replay_and_go_on(page: &Page) -> Result<()> {
    page.key("Space")?;
    page.advance_until(IS_OVER)?;
    at_step(page, 254)?;
    assert_eq!(page.count(".scenario-conclusion")?, 1);
    page.click(".caption .button:first-child")?;
    page.wait_until("return document.querySelector('.readout b').textContent < 254")?;
    page.advance_until(IS_OVER)?;
    let next = page.text(".caption .next")?;
    page.click(".caption .next")?;
    page.wait_until(&format!(
        "return {next:?}.endsWith(document.querySelector('h1').textContent.split(' · ')[1])"
    ))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn keys_and_the_scrubber_move_through_a_run() {
    Visit::wide().still().run("seeking", "#raft@174", |page| {
        ready(page)?;
        step_and_jump_by_keys(page)?;
        use_the_scrubber(page)
    });
}

fn step_and_jump_by_keys(page: &Page) -> Result<()> {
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
    says(page, ".notice", "beginning")
}

fn use_the_scrubber(page: &Page) -> Result<()> {
    focus(page, ".scrubber")?;
    page.key("End")?;
    at_step(page, 254)?;
    says(page, ".caption.over", "The dropped 7")?;
    page.key("PageDown")?;
    page.key("PageDown")?;
    at_step(page, 234)?;
    page.key("PageUp")?;
    at_step(page, 244)?;
    page.key("ArrowRight")?;
    at_step(page, 245)?;
    page.key("ArrowLeft")?;
    at_step(page, 244)?;
    assert_eq!(page.attribute(".scrubber", "aria-valuenow")?.as_deref(), Some("244"));
    let [x, y, width, height] = place(page, ".scrubber")?;
    let middle = y + height - 11.0;
    page.drag(&[(x + width * 0.75, middle), (x + width * 0.6, middle), (x + width / 2.0, middle)])?;
    page.wait_until("return Math.abs(document.querySelector('.readout b').textContent - 127) < 3")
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

/// Counts the animation frames, the messages that they show without a position, and the drawings that do not fit their room.
const COUNT_UNPLACED: &str = "window.seen = { frames: 0, unplaced: 0, unfitted: 0 };
    const look = () => {
        const unplaced = [...document.querySelectorAll('.flight:not([transform])')];
        seen.unplaced += unplaced.filter(flight => getComputedStyle(flight).opacity !== '0').length;
        for (const drawing of document.querySelectorAll('.stage-figure > .stage-svg')) {
            const [own, stage] = [drawing, drawing.parentNode].map(element => element.getBoundingClientRect());
            seen.unfitted += Math.abs(own.width - stage.width) + Math.abs(own.height - stage.height) > 4;
        }
        for (const figures of document.querySelectorAll('.figures')) {
            const isTooWide = drawing => drawing.getBoundingClientRect().width > figures.clientWidth + 4;
            seen.unfitted += getComputedStyle(figures).opacity !== '0' && [...figures.querySelectorAll('.drawing > svg')].some(isTooWide);
        }
        seen.frames += 1;
        requestAnimationFrame(look);
    };
    look()";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_slow_computer_never_paints_a_message_or_a_stage_before_its_layout() {
    Visit::wide().run("unplaced-messages", "#pbft/twin-out-of-order@10", |page| {
        ready(page)?;
        page.throttle_processor(4)?;
        page.eval(COUNT_UNPLACED)?;
        for next in 11..=22 {
            page.key("ArrowRight")?;
            at_step(page, next)?;
        }
        for run in ["gossip@3", "paxos@5", "raft/leader-crash@30"] {
            open_run(page, run)?;
        }
        page.wait_until("return seen.frames > 12")?;
        assert_eq!(page.eval("return seen.unplaced")?, 0);
        assert_eq!(page.eval("return seen.unfitted")?, 0);
        Ok(())
    });
}
