//! The model checker.

use crate::arguments::{self, Callback, Whole, checked, wanted, whole_within};
use crate::data::to_js;
use crate::error::Result;
use crate::protocols::catalogue;
use crate::run::Run;
use crate::task::drive;
use playground_core::explore::{Bounds, NetworkKind, Order};
use playground_service::Task;
use playground_service::explore::{Explore, NoProof, Progress, Report, Request, Verdict, Wording};
use serde::{Deserialize, Deserializer, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The default of `maxStates`. A search blocks its thread, so the default is lower than on the command line.
const STATES: u64 = 100_000;
/// The most states that a search may be asked for, since wasm has at most 4 GB of memory.
const STATES_MAX: u64 = 1_000_000;

const WORDING: Wording = Wording { states_max: "maxStates", depth_max: "maxDepth", stopped: "was cancelled" };

/// The bounds of a search. Counts apply to each path.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ExploreOptions {
    /// Timers that may fire. The default is `"all"`.
    #[tsify(optional, type = "number | \"all\"")]
    timers: Option<Budget>,
    /// Messages that may be lost. The default is 0.
    #[tsify(optional, type = "number | \"all\"")]
    drops: Option<Budget>,
    /// Messages that may be delivered once more. The default is 0.
    #[tsify(optional, type = "number")]
    duplicates: Option<Whole<0, 255>>,
    /// Crashes. A crashed node may restart at any time. The default is 0.
    #[tsify(optional, type = "number")]
    crashes: Option<Whole<0, 255>>,
    /// Writes and reads that clients may ask for. The default is 0.
    #[tsify(optional, type = "number")]
    commands: Option<Whole<0, 255>>,
    /// How messages are delivered. The default is `"multiset"`.
    #[tsify(optional)]
    network: Option<Network>,
    /// The order in which states are visited. The default is `"breadth"`.
    #[tsify(optional)]
    order: Option<SearchOrder>,
    /// Whether states count as one if they differ only in the names of interchangeable nodes.
    #[tsify(optional)]
    symmetry: Option<bool>,
    /// The distinct states after which to stop: 100,000 by default, at most 1,000,000.
    #[tsify(optional, type = "number")]
    max_states: Option<Whole<1, STATES_MAX>>,
    /// The most transitions on a path. By default there is no limit.
    #[tsify(optional, type = "number")]
    max_depth: Option<Whole<0, 1_000_000>>,
    /// Random runs with faults, played if the model checker finds nothing. The default is 0.
    #[tsify(optional, type = "number")]
    random_runs: Option<Whole<0, 1_000_000>>,
    /// Called every few hundred states and after each random run. Return `false` to cancel.
    #[tsify(optional, type = "(progress: ExploreProgress) => boolean | void")]
    on_progress: Option<Callback>,
}

/// A message is delivered any number of times in any order (`set`), once in any order (`multiset`), or once and in order on each
/// link (`fifo`).
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum Network {
    Set,
    Multiset,
    Fifo,
}

/// `breadth` finds a shortest counterexample, `depth` needs less memory, and `mixed` also prefers paths that use little of the bounds.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum SearchOrder {
    Breadth,
    Depth,
    Mixed,
}

/// How often something may happen; `None` for no limit.
struct Budget(Option<u8>);

impl<'de> Deserialize<'de> for Budget {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        checked(deserializer, |value| match whole_within(&value, 0, u8::MAX.into()) {
            Ok(count) => Ok(Self(Some(count as u8))),
            Err(_) if value == "all" => Ok(Self(None)),
            Err(_) => Err(wanted("a whole number from 0 to 255, or “all”", &value)),
        })
    }
}

/// How far a search has come.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct ExploreProgress {
    /// Distinct states found.
    states: u64,
    /// Transitions tried.
    transitions: u64,
    /// The greatest depth reached, in transitions.
    depth: u32,
    /// Random runs played.
    random_runs: u32,
    /// Paths to a failure that timing or an assumption of the property rules out.
    discarded_paths: u32,
}

/// The result of a search.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct Exploration {
    /// What it has shown.
    outcome: ExploreOutcome,
    /// The same in a sentence, with the reason if it proves nothing.
    summary: String,
    /// The run that it found, if `outcome` is `counterexample` or `not-guaranteed`.
    counterexample: Option<Counterexample>,
    /// The ids of the properties that had failed before the search began.
    failed_before: Vec<String>,
    /// How far it came.
    progress: ExploreProgress,
}

/// What a search has shown.
///
/// - `counterexample`: a run breaks a property.
/// - `not-guaranteed`: a run makes a property fail, but one of its assumptions was violated before the search began.
/// - `exhausted`: every state within the bounds was checked. Clocks stand still in that search.
/// - `inconclusive`: nothing was found, but that proves nothing.
/// - `cancelled`: `onProgress` stopped it.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum ExploreOutcome {
    Counterexample,
    NotGuaranteed,
    Exhausted,
    Inconclusive,
    Cancelled,
}

/// A run in which a property fails.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Counterexample {
    /// The id of the property.
    property: String,
    /// The property in prose.
    text: String,
    /// How it fails.
    violation: String,
    /// The number of steps from where the search began.
    steps: u64,
    /// The run, for `open`. It ends with the failure.
    link: String,
}

#[wasm_bindgen]
impl Run {
    /// Searches for a continuation of the current step that breaks a safety property, by trying every order of messages, timers and
    /// faults within bounds. It blocks until it ends, and does not change the run.
    pub fn explore(&self, options: Option<Ts<ExploreOptions>>) -> Result<Ts<Exploration>> {
        let options = arguments::options(options)?;
        let start = self.session.borrow().recipe_here();
        let request = Request { start, bounds: options.bounds(), is_symmetry_optional: false };
        let mut task = Explore::start(catalogue(), request)?;
        let is_cancelled = drive(&mut task, options.on_progress.as_ref(), ExploreProgress::from)?;
        to_js(&Exploration::new(task.report(), is_cancelled))
    }
}

impl ExploreOptions {
    fn bounds(&self) -> Bounds {
        let default = Bounds::default();
        let count = |given: Option<Whole<0, 255>>| given.map_or(0, |count| count.0 as u8);
        Bounds {
            states_max: self.max_states.map_or(STATES, |states| states.0),
            depth_max: self.max_depth.map_or(default.depth_max, |depth| depth.0 as u32),
            timers: self.timers.as_ref().map_or(default.timers, |budget| budget.0),
            drops: self.drops.as_ref().map_or(default.drops, |budget| budget.0),
            duplicates: count(self.duplicates),
            crashes: count(self.crashes),
            commands: count(self.commands),
            network: match self.network {
                Some(Network::Set) => NetworkKind::Set,
                Some(Network::Multiset) | None => NetworkKind::Multiset,
                Some(Network::Fifo) => NetworkKind::Fifo,
            },
            order: match self.order {
                Some(SearchOrder::Breadth) | None => Order::BreadthFirst,
                Some(SearchOrder::Depth) => Order::DepthFirst,
                Some(SearchOrder::Mixed) => Order::Mixed,
            },
            symmetry: self.symmetry.unwrap_or_default(),
            random_runs: self.random_runs.map_or(0, |runs| runs.0 as u32),
        }
    }
}

impl Exploration {
    fn new(report: Report, is_cancelled: bool) -> Self {
        let verdict = &report.verdict;
        let outcome = match verdict {
            Verdict::Counterexample(_) => ExploreOutcome::Counterexample,
            Verdict::NotGuaranteed { .. } => ExploreOutcome::NotGuaranteed,
            Verdict::NoProof(NoProof::NoProperties) => ExploreOutcome::Inconclusive,
            _ if is_cancelled => ExploreOutcome::Cancelled,
            Verdict::Proved => ExploreOutcome::Exhausted,
            Verdict::NoProof(_) => ExploreOutcome::Inconclusive,
        };
        let caveat = (*verdict == Verdict::Proved).then(|| Verdict::PROOF_CAVEAT.into());
        let sentences = [report.failed_before_sentence, Some(verdict.sentence(&WORDING)), caveat];
        let counterexample = verdict.counterexample().cloned().map(|found| Counterexample {
            property: found.property,
            text: found.text,
            violation: found.witness,
            steps: found.steps,
            link: found.recipe.to_link(),
        });
        Self {
            outcome,
            summary: sentences.into_iter().flatten().collect::<Vec<_>>().join(" "),
            counterexample,
            failed_before: report.failed_before,
            progress: report.progress.into(),
        }
    }
}

impl From<Progress> for ExploreProgress {
    fn from(progress: Progress) -> Self {
        let Progress { states, transitions, depth, random_runs, discarded_paths, .. } = progress;
        Self { states, transitions, depth, random_runs, discarded_paths }
    }
}
