//! The browser ends a worker in the middle of each kind of job.

use super::tasks::*;
use super::{VISIT, open, retry_in, wait_for_retry};
use crate::element::IDLE_PAGE;
use crate::modules::reopened_dialog_says;
use crate::steps::{ask, fill, ready, says};
use anyhow::{Context, Result};
use playground_tests::Page;
use std::collections::BTreeSet;

/// A link to a three-server run of the faulty Raft variant in which servers forget their votes.
const FORGETFUL: &str = "#v1.BHJhZnQDAW4DB2NsaWVudHMAEHR3aW4tZm9yZ2V0LXZvdGUBAQAAf18";
const LOST_WRITE: &str = "#primary-backup/ok-and-lost@9999";

/// A page address and the `Task`s to perform there in order, each paired with the name of the worker job that it starts.
type Session = (&'static str, &'static [(&'static str, Task)]);

const SEARCHES: &[Session] = &[
    (
        FORGETFUL,
        &[("ListQuestions", QUESTIONS), ("Find", FIND), ("IsSymmetric", SYMMETRY), ("Explore", MODEL_CHECK)],
    ),
    (LOST_WRITE, &[("Shorten", SHORTEN), ("MeasureCurve", LIKELIHOOD)]),
];
const TOOLS: &[Session] = &[
    (
        "#raft@174",
        &[
            ("CheckHistory", HISTORY),
            ("DrawDiagram", DIAGRAM),
            ("ExportHistory", HISTORY_EXPORT),
            ("CheckImport", HISTORY_IMPORT),
            ("IsRecording", RECORDING_AS_HISTORY),
        ],
    ),
    (
        "#raft@174",
        &[
            ("Measure", MEASURES),
            ("SweepVariants", SWEEP),
            ("WriteRun", RUN_TEXT),
            ("Export", PREVIEW),
            ("FindGoal", QUESTION_LINK),
            ("PlayText", PLAY_TEXT),
        ],
    ),
    ("#transactions/schedule", &[("PlaySchedule", SCHEDULE)]),
    ("#exercise", &[("AnswerExercise", LONG_EXERCISE), ("ExportExercise", SAVE_EXERCISE)]),
    ("#recording", &[("OpenRecording", OPEN_RECORDING)]),
];
const COURSE: &[Session] = &[
    ("#raft", &[("CheckDraft", WRITE_LESSON)]),
    ("#raft", &[("CheckVariant", CHOOSE_HOMEWORK), ("Grading", GRADE)]),
    ("?lesson=manual/examples/lost-write.md", &[("CheckVariant", OPEN_LESSON)]),
    ("?lesson=course/challenge-quorum.md", &[("CheckProtection", PROTECTION)]),
    ("?lesson=course/challenge-quorum.md&present=1", &[("ExportSlides", SLIDES)]),
    ("#raft", &[("ReadRoster", ROSTER), ("ExportSheets", SHEETS)]),
    (ECHO_LAB, &[("MakeHandout", HANDOUT)]),
];
const PROGRAMS: &[Session] = &[(
    "#program",
    &[("PlayProgram", PLAY_PROGRAM), ("TestProgram", TEST_PROGRAM), ("PlayScenario", PROGRAM_SCENARIO)],
)];

fn with_faults(name: &str, test: impl FnOnce(&mut Page) -> Result<()>) {
    VISIT.run(name, IDLE_PAGE, |page| {
        page.before_each_load(include_str!("end-workers.js"))?;
        // Some tasks save a file.
        page.before_each_load("HTMLAnchorElement.prototype.click = () => {}")?;
        test(page)
    });
}

fn doom(page: &Page, job: &str) -> Result<()> {
    page.eval_with("faults.job = arguments[0]", &[job.into()]).map(drop)
}

/// Starts `task`, whose worker is about to be terminated. Checks the error message, clicks *Try again*, and waits for the expected result.
fn fail_and_retry(page: &Page, task: &Task) -> Result<()> {
    (task.start)(page)?;
    wait_for_retry(page, task.panel)?;
    says(page, "body", "he browser has stopped a background task")?;
    assert_eq!(page.count(".find-tested")?, 0);
    retry_in(page, task.panel)?;
    if task.panel == ".explore" {
        page.wait_until("return document.activeElement !== document.body")?;
    }
    task.wait_for_result(page)
}

fn end_each_job(page: &mut Page, sessions: &[Session]) -> Result<()> {
    for (address, jobs) in sessions {
        for (index, (job, task)) in jobs.iter().enumerate() {
            if index == 0 {
                // The first job may start while the page loads.
                page.eval_with("window.name = arguments[0]", &[(*job).into()])?;
                open(page, address)?;
                page.eval("window.name = ''")?;
            } else {
                doom(page, job)?;
            }
            fail_and_retry(page, task).context(*job)?;
        }
    }
    Ok(())
}

fn end_a_helper(page: &Page, task: &Task) -> Result<()> {
    page.eval("faults.helper = true")?;
    task.run(page)?;
    assert_eq!(page.eval("return faults.helper")?, false, "no helper has got a part");
    Ok(())
}

#[test]
fn every_job_of_the_worker_is_ended_by_some_test() {
    let (_, list) = include_str!("../../../../web/src/worker/jobs/mod.rs").split_once("\njobs! {").unwrap();
    let entries =
        list.lines().take_while(|line| *line != "}").filter_map(|line| line.strip_prefix("            "));
    let names = entries
        .filter(|entry| entry.starts_with(char::is_uppercase))
        .filter_map(|entry| entry.split([';', '(', ' ']).next());
    let sessions = [SEARCHES, TOOLS, COURSE, PROGRAMS].concat();
    let in_tables = sessions.iter().flat_map(|(_, jobs)| jobs.iter().map(|(job, _)| *job));
    let in_own_steps = ["CompleteCondition", "TestLab", "TestModule", "TraceRun"];
    assert_eq!(BTreeSet::from_iter(names), in_tables.chain(in_own_steps).collect());
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_search_is_tried_again_and_completions_return_with_the_next_key() {
    with_faults("ended-searches", |page| {
        end_each_job(page, SEARCHES)?;
        doom(page, "CompleteCondition")?;
        ask(page, "condition")?;
        page.click("#condition")?;
        page.type_text("n1 is ")?;
        page.wait_until(
            "return !faults.job && !document.querySelector('#condition-options[aria-busy=true]')",
        )?;
        page.type_text("p")?;
        says(page, "#condition-options", "primary")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn each_tool_is_tried_again_with_its_input() {
    with_faults("ended-tools", |page| end_each_job(page, TOOLS));
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn lessons_and_homework_are_tried_again_with_their_files() {
    with_faults("ended-course", |page| end_each_job(page, COURSE));
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_program_is_played_tested_and_traced_again() {
    with_faults("ended-programs", |page| {
        end_each_job(page, PROGRAMS)?;
        // Wait for the scenario's own trace, so that the fault hits the next trace instead.
        page.wait_for(".debugger:has(> .debug-note:empty):has(.debug-evidence:empty)")?;
        doom(page, "TraceRun")?;
        fail_and_retry(page, &TRACE)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_lab_passes_without_its_helper_and_keeps_its_marks_without_its_worker() {
    with_faults("ended-lab", |page| {
        open(page, ECHO_LAB)?;
        enter_solution(page)?;
        end_a_helper(page, &TEST_LAB)?;
        let marks = stored_marks(page)?;
        doom(page, "TestLab")?;
        (TEST_LAB.start)(page)?;
        wait_for_retry(page, TEST_LAB.panel)?;
        says(page, ".lab-score", "The test did not finish.")?;
        assert_eq!(stored_marks(page)?, marks);
        page.reload()?;
        TEST_LAB.wait_for_result(page)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_parts_of_an_ended_helper_go_to_the_other_worker() {
    with_faults("ended-helpers", |page| {
        open(page, LOST_WRITE)?;
        ready(page)?;
        page.key("x")?;
        end_a_helper(page, &LIKELIHOOD)?;
        open(page, "#raft@0")?;
        QUESTIONS.run(page)?;
        end_a_helper(page, &FIND_IN_RANDOM_RUNS)?;
        open(page, "#program")?;
        end_a_helper(page, &TEST_RIGHT_PROGRAM)
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_modules_seed_goes_to_another_worker_and_a_found_failure_is_always_reported() {
    with_faults("ended-modules", |page| {
        open(page, "#recording")?;
        end_a_helper(page, &TEST_RIGHT_MODULE)?;

        // With one seed there is one worker. Its first part is the seed, and its second part is the shortening.
        let doom_part = |page: &mut Page, number: u32| {
            open(page, "#recording")?;
            CHOOSE_EXAMPLE_MODULE.run(page)?;
            fill(page, "#module-seeds", "1")?;
            page.eval_with("faults.play = arguments[0]", &[number.into()])
        };
        doom_part(page, 2)?;
        (TEST_MODULE.start)(page)?;
        reopened_dialog_says(page, "It could not be shortened: the browser has stopped a background task.")?;

        doom_part(page, 1)?;
        fail_and_retry(page, &TEST_MODULE)?;
        reopened_dialog_says(page, "shortened to 1 operation, 1 fault and 2 nodes")
    });
}
