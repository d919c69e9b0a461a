//! `quorum check --lab`.

use super::{Check, evidence, style_of};
use crate::commands::lesson;
use crate::error::{Result, Status, error};
use crate::input::file::read_program;
use crate::output::report::{LITERAL, PLAIN, Report, STRONG, WARNING};
use crate::output::{Console, Page};
use crate::work::{self, Monitor, Partial, with_spinner};
use playground_core::recipe::Recipe;
use playground_course::lesson::Stage;
use playground_service::check::Verdict;
use playground_service::lab;
use serde_json::json;
use std::path::Path;

impl Check {
    pub(super) fn run_lab(&self, lesson: &Path, console: &mut Console<'_>) -> Result<Status> {
        let stages = self.stages(lesson, console)?;
        let source = read_program(Path::new(&self.file), console.input)?;
        let monitor = Monitor::start(console.environment, &self.time_limit);
        let tester = self.work.tester(self.seed, &monitor);
        let wants_summary = self.format.wants_summary(console);
        let mut results = vec![];
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let mut tests = tester.test_each(&source, &stages, cores);
        for (number, stage) in (1..).zip(&stages) {
            let label = format!("Testing stage {number} of {}", stages.len());
            let Some(tested) = with_spinner(console.environment, &label, || tests.next()) else { break };
            let result = tested.unwrap_or_else(|why| why.to_result());
            if wants_summary {
                console.report(|report| describe_stage(stage, &result, self.hints, report))?;
            }
            results.push(result);
        }
        // The last failure may have been stopped while it was shortened.
        let has_ended =
            results.len() == stages.len() && results.last().is_some_and(|last| last.failure.is_none());
        let partial = monitor.stop().filter(|_| !has_ended);
        drop(monitor);
        let result = lab::Report::new(&stages, results);
        console.offer(|| result.stages.iter().find_map(|stage| stage.failure.as_ref()).map(Page::run));
        if wants_summary {
            console.report(|report| summarize(&stages, &result, partial, self.hints, report))?;
        } else {
            let stages = Vec::from_iter(stages.iter().zip(&result.stages).map(|(stage, own)| {
                json!({
                    "title": stage.title, "verdict": own.verdict, "points": own.points, "sentence": own.sentence,
                    "link": own.failure.as_ref().map(Recipe::to_link),
                })
            }));
            console
                .print_json(json!({ "sentence": result.sentence, "stages": stages, "partial": partial }))?;
        }
        Ok(match work::status(partial) {
            Status::Success if !result.has_passed => Status::TestFailed,
            status => status,
        })
    }

    fn stages(&self, file: &Path, console: &mut Console<'_>) -> Result<Vec<Stage>> {
        let checked = lesson::play(&lesson::read(file, console)?, console);
        if let Some(error) = checked.first_error() {
            return Err(error!("{}, {error}", file.display()));
        }
        let lab = checked.lesson.and_then(|lesson| lesson.lab);
        let all = lab.ok_or_else(|| error!("{} has no lab", file.display()))?.stages;
        if self.stage.is_empty() {
            return Ok(all);
        }
        let stages = self.stage.iter().map(|number| {
            let stage = all.get(number.wrapping_sub(1)).cloned();
            stage.ok_or_else(|| error!("wanted a stage from 1 to {}, not {number}", all.len()))
        });
        stages.collect()
    }
}

fn describe_stage(stage: &Stage, result: &lab::StageResult, has_hints: bool, report: &mut Report) {
    report.paragraph(STRONG, &stage.title);
    report.paragraph(style_of(result.verdict), &result.sentence);
    if let Some(failure) = &result.failure {
        evidence::add(failure, stage.messages_max, report);
    }
    for hint in stage.hints.iter().filter(|_| has_hints && result.verdict != Verdict::Passed) {
        report.paragraph(PLAIN, &format!("Hint: {hint}"));
    }
    if let Some(failure) = &result.failure {
        report.line(&[(PLAIN, "  "), (LITERAL, &format!("quorum replay --all-steps {}", failure.to_link()))]);
    }
    report.blank();
}

fn summarize(
    stages: &[Stage],
    result: &lab::Report,
    partial: Option<Partial>,
    has_hints: bool,
    report: &mut Report,
) {
    if let Some(partial) = partial {
        report.paragraph(WARNING, partial.notice());
    }
    report.paragraph(STRONG, &result.sentence);
    let has_hint =
        |(stage, own): (&Stage, &lab::StageResult)| own.verdict != Verdict::Passed && !stage.hints.is_empty();
    if !has_hints && stages.iter().zip(&result.stages).any(has_hint) {
        report.paragraph(PLAIN, "Add --hints for hints.");
    }
}
