//! The parts that the panels of tools and dialogs share.

use crate::state::{Phase, TaskHandle};
use crate::ui::focus;
use crate::ui::hooks::use_focus_fallback;
use crate::worker::messages::Job;
use yew::prelude::*;

/// Properties of [`ToolPanel`].
#[derive(Properties, PartialEq)]
pub struct ToolPanelProps {
    /// The element's id.
    pub id: AttrValue,
    /// The element's classes.
    pub class: Classes,
    /// The accessible name.
    pub label: AttrValue,
    /// The content.
    pub children: Html,
}

/// The root element of a tool. If the focused element in it disappears, such as a Start button, the panel takes the focus.
#[component]
pub fn ToolPanel(ToolPanelProps { id, class, label, children }: &ToolPanelProps) -> Html {
    let node = use_focus_fallback();
    html! {
        <section ref={node} {id} class={class.clone()} data-tool-panel="" tabindex="-1" aria-label={label}>
            { children.clone() }
        </section>
    }
}

/// Properties of [`WorkerFailure`].
#[derive(Properties, PartialEq)]
pub struct WorkerFailureProps {
    /// The reason from [`Phase::Failed`].
    pub reason: AttrValue,
    /// Sends the request again.
    pub on_retry: Callback<()>,
}

/// Says that the worker could not be loaded or has stopped, and offers to try again.
#[component]
pub fn WorkerFailure(WorkerFailureProps { reason, on_retry }: &WorkerFailureProps) -> Html {
    html! {
        <div class="worker-failure" role="alert">
            <p>{ format!("This could not be computed: {reason}. Your work is unchanged.") }</p>
            <button type="button" class="button" onclick={on_retry.reform(|_| focus::move_to_tool_panel())}>{ "Try again" }</button>
        </div>
    }
}

/// If the worker of `task` has failed, renders a [`WorkerFailure`] whose retry button restarts the job.
pub fn worker_failure<J: Job>(task: &TaskHandle<J>) -> Html {
    let Phase::Failed(reason) = task.phase() else { return Html::default() };
    html! { <WorkerFailure {reason} on_retry={task.callback::<()>(TaskHandle::retry)} /> }
}
