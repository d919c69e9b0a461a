//! The stage: the drawing of the nodes, their links and the messages in flight.
//!
//! [`Stage`] fills its parent, which must give it a size. It paints the shapes of [`playground_scene::topology`] once for each
//! step, and skips those that are unchanged. Between steps the [`Painter`](crate::playback::Painter) moves them by setting attributes.

mod animation;
mod cache;
mod figure;
mod focus;
mod input;
mod legend;
mod still;
mod toolbar_position;

pub(super) use animation::children;
pub use focus::{focus_next_link, focus_node, focus_toolbar, focused_subject};
pub use input::selection_of;
pub use playground_scene::topology::heal_command;
pub use still::{ScaledStage, StillStage};

use super::narration::Announcer;
use crate::playback::PaintGuard;
use crate::state::{Placement, Scene, use_layout, use_run};
use crate::ui::hooks::{use_element_size_with, use_is_settled, use_latest};
use animation::Animation;
use cache::{DrawingCache, GeometryCache, fitting_zoom};
use figure::{draw_figure, view};
use input::{Input, Shown};
use legend::Legend;
use playground_engine::id::NodeId;
use playground_scene::topology::{Drawing, View, concerned_nodes, draw_guide};
use std::cell::RefCell;
use std::rc::Rc;
use toolbar_position::{MeasuredToolbar, ToolbarPosition};
use web_sys::Element;
use yew::prelude::*;

/// Properties of [`Stage`].
#[derive(Properties, PartialEq)]
pub struct StageProps {
    /// The frame and the selection.
    pub scene: Scene,
    /// How the nodes are placed.
    pub placement: Placement,
    /// The magnification on a slide, where the stage has no legend. Elsewhere the theme's font size sets the magnification.
    #[prop_or_default]
    pub slide_zoom: Option<f64>,
    /// Whether the stage is part of an embedded figure, where it has no legend and shrinks to fit.
    #[prop_or_default]
    pub is_compact: bool,
}

/// The drawing of the run, with its legend.
#[component]
pub fn Stage(StageProps { scene, placement, slide_zoom, is_compact }: &StageProps) -> Html {
    let root = use_node_ref();
    let (run, layout) = (use_run(), use_layout());
    let size = use_element_size_with(&root, (run.id, layout, scene.topology_place));
    let is_measured = use_is_settled((scene.meta.slug, run.scenario.map(|scenario| scenario.id)));
    let input = use_mut_ref(Input::default);
    let geometries = use_mut_ref(GeometryCache::default);
    let drawings = use_mut_ref(DrawingCache::default);
    let legend = use_mut_ref(Legend::default);
    let marked = use_concerned_nodes(scene);

    let drawing = size.zip(root.cast::<Element>()).map(|(size, root)| {
        let fitted = is_compact.then(|| fitting_zoom(&root, size));
        let geometry =
            geometries.borrow_mut().geometry(&root, scene, *placement, size, slide_zoom.or(fitted));
        drawings.borrow_mut().drawing(scene, geometry, &mut input.borrow_mut())
    });
    use_input_listeners(
        &root,
        &input,
        drawing.clone().map(|drawing| Shown { scene: scene.clone(), drawing }),
    );
    use_animation(&root, scene, drawing.clone());
    use_focus_recovery(&root, &input);

    let view =
        drawing.as_ref().map(|drawing| View { marked: &marked, ..view(scene, drawing, &input.borrow()) });
    let guide =
        scene.suggested_cut.as_ref().zip(view).map(|(cut, view)| draw_guide(cut, &view.drawing.geometry));
    let legend = if slide_zoom.is_some() || *is_compact {
        Html::default()
    } else {
        legend.borrow_mut().draw(scene, view.as_ref())
    };
    html! {
        <div class="stage">
            <div class={classes!("stage-figure", (!is_measured).then_some("is-unmeasured"))} ref={root}>
                if let Some(view) = &view {
                    { draw_figure(view, guide, input.borrow().stroke.as_ref()) }
                }
            </div>
            { legend }
            <Announcer scene={scene.clone()} />
        </div>
    }
}

/// Returns the nodes that the run's latest finding concerns; none if the scene shows another run, or in a tour, which reports no findings.
#[hook]
pub(super) fn use_concerned_nodes(scene: &Scene) -> Vec<NodeId> {
    let run = use_run();
    if run.tour.is_none() && Rc::ptr_eq(&run.frame, &scene.frame) {
        concerned_nodes(&run.findings, &run.frame)
    } else {
        vec![]
    }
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
            .map(|(root, drawing)| animate(&root, &scene, drawing, &mut measured.borrow_mut()));
        move || drop(guard)
    });
}

fn animate(
    root: &Element,
    scene: &Scene,
    drawing: Rc<Drawing>,
    measured: &mut Option<MeasuredToolbar>,
) -> PaintGuard {
    let toolbar = ToolbarPosition::find(root, scene, &drawing, measured);
    let animation = Animation::collect(root, scene, drawing, toolbar);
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
