//! The result of the last search.

use super::text::{caveat, describe_bounds, describe_effort, describe_work};
use crate::components::inspector::listed_assumptions;
use crate::state::{Dispatcher, Phase, RunAction, RunState, TaskHandle, use_dispatcher, use_run};
use crate::ui::focus;
use crate::worker::jobs::Explore;
use playground_service::explore::{Counterexample, Report, TwinScenario, Verdict};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct OutcomeProps {
    pub(super) task: TaskHandle<Explore>,
    /// Why the worker could not do its job.
    pub(super) error: Option<String>,
}

/// The result. It is a live region, so it is rendered even while it is empty.
#[component]
pub(super) fn Outcome(OutcomeProps { task, error }: &OutcomeProps) -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let (class, content) = match (error, task.request().zip(task.report())) {
        (Some(reason), _) => {
            (Some("broken"), html! { <p>{ format!("The model checker failed: {reason}.") }</p> })
        }
        (None, Some((request, report))) => match (report.verdict.counterexample(), &report.verdict) {
            (Some(found), _) => (Some("broken"), counterexample(&report, found, &run, &dispatcher)),
            (None, verdict) => (
                Some(if *verdict == Verdict::Proved { "complete" } else { "cut-short" }),
                no_counterexample(
                    &report,
                    request.start.length,
                    describe_assumptions(&run),
                    task.phase() == Phase::Finished,
                    &dispatcher,
                ),
            ),
        },
        (None, None) if task.phase() == Phase::Cancelled => {
            (Some("cut-short"), html! { <p>{ "Cancelled before the search began." }</p> })
        }
        (None, None) => (None, Html::default()),
    };
    html! { <div class={classes!("outcome", class)} role="status">{ content }</div> }
}

/// Renders the verdict of a search that began at step `start`, its work and its bounds.
fn no_counterexample(
    report: &Report,
    start: u64,
    assumptions: Option<String>,
    is_finished: bool,
    dispatcher: &Dispatcher,
) -> Html {
    html! {
        <>
            <p>{ &report.sentence }</p>
            if let Some(failed) = &report.failed_before_sentence {
                <p>{ failed }</p>
            }
            if let Some(assumptions) = assumptions {
                <p>{ assumptions }</p>
            }
            <p class="search-work">{ describe_work(&report.progress, &report.bounds) }</p>
            if let Some(example) = report.twin_scenario.as_ref().filter(|_| is_finished) {
                { twin_example(example, dispatcher) }
            }
            if let Some(caveat) = caveat(&report.verdict, &report.bounds) {
                <p class="fine">{ caveat }</p>
            }
            <p class="fine">{ format!("From step {start}. {}", describe_bounds(&report.bounds)) }</p>
        </>
    }
}

/// Names the assumptions of the run's properties, because a failure outside them is no counterexample. Returns `None` if there are none.
fn describe_assumptions(run: &RunState) -> Option<String> {
    let session = run.session.borrow();
    let mut texts = Vec::new();
    for text in run.findings.properties.iter().flat_map(|own| listed_assumptions(&session, run.entry, own)) {
        if !texts.contains(&text) {
            texts.push(text);
        }
    }
    (!texts.is_empty()).then(|| {
        format!("A failure counts only while the property’s assumptions hold: {}. A search for a typed condition can look beyond them.", texts.join("; "))
    })
}

/// Offers the scenario that shows a twin's failure, which the search has missed.
fn twin_example(TwinScenario { rule, title, address }: &TwinScenario, dispatcher: &Dispatcher) -> Html {
    let explanation = format!(
        "This run uses the faulty variant “{rule}”, but the search found no counterexample. This scenario shows one:"
    );
    let onclick = dispatcher.callback(RunAction::OpenFragment(format!("#{address}")));
    html! {
        <div class="shown-by">
            <p>{ explanation }</p>
            <div class="button-row">
                <button type="button" class="button" {onclick}>{ format!("Open “{title}”") }</button>
            </div>
        </div>
    }
}

/// Describes a counterexample, with buttons to step through it.
fn counterexample(
    report: &Report,
    found: &Counterexample,
    run: &Rc<RunState>,
    dispatcher: &Dispatcher,
) -> Html {
    let (start, end, step) = (found.recipe.length - found.steps, found.recipe.length, run.frame.step);
    let on_copy = {
        let (run, dispatcher) = (run.clone(), dispatcher.clone());
        move |_| {
            focus::release_after_click();
            dispatcher.copy_link(&run.url(), step);
        }
    };
    html! {
        <>
            <p>
                <b>{ &report.sentence }</b>
                { format!(" {} ", found.text) }
                <span class="witness">{ format!("{}.", found.witness) }</span>
            </p>
            <p>{ format!("It runs from step {start} to step {end}. Step through it or share it like any other run.") }</p>
            <div class="button-row">
                <button type="button" class="button primary through" onclick={dispatcher.callback(RunAction::Step)}>
                    { "Step" }
                </button>
                if step != start {
                    <button type="button" class="button" onclick={dispatcher.callback(RunAction::Seek(start))}>
                        { "Go to its start" }
                    </button>
                }
                if step != end {
                    <button type="button" class="button" onclick={dispatcher.callback(RunAction::Seek(end))}>
                        { "Go to the violation" }
                    </button>
                }
                <button type="button" class="button" onclick={on_copy}>{ "Copy its link" }</button>
            </div>
            <p class="fine">{ describe_effort(&report.progress, &report.bounds) }</p>
        </>
    }
}
