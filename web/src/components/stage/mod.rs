//! The stage: the drawing of the nodes, their links and the messages in flight.
//!
//! [`Stage`] fills its parent, which must give it a size. It renders once for each step, with plain functions in place of
//! components, because a step can have hundreds of shapes. Between steps the [`Painter`](crate::playback::Painter) moves them
//! by setting attributes.
//!
//! Terms, which the style sheets use too:
//! - A *capsule* is a message drawn with its code. Where there is no room it is *folded* to a dot.
//! - A *fence* is the line between the *sides* of a network partition, and a *ground* is the shaded area of one side.
//! - A *tick* marks a single cut link.
//! - A node's *block* is the box beside it that holds its role and its log.

mod animation;
mod bundles;
mod cache;
mod curve;
mod cut_gesture;
mod cut_guide;
mod cuts;
mod endings;
mod figure;
pub mod fill;
mod focus;
mod input;
mod labels;
mod layout;
mod legend;
mod link_stops;
mod links;
mod log;
mod messages;
mod node;
mod quorum_ring;
mod routes;
mod shapes;
mod still;
mod timer_arc;
mod toolbar_position;

pub use cuts::heal_command;
pub use focus::{focus_next_link, focus_node, focused_subject};
pub use input::selection_of;
pub use still::StillStage;

use super::narration::Announcer;
use crate::playback::PaintGuard;
use crate::state::{Placement, Scene};
use crate::ui::dom;
use crate::ui::hooks::{use_element_size, use_latest};
use animation::Animation;
use cache::{Drawing, DrawingCache, GeometryCache};
use figure::draw_figure;
use input::{Input, Shown};
use legend::Legend;
use std::cell::RefCell;
use std::rc::Rc;
use toolbar_position::{MeasuredToolbar, ToolbarPosition};
use web_sys::Element;
use yew::prelude::*;

/// The id of the element in the margin that receives the legend.
const LEGEND_ID: &str = "legend";

/// Properties of [`Stage`].
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The frame and the selection.
    pub scene: Scene,
    /// How the nodes are placed.
    pub placement: Placement,
    /// Whether the legend goes into the margin's `#legend` element, and not under the drawing.
    pub has_margin: bool,
}

/// The drawing of the run, with its legend.
#[component]
pub fn Stage(StageProps { scene, placement, has_margin }: &StageProps) -> Html {
    let root = use_node_ref();
    let size = use_element_size(&root);
    let input = use_mut_ref(Input::default);
    let geometries = use_mut_ref(GeometryCache::default);
    let drawings = use_mut_ref(DrawingCache::default);
    let legend = use_mut_ref(Legend::default);
    let legend_host = use_legend_host(*has_margin);

    let drawing = size.zip(root.cast::<Element>()).map(|(size, root)| {
        let geometry = geometries.borrow_mut().geometry(&root, &scene.frame, *placement, size);
        drawings.borrow_mut().drawing(scene, geometry, &mut input.borrow_mut())
    });
    use_input_listeners(
        &root,
        &input,
        drawing.clone().map(|drawing| Shown { scene: scene.clone(), drawing }),
    );
    use_animation(&root, scene, drawing.clone());
    use_focus_recovery(&root, &input);

    let legend = legend.borrow_mut().draw(scene, drawing.as_deref(), *has_margin);
    html! {
        <div class="stage">
            <div class="stage-figure" ref={root}>
                if let Some(drawing) = &drawing {
                    { draw_figure(scene, drawing, &input.borrow()) }
                }
            </div>
            if !has_margin {
                { legend }
            } else if let Some(host) = legend_host {
                { create_portal(legend, host) }
            }
            <Announcer scene={scene.clone()} />
        </div>
    }
}

/// Returns the margin's element for the legend. A later sibling renders it, so it can only be looked up after a render.
#[hook]
fn use_legend_host(has_margin: bool) -> Option<Element> {
    let host = use_state_eq(|| None);
    let set_host = host.setter();
    use_effect(move || set_host.set(has_margin.then(|| dom::by_id(LEGEND_ID)).flatten()));
    (*host).clone()
}

/// Handles pointer, focus and key events on the drawing, and renders again when they change how it looks.
#[hook]
fn use_input_listeners(root: &NodeRef, input: &Rc<RefCell<Input>>, shown: Option<Shown>) {
    let (input, shown, rerender) = (input.clone(), use_latest(shown), use_force_update());
    use_effect_with(root.clone(), move |root| {
        let on_change = Callback::from(move |()| rerender.force_update());
        let listeners = root.cast::<Element>().map(|root| input::listen(&root, &input, &shown, &on_change));
        move || drop(listeners)
    });
}

/// After each render, hands the moving elements to the painter.
#[hook]
fn use_animation(root: &NodeRef, scene: &Scene, drawing: Option<Rc<Drawing>>) {
    let measured = use_mut_ref(|| None);
    let (root, scene) = (root.clone(), scene.clone());
    use_effect(move || {
        let guard = root
            .cast::<Element>()
            .zip(drawing)
            .map(|(root, drawing)| animate(&root, &scene, &drawing, &mut measured.borrow_mut()));
        move || drop(guard)
    });
}

fn animate(
    root: &Element,
    scene: &Scene,
    drawing: &Drawing,
    measured: &mut Option<MeasuredToolbar>,
) -> PaintGuard {
    endings::start_early_deliveries(root, &drawing.endings);
    let toolbar = ToolbarPosition::find(root, scene, &drawing.geometry, &drawing.routes, measured);
    let traffic = (&drawing.routes[..], &drawing.bundles[..]);
    let animation = Animation::collect(root, scene, &drawing.geometry, traffic, &drawing.unfolded, toolbar);
    animation.paint(scene.displayed_time_us());
    scene.painter.register(move |now_us| animation.paint(now_us))
}

/// After each render, moves the focus to a related element if the focused one was removed.
#[hook]
fn use_focus_recovery(root: &NodeRef, input: &Rc<RefCell<Input>>) {
    let (root, input) = (root.clone(), input.clone());
    use_effect(move || {
        // The borrow must end here, because moving the focus runs the listeners at once.
        let target = input.borrow_mut().take_focus_target();
        if let Some((root, target)) = root.cast::<Element>().zip(target) {
            focus::focus_subject(&root, target);
        }
    });
}
