//! Positions the nodes. Services and clients stand outside their area, because no partition separates them from a node.

use super::Places;
use super::offered::Offered;
use crate::arrows::Arrow;
use crate::geometry::Point;
use crate::topology::{CardSize, Geometry, Sides, Spot};
use playground_engine::id::NodeId;
use playground_engine::view::MemberKind;
use std::f64::consts::{FRAC_PI_2, PI, TAU};

/// The size of the box of a service or of the clients.
const BOX_SIZE: (f64, f64) = (66.0, 34.0);
/// The room for those boxes: right of the ring on a wide stage, and else under it.
const COLUMN_WIDTH: f64 = 130.0;
const ROW_HEIGHT: f64 = 56.0;
const NODE_RADIUS_MAX: f64 = 42.0;
/// The margin around the nodes, in pixels.
const MARGIN: f64 = 8.0;

/// The positions of all places.
pub(super) struct Cluster {
    /// The nodes, in the area that a partition divides.
    pub nodes: Geometry,
    /// The positions of all endpoints: nodes, services and clients.
    pub places: Geometry,
}

impl Cluster {
    pub(super) fn new(places: &Places, sides: &Sides, width: f64, height: f64) -> Self {
        let is_wide = width > height * 1.25;
        let (w, h) = if is_wide { (width - COLUMN_WIDTH, height) } else { (width, height - ROW_HEIGHT) };
        let (count, center) = (places.node_count as f64, Point::new(w / 2.0, h / 2.0));
        let outer = (w.min(h) * 0.47 - MARGIN).max(20.0);
        // Of two nodes, neither hides the other from the clients.
        let first_angle = if places.node_count == 2 && !is_wide { PI } else { -FRAC_PI_2 };
        let (positions, radius) = match &places.offered {
            // The links need room between the cards, unless the names would then not fit.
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
        let size = CardSize::filling(radius * if radius < 11.0 { 1.6 } else { 2.1 }, radius * 1.4);
        let mut spots: Vec<Spot> =
            centers.into_iter().map(|center| Spot { center, kind: MemberKind::Server, size }).collect();
        let nodes = Geometry::of_spots(spots.clone(), w, h);
        let boxes = places.names.len() - places.node_count;
        spots.extend((0..boxes).map(|index| {
            let share = (index as f64 + 0.5) / boxes as f64;
            let at = if is_wide {
                Point::new(w + COLUMN_WIDTH / 2.0, h * share)
            } else {
                Point::new(w * share, h + ROW_HEIGHT / 2.0)
            };
            Spot { center: at, kind: MemberKind::Client, size: CardSize::filling(BOX_SIZE.0, BOX_SIZE.1) }
        }));
        Self { nodes, places: Geometry::of_spots(spots, width, height) }
    }

    /// Returns the path of a message between two endpoints, given as indices into `places`.
    pub(super) fn arrow(&self, from: usize, to: usize) -> Arrow {
        self.places.lane(NodeId::at(from), NodeId::at(to))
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
