//! Runs that describe the user's own situation: a given state, and regions.

use crate::steps::{
    any_says, at_step, axe, choose, click_text, enter, figure_lines, focus, ready, says, until_gone,
};
use playground_tests::Visit;

const LOGS: &str = "#exercise/raft/S1:%201%202%0AS2:%201%202%0AS3:%201%202%0AS4:%201%0AS5:%201%203/v1";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_loss_of_an_entry_is_played_from_its_exercise() {
    Visit::wide().still().run("play-answer", LOGS, |page| {
        click_text(page, ".exercise-answers button", "Can be lost")?;
        says(page, ".exercise-reason", "S5 lacks the entry of term 2")?;
        click_text(page, ".exercise-play button", "Play this")?;
        page.wait_for(".layout[data-protocol=raft]")?;
        at_step(page, 0)?;
        any_says(page, ".figures li", "index 2 2 (not known to be committed)")?;
        focus(page, "[role=slider]")?;
        page.key("End")?;
        any_says(page, ".figures li", "S5 (leader)")?;
        assert!(figure_lines(page)?.iter().all(|line| !line.contains("index 2 2 ")));
        page.back()?;
        page.wait_for(".exercise-play button")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_frame_offers_the_run_of_an_answer_in_a_new_tab() {
    Visit::wide().still().run("play-answer-in-frame", &format!("?embed=1{LOGS}"), |page| {
        click_text(page, ".exercise-figure button", "Answers")?;
        click_text(page, ".exercise-play button", "Play this")?;
        page.wait_until(
            "return document.activeElement.matches('.exercise-play a[target=_blank][href*=\"#v1.\"]')",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_live_cluster_is_placed_in_regions_gets_fitting_timeouts_and_loses_a_region() {
    Visit::wide().plain().manual_clock().run("regions", "#raft/live", |page| {
        ready(page)?;
        click_text(page, "button", "More")?;
        click_text(page, "button[aria-pressed]", "Regions")?;
        says(page, ".stage-box .regions", "West")?;
        choose(page)?;
        says(page, ".regions-form [aria-pressed=true]", "Three regions")?;
        enter(page, "#round-trip-0-2", "200")?;
        says(page, ".stage-box .regions", "200 ms")?;
        says(page, ".regions-form .advice", "“Shortest election timeout” needs 400 ms")?;
        axe(page)?;
        click_text(page, ".regions-form button", "Use fitting timeouts")?;
        until_gone(page, ".regions-form .advice")?;
        page.click("[aria-label='Crash West']")?;
        page.advance_until("return document.querySelectorAll('.node.is-crashed').length >= 2")?;
        page.click("[aria-label='Cut off East']")?;
        page.advance_until("return !!document.querySelector('.fence')")?;
        page.reload()?;
        says(page, ".stage-box .regions", "200 ms")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_cluster_in_regions_is_measured_under_a_steady_load_and_its_chart_is_saved() {
    Visit::wide().plain().manual_clock().run("region-metrics", "#quorum/live", |page| {
        ready(page)?;
        click_text(page, "button", "More")?;
        click_text(page, "button[aria-pressed]", "Regions")?;
        says(page, ".stage-box .regions", "West")?;
        page.key("m")?;
        click_text(page, ".measures button", "Add a steady load")?;
        // Each region has one of the three replicas, so a quorum of two takes one round trip between regions.
        page.advance_until(
            "return document.querySelector('.metrics tbody tr')?.textContent === 'Latency of writes, median' + '70 ms'.repeat(4)",
        )?;
        says(page, ".metrics thead", "West")?;
        axe(page)?;
        let chart = page.download(|page| click_text(page, ".metrics button", "Save as SVG"))?;
        assert!(chart.ends_with("quorum-latency.svg") && std::fs::read_to_string(chart)?.contains("<svg"));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_sweep_says_that_it_had_nothing_to_measure() {
    Visit::wide().still().run("empty-sweep", "#leader-election", |page| {
        ready(page)?;
        page.key("m")?;
        click_text(page, ".sweep .button", "Run with many seeds")?;
        says(page, ".swept", "No run had anything to measure")
    });
}
