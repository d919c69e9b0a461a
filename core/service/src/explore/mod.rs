//! Searches for a run that breaks a safety property: the model checker first, then random runs.

mod report;
#[cfg(test)]
mod tests;
mod verdict;

pub use report::{Progress, Report, TwinScenario};
pub use verdict::{Counterexample, NoProof, Verdict, Wording};

use crate::text::property_name;
use crate::{Status, Task};
use playground_analysis::chaos::Search;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::explore::{Bounds, Job};
use playground_engine::recipe::Recipe;
use playground_engine::view::Findings;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use verdict::Coverage;

/// The states that one slice expands.
const SLICE_STATES: u64 = 512;
/// The same for a program, whose steps are interpreted.
pub const PROGRAM_SLICE_STATES: u64 = 16;

/// What to search.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The run up to the step from which the search begins.
    pub start: Recipe,
    /// The limits and options of the search.
    pub bounds: Bounds,
    /// Whether to search without [`Bounds::symmetry`] if the protocol has none. Otherwise that is an error.
    pub is_symmetry_optional: bool,
}

/// A search for a counterexample.
pub struct Explore {
    entry: &'static Entry,
    start: Recipe,
    bounds: Bounds,
    /// The findings of `start`.
    findings: Findings,
    search: Search,
    status: Status,
}

impl Explore {
    /// Does one slice of up to `states` states on several workers. `run_jobs` must run its jobs, in parallel if it can, and return
    /// when all are done. The final report depends neither on the slices nor on the workers.
    pub fn advance_on(&mut self, states: u64, workers: usize, run_jobs: &dyn Fn(Vec<Job<'_>>)) -> Status {
        if self.status == Status::Finished {
            return self.status;
        }
        let was_exploring = self.search.progress().ended.is_none();
        let mut is_running = self.search.run_on(states, workers, run_jobs);
        // One more call turns the model checker's ending into a result, which a caller that stops here would lose.
        if is_running && was_exploring && self.search.progress().ended.is_some() {
            is_running = self.search.run_on(states, workers, run_jobs);
        }
        self.status = if is_running { Status::Running } else { Status::Finished };
        self.status
    }

    fn coverage(&self) -> Coverage {
        let checker = self.search.progress();
        Coverage {
            ending: checker.ended,
            has_properties: !self.findings.properties.is_empty(),
            transitions: checker.transitions,
            discarded_paths: self.search.far().passed_over,
            omissions: self.search.exploration().omissions(),
        }
    }

    fn verdict(&self) -> Verdict {
        let Some(found) = self.search.found() else {
            return match self.coverage().gap() {
                _ if self.is_finishing() => Verdict::NoProof(NoProof::Shortening),
                Some(gap) => Verdict::NoProof(gap),
                None => Verdict::Proved,
            };
        };
        let found = Counterexample {
            property: found.property.into(),
            name: property_name(self.entry.meta, found.property),
            text: found.text.into(),
            witness: found.witness.clone(),
            steps: found.recipe.length - self.start.length,
            recipe: found.recipe.clone(),
        };
        match self.search.caveat() {
            Some(caveat) => Verdict::NotGuaranteed { found, caveat },
            None => Verdict::Counterexample(found),
        }
    }

    fn twin_scenario(&self) -> Option<TwinScenario> {
        let is_set = |(id, value): &(&str, u64)| {
            self.start.params.iter().any(|own| (own.0.as_str(), own.1) == (*id, *value))
        };
        let twin = self.entry.meta.twins.iter().find(|twin| twin.params.iter().all(is_set))?;
        let scenario = self.entry.shows(twin)?;
        let address = format!("{}/{}", self.entry.meta.slug, scenario.id);
        Some(TwinScenario { rule: twin.title.into(), title: scenario.title.into(), address })
    }
}

impl Task for Explore {
    type Request = Request;
    type Error = OpenError;
    type Progress = Progress;
    type Report = Report;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, OpenError> {
        let Request { start, mut bounds, is_symmetry_optional } = request;
        let entry = catalogue.entry_of(&start)?;
        if bounds.symmetry && is_symmetry_optional {
            bounds.symmetry = entry.is_symmetric(&start);
        }
        let search = Search::open(entry, &start, bounds.clone())?;
        let findings = entry.open(&start)?.findings();
        Ok(Self { entry, start, bounds, findings, search, status: Status::Running })
    }

    fn advance(&mut self) -> Status {
        let is_program = self.entry.meta.is_program();
        self.advance_on(if is_program { PROGRAM_SLICE_STATES } else { SLICE_STATES }, 1, &|_| {})
    }

    fn progress(&self) -> Progress {
        let (checker, random) = (self.search.progress(), self.search.far());
        Progress {
            states: checker.distinct,
            transitions: checker.transitions,
            depth: checker.depth,
            frontier: checker.frontier,
            random_runs: random.random_runs,
            discarded_paths: random.passed_over,
            is_shortening: random.is_shortening,
        }
    }

    fn report(&self) -> Report {
        let (verdict, exploration) = (self.verdict(), self.search.exploration());
        let failed = self.findings.properties.iter().filter(|property| property.failure.is_some());
        let names = Vec::from_iter(failed.clone().map(|own| property_name(self.entry.meta, own.id)));
        Report {
            sentence: verdict.sentence(&Wording::PLAIN),
            verdict,
            failed_before_sentence: (!names.is_empty())
                .then(|| format!("Failed before the search began: {}.", names.join(", "))),
            failed_before: failed.map(|property| property.id.into()).collect(),
            is_complete: self.coverage().is_complete(),
            bounds: self.bounds.clone(),
            progress: self.progress(),
            renamings: exploration.renamings() as u64,
            bytes_per_state: exploration.bytes_per_state(),
            twin_scenario: self.twin_scenario(),
        }
    }

    fn is_finishing(&self) -> bool {
        self.search.far().is_shortening
    }
}
