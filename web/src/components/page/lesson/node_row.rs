//! Buttons that select a node, for a task whose figure stands in the place of the topology.

use crate::state::{LayoutAction, MainPicture, Selection, use_scene};
use playground_course::lesson::ActionKind;
use playground_engine::view::{NodeFrame, Status};
use playground_scene::node_name;
use yew::prelude::*;

const ON_MESSAGES: [ActionKind; 4] =
    [ActionKind::Drop, ActionKind::Copy, ActionKind::Delay, ActionKind::Deliver];

/// A row of buttons for selecting a node. If the task allows actions on messages, a "Messages" button switches to the topology.
#[component]
pub(in crate::components::page) fn NodeRow() -> Html {
    let scene = use_scene();
    let button = |node: &NodeFrame| {
        let is_selected = scene.selection == Selection::Node(node.id);
        let selection = if is_selected { Selection::Nothing } else { Selection::Node(node.id) };
        let card = node.card.as_deref();
        html! {
            <button type="button" class="button" translate="no" aria-pressed={is_selected.to_string()}
                onclick={scene.dispatcher.callback(LayoutAction::Select(selection))}>
                { node_name::title(&node.name, card.map_or("", |card| card.nickname.as_str())) }
                if node.status == Status::Crashed {
                    <span role="img" aria-label="crashed">{ "✕" }</span>
                }
            </button>
        }
    };
    html! {
        <div class="node-row scroll" role="group" aria-label="Act on">
            <span aria-hidden="true">{ "Act on" }</span>
            if ON_MESSAGES.into_iter().any(|kind| scene.permissions.allows_kind(kind)) {
                <button type="button" class="button" title="Show the topology, where messages can be selected"
                    onclick={scene.dispatcher.callback(LayoutAction::ShowPicture(MainPicture::Topology))}>
                    { "Messages" }
                </button>
            }
            { for scene.frame.nodes.iter().map(button) }
        </div>
    }
}
