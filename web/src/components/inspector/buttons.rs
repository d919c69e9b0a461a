//! Buttons that move in the run.

use crate::state::{Dispatcher, LayoutAction, RunAction, Selection};
use yew::prelude::*;

/// Renders a button that goes to a step.
pub(super) fn seek_button(dispatcher: &Dispatcher, step: u64, label: String) -> Html {
    html! {
        <button class="button" type="button" onclick={dispatcher.callback(RunAction::Seek(step))}>{ label }</button>
    }
}

/// Renders a "Go to its cause" button, which seeks to `step` and shows that step's details.
pub(super) fn cause_button(dispatcher: &Dispatcher, step: u64) -> Html {
    let dispatcher = dispatcher.clone();
    let onclick = move |_| {
        dispatcher.send(RunAction::Seek(step));
        dispatcher.send(LayoutAction::Select(Selection::Step));
    };
    html! { <button class="button" type="button" {onclick}>{ format!("Go to its cause, step {step}") }</button> }
}
