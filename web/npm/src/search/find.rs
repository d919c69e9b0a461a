//! `Run.find`.

use super::is_cancelled;
use crate::arguments::{self, Callback, Whole};
use crate::data::{string_union, to_js};
use crate::error::Result;
use crate::protocols::catalogue;
use crate::run::Run;
use playground_core::search::{FaultKind, NoProof};
use playground_service::find::{self, Bounds, Find, Request, Verdict};
use playground_service::{Status, Task};
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The random runs or states between two calls of `onProgress`.
const SLICE: u32 = 32;

/// The bounds of `Run.find`. Counts apply to each run.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct FindOptions {
    /// Faults; repairs are free. The default is 2, and grows while nothing is found.
    #[tsify(optional, type = "number")]
    faults: Option<Whole<0, 255>>,
    /// The kinds of fault. The default is all but `disk`, within the system's assumptions. Given kinds may violate them.
    #[tsify(optional)]
    allow: Option<Vec<Fault>>,
    /// Operations. The default is 2, and grows while nothing is found.
    #[tsify(optional, type = "number")]
    operations: Option<Whole<0, 255>>,
    /// Whether to use operations that change a setting, such as R and W.
    #[tsify(optional)]
    change_settings: Option<bool>,
    /// Timeouts on one path of the model checker. The default is 2.
    #[tsify(optional, type = "number")]
    timers: Option<Whole<0, 255>>,
    /// Random runs. The default is 2,000.
    #[tsify(optional, type = "number")]
    random_runs: Option<Whole<0, 1_000_000>>,
    /// Further random runs, beyond the bounds that are not given. The default is 30,000, or 0 with `randomRuns`.
    #[tsify(optional, type = "number")]
    wider_runs: Option<Whole<0, 1_000_000>>,
    /// Steps in one random run. The default is 1,000.
    #[tsify(optional, type = "number")]
    steps: Option<Whole<1, 100_000>>,
    /// States of the model checker: 50,000 by default, at most 1,000,000. 0 turns it off.
    #[tsify(optional, type = "number")]
    max_states: Option<Whole<0, 1_000_000>>,
    /// How many runs to find that differ in more than names and timing. The default is 1.
    #[tsify(optional, type = "number")]
    count: Option<Whole<1, 100>>,
    /// Called every few runs or states. Return `false` to cancel.
    #[tsify(optional, type = "(progress: FindProgress) => boolean | void")]
    on_progress: Option<Callback>,
}

/// A kind of fault, by its word in the run language.
#[derive(Clone, Copy, Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum Fault {
    Crash,
    Cut,
    Pause,
    Drop,
    Delay,
    Copy,
    Clock,
    Byzantine,
    Disk,
}

/// How far `Run.find` has come.
#[derive(Serialize, Tsify)]
struct FindProgress {
    /// Random runs played.
    runs: u32,
    /// States that the model checker has found.
    states: u64,
}

/// The result of `Run.find` or `ask`.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct FindResult {
    /// `impossible` is proved within the bounds; `not-found` is no proof.
    verdict: FindOutcome,
    /// The condition as it was understood.
    reading: String,
    /// The answer in one sentence.
    answer: String,
    /// The reason that a listed question gives for that answer.
    explanation: Option<String>,
    /// The runs, each shortened.
    found: Vec<FoundRun>,
    /// What an `impossible` covers.
    bounds: Option<String>,
    /// Why it is no proof that no (further) run was found.
    reason: Option<&'static str>,
    /// The parts of the condition that were never true, if that is the reason.
    unseen: Vec<String>,
    /// What to try next, if nothing was found or proved.
    advice: Option<String>,
    /// Which runs a listed question has tried, or which assumptions a search has kept to, if nothing was found or proved.
    scope: Option<String>,
    /// What was tested, where the condition's words leave that open.
    meanings: Vec<String>,
    /// How far it came.
    progress: FindProgress,
}

string_union! {
    /// The verdict of `Run.find`.
    FindOutcome from Verdict {
        Found => "found",
        Impossible => "impossible",
        NotFound => "not-found",
    }
}

/// A run that reaches the condition at its last step.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct FoundRun {
    /// The run, for `open`.
    link: String,
    /// Its last step, at which the condition holds.
    step: u64,
    /// The run in the run language.
    text: String,
    /// The faults that the search added, without early timers.
    faults: u32,
    /// The timers that it fired before they were due.
    early_timers: u32,
    /// The operations that it added.
    operations: u32,
    /// The size of its cluster, if the search chose a smaller one.
    smaller_cluster: Option<u64>,
    /// The ids of the limits that the search set to their least values.
    lowered_limits: Vec<String>,
    /// The id of the scenario whose commands gave the run, if a scenario did.
    scenario: Option<String>,
    /// A sentence that names an assumption which the run violates, if the answer may depend on that.
    caveat: Option<String>,
}

#[wasm_bindgen]
impl Run {
    /// Searches for a continuation of the current step in which a condition of the run language becomes true.
    pub fn find(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] condition: &JsValue,
        options: Option<Ts<FindOptions>>,
    ) -> Result<Ts<FindResult>> {
        let (condition, options) = (arguments::text("condition", condition)?, arguments::options(options)?);
        let (start, aliases) = (self.session.borrow().recipe_here(), self.aliases.borrow().clone());
        let count = options.count.map_or(1, |count| count.0 as usize);
        let request = Request { aliases, count, ..Request::within(start, &condition, &options.bounds()) };
        search(request, options.on_progress.as_ref())
    }
}

/// Runs a search until it ends or is cancelled.
pub(super) fn search(request: Request, on_progress: Option<&Callback>) -> Result<Ts<FindResult>> {
    let mut task = Find::start(catalogue(), request)?;
    while (0..SLICE).all(|_| task.advance() == Status::Running)
        && !is_cancelled(on_progress, || progress(&task))?
    {}
    let report = task.report();
    to_js(&FindResult {
        verdict: report.verdict.into(),
        answer: report.answer(),
        explanation: report.explanation().map(String::from),
        reading: report.reading.clone(),
        bounds: report.proof_bounds().map(String::from),
        reason: report.no_proof.map(NoProof::reason),
        advice: report.advice,
        scope: report.scope,
        unseen: report.unseen,
        meanings: report.meanings,
        found: report.found.into_iter().map(found_run).collect(),
        progress: progress(&task),
    })
}

impl FindOptions {
    fn bounds(&self) -> Bounds {
        let small = |count: Option<Whole<0, 255>>| count.map(|count| count.0 as u8);
        Bounds {
            faults: small(self.faults),
            kinds: self.allow.as_ref().map(|faults| faults.iter().map(|fault| fault.kind()).collect()),
            operations: small(self.operations),
            timers: small(self.timers),
            runs: self.random_runs.map(|runs| runs.0 as u32),
            wider_runs: self.wider_runs.map(|runs| runs.0 as u32),
            steps: self.steps.map(|steps| steps.0),
            states: self.max_states.map(|states| states.0),
            settings: self.change_settings.unwrap_or(false),
            ..Bounds::default()
        }
    }
}

impl Fault {
    const fn kind(self) -> FaultKind {
        match self {
            Self::Crash => FaultKind::Crash,
            Self::Cut => FaultKind::Cut,
            Self::Pause => FaultKind::Pause,
            Self::Drop => FaultKind::Drop,
            Self::Delay => FaultKind::Delay,
            Self::Copy => FaultKind::Copy,
            Self::Clock => FaultKind::Clock,
            Self::Byzantine => FaultKind::Byzantine,
            Self::Disk => FaultKind::Disk,
        }
    }
}

fn found_run(
    find::FoundRun {
        recipe,
        text,
        faults,
        early_timers,
        operations,
        smaller_cluster,
        lowered_limits,
        scenario,
        caveat,
        ..
    }: find::FoundRun,
) -> FoundRun {
    FoundRun {
        link: recipe.to_link(),
        step: recipe.length,
        text,
        faults,
        early_timers,
        operations,
        smaller_cluster,
        lowered_limits,
        scenario,
        caveat,
    }
}

fn progress(task: &Find) -> FindProgress {
    let progress = task.progress();
    FindProgress { runs: progress.runs, states: progress.states }
}
