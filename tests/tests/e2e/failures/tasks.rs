//! What users do, and the right result of each task. Some tasks go on in the panel that an earlier task has opened.

use crate::lesson_editor::choose_file;
use crate::marking::{ANSWERS, LESSON, grade};
use crate::steps::{
    ask, click_text, fill, for_lecturers, from_header, from_menu, go_to_import, history_tab, ready, says,
    upload,
};
use anyhow::Result;
use playground_tests::Page;

pub(crate) const ECHO_LAB: &str = "?lesson=course/lab-echo.md";
const RECORDING: &[u8] = include_bytes!("../recordings/lost.jsonl");
const WRITE_AND_READ: &str = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n\
                              {:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value 1}";

pub(crate) struct Task {
    pub(super) start: fn(&Page) -> Result<()>,
    /// The selector of the element that shows the *Try again* button if the task fails.
    pub(super) panel: &'static str,
    /// The expected result: an element's selector, and a substring that the element's text or value must contain.
    result: (&'static str, &'static str),
}

impl Task {
    /// Returns the same task, with *Try again* in another element.
    pub(super) const fn failing_in(self, panel: &'static str) -> Self {
        Self { panel, ..self }
    }

    pub(super) fn wait_for_result(&self, page: &Page) -> Result<()> {
        let script = "const e = document.querySelector(arguments[0]); return (e?.value || e?.textContent)?.includes(arguments[1])";
        page.wait_until_with(script, &[self.result.0.into(), self.result.1.into()])
    }

    pub(crate) fn run(&self, page: &Page) -> Result<()> {
        (self.start)(page)?;
        self.wait_for_result(page)
    }
}

/// Loads a correct solution into the editor of [`ECHO_LAB`], and waits until the page has run it.
pub(crate) fn enter_solution(page: &Page) -> Result<()> {
    page.wait_for("[data-lab][data-program]")?;
    let starter_run = page.eval("return location.hash")?;
    choose_file(page, "#program-file", include_bytes!("../../../labs/echo/solution.js"))?;
    page.wait_until_with("return location.hash !== arguments[0]", &[starter_run])
}

/// Returns the lab results saved in `localStorage`, as JSON text.
pub(super) fn stored_marks(page: &Page) -> Result<String> {
    Ok(page
        .eval("return Object.entries(localStorage).filter(([key]) => key.includes('lab-results'))")?
        .to_string())
}

pub(crate) const QUESTIONS: Task = Task {
    start: |page| {
        ready(page)?;
        page.key("x")
    },
    panel: ".explore",
    result: (".questions", "Can "),
};

pub(crate) const FIND: Task = Task {
    start: |page| {
        ask(page, "condition")?;
        fill(page, "#condition", "n2 is leader")?;
        page.click(".condition-line .button")
    },
    panel: ".explore",
    result: (".is-found", "This can happen: "),
};

/// Opens the model checker's tab, which runs the `IsSymmetric` job. If that job fails, *Try again* starts the model checker.
pub(super) const SYMMETRY: Task = Task {
    start: |page| ask(page, "properties"),
    panel: ".explore",
    result: (".outcome.broken", "election safety"),
};

pub(super) const MODEL_CHECK: Task = Task {
    start: |page| page.click(".explore .start"),
    panel: ".explore",
    result: (".outcome.broken", "election safety"),
};

pub(super) const SHORTEN: Task = Task {
    start: |page| {
        ready(page)?;
        page.key("x")?;
        page.click("#search-tab-shorten")?;
        page.click(".condition-line .button")
    },
    panel: ".explore",
    result: (".is-found", "an acknowledged write is lost"),
};

pub(super) const LIKELIHOOD: Task = Task {
    start: |page| {
        page.click("#search-tab-likelihood")?;
        page.click(".likelihood .measure")
    },
    panel: ".explore",
    result: (".likelihood[data-done=true][data-samples='2000']", "The steepest clear rise is at step"),
};

pub(super) const SCHEDULE: Task = Task {
    start: |page| {
        ready(page)?;
        click_text(page, ".switches .button", "Type a schedule")?;
        fill(page, "#schedule", "r1(x) c1")?;
        page.click(".schedule-form .button")
    },
    panel: ".schedule-form",
    result: (".stage-box", "T1a has committed."),
};

pub(super) const HISTORY: Task = Task {
    start: |page| {
        ready(page)?;
        page.key("h")
    },
    panel: ".history",
    result: (".history .verdict", "Nothing was checked"),
};

pub(super) const DIAGRAM: Task = Task {
    start: |page| history_tab(page, "All events"),
    panel: ".history",
    result: (".diagram .spacetime-dots path", ""),
};

pub(super) const HISTORY_EXPORT: Task = Task {
    start: |page| history_tab(page, "Export"),
    panel: ".history",
    result: ("#history-written", ":process"),
};

pub(super) const HISTORY_IMPORT: Task = Task {
    start: |page| {
        go_to_import(page)?;
        fill(page, "#history-text", WRITE_AND_READ)?;
        page.click(".history .check-history")
    },
    panel: ".history",
    result: (".history .verdict", "Linearizable"),
};

pub(super) const RECORDING_AS_HISTORY: Task = Task {
    start: |page| choose_file(page, "#history-file", RECORDING),
    panel: ".history",
    result: (".recording-finding", "17"),
};

/// The history is too large for the page's quick search.
pub(super) const LONG_EXERCISE: Task = Task {
    start: |page| {
        let row = |process| format!("P{process}: W(a{process})1 W(b{process})1 W(c{process})1\n");
        let text = String::from_iter((1..=9).map(row)) + "Q: W(x)1 R(y)0\nS: W(y)1 R(x)0\ntime: none";
        fill(page, "#exercise-text", &text)
    },
    panel: ".exercise-answers",
    result: (".exercise-answers ul", "PRAM"),
};

pub(super) const SAVE_EXERCISE: Task = Task {
    start: |page| from_menu(page, "exercise-share", "Save as SVG"),
    panel: ".exercise-tools",
    result: (".course-page > footer", "Saved history.svg"),
};

pub(super) const MEASURES: Task = Task {
    start: |page| {
        ready(page)?;
        page.key("m")
    },
    panel: ".measures",
    result: (".measures", "to step 174."),
};

pub(super) const SWEEP: Task = Task {
    start: |page| click_text(page, ".sweep .button", "Run with many seeds"),
    panel: ".sweep",
    result: (".sweep:has(.primary) .swept", "Copy values as CSV"),
};

pub(super) const RUN_TEXT: Task = Task {
    start: |page| {
        from_header(page, "Share")?;
        click_text(page, ".share-tabs button", "Text")
    },
    panel: "dialog",
    result: ("#run-text", "protocol raft"),
};

pub(super) const PREVIEW: Task = Task {
    start: |page| click_text(page, ".share-tabs button", "Export"),
    panel: ".export-preview",
    result: (".export-preview img", ""),
};

pub(super) const QUESTION_LINK: Task = Task {
    start: |page| {
        click_text(page, ".share-tabs button", "Question")?;
        fill(page, "#question-text", "Why?")?;
        fill(page, "#question-goal", "violation")?;
        page.click(".question-form .primary")
    },
    panel: ".question-form",
    result: ("#question-link", "goal=violation"),
};

pub(super) const PLAY_TEXT: Task = Task {
    start: |page| {
        click_text(page, ".share-tabs button", "Text")?;
        fill(page, "#run-text", "protocol paxos\nrun 1 s")?;
        click_text(page, "dialog button", "Play this text")
    },
    panel: "dialog",
    result: ("h1", "Paxos"),
};

pub(super) const SAVE_AS_HTML: Task = Task {
    start: |page| {
        ready(page)?;
        from_header(page, "Share")?;
        page.click(".save-as-html button")
    },
    panel: ".save-as-html",
    result: (".save-as-html", "Downloading"),
};

pub(super) const OPEN_RECORDING: Task = Task {
    start: |page| choose_file(page, "#recording-file", RECORDING),
    panel: "#page",
    result: (".recording-finding", "17"),
};

pub(super) const WRITE_LESSON: Task = Task {
    start: |page| for_lecturers(page, "Write a lesson"),
    panel: ".worker-failure",
    result: (".editor-status[aria-busy=false]", ""),
};

pub(super) const CHOOSE_HOMEWORK: Task = Task {
    start: |page| {
        for_lecturers(page, "Mark homework")?;
        choose_file(page, "#marking-lesson", LESSON.as_bytes())
    },
    panel: ".marking",
    result: (".marking-task", "Goal"),
};

pub(super) const GRADE: Task = Task {
    start: |page| {
        upload(page, "#marking-answers", "answers.csv", ANSWERS)?;
        grade(page)
    },
    panel: ".marking",
    result: ("#marking-totals", "3 of 8 students passed"),
};

/// Waits for a lesson to load. The page must already be at the lesson's address.
pub(super) const OPEN_LESSON: Task =
    Task { start: |_| Ok(()), panel: ".lesson-loading", result: (".guide-buttons button", "") };

/// Starts the search that checks whether a challenge can still be won with its protecting rule on. The challenge must already be open.
pub(super) const PROTECTION: Task = Task {
    start: |page| {
        from_menu(page, "task-menu", "Watch")?;
        page.click(".protection .button")
    },
    panel: ".protection",
    result: (".protection .find-verdict", ""),
};

/// Waits for a run of the chain replication program to load. The page must already be at the run's address.
pub(super) const OPEN_PROGRAM_LINK: Task =
    Task { start: |_| Ok(()), panel: "#no-load", result: (".top h1", "Chain") };

pub(super) const OPEN_PBFT_LINK: Task = Task { result: (".top h1", "PBFT"), ..OPEN_PROGRAM_LINK };

pub(super) const PRESENT: Task =
    Task { start: |page| page.click(".present-button"), panel: ".notice", result: (".present-place", "1") };

pub(super) const COMPARE_WITH_QUORUMS: Task = Task {
    start: |page| {
        ready(page)?;
        from_header(page, "Compare with…")?;
        click_text(page, ".compare-choices button", "Quorum replication")
    },
    panel: ".notice",
    result: (".pair-sides", "Quorum replication"),
};

pub(super) const SWITCH_TO_PROGRAM: Task = Task {
    start: |page| {
        ready(page)?;
        page.eval("location.hash = 'chain'").map(drop)
    },
    panel: ".notice",
    result: (".top h1", "Chain"),
};

/// Waits for the catalogue of systems to load. The page must already be at `#systems`.
pub(super) const OPEN_CATALOGUE: Task =
    Task { start: |_| Ok(()), panel: "#page", result: ("#page", "Google File System") };

/// Waits for the program editor to load. The page must already be at `#program`.
pub(super) const OPEN_EDITOR: Task =
    Task { start: |_| Ok(()), panel: ".program-source", result: ("#program-editor", "") };

/// Waits for the editor's default program to run. The page must already be at `#program`.
pub(super) const PLAY_PROGRAM: Task =
    Task { start: |_| Ok(()), panel: ".worker-failure", result: (".top h1", "Flooding broadcast") };

pub(super) const TEST_PROGRAM: Task = Task {
    start: |page| page.click(".program .primary"),
    panel: ".worker-failure",
    result: (".program-status", "n1 lacks 2, which n2 has acknowledged. That run is open"),
};

pub(super) const TRACE: Task = Task {
    start: |page| page.click(".program .primary"),
    panel: ".debugger",
    result: (".debug-evidence h2", ""),
};

pub(super) const PROGRAM_SCENARIO: Task = Task {
    start: |page| {
        page.click("[popovertarget=scenarios]")?;
        page.click("#scenarios [aria-pressed=false]")
    },
    panel: ".notice",
    result: ("#page:not(:has(.notice)) .program-status", "Open that run"),
};

/// Runs a lab's tests on the program in the editor. Call [`enter_solution`] first.
pub(crate) const TEST_LAB: Task = Task {
    start: |page| page.click(".program .primary"),
    panel: ".worker-failure",
    result: (".lab-score", "Passed 3 of 3 stages"),
};

pub(super) const HANDOUT: Task = Task {
    start: |page| {
        click_text(page, ".lab-tabs button", "Task")?;
        page.click(".save-as-html button")
    },
    panel: ".save-as-html",
    result: (".save-as-html", "Downloading"),
};

pub(super) const CHOOSE_EXAMPLE_MODULE: Task = Task {
    start: |page| {
        click_text(page, ".recording-drop button", "Test a Go program")?;
        click_text(page, ".module [open] button", "Use the example")
    },
    panel: ".module",
    result: (".module .recording-drop", "example.wasm"),
};

pub(super) const TEST_MODULE: Task = Task {
    start: |page| page.click(".module .primary"),
    panel: ".module",
    result: (".recording-finding", "lost in the partition"),
};

pub(super) const TEST_RIGHT_MODULE: Task = Task {
    start: |page| {
        CHOOSE_EXAMPLE_MODULE.run(page)?;
        fill(page, "#module-arguments", "retry")?;
        fill(page, "#module-seeds", "3")?;
        (TEST_MODULE.start)(page)
    },
    panel: ".module",
    result: (".module-status", "Valid. 3 seeds passed."),
};

pub(super) const FIND_IN_RANDOM_RUNS: Task = Task {
    start: |page| {
        ask(page, "condition")?;
        fill(page, "#condition", "election-safety has failed")?;
        page.click(".find-options summary")?;
        fill(page, "#find-states", "0")?;
        fill(page, "#find-runs", "100")?;
        page.click(".condition-line .button")
    },
    panel: ".explore",
    result: (".is-unknown", "only random runs were tried"),
};

/// Loads a correct echo program into the editor and tests it. The page must already be at `#program`.
pub(super) const TEST_RIGHT_PROGRAM: Task = Task {
    start: |page| {
        PLAY_PROGRAM.run(page)?;
        choose_file(page, "#program-file", include_bytes!("../../../../docs/examples/echo.js"))?;
        says(page, ".top h1", "Echo")?;
        page.click(".program .primary")
    },
    panel: ".worker-failure",
    result: (".program-status.passed", "Passed 2,186 runs"),
};

/// Saves a presentation as a PDF. The page must already be at the presentation's address.
pub(super) const SLIDES: Task = Task {
    start: |page| {
        page.wait_for(".present-slide")?;
        from_menu(page, "present-menu", "PDF slides")
    },
    panel: ".slides-export",
    result: (".slides-export", "-slides.pdf: "),
};

pub(super) const ROSTER: Task = Task {
    start: |page| {
        for_lecturers(page, "Print sheets and keys")?;
        page.wait_for("#printed-lesson")?;
        upload(page, "#printed-lesson", "exam.md", "# Exam\n~~~exercise-raft\nrandom: easy\n~~~")?;
        page.wait_for("#print-roster")?;
        upload(page, "#print-roster", "class.csv", "1001\n1002\n")
    },
    panel: "#print-sheets",
    result: ("#print-sheets", "Draw 2 sheets"),
};

pub(super) const SHEETS: Task = Task {
    start: |page| click_text(page, "#print-sheets button", "Draw 2 sheets"),
    panel: "#print-sheets",
    result: ("#print-sheets", "Save the keys"),
};

/// Opens the search of the whole site.
pub(super) const SEARCH_SITE: Task = Task {
    start: |page| {
        ready(page)?;
        page.key("/")
    },
    panel: ".site-search",
    result: (".site-search", "Search the lessons"),
};
