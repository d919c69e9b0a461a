//! The test of one stage: random runs, and then perhaps the model checker.

use super::StageResult;
use crate::check::{Check, UNPLAYABLE, Verdict, failure_sentence};
use crate::explore::{self, Explore};
use crate::text::counted;
use crate::{Status, Task};
use playground_course::lesson::Stage;
use playground_engine::explore::Bounds;
use playground_engine::recipe::Recipe;
use playground_engine::script::play_on;
use playground_program::{Catalogue, spec};
use std::error::Error;

pub(super) enum StageTest {
    NotStarted,
    Running { check: Box<Check>, start: Recipe },
    Exploring { explore: Box<Explore>, runs: u64 },
}

impl StageTest {
    /// Does a slice of the work, and returns the result at its end.
    pub(super) fn advance(
        &mut self,
        catalogue: Catalogue,
        stage: &Stage,
        source: &str,
        seed: u64,
    ) -> Option<StageResult> {
        let result = |verdict, sentence, failure| {
            let points = if verdict == Verdict::Passed { stage.points } else { 0 };
            Some(StageResult { verdict, points, sentence, failure, is_unplayable: false })
        };
        let next = match self {
            Self::NotStarted => Self::running(catalogue, stage, source, seed),
            Self::Running { check, start } => {
                let report = (check.advance() == Status::Finished).then(|| check.report())?;
                match &stage.bounds {
                    Some(bounds) if report.verdict == Verdict::Passed => {
                        Self::exploring(catalogue, stage, start, bounds.clone())
                    }
                    _ => {
                        return self.failure().or(result(report.verdict, report.sentence, None));
                    }
                }
            }
            Self::Exploring { explore, runs } => {
                let report = (explore.advance() == Status::Finished).then(|| explore.report())?;
                let Some(found) = report.verdict.counterexample() else {
                    let (runs, states) = (counted(*runs, "run"), counted(report.progress.states, "state"));
                    return result(
                        Verdict::Passed,
                        format!("Passed {runs}, and a model check of {states}. That is no proof."),
                        None,
                    );
                };
                let entry = catalogue.entry_of(&found.recipe).expect("the test has loaded this program");
                let sentence =
                    failure_sentence(entry.meta, &found.property, found.recipe.length, &found.witness);
                return result(Verdict::Failed, sentence, Some(found.recipe.clone()));
            }
        };
        match next {
            Ok(next) => *self = next,
            Err(error) => return result(Verdict::Failed, format!("Error: {error}."), None),
        }
        None
    }

    /// Returns the failure that has been found, even if it is not yet shortened.
    pub(super) fn failure(&self) -> Option<StageResult> {
        let Self::Running { check, .. } = self else { return None };
        let report = check.report();
        let failure = report.failure?;
        Some(StageResult {
            verdict: report.verdict,
            points: 0,
            sentence: report.sentence,
            is_unplayable: failure.property == UNPLAYABLE,
            failure: Some(failure.recipe),
        })
    }

    /// Returns the `Check` that is executing the lab stage's random runs; `None` if the test is in any other phase.
    pub(super) fn random_runs(&mut self) -> Option<&mut Check> {
        if let Self::Running { check, .. } = self { Some(check) } else { None }
    }

    pub(super) fn runs(&self) -> u64 {
        match self {
            Self::NotStarted => 0,
            Self::Running { check, .. } => check.progress().runs,
            Self::Exploring { runs, .. } => *runs,
        }
    }

    fn running(catalogue: Catalogue, stage: &Stage, source: &str, seed: u64) -> Result<Self, Box<dyn Error>> {
        let program = catalogue.load(&spec::apply(source, &stage.specs))?;
        let start = Recipe { seed, ..Recipe::of(program.entry.meta) };
        Ok(Self::Running { check: Check::of_stage(catalogue, start.clone(), stage)?.into(), start })
    }

    fn exploring(
        catalogue: Catalogue,
        stage: &Stage,
        start: &Recipe,
        bounds: Bounds,
    ) -> Result<Self, Box<dyn Error>> {
        let mut session = catalogue.entry_of(start)?.open(start)?;
        play_on(&mut session, &stage.script)?;
        let request = explore::Request { start: session.recipe_here(), bounds, is_symmetry_optional: true };
        Ok(Self::Exploring { explore: Explore::start(catalogue, request)?.into(), runs: stage.runs.into() })
    }
}
