//! Homework that is set with one link.

use crate::lessons::{LESSON, go, select};
use crate::marking::until_in_view;
use crate::steps::{axe, click_text, fill, from_header, resize, says, upload};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn homework_is_set_solved_handed_in_and_opened_by_the_lecturer() {
    Visit::wide().still().run(
        "homework-link",
        "?lesson=course/challenge-leader-election.md&page=2",
        |page| {
            page.wait_for(".lesson-summary")?;
            assert_eq!(page.eval("return Object.values(localStorage).includes('finished')")?, false);
            from_header(page, "Set as homework")?;
            says(page, ".set-homework", "solutions of built-in lessons are public")?;
            says(page, ".set-homework", "served only to this machine")?;
            axe(page)?;
            let built_in = text_of(page, "document.querySelector('#homework-link').value")?;
            assert!(built_in.ends_with("?homework=late-renewal&lesson=course/challenge-leader-election.md"));
            upload(page, "#picked-lesson", "week1.md", LESSON)?;
            says(page, ".set-homework", "Your solutions are not in the link")?;
            let own = text_of(page, "document.querySelector('#homework-link').value")?;

            page.goto(&built_in)?;
            says(page, ".lesson-loading h1", "Homework: Renew a lease")?;
            enter_id(page, "ada")?;
            says(page, "h1", "Homework: Renew a lease")?;
            assert_eq!(page.count(".task-best")?, 0);

            let answers = solve(page, &own)?;
            assert!(
                answers.contains("?homework-id=") && answers.contains("&student=ada#answers/1/"),
                "{answers}"
            );
            click_text(page, ".lesson-student button", "Change id")?;
            enter_id(page, "bob")?;
            says(page, ".task-status", "Goal not reached yet")?;

            go(page, "?homework=late-ren")?;
            says(page, ".lesson-loading", "cut off")?;
            page.eval("localStorage.clear()")?;
            page.goto(&answers)?;
            page.wait_for("#answered-homework")?;
            fill(page, "#answered-homework", &own)?;
            says(page, ".lesson-summary dl", "Tasks solved1 of 1")?;
            says(page, ".lesson-student", "ada")
        },
    );
}

/// Solves the homework at `link`, with a reload on the way, and returns the link to hand in.
fn solve(page: &mut Page, link: &str) -> Result<String> {
    page.goto(link)?;
    enter_id(page, "ada")?;
    says(page, ".task-status", "Goal not reached yet")?;
    select(page, "leader")?;
    click_text(page, ".toolbar button", "Crash")?;
    says(page, ".task-status", "Solved at step")?;
    assert_eq!(text_of(page, "location.href")?.split('#').nth(1), link.split('#').nth(1));
    page.reload()?;
    says(page, ".task-status", "Solved at step")?;
    click_text(page, ".guide-buttons button", "Next")?;
    says(page, ".guide-buttons .primary", "Copy link to hand in")?;
    page.eval("navigator.clipboard.writeText = async text => { window.copied = text }")?;
    page.click(".guide-buttons .hand-in")?;
    copy_by_hand_on_a_narrow_screen(page)?;
    text_of(page, "copied")
}

fn copy_by_hand_on_a_narrow_screen(page: &mut Page) -> Result<()> {
    resize(page, Visit::wide().sized(390, 760).still())?;
    page.wait_for("[data-column]")?;
    page.eval("navigator.clipboard.writeText = () => Promise.reject()")?;
    page.click(".guide-buttons .hand-in")?;
    until_in_view(page, ".notice-link")?;
    click_text(page, ".notice button", "Close")?;
    resize(page, Visit::wide().still())?;
    page.wait_for(".layout:not([data-column])")
}

pub(crate) fn enter_id(page: &Page, id: &str) -> Result<()> {
    page.wait_for("#student-id")?;
    fill(page, "#student-id", id)?;
    page.click(".student-form .primary")?;
    says(page, ".lesson-student", id)
}

pub(crate) fn text_of(page: &Page, expression: &str) -> Result<String> {
    Ok(page.eval(&format!("return {expression}"))?.as_str().context("text")?.into())
}
