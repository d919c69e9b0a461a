//! The large-cluster view, which replaces the stage when there are too many nodes to read one by one.

mod legend;

pub use playground_scene::topology::large_cluster::is_needed;

use super::stage::{children, use_concerned_nodes};
use crate::state::{LayoutAction, Scene, Selection};
use crate::ui::hooks::use_element_size;
use crate::ui::{dom, paint};
use legend::legend;
use playground_scene::geometry::Point;
use playground_scene::path::px;
use playground_scene::topology::large_cluster::{Cluster, Flights, Positions};
use web_sys::Element;
use yew::prelude::*;

/// The size of the drawing until its element is measured, in pixels.
const INITIAL_SIZE: (f64, f64) = (1_000.0, 600.0);

/// Properties of [`LargeCluster`].
#[derive(Properties, PartialEq)]
pub struct LargeClusterProps {
    /// The frame and the selection to draw.
    pub scene: Scene,
    /// The magnification.
    #[prop_or(1.0)]
    pub zoom: f64,
}

/// The nodes and messages of a large cluster, with a legend. A click selects the nearest node.
#[component]
pub fn LargeCluster(LargeClusterProps { scene, zoom }: &LargeClusterProps) -> Html {
    let (frame, meta) = (&scene.frame, scene.meta);
    let root = use_node_ref();
    let zoom = *zoom;
    let measured = use_element_size(&root).unwrap_or(INITIAL_SIZE);
    let size @ (width, height) = (measured.0 / zoom, measured.1 / zoom);
    let positions = use_memo((meta.slug, frame.nodes.len(), frame.cuts.clone(), size), |_| {
        Positions::of(frame, width, height)
    });
    let marked = use_concerned_nodes(scene);
    let cluster = Cluster { meta, frame, positions: &positions, marked: &marked };
    use_flights(&root, scene, Flights::of(&cluster));
    let onclick = {
        let (root, positions) = (root.clone(), positions.clone());
        scene.dispatcher.reform(move |event: MouseEvent| {
            let at = root.cast::<Element>().map(|root| dom::pointer_position(&root, &event));
            let node = at.and_then(|at| positions.node_near(Point::new(at.x / zoom, at.y / zoom)));
            LayoutAction::Select(node.map_or(Selection::Nothing, Selection::Node))
        })
    };
    let selected = if let Selection::Node(id) = scene.selection { Some(id) } else { None };
    let actor = if scene.playing { None } else { cluster.actor(scene.tells_step, width) };
    let counts = cluster.role_counts();
    let roles: Vec<&str> = counts.iter().map(|count| count.label.as_str()).collect();
    html! {
        <div class="stage large-cluster">
            <div class="stage-figure" ref={root}>
                <svg
                    class="stage-svg"
                    translate="no"
                    viewBox={format!("0 0 {} {}", px(width), px(height))}
                    stroke-linejoin="round"
                    role="img"
                    aria-label={format!("{}: {}", meta.title, roles.join(", "))}
                    {onclick}
                >
                    { for cluster.layers(selected, None).into_iter().chain(actor).map(paint::memoised) }
                </svg>
            </div>
            { legend(scene, &counts) }
        </div>
    }
}

/// Moves the messages until the next render.
#[hook]
fn use_flights(root: &NodeRef, scene: &Scene, flights: Flights) {
    let (root, scene) = (root.clone(), scene.clone());
    use_effect(move || {
        let group =
            root.cast::<Element>().and_then(|root| root.query_selector(".large-cluster-flights").ok()?);
        let paths: Vec<Element> = children(group).collect();
        let paint = move |now_us| {
            for (path, data) in paths.iter().zip(flights.at(now_us)) {
                let _ = path.set_attribute("d", &data);
            }
        };
        paint(scene.displayed_time_us());
        let guard = scene.painter.register(paint);
        move || drop(guard)
    });
}
