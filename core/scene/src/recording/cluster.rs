//! Positions the nodes. Services and clients stand outside their area, because no partition separates them from a node.

use super::Places;
use super::offered::Offered;
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::topology::{Geometry, Sides};
use std::f64::consts::{FRAC_PI_2, PI, TAU};

/// The size of the box of a service or of the clients.
const BOX_SIZE: (f64, f64) = (66.0, 34.0);
/// The room for those boxes: right of the ring on a wide stage, and else under it.
const COLUMN_WIDTH: f64 = 130.0;
const ROW_HEIGHT: f64 = 56.0;
const NODE_RADIUS_MAX: f64 = 42.0;
/// The gap between an arrow and what it joins or passes.
const GAP: f64 = 5.0;
/// The bends that an arrow tries, as fractions of its length. The first keeps the two directions of a link apart.
const BENDS: [f64; 6] = [0.03, -0.07, 0.1, -0.14, 0.17, -0.22];

/// The positions of all places.
pub(super) struct Cluster {
    /// The nodes, in the area that a partition divides.
    pub nodes: Geometry,
    /// The bounds of each place.
    pub areas: Vec<Rect>,
    pub stage: Rect,
    is_ring: bool,
}

impl Cluster {
    pub(super) fn new(places: &Places, sides: &Sides, width: f64, height: f64) -> Self {
        let is_wide = width > height * 1.25;
        let (w, h) = if is_wide { (width - COLUMN_WIDTH, height) } else { (width, height - ROW_HEIGHT) };
        let (count, center) = (places.node_count as f64, Point::new(w / 2.0, h / 2.0));
        let outer = (w.min(h) * 0.47 - GAP).max(20.0);
        // Of two nodes, neither hides the other from the clients.
        let first_angle = if places.node_count == 2 && !is_wide { PI } else { -FRAC_PI_2 };
        let (positions, radius) = match &places.offered {
            // The links need room between the discs, unless the names would then not fit.
            Some(Offered { positions, spacing }) => {
                (positions.clone(), (outer * spacing * 0.4).min(13.0_f64.max(outer / 12.0)))
            }
            None => (ring(sides, first_angle), (outer * 2.5 / (count + 2.5)).min(outer / 5.5)),
        };
        let radius = radius.clamp(2.0, NODE_RADIUS_MAX);
        let reach = if places.node_count == 1 { 0.0 } else { outer - radius };
        let stretch = (w / h.max(1.0)).clamp(1.0, 1.3);
        let centers: Vec<Point> = positions
            .iter()
            .map(|offset| Point::new(center.x + offset.x * reach * stretch, center.y + offset.y * reach))
            .collect();
        let mut areas: Vec<Rect> =
            centers.iter().map(|at| Rect::around(*at, 2.0 * radius, 2.0 * radius)).collect();
        let boxes = places.names.len() - places.node_count;
        areas.extend((0..boxes).map(|index| {
            let share = (index as f64 + 0.5) / boxes as f64;
            let at = if is_wide {
                Point::new(w + COLUMN_WIDTH / 2.0, h * share)
            } else {
                Point::new(w * share, h + ROW_HEIGHT / 2.0)
            };
            Rect::around(at, BOX_SIZE.0, BOX_SIZE.1)
        }));
        Self {
            nodes: Geometry::of_discs(&centers, radius, w, h),
            areas,
            is_ring: places.offered.is_none(),
            stage: Rect { x: 0.0, y: 0.0, w: width, h: height },
        }
    }

    /// Returns the way between two places. It bends around others if it can, or it would seem to be relayed there.
    pub(super) fn arrow(&self, from: usize, to: usize) -> Arrow {
        let [start, end] = [from, to].map(|place| self.areas[place].center());
        if from == to {
            let inwards = start.angle_to(self.nodes.center);
            return Arrow::new(self.edge(from, inwards - 0.5), self.edge(from, inwards + 0.5), 30.0, 0.0);
        }
        let (length, angle) = (start.distance(end), start.angle_to(end));
        let bent = |bend: f64| {
            let turn = (4.0 * bend).atan();
            let (start, end) = (self.edge(from, angle - turn), self.edge(to, angle + PI + turn));
            Arrow::new(start, end, bend * start.distance(end), 0.0)
        };
        if self.is_ring && from.max(to) < self.nodes.spots.len() && length < self.areas[from].w + 40.0 {
            // Close neighbours have no room between them, so the arrow swings towards the centre.
            let side = (angle - start.angle_to(self.nodes.center)).sin().signum();
            return bent(side * if from < to { 0.5 } else { 0.8 });
        }
        let is_clear = |arrow: &Arrow| {
            let points = arrow.points();
            points.iter().all(|point| Rect::around(*point, GAP, GAP).is_inside(self.stage.w, self.stage.h))
                && self
                    .areas
                    .iter()
                    .enumerate()
                    .filter(|(place, _)| ![from, to].contains(place))
                    .all(|(_, area)| area.center().distance_to_polyline(&points) > area.w / 2.0 + GAP)
        };
        BENDS.into_iter().map(bent).find(is_clear).unwrap_or_else(|| bent(BENDS[0]))
    }

    /// Returns the point just outside a place in a direction.
    fn edge(&self, place: usize, angle: f64) -> Point {
        let area = self.areas[place];
        let across = if place < self.nodes.spots.len() {
            area.w
        } else {
            (area.w / angle.cos().abs()).min(area.h / angle.sin().abs())
        };
        area.center().towards(angle, across / 2.0 + GAP)
    }
}

/// Returns each node's position on the unit circle. The nodes of one side stand together, so that the side is one area.
fn ring(sides: &Sides, first_angle: f64) -> Vec<Point> {
    let nodes = 0..sides.of.len();
    let rank = |node: usize| {
        nodes.clone().filter(|other| (sides.of[*other], *other) < (sides.of[node], node)).count()
    };
    nodes
        .clone()
        .map(|node| Point::default().towards(first_angle + TAU * rank(node) as f64 / nodes.len() as f64, 1.0))
        .collect()
}
