//! The legend under a large cluster: the number of nodes in each role, a field that selects a node, and a partition button.

use super::markers::Marker;
use super::positions::Positions;
use crate::components::stage::fill::redundancy_note;
use crate::state::{LayoutAction, RunAction, Scene, Selection};
use crate::ui::{CorrectionOutput, NumberField};
use playground_core::action::{Command, CutFate, Ways};
use playground_core::id::NodeId;
use playground_core::protocol::Meta;
use playground_core::view::{Frame, Status};
use playground_scene::words::counted;
use std::fmt;
use yew::prelude::*;

/// The number of nodes in one role. It is displayed as `612 infected`.
pub(super) struct RoleCount {
    /// The name of the role, or `crashed` or `paused`.
    role: &'static str,
    /// The marker of the first node in the role.
    marker: Marker,
    count: usize,
}

impl fmt::Display for RoleCount {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.count, self.role)
    }
}

/// Counts the nodes in each role. The result is sorted by the role's name.
pub(super) fn count_roles(meta: &Meta, frame: &Frame) -> Vec<RoleCount> {
    let mut counts: Vec<RoleCount> = Vec::new();
    for node in &frame.nodes {
        let role = match node.status {
            Status::Crashed => "crashed",
            Status::Paused => "paused",
            Status::Up => node.view.role,
        };
        match counts.iter_mut().find(|known| known.role == role) {
            Some(known) => known.count += 1,
            None => counts.push(RoleCount { role, marker: Marker::of(meta, node), count: 1 }),
        }
    }
    counts.sort_by_key(|count| count.role);
    counts
}

/// Returns the counts as text: `612 infected, 388 susceptible`.
pub(super) fn describe_roles(counts: &[RoleCount]) -> String {
    counts.iter().map(RoleCount::to_string).collect::<Vec<_>>().join(", ")
}

/// Renders the legend. A role of a hub has no sample, because hubs are not drawn as markers.
pub(super) fn legend(scene: &Scene, counts: &[RoleCount], positions: &Positions) -> Html {
    let (frame, dispatcher) = (&scene.frame, &scene.dispatcher);
    let is_hub_role = |role| frame.nodes.iter().any(|node| positions.is_hub(node) && node.view.role == role);
    let selected_number = match scene.selection {
        Selection::Node(id) => id.index() as u64 + 1,
        _ => 1,
    };
    let on_number = dispatcher
        .reform(|number: u64| LayoutAction::Select(Selection::Node(NodeId::at(number as usize - 1))));
    let (node_count, has_cuts) = (frame.nodes.len(), !frame.cuts.is_empty());
    let toggle_partition = dispatcher.reform(move |_| {
        RunAction::command(if has_cuts { Command::HealAll } else { cut_in_halves(node_count) })
    });
    html! {
        <div class="large-cluster-legend">
            <p class="large-cluster-counts">
                for (index, count) in counts.iter().enumerate() {
                    if !is_hub_role(count.role) {
                        { count.marker.sample() }
                    }
                    { format!("{count}{} ", if index + 1 < counts.len() { ',' } else { ';' }) }
                }
                { format!("{} in flight", counted(frame.flights.len(), "message")) }
                if let Some(note) = redundancy_note(scene.meta, frame) {
                    { format!(" (small and grey: {note})") }
                }
            </p>
            <label class="asked">
                { "Node" }
                <NumberField id="large-cluster-node" value={selected_number} range={1..=node_count as u64} on_change={on_number} />
            </label>
            <CorrectionOutput />
            <button type="button" class="button" onclick={toggle_partition}>
                { if has_cuts { "Heal the partition" } else { "Partition in half" } }
            </button>
        </div>
    }
}

fn cut_in_halves(node_count: usize) -> Command {
    let (from, to) = (0..node_count).map(NodeId::at).partition(|id| id.index() < node_count / 2);
    Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::recipe::Recipe;
    use playground_core::registry;
    use playground_core::view::Lens;

    #[test]
    fn nodes_are_counted_by_role() {
        let recipe = Recipe { params: vec![("n".into(), 1_000)], ..Recipe::new("gossip") };
        let frame = registry::open(&recipe).unwrap().frame(&Lens::default());
        let counts = count_roles(registry::find("gossip").unwrap().meta, &frame);
        assert_eq!(describe_roles(&counts), "1 infected, 999 susceptible");
    }
}
