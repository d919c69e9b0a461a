//! Draws the layers of the topology.

use super::Drawing;
use super::cuts::{draw_fence_stops, draw_fences, draw_grounds};
use super::link_stops::draw_link_stops;
use super::links::draw_links;
use super::messages::{draw_flights, draw_lanes, draw_shafts};
use super::node::{draw_actor, draw_nodes, draw_timer};
use super::step_arrow::StepArrow;
use crate::{Shape, Subject};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::{Annotations, Frame};

/// Everything that the shapes of one frame depend on.
#[derive(Clone, Copy)]
pub struct View<'a> {
    /// The protocol's description.
    pub meta: &'a Meta,
    /// The frame.
    pub frame: &'a Frame,
    /// The frame's layout.
    pub drawing: &'a Drawing,
    /// The texts and counters to show on the frame's nodes and messages.
    pub annotations: &'a Annotations,
    /// The nodes that a finding concerns.
    pub marked: &'a [NodeId],
    /// The simulated time in microseconds; `None` leaves messages and timers for the page to place.
    pub now_us: Option<f64>,
    /// What the user is doing.
    pub interaction: Interaction,
}

/// The state of the page that changes the drawing. The default is a paused page with nothing selected.
#[derive(Debug, Clone, Copy, Default)]
pub struct Interaction {
    /// What is selected.
    pub selected: Option<Subject>,
    /// The node at which Tab stops.
    pub tab_stop: NodeId,
    /// Whether playback passes this step without narrating it. The step's node and delivered message are then not highlighted.
    pub is_passing: bool,
}

impl View<'_> {
    /// Returns the layers, from back to front. Their number and order never change.
    pub fn layers(&self) -> Vec<Shape> {
        let Self { meta, frame, drawing, .. } = *self;
        let dots_at =
            |now_us| drawing.dots.iter().map(move |dot| dot.shape(meta).translate(dot.route.at(now_us)));
        let poses = &self.now_us.map_or(vec![], |now_us| drawing.poses(now_us, self.interaction.selected));
        let step_arrow = drawing
            .step_arrow
            .as_ref()
            .filter(|arrow| !self.interaction.is_passing || arrow.lost_at.is_some());
        vec![
            draw_grounds(&drawing.fences, &drawing.geometry),
            draw_actor(self),
            draw_links(self),
            draw_fences(&drawing.fences, frame),
            draw_lanes(self),
            draw_shafts(self, poses),
            decoration("dots", self.now_us.into_iter().flat_map(dots_at)),
            decoration("step-arrow", step_arrow.map(StepArrow::line)),
            draw_nodes(self),
            draw_timer(self),
            draw_link_stops(self),
            draw_fence_stops(&drawing.fences, frame),
            draw_flights(self, poses),
            decoration("step-label", drawing.step_label.clone().filter(|_| !self.interaction.is_passing)),
        ]
    }

    pub(super) fn is_selected(&self, subject: Subject) -> bool {
        self.interaction.selected == Some(subject)
    }

    pub(super) fn node_name(&self, id: NodeId) -> &str {
        self.frame.nodes.get(id.index()).map_or("?", |node| &node.name)
    }
}

/// Returns a group that screen readers skip.
pub(crate) fn decoration(class: &'static str, shapes: impl IntoIterator<Item = Shape>) -> Shape {
    Shape::group(shapes).class(class).attribute("aria-hidden", "true")
}

/// Makes a shape a toggle button with an accessible name.
pub(crate) fn button(shape: Shape, label: String, is_tab_stop: bool, is_pressed: bool) -> Shape {
    shape
        .attribute("role", "button")
        .attribute("tabindex", if is_tab_stop { "0" } else { "-1" })
        .attribute("aria-label", label)
        .attribute("aria-pressed", if is_pressed { "true" } else { "false" })
}

/// Returns a group that shows a subject.
pub(crate) fn subject_group(subject: Subject, shapes: impl IntoIterator<Item = Shape>) -> Shape {
    Shape::group(shapes).attribute("data-lit", subject.attribute())
}
