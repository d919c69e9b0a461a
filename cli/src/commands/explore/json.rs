//! The result of a search as JSON.

use super::Search;
use playground_service::explore::Verdict;
use serde_json::{Value, json};

pub(super) fn result(Search { entry, report, seconds, partial, .. }: &Search) -> Value {
    let violations = report.verdict.counterexample().into_iter().map(|found| {
        json!({
            "property": found.property,
            "witness": found.witness,
            "not_guaranteed": report.verdict.caveat(),
            "steps": found.steps,
            "link": found.recipe.to_link(),
        })
    });
    let mut result = json!({
        "slug": entry.meta.slug,
        "distinct": report.progress.states,
        "transitions": report.progress.transitions,
        "depth": report.progress.depth,
        "complete": report.is_complete,
        "proof": report.verdict == Verdict::Proved,
        "summary": report.sentence,
        "futures": report.progress.random_runs,
        "against_time": report.progress.discarded_paths,
        "seconds": seconds,
        "bytes_per_state": report.bytes_per_state,
        "violations": violations.collect::<Value>(),
    });
    if report.bounds.symmetry {
        result["renamings"] = report.renamings.into();
    }
    if let Some(partial) = partial {
        result["partial"] = json!(partial);
    }
    result
}
