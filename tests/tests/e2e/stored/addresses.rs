//! The addresses and query parameters that commits `b4664921`, `de95bc7f`, `ac39e536` and `31648687` added.

use super::controls::{edits, press, says, until, until_expanded};
use super::{IDLE_PAGE, mount_folders};
use crate::lesson_editor::choose_file;
use crate::steps::fill;
use anyhow::Result;
use playground_tests::{Page, Visit};
use serde_json::Value;

const STORED: [&str; 3] = [
    include_str!("stored/addresses.json"),
    include_str!("stored/class-addresses.json"),
    include_str!("stored/vote-addresses.json"),
];

/// Returns the URL of the address that is stored under a name.
fn url(page: &Page, name: &str) -> String {
    let files = STORED.map(|file| serde_json::from_str::<Value>(file).expect("JSON"));
    page.server().url(files.iter().find_map(|file| file[name].as_str()).expect("a recorded address"))
}

/// Opens the address that is stored under a name, with nothing stored by an earlier address.
fn open(page: &mut Page, name: &str) -> Result<()> {
    page.goto(&page.server().url("host/index.html"))?;
    page.eval("localStorage.clear(); sessionStorage.clear()")?;
    page.goto(&url(page, name))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn links_open_a_failure_in_a_lab_the_answers_of_a_student_a_recording_and_the_tabs_of_the_course() {
    Visit::wide().still().run("stored-addresses", IDLE_PAGE, |page| {
        mount_folders(page);
        open(page, "lab-failure")?;
        edits(page, "The greatest bid")?;
        // The spec's own words.
        says(page, "has 0, and the greatest bid is")?;

        open(page, "answers")?;
        says(page, "Tasks solved1 of 1")?;

        open(page, "answers-to-a-file")?;
        let lesson = include_bytes!("../../../../cli/tests/process/stored/inputs/task-and-lab.md");
        choose_file(page, "#lesson-file", lesson)?;
        says(page, "Tasks solved1 of 1")?;

        open(page, "recording")?;
        until(page, "Follow 17", "Boolean(button)", "")?;
        assert_eq!(page.text(".recording-theirs b")?.to_lowercase(), "unknown");

        page.goto(&page.server().url("#labs"))?;
        until_expanded(page, "Labs", true)?;
        page.goto(&page.server().url("#teaching"))?;
        until(page, "Write a lesson", "Boolean(button)", "")?;
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn links_open_a_page_a_presentation_a_vote_homework_and_its_answers() {
    Visit::wide().still().run("stored-class-addresses", IDLE_PAGE, |page| {
        mount_folders(page);
        // The lesson's own words, from its second page.
        let question = "Who leads afterwards?";
        open(page, "page")?;
        says(page, question)?;

        open(page, "presentation")?;
        page.wait_for(".present-place")?;
        says(page, "Page 2 of 10")?;

        open(page, "vote")?;
        says(page, question)?;
        page.click(".vote .option")?;
        press(page, "Show the answer")?;

        for (name, option) in [
            ("vote-of-a-built-in-lesson", "c2 is still waiting for an answer"),
            ("vote-with-one-question", "Niemand"),
            ("vote-with-all-questions", "Nobody"),
        ] {
            open(page, name)?;
            says(page, option)?;
        }

        open(page, "homework")?;
        says(page, "Remove the leader")?;
        until(page, "Student id", "Boolean(field)", "")?;

        open(page, "homework-answers")?;
        page.wait_for("#answered-homework")?;
        fill(page, "#answered-homework", &url(page, "homework"))?;
        says(page, "Tasks solved1 of 1")?;

        open(page, "built-in-homework")?;
        until(page, "Student id", "Boolean(field)", "")?;

        open(page, "built-in-homework-answers")?;
        says(page, "Tasks solved1 of 1")
    });
}
