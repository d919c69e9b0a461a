//! The page opens all that the stored page has stored.
//!
//! Each file of `stored/` is a tab as a user left it: its address, its `history.state`, and all of local and session storage.
//! `progress-file.json` is from *Export progress*.

use super::controls::{edits, press, says, until, until_expanded, until_option, until_values};
use super::{IDLE_PAGE, mount_folders};
use crate::lesson_editor::choose_file;
use anyhow::Result;
use playground_tests::{Page, Visit};
use serde_json::json;

/// Runs a test after a reload of a recorded tab.
fn after_reload(name: &str, tab: &str, test: impl FnOnce(&mut Page) -> Result<()>) {
    Visit::wide().new().still().run(&format!("stored-{name}"), IDLE_PAGE, |page| {
        mount_folders(page);
        let restore = "const tab = JSON.parse(arguments[0]); \
                       Object.assign(localStorage, tab.local); Object.assign(sessionStorage, tab.session); \
                       history.replaceState(tab.history_state, '', location.pathname + tab.address)";
        page.eval_with(restore, &[json!(tab)])?;
        page.reload()?;
        test(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn settings_branches_position_and_drafts_come_back() {
    after_reload("tools", include_str!("stored/tools.json"), |page| {
        // The address is two steps behind the stored position.
        until_values(page, &[("Step of the run", "15"), ("Branch", "2: at step 10, crash p2")])?;
        until_option(page, "Branch", "33 steps")?;
        has_its_settings(page)?;
        has_the_drafts_of_its_panels(page)?;
        has_the_drafts_of_its_dialogs(page)?;
        has_the_lesson_being_written(page)?;

        // A new tab has only local storage.
        page.eval("sessionStorage.clear()")?;
        page.goto("about:blank")?;
        page.goto(&page.server().url("#raft"))?;
        until_expanded(page, "Details", false)?;
        has_the_lesson_being_written(page)
    });
}

fn has_its_settings(page: &Page) -> Result<()> {
    assert_eq!(page.attribute("html", "data-theme")?.as_deref(), Some("dark"));
    until_values(page, &[("Speed", "Guided, faster")])?;
    for name in ["More controls", "Space-time below", "Setup"] {
        until_expanded(page, name, true)?;
    }
    // Its fields have names like those of the search.
    press(page, "Run")?;
    until_expanded(page, "Setup", false)?;
    press(page, "Menu")?;
    press(page, "Help")?;
    until_values(page, &[("Use letters and digits", "false")])?;
    close_dialog(page)
}

fn has_the_drafts_of_its_panels(page: &Page) -> Result<()> {
    press(page, "Menu")?;
    press(page, "Search runs")?;
    press(page, "Can any property be violated?")?;
    until_values(page, &[("Commands", "2"), ("Timeouts", "3"), ("Crashes", "4"), ("Losses", "5")])?;
    until_values(page, &[("Duplicates", "6"), ("Depth", "7"), ("States", "1234"), ("Random runs", "8")])?;
    until_values(page, &[("Messages arrive", "once, in order on each link"), ("Symmetry", "true")])?;
    press(page, "Menu")?;
    press(page, "Metrics")?;
    until_values(page, &[("Number of seeds", "1,000 seeds"), ("Parameter to vary", "vary: Acceptors")])?;
    until_values(page, &[("Acceptors", "4")])?;
    press(page, "Menu")?;
    press(page, "History")?;
    press(page, "Import")?;
    until_values(page, &[("A history as text", "0 :invoke :add 1"), ("Data type", "counter")])?;
    until_values(page, &[("Initial value", "7"), ("Reads of nil", "ignore, as Knossos does")])?;
    until_values(page, &[("Order by lines", "true")])?;
    press(page, "Simulator")
}

fn has_the_drafts_of_its_dialogs(page: &Page) -> Result<()> {
    press(page, "Menu")?;
    press(page, "Systems")?;
    until_values(page, &[("Search systems", "2PC")])?;
    says(page, "Guided tour ✓")?;
    close_dialog(page)?;
    for name in ["Share", "Text"] {
        press(page, name)?;
    }
    until_values(page, &[("The run as text", "protocol paxos\n# my notes")])?;
    press(page, "Question")?;
    until_values(page, &[("Question", "Why?"), ("Success condition", "violation")])?;
    close_dialog(page)
}

fn has_the_lesson_being_written(page: &Page) -> Result<()> {
    press(page, "Course")?;
    says(page, "Started")?;
    press(page, "For lecturers")?;
    press(page, "Write a lesson")?;
    until_values(page, &[("The lesson in Markdown", "# Second draft\n")])?;
    until_option(page, "Start from another lesson", "First draft")
}

fn close_dialog(page: &Page) -> Result<()> {
    press(page, "Close")?;
    page.wait_until("return !document.querySelector('dialog[open]')")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_draft_of_each_kind_of_exercise_comes_back() {
    const TAB: &str = include_str!("stored/exercises.json");
    after_reload("exercises", TAB, |page| {
        until_values(page, &[("Vector of c", "(1, 1)")])?;
        let tab: serde_json::Value = serde_json::from_str(TAB)?;
        for (kind, field) in [
            ("history", "History"),
            ("diagram", "Space-time diagram"),
            ("raft", "Raft logs"),
            ("paxos", "Paxos acceptors"),
            ("quorums", "Quorums"),
        ] {
            page.eval_with("location.hash = 'exercise/' + arguments[0]", &[json!(kind)])?;
            let draft = &tab["session"][format!("quorum-playground.draft.exercise-{kind}")];
            until_values(page, &[(field, draft.as_str().expect("a text"))])?;
        }
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_sketch_and_the_answers_to_it_come_back() {
    const TYPED: &str =
        "p1: b e g\np2: f h\np3: a c d i j\nc -> e\nh -> j\nd -> f\ng -> i\nclocks: Lamport\n";
    after_reload("sketch", include_str!("stored/sketch.json"), |page| {
        press(page, "Draw a diagram, or practise clocks")?;
        until_values(page, &[("Space-time diagram", TYPED), ("Lamport time of a", "1")])
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lesson_file_comes_back_with_its_answer_hint_attempt_and_passing_run() {
    after_reload("lesson-file", include_str!("stored/lesson-file.json"), |page| {
        press(page, "Return to the lesson")?;
        for words in ["Your answerNobody", "Who sends the heartbeats?", "1 of 1 used", "Goal not reached yet"]
        {
            says(page, words)?;
        }
        press(page, "More")?;
        press(page, "Show my passing run")?;
        says(page, "Solved at step 27, with 1 fault")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_finished_lesson_keeps_its_results_and_its_hand_in_links_open() {
    /// The run that the release's page handed in, which follows either kind of query.
    const ANSWER: &str = "#v1.BHJhZnQBAW4DBwMEEQMAAgADEwUAGgUCGxrz@27";
    after_reload("lesson-address", include_str!("stored/lesson-address.json"), |page| {
        says(page, "Predictions right1 of 2Tasks solved1 of 3")?;
        page.goto(&page.server().url(&format!("?lesson=lessons/constructs.md&task=no-leader{ANSWER}")))?;
        says(page, "a handed-in answer")?;
        says(page, "Solved at step 27, with 1 fault")?;
        let question =
            "?question=Leave%20the%20cluster%20without%20a%20leader.&goal=there%20is%20no%20leader&since=26";
        page.goto(&page.server().url(&format!("{question}{ANSWER}")))?;
        says(page, "Leave the cluster without a leader.")?;
        says(page, "Yes, at step 27")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_program_and_its_earlier_draft_come_back() {
    after_reload("program", include_str!("stored/program.json"), |page| {
        edits(page, "My second program")?;
        // A new tab has only local storage, and no source in its address.
        page.goto(&page.server().url(IDLE_PAGE))?;
        page.eval("sessionStorage.clear()")?;
        page.goto(&page.server().url("#program"))?;
        edits(page, "My second program")?;
        press(page, "Templates and drafts")?;
        press(page, "My first program")?;
        edits(page, "My first program")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lab_keeps_its_code_drafts_and_results_and_a_variant_its_student() {
    after_reload("lab", include_str!("stored/lab.json"), |page| {
        has_the_work_on_its_lab(page)?;
        press(page, "Drafts")?;
        press(page, "My first bid")?;
        edits(page, "My first bid")?;
        has_the_work_on_other_lessons(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_file_of_progress_is_imported() {
    Visit::wide().still().run("stored-progress-file", "#course", |page| {
        mount_folders(page);
        choose_file(page, "#progress-file", include_bytes!("stored/progress-file.json"))?;
        page.wait_until("return localStorage.getItem('quorum-playground.student') === '1001'")?;
        page.goto(&page.server().url("?lesson=lessons/lab.md"))?;
        has_the_work_on_its_lab(page)?;
        has_the_work_on_other_lessons(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_latest_lab_opened_files_and_versioned_results_come_back() {
    after_reload("latest-lab", include_str!("stored/latest-lab.json"), |page| {
        until(page, "Continue: Lab 6", "Boolean(button)", "")?;
        page.goto(&page.server().url("#program"))?;
        edits(page, "File 11")?;
        // The ten earlier files have the title of the typed draft. They would push it out if they were not known as files.
        press(page, "Templates and drafts")?;
        press(page, "Mine 3 lines")?;
        edits(page, "Typed")?;

        page.goto(&page.server().url("?lesson=course/lab-echo.md"))?;
        let passed = "document.querySelectorAll('.lab-sign[title^=passed]').length === Number(wanted)";
        until(page, "the passed stages", passed, "3")
    });
}

fn has_the_work_on_its_lab(page: &Page) -> Result<()> {
    edits(page, "My second bid")?;
    let results = "[...document.querySelectorAll('.lab-sign')].map(sign => sign.title).join() === wanted";
    until(
        page,
        "the stages",
        results,
        "passed, outdated,passed, outdated,failed, outdated,passed, outdated",
    )?;
    says(page, "These results are from older tests. Test again.")
}

fn has_the_work_on_other_lessons(page: &mut Page) -> Result<()> {
    page.goto(&page.server().url("?lesson=course/lab-echo.md"))?;
    edits(page, "My echo")?;
    page.goto(&page.server().url("?lesson=lessons/task-and-lab.md"))?;
    says(page, "Solved at step 4,")
}
