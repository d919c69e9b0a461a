//! Draws the layers of the topology.

use super::View;
use super::cuts::{draw_cut_stops, draw_cuts, draw_side_areas};
use super::link_stops::draw_link_stops;
use super::links::draw_links;
use super::markup::decoration;
use super::messages::{draw_flights, draw_lanes, draw_shafts};
use super::node::{draw_actor, draw_nodes, draw_timers};
use super::regions::draw_regions;
use super::step_arrow::StepArrow;
use super::unsimulated::draw_unsimulated;
use crate::Shape;

impl View<'_> {
    /// Draws the cluster as a list of layers, from back to front. The number and order of the layers are the same for every frame.
    pub fn layers(&self) -> Vec<Shape> {
        let Self { frame, drawing, .. } = *self;
        let dots_at =
            |now_us| drawing.dots.iter().map(move |dot| dot.shape().translate(dot.route.at(now_us)));
        let poses = &self.now_us.map_or(vec![], |now_us| drawing.poses(now_us, self.interaction.selected));
        let step_arrow = drawing
            .step_arrow
            .as_ref()
            .filter(|arrow| !self.interaction.is_passing || arrow.lost_at.is_some());
        vec![
            draw_side_areas(&drawing.fences),
            draw_regions(&drawing.geometry.regions),
            draw_actor(self),
            draw_links(self),
            draw_cuts(&drawing.fences, frame, &drawing.geometry),
            draw_unsimulated(self),
            draw_lanes(self),
            draw_shafts(self, poses),
            decoration("dots", self.now_us.into_iter().flat_map(dots_at)),
            decoration("step-arrow", step_arrow.map(StepArrow::line)),
            draw_nodes(self),
            draw_timers(self),
            draw_link_stops(self),
            draw_cut_stops(&drawing.fences, frame),
            draw_flights(self, poses),
            decoration("step-label", drawing.step_label.clone().filter(|_| !self.interaction.is_passing)),
        ]
    }
}
