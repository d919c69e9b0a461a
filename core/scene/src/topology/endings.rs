//! Shows briefly how messages end: the receiver pulses, or a cross marks where one was lost.
//!
//! A message that the user delivered early is shown flying the rest of its path.

use super::View;
use super::layout::fences::Fences;
use super::layout::geometry::Geometry;
use super::routes::{Ending, Route, endings, routes};
use super::symbols::{MessageLook, capsule_box};
use super::view::decoration;
use crate::{Color, Shape};
use playground_core::view::Frame;
use std::rc::Rc;

/// Finds the messages that ended, by comparing each frame with the one before.
///
/// During playback the style sheet fades an ending within 600 ms. While paused, those of the current step stay.
#[derive(Default)]
pub struct EndingTracker {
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
    pub fn update(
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
pub(super) fn routes_of(frame: &Frame, geometry: &Geometry) -> Vec<Route> {
    routes(frame, geometry, &Fences::of(frame, geometry), &vec![false; frame.flights.len()]).0
}

/// Draws the crosses. The pulses and the early deliveries are transparent, except while the page animates them.
pub(super) fn draw_endings(view: &View<'_>) -> Shape {
    let interaction = view.interaction;
    let shapes = view.endings.iter().filter_map(|ending| {
        let spot = view.drawing.geometry.spot(ending.node)?;
        let shape = match (ending.died, ending.left) {
            (Some(at), _) => {
                let cross = Shape::path("M-7-7L7 7M7-7L-7 7");
                Shape::group([cross.clone().stroke(Color::Page, 6.0), cross.stroke(Color::Ink, 2.5)])
                    .translate(at)
                    .class("lost")
            }
            (None, Some(_)) if !interaction.reduced_motion && !interaction.playing => {
                let look = MessageLook::of(view.meta, ending.kind);
                let capsule = Shape::group([look.paint(capsule_box(look.half_width(), 0.0)), look.text()]);
                Shape::group([capsule.opacity(0.0).class("late")]).translate(ending.lane.to)
            }
            (None, _) => Shape::circle(spot.center, spot.reach + 1.0)
                .stroke(Color::Ink, 1.0)
                .opacity(0.0)
                .class("landed"),
        };
        Some(shape.key(ending.id.0))
    });
    decoration(if interaction.playing { "endings is-playing" } else { "endings" }, shapes)
}
