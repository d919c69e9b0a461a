//! The curves that messages fly on.

use crate::geometry::{Point, Rect, clamp_or_low};
use crate::path::PathData;

/// The path of the messages on one directed link: a quadratic Bézier curve between the rims of two nodes.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Lane {
    /// The start point.
    pub from: Point,
    /// The control point of the curve.
    pub bend: Point,
    /// The end point.
    pub to: Point,
}

impl Lane {
    /// Creates a lane between two centres. It starts and ends at the rim distances, and its middle is `offset` pixels to the
    /// right of the straight line.
    pub(super) fn between(a: Point, a_rim: f64, b: Point, b_rim: f64, offset: f64) -> Self {
        Self::bent(a, a_rim, b, b_rim, 0.5, offset)
    }

    /// Like [`Lane::between`], with the bend at the fraction `part` of the line.
    pub(super) fn bent(a: Point, a_rim: f64, b: Point, b_rim: f64, part: f64, offset: f64) -> Self {
        let length = a.distance(b).max(1.0);
        let (right_x, right_y) = (-(b.y - a.y) / length, (b.x - a.x) / length);
        let middle = a.lerp(b, part);
        let bend = Point::new(middle.x + right_x * offset * 2.0, middle.y + right_y * offset * 2.0);
        // Where two discs nearly touch the rims would cross: meet in the middle instead, unless the lane curves around them.
        let room = if offset.abs() > length * 0.4 { f64::INFINITY } else { (length / 2.0 - 1.0).max(0.0) };
        Self {
            from: a.towards(a.angle_to(bend), a_rim.min(room)),
            bend,
            to: b.towards(b.angle_to(bend), b_rim.min(room)),
        }
    }

    /// Returns the lane shifted `by` pixels to its right.
    #[must_use]
    pub(super) fn aside(self, by: f64) -> Self {
        let length = self.from.distance(self.to).max(1.0);
        let (x, y) = (-(self.to.y - self.from.y) / length * by, (self.to.x - self.from.x) / length * by);
        let [from, bend, to] =
            [self.from, self.bend, self.to].map(|point| Point::new(point.x + x, point.y + y));
        Self { from, bend, to }
    }

    /// Returns the point at a fraction of the lane.
    pub fn at(&self, part: f64) -> Point {
        let left = 1.0 - part;
        let (a, b, c) = (left * left, 2.0 * left * part, part * part);
        Point::new(
            a * self.from.x + b * self.bend.x + c * self.to.x,
            a * self.from.y + b * self.bend.y + c * self.to.y,
        )
    }

    /// Returns the approximate length, in pixels.
    pub(super) fn length(&self) -> f64 {
        let middle = self.at(0.5);
        self.from.distance(middle) + middle.distance(self.to)
    }

    /// Returns the lane as SVG path data.
    pub(super) fn path(&self) -> String {
        let mut data = PathData::default();
        data.push('M', self.from).push('Q', self.bend).push(' ', self.to);
        data.0
    }

    /// Returns the least distance between the lane and a point.
    pub(super) fn clearance(&self, point: Point) -> f64 {
        (0..=SAMPLES)
            .map(|sample| self.at(f64::from(sample) / f64::from(SAMPLES)).distance(point))
            .fold(f64::INFINITY, f64::min)
    }

    /// Returns whether the lane keeps a margin from the edges of the stage.
    pub(super) fn is_inside(&self, w: f64, h: f64, margin: f64) -> bool {
        (0..=SAMPLES)
            .map(|sample| self.at(f64::from(sample) / f64::from(SAMPLES)))
            .all(|point| (margin..=w - margin).contains(&point.x) && (margin..=h - margin).contains(&point.y))
    }

    /// Flattens the lane if its middle is closer than `margin` to an edge of the stage.
    pub(super) fn stay_inside(&mut self, w: f64, h: f64, margin: f64) {
        let middle = self.at(0.5);
        // The middle moves half as far as the control point.
        self.bend.x += 2.0 * (clamp_or_low(middle.x, margin, w - margin) - middle.x);
        self.bend.y += 2.0 * (clamp_or_low(middle.y, margin, h - margin) - middle.y);
    }

    /// Returns whether the lane passes through a rectangle.
    pub fn meets(&self, area: &Rect) -> bool {
        (0..=SAMPLES).map(|sample| self.at(f64::from(sample) / f64::from(SAMPLES))).any(|point| {
            (area.x..area.x + area.w).contains(&point.x) && (area.y..area.y + area.h).contains(&point.y)
        })
    }

    /// Returns the fraction of the lane at which it first crosses a polyline.
    pub(super) fn crossing(&self, line: &[Point]) -> Option<f64> {
        (0..SAMPLES).find_map(|sample| {
            let part = |sample: u8| f64::from(sample) / f64::from(SAMPLES);
            let (a, b) = (self.at(part(sample)), self.at(part(sample + 1)));
            line.windows(2)
                .find_map(|piece| crossing(a, b, piece[0], piece[1]))
                .map(|fraction| part(sample) + fraction / f64::from(SAMPLES))
        })
    }
}

/// The number of straight segments that approximate a lane.
const SAMPLES: u8 = 16;

/// Returns where the segment from `a` to `b` crosses that from `c` to `d`, as a fraction of the first.
pub(super) fn crossing(a: Point, b: Point, c: Point, d: Point) -> Option<f64> {
    let (rx, ry) = (b.x - a.x, b.y - a.y);
    let (sx, sy) = (d.x - c.x, d.y - c.y);
    let cross = rx * sy - ry * sx;
    if cross.abs() < 1e-9 {
        return None;
    }
    let along = ((c.x - a.x) * sy - (c.y - a.y) * sx) / cross;
    let across = ((c.x - a.x) * ry - (c.y - a.y) * rx) / cross;
    ((0.0..=1.0).contains(&along) && (0.0..=1.0).contains(&across)).then_some(along)
}

/// Returns the SVG path data of a ring's sector. The angles are in radians, clockwise from the top.
pub(super) fn sector(inner: f64, outer: f64, from: f64, to: f64) -> String {
    let up = |angle: f64, radius: f64| Point::default().towards(angle - std::f64::consts::FRAC_PI_2, radius);
    let to_from = to - from;
    let (a, b, c, d) = (up(from, outer), up(to, outer), up(to, inner), up(from, inner));
    let bow = |data: &mut PathData, radius: f64, sweep: &str, to: Point| {
        let large = if to_from > std::f64::consts::PI { " 0 1 " } else { " 0 0 " };
        data.push('A', Point::new(radius, radius)).push_str(large).push_str(sweep).push(' ', to);
    };
    let mut data = PathData::default();
    data.push('M', a);
    bow(&mut data, outer, "1", b);
    data.push('L', c);
    bow(&mut data, inner, "0", d);
    data.push_str("Z");
    data.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_directions_of_a_link_bend_apart() {
        let (a, b) = (Point::new(0.0, 0.0), Point::new(200.0, 0.0));
        let forth = Lane::between(a, 50.0, b, 50.0, 12.0).at(0.5);
        let back = Lane::between(b, 50.0, a, 50.0, 12.0).at(0.5);
        assert!(forth.y > 8.0 && back.y < -8.0, "{forth:?} {back:?}");
    }

    #[test]
    fn a_lane_starts_and_ends_on_the_rims() {
        let (a, b) = (Point::new(0.0, 0.0), Point::new(200.0, 100.0));
        let lane = Lane::between(a, 50.0, b, 40.0, 12.0);
        assert!((lane.at(0.0).distance(a) - 50.0).abs() < 1e-9);
        assert!((lane.at(1.0).distance(b) - 40.0).abs() < 1e-9);
    }

    #[test]
    fn crossing_returns_where_a_lane_meets_a_fence() {
        let lane = Lane::between(Point::new(0.0, 0.0), 20.0, Point::new(200.0, 0.0), 20.0, 0.0);
        let fence = [Point::new(100.0, -50.0), Point::new(100.0, 50.0)];
        assert!((lane.crossing(&fence).unwrap() - 0.5).abs() < 0.01);
        assert_eq!(lane.crossing(&[Point::new(300.0, -50.0), Point::new(300.0, 50.0)]), None);
    }
}
