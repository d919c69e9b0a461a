//! `quorum lesson check --mutants`.

use crate::args::values;
use crate::error::{Result, error};
use crate::input::file::read_program;
use crate::output::Console;
use crate::output::report::{BAD, FAINT, PLAIN, Report, STRONG, cell};
use crate::protocols::catalogue;
use crate::work::{Monitor, Threads, TimeLimit, pooled_jobs};
use playground_course::lesson::Lab;
use playground_service::lab::Tester;
use playground_service::lab::mutation::{DEFAULT_FACTOR, Fate, Measurement};
use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(clap::Args)]
pub(super) struct LabOptions {
    /// Test a lab with this program in the place of its solution
    #[arg(long, value_name = "FILE")]
    solution: Option<PathBuf>,
    /// Measure how many mechanical mistakes in its solution a lab catches. This can take hours
    #[arg(long)]
    mutants: bool,
    /// Search each mutant that passes this many times as long as the lab does; 0 skips that
    #[arg(long, value_name = "N", requires = "mutants", default_value_t = DEFAULT_FACTOR, value_parser = values::within(0_u32, 10_000))]
    longer: u32,
    #[command(flatten)]
    threads: Threads,
    #[command(flatten)]
    time_limit: TimeLimit,
}

impl LabOptions {
    /// Replaces the lab's solution with `--solution`. Fails if the options need a lab or a solution that the lesson lacks.
    pub(super) fn prepare(
        &self,
        file: &Path,
        lab: Option<&mut Lab>,
        console: &mut Console<'_>,
    ) -> Result<()> {
        let Some(lab) = lab else {
            let needs_lab = self.mutants || self.solution.is_some();
            return if needs_lab { Err(error!("{} has no lab", file.display())) } else { Ok(()) };
        };
        if let Some(solution) = &self.solution {
            lab.solution = Some(read_program(solution, console.input)?);
            lab.solution_line = 0;
        }
        if self.mutants && lab.solution.is_none() {
            return Err(error!(
                "{} has no solution to make mutants of: give one with --solution",
                file.display()
            ));
        }
        Ok(())
    }

    /// With `--mutants`, tests the mutants of the lab's solution. The solution itself must pass the lab.
    pub(super) fn measure(&self, lab: &Lab, console: &Console<'_>) -> Result<Option<Measurement>> {
        let Some(solution) = lab.solution.as_ref().filter(|_| self.mutants) else { return Ok(None) };
        // The blank lines make a mutant's line number match the lesson's file.
        let solution = "\n".repeat(lab.solution_line as usize) + solution;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        monitor.phase("[{bar:30}] {human_pos} of {human_len} mutants");
        let tester = Tester { should_stop: Arc::new(monitor.stop_test()), ..Tester::new(catalogue()) };
        let mut measurement = Measurement::new(&solution, &lab.stages, self.longer, &tester);
        let show = |done: usize, count: usize| monitor.show(done as u64, count as u64, String::new);
        let threads = self.threads.count_within_cores();
        measurement.run(&tester, threads, pooled_jobs(threads)?, &show);
        Ok(Some(measurement))
    }
}

pub(super) fn summarize(measurement: &Measurement, report: &mut Report) {
    report.blank();
    report.paragraph(STRONG, &measurement.sentence());
    let with =
        |results: &'static [Fate]| measurement.mutants.iter().filter(|own| results.contains(&own.result));
    for mutant in with(&[Fate::Missed]) {
        report.blank();
        report.paragraph(BAD, &format!("Missed: line {}, {}.", mutant.line, mutant.change));
        let (stage, sentence) = (mutant.stage.unwrap_or(0), mutant.sentence.as_deref().unwrap_or_default());
        report.paragraph(PLAIN, &format!("In more runs of stage {stage}: {sentence}"));
    }
    let mut survivors = with(&[Fate::Survived, Fate::Passed]).peekable();
    if survivors.peek().is_some() {
        report.blank();
        report.paragraph(PLAIN, "These mutants pass. Each is right, or needs a situation that no stage has:");
        report.table(
            survivors.map(|own| [cell(FAINT, format!("line {}", own.line)), cell(PLAIN, own.change.clone())]),
        );
    }
}
