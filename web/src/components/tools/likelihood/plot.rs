//! The geometry of a curve: its shapes, and the sampled point under the pointer.

use playground_analysis::search::{Curve, Jump, Point};
use playground_scene::geometry::Point as Position;
use playground_scene::path::PathData;

/// The least width of a jump's highlight, in pixels.
const JUMP_WIDTH_MIN: f64 = 14.0;
/// Within this distance of a dot, the pointer means the dot even inside the jump, in pixels.
const DOT_REACH: f64 = 10.0;

/// Maps steps and shares to positions.
#[derive(Debug, Clone, Copy)]
pub(super) struct Scale {
    /// The position of step 0 with a share of 0.
    pub(super) origin: Position,
    /// The distance between two steps, in pixels.
    pub(super) step_width: f64,
    /// The height of a share of 1, in pixels.
    pub(super) height: f64,
}

impl Scale {
    /// Returns the position of a share, from 0 to 1, at a step.
    pub(super) fn at(&self, step: u64, share: f64) -> Position {
        Position::new(self.origin.x + self.step_width * step as f64, self.origin.y - self.height * share)
    }

    /// Returns the position of a point's dot.
    pub(super) fn dot(&self, point: &Point) -> Position {
        self.at(point.step, point.share())
    }

    /// Returns the path through a curve's dots.
    pub(super) fn line(&self, curve: &Curve) -> String {
        PathData::polyline(&curve.points.iter().map(|point| self.dot(point)).collect::<Vec<_>>()).0
    }

    /// Returns the outline of the area between a lower and an upper share at each point.
    pub(super) fn area(&self, curve: &Curve, bounds: impl Fn(&Point) -> (f64, f64)) -> String {
        let upper = curve.points.iter().map(|point| self.at(point.step, bounds(point).1));
        let lower = curve.points.iter().rev().map(|point| self.at(point.step, bounds(point).0));
        PathData::polyline(&upper.chain(lower).collect::<Vec<_>>()).0
    }

    /// Returns the left and the right edge of a jump's highlight.
    pub(super) fn jump_edges(&self, jump: &Jump) -> (f64, f64) {
        let (left, right) = (self.dot(&jump.before).x, self.dot(&jump.after).x);
        let padding = (JUMP_WIDTH_MIN - (right - left)).max(0.0) / 2.0;
        (left - padding, right + padding)
    }

    /// Returns the point of `curve` nearest to `pointer`. Pointing at the curve's sharp rise (its `Jump`),
    /// or at that rise's label above the plot, selects the point just after the rise.
    pub(super) fn point_at(&self, curve: &Curve, pointer: Position) -> Option<Point> {
        let nearest = |distance: &dyn Fn(Position) -> f64| {
            let distances = curve.points.iter().map(|point| (distance(self.dot(point)), *point));
            distances.min_by(|one, other| one.0.total_cmp(&other.0))
        };
        let dot = nearest(&|dot| dot.distance(pointer)).filter(|(distance, _)| *distance <= DOT_REACH);
        let jump = curve.jump.filter(|jump| {
            let (left, right) = self.jump_edges(jump);
            (left..=right).contains(&pointer.x) || pointer.y < self.at(0, 1.0).y - DOT_REACH
        });
        dot.map(|(_, point)| point)
            .or(jump.map(|jump| jump.after))
            .or_else(|| Some(nearest(&|dot| (dot.x - pointer.x).abs())?.1))
    }
}
