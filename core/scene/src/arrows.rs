//! Message arrows, and the placement of labels between them.

use crate::geometry::{Point, Rect};
use crate::path::PathData;
use std::f64::consts::FRAC_PI_2;

/// Where along an arrow its label is tried, in order of preference.
const LABEL_FRACTIONS: [f64; 9] = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82, 0.1, 0.9];
/// An arrow within this multiple of an event's clearance almost touches the event.
const NEAR_MISS: f64 = 1.35;
/// The costs of an arrow's shape. A wide bend can cross another lane, so it is worth avoiding a hit, but not one near miss.
const HIT_COST: usize = 8;
const WIDE_BEND_COST: usize = 3;
const NEAR_MISS_COST: usize = 2;

/// An arrow: a straight line, or a quadratic curve.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Arrow {
    /// The arrow's start.
    pub from: Point,
    /// The arrow's tip.
    pub to: Point,
    /// The control point, if it is curved.
    control: Option<Point>,
}

impl Arrow {
    /// Creates an arrow whose middle lies `bend` pixels beside the straight line. It stops `gap` pixels short of `to`.
    pub fn new(from: Point, to: Point, bend: f64, gap: f64) -> Self {
        let control =
            (bend != 0.0).then(|| from.lerp(to, 0.5).towards(from.angle_to(to) - FRAC_PI_2, 2.0 * bend));
        Self { from, to: to.towards(to.angle_to(control.unwrap_or(from)), gap), control }
    }

    /// Creates a straight arrow.
    pub const fn straight(from: Point, to: Point) -> Self {
        Self { from, to, control: None }
    }

    /// Creates an arrow to the right that bends around events if it can. One through an event would seem to be relayed there.
    pub fn avoiding(from: Point, to: Point, gap: f64, events: &[Point], clearance: f64) -> Self {
        let passed =
            || events.iter().filter(|at| (from.x..=to.x).contains(&at.x) && ![from, to].contains(at));
        let cost = |bend: f64, arrow: &Self| {
            let points = arrow.points();
            let cost_of = |at: &Point| match at.distance_to_polyline(&points) / clearance {
                ..1.0 => HIT_COST,
                ..NEAR_MISS => NEAR_MISS_COST,
                _ => 0,
            };
            passed().map(cost_of).sum::<usize>() + if bend.abs() > 1.0 { WIDE_BEND_COST } else { 0 }
        };
        let straight = Self::new(from, to, 0.0, gap);
        if cost(0.0, &straight) == 0 {
            return straight;
        }
        let bends = [0.0, -0.4, 0.4, -0.8, 0.8, -1.6, 1.6, -2.4, 2.4];
        let arrows = bends.map(|bend| (bend, Self::new(from, to, bend * clearance, gap)));
        // No part of an arrow may point back in time.
        let forward = arrows
            .into_iter()
            .filter(|(_, it)| it.control.is_none_or(|control| (from.x..to.x).contains(&control.x)));
        forward.min_by_key(|(bend, arrow)| cost(*bend, arrow)).map_or(straight, |(_, arrow)| arrow)
    }

    /// Returns the part between two fractions of the way.
    #[must_use]
    pub fn part(&self, start: f64, end: f64) -> Self {
        let control = self.control.map(|it| self.from.lerp(it, start).lerp(it.lerp(self.to, start), end));
        Self { from: self.at(start), to: self.at(end), control }
    }

    /// Returns the part between two x coordinates of an arrow that does not point left.
    pub fn between(&self, left: f64, right: f64) -> Option<Self> {
        // A binary search for the fraction of the way.
        let fraction = |x: f64| {
            (1..24).fold(0.0, |found, bit| {
                let next = found + 1.0 / f64::from(1 << bit);
                if self.at(next).x <= x { next } else { found }
            })
        };
        (self.from.x <= right && self.to.x >= left).then(|| {
            self.part(
                if self.from.x < left { fraction(left) } else { 0.0 },
                if self.to.x > right { fraction(right) } else { 1.0 },
            )
        })
    }

    /// Returns the point at a fraction of the way.
    pub fn at(&self, fraction: f64) -> Point {
        match self.control {
            Some(control) => {
                self.from.lerp(control, fraction).lerp(control.lerp(self.to, fraction), fraction)
            }
            None => self.from.lerp(self.to, fraction),
        }
    }

    /// Returns the arrow's direction at `fraction` of the way from its start to its end, in radians.
    pub fn direction(&self, fraction: f64) -> f64 {
        self.at(fraction - 0.01).angle_to(self.at(fraction + 0.01))
    }

    /// Returns the approximate length of the arrow's curve, in pixels.
    pub fn length(&self) -> f64 {
        self.from.distance(self.at(0.5)) + self.at(0.5).distance(self.to)
    }

    /// Returns a polyline that follows the arrow.
    pub fn points(&self) -> Vec<Point> {
        let pieces = if self.control.is_some() { 8 } else { 1 };
        (0..=pieces).map(|piece| self.at(f64::from(piece) / f64::from(pieces))).collect()
    }

    /// Returns the path data of the shaft.
    pub fn shaft(&self) -> String {
        let mut path = PathData::default();
        path.push('M', self.from);
        match self.control {
            Some(control) => path.push('Q', control).push(' ', self.to),
            None => path.push('L', self.to),
        };
        path.0
    }

    /// Returns the path data of a shaft that zigzags up to the head.
    pub fn zigzag(&self) -> String {
        let (corners, normal) =
            ((self.from.distance(self.to) / 3.5).max(5.0) as usize, self.from.angle_to(self.to) - FRAC_PI_2);
        let aside =
            |corner: usize| if (1..corners - 1).contains(&corner) { [2.4, -2.4][corner % 2] } else { 0.0 };
        let points = (0..=corners)
            .map(|corner| self.at(corner as f64 / corners as f64).towards(normal, aside(corner)));
        PathData::polyline(&points.collect::<Vec<_>>()).0
    }

    /// Returns the path data of an open head that is `size` pixels long.
    pub fn head(&self, size: f64) -> String {
        let back = self.to.angle_to(self.control.unwrap_or(self.from));
        PathData::polyline(&[self.to.towards(back - 0.4, size), self.to, self.to.towards(back + 0.4, size)]).0
    }

    /// Returns the path data of a cross at the tip, which marks a lost message.
    pub fn cross(&self) -> String {
        let mut path = PathData::default();
        path.push('M', Point::new(self.to.x - 4.0, self.to.y - 4.0)).push_str("l8 8m0-8l-8 8");
        path.0
    }

    /// Returns places for a label of this size on either side of the arrow, the best first.
    pub fn label_places(&self, width: f64, height: f64) -> Vec<Rect> {
        let places = LABEL_FRACTIONS.into_iter().flat_map(|fraction| {
            let normal = self.at(fraction - 0.02).angle_to(self.at(fraction + 0.02)) - FRAC_PI_2;
            let distance = (normal.cos().abs() * width + normal.sin().abs() * height) / 2.0 + 2.0;
            [distance, -distance]
                .map(|distance| Rect::around(self.at(fraction).towards(normal, distance), width, height))
        });
        places.collect()
    }
}

/// The lines and labels of a drawing, among which further labels look for room.
#[derive(Debug)]
pub struct Labels {
    bounds: Rect,
    lines: Vec<[Point; 2]>,
    taken: Vec<Rect>,
    /// How often a line crosses a label that has been placed.
    pub crossings: usize,
}

impl Labels {
    /// Creates an empty drawing whose labels must stay within `bounds`.
    pub const fn new(bounds: Rect) -> Self {
        Self { bounds, lines: vec![], taken: vec![], crossings: 0 }
    }

    /// Adds a polyline that labels should avoid.
    pub fn avoid_line(&mut self, points: &[Point]) {
        self.lines.extend(points.windows(2).map(|ends| [ends[0], ends[1]]));
    }

    /// Adds an area that labels must not cover.
    pub fn avoid(&mut self, area: Rect) {
        self.taken.push(area);
    }

    /// Takes the first place that touches nothing.
    pub fn place_clear(&mut self, places: &[Rect]) -> Option<Rect> {
        let (_, place) = self.vacant(places).find(|(crossings, _)| *crossings == 0)?;
        self.taken.push(place);
        Some(place)
    }

    /// Takes the place that the fewest lines cross, of those that cover no label. Such a label needs a background.
    pub fn place_best(&mut self, places: &[Rect]) -> Option<Rect> {
        let (crossings, place) = self.vacant(places).min_by_key(|(crossings, _)| *crossings)?;
        self.taken.push(place);
        self.crossings += crossings;
        Some(place)
    }

    /// Returns the places within the bounds that cover no label, each with the number of lines that cross it.
    fn vacant(&self, places: &[Rect]) -> impl Iterator<Item = (usize, Rect)> {
        // A large drawing has thousands of lines and labels, and only a few are near these places.
        let near =
            places.iter().copied().reduce(|all, place| all.union(&place)).unwrap_or(self.bounds).grown(1.0);
        let is_near = |[a, b]: &&[Point; 2]| a.x.max(b.x) >= near.x && a.x.min(b.x) <= near.right();
        let lines = Vec::from_iter(self.lines.iter().filter(is_near));
        let taken = Vec::from_iter(self.taken.iter().filter(|taken| taken.overlaps(&near)));
        let is_vacant = move |place: &&Rect| {
            let moved = Rect { x: place.x - self.bounds.x, y: place.y - self.bounds.y, ..**place };
            moved.is_inside(self.bounds.w, self.bounds.h) && !taken.iter().any(|taken| taken.overlaps(place))
        };
        let crossings = move |place: &Rect| lines.iter().filter(|line| crosses(***line, place)).count();
        places.iter().filter(is_vacant).map(move |place| (crossings(place), *place))
    }
}

/// Returns places for a label over and under a circle, the best first.
pub fn places_around(
    center: Point,
    radius: f64,
    (width, height): (f64, f64),
    prefers_above: bool,
) -> Vec<Rect> {
    let dy = (radius + height / 2.0 + 1.0) * if prefers_above { -1.0 } else { 1.0 };
    let shifts = [0.0, -0.25, 0.25, -0.5, 0.5].into_iter().map(|share| share * width);
    shifts
        .flat_map(|dx| {
            [dy, -dy].map(|dy| Rect::around(Point::new(center.x + dx, center.y + dy), width, height))
        })
        .collect()
}

/// Returns whether a line segment passes through a rectangle.
fn crosses([a, b]: [Point; 2], area: &Rect) -> bool {
    // The segment is clipped to the rectangle's range on each axis in turn.
    let (mut enters, mut leaves) = (0.0_f64, 1.0_f64);
    for (start, delta, low, size) in [(a.x, b.x - a.x, area.x, area.w), (a.y, b.y - a.y, area.y, area.h)] {
        if delta.abs() < 1e-9 {
            if start < low || start > low + size {
                return false;
            }
        } else {
            let (one, other) = ((low - start) / delta, (low + size - start) / delta);
            (enters, leaves) = (enters.max(one.min(other)), leaves.min(one.max(other)));
        }
    }
    enters <= leaves
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_arrow_bends_only_around_an_event_in_its_way() {
        let past = |y| {
            Arrow::avoiding(Point::new(0.0, 0.0), Point::new(100.0, 0.0), 0.0, &[Point::new(50.0, y)], 5.0)
                .shaft()
        };
        assert_eq!([0.0, 6.0, 7.0].map(past), ["M0 0Q50 16 100 0", "M0 0Q50 -4 100 0", "M0 0L100 0"]);
    }

    #[test]
    fn an_arrow_is_cut_at_both_edges() {
        let arrow = |bend| Arrow::new(Point::new(0.0, 0.0), Point::new(100.0, 0.0), bend, 0.0);
        assert_eq!(arrow(0.0).between(20.0, 60.0).unwrap().shaft(), "M20 0L60 0");
        assert_eq!(arrow(10.0).between(50.0, 200.0).unwrap().shaft(), "M50 -10Q75 -10 100 0");
        assert_eq!(arrow(0.0).between(101.0, 200.0), None);
    }

    #[test]
    fn a_label_avoids_lines_and_other_labels() {
        let mut labels = Labels::new(Rect { x: 0.0, y: 0.0, w: 100.0, h: 100.0 });
        labels.avoid_line(&[Point::new(0.0, 0.0), Point::new(100.0, 100.0)]);
        let places =
            [Point::new(50.0, 50.0), Point::new(80.0, 20.0)].map(|center| Rect::around(center, 20.0, 10.0));
        assert_eq!(labels.place_clear(&places), Some(places[1]));
        assert_eq!(labels.place_clear(&places), None);
        assert_eq!(labels.place_best(&places), Some(places[0]));
        assert_eq!(labels.place_best(&places), None);
    }
}
