//! The topology: the nodes, their links and the messages in flight.
//!
//! A [`Geometry`] places the nodes, and a [`Drawing`] adds what one frame needs. A [`View`] turns both into shapes. [`still`] draws
//! them at one time. The page draws them once for each step, and moves them with [`Drawing::poses`] and [`TimerBar::width`].
//!
//! A shape without paint is a target for the pointer or the focus, which only the page uses.
//!
//! Terms:
//! - The *stage* is the area of the drawing, without the legend.
//! - A *card* is the box that represents a node. A *lane* is the path of the messages from one card to another.
//! - A *flight* is a message drawn as an arrow. If there are too many messages, a message is *folded*: drawn as a dot.
//! - A *fence* is the line between two *sides* of a network partition. In the style sheets, `tick` is the cross on a cut link.

mod bundles;
mod card;
mod cut_gesture;
mod cut_guide;
mod cuts;
mod drawing;
mod fill;
mod findings;
mod label_placement;
mod labels;
pub mod large_cluster;
mod layers;
mod layout;
pub mod legend;
mod link_stops;
mod links;
mod markup;
mod message_look;
mod messages;
mod motion;
mod node;
mod regions;
mod routes;
mod step_arrow;
mod still;
pub mod symbols;
mod unsimulated;
mod view;

pub use cut_gesture::{Stroke, draw_cut_preview};
pub use cut_guide::draw_guide;
pub use cuts::{fence, heal_command};
pub use drawing::{Dot, Drawing};
pub use findings::concerned_nodes;
pub use labels::{describe, describe_node};
pub use layout::fences::Fences;
pub use layout::geometry::Geometry;
pub use layout::roster::{Roster, Spot};
pub use motion::Pose;
pub use node::TimerBar;
pub use routes::{Attention, Route, unfolded};
pub use still::{Still, still, without_legend};
pub use view::{Interaction, View};

// The parts that the topology of a recording shares.
pub(crate) use card::Card;
pub(crate) use cuts::{cut_link, draw_side_areas};
pub(crate) use fill::Fill;
pub(crate) use label_placement::{HEAD, head_area, label_place};
pub(crate) use layout::card_size::CardSize;
pub(crate) use layout::sides::Sides;
pub(crate) use markup::{decoration, subject_group};
pub(crate) use step_arrow::StepArrow;

use crate::geometry::Point;

/// How the nodes are placed on the stage.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Placement {
    /// Places the nodes as the protocol declares, which is in a ring unless it asks for another arrangement.
    #[default]
    Ring,
    /// Side by side.
    Line,
}

/// The font of the legend, and of labels such as “partition”.
pub const FONT: crate::Font = crate::Font::new(13.0);

pub(crate) const ORIGIN: Point = Point::new(0.0, 0.0);
