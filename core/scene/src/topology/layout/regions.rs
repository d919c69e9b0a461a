//! Divides the stage among the sides of a partition. Each point belongs to the side of the nearest *site*: a Voronoi diagram.

use super::roster::Spot;
use crate::geometry::Point;
use std::f64::consts::TAU;

/// The number of directions that are tried for a straight boundary.
const DIRECTIONS: u8 = 72;

/// A Voronoi diagram that assigns each point to a side of a partition. Holds each site with its side; empty without a partition.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct Regions(Vec<(Point, usize)>);

/// A corner of a Voronoi cell, and the partition side across the edge that starts at the corner (`None` at the drawing's border).
pub(super) type Corner = (Point, Option<usize>);

impl Regions {
    /// Divides the drawing among the partition sides of `nodes`: by a straight line if possible, and else with a cell around each node.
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

    /// Divides the drawing by the straight line that best separates two partition sides. `None` for more sides, or if no line does.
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

/// Returns a Voronoi site that gives the empty middle of a ring to the largest side, whose messages then cross no partition line.
fn middle_site(nodes: &[(Spot, usize)]) -> Option<(Point, usize)> {
    let middle = nodes.iter().map(|(spot, _)| spot.card()).reduce(|all, card| all.union(&card))?.center();
    let sides = || nodes.iter().map(|(_, side)| *side);
    let largest = sides().max_by_key(|side| sides().filter(|other| other == side).count())?;
    let has_room =
        nodes.iter().all(|(spot, side)| *side == largest || spot.center.distance(middle) > spot.size.w);
    has_room.then_some((middle, largest))
}

/// Cuts off the part of a cell that is nearer to another site (Sutherland–Hodgman).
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
