//! Drafts: what the reader types or draws survives an error in the form, closing its panel, and a reload.

use crate::steps::{axe, click_text, from_header, history_tab, open_check, ready, texts, until_gone};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};
use serde_json::json;

/// Replaces the text of a field, as pasting does.
pub(crate) fn fill(page: &Page, selector: &str, text: &str) -> Result<()> {
    page.wait_for(selector)?;
    page.eval_with(
        "const field = document.querySelector(arguments[0]); field.value = arguments[1]; \
         for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind, {bubbles: true}))",
        &[json!(selector), json!(text)],
    )?;
    Ok(())
}

/// Waits until a field holds a text.
fn until_value(page: &Page, selector: &str, text: &str) -> Result<()> {
    page.wait_until(&format!("return document.querySelector({})?.value === {}", json!(selector), json!(text)))
}

/// Opens the share dialog with the run as text.
pub(crate) fn open_text(page: &Page) -> Result<()> {
    ready(page)?;
    from_header(page, "Share")?;
    click_text(page, ".share-tabs button", "Text")?;
    page.wait_until("return document.querySelector('#run-text')?.value")
}

fn close_dialog(page: &Page) -> Result<()> {
    page.click("dialog [aria-label=Close]")?;
    until_gone(page, "dialog")
}

fn open_question_form(page: &Page) -> Result<()> {
    open_text(page)?;
    click_text(page, ".share-tabs button", "Question")
}

fn submit_question(page: &Page) -> Result<()> {
    click_text(page, ".question-form button", "Copy link with this question")
}

fn until_question(page: &Page, question: &str, goal: &str) -> Result<()> {
    until_value(page, "#question-text", question)?;
    until_value(page, "#question-goal", goal)
}

/// Waits until the form's error contains some words.
fn until_error(page: &Page, words: &str) -> Result<()> {
    page.wait_until(&format!(
        "return document.querySelector('.question-form .lost')?.textContent.includes('{words}')"
    ))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_question_survives_an_error_a_success_closing_and_a_reload() {
    Visit::wide().sized(1366, 657).still().run("question-draft", "#raft", |page| {
        open_question_form(page)?;
        page.click("#question-text")?;
        page.type_text("Why?")?;
        submit_question(page)?;
        until_error(page, "Enter both")?;
        until_question(page, "Why?", "")?;
        fill(page, "#question-goal", "pigs fly")?;
        submit_question(page)?;
        until_error(page, "The success condition can’t be checked")?;
        until_question(page, "Why?", "pigs fly")?;
        page.screenshot("question-error")?;
        close_dialog(page)?;
        open_question_form(page)?;
        until_question(page, "Why?", "pigs fly")?;
        page.reload()?;
        open_question_form(page)?;
        until_question(page, "Why?", "pigs fly")?;
        let long = "x".repeat(5_000);
        fill(page, "#question-text", &long)?;
        submit_question(page)?;
        until_error(page, "shorten them")?;
        until_question(page, &long, "pigs fly")?;
        fill(page, "#question-text", "Why?")?;
        fill(page, "#question-goal", "violation")?;
        submit_question(page)?;
        page.wait_for("#question-link")?;
        let link = page.eval("return document.querySelector('#question-link').value")?;
        assert!(
            link.as_str().is_some_and(|link| link.contains("/?question=Why%3F&goal=violation#v1.")),
            "{link}"
        );
        until_question(page, "Why?", "violation")?;
        axe(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn enter_submits_a_question_and_a_goal_that_is_already_true_gets_a_warning() {
    Visit::wide().still().run("true-goal", "?question=Old&goal=violation#raft/first-election@0", |page| {
        open_question_form(page)?;
        fill(page, "#question-text", "New")?;
        page.click("#question-goal")?;
        page.type_text("there is no leader")?;
        page.key("Enter")?;
        until_error(page, "already true")?;
        fill(page, "#question-goal", "there is a leader")?;
        page.key("Enter")?;
        let link = "/?question=New&goal=there%20is%20a%20leader#v1.";
        page.wait_until(&format!(
            "return document.querySelector('#question-link')?.value.includes('{link}')"
        ))?;
        assert_eq!(page.count(".question-form .lost")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_condition_that_the_question_form_lists_is_accepted() {
    Visit::wide().still().run("conditions", "#raft/first-election", |page| {
        open_question_form(page)?;
        page.click(".conditions summary")?;
        page.screenshot("conditions")?;
        let conditions =
            texts(page, "return [...document.querySelectorAll('.conditions code')].map(e => e.textContent)")?;
        assert!(conditions.contains(&"violation".to_owned()), "{conditions:?}");
        fill(page, "#question-text", "Q")?;
        for condition in conditions {
            fill(page, "#question-goal", &condition)?;
            submit_question(page)?;
            let goal = format!("goal=' + encodeURIComponent({}) + '#", json!(condition));
            page.wait_until(&format!(
                "return document.querySelector('#question-link')?.value.includes('{goal}')"
            ))
            .context(condition)?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_question_of_one_long_word_wraps() {
    let suffix = format!("?question={}&goal=violation#raft", "W".repeat(200));
    for visit in [Visit::wide(), Visit::phone()] {
        visit.still().run("long-word", &suffix, |page| {
            page.wait_until("return document.querySelector('.question p')?.textContent")?;
            let fits = "const e = document.querySelector('.question'); \
                        return e.scrollWidth <= e.clientWidth && e.scrollHeight <= e.clientHeight && \
                        e.getBoundingClientRect().right <= innerWidth";
            assert_eq!(page.eval(fits)?, true);
            page.screenshot(&format!("long-word-{}", visit.width_px))
        });
    }
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_run_text_survives_an_error_and_a_reload_until_it_is_discarded() {
    let text = "protocol raft\n# my notes\nfly to the moon";
    Visit::wide().still().run("text-draft", "#raft/first-election", |page| {
        open_text(page)?;
        fill(page, "#run-text", text)?;
        click_text(page, "dialog button", "Play this text")?;
        page.wait_for("#run-text-error")?;
        until_value(page, "#run-text", text)?;
        page.reload()?;
        open_text(page)?;
        until_value(page, "#run-text", text)?;
        click_text(page, "dialog button", "Discard my edits")?;
        page.reload()?;
        open_text(page)?;
        assert_eq!(
            page.eval("return document.querySelector('#run-text').value.includes('my notes')")?,
            false
        );
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn without_storage_a_draft_survives_closing_and_the_reader_is_warned() {
    Visit::wide().still().run("draft-without-storage", "#raft/first-election", |page| {
        page.before_each_load(
            "Object.defineProperty(window, 'sessionStorage', {get() { throw new DOMException('', 'SecurityError') }})",
        )?;
        page.reload()?;
        open_text(page)?;
        fill(page, "#run-text", "protocol paxos")?;
        page.wait_until("return document.querySelector('.notices').textContent.includes('a reload will lose it')")?;
        close_dialog(page)?;
        open_text(page)?;
        until_value(page, "#run-text", "protocol paxos")
    });
}

const CLOCKS: &str = "return [...document.querySelectorAll('.sketch .event-stamp')].map(e => e.textContent)";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_drawing_and_the_answers_to_an_exercise_survive_a_reload() {
    Visit::wide().still().run("sketch-draft", "#clocks", |page| {
        click_text(page, ".switches button", "Draw a run")?;
        page.click("#spot-0-1")?;
        page.drag(&[page.center("#spot-0-2")?, page.center("#spot-1-3")?, page.center("#spot-1-4")?])?;
        page.wait_for(".sketch .stroke-line")?;
        page.reload()?;
        page.wait_for(".sketch .stroke-line")?;
        assert_eq!(texts(page, CLOCKS)?, ["1,0,0", "2,0,0", "2,1,0"]);
        click_text(page, ".sketch button", "Give me an exercise")?;
        page.click("#clock-1")?;
        page.type_text("1,2,3")?;
        let exercise =
            "return [...document.querySelectorAll('.sketch input[id^=clock]')].map(e => e.ariaLabel)";
        let events = texts(page, exercise)?;
        click_text(page, ".sketch button", "Check")?;
        page.wait_for(".sketch .is-wrong")?;
        click_text(page, ".sketch button", "Close")?;
        until_gone(page, ".sketch")?;
        click_text(page, ".switches button", "Draw a run")?;
        until_value(page, "#clock-1", "1,2,3")?;
        page.reload()?;
        until_value(page, "#clock-1", "1,2,3")?;
        assert_eq!(texts(page, exercise)?, events);
        click_text(page, ".sketch button", "Give me an exercise")?;
        until_value(page, "#clock-1", "")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn damaged_drafts_are_ignored() {
    Visit::wide().still().run("damaged-drafts", "#clocks", |page| {
        let sketch = json!({"events": [[200, 9]], "messages": [], "is_exercise": false, "seed": 0, "is_lamport": false});
        page.eval_with(
            "sessionStorage.setItem('quorum-playground.draft.sketch', arguments[0]); \
             sessionStorage.setItem('quorum-playground.draft.search-bounds', '{')",
            &[json!(sketch.to_string())],
        )?;
        page.reload()?;
        click_text(page, ".switches button", "Draw a run")?;
        page.wait_for(".sketch-cell")?;
        assert_eq!(page.count(".sketch .event-stamp")?, 0);
        open_check(page)?;
        until_value(page, "#bound-states", "500000")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_forms_of_search_sweep_and_systems_survive_a_reload() {
    let parameter = ".sweep select[aria-label='Parameter to vary']";
    Visit::wide().still().run("form-drafts", "#raft/first-election", |page| {
        ready(page)?;
        open_check(page)?;
        fill(page, "#bound-states", "1234")?;
        page.key("m")?;
        // The first parameter is the number of servers.
        fill(page, parameter, "1")?;
        fill(page, "#sweep-value", "7")?;
        from_header(page, "Systems")?;
        fill(page, "#catalogue-search", "no such system")?;
        close_dialog(page)?;
        page.reload()?;
        ready(page)?;
        open_check(page)?;
        until_value(page, "#bound-states", "1234")?;
        page.key("m")?;
        until_value(page, parameter, "1")?;
        until_value(page, "#sweep-value", "7")?;
        from_header(page, "Systems")?;
        until_value(page, "#catalogue-search", "no such system")?;
        assert_eq!(page.count(".card")?, 0);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_pasted_history_and_its_options_survive_an_error_closing_and_a_reload() {
    let history = "{:process 0, :type :okay, :f :read}";
    let open_import = |page: &Page| {
        ready(page)?;
        from_header(page, "History")?;
        history_tab(page, "Import")
    };
    let until_draft = |page: &Page| {
        until_value(page, "#history-text", history)?;
        until_value(page, "#history-initial", "7")?;
        until_value(page, "#history-model", "cas-register")
    };
    Visit::wide().still().run("history-draft", "#raft/first-election", |page| {
        open_import(page)?;
        fill(page, "#history-text", history)?;
        fill(page, "#history-initial", "7")?;
        fill(page, "#history-model", "cas-register")?;
        page.click(".history .check-history")?;
        page.wait_for(".history-error")?;
        until_draft(page)?;
        from_header(page, "History")?;
        until_gone(page, ".history")?;
        open_import(page)?;
        until_draft(page)?;
        page.reload()?;
        open_import(page)?;
        until_draft(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lost_write_is_offered_and_accepted_as_a_goal() {
    let goal = "an acknowledged write is lost";
    Visit::wide().still().run("lost-write-goal", "#primary-backup", |page| {
        open_question_form(page)?;
        assert_eq!(page.attribute("#question-goal", "placeholder")?.as_deref(), Some(goal));
        page.click(".conditions summary")?;
        assert!(page.text(".conditions ul")?.contains(goal));
        fill(page, "#question-text", "Lose a write")?;
        fill(page, "#question-goal", goal)?;
        submit_question(page)?;
        page.wait_for("#question-link")?;
        page.center("#question-link")?;
        page.screenshot("lost-write-goal")?;
        until_question(page, "Lose a write", goal)
    });
}
