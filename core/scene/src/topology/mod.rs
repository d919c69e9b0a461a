//! The topology: the nodes, their links and the messages in flight.
//!
//! A [`Geometry`] places the nodes, and a [`Drawing`] adds what one frame needs. A [`View`] turns both into shapes. [`still`] draws
//! them at one time. The page draws them once for each step, and moves them with [`Drawing::poses`] and [`TimerArc::at`].
//!
//! A shape without paint is a target for the pointer or the focus, which only the page uses.
//!
//! Terms, which the style sheets use too:
//! - The *stage* is the area of the drawing, without the legend.
//! - A *capsule* is a message drawn with its code. Where there is no room it is *folded* to a dot.
//! - A *fence* is the line between the *sides* of a network partition, and a *ground* is the shaded area of one side.
//! - A *tick* marks a single cut link.
//! - A node's *block* is the box beside it that holds its role and its log.

mod bundles;
mod curve;
mod cut_gesture;
mod cut_guide;
mod cuts;
mod disc;
mod drawing;
mod endings;
mod fill;
mod findings;
mod labels;
pub mod large_cluster;
mod layout;
pub mod legend;
mod link_stops;
mod links;
mod log;
mod messages;
mod motion;
mod node;
mod quorum_ring;
mod role_label;
mod routes;
mod still;
pub mod symbols;
mod timer_arc;
mod view;

pub use curve::Lane;
pub use cut_gesture::{Stroke, draw_cut_preview};
pub use cut_guide::draw_guide;
pub use cuts::heal_command;
pub use drawing::{Dot, Drawing};
pub use endings::EndingTracker;
pub use findings::concerned_nodes;
pub use labels::{describe, describe_node};
pub use layout::fences::Fences;
pub use layout::geometry::{Geometry, Roster, Spot};
pub use motion::Pose;
pub use node::draw_halos;
pub use quorum_ring::unanswered_word;
pub use routes::{Attention, Ending, Route, unfolded};
pub use still::{Still, still};
pub use timer_arc::TimerArc;
pub use view::{Interaction, View};

// The parts that the topology of a recording shares.
pub(crate) use cuts::{clipped, draw_grounds, fence, tick};
pub(crate) use disc::hatching;
pub(crate) use fill::Fill;
pub(crate) use layout::sides::Sides;
pub(crate) use node::pause_icon;
pub(crate) use view::{button, decoration, subject_group};

use crate::geometry::Point;

/// How the nodes are placed on the stage.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Placement {
    /// Around a ring.
    #[default]
    Ring,
    /// Side by side.
    Line,
}

/// The font of labels, message codes and the legend.
pub const FONT: crate::Font = crate::Font::new(13.0);

pub(crate) const ORIGIN: Point = Point::new(0.0, 0.0);
