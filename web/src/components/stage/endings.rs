//! Shows briefly how messages end: the receiver pulses, or a cross marks where one was lost.
//!
//! A message that the user delivered early is shown flying the rest of its path.

use super::layout::fences::Fences;
use super::layout::geometry::Geometry;
use super::messages::{capsule_box, kind_code};
use super::routes::{Ending, Route, endings, routes};
use super::shapes::{path, text};
use crate::components::symbols::{capsule_half_width, message_class};
use crate::state::Scene;
use playground_core::view::Frame;
use playground_scene::geometry::Point;
use playground_scene::path::{px, translate};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

/// Finds the messages that ended, by comparing each frame with the one before.
///
/// During playback the style sheet fades an ending within 600 ms. While paused, those of the current step stay.
#[derive(Default)]
pub(super) struct EndingTracker {
    /// The current frame.
    shown: Option<RoutedFrame>,
    /// The frame that was shown before it.
    before: Option<RoutedFrame>,
    geometry: Option<Rc<Geometry>>,
    /// The endings shown now.
    pub endings: Vec<Ending>,
}

/// A frame and the routes of its messages.
type RoutedFrame = (Rc<Frame>, Rc<Vec<Route>>);

/// How many steps an ending stays in the DOM.
const STEPS_KEPT: u64 = 40;
/// The most endings that are kept.
const ENDINGS_MAX: usize = 60;

impl EndingTracker {
    /// Records what ended since the last frame. If the nodes have moved, the latest endings are recomputed and older ones dropped.
    pub(super) fn update(
        &mut self,
        frame: &Rc<Frame>,
        playing: bool,
        geometry: &Rc<Geometry>,
        routes: &Rc<Vec<Route>>,
    ) {
        let is_new = self.shown.as_ref().is_none_or(|(shown, _)| !Rc::ptr_eq(shown, frame));
        let shown = self.shown.replace((frame.clone(), routes.clone()));
        if is_new {
            let is_kept = |ending: &Ending| {
                playing && ending.step <= frame.step && ending.step + STEPS_KEPT > frame.step
            };
            self.endings.retain(is_kept);
            self.before = shown;
        }
        let old = self.geometry.replace(geometry.clone());
        let has_moved = old.is_some_and(|old| !Rc::ptr_eq(&old, geometry));
        if has_moved {
            self.endings.clear();
        }
        if !is_new && !has_moved {
            return;
        }
        if let Some((before, old_routes)) = &mut self.before {
            if has_moved {
                *old_routes = Rc::new(routes_of(before, geometry));
            }
            self.endings.extend(endings(before, old_routes, frame));
        }
        let surplus = self.endings.len().saturating_sub(ENDINGS_MAX);
        self.endings.drain(..surplus);
    }
}

/// Computes the routes of a frame's messages.
fn routes_of(frame: &Frame, geometry: &Geometry) -> Vec<Route> {
    routes(frame, geometry, &Fences::of(frame, geometry), &vec![false; frame.flights.len()]).0
}

/// Draws the pulses, the crosses and the early deliveries.
pub(super) fn draw_endings(scene: &Scene, geometry: &Geometry, endings: &[Ending]) -> Html {
    let mut parts = Vec::new();
    for ending in endings {
        let Some(spot) = geometry.spot(ending.node) else { continue };
        let key = ending.id.0;
        parts.push(match (ending.died, ending.left) {
            (Some(at), _) => lost(key, at, ending.step == scene.frame.step),
            (None, Some(_)) if !scene.reduced_motion && !scene.playing => early_delivery(scene, ending),
            (None, _) => html! {
                <circle {key} class="landed" r={px(spot.reach + 1.0)} transform={translate(spot.center)} />
            },
        });
    }
    let class = classes!("endings", scene.playing.then_some("is-playing"));
    html! { <g {class} aria-hidden="true">{ for parts }</g> }
}

fn lost(key: u64, at: Point, is_now: bool) -> Html {
    const CROSS: &str = "M-7-7L7 7M7-7L-7 7";
    let place = translate(at);
    let class = if is_now { "lost is-now" } else { "lost" };
    html! {
        <g {key} {class} transform={place}>{ path("lost-ground", CROSS) }{ path("lost-cross", CROSS) }</g>
    }
}

/// Draws a capsule at its receiver. [`start_early_deliveries`] makes it fly there.
fn early_delivery(scene: &Scene, ending: &Ending) -> Html {
    let code = kind_code(scene, ending.kind);
    html! {
        <g key={ending.id.0} class="late-place" transform={translate(ending.lane.to)}>
            <g class={classes!("late", message_class(scene.meta, ending.kind))}>
                { capsule_box("body", capsule_half_width(code), 0.0) }
                { text("", Point::new(0.0, 4.5), None, code) }
            </g>
        </g>
    }
}

/// Sets the start and the middle of each early delivery's path as CSS variables. The style sheet animates them.
pub(super) fn start_early_deliveries(root: &Element, endings: &[Ending]) {
    let mut early = endings.iter().filter(|ending| ending.died.is_none() && ending.left.is_some());
    let Ok(list) = root.query_selector_all(".late") else { return };
    for index in 0..list.length() {
        let element = list.item(index).and_then(|node| node.dyn_into::<SvgElement>().ok());
        let (Some(element), Some(ending)) = (element, early.next()) else { break };
        let begun = ending.left.unwrap_or(1.0);
        for (part, names) in [(begun, ["--x0", "--y0"]), ((begun + 1.0) / 2.0, ["--x1", "--y1"])] {
            let at = ending.lane.at(part);
            let away = [at.x - ending.lane.to.x, at.y - ending.lane.to.y];
            for (name, pixels) in names.into_iter().zip(away) {
                let _ = element.style().set_property(name, &(px(pixels) + "px"));
            }
        }
    }
}
