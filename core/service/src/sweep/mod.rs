//! Plays a run under many seeds, and collects its measures.
//!
//! [`Sweep`] plays a range of seeds in order. To spread the work, let threads share its [`Plan`], or give workers disjoint ranges,
//! and [merge](Report::merge) their reports in any order. The measures have the same values for the same seeds.

mod plan;
mod report;
mod statistics;
mod tally;
pub mod theory;
mod unbounded;

pub use plan::{Plan, Source};
pub use report::{Measure, Report, Verdict};
pub use statistics::{Grid, Statistics, json_number};
pub use tally::Tally;

use crate::{Status, Task};
use playground_engine::recipe::Recipe;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// What to play.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    /// The run whose commands are repeated. If it has no steps, its protocol runs by itself for ten seconds.
    pub run: Recipe,
    /// Parameters that replace those of the run, by id.
    pub overrides: Vec<(String, u64)>,
    /// The seeds.
    pub seeds: Range<u64>,
}

impl Request {
    /// Returns the settings of each run, apart from its seed.
    pub fn start(&self) -> Recipe {
        overridden(self.run.start(), &self.overrides)
    }
}

/// A sweep of all measures. A slice is one seed, and the progress is the number of seeds played.
pub struct Sweep {
    plan: Plan,
    /// The seeds that have not been played.
    seeds: Range<u64>,
    report: Report,
}

impl Task for Sweep {
    type Request = Request;
    type Error = String;
    type Progress = u64;
    type Report = Report;

    fn start(catalogue: Catalogue, request: Request) -> Result<Self, String> {
        let (start, Request { run, seeds, .. }) = (request.start(), request);
        let entry = catalogue.entry_of(&run).map_err(|error| error.to_string())?;
        let source = if run.length == 0 { Source::idle() } else { Source::commands(entry, &run)? };
        let plan = Plan::new(entry, start, source, None)?;
        let report = plan.empty_report(seeds.end.saturating_sub(seeds.start));
        Ok(Self { plan, seeds, report })
    }

    fn advance(&mut self) -> Status {
        if self.report.verdict() == Verdict::Unfinished
            && let Some(seed) = self.seeds.next()
        {
            self.plan.play(seed, &mut self.report);
        }
        if self.report.verdict() == Verdict::Unfinished { Status::Running } else { Status::Finished }
    }

    fn progress(&self) -> u64 {
        self.report.runs
    }

    fn report(&self) -> Report {
        self.report.clone()
    }
}

/// Returns `run` with `overrides` in place of the values of the same parameters.
fn overridden(mut run: Recipe, overrides: &[(String, u64)]) -> Recipe {
    for (id, _) in overrides {
        run.reset_param(id);
    }
    run.params.extend_from_slice(overrides);
    run
}
