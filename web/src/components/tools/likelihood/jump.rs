//! What happened at the jump, and the two continuations from there.

use crate::navigation::location;
use crate::state::{Dispatcher, RunAction, use_dispatcher};
use crate::ui::focus;
use crate::worker::jobs::likelihood::{Explanation, StepText};
use playground_service::likelihood::{Continuation, Report};
use yew::prelude::*;

const BAD: &str = "Ends badly";
const GOOD: &str = "Does not end badly";

#[derive(Properties, PartialEq)]
pub(super) struct JumpDetailsProps {
    pub(super) explanation: Explanation,
    /// The step after the rise.
    pub(super) step: u64,
    /// Shows a step of the measured run.
    pub(super) on_step: Callback<u64>,
}

/// The sentences of the jump's steps, and the buttons for that step and for the continuations.
#[component]
pub(super) fn JumpDetails(JumpDetailsProps { explanation, step, on_step }: &JumpDetailsProps) -> Html {
    let dispatcher = use_dispatcher();
    let (Explanation { steps, report: Report { bad, good, .. } }, step) = (explanation, *step);
    html! {
        <>
            <ul class="likelihood-steps">{ for steps.iter().map(|text| step_item(text, steps.len() > 1)) }</ul>
            <div class="button-row">
                <button type="button" class="button primary show-jump" onclick={on_step.reform(move |_| step)}>
                    { format!("Show step {step}") }
                </button>
            </div>
            <ul class="likelihood-continuations" aria-label="Two continuations">
                { for bad.iter().map(|own| continuation(own, BAD, "is-bad", &dispatcher)) }
                { for good.iter().map(|own| continuation(own, GOOD, "is-good", &dispatcher)) }
            </ul>
        </>
    }
}

fn step_item(StepText { step, event, effect }: &StepText, is_numbered: bool) -> Html {
    html! {
        <li>
            if is_numbered {
                <span class="fine">{ format!("Step {step}: ") }</span>
            }
            { format!("{event}.") }
            if let Some(effect) = effect {
                { format!(" {effect}.") }
            }
        </li>
    }
}

fn continuation(
    own: &Continuation,
    title: &'static str,
    class: &'static str,
    dispatcher: &Dispatcher,
) -> Html {
    let fragment = own.address();
    let on_copy = {
        let (url, dispatcher) = (format!("{}#{fragment}", location::base_url()), dispatcher.clone());
        let step = own.step;
        move |_| {
            focus::release_after_click();
            dispatcher.copy_link(&url, step);
        }
    };
    html! {
        <li {class}>
            <p><b>{ title }</b><span class="fine">{ format!("continued from step {}", own.step) }</span></p>
            <button type="button" class="button open" aria-label={format!("Open: {title}")}
                onclick={dispatcher.callback(RunAction::OpenFragment(fragment))}>{ "Open" }</button>
            <button type="button" class="button" aria-label={format!("Copy link: {title}")} onclick={on_copy}>
                { "Copy link" }
            </button>
        </li>
    }
}
