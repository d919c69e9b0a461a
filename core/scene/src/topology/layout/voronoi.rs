//! Divides the stage among the sides of a partition. Each point belongs to the side of the nearest *site*: a Voronoi diagram.

use super::roster::Spot;
use crate::geometry::Point;
use playground_engine::view::MemberKind;
use std::f64::consts::TAU;

/// The number of angles to try when searching for a straight line that separates the two sides of a partition.
const DIRECTIONS: u8 = 72;
/// The most nodes among which a client is joined to its side by a path.
pub(super) const NODES_MAX: usize = 15;
/// The number of intervals into which a border is divided for a path along that border.
const PATH_STEPS: u8 = 6;
/// Two cells look like one area if their common edge has this length, in pixels.
const PATH_WIDTH_MIN: f64 = 30.0;

/// The most nodes among which a side is widened around its links.
const CORRIDOR_NODES_MAX: usize = 9;
/// The number of intervals into which a link is divided to see whether it leaves its side.
const LINK_STEPS: u8 = 8;

/// A Voronoi diagram that divides the drawing among the sides of a network partition.
/// Holds `(Voronoi site, side index)` pairs, and is empty if there is no partition.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct Voronoi(Vec<(Point, usize)>);

/// A vertex of a Voronoi cell, and the partition side of the neighbouring cell along the edge to the next vertex (`None` at the border).
pub(super) type Corner = (Point, Option<usize>);

impl Voronoi {
    /// Divides a drawing of `w` by `h` among the sides of a partition, given each node's position and side.
    /// Uses one straight line if possible, and otherwise a Voronoi cell around each node.
    pub(super) fn of(nodes: &[(Spot, usize)], w: f64, h: f64) -> Self {
        Self::straight(nodes).unwrap_or_else(|| {
            let sites = nodes.iter().map(|(spot, side)| (spot.outer().center(), *side));
            let voronoi = Self(sites.chain(middle_site(nodes)).collect());
            let clients = (0..nodes.len()).filter(|index| nodes[*index].0.kind == MemberKind::Client);
            clients
                .filter(|_| nodes.len() <= NODES_MAX)
                .fold(voronoi, |voronoi, client| voronoi.bridged(nodes, client, w, h))
        })
    }

    /// Joins a client on an island to a server of its side by a path along a border of the drawing, if there is room for one.
    fn bridged(self, nodes: &[(Spot, usize)], client: usize, w: f64, h: f64) -> Self {
        if self.joins(nodes, client, w, h) {
            return self;
        }
        let corners = [(0.0, 0.0), (w, 0.0), (w, h), (0.0, h)].map(|(x, y)| Point::new(x, y));
        let paths = (0..4).filter_map(|index| {
            self.with_path(nodes, client, [corners[index], corners[(index + 1) % 4]], (w, h))
        });
        paths.min_by_key(|voronoi| voronoi.0.len()).unwrap_or(self)
    }

    /// Gives points on `border` to the side of `client`, nearest first, until the client is joined to a server of that side.
    /// Returns `None` if that would take part of a node from its side.
    fn with_path(
        &self,
        nodes: &[(Spot, usize)],
        client: usize,
        border: [Point; 2],
        (w, h): (f64, f64),
    ) -> Option<Self> {
        let (start, side) = (nodes[client].0.center, nodes[client].1);
        let mut sites = Vec::from_iter(
            (0..=PATH_STEPS).map(|step| border[0].lerp(border[1], f64::from(step) / f64::from(PATH_STEPS))),
        );
        sites.sort_by(|a, b| a.distance(start).total_cmp(&b.distance(start)));
        let mut voronoi = self.clone();
        for site in sites {
            voronoi.0.push((site, side));
            if !voronoi.taken_corners(self, nodes).is_empty() {
                return None;
            }
            if voronoi.joins(nodes, client, w, h) {
                return Some(voronoi);
            }
        }
        None
    }

    /// Returns the corners of cards that `earlier` gives to their node's side, but `self` to another side. Each comes with its node's side.
    fn taken_corners(&self, earlier: &Self, nodes: &[(Spot, usize)]) -> Vec<(Point, usize)> {
        let corners = nodes.iter().flat_map(|(spot, side)| spot.outer().corners().map(|at| (at, *side)));
        corners
            .filter(|(at, side)| earlier.side_at(*at) == Some(*side) && self.side_at(*at) != Some(*side))
            .collect()
    }

    /// Widens each side around its links where there is room, so that a message within a side crosses no partition line.
    pub(super) fn with_corridors(self, nodes: &[(Spot, usize)]) -> Self {
        if nodes.len() > CORRIDOR_NODES_MAX {
            return self;
        }
        let links = links_within_sides(nodes);
        let crossings = |voronoi: &Self| links.iter().filter(|link| voronoi.is_left_by(link)).count();
        links.iter().fold(self, |voronoi, link| {
            if !voronoi.is_left_by(link) {
                return voronoi;
            }
            let mut wider = Self([&voronoi.0[..], link].concat());
            // A corner that the link would take from its node becomes a site, so the line runs between the two.
            wider.0.extend(wider.taken_corners(&voronoi, nodes));
            let is_better = crossings(&wider) < crossings(&voronoi) && !link_touches_other_side(link, nodes);
            if is_better { wider } else { voronoi }
        })
    }

    /// Returns whether one of `points` lies outside its side.
    pub(super) fn is_left_by(&self, points: &[(Point, usize)]) -> bool {
        points.iter().any(|(at, side)| self.side_at(*at) != Some(*side))
    }

    /// Returns whether a wide path leads from the node at `index` to a server, within the node's side.
    /// The first sites must be those of `nodes`.
    fn joins(&self, nodes: &[(Spot, usize)], index: usize, w: f64, h: f64) -> bool {
        let mut reached = self.piece(index, w, h).into_iter().filter_map(|site| nodes.get(site));
        reached.any(|(spot, _)| spot.kind == MemberKind::Server)
    }

    /// Returns the sites that a wide path joins to the site at `index`, within that site's side.
    pub(super) fn piece(&self, index: usize, w: f64, h: f64) -> Vec<usize> {
        // If each site is a side of its own, an edge names the neighbouring site.
        let separate = Self(self.0.iter().map(|(site, _)| *site).zip(0..).collect());
        let cells = Vec::from_iter(separate.cells(w, h).map(|(_, cell)| cell));
        let (mut reached, mut next) = (vec![index], 0);
        while let Some(cell) = reached.get(next).map(|site| &cells[*site]) {
            for (&(from, beyond), &(to, _)) in cell.iter().zip(cell.iter().cycle().skip(1)) {
                let is_new = |site: &usize| self.0[*site].1 == self.0[index].1 && !reached.contains(site);
                let neighbour = beyond.filter(|site| is_new(site) && from.distance(to) >= PATH_WIDTH_MIN);
                reached.extend(neighbour);
            }
            next += 1;
        }
        reached
    }

    /// Divides the drawing by the straight line that separates the two sides of a partition with the widest margin.
    /// Returns `None` unless there are exactly two sides and such a line exists.
    fn straight(nodes: &[(Spot, usize)]) -> Option<Self> {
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
        self.site_at(at).map(|site| self.0[site].1)
    }

    /// Returns the index of the site that is nearest to a point, or `None` without a partition.
    pub(super) fn site_at(&self, at: Point) -> Option<usize> {
        (0..self.0.len()).min_by(|a, b| self.0[*a].0.distance(at).total_cmp(&self.0[*b].0.distance(at)))
    }

    /// Returns the partition side and the polygon of each Voronoi cell, clipped to an area of `w` by `h`.
    pub(super) fn cells(&self, w: f64, h: f64) -> impl Iterator<Item = (usize, Vec<Corner>)> {
        let stage = [(0.0, 0.0), (w, 0.0), (w, h), (0.0, h)].map(|(x, y)| (Point::new(x, y), None));
        self.0.iter().map(move |(site, side)| {
            (*side, self.0.iter().fold(stage.to_vec(), |cell, other| clip(&cell, *site, *other)))
        })
    }
}

/// Returns, for each pair of nodes on one side, some points between the two nodes, each with that side.
pub(super) fn links_within_sides(nodes: &[(Spot, usize)]) -> Vec<Vec<(Point, usize)>> {
    let pairs = nodes
        .iter()
        .enumerate()
        .flat_map(|(index, one)| nodes[..index].iter().map(move |other| (one, other)));
    let links = pairs.filter(|(one, other)| one.1 == other.1).map(|((from, side), (to, _))| {
        let point = |step| from.center.lerp(to.center, f64::from(step) / f64::from(LINK_STEPS));
        // The middle of a link is enough, and leaves the borders between neighbouring nodes as they are.
        Vec::from_iter((2..LINK_STEPS - 1).map(|step| (point(step), *side)))
    });
    links.collect()
}

/// Returns whether `link` passes so close to a node of another side that no partition line fits between them.
fn link_touches_other_side(link: &[(Point, usize)], nodes: &[(Spot, usize)]) -> bool {
    link.iter().any(|(at, side)| {
        nodes.iter().any(|(spot, own)| own != side && spot.outer().grown(PATH_WIDTH_MIN).contains(*at))
    })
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
