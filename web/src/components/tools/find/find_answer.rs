//! The progress and the answer of a search for a run.

use super::answer::{VerdictKind, run_buttons, run_text, verdict_box, worded_failure};
use super::progress::{Activity, effort, task_status};
use crate::state::{Dispatcher, Phase, RunState, TaskHandle};
use crate::worker::jobs::Find;
use playground_scene::words::counted;
use playground_service::find::{FoundRun, Report, Request, Verdict};
use playground_service::questions::Theorem;
use playground_service::text::system_title;
use yew::prelude::*;

/// Maximum number of actions in a found run for its list of actions to start expanded.
const ACTIONS_SHOWN_MAX: usize = 8;

/// Renders a search's progress, the condition that it looks for, and its result.
pub(super) fn find_answer(task: &TaskHandle<Find>, run: &RunState, dispatcher: &Dispatcher) -> Html {
    let theorem = match task.report() {
        // Beside a faulty variant, “No” would be read as a claim about that variant.
        _ if has_faulty_variant(run) => None,
        Some(report) => report.theorem.clone(),
        None => task.request().and_then(|request| request.theorem()),
    };
    html! {
        <>
            { theorem.as_ref().map(theorem_box).unwrap_or_default() }
            <div>{ task_status(task, task.progress().map(|progress| Activity::of_search(&progress))) }</div>
            <div class="find-answers" aria-live="polite">
                if let (Some(request), Some(report)) = (task.request(), task.report()) {
                    if !task.phase().has_failed() {
                        { tested(&request, &report, run) }
                    }
                    { verdicts(task, &report, theorem.is_some(), dispatcher) }
                    { meanings(&report.meanings) }
                } else if task.phase() == Phase::Cancelled {
                    <p>{ "Cancelled before the search began." }</p>
                }
            </div>
        </>
    }
}

/// Returns whether a faulty variant is switched on in the open run.
pub(super) fn has_faulty_variant(run: &RunState) -> bool {
    let is_on = |param| run.recipe.params.iter().any(|(id, value)| id == param && *value != 0);
    run.entry.meta.twins.iter().any(|twin| is_on(twin.id))
}

/// Renders a settled answer, and the heading of the search that follows.
fn theorem_box(theorem: &Theorem) -> Html {
    html! {
        <>
            <div class="find-verdict is-theorem">
                <h3>{ &theorem.answer }</h3>
                { explanation(Some(&theorem.reason)) }
                <p>{ &theorem.assumptions }</p>
            </div>
            <h3>{ Theorem::EVIDENCE_HEADING }</h3>
        </>
    }
}

/// Renders the "Tested: …" line, which states the condition as it was parsed, the system, and the step at which the search starts.
fn tested(request: &Request, report: &Report, run: &RunState) -> Html {
    let system = system_title(run.entry, &request.start);
    let start = match (&request.question, request.start.length) {
        (_, 0) => String::new(),
        (Some(_), step) => format!(", from step {step} of a prepared run"),
        (None, step) => format!(", from step {step}"),
    };
    let condition = worded_failure(&report.reading, |id| run.findings.property(id).map(|own| own.text))
        .unwrap_or_else(|| format!("“{}”", report.reading));
    html! { <p class="fine find-tested">{ format!("Tested: {condition}, in {system}{start}.") }</p> }
}

fn meanings(meanings: &[String]) -> Html {
    html! {
        if !meanings.is_empty() {
            <ul class="fine find-meanings" aria-label="What the words mean">
                for meaning in meanings {
                    <li>{ meaning }</li>
                }
            </ul>
        }
    }
}

/// Renders the search's verdict and the runs found so far. All runs but the latest are in a collapsed section.
fn verdicts(
    task: &TaskHandle<Find>,
    report: &Report,
    follows_theorem: bool,
    dispatcher: &Dispatcher,
) -> Html {
    // Without a kind, the report's verdict is the last run that it lists.
    let kind = match report.verdict {
        _ if !matches!(task.phase(), Phase::Finished | Phase::Cancelled) => None,
        Verdict::Impossible => Some(VerdictKind::Impossible),
        Verdict::Found | Verdict::NotFound => report.no_proof.map(|_| VerdictKind::Unknown),
    };
    let another = html! {
        if task.phase() == Phase::Finished && kind.is_none() {
            <button type="button" class="button" title="Find a run that differs in more than names and timing"
                onclick={task.callback::<MouseEvent>(TaskHandle::resume)}>
                { "Another" }
            </button>
        }
    };
    html! {
        <>
            { for kind.map(|kind| no_run_box(kind, report, follows_theorem)) }
            if let Some((latest, earlier)) = report.found.split_last() {
                { found_box(latest, report.explanation(), dispatcher, another) }
                if !earlier.is_empty() {
                    <details>
                        <summary>{ format!("Found before: {}", counted(earlier.len(), "run")) }</summary>
                        for own in earlier.iter().rev() {
                            { found_box(own, None, dispatcher, Html::default()) }
                        }
                    </details>
                }
            }
        </>
    }
}

/// Renders the verdict box for a search that ended without finding a run, or without finding another one.
fn no_run_box(kind: VerdictKind, report: &Report, follows_theorem: bool) -> Html {
    let (headline, reason) = if follows_theorem {
        (report.evidence(), None)
    } else if report.found.is_empty() {
        (report.answer(), report.explanation())
    } else {
        (report.headline.clone(), None)
    };
    let details = html! {
        <>
            { explanation(reason) }
            <p>{ &report.sentence }</p>
            for text in report.scope.iter().chain(&report.advice) {
                <p>{ text }</p>
            }
            if report.progress.states > 0 {
                <p class="fine">{ effort(&report.progress) }</p>
            }
        </>
    };
    verdict_box(kind, &headline, details)
}

fn found_box(found: &FoundRun, reason: Option<&str>, dispatcher: &Dispatcher, another: Html) -> Html {
    let details = html! {
        <>
            { explanation(reason) }
            if let Some(caveat) = &found.caveat {
                <p>{ caveat }</p>
            }
            { run_buttons(&found.recipe, dispatcher, another) }
            if found.actions.is_empty() {
                <p>{ &found.sentence }</p>
            } else {
                <details open={found.actions.len() <= ACTIONS_SHOWN_MAX}>
                    <summary>{ &found.sentence }</summary>
                    <dl class="find-actions">
                        for (step, action) in &found.actions {
                            <dt>{ format!("Step {step}") }</dt>
                            <dd>{ action }</dd>
                        }
                    </dl>
                </details>
            }
            <details><summary>{ "The run as text" }</summary>{ run_text(&found.text) }</details>
        </>
    };
    verdict_box(VerdictKind::Found, &found.answer(), details)
}

fn explanation(reason: Option<&str>) -> Html {
    html! { if let Some(reason) = reason { <p class="find-reason">{ reason }</p> } }
}
