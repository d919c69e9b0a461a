//! Divides the stage among the sides of a partition. Each point belongs to the side of the nearest *site*: a Voronoi diagram.

use super::roster::Spot;
use crate::geometry::Point;
use std::f64::consts::TAU;

/// The number of angles to try when searching for a straight line that separates the two sides of a partition.
const DIRECTIONS: u8 = 72;

/// A Voronoi diagram that divides the drawing among the sides of a network partition.
/// Holds `(Voronoi site, side index)` pairs, and is empty if there is no partition.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct Regions(Vec<(Point, usize)>);

/// A vertex of a Voronoi cell, and the partition side of the neighbouring cell along the edge to the next vertex (`None` at the border).
pub(super) type Corner = (Point, Option<usize>);

impl Regions {
    /// Divides the drawing among the sides of a partition, given each node's position and side.
    /// Uses one straight line if possible, and otherwise a Voronoi cell around each node.
    pub(super) fn of(nodes: &[(Spot, usize)]) -> Self {
        Self::straight(nodes).unwrap_or_else(|| {
            Self(
                nodes
                    .iter()
                    .map(|(spot, side)| (spot.outer().center(), *side))
                    .chain(middle_site(nodes))
                    .collect(),
            )
        })
    }

    /// Divides the drawing by the straight line that separates the two sides of a partition with the widest margin.
    /// Returns `None` unless there are exactly two sides and such a line exists.
    pub(super) fn straight(nodes: &[(Spot, usize)]) -> Option<Self> {
        let first = nodes.first()?.1;
        let mut others = nodes.iter().map(|(_, side)| *side).filter(|side| *side != first);
        let second = others.next().filter(|second| others.all(|side| side == *second))?;
        let mut best = (0.0, None);
        for angle in (0..DIRECTIONS).map(|index| TAU * f64::from(index) / f64::from(DIRECTIONS)) {
            let (sin, cos) = angle.sin_cos();
            let (mut end, mut start) = (f64::NEG_INFINITY, f64::INFINITY);
            for (spot, side) in nodes {
                let area = spot.outer();
                let (middle, half) = (
                    area.center().x * cos + area.center().y * sin,
                    (area.w * cos.abs() + area.h * sin.abs()) / 2.0,
                );
                if *side == first { end = end.max(middle + half) } else { start = start.min(middle - half) }
            }
            if start - end > best.0 {
                let site = |distance| Point::default().towards(angle, distance);
                best = (start - end, Some(Self(vec![(site(end), first), (site(start), second)])));
            }
        }
        best.1
    }

    /// Returns the side of the partition in which a point lies, or `None` without a partition.
    pub(crate) fn side_at(&self, at: Point) -> Option<usize> {
        self.0.iter().min_by(|a, b| a.0.distance(at).total_cmp(&b.0.distance(at))).map(|(_, side)| *side)
    }

    /// Returns the partition side and the polygon of each Voronoi cell, clipped to an area of `w` by `h`.
    pub(super) fn cells(&self, w: f64, h: f64) -> impl Iterator<Item = (usize, Vec<Corner>)> {
        let stage = [(0.0, 0.0), (w, 0.0), (w, h), (0.0, h)].map(|(x, y)| (Point::new(x, y), None));
        self.0.iter().map(move |(site, side)| {
            (*side, self.0.iter().fold(stage.to_vec(), |cell, other| clip(&cell, *site, *other)))
        })
    }
}

/// Returns an extra Voronoi site that assigns the centre of the layout to the partition side with the most nodes,
/// so that messages within that side cross no partition line. `None` if another side's node is too close to the centre.
fn middle_site(nodes: &[(Spot, usize)]) -> Option<(Point, usize)> {
    let middle = nodes.iter().map(|(spot, _)| spot.card()).reduce(|all, card| all.union(&card))?.center();
    let sides = || nodes.iter().map(|(_, side)| *side);
    let largest = sides().max_by_key(|side| sides().filter(|other| other == side).count())?;
    let has_room =
        nodes.iter().all(|(spot, side)| *side == largest || spot.center.distance(middle) > spot.size.w);
    has_room.then_some((middle, largest))
}

/// Clips the polygon `cell` to the half-plane that is closer to `site` than to `other` (Sutherland–Hodgman).
fn clip(cell: &[Corner], site: Point, (other, side): (Point, usize)) -> Vec<Corner> {
    let middle = site.lerp(other, 0.5);
    let depth = |at: Point| (at.x - middle.x) * (site.x - other.x) + (at.y - middle.y) * (site.y - other.y);
    let mut kept = vec![];
    for (index, &(from, beyond)) in cell.iter().enumerate() {
        let to = cell[(index + 1) % cell.len()].0;
        let is_inside = depth(from) >= 0.0;
        kept.extend(is_inside.then_some((from, beyond)));
        if is_inside != (depth(to) >= 0.0) {
            kept.push((
                from.lerp(to, depth(from) / (depth(from) - depth(to))),
                if is_inside { Some(side) } else { beyond },
            ));
        }
    }
    kept
}
