//! Navigation between the parts of the site.

use crate::element::IDLE_PAGE;
use crate::hosts::copy_of_site;
use crate::lesson_editor::choose_file;
use crate::steps::{
    axe, click_text, from_header, open_panel, open_run, ready, says, text_of_all, titled, until_gone,
};
use anyhow::{Context, Result};
use playground_tests::{Page, Visit};
use std::fs;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_header_leads_everywhere_from_a_tour_a_lesson_and_a_lab() {
    for (name, visit) in [("header-wide", Visit::wide()), ("header-phone", Visit::phone())] {
        visit.still().run(name, "#pbft/first-minute", |page| {
            page.wait_for(".tour")?;
            follow_the_header_to_the_editor(page).context("from a tour")?;
            for (title, content) in
                [("Chain replication", "[data-lesson]"), ("Echo", "[data-lab][data-program]")]
            {
                from_header(page, "Course")?;
                click_text(page, ".course-lesson b", title)?;
                page.wait_for(content)?;
                follow_the_header_to_the_editor(page).context(title)?;
            }
            Ok(())
        });
    }
}

fn follow_the_header_to_the_editor(page: &Page) -> Result<()> {
    page.click("[popovertarget=main-menu]")?;
    page.wait_for("#main-menu a")?;
    let labels = text_of_all(page, ".top :is(a, button)")?;
    for label in ["Systems", "Course", "Break it", "Labs", "Your program", "Maelstrom", "Teaching", "Manual"]
    {
        assert!(labels.iter().any(|own| own.starts_with(label)), "{label}");
    }
    click_text(page, "#main-menu a", "Your program")?;
    // The draft's run opens after the editor, and would cancel the loading of a lesson.
    page.wait_for("[data-protocol^=js-] .program [aria-label='Close the editor']")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_labs_are_reached_by_their_address_from_a_system_and_from_the_course() {
    Visit::wide().still().run("labs", "#labs", |page| {
        go_to_the_lecturers_tools_and_back(page)?;
        go_from_a_system_to_its_lab_and_continue_there(page)
    });
}

fn go_to_the_lecturers_tools_and_back(page: &Page) -> Result<()> {
    page.wait_for(".course-lesson")?;
    assert_eq!([page.count(".course-lesson")?, page.count("[data-kind=Lab]")?], [8, 8]);
    click_text(page, ".course button", "For lecturers")?;
    page.wait_until("return location.hash === '#teaching'")?;
    axe(page)?;
    page.back()?;
    page.wait_for("[data-kind=Lab]")
}

fn go_from_a_system_to_its_lab_and_continue_there(page: &Page) -> Result<()> {
    from_header(page, "Simulator")?;
    open_run(page, "quorum")?;
    open_panel(page, "Run")?;
    click_text(page, "summary", "In the course")?;
    click_text(page, ".related button", "Lab: A quorum register")?;
    page.wait_for("[data-lab][data-program]")?;
    from_header(page, "System: Quorum")?;
    page.wait_for("[data-protocol=quorum]")?;
    from_header(page, "Course")?;
    click_text(page, ".course button", "Continue: Lab 6")?;
    until_gone(page, "dialog")?;
    titled(page, "Lab 6")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn back_and_forward_return_to_the_lesson_or_the_run_that_was_on_the_screen() {
    Visit::wide().still().run("back-to-lesson", "?lesson=course/raft.md", |page| {
        page.wait_for("[data-lesson]")?;
        let (first, page_one) = (page.text("h1")?, page.text(".prose")?);
        from_header(page, "Explore freely")?;
        page.wait_for(".lesson-return")?;
        from_header(page, "Course")?;
        click_text(page, ".course-lesson b", "Chain replication")?;
        says(page, "[data-lesson] h1", "Chain replication")?;
        from_header(page, "Your program")?;
        page.wait_for("[data-protocol^=js-] .program")?;

        page.back()?;
        says(page, "[data-lesson] h1", "Chain replication")?;
        page.back()?;
        page.wait_for(".course")?;
        page.back()?;
        page.wait_for("[data-protocol=raft]:not([data-lesson])")?;
        page.back()?;
        says(page, "[data-lesson] h1", &first)?;
        assert_eq!(page.text(".prose")?, page_one);
        page.forward()?;
        page.wait_for("[data-protocol=raft]:not([data-lesson])")?;
        // Another document in between makes the page load again.
        page.goto(&page.server().url("manual/introduction.html"))?;
        page.back()?;
        page.wait_for(".lesson-return")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn back_returns_to_a_lab_that_was_left_before_its_first_run_had_opened() {
    Visit::wide().still().run("back-to-lab", IDLE_PAGE, |page| {
        // This worker never answers, so the labs keep the run with which the page has started.
        page.before_each_load(
            "window.Worker = class extends EventTarget { postMessage() {} terminate() {} }",
        )?;
        page.goto(&page.server().url("?lesson=course/lab-echo.md"))?;
        says(page, "[data-lab] h1", "Lab 1")?;
        from_header(page, "Labs")?;
        click_text(page, ".course-lesson b", "Unique")?;
        says(page, "[data-lab] h1", "Lab 2")?;
        page.eval("history.go(-2)")?;
        says(page, "[data-lab] h1", "Lab 1")?;
        assert_eq!(page.eval("return location.search")?, "?lesson=course/lab-echo.md");
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn back_returns_to_the_editor_to_what_lay_behind_a_dialog_and_to_a_lesson_from_a_file() {
    Visit::wide().still().run("back-behind", "#chain", |page| {
        ready(page)?;
        return_through_the_editor_and_dialogs(page)?;
        from_header(page, "Course")?;
        return_to_a_lesson_from_a_file(page)
    });
}

fn return_through_the_editor_and_dialogs(page: &Page) -> Result<()> {
    from_header(page, "Your program")?;
    page.wait_for("[data-protocol^=js-] #program-editor")?;
    from_header(page, "Course")?;
    click_text(page, ".course-lesson b", "Quorums")?;
    says(page, "[data-lesson] h1", "Quorums")?;
    page.back()?;
    page.wait_for(".course")?;
    page.back()?;
    page.wait_for("[data-protocol^=js-] #program-editor")?;
    from_header(page, "Help")?;
    page.wait_for("dialog")?;
    page.back()?;
    page.wait_for("[data-protocol=chain]:not(:has(dialog))")
}

fn return_to_a_lesson_from_a_file(page: &Page) -> Result<()> {
    page.wait_for("#lesson-file")?;
    choose_file(page, "#lesson-file", b"# From a file\n```run\nprotocol ping-pong\n```\nIts only page.")?;
    says(page, "[data-lesson] h1", "From a file")?;
    from_header(page, "Course")?;
    click_text(page, ".course-lesson b", "Chain replication")?;
    says(page, "[data-lesson] h1", "Chain replication")?;
    page.eval("history.go(-2)")?;
    says(page, ".prose", "Its only page.")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_built_in_lesson_opens_without_the_worker_unless_it_has_been_edited() -> Result<()> {
    let site = copy_of_site("site-with-edited-lesson")?;
    let file = site.join("course/raft.md");
    fs::write(&file, fs::read_to_string(&file)?.replacen("\n\n", "\n\nEdited here.\n\n", 1))?;
    Visit::wide().still().run_of(&site, "/", "prechecked", "#raft", |page| {
        let has_loaded_worker =
            |page: &Page| page.server().requests().iter().any(|path| path.contains("start-worker"));
        for lesson in ["byzantine", "chain", "challenge-raft"] {
            page.goto(&page.server().url(&format!("?lesson=course/{lesson}.md")))?;
            page.wait_for("[data-lesson] .node")?;
            assert!(!has_loaded_worker(page), "{lesson}");
        }
        page.goto(&page.server().url("?lesson=course/raft.md"))?;
        says(page, ".prose", "Edited here.")?;
        assert!(has_loaded_worker(page));
        Ok(())
    });
    Ok(())
}
