//! Lets the user select the nodes of a figure, by pointer or by keyboard.

use crate::state::{LayoutAction, Scene, Selection};
use crate::ui::focus::focus_in_place;
use crate::ui::paint;
use playground_engine::id::NodeId;
use playground_scene::figures::{NodeTarget, node_targets};
use playground_scene::stage::Magnified;
use playground_scene::{Picture, Shape};
use web_sys::Element;
use yew::prelude::*;

/// The attribute of a node's button that holds the node's index.
const NODE_INDEX: &str = "data-figure-node";

/// Renders a figure's drawing with a button over each node. As in the topology, the nodes share one tab stop.
pub(super) fn selectable(Magnified { picture, zoom }: Magnified, scene: &Scene) -> Html {
    let nicknames = Vec::from_iter(scene.frame.cards().map(|card| card.nickname.as_str()));
    let buttons = node_buttons(&node_targets(&picture, zoom, &scene.frame, &nicknames), scene);
    let layers = [Shape::group(picture.shapes).attribute("aria-hidden", "true"), Shape::group(buttons)];
    let drawing = paint::magnified(&Picture::new(picture.width, picture.height, layers), zoom);
    let dispatcher = scene.dispatcher.clone();
    let onclick = move |event: MouseEvent| {
        dispatcher.send(LayoutAction::Select(selection_at(&event.target_unchecked_into::<Element>())));
    };
    let dispatcher = scene.dispatcher.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(button) = button_for_key(event.target_unchecked_into(), &event.key()) {
            event.prevent_default();
            focus_in_place(&button);
            dispatcher.send(LayoutAction::Select(selection_at(&button)));
        }
    };
    html! { <div class="drawing" {onclick} {onkeydown}>{ drawing }</div> }
}

fn node_buttons(targets: &[NodeTarget], scene: &Scene) -> Vec<Shape> {
    let has_selected = targets.iter().any(|target| scene.selection == Selection::Node(target.node));
    let mut buttons = vec![];
    for node in scene.frame.nodes.iter() {
        let mut shapes = vec![];
        for target in targets.iter().filter(|target| target.node == node.id) {
            shapes.push(Shape::rect(target.reach, 0.0).class("figure-node-reach"));
            shapes.push(Shape::rect(target.outline, 8.0).class("figure-node-outline"));
        }
        if shapes.is_empty() {
            continue;
        }
        let is_selected = scene.selection == Selection::Node(node.id);
        let is_tab_stop = is_selected || (!has_selected && buttons.is_empty());
        let button = Shape::group(shapes)
            .key(node.id.index() as u64)
            .class("figure-node")
            .attribute(NODE_INDEX, node.id.index().to_string())
            .attribute("role", "button")
            .attribute("aria-label", node.name.clone())
            .attribute("aria-pressed", is_selected.to_string())
            .attribute("tabindex", if is_tab_stop { "0" } else { "-1" });
        buttons.push(button);
    }
    buttons
}

/// Returns a selection of the node whose button contains `element`, or the empty selection if `element` is outside
/// every button.
fn selection_at(element: &Element) -> Selection {
    let button = element.closest(".figure-node").ok().flatten();
    let index = button.and_then(|button| button.get_attribute(NODE_INDEX)?.parse().ok());
    index.map_or(Selection::Nothing, |index| Selection::Node(NodeId::at(index)))
}

/// Returns the button that a key selects while a node's button has the focus.
fn button_for_key(focused: Element, key: &str) -> Option<Element> {
    let all = focused.parent_element()?;
    match key {
        "Enter" => Some(focused),
        "ArrowDown" => focused.next_element_sibling().or_else(|| all.first_element_child()),
        "ArrowUp" => focused.previous_element_sibling().or_else(|| all.last_element_child()),
        _ => None,
    }
}
