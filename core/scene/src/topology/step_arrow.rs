//! The message that the current step delivered or lost. It is thicker than a control message in flight, and always has its label.

use super::label_placement::{SampledPath, head_area, inside, label_place, nearest_free};
use super::message_look::{DATA_HEAD, DATA_WIDTH};
use super::routes::PITCH;
use super::symbols::{MessageLabel, arrowhead, cross};
use super::{Fences, Geometry, Spot};
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::{Color, Shape};
use playground_engine::view::{Frame, Status, StepMessage};

/// The length of the arrowhead, in pixels.
const HEAD: f64 = 20.0;

pub(crate) struct StepArrow {
    lane: Arrow,
    pub(super) path: SampledPath,
    /// The fraction of the path at which the message was lost; `None` if the message was delivered.
    pub lost_at: Option<f64>,
    label: MessageLabel,
    label_at: Point,
    is_forged: bool,
    pub(super) is_data: bool,
}

impl StepArrow {
    /// Lays out the message that the current step delivered or lost. Adds the areas of the arrow's ends and label to `taken`.
    pub(super) fn new(
        color: Color,
        frame: &Frame,
        message: &StepMessage,
        geometry: &Geometry,
        fences: &Fences,
        taken: &mut Vec<Rect>,
    ) -> Self {
        let StepMessage { from, to, is_forged, .. } = *message;
        // Bend the arrow aside, so that it does not hide later messages on the same link.
        let followers =
            frame.flights.iter().filter(|flight| (flight.from, flight.to) == (from, to)).take(2).count();
        let lane = geometry.lane_beside(from, to, followers as f64 * PITCH);
        let lost_at = message.is_lost.then(|| match frame.nodes[to.index()].status {
            _ if fences.is_cut(from, to) => fences.stop(from, to, &lane),
            Status::Crashed => 0.92,
            _ => 0.6,
        });
        let text = [if is_forged { "lie: " } else { "" }, &message.label].concat();
        Self {
            is_forged,
            is_data: message.look.is_some_and(|look| look.is_data),
            ..Self::along(lane, lost_at, &text, color, geometry, taken)
        }
    }

    /// Lays out a message's arrow along `lane`. Adds the areas of the arrow's ends and label to `taken`.
    pub(crate) fn along(
        lane: Arrow,
        lost_at: Option<f64>,
        text: &str,
        color: Color,
        geometry: &Geometry,
        taken: &mut Vec<Rect>,
    ) -> Self {
        let text = [if lost_at.is_some() { "lost: " } else { "" }, text].concat();
        let label = MessageLabel::new(&text, color, geometry.text_size(), true);
        let mut arrow = Self {
            lane,
            path: SampledPath::of(&lane),
            lost_at,
            label,
            label_at: Point::default(),
            is_forged: false,
            is_data: false,
        };
        // Both ends stay visible, or a short arrow would vanish under its label.
        taken.extend([head_area(lane.at(arrow.end())).grown(4.0), head_area(lane.from)]);
        let area = arrow.label.area(lane.at(arrow.end() / 2.0));
        let is_free = |area: &Rect| geometry.has_room(area, taken);
        let is_in_sight = |free: &Rect| {
            let mut cards = geometry.spots.iter().map(Spot::card);
            is_free(free)
                && !cards.any(|card| card.is_crossed_by(nearest_point(&lane, free.center()), free.center()))
        };
        arrow.label_at = label_place(area, &lane, arrow.end() / 2.0, &is_free)
            .or_else(|| nearest_free(area, geometry, &is_in_sight))
            .or_else(|| nearest_free(area, geometry, &is_free))
            .unwrap_or(inside(area, area.center(), geometry));
        taken.push(arrow.label.area(arrow.label_at));
        arrow
    }

    /// Returns the position of the arrowhead's centre, or of the cross for a lost message, as a fraction of the message's path.
    fn end(&self) -> f64 {
        self.lost_at.unwrap_or((1.0 - HEAD / 2.0 / self.lane.length().max(1.0)).max(0.5))
    }

    /// Draws the arrow, without the label.
    pub(crate) fn line(&self) -> Shape {
        let (color, covered) = (self.label.color, self.lane.part(0.0, self.end()));
        let shaft = Shape::path(if self.is_forged { covered.zigzag() } else { covered.shaft() });
        let end = match self.lost_at {
            Some(_) => cross().class("lost"),
            None => arrowhead(if self.is_data { DATA_HEAD } else { HEAD }, color)
                .rotate(self.lane.direction(self.end()).to_degrees()),
        };
        let width = if self.is_data { DATA_WIDTH } else { 5.0 };
        Shape::group([
            Shape::path(self.lane.shaft()).stroke(color, 2.0).dashes(&[2.0, 5.0]),
            Shape::line(nearest_point(&self.lane, self.label_at), self.label_at).stroke(color, 1.0),
            shaft.stroke(color, if self.is_forged { 3.5 } else { width }),
            end.translate(covered.to),
        ])
    }

    pub(crate) fn label(&self) -> Shape {
        self.label.shape().translate(self.label_at)
    }
}

/// Returns the point of `lane` at which the leader line to a label at `label` begins.
fn nearest_point(lane: &Arrow, label: Point) -> Point {
    lane.points()
        .into_iter()
        .min_by(|a, b| a.distance(label).total_cmp(&b.distance(label)))
        .unwrap_or(lane.from)
}
