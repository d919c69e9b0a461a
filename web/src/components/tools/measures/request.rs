//! The parts that the sweep and the comparison share: both are series of worker requests that the user starts and can cancel.

use crate::state::use_worker;
use crate::ui::focus;
use crate::worker::client::WorkerEvent;
use crate::worker::messages::Request;
use yew::prelude::*;

/// Sends `request` to a worker whenever it changes, and ends the worker when it becomes `None`.
#[hook]
pub(super) fn use_request(request: Option<Request>, on_event: Callback<WorkerEvent>) {
    let worker = use_worker(on_event);
    use_effect_with(request, move |request| match request {
        Some(request) => worker.send(request),
        None => worker.cancel(),
    });
}

/// Returns a callback that dispatches a user's action, and takes the focus from a control that was clicked.
pub(super) fn user_callback<T: Reducible + 'static>(state: &UseReducerHandle<T>) -> Callback<T::Action> {
    let dispatcher = state.dispatcher();
    Callback::from(move |action| {
        focus::release_after_click();
        dispatcher.dispatch(action);
    })
}

/// Renders the button that starts a job, or cancels it while it runs. It is one element, so it keeps the focus.
pub(super) fn start_or_cancel_button(
    start_label: &str,
    is_running: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <div class="button-row">
            <button type="button" class={classes!("button", (!is_running).then_some("primary"))} {onclick}>
                { if is_running { "Cancel" } else { start_label } }
            </button>
        </div>
    }
}
