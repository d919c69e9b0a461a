//! The addresses and query parameters that commits `b4664921` and `de95bc7f` added.

use super::controls::{edits, says, until, until_expanded};
use super::{IDLE_PAGE, mount_folders};
use crate::lesson_editor::choose_file;
use anyhow::Result;
use playground_tests::{Page, Visit};
use serde_json::Value;

/// Opens the address that `stored/addresses.json` has under a name, with nothing stored by an earlier address.
fn open(page: &mut Page, name: &str) -> Result<()> {
    let addresses: Value = serde_json::from_str(include_str!("stored/addresses.json"))?;
    page.goto(&page.server().url("host/index.html"))?;
    page.eval("localStorage.clear(); sessionStorage.clear()")?;
    page.goto(&page.server().url(addresses[name].as_str().expect("a recorded address")))
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn links_open_a_failure_in_a_lab_the_answers_of_a_student_a_recording_and_the_tabs_of_the_course() {
    Visit::wide().still().run("released-addresses", IDLE_PAGE, |page| {
        mount_folders(page);
        open(page, "lab-failure")?;
        edits(page, "The greatest bid")?;
        // The spec's own words.
        says(page, "has 0, and the greatest bid is")?;

        open(page, "answers")?;
        says(page, "Tasks solved1 of 1")?;

        open(page, "answers-to-a-file")?;
        let lesson = include_bytes!("../../../../cli/tests/process/released/inputs/task-and-lab.md");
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
