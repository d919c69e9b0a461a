//! The list of questions, and building a condition from offered words.

use crate::steps::{axe, click_text, open_run, ready, says, until_gone};
use anyhow::Result;
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn search_opens_on_the_questions_and_answers_listed_and_own_ones() {
    Visit::wide().still().run("questions", "#raft@0", |page| {
        ready(page)?;
        page.key("x")?;
        answer_a_listed_question_by_keyboard(page)?;
        build_a_condition_by_clicks_and_change_it(page)?;
        ask_under_other_parameters_and_in_another_system(page)
    });
}

fn answer_a_listed_question_by_keyboard(page: &Page) -> Result<()> {
    says(page, ".questions", "Can a committed entry be lost?")?;
    axe(page)?;
    page.type_text("split brain")?;
    until_gone(page, "[data-question=committed-entry-lost]")?;
    page.key("Enter")?;
    page.wait_for("[data-question=two-leaders]:focus")?;
    page.key("Enter")?;
    says(page, ".is-found h3", "leads term 1 while")?;
    says(page, ".find-reason", "That is safe")?;
    assert_eq!(page.text("#question-asked:focus")?, "Can two servers lead at once?");
    assert_eq!(page.count(".find-options[open], details[open] > pre")?, 0);
    axe(page)?;
    page.click(".find-open")?;
    says(page, ".finding", "leader")?;
    page.click(".questions-back")?;
    page.wait_for("#question-filter:focus")?;
    assert_eq!(page.count(".find-verdict")?, 0);
    Ok(())
}

fn build_a_condition_by_clicks_and_change_it(page: &Page) -> Result<()> {
    open_run(page, "raft@0")?;
    page.click("#ask-condition")?;
    page.wait_for("#condition:focus")?;
    for words in ["n3 …", "becomes …", "leader"] {
        click_text(page, "#condition-options[aria-busy=false] span", words)?;
        page.wait_until(&format!(
            "return condition.value.endsWith('{} ')",
            words.trim_end_matches([' ', '…'])
        ))?;
    }
    page.click(".condition-line .button")?;
    says(page, ".is-found h3", "This can happen: “n3 is leader” ")?;
    page.click("#condition")?;
    page.type_text("x")?;
    until_gone(page, ".find-verdict")
}

fn ask_under_other_parameters_and_in_another_system(page: &Page) -> Result<()> {
    open_run(page, "raft/figure-8-twin@0")?;
    page.click("#search-tab-ask")?;
    page.click("[data-question=committed-entry-lost]")?;
    says(page, ".find-other-run", "twin-commit-old-term")?;
    page.eval("location.hash = 'byzantine-generals'")?;
    says(page, "h1", "enerals")?;
    until_gone(page, "#question-asked")?;
    if page.count(".explore")? == 0 {
        page.key("x")?;
    }
    says(page, ".questions", "traitor")?;
    page.click("[data-question]")?;
    page.wait_for(".find-reason")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn an_address_opens_a_theorem_and_the_search_follows_as_evidence() {
    Visit::wide().still().run("theorem", "?ask=committed-entry-lost#raft", |page| {
        says(page, ".is-theorem", "A leader commits only up to an")?;
        says(page, ".find-verdict.is-unknown", "No counterexample in")?;
        page.click(".questions-back")?;
        page.wait_for("#question-filter:focus")
    });
}
