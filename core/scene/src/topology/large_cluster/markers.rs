//! The markers that show the state of each node in a large cluster. They differ in shape as well as in colour.

use crate::geometry::Point;
use crate::topology::fill::Fill;
use crate::{Color, Shape};
use playground_engine::protocol::{Activity, Meta};
use playground_engine::view::{NodeFrame, Rank, Status};
use std::fmt::Write;

/// The greatest stroke width of a ring or a cross, in pixels.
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
    /// A crashed node, drawn as a cross.
    Crashed,
    Waiting,
    /// Drawn as a ring.
    BackingOff,
    /// A client that has given up, drawn as a dash.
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
                _ if rank == Rank::Plain => Self::Plain,
                _ => Self::Leading,
            },
        }
    }

    /// Paints a path of markers. A dot is all stroke. While a value spreads, the nodes that it has not reached recede.
    pub(super) fn paint(self, data: String, diameter: f64, is_spreading: bool) -> Shape {
        let (color, opacity) = match self {
            Self::Plain => (if is_spreading { Color::Hairline } else { Color::Edge }, 1.0),
            Self::Leading => (Color::Ink, 1.0),
            Self::Reached | Self::Spent => (Color::ToneA, 1.0),
            Self::Paused => (Color::Ink3, 0.5),
            Self::Crashed => (Color::Ink2, 1.0),
            Self::Waiting | Self::BackingOff => (Color::Ink, 1.0),
            Self::GaveUp => (Color::ToneB, 1.0),
        };
        let is_outline = matches!(self, Self::Spent | Self::BackingOff | Self::Crashed | Self::GaveUp);
        let width = if is_outline { OUTLINE_WIDTH.min(diameter / 4.0) } else { diameter };
        Shape::path(data).stroke(color, width).round_caps().opacity(opacity).class("large-cluster-dots")
    }

    /// Appends the marker's shape to path data.
    pub(super) fn push_shape(self, path: &mut String, center: Point, diameter: f64) {
        let radius = ((diameter * 0.4) as i32).max(2);
        let size = 2 * radius;
        push_move(path, center);
        match self {
            Self::Spent | Self::BackingOff => {
                let arc = format!("a{radius} {radius} 0 1 0");
                path.push_str(&format!("m-{radius} 0{arc} {size} 0{arc} -{size} 0"));
            }
            Self::GaveUp => path.push_str(&format!("m-{radius} 0h{size}")),
            Self::Crashed => {
                path.push_str(&format!("m-{radius} -{radius}l{size} {size}m0 -{size}l-{size} {size}"))
            }
            _ => path.push_str(DOT),
        }
    }

    /// Returns the marker around the origin, for the legend.
    pub(super) fn sample(self, is_spreading: bool) -> Shape {
        let mut data = String::new();
        self.push_shape(&mut data, Point::default(), 14.0);
        self.paint(data, 12.0, is_spreading)
    }
}

/// The path data of a dot: a line of zero length, of which only the round caps are drawn.
pub(super) const DOT: &str = "h0";

/// Appends a move to a point on the stage, rounded to half a pixel. Integers are much faster to format than floats.
pub(super) fn push_move(path: &mut String, to: Point) {
    for (before, value) in [('M', to.x), (' ', to.y)] {
        let halves = (value * 2.0 + 0.5) as u32;
        path.push(before);
        write!(path, "{}", halves / 2).expect("writing to a string succeeds");
        if halves % 2 == 1 {
            path.push_str(".5");
        }
    }
}
