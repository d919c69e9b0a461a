//! Buttons that move in the run.

use crate::state::{Dispatcher, RunAction};
use yew::prelude::*;

/// Renders a button that goes to a step.
pub(super) fn seek_button(dispatcher: &Dispatcher, step: u64, label: String) -> Html {
    html! {
        <button class="button" type="button" onclick={dispatcher.callback(RunAction::Seek(step))}>{ label }</button>
    }
}

/// Renders a button that goes to the step that caused a message or another step.
pub(super) fn cause_button(dispatcher: &Dispatcher, step: u64) -> Html {
    seek_button(dispatcher, step, format!("Go to its cause, step {step}"))
}
