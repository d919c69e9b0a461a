//! The menu that gives a server a Byzantine behaviour.

use crate::state::{RunAction, Scene, Selection};
use crate::ui::{Menu, menu_item};
use playground_engine::action::Command;
use playground_engine::view::MemberKind;
use yew::prelude::*;

/// The run-language name of the Byzantine behaviour to list first in the menu.
/// A protocol cannot reorder its own list, because links store behaviours by number.
const COMMON_LIE: &str = "equivocates";

/// Renders the menu of Byzantine behaviours for the selected server. Returns `None` if no server is selected or there is nothing to choose.
pub(super) fn lie_menu(scene: &Scene) -> Option<Html> {
    let Selection::Node(id) = scene.selection else { return None };
    let node = scene.frame.nodes.get(id.index()).filter(|node| node.kind == MemberKind::Server)?;
    let item = |behaviour: u8, name: &str, text: &str| {
        let command = Command::Byzantine { node: id, behaviour };
        let is_offered = node.behaviour != Some(name) && scene.permissions.allows(&command);
        is_offered.then(|| menu_item(name, text, scene.dispatcher.callback(RunAction::command(command))))
    };
    let mut items = vec![];
    for (number, lie) in (1..).zip(scene.meta.behaviours) {
        if let Some(item) = item(number, lie.name, lie.text) {
            items.insert(if lie.name == COMMON_LIE { 0 } else { items.len() }, item);
        }
    }
    let honest = node.behaviour.and_then(|_| item(0, "honest", "It follows the protocol again."));
    let label = if node.behaviour.is_some() { "Change its lie" } else { "Make it lie" };
    (honest.is_some() || !items.is_empty()).then(|| html! {
        <Menu id="lies" label={Html::from(label)} title={format!("Byzantine behaviours of {}", node.name)} left_of=".figures">
            { honest.unwrap_or_default() }
            { for items }
        </Menu>
    })
}
