//! Shows the details of whatever is selected.

use super::card::DetailsCard;
use super::message::MessageDetails;
use super::node::NodeDetails;
use super::step::StepDetails;
use crate::state::{Scene, Selection, use_scene};
use playground_engine::id::NodeId;
use playground_engine::view::{Lens, Panel};
use std::rc::Rc;
use yew::prelude::*;

/// The details of the selected node, message, link or step.
#[component]
pub fn SelectionDetails() -> Html {
    let scene = use_scene();
    match scene.selection {
        Selection::Node(id) => node_details(scene, id),
        Selection::Message(id) => html! { <MessageDetails {scene} {id} /> },
        Selection::Link(from, to) => link_details(&scene, from, to),
        Selection::Step => html! { <StepDetails {scene} /> },
        Selection::Nothing => nothing_selected(),
    }
}

/// Renders the hint that stands in the place of the details.
pub fn nothing_selected() -> Html {
    html! {
        <p class="fine nothing">
            { "Select a node or a message to see its state and act on it. " }
            <span class="with-mouse">{ "Drag a line between the nodes to partition the network." }</span>
        </p>
    }
}

fn node_details(scene: Scene, id: NodeId) -> Html {
    let Some(node) = scene.frame.nodes.get(id.index()) else { return nothing_selected() };
    // The frames of a large cluster, and all frames during playback, have no panels but logs.
    let is_summary = node.view.panels.iter().all(|panel| matches!(panel, Panel::Log(_)));
    let complete = if is_summary { scene.session.borrow().node(id, &Lens::default()) } else { None };
    let mut node = complete.unwrap_or_else(|| node.clone());
    let is_worded = scene.session.borrow_mut().inspect(&mut node);
    if let Some(answer) = scene.session.borrow().answer_panel(id) {
        node.view.panels.insert(0, answer);
    }
    html! { <NodeDetails {scene} node={Rc::new(node)} {is_worded} /> }
}

fn link_details(scene: &Scene, from: NodeId, to: NodeId) -> Html {
    let frame = &scene.frame;
    let in_flight = frame.flights.iter().filter(|flight| (flight.from, flight.to) == (from, to)).count();
    let state = match frame.cuts.iter().find(|cut| (cut.from, cut.to) == (from, to)) {
        None => "The link is up.",
        Some(cut) if cut.holds => "The link is cut: messages are held until it heals.",
        Some(_) => "The link is cut: messages are lost.",
    };
    html! {
        <DetailsCard title={format!("{} → {}", scene.node_name(from), scene.node_name(to))}>
            <p>{ format!("{state} {in_flight} in flight.") }</p>
        </DetailsCard>
    }
}
