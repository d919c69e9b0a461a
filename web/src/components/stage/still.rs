//! The stage as a picture that takes no input.

use super::cache::{DrawingCache, GeometryCache, fitting_zoom};
use super::figure::{draw_figure, view};
use super::input::Input;
use super::use_animation;
use crate::state::{Scene, use_settings};
use crate::ui::hooks::use_element_size;
use playground_engine::id::NodeId;
use playground_scene::topology::{Geometry, Placement, View, describe, describe_node};
use web_sys::Element;
use yew::prelude::*;

/// Properties of [`StillStage`].
#[derive(Properties, PartialEq)]
pub struct StillStageProps {
    /// The frame to draw.
    pub scene: Scene,
    /// The nodes that a finding concerns.
    pub marked: Vec<NodeId>,
}

/// The nodes, links and messages of any run. It shrinks to fit its parent, which must give it a size.
#[component]
pub fn StillStage(StillStageProps { scene, marked }: &StillStageProps) -> Html {
    let (root, placement) = (use_node_ref(), use_settings().placement);
    let size = use_element_size(&root);
    let geometries = use_mut_ref(GeometryCache::default);
    let drawings = use_mut_ref(DrawingCache::default);
    let mut input = Input::default();
    let drawing = size.zip(root.cast::<Element>()).map(|(size, root)| {
        let geometry =
            geometries.borrow_mut().geometry(&root, scene, placement, size, Some(fitting_zoom(&root, size)));
        drawings.borrow_mut().drawing(scene, geometry, &mut input)
    });
    use_animation(&root, scene, drawing.clone());
    let nodes =
        scene.frame.nodes.iter().map(|node| describe_node(scene.meta, node, &scene.frame.annotations));
    let label =
        std::iter::once(describe(scene.meta, &scene.frame)).chain(nodes).collect::<Vec<_>>().join(". ");
    html! {
        <div class="stage" role="img" aria-label={label}>
            <div class="stage-figure" ref={root} inert=true>
                if let Some(drawing) = &drawing {
                    { draw_figure(&View { marked, ..view(scene, drawing, &input) }, None, None) }
                }
            </div>
        </div>
    }
}

/// Properties of [`ScaledStage`].
#[derive(Properties, PartialEq)]
pub struct ScaledStageProps {
    /// The frame to draw. The run's nodes must stay the same.
    pub scene: Scene,
    /// The width and height for which the nodes are placed.
    pub size: (f64, f64),
}

/// The nodes, links and messages, laid out for a fixed size. It needs no measurement, so its first render has the picture.
#[component]
pub fn ScaledStage(ScaledStageProps { scene, size }: &ScaledStageProps) -> Html {
    let root = use_node_ref();
    let geometry =
        use_memo(*size, |&(w, h)| Geometry::of(&scene.frame, scene.topology_place, Placement::Ring, w, h));
    let mut input = Input::default();
    let drawing = use_mut_ref(DrawingCache::default).borrow_mut().drawing(scene, geometry, &mut input);
    use_animation(&root, scene, Some(drawing.clone()));
    html! { <div ref={root}>{ draw_figure(&view(scene, &drawing, &input), None, None) }</div> }
}
