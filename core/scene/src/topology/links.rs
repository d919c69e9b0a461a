//! The lines between the nodes.

use super::View;
use super::markup::subject_group;
use crate::{Color, Shape, Subject};
use playground_engine::id::NodeId;

/// Maximum number of nodes in a cluster whose links can be selected with the pointer.
const LINKED_NODES_MAX: usize = 9;

/// Draws the links of the protocol's fixed topology, and the selected link or the selected node's links. Other links appear only on hover.
pub(super) fn draw_links(view: &View<'_>) -> Shape {
    let geometry = &view.drawing.geometry;
    let mut parts = Vec::new();
    for (from, to) in &view.frame.annotations.links {
        let line = geometry.link(*from, *to);
        parts.push(Shape::path(line.shaft()).stroke(Color::Hairline, 6.0).class("fixed-link"));
    }
    let count = if geometry.spots.len() <= LINKED_NODES_MAX { geometry.spots.len() } else { 0 };
    for (a, b) in (0..count).flat_map(|b| (0..b).map(move |a| (NodeId::at(a), NodeId::at(b)))) {
        if !geometry.is_linked(a, b) {
            continue;
        }
        let is_near = view.is_selected(Subject::Node(a)) || view.is_selected(Subject::Node(b));
        let line = Shape::path(geometry.link(a, b).shaft());
        let lines = [
            line.clone().class("link-hit"),
            line.stroke(Color::Hairline, 2.0).opacity(if is_near { 1.0 } else { 0.0 }).class("link-line"),
        ];
        parts.push(subject_group(Subject::Link(a, b), lines).class("link"));
    }
    if let Some(Subject::Link(a, b)) = view.interaction.selected {
        parts
            .push(Shape::path(geometry.link(a, b).shaft()).stroke(Color::Accent, 2.5).class("link-selected"));
    }
    Shape::group(parts).class("links")
}
