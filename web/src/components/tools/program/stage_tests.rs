//! Tests the draft against a lab's stages, and keeps the latest result of each.

use crate::playback::lesson::lab::{self, LabState, SavedResult};
use crate::state::{LayoutAction, RunAction, TaskHandle, use_dispatcher, use_layout, use_task};
use crate::ui::hooks::{use_change, use_latest};
use crate::worker::jobs::TestLab;
use playground_course::lesson::{Lab, Stage};
use playground_engine::recipe::Recipe;
use playground_program::{ProgramSource, spec};
use playground_service::check::Verdict;
use playground_service::lab::Request;
use std::rc::Rc;
use yew::prelude::*;

/// The stages of a lab with their results, as of one render.
#[derive(Clone, PartialEq)]
pub(super) struct StageTests {
    pub(super) lab: Rc<Lab>,
    pub(super) task: TaskHandle<TestLab>,
    /// The index of the stage whose result is shown.
    pub(super) selected: UseStateHandle<usize>,
    /// Tests the stage with an index, or all.
    pub(super) on_test: Callback<Option<usize>>,
    results: Rc<[Option<SavedResult>]>,
    /// For each stage, the fingerprint that a result of the draft has.
    fingerprints: Rc<Vec<String>>,
}

impl StageTests {
    /// Returns the latest result of a stage.
    pub(super) fn result(&self, index: usize) -> Option<&SavedResult> {
        self.results[index].as_ref()
    }

    /// Returns whether that is of another text, or of another version of the stage.
    pub(super) fn is_outdated(&self, index: usize) -> bool {
        self.result(index).is_some_and(|result| result.fingerprint != self.fingerprints[index])
    }

    /// Returns a stage's verdict on the draft as it is now.
    pub(super) fn verdict(&self, index: usize) -> Option<Verdict> {
        self.result(index).filter(|_| !self.is_outdated(index)).map(|result| result.verdict)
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
    let (task, dispatcher) = (use_task::<TestLab>(), use_dispatcher());
    let results = use_results(state.clone(), &task);
    let is_unsolved =
        |result: &Option<SavedResult>| result.as_ref().is_none_or(|own| own.verdict != Verdict::Passed);
    let selected = use_state_eq(|| results.iter().position(is_unsolved).unwrap_or(0));
    let lab = state.map(|state| state.lab);
    let fingerprints = use_memo(text.clone(), |text| {
        lab.iter().flat_map(|lab| &lab.stages).map(|stage| fingerprint(text, stage)).collect()
    });
    let layout = use_layout();
    let (latest, own_task) = (use_latest((text, layout)), task.clone());
    let on_test =
        use_callback((lab.clone(), selected.setter()), move |only: Option<usize>, (lab, select)| {
            let Some(lab) = lab else { return };
            let tested = latest.borrow().0.clone();
            let stages = only.map_or(&lab.stages[..], |index| &lab.stages[index..=index]).to_vec();
            // A failure names its source only by a hash.
            for stage in &stages {
                ProgramSource::add(&spec::apply(&tested, &stage.specs));
            }
            let request = Request { source: tested.to_string(), stages, seed: Recipe::new("").seed };
            let (latest, select, dispatcher) = (latest.clone(), select.clone(), dispatcher.clone());
            own_task.start_then(request, move |report| {
                let (text, layout) = latest.borrow().clone();
                let mut results = report.iter().flat_map(|report| &report.stages).enumerate();
                let Some((index, result)) = results.find(|(_, own)| own.verdict != Verdict::Passed) else {
                    return;
                };
                select.set(only.unwrap_or(index));
                if let Some(failure) =
                    result.failure.as_ref().filter(|_| text == tested && layout.dialog.is_none())
                {
                    dispatcher.send_background(RunAction::OpenFragment(failure.to_link()));
                    // In one column, the result would move from under the student's eyes.
                    if !layout.is_column() {
                        dispatcher.send_background(LayoutAction::ShowLabRun(true));
                    }
                }
            });
        });
    Some(StageTests { lab: lab?, task, selected, on_test, results, fingerprints })
}

/// Returns the latest result of each stage. Each is stored as it arrives, so a cancelled test keeps those that it has.
#[hook]
fn use_results(state: Option<LabState>, task: &TaskHandle<TestLab>) -> Rc<[Option<SavedResult>]> {
    let results = use_state(|| {
        let Some(state) = &state else { return Rc::<[_]>::default() };
        let mut stored = lab::results(&state.name());
        stored.resize(state.lab.stages.len(), None);
        stored.into()
    });
    let current = (*results).clone();
    use_change(task.request().zip(task.report()), move |test| {
        let (Some(state), Some((request, report))) = (state, test) else { return };
        let mut merged = results.to_vec();
        for (stage, saved) in state.lab.stages.iter().zip(&mut merged) {
            if let Some((_, result)) =
                request.stages.iter().zip(&report.stages).find(|(own, _)| *own == stage)
            {
                *saved = Some(SavedResult {
                    fingerprint: fingerprint(&request.source, stage),
                    verdict: result.verdict,
                    sentence: result.sentence.clone(),
                    failure: result.failure.as_ref().map(Recipe::to_link),
                });
            }
        }
        lab::save_results(&state.name(), &merged);
        results.set(merged.into());
    });
    current
}

/// Returns a hash of all that decides a stage's result.
fn fingerprint(text: &str, stage: &Stage) -> String {
    let test = Stage { line: 0, prose: vec![], hints: vec![], ..stage.clone() };
    ProgramSource::slug_of(&(serde_json::to_string(&test).expect("a stage is plain data") + text))
}
