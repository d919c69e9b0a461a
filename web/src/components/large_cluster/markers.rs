//! The markers that show the state of each node in a large cluster. They differ in shape as well as in colour.

use crate::components::stage::fill::Fill;
use playground_core::protocol::{Activity, Meta};
use playground_core::view::{NodeFrame, Rank, Status};
use playground_scene::geometry::Point;
use playground_scene::path::px;
use std::fmt::Write;
use yew::prelude::*;

/// The stroke width of a ring or a cross, in SVG units.
const OUTLINE_WIDTH: f64 = 2.5;

/// How a node is drawn. Later variants are drawn over earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Marker {
    Plain,
    Leading,
    /// Has a value that spreads.
    Reached,
    /// Has that value, but no longer passes it on. Drawn as a ring.
    Spent,
    Paused,
    Crashed,
    Waiting,
    /// Drawn as a ring.
    BackingOff,
    /// Drawn as a cross.
    GaveUp,
}

impl Marker {
    /// Returns the marker for a node's status and role.
    pub(super) fn of(meta: &Meta, node: &NodeFrame) -> Self {
        let activity = meta.activities.iter().find(|(role, _)| *role == node.view.role);
        match (node.status, activity, node.view.rank) {
            (Status::Crashed, ..) => Self::Crashed,
            (Status::Paused, ..) => Self::Paused,
            (Status::Up, Some((_, Activity::Waits)), _) => Self::Waiting,
            (Status::Up, Some((_, Activity::BacksOff)), _) => Self::BackingOff,
            (Status::Up, Some((_, Activity::GaveUp)), _) => Self::GaveUp,
            (Status::Up, None, rank) => match Fill::of(meta, node) {
                Some(Fill::Reached) => Self::Reached,
                Some(Fill::Spent) => Self::Spent,
                None if rank == Rank::Plain => Self::Plain,
                None => Self::Leading,
            },
        }
    }

    /// Returns the class that gives the marker its colour; `None` for the default colour.
    pub(super) fn class(self) -> Option<&'static str> {
        match self {
            Self::Plain => None,
            Self::Leading => Some("is-leading"),
            Self::Reached => Some(Fill::Reached.class()),
            Self::Spent => Some(Fill::Spent.class()),
            Self::Paused => Some("is-paused"),
            Self::Crashed => Some("is-crashed"),
            Self::Waiting => Some("is-waiting"),
            Self::BackingOff => Some("is-away"),
            Self::GaveUp => Some("is-lost"),
        }
    }

    /// Returns the stroke width of the marker's path. A dot is all stroke, so its width is its diameter.
    pub(super) fn stroke_width(self, diameter: f64) -> f64 {
        if matches!(self, Self::Spent | Self::BackingOff | Self::GaveUp) { OUTLINE_WIDTH } else { diameter }
    }

    /// Appends the marker's shape to path data.
    pub(super) fn push_shape(self, path: &mut String, center: Point, diameter: f64) {
        let (x, y) = rounded(center);
        let radius = ((diameter * 0.4) as i32).max(2);
        let size = 2 * radius;
        let (left, top) = (x - radius, y - radius);
        match self {
            Self::Spent | Self::BackingOff => {
                let arc = format!("a{radius} {radius} 0 1 0");
                path.push_str(&format!("M{left} {y} {arc} {size} 0 {arc} -{size} 0 "));
            }
            Self::GaveUp => {
                path.push_str(&format!("M{left} {top} l{size} {size} m0 -{size} l-{size} {size} "))
            }
            _ => push_dot(path, center),
        }
    }

    /// Returns a small picture of the marker, for the legend.
    pub(super) fn sample(self) -> Html {
        let mut path = String::new();
        self.push_shape(&mut path, Point::new(8.0, 8.0), 14.0);
        html! {
            <svg class="large-cluster-sample" viewBox="0 0 16 16" aria-hidden="true">
                <path class={classes!("large-cluster-dots", self.class())} d={path} stroke-width={px(self.stroke_width(12.0))} />
            </svg>
        }
    }
}

/// Appends a dot to path data: a line of zero length, of which only the round caps are drawn.
pub(super) fn push_dot(path: &mut String, center: Point) {
    let (x, y) = rounded(center);
    write!(path, "M{x} {y}h0").expect("writing to a string succeeds");
}

/// Rounds to whole units, which are faster to format and to parse for thousands of dots in each frame.
fn rounded(point: Point) -> (i32, i32) {
    (point.x.round() as i32, point.y.round() as i32)
}
