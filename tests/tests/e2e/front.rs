//! The front page: its recording, the simulator that takes over, and the ways to the rest of the site.

use crate::element::IDLE_PAGE;
use crate::hosts::base_module;
use crate::steps::{axe, click_text, is_shown, place, ready, says, texts, titled, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};
use std::sync::mpsc::Sender;

const LIVE_NODE: &str = ".front-run .node";
/// A script that returns the visible texts of the topology's nodes and of the logs, each with its place.
const TEXTS: &str = "return [...document.querySelectorAll('.front-picture text')] \
    .filter(text => text.getBoundingClientRect().width > 0) \
    .map(text => [text.textContent, text.getBoundingClientRect()]).filter(([text]) => /^(n\\d|c1|term \\d|leader|follower)$/.test(text)) \
    .map(([text, { x, y }]) => `${text} ${x} ${y}`)";

/// Opens the front page while the server withholds the module, until the result is dropped.
fn open_recording(page: &mut Page) -> Result<Sender<()>> {
    page.goto(&page.server().url(IDLE_PAGE))?;
    let delay = page.server().delay(&format!("/{}", base_module()?));
    page.goto(&page.server().url(""))?;
    page.wait_for(".front-picture svg")?;
    Ok(delay)
}

fn set_time(page: &Page, seconds: f64) -> Result<()> {
    let clocks = "document.querySelectorAll('.front-run svg')";
    page.eval(&format!("for (const clock of {clocks}) clock.setCurrentTime({seconds})")).map(drop)
}

/// Browsers differ in what a removed animation says about its clock. `engines` runs this in WebKit and Firefox.
pub(crate) fn the_front_page_plays_on_from_its_recording(visit: Visit, name: &str) {
    visit.manual_clock().run(name, IDLE_PAGE, |page| {
        let delay = open_recording(page)?;
        page.wait_until("return document.querySelector('.front-topology svg').getCurrentTime() > 0")?;
        set_time(page, 10.0)?;
        page.wait_until(
            "return /^\\s*The leader sends[^.]*\\.\\s*$/.test(document.querySelector('.front-sentence').innerText)",
        )?;
        let shown = "const isShown = own => !own || getComputedStyle(own).display !== 'none' && isShown(own.parentElement); \
                     return [...document.querySelectorAll('.front-topology text')].filter(isShown).map(text => text.textContent)";
        let shown = texts(page, shown)?.join(", ");
        assert!(shown.contains("wrote x ← 1") && !shown.contains("has entry"), "{shown}");
        drop(delay);
        page.wait_for(LIVE_NODE)?;
        says(page, ".front-logs", "x ← 1")?;
        assert_eq!(page.text(".front-buttons .quiet")?, "Pause");
        Ok(())
    });
}

fn placed_texts(page: &Page) -> Result<Vec<(String, f64, f64)>> {
    let mut all = vec![];
    for line in texts(page, TEXTS)? {
        let [y, x, text] = Vec::from_iter(line.rsplitn(3, ' '))[..] else { unreachable!() };
        all.push((text.to_owned(), x.parse()?, y.parse()?));
    }
    Ok(all)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_recording_moves_without_the_module_and_the_simulator_takes_over_without_a_jump() {
    let (desktop, phone) = (Visit::wide().new(), Visit::phone().new().sized(390, 664));
    desktop.run("front", IDLE_PAGE, |page| {
        for visit in [desktop, phone] {
            page.become_viewer(&visit)?;
            let delay = open_recording(page)?;
            page.wait_until("return document.querySelector('.front-topology svg').getCurrentTime() > 0")?;
            click_text(page, ".front-buttons button", "Pause")?;
            set_time(page, 6.01)?;
            page.wait_until(
                "return document.querySelector('.front-sentence').innerText.includes('is done')",
            )?;
            let (recorded, sentence) = (placed_texts(page)?, page.text(".front-sentence")?);
            let [_, y, _, h] = place(page, ".front-buttons")?;
            assert!(y + h <= f64::from(visit.height_px), "the buttons end at {}", y + h);

            drop(delay);
            page.wait_for(LIVE_NODE)?;
            let live = placed_texts(page)?;
            assert!(recorded.len() >= 15 && live.len() == recorded.len(), "{recorded:?} {live:?}");
            for (text, x, y) in &recorded {
                let is_there = live.iter().any(|own| own.0 == *text && (own.1 - x).hypot(own.2 - y) < 3.0);
                assert!(is_there, "{text} at {x}, {y}: {live:?}");
            }
            assert_eq!(page.text(".front-sentence")?, sentence);
            assert_eq!(page.eval("return document.activeElement.textContent")?, "Play");
            axe(page)?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_press_during_the_wait_is_carried_out_and_back_returns_from_the_tour() {
    Visit::wide().new().manual_clock().run("front-press", IDLE_PAGE, |page| {
        let delay = open_recording(page)?;
        click_text(page, ".front-buttons button", "Pause")?;
        set_time(page, 0.0)?;
        click_text(page, ".front-buttons button", "Crash the leader")?;
        says(page, ".front-sentence", "as soon as the simulator has loaded")?;
        drop(delay);
        says(page, ".front-sentence", "waits until there is a leader")?;
        click_text(page, ".front-buttons button", "Play")?;
        page.advance_until("return document.querySelector('.node.is-crashed')")?;
        page.advance_until("return document.querySelector('.node.leads:not(.is-crashed)')")?;
        assert_eq!(page.count(".node.is-crashed")?, 1);
        assert_eq!(page.eval("return location.href")?, page.server().url(""));

        click_text(page, ".front-links a", "Take the tour")?;
        says(page, ".tour p", "five servers elect")?;
        until_gone(page, ".front-intro")?;
        page.back()?;
        says(page, ".front-intro", "distributed system")?;
        page.wait_for(".front-run .node.is-crashed")?;
        click_text(page, ".front-buttons button", "Repair")?;
        until_gone(page, ".node.is-crashed")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn under_reduced_motion_the_cluster_stands_after_its_write_and_each_link_leads_somewhere() {
    Visit::wide().new().still().run("front-still", IDLE_PAGE, |page| {
        let delay = open_recording(page)?;
        assert_eq!(page.eval("return document.querySelector('.front-topology svg').animationsPaused()")?, true);
        drop(delay);
        page.wait_for(LIVE_NODE)?;
        says(page, ".front-logs", "x ← 1")?;
        says(page, ".front-buttons .quiet", "Play")?;
        let broken = "return [...document.querySelectorAll('.front-more use')].map(use => use.getAttribute('href')) \
                      .filter(id => !document.querySelector(id))";
        assert_eq!(texts(page, broken)?, [""; 0]);
        for (link, title) in [
            ("PBFT", "PBFT · Live"),
            ("Quorums", "Live cluster"),
            ("Paxos", "Paxos · Live"),
            ("For students", "Course"),
            ("For lecturers", "For lecturers"),
        ] {
            click_text(page, ".front-more b", link)?;
            titled(page, title)?;
            page.back()?;
            page.wait_for(LIVE_NODE)?;
        }
        click_text(page, ".front-more b", "All systems")?;
        page.wait_for(".cards .card")?;
        page.key("Escape")?;
        until_gone(page, "dialog")?;
        assert!(is_shown(page, ".front-intro")?);
        click_text(page, ".front-links a", "Open the full simulator")?;
        page.wait_for(".live-settings")?;
        ready(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_address_that_is_typed_during_the_wait_replaces_the_front_page() {
    Visit::wide().new().run("front-leave", IDLE_PAGE, |page| {
        let delay = open_recording(page)?;
        page.eval("location.hash = '#pbft'")?;
        drop(delay);
        ready(page)?;
        until_gone(page, "body[data-front]")
    });
}
