//! Material for teachers: questions in links, drawn runs, tours at an address.

use crate::steps::{at_step, axe, click_text, from_header, place, press_until, ready, texts};
use crate::tour::hears;
use anyhow::Result;
use playground_tests::{Page, Visit};

fn opened(page: &Page, protocol: &str) -> Result<()> {
    page.wait_until(&format!("return document.querySelector('h1')?.textContent.startsWith('{protocol}')"))?;
    ready(page)
}

fn until_verdict(page: &Page, words: &str) -> Result<()> {
    page.wait_until(&format!(
        "return document.querySelector('.question .verdict')?.textContent.startsWith('{words}')"
    ))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_question_of_the_link_is_judged_by_the_engine() {
    let question = "?question=Who%20can%20lead%3F&goal=n3%20is%20leader#raft/first-election@0";
    Visit::wide().still().run("question", question, |page| {
        ready(page)?;
        page.wait_for(".question .verdict")?;
        assert_eq!(page.text(".question p")?, "Who can lead?");
        page.wait_until("return document.querySelector('.question .verdict').textContent === 'Not yet.'")?;
        // By hand: n3 loses patience first.
        page.key("3")?;
        page.key("f")?;
        for _ in 0..8 {
            page.key("Shift+ArrowRight")?;
        }
        page.wait_until(
            "return document.querySelector('.question .verdict').textContent.startsWith('Yes, at step')",
        )?;
        page.screenshot("question")?;
        axe(page)
    });
    // n1 followed before the link's own step: that is no answer.
    Visit::wide().still().run("late-question", "?question=Who%3F&goal=n1%20is%20follower#raft@174", |page| {
        ready(page)?;
        page.wait_until("return document.querySelector('.question .verdict')?.textContent === 'Not yet.'")
    });
    Visit::wide().still().run("bad-question", "?question=Why%3F&goal=who%20knows", |page| {
        ready(page)?;
        page.wait_until(
            "return document.querySelector('.question .verdict')?.textContent.includes('question can’t be checked')",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_question_is_shared_with_its_run_and_with_no_other() {
    let question = "Why".repeat(100);
    let query = format!("?question={question}&goal=there%20is%20a%20leader");
    Visit::wide().still().run("question-run", &format!("{query}#raft/first-election@0"), |page| {
        until_verdict(page, "Not yet.")?;
        assert_eq!(page.text(".question p")?, question);
        from_header(page, "Share")?;
        page.wait_until(&format!(
            "return document.querySelector('#share-link')?.value.includes('{query}&since=0#v1.')"
        ))?;
        page.click("dialog [aria-label=Close]")?;
        page.eval("location.hash = 'raft/figure-8'")?;
        until_verdict(page, "Not checked")?;
        assert_eq!(page.eval("return location.search")?, "");
        click_text(page, ".question button", "Open that run")?;
        until_verdict(page, "Not yet.")?;
        assert_eq!(page.eval("return location.search")?, format!("{query}&since=0"));
        press_until(page, "ArrowRight", "return +document.querySelector('.readout b').textContent >= 25")?;
        until_verdict(page, "Yes, at step")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_host_is_told_once_that_the_goal_is_reached() {
    Visit::wide().still().run("question-result", "hosts/talking.html", |page| {
        page.eval(
            "window.results = []; addEventListener('message', ({data}) => data.type === 'result' && results.push(data)); \
             document.querySelector('iframe').src = '../?embed=1&question=Q&goal=there%20is%20a%20leader&since=0&host=' \
                 + location.origin + '#raft/first-election@25'",
        )?;
        page.wait_until("return results.length")?;
        for (step, verdict) in [(0, "Not yet."), (25, "Yes")] {
            page.eval(&format!("frames[0].postMessage({{type: 'seek', step: {step}}}, location.origin)"))?;
            page.wait_until(&format!(
                "return frames[0].document.querySelector('.question .verdict').textContent.startsWith('{verdict}')"
            ))?;
        }
        let results = page.eval("return results.map(result => [result.kind, result.link.includes('?question=Q&goal=')])")?;
        assert_eq!(results, serde_json::json!([["goal", true]]));
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_is_drawn_on_lines_and_its_clocks_are_filled_in() {
    Visit::wide().still().run("sketch", "#clocks", |page| {
        opened(page, "Logical clocks")?;
        click_text(page, ".switches button", "Draw a run")?;
        page.wait_for(".sketch-cell")?;
        // By mouse: an event, and a message from line to line. By keyboard: another event.
        page.click("#spot-0-1")?;
        page.drag(&[page.center("#spot-0-2")?, page.center("#spot-1-3")?, page.center("#spot-1-4")?])?;
        page.eval("document.querySelector('#spot-2-0').focus()")?;
        page.key("ArrowRight")?;
        page.key("Enter")?;
        page.wait_until("return document.querySelectorAll('.sketch .event-stamp').length === 4")?;
        let times = texts(
            page,
            "return [...document.querySelectorAll('.sketch .event-stamp')].map(e => e.textContent)",
        )?;
        assert_eq!(times, ["1,0,0", "0,0,1", "2,0,0", "2,1,0"]);
        page.screenshot("sketch")?;
        click_text(page, ".sketch button", "Give me an exercise")?;
        page.wait_for(".sketch input[id^=clock]")?;
        click_text(page, ".sketch button", "Check")?;
        page.wait_for(".sketch .is-wrong")?;
        axe(page)?;
        click_text(page, ".sketch button", "Play it")?;
        page.wait_until(
            "return !document.querySelector('.sketch') && document.querySelectorAll('.stroke').length === 4",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_tour_has_an_address_and_leads_to_the_next() {
    Visit::wide().manual_clock().run("tour-of-lock", "#lock/first-minute", |page| {
        hears(page, "both want to write x")?;
        page.advance_until(
            "return document.querySelector('.toolbar.is-turn button')?.textContent.startsWith('Pause c1')",
        )?;
        page.click(".toolbar.is-turn button")?;
        hears(page, "Resume c1")?;
        page.click(".toolbar.is-turn button")?;
        page.advance_until(
            "return document.querySelector('.tour .primary')?.textContent === 'Take the lesson'",
        )?;
        page.click(".tour .primary + .button")?;
        // The next system has to be loaded first.
        page.wait_until("return document.querySelector('.tour p')?.textContent.includes('tickets')")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_diagram_shows_more_time_or_less() {
    Visit::wide().still().run("zoom", "", |page| {
        ready(page)?;
        let at = crate::steps::step(page)?;
        let label = "return document.querySelector('.spacetime-figure svg').getAttribute('aria-label')";
        let before = page.eval(label)?;
        page.key("-")?;
        page.wait_until(&format!("return (() => {{ {label} }})() !== {before}"))?;
        let more = page.eval(label)?;
        page.key("+")?;
        page.wait_until(&format!("return (() => {{ {label} }})() !== {more}"))?;
        at_step(page, at)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_new_question_puts_the_focus_before_its_options() {
    Visit::wide().still().run("question-focus", "?lesson=course/chain.md", |page| {
        page.click(".option")?;
        page.wait_for(".guide-buttons .primary")?;
        page.key("Tab")?;
        page.eval("document.querySelector('.guide-buttons .primary').focus()")?;
        page.key("Enter")?;
        page.wait_until("return document.activeElement.ariaLabel === 'Page 2'")?;
        page.key("Tab")?;
        page.wait_for(".option:first-of-type:focus")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_notice_of_a_rerun_leaves_the_sentence_in_sight() {
    Visit::wide().plain().still().run("rerun-notice", "#quorum@23", |page| {
        page.wait_for(".switches select")?;
        page.eval("document.querySelector('.switches select').focus()")?;
        page.key("ArrowDown")?;
        page.wait_for(".notice")?;
        let [left, _, width, _] = place(page, ".why")?;
        assert!(place(page, ".notice")?[0] >= left + width);
        page.screenshot("rerun-notice")
    });
}
