//! The addresses and query parameters that commit `b4664921` added.

use super::controls::{edits, says, until};
use super::{IDLE_PAGE, mount_folders};
use crate::lesson_editor::choose_file;
use anyhow::Result;
use playground_tests::{Page, Visit};
use serde_json::Value;

/// Runs a test at the address that `stored/addresses.json` has under a name.
fn at(name: &str, test: impl FnOnce(&mut Page) -> Result<()>) {
    Visit::wide().still().run(&format!("released-{name}"), IDLE_PAGE, |page| {
        let addresses: Value = serde_json::from_str(include_str!("stored/addresses.json"))?;
        mount_folders(page);
        page.goto(&page.server().url(addresses[name].as_str().expect("a recorded address")))?;
        test(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_failure_in_a_lab_opens_with_its_source_and_its_specs() {
    at("lab-failure", |page| {
        edits(page, "The greatest bid")?;
        // The spec's own words.
        says(page, "has 0, and the greatest bid is")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_link_for_all_tasks_opens_the_answers_of_its_student() {
    at("answers", |page| says(page, "Tasks solved1 of 1"));
    at("answers-to-a-file", |page| {
        let lesson = include_bytes!("../../../../cli/tests/process/released/inputs/task-and-lab.md");
        choose_file(page, "#lesson-file", lesson)?;
        says(page, "Tasks solved1 of 1")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_recording_opens_with_its_finding_and_the_verdict_of_maelstrom() {
    at("recording", |page| {
        until(page, "Follow 17", "Boolean(button)", "")?;
        assert_eq!(page.text(".recording-theirs b")?.to_lowercase(), "unknown");
        Ok(())
    });
}
