//! What `quorum find` prints, and what `quorum merge` reads of it.

use crate::commands::search::print_run;
use crate::commands::sweep::Shard;
use crate::error::{Result, Status};
use crate::output::report::{FAINT, GOOD, PLAIN, Report, STRONG, WARNING, cell, number_cell};
use crate::output::text::grouped;
use crate::output::{Console, FormatOptions, Page};
use crate::work::{self, Partial};
use playground_core::search::NoProof;
use playground_service::find::{self, FoundRun, Verdict};
use playground_service::questions::Theorem;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The result of a search, or of one shard.
#[derive(Serialize, Deserialize)]
pub(crate) struct Outcome {
    pub search: Identity,
    pub report: find::Report,
    pub partial: Option<Partial>,
}

/// What all shards of one search have in common.
#[derive(Serialize, Deserialize)]
pub(crate) struct Identity {
    pub(super) version: String,
    /// The system and the step at which the search begins.
    pub(super) start: String,
    pub(super) condition: String,
    /// A hash of the whole request.
    pub(super) request: String,
}

/// The JSON field `find_shard`: all that `merge` needs.
#[derive(Serialize, Deserialize)]
pub(crate) struct ShardRecord {
    pub part: Shard,
    pub outcome: Outcome,
}

impl Identity {
    /// Returns the `(name, value)` pairs that must match for shards of a search to be merged.
    pub(crate) fn fields(&self) -> Vec<(&'static str, String)> {
        vec![
            ("version of quorum", self.version.clone()),
            ("start", self.start.clone()),
            ("condition", self.condition.clone()),
            ("hash of the run and the bounds", self.request.clone()),
        ]
    }
}

impl Outcome {
    pub(crate) fn print(
        self,
        shard: Option<Shard>,
        console: &mut Console<'_>,
        format: &FormatOptions,
    ) -> Result<Status> {
        let status = work::status(self.partial);
        let Identity { start, condition, .. } = &self.search;
        console.offer(|| self.report.found.first().map(|found| Page::run(&found.recipe)));
        if format.wants_summary(console) {
            let heading = format!("{start}: “{}”", self.report.reading);
            console.report(|report| summarize(report, &heading, &self.report, self.partial))?;
            return Ok(status);
        }
        let mut result = to_json(condition, &self.report, self.partial);
        if let Some(part) = shard {
            result["find_shard"] = json!(ShardRecord { part, outcome: self });
        }
        console.print_json(result)?;
        Ok(status)
    }
}

fn summarize(report: &mut Report, heading: &str, result: &find::Report, partial: Option<Partial>) {
    let find::Report {
        verdict,
        headline,
        sentence,
        meanings,
        advice,
        no_proof,
        found,
        progress,
        question,
        ..
    } = result;
    question.iter().for_each(|own| report.paragraph(STRONG, &own.question));
    if let Some(theorem) = &result.theorem {
        report.paragraph(GOOD, &format!("{} {}", theorem.answer, theorem.reason));
        report.paragraph(PLAIN, &theorem.assumptions);
        report.blank();
        report.paragraph(STRONG, Theorem::EVIDENCE_HEADING);
    }
    report.paragraph(if question.is_some() { PLAIN } else { STRONG }, heading);
    meanings.iter().for_each(|meaning| report.paragraph(FAINT, meaning));
    report.facts([("random runs", grouped(progress.runs.into())), ("states", grouped(progress.states))]);
    for run in found {
        report.blank();
        report.paragraph(GOOD, &run.answer());
        result.explanation().iter().for_each(|text| report.paragraph(PLAIN, text));
        run.caveat.iter().for_each(|text| report.paragraph(WARNING, text));
        report.paragraph(FAINT, &run.sentence);
        report.table(
            run.actions.iter().map(|(step, text)| [number_cell(FAINT, step.to_string()), cell(PLAIN, text)]),
        );
        print_run(report, &run.text, &run.recipe);
    }
    if *verdict == Verdict::Impossible {
        report.blank();
        report.paragraph(GOOD, &format!("{headline}."));
        [sentence].into_iter().chain(&result.scope).for_each(|text| report.paragraph(FAINT, text));
    } else if no_proof.is_some() {
        report.blank();
        let is_listed = result.question.is_some() && found.is_empty();
        let answer = match result.theorem {
            Some(_) => result.evidence(),
            None if is_listed => result.answer(),
            None => format!("{headline}."),
        };
        report.paragraph(WARNING, &format!("{answer} {sentence}"));
        result.scope.iter().chain(advice).for_each(|text| report.paragraph(FAINT, text));
    }
    if let Some(text) = result.contradiction() {
        report.paragraph(WARNING, text);
    }
    if let Some(text) = result.explanation().filter(|_| found.is_empty() && result.theorem.is_none()) {
        report.paragraph(PLAIN, text);
    }
    if let Some(partial) = partial {
        report.paragraph(WARNING, partial.notice());
    }
}

fn to_json(condition: &str, result: &find::Report, partial: Option<Partial>) -> Value {
    let run = |run: &FoundRun| {
        json!({
            "link": run.recipe.to_link(), "step": run.recipe.length, "text": run.text,
            "faults": run.faults, "operations": run.operations, "early_timers": run.early_timers,
            "smaller_cluster": run.smaller_cluster, "answer": run.answer(), "caveat": run.caveat,
            "scenario": run.scenario, "lowered_limits": run.lowered_limits,
        })
    };
    json!({
        "question": result.question.as_ref().map(|own| &own.question),
        "answer": result.answer(),
        "explanation": result.explanation(),
        "theorem": result.theorem,
        "contradiction": result.contradiction(),
        "condition": condition,
        "reading": result.reading,
        "meanings": result.meanings,
        "verdict": result.verdict,
        "link": result.found.first().map(|run| run.recipe.to_link()),
        "found": result.found.iter().map(run).collect::<Value>(),
        "bounds": result.proof_bounds(),
        "reason": result.no_proof.map(NoProof::reason),
        "unseen": result.unseen,
        "advice": result.advice,
        "scope": result.scope,
        "runs": result.progress.runs,
        "states": result.progress.states,
        "partial": partial,
    })
}
