//! The buttons of a system's main actions.

use crate::state::{RunAction, use_dispatcher, use_run};
use playground_course::live::{is_broken, offered_actions};
use playground_engine::protocol::{MainAction, MainEffect};
use yew::prelude::*;

/// The open system's main actions. *Repair* shows only while something is broken, but keeps its room so that no button moves.
#[component]
pub fn MainActions() -> Html {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let actions = use_memo(run.id, |_| offered_actions(run.entry, &run.session.borrow()));
    let button = |action: MainAction| {
        let dispatcher = dispatcher.clone();
        let onclick = move |_| match action.effect {
            MainEffect::StartAgain => dispatcher.send(RunAction::RestartWithRandomSeed),
            MainEffect::Repair => {
                dispatcher.send(RunAction::Take(action));
                // This button is about to disappear.
                dispatcher.focus_stage_after_render();
            }
            _ => dispatcher.send(RunAction::Take(action)),
        };
        let is_absent = action == MainAction::REPAIR && !is_broken(&run.frame);
        let class = classes!("button", is_absent.then_some("is-absent"));
        html! {
            <button key={action.label} type="button" {class} {onclick}>
                { action.label }
                if let Some(caveat) = action.caveat() {
                    { " " }<small>{ caveat }</small>
                }
            </button>
        }
    };
    html! { <div class="main-actions" role="group" aria-label="Main actions">{ for actions.iter().copied().map(button) }</div> }
}
