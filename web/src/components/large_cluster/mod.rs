//! The large-cluster view, which replaces the stage when there are too many nodes to read one by one.
//!
//! Each node is a small marker. Nearby markers of one kind share a path, as do all messages of one kind, so that a thousand nodes
//! need only about a hundred elements.

mod flights;
mod legend;
mod markers;
mod positions;

use crate::playback::LARGE_CLUSTER_NODES;
use crate::state::{LayoutAction, Scene, Selection};
use flights::use_flight_paths;
use legend::{count_roles, describe_roles, legend};
use markers::Marker;
use playground_core::id::NodeId;
use playground_core::protocol::Meta;
use playground_core::view::{Frame, MemberKind, NodeFrame};
use playground_scene::geometry::Point;
use playground_scene::path::px;
use positions::{HEIGHT, Positions, WIDTH};
use std::collections::BTreeMap;
use web_sys::Element;
use yew::prelude::*;

/// The side of a square whose markers share paths, in SVG units.
const TILE_SIZE: f64 = 80.0;

/// Properties of [`LargeCluster`].
#[derive(Properties, PartialEq)]
pub struct LargeClusterProps {
    /// The frame and the selection to draw.
    pub scene: Scene,
}

/// The nodes and messages of a large cluster, with a legend. A click selects the nearest node.
#[component]
pub fn LargeCluster(LargeClusterProps { scene }: &LargeClusterProps) -> Html {
    let (frame, meta) = (&scene.frame, scene.meta);
    let svg = use_node_ref();
    let positions = use_memo((meta.slug, frame.nodes.len(), frame.cuts.clone()), |_| Positions::of(frame));
    let flight_paths = use_flight_paths(scene, &positions);
    let onclick = {
        let (svg, positions) = (svg.clone(), positions.clone());
        scene.dispatcher.reform(move |event: MouseEvent| {
            let node = svg.cast().and_then(|svg| positions.node_near(clicked_point(&svg, &event)));
            LayoutAction::Select(node.map_or(Selection::Nothing, Selection::Node))
        })
    };
    let role_counts = count_roles(meta, frame);
    html! {
        <div class="stage large-cluster">
            <div class="stage-figure">
                <svg
                    ref={svg}
                    class="stage-svg"
                    viewBox={format!("0 0 {WIDTH} {HEIGHT}")}
                    role="img"
                    aria-label={format!("{}: {}", meta.title, describe_roles(&role_counts))}
                    {onclick}
                >
                    <g>{ marker_paths(scene, &positions) }</g>
                    { flight_paths }
                    for node in frame.nodes.iter().filter(|node| positions.is_hub(node)) {
                        { hub(meta, node, &positions) }
                    }
                    if let Selection::Node(id) = scene.selection {
                        { selection_ring(scene, id, &positions) }
                    }
                </svg>
            </div>
            { legend(scene, &role_counts, &positions) }
        </div>
    }
}

/// Renders all nodes but the hubs, with one path for each kind of marker in each tile.
///
/// A browser repaints a whole path for every part of the screen that it touches, so a single path of a thousand dots would take
/// several frames.
fn marker_paths(scene: &Scene, positions: &Positions) -> Html {
    let diameter = (positions.spacing * 1.35).max(3.0);
    let columns = (WIDTH / TILE_SIZE) as usize + 1;
    let mut paths: BTreeMap<(usize, Marker), String> = BTreeMap::new();
    for node in scene.frame.nodes.iter().filter(|node| !positions.is_hub(node)) {
        let (marker, center) = (Marker::of(scene.meta, node), positions.center(node.id));
        let tile = (center.y / TILE_SIZE) as usize * columns + (center.x / TILE_SIZE) as usize;
        marker.push_shape(paths.entry((tile, marker)).or_default(), center, diameter);
    }
    html! {
        for ((tile, marker), data) in paths {
            <path
                key={format!("{tile} {marker:?}")}
                class={classes!("large-cluster-dots", marker.class())}
                d={data}
                stroke-width={px(marker.stroke_width(diameter))}
            />
        }
    }
}

/// Renders a server in the middle of its clients, with its name and headline.
fn hub(meta: &Meta, node: &NodeFrame, positions: &Positions) -> Html {
    let (Point { x, y }, spacing) = (positions.center(node.id), positions.spacing);
    html! {
        <g class={classes!("large-cluster-hub", Marker::of(meta, node).class())} font-size={px(spacing * 1.7)}>
            <circle cx={px(x)} cy={px(y)} r={px(spacing * 3.4)} />
            <text x={px(x)} y={px(y - 2.0)}>{ &node.name }</text>
            <text class="small" x={px(x)} y={px(y + spacing * 1.8)}>{ node.headline() }</text>
        </g>
    }
}

/// Renders a ring around the selected node, and its name.
fn selection_ring(scene: &Scene, id: NodeId, positions: &Positions) -> Html {
    let Point { x, y } = positions.center(id);
    html! {
        <g class="large-cluster-selected">
            <circle cx={px(x)} cy={px(y)} r={px(positions.spacing + 5.0)} />
            <text x={px(x)} y={px(y - positions.spacing - 10.0)}>{ scene.node_name(id) }</text>
        </g>
    }
}

/// Returns the position of a click in SVG units. The drawing is centred in its element and scaled to fit.
fn clicked_point(svg: &Element, event: &MouseEvent) -> Point {
    let bounds = svg.get_bounding_client_rect();
    let scale = (bounds.width() / WIDTH).min(bounds.height() / HEIGHT).max(0.01);
    let x = f64::from(event.client_x()) - bounds.left() - bounds.width() / 2.0;
    let y = f64::from(event.client_y()) - bounds.top() - bounds.height() / 2.0;
    Point::new(x / scale + WIDTH / 2.0, y / scale + HEIGHT / 2.0)
}

/// Returns whether a frame has too many nodes or clients for the stage.
pub fn is_needed(frame: &Frame) -> bool {
    /// More clients than this do not fit at the edge of the stage.
    const CLIENTS_MAX: usize = 24;
    let clients = frame.nodes.iter().filter(|node| node.kind == MemberKind::Client).count();
    frame.nodes.len() > LARGE_CLUSTER_NODES || clients > CLIENTS_MAX
}
