//! The legend under a large cluster: the number of nodes in each role, a field that selects a node, and a partition button.

use crate::state::{LayoutAction, RunAction, Scene, Selection};
use crate::ui::{CorrectionOutput, NumberField, paint};
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::NodeId;
use playground_scene::topology::large_cluster::redundancy_note;
use playground_scene::topology::legend::Entry;
use playground_scene::words::counted;
use yew::prelude::*;

/// Renders the legend.
pub(super) fn legend(scene: &Scene, counts: &[Entry]) -> Html {
    let (frame, dispatcher) = (&scene.frame, &scene.dispatcher);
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
                    if let Some(symbol) = &count.symbol {
                        <span class="legend-mark large-cluster-sample" aria-hidden="true">{ paint::picture(symbol) }</span>
                    }
                    { format!("{}{} ", count.label, if index + 1 < counts.len() { ',' } else { ';' }) }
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
