//! The controls with which a student acts in a task. They reach every node and message, also while the stage is not shown.

use crate::components::commands;
use crate::components::controls::{CutForm, NetworkForm};
use crate::components::inspector::command_row;
use crate::state::{LayoutAction, Scene, Selection, use_scene};
use playground_course::lesson::ActionKind;
use yew::prelude::*;

/// The most nodes, and the most messages, that get a button. The others can be selected on the stage.
const LISTED_MAX: usize = 24;

/// Buttons that select a node or a message, and the network's forms, as far as the task has a use for them.
#[component]
pub(super) fn TaskActions() -> Html {
    let scene = use_scene();
    let allows = |kinds: &[ActionKind]| kinds.iter().any(|kind| scene.permissions.allows_kind(*kind));
    let nodes = scene.frame.nodes.iter().take(LISTED_MAX);
    html! {
        <div class="task-actions">
            <p class="fine">{ "Select something to act on it, here or on the stage. Press Play to let time pass." }</p>
            <div class="button-row" role="group" aria-label="Nodes">
                { for nodes.map(|node| select_button(&scene, Selection::Node(node.id), node.name.clone())) }
            </div>
            if allows(&[ActionKind::Drop, ActionKind::Copy, ActionKind::Delay, ActionKind::Deliver]) {
                <details>
                    <summary>{ format!("Messages in flight: {}", scene.frame.flights.len()) }</summary>
                    <div class="button-row">
                        for flight in scene.frame.flights.iter().take(LISTED_MAX) {
                            { select_button(&scene, Selection::Message(flight.id), format!(
                                "{} {} → {}", flight.id, scene.node_name(flight.from), scene.node_name(flight.to)
                            )) }
                        }
                    </div>
                </details>
            }
            if allows(&[ActionKind::Cut]) {
                <details>
                    <summary>{ "Partition the network" }</summary>
                    <CutForm />
                </details>
            }
            if allows(&[ActionKind::Links, ActionKind::Deliver, ActionKind::Heal]) {
                <details>
                    <summary>{ "Network" }</summary>
                    <NetworkForm />
                </details>
            }
        </div>
    }
}

/// The allowed commands for the selection, which the stage offers too. Renders nothing if there are none.
#[component]
pub(super) fn SelectionCommands() -> Html {
    let scene = use_scene();
    let offered = commands::permitted_for_selection(&scene);
    html! {
        if !offered.is_empty() {
            { command_row(&scene, offered) }
        }
    }
}

fn select_button(scene: &Scene, selection: Selection, label: String) -> Html {
    let is_selected = scene.selection == selection;
    let onclick = scene.dispatcher.callback(LayoutAction::Select(if is_selected {
        Selection::Nothing
    } else {
        selection
    }));
    html! { <button type="button" class="button" aria-pressed={is_selected.to_string()} {onclick}>{ label }</button> }
}
