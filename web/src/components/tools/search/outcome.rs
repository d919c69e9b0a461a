//! The result of the last search.

use super::state::{SearchState, Status};
use super::text::{caveat, describe_bounds, describe_effort, describe_ending, describe_random_runs};
use crate::state::{Dispatcher, RunAction, RunState, use_dispatcher, use_run};
use crate::ui::focus;
use crate::ui::text::counted;
use crate::worker::messages::{Counterexample, TwinScenario};
use playground_core::explore::Ending;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct OutcomeProps {
    pub(super) state: Rc<SearchState>,
}

/// The result. It is a live region, so it is rendered even while it is empty.
#[component]
pub(super) fn Outcome(OutcomeProps { state }: &OutcomeProps) -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let (class, content) = match &state.status {
        Status::Idle | Status::Running { .. } => (None, Html::default()),
        Status::Failed(reason) => {
            (Some("broken"), html! { <p>{ format!("The model checker failed: {reason}.") }</p> })
        }
        Status::Counterexample(found) => (Some("broken"), counterexample(state, found, &run, &dispatcher)),
        Status::Ended { was_cancelled, example } => {
            let is_complete = state.progress.ended == Some(Ending::Complete);
            let random_runs = describe_random_runs(state.random_progress);
            let content = html! {
                <>
                    <p>{ describe_ending(&state.progress, &state.searched, *was_cancelled) }</p>
                    if !random_runs.is_empty() {
                        <p>{ random_runs }</p>
                    }
                    if let Some(example) = example {
                        { twin_example(example, &dispatcher) }
                    } else {
                        <p class="fine">{ caveat(&state.searched) }</p>
                    }
                    <p class="fine">{ format!("From step {}. {}", state.origin.step, describe_bounds(&state.searched)) }</p>
                </>
            };
            (Some(if is_complete { "complete" } else { "cut-short" }), content)
        }
    };
    html! { <div class={classes!("outcome", class)} role="status">{ content }</div> }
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
    state: &SearchState,
    found: &Counterexample,
    run: &Rc<RunState>,
    dispatcher: &Dispatcher,
) -> Html {
    let (start, end, step) = (state.origin.step, found.end, run.frame.step);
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
                <b>{ format!("Counterexample in {}. Violated: ", counted(end.saturating_sub(start) as usize, "step")) }</b>
                { format!("{} ", found.property) }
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
            <p class="fine">{ describe_effort(&state.progress, state.random_progress, &state.searched) }</p>
        </>
    }
}
