//! Makes the links of one node reachable by keyboard. They are invisible until focused, and ignore the pointer.

use super::View;
use super::markup::{button, subject_group};
use crate::{Shape, Subject};
use playground_engine::id::NodeId;

/// The most links of a node that can be focused.
const LINKS_MAX: usize = 40;

/// Draws the focusable links of the node that is the tab stop. Tab stops at the selected one, or else at the first.
pub(super) fn draw_link_stops(view: &View<'_>) -> Shape {
    let (geometry, node) = (&view.drawing.geometry, view.interaction.tab_stop);
    let others = view.frame.nodes.iter().map(|other| other.id);
    let others = others.filter(|other| *other != node && geometry.is_linked(node, *other)).take(LINKS_MAX);
    let others: Vec<NodeId> = others.collect();
    let selected = others.iter().find(|other| view.is_selected(Subject::Link(node, **other)));
    let stop = selected.or(others.first()).copied();
    let draw = |other: &NodeId| {
        let line = Shape::path(geometry.link(node, *other).shaft()).class("link-stop");
        let line = button(line, describe(view, node, *other), Some(*other) == stop, Some(other) == selected);
        subject_group(Subject::Link(node, *other), [line]).key(u64::from(node.0) << 16 | u64::from(other.0))
    };
    Shape::group(others.iter().map(draw)).class("link-stops")
}

/// Returns the accessible name of a link: `link n1 → n3, cut; back open`.
fn describe(view: &View<'_>, from: NodeId, to: NodeId) -> String {
    let state = |x, y| match view.frame.cuts.iter().find(|cut| (cut.from, cut.to) == (x, y)) {
        None => "open",
        Some(cut) if cut.holds => "cut, messages held",
        Some(_) => "cut",
    };
    let (forth, back) = (state(from, to), state(to, from));
    let way = format!("link {} → {}, {forth}", view.node_name(from), view.node_name(to));
    if forth == back { format!("{way} both ways") } else { format!("{way}; back {back}") }
}
