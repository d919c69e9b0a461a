//! Material for teachers: questions in links, and tours at an address.

use crate::steps::{
    at_step, axe, click_text, from_header, press_until, ready, says, text_of_all, until_text,
};
use crate::tour::hears;
use anyhow::Result;
use playground_tests::{Page, Visit};

fn until_verdict(page: &Page, words: &str) -> Result<()> {
    page.wait_until(&format!(
        "return document.querySelector('.question .verdict')?.textContent.startsWith('{words}')"
    ))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_question_in_a_link_is_judged_reloaded_and_shared() {
    let question = "?question=Who%20can%20lead%3F&goal=n3%20is%20leader#raft/first-election@0";
    Visit::wide().still().run("question", question, |page| {
        make_n3_the_leader(page)?;
        open_a_goal_that_held_only_before_the_link(page)?;
        open_an_invalid_goal(page)?;
        keep_the_answer_across_a_reload(page)?;
        share_a_long_question_with_its_run_and_no_other(page)
    });
}

fn make_n3_the_leader(page: &Page) -> Result<()> {
    ready(page)?;
    page.wait_for(".question .verdict")?;
    assert_eq!(page.text(".question p")?, "Who can lead?");
    page.wait_until("return document.querySelector('.question .verdict').textContent === 'Not yet.'")?;
    // Fire the timer of n3 by hand, so that n3 times out first.
    page.key("3")?;
    page.key("f")?;
    for _ in 0..8 {
        page.key("Shift+ArrowRight")?;
    }
    page.wait_until(
        "return document.querySelector('.question .verdict').textContent.startsWith('Yes, at step')",
    )?;
    axe(page)
}

fn open_a_goal_that_held_only_before_the_link(page: &mut Page) -> Result<()> {
    page.goto(&page.server().url("?question=Who%3F&goal=n1%20is%20follower#raft@174"))?;
    ready(page)?;
    until_text(page, ".question .verdict", "Not yet.")
}

fn open_an_invalid_goal(page: &mut Page) -> Result<()> {
    page.goto(&page.server().url("?question=Why%3F&goal=who%20knows"))?;
    ready(page)?;
    says(page, ".question .verdict", "question can’t be checked")
}

fn keep_the_answer_across_a_reload(page: &mut Page) -> Result<()> {
    page.goto(&page.server().url("?question=Who%3F&goal=n1%20is%20leader#raft"))?;
    until_text(page, ".question .verdict", "Not yet.")?;
    (0..6).try_for_each(|_| page.key("Shift+ArrowRight"))?;
    at_step(page, 25)?;
    page.reload()?;
    until_text(page, ".question .verdict", "Yes, at step 7.")
}

fn share_a_long_question_with_its_run_and_no_other(page: &mut Page) -> Result<()> {
    let question = "Why".repeat(100);
    let query = format!("?question={question}&goal=there%20is%20a%20leader");
    page.goto(&page.server().url(&format!("{query}#raft/first-election@0")))?;
    until_verdict(page, "Not yet.")?;
    assert_eq!(page.text(".question p")?, question);
    check_that_the_question_fits(page)?;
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
    until_verdict(page, "Yes, at step")?;
    page.become_viewer(&Visit::phone().still())?;
    check_that_the_question_fits(page)
}

fn check_that_the_question_fits(page: &Page) -> Result<()> {
    let fits = "const e = document.querySelector('.question'); \
                return e.scrollWidth <= e.clientWidth && e.scrollHeight <= e.clientHeight && \
                e.getBoundingClientRect().right <= document.documentElement.clientWidth";
    page.wait_until(fits)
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
fn a_tour_has_an_address_and_leads_to_the_live_cluster() {
    Visit::wide().manual_clock().run("tour-of-lock", "#lock/first-minute", |page| {
        hears(page, "both want to write x")?;
        hears(page, "Pause c1")?;
        click_text(page, ".tour .primary", "Pause c1")?;
        hears(page, "Resume c1")?;
        page.click(".tour .primary")?;
        hears(page, "Take the lesson")?;
        assert_eq!(
            text_of_all(page, ".tour button")?,
            ["Play with a live cluster", "Take the lesson", "Back"]
        );
        page.click(".tour .primary")?;
        says(page, "h1", "Distributed lock · Live cluster")
    });
}
