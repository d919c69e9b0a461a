//! The space-time diagram as the main picture: the whole run if it fits, and else the steps around the current one.

mod drawing;

use super::handle_click;
use crate::components::highlight::{set_highlight, subject_of};
use crate::playback::LARGE_CLUSTER_NODES;
use crate::state::{use_dispatcher, use_run};
use crate::ui::hooks::use_element_size;
use crate::ui::{Checkbox, Select, SelectOption};
use drawing::{Drawing, excerpt_start};
use playground_scene::space_time::Stamps;
use playground_scene::words::grouped;
use web_sys::Element;
use yew::prelude::*;

/// The most nodes whose vectors are short enough to be written beside each event.
const VECTOR_NODES_MAX: usize = 10;
/// The choices of stamps.
const STAMPS: [(Stamps, &str); 3] =
    [(Stamps::None, "No clocks"), (Stamps::Lamport, "Lamport clocks"), (Stamps::Vector, "Vector clocks")];

/// The space-time diagram in the place of the topology.
#[component]
pub fn FullDiagram() -> Html {
    let (run, dispatcher, canvas) = (use_run(), use_dispatcher(), use_node_ref());
    let size = use_element_size(&canvas);
    let (choice, is_to_scale) = (use_state_eq(|| 0_usize), use_state_eq(|| false));
    let nodes = run.frame.nodes.len();
    let offered = &STAMPS[..if nodes <= VECTOR_NODES_MAX { 3 } else { 2 }];
    let chosen = (*choice).min(offered.len() - 1);
    let (stamps, since) = (offered[chosen].0, excerpt_start(run.frame.step, run.frame.head));
    let on_stamps = Callback::from(move |value: String| choice.set(value.parse().unwrap_or(0)));
    let on_scale: Callback<bool> = Callback::from(is_to_scale.setter());
    let onclick = move |event: MouseEvent| handle_click(&event, &dispatcher, || clicked_step(&event));
    html! {
        <div class="full-diagram">
            <div class="full-bar">
                <h2>{ "Space-time diagram" }</h2>
                if stamps != Stamps::None && since > 0 {
                    <span>{ format!("Clocks count from step {}", grouped(since)) }</span>
                }
                <Select
                    label="Clock stamps"
                    options={SelectOption::numbered(offered.iter().map(|(_, label)| *label))}
                    value={chosen.to_string()}
                    on_change={on_stamps}
                />
                <Checkbox label="Time to scale" checked={*is_to_scale} on_change={on_scale} />
            </div>
            <section
                class="full-canvas"
                ref={canvas}
                tabindex="0"
                aria-label="Space-time diagram"
                {onclick}
                onpointerover={|event: PointerEvent| set_highlight(subject_of(&event))}
                onpointerleave={|_| set_highlight(None)}
            >
                if nodes > LARGE_CLUSTER_NODES {
                    <p>{ format!("The diagram has room for {LARGE_CLUSTER_NODES} nodes, and this run has {}.", grouped(nodes as u64)) }</p>
                } else if let Some(size) = size {
                    <Drawing {size} {stamps} is_to_scale={*is_to_scale} />
                }
            </section>
        </div>
    }
}

/// Returns the step of the clicked event in the diagram.
fn clicked_step(event: &MouseEvent) -> Option<u64> {
    let element = event.target_dyn_into::<Element>()?.closest("[data-step]").ok()??;
    element.get_attribute("data-step")?.parse().ok()
}
