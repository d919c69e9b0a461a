//! Buttons that go to a step, a node and a line.

use playground_program::trace::Origin;
use yew::prelude::*;

/// Returns a click handler that moves the debugger to `target`.
pub(super) fn on_go(target: Origin, go_to: &Callback<Origin>) -> Callback<MouseEvent> {
    go_to.reform(move |_| target)
}

/// Renders `label` as a link that moves the debugger to `target`.
pub(super) fn link(label: String, target: Origin, go_to: &Callback<Origin>) -> Html {
    html! { <button type="button" class="name" onclick={on_go(target, go_to)}>{ label }</button> }
}
