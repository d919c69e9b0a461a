//! The scenes of the systems, played by hand: switches over the stage, and what stands with it.

use crate::protocols::{pick, titled};
use crate::steps::{axe, choose, click_text, from_header, place, ready};
use anyhow::Result;
use playground_tests::{Page, Visit};

/// Waits until an element says something.
fn says(page: &Page, selector: &str, words: &str) -> Result<()> {
    page.wait_until(&format!(
        "return [...document.querySelectorAll({selector:?})].some(e => e.textContent.includes({words:?}))"
    ))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn one_switch_plays_the_same_cut_under_another_design_and_gives_the_run_back() {
    Visit::wide().still().run("switch", "#partition@152", |page| {
        page.wait_for(".switches select")?;
        says(page, ".notes > dl", "accepted2refused0lost1")?;
        axe(page)?;
        pick(page, "Who may write in a partition", "1")?;
        says(page, ".notes > dl", "accepted0refused2lost0")?;
        pick(page, "Who may write in a partition", "0")?;
        titled(page, "Split brain: both sides accept writes")?;
        click_text(page, ".notes summary", "Tables and charts")?;
        click_text(page, ".notes .fold button", "sushi")?;
        says(page, ".why-sentence", "sushi is lost")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_click_on_an_event_of_the_space_time_picture_goes_to_its_step() {
    Visit::wide().still().run("spacetime-clicked", "#pbft@30", |page| {
        ready(page)?;
        page.eval(
            "[...document.querySelectorAll('button')].find(e => e.textContent === 'Space-time').click()",
        )?;
        page.wait_for(".full-event")?;
        page.click(".full-event[data-step='2']")?;
        page.wait_for(".scrubber[aria-valuenow='2']")?;
        assert_eq!(page.count(".full-svg .is-in-flight")?, 3, "a pre-prepare for each backup");
        assert_eq!(page.count(".full-event:not(.is-future)")?, 2);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn events_stay_at_their_times_when_the_run_is_played() {
    Visit::wide().manual_clock().run("spacetime-played", "#paxos", |page| {
        ready(page)?;
        for word in ["Pause", "Play"] {
            page.key("Space")?;
            page.advance(400)?;
            says(page, ".playback-buttons .primary", word)?;
            assert_eq!(page.count(".spacetime-dots:not([transform])")?, 1);
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_laptop_the_diagram_comes_when_asked_for_and_a_banner_moves_nothing() {
    Visit::wide().sized(1366, 657).plain().still().run("banner", "#pbft/too-many-traitors@53", |page| {
        ready(page)?;
        let before = place(page, ".stage-box")?;
        page.key("ArrowRight")?;
        page.wait_for(".finding.failed")?;
        assert_eq!(place(page, ".stage-box")?, before);
        axe(page)?;
        let has_diagram = "return document.querySelector('.spacetime-figure')?.offsetHeight > 0";
        assert_eq!(page.eval(has_diagram)?, false);
        page.click(".unfold")?;
        page.click(".spacetime-fold")?;
        page.wait_until(has_diagram)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_negative_lease_is_told_beside_the_advice_on_what_was_taken() {
    Visit::wide().still().run("lease", "#leader-election", |page| {
        ready(page)?;
        choose(page)?;
        page.eval(
            "const e = document.getElementById('param-lease-ms'); e.value = '-5'; \
             e.dispatchEvent(new Event('change', {bubbles: true}))",
        )?;
        says(page, ".advice", "no node ever becomes leader")?;
        says(page, ".said", "Allowed: 1 to 60000. Using 1.")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_million_lines_are_refused_before_they_are_pasted() {
    Visit::wide().still().run("paste", "#lock", |page| {
        ready(page)?;
        from_header(page, "Share")?;
        click_text(page, ".share-tabs button", "Text")?;
        page.wait_for("#run-text")?;
        let is_pasted = page.eval(
            "const clipboardData = new DataTransfer(); clipboardData.setData('text', 'step\\n'.repeat(1e6)); \
             return document.getElementById('run-text') \
                 .dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true}))",
        )?;
        assert_eq!(is_pasted, false);
        says(page, "#run-text-error", "1,000,000 lines")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn on_a_phone_nothing_pushes_play_out_of_sight() {
    for slug in ["clocks", "partition", "quorum", "leader-election"] {
        Visit::phone().sized(390, 664).still().run("phone-play", &format!("#{slug}"), |page| {
            ready(page)?;
            page.wait_for(".overview-line .picture-choice")?;
            page.wait_until(
                "return document.querySelector('.playback-buttons').getBoundingClientRect().bottom <= innerHeight",
            )
        });
    }
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn next_leads_to_the_last_card_and_the_stage_keeps_its_size() {
    Visit::wide().still().run("next-to-end", "#raft", |page| {
        ready(page)?;
        let height = "return document.querySelector('.stage-figure').clientHeight";
        let before = page.eval(height)?;
        for _ in 0..254 {
            if page.count(".scenario-conclusion")? == 0 {
                page.key("Shift+ArrowRight")?;
                assert_eq!(page.eval(height)?, before);
            }
        }
        assert!(page.text(".scenario-conclusion")?.starts_with("The dropped 7"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_node_has_its_actions_also_while_only_the_figure_is_shown() {
    Visit::phone().plain().still().run("figure-actions", "#leader-election", |page| {
        ready(page)?;
        assert_eq!(page.count(".stage, .toolbar")?, 0);
        page.key("1")?;
        page.tap(".toolbar .menu-button")?;
        page.wait_for("#slider-clock-speed")
    });
}
