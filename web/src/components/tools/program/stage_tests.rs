//! Tests the draft against a lab's stages, and keeps the latest result of each.

use crate::playback::lesson::lab::LabState;
use crate::playback::lesson::lab_work::{self, Best, SavedResult};
use crate::state::{LayoutAction, MainPicture, RunAction, TaskHandle, use_dispatcher, use_layout, use_task};
use crate::ui::hooks::{use_change, use_latest};
use crate::worker::jobs::TestLab;
use playground_course::lesson::{Lab, Stage};
use playground_engine::recipe::Recipe;
use playground_program::trace::TestFailure;
use playground_program::{ProgramSource, spec};
use playground_service::check::{TESTS_VERSION, Verdict};
use playground_service::lab::Request;
use std::rc::Rc;
use yew::prelude::*;

/// The stages of a lab with their results, as of one render.
#[derive(Clone, PartialEq)]
pub(super) struct StageTests {
    pub(super) lab: Rc<Lab>,
    /// The program that has passed the most stages.
    pub(super) best: Rc<Option<Best>>,
    pub(super) task: TaskHandle<TestLab>,
    /// The index of the stage whose result is shown.
    pub(super) selected: UseStateHandle<usize>,
    /// The index of the lab stage for which the student last requested a hint, and the number of its hints revealed so far.
    pub(super) hints_asked: UseStateHandle<(usize, usize)>,
    /// Runs the tests of the lab stage with the given index, or of all stages if given `None`.
    pub(super) on_test: Callback<Option<usize>>,
    results: Rc<[Option<SavedResult>]>,
    /// For each stage, the recipe of its failing run in `results`.
    failed_runs: Rc<Vec<Option<Recipe>>>,
    /// For each stage, the fingerprint that a result of the draft has.
    fingerprints: Rc<Vec<String>>,
}

impl StageTests {
    /// Returns the latest result of a stage.
    pub(super) fn result(&self, index: usize) -> Option<&SavedResult> {
        self.results[index].as_ref()
    }

    /// Returns whether the latest result of lab stage `index` is stale, because the program, the stage or the tests have changed since.
    pub(super) fn is_outdated(&self, index: usize) -> bool {
        self.result(index).is_some_and(|result| {
            result.fingerprint != self.fingerprints[index] || result.tests_version < TESTS_VERSION
        })
    }

    /// Returns a stage's verdict on the draft as it is now.
    pub(super) fn verdict(&self, index: usize) -> Option<Verdict> {
        self.result(index).filter(|_| !self.is_outdated(index)).map(|result| result.verdict)
    }

    /// Returns whether a test has ended in this visit, and the draft has passed a stage.
    pub(super) fn has_just_passed(&self) -> bool {
        self.task.result().is_some()
            && (0..self.results.len()).any(|index| self.verdict(index) == Some(Verdict::Passed))
    }

    /// If `run` is the failing run of one of the lab's stages, returns that failure.
    pub(super) fn failure(&self, run: &Recipe) -> Option<TestFailure> {
        let is_same = |failed: &&Recipe| {
            (&failed.protocol, failed.seed, &failed.commands) == (&run.protocol, run.seed, &run.commands)
                && failed.has_params_of(run)
        };
        self.failed_runs.iter().zip(&self.lab.stages).find_map(|(failed, stage)| {
            Some(TestFailure::new(failed.as_ref().filter(is_same)?, stage.messages_max))
        })
    }

    /// Returns the index of the stage that is being tested, and its runs so far.
    pub(super) fn running(&self) -> Option<(usize, u64)> {
        let request = self.task.request().filter(|_| self.task.phase().is_busy())?;
        let progress = self.task.progress().unwrap_or_default();
        let stage = request.stages.get(progress.stages).or(request.stages.last())?;
        Some((self.lab.stages.iter().position(|own| own == stage)?, progress.runs))
    }
}

/// Returns the tests of a lab's draft; `None` outside a lab. A test goes on while the student edits.
#[hook]
pub(super) fn use_stage_tests(state: Option<LabState>, text: Rc<str>) -> Option<StageTests> {
    let task = use_task::<TestLab>();
    let results = use_results(state.clone(), &task);
    let failed_runs = use_memo(results.clone(), |results| {
        results.iter().map(|result| Recipe::from_link(result.as_ref()?.failure.as_ref()?).ok()).collect()
    });
    let is_unsolved =
        |result: &Option<SavedResult>| result.as_ref().is_none_or(|own| own.verdict != Verdict::Passed);
    let selected = use_state_eq(|| results.iter().position(is_unsolved).unwrap_or(0));
    let best = use_memo(results.clone(), |_| Best::read(&state.as_ref()?.name()));
    let lab = state.map(|state| state.lab);
    let fingerprints = use_memo(text.clone(), |text| {
        lab.iter().flat_map(|lab| &lab.stages).map(|stage| fingerprint(text, stage)).collect()
    });
    use_first_failure(lab.clone(), &task, text.clone(), selected.setter());
    let (latest, own_task) = (use_latest(text), task.clone());
    let on_test = use_callback(lab.clone(), move |only: Option<usize>, lab| {
        let Some(lab) = lab else { return };
        let source = latest.borrow().to_string();
        let stages = only.map_or(&lab.stages[..], |index| &lab.stages[index..=index]).to_vec();
        // The link of a failure may have no room for the source.
        for stage in &stages {
            crate::protocols::PROGRAMS.add_user_source(&spec::apply(&source, &stage.specs));
        }
        own_task.start(Request { source, stages, seed: Recipe::new("").seed });
    });
    let hints_asked = use_state_eq(|| (0, 0));
    Some(StageTests {
        lab: lab?,
        best,
        task,
        selected,
        hints_asked,
        on_test,
        results,
        failed_runs,
        fingerprints,
    })
}

/// As soon as a lab stage does not pass, selects it and opens its failing run in the debugger. Testing continues with the later stages.
#[hook]
fn use_first_failure(
    lab: Option<Rc<Lab>>,
    task: &TaskHandle<TestLab>,
    text: Rc<str>,
    select: UseStateSetter<usize>,
) {
    let (layout, dispatcher, report) = (use_layout(), use_dispatcher(), task.report());
    let index =
        report.iter().flat_map(|report| &report.stages).position(|own| own.verdict != Verdict::Passed);
    use_change(task.request().zip(index), move |first| {
        let (Some((request, index)), Some(lab), Some(report)) = (first, lab, report) else { return };
        lab.stages
            .iter()
            .position(|own| *own == request.stages[*index])
            .into_iter()
            .for_each(|own| select.set(own));
        let failure = report.stages[*index].failure.as_ref();
        if let Some(failure) = failure.filter(|_| *text == request.source && layout.dialog.is_none()) {
            dispatcher.send_background(RunAction::OpenFragment(failure.to_link()));
            dispatcher.send_background(LayoutAction::ShowPicture(MainPicture::Debugger));
            // In one column, the result would move from under the student's eyes.
            if !layout.is_column() {
                dispatcher.send_background(LayoutAction::ShowLabRun(true));
            }
        }
    });
}

/// Returns the latest result of each stage. Each result is stored as it arrives, so a cancelled test keeps its finished stages.
#[hook]
fn use_results(state: Option<LabState>, task: &TaskHandle<TestLab>) -> Rc<[Option<SavedResult>]> {
    let results = use_state(|| {
        let Some(state) = &state else { return Rc::<[_]>::default() };
        let mut stored = lab_work::results(&state.name());
        stored.resize(state.lab.stages.len(), None);
        stored.into()
    });
    let current = (*results).clone();
    use_change((task.request().zip(task.report()), task.phase().is_busy()), move |(test, is_busy)| {
        let (Some(state), Some((request, report))) = (state, test) else { return };
        let tested = report.stages.iter().chain(report.failure_so_far.iter().filter(|_| !is_busy));
        let mut merged = results.to_vec();
        for (stage, saved) in state.lab.stages.iter().zip(&mut merged) {
            if let Some((_, result)) =
                request.stages.iter().zip(tested.clone()).find(|(own, _)| *own == stage)
            {
                *saved = Some(SavedResult {
                    fingerprint: fingerprint(&request.source, stage),
                    verdict: result.verdict,
                    sentence: result.sentence.clone(),
                    failure: result.failure.as_ref().map(Recipe::to_link),
                    tests_version: TESTS_VERSION,
                });
            }
        }
        lab_work::save_results(&state.name(), &merged);
        let passed = state.lab.stages.iter().zip(&merged).filter(|(stage, saved)| {
            let fingerprint = fingerprint(&request.source, stage);
            saved.as_ref().is_some_and(|own| own.verdict == Verdict::Passed && own.fingerprint == fingerprint)
        });
        Best { text: request.source.clone(), passed: passed.count() }.offer(&state.name());
        results.set(merged.into());
    });
    current
}

/// Returns a hash of all that decides a stage's result.
fn fingerprint(text: &str, stage: &Stage) -> String {
    let test = Stage { line: 0, prose: vec![], hints: vec![], ..stage.clone() };
    ProgramSource::slug_of(&(serde_json::to_string(&test).expect("a stage is plain data") + text))
}
