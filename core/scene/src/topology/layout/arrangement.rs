//! Places the nodes: tries each layout that suits the cluster's architecture, and picks the layout that allows the largest cards.

use super::MARGIN;
use super::card_size::CardSize;
use super::geometry::Geometry;
use super::region_areas::{self, RegionAreas};
use super::reserved::{band_area, reserve};
use super::roster::{Roster, Spot};
use crate::geometry::{Point, Rect};
use crate::topology::Placement;
use playground_engine::view::{Arrangement, MemberKind, TopologyPlace};
use std::f64::consts::{FRAC_PI_2, TAU};

/// Maximum horizontal or vertical gap between adjacent nodes in rows or columns, as a multiple of a node's width.
const GAP_MAX: f64 = 1.3;
/// Maximum aspect ratios of a ring with few nodes, as `(width / height, height / width)`.
const RING_ASPECT_MAX: (f64, f64) = (1.7, 1.25);
/// Maximum number of clients that are placed in a row when there is one server. More clients form a ring around the server.
const CLIENT_ROW_MAX: usize = 3;
/// Up to this many servers, a tiered arrangement never falls back to a ring, even if a ring would allow larger nodes.
const STRAIGHT_SERVERS_MAX: usize = 8;
/// A cluster with more nodes than this gets smaller cards, or a ring, if a message would otherwise pass under a card.
const SMALL_CLUSTER_MAX: usize = 7;
/// The ratio of width to height from which a stage above a figure is a strip.
const STRIP_ASPECT: f64 = 3.0;
/// The height that a strip keeps free for messages that pass a card, in pixels.
const PASSING_HEIGHT: f64 = 50.0;

/// An overall layout of the servers and clients, such as rows or a ring.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Plan {
    /// A row for the clients, above a row for each tier of servers.
    Rows,
    /// Like `Rows`, but every second node of a row that is too long is lower than its neighbours.
    StaggeredRows,
    /// The clients and then the servers, in one row.
    SingleRow,
    /// A column for the clients, to the left of a column for each tier of servers.
    Columns,
    /// The servers on a ring, and the clients in the corners beside it.
    RingAndCorners,
    /// The servers on a ring, and the clients under it.
    RingAndRow,
    /// The servers on a ring, and the clients right of it. Only this ring is off the centre.
    RingAndColumn,
    /// All nodes on one ring.
    SharedRing,
    /// The clients on a ring around the only server.
    Hub,
}

/// Lays out the nodes in an area of `w` by `h` pixels. Returns the position and size of each node, in order of node id,
/// after the areas of the regions.
pub(super) fn arrange(roster: &Roster, placement: Placement, w: f64, h: f64) -> (RegionAreas, Vec<Spot>) {
    // A phone has no room for the full margin.
    let margin = ((w.min(h) - 300.0) / 4.0).clamp(MARGIN + 2.0, 22.0);
    let mut stage = Rect { x: 0.0, y: 0.0, w, h }.grown(-margin);
    let unused = reserve(roster, band_area(roster, w, h), &mut stage);
    if let Some(map) = &roster.regions {
        return region_areas::arrange(roster, map, stage);
    }
    let mut spots = largest_layout(&Cluster::of(roster, placement), stage, (w, h));
    for (index, spot) in unused {
        spots[index] = spot;
    }
    (RegionAreas::default(), spots)
}

/// Returns the layout with the largest cards that fits into `stage`, and in which no message of a large cluster passes under a card.
/// If only cards without text would let every message pass, returns the largest layout that fits.
fn largest_layout(cluster: &Cluster<'_>, stage: Rect, (w, h): (f64, f64)) -> Vec<Spot> {
    let (preferred, fallbacks) = cluster.plans(stage);
    let is_passed = cluster.is_strip(stage) && cluster.count() > 2;
    let (mut largest_fitting, mut roomiest) = (None, vec![]);
    for (index, size) in CardSize::ALL.into_iter().enumerate() {
        if size.rows == 0
            && let Some(spots) = largest_fitting
        {
            return spots;
        }
        // Accept a fallback plan or a tight gap to avoid losing a row of text, but not merely to get a larger font.
        let tight_weight = if cluster.is_large() { 2.0 } else { 3.5 };
        let (fallbacks, quiet_weight) =
            if index >= CardSize::SMALLEST_FULL { (fallbacks, tight_weight) } else { (&[][..], 1.25) };
        let spare = if is_passed && index < CardSize::SMALLEST_FULL { PASSING_HEIGHT } else { 0.0 };
        let is_low_enough = size.h + size.tab_rise() + spare <= stage.h;
        let mut widest_gap = f64::NEG_INFINITY;
        for plans in [preferred, fallbacks] {
            let mut layouts = Vec::from_iter(plans.iter().map(|plan| {
                let spots = cluster.place(*plan, size, stage);
                (cluster.least_gap(*plan, &spots, quiet_weight), spots)
            }));
            layouts.sort_by(|a, b| b.0.total_cmp(&a.0));
            for (gap, spots) in layouts {
                if gap >= size.gap && is_low_enough {
                    if size.rows == 0 || !cluster.hides_messages(&spots, w, h) {
                        return spots;
                    }
                    largest_fitting.get_or_insert(spots);
                } else if gap > widest_gap {
                    (widest_gap, roomiest) = (gap, spots);
                }
            }
        }
    }
    roomiest
}

/// The indices of the nodes, grouped into clients and tiers of servers.
struct Cluster<'a> {
    roster: &'a Roster,
    clients: Vec<usize>,
    /// The node indices of the servers, grouped by the row in which they are drawn, top row first.
    tiers: Vec<Vec<usize>>,
    is_line: bool,
    /// Whether `tiers` are the protocol's own rows, which may include clients.
    has_own_rows: bool,
}

impl<'a> Cluster<'a> {
    fn of(roster: &'a Roster, placement: Placement) -> Self {
        let (mut clients, mut tiers) = (vec![], Vec::<Vec<usize>>::new());
        for (index, (kind, band)) in
            roster.members.iter().enumerate().filter(|(index, _)| roster.is_used(*index))
        {
            let tier = match roster.arrangement {
                _ if placement == Placement::Line => 0,
                Arrangement::Above(top) if top.index() == index => 0,
                _ => usize::from(*band) + 1,
            };
            tiers.resize(tiers.len().max(tier + 1), vec![]);
            if *kind == MemberKind::Client { &mut clients } else { &mut tiers[tier] }.push(index);
        }
        let has_own_rows = !roster.rows.is_empty() && placement != Placement::Line;
        if has_own_rows {
            let mut rest = [std::mem::take(&mut clients), tiers.concat()].concat();
            tiers.clear();
            for row in &roster.rows {
                let tier: Vec<usize> =
                    row.iter().map(|id| id.index()).filter(|index| rest.contains(index)).collect();
                rest.retain(|index| !tier.contains(index));
                tiers.push(tier);
            }
            tiers.push(rest);
        }
        tiers.retain(|tier| !tier.is_empty());
        Self {
            roster,
            clients,
            tiers,
            is_line: placement == Placement::Line
                || (roster.arrangement == Arrangement::Line && !has_own_rows),
            has_own_rows,
        }
    }

    /// Returns the number of nodes in use.
    fn count(&self) -> usize {
        self.clients.len() + self.tiers.concat().len()
    }

    fn is_large(&self) -> bool {
        self.count() > SMALL_CLUSTER_MAX
    }

    /// Returns whether the cluster is large, and a message would pass under a third node in a drawing of `w` by `h` pixels.
    fn hides_messages(&self, spots: &[Spot], w: f64, h: f64) -> bool {
        let used = spots.iter().enumerate().filter(|(index, _)| self.roster.is_used(*index));
        self.is_large() && Geometry::of_spots(used.map(|(_, spot)| *spot).collect(), w, h).has_hidden_lane()
    }

    /// Returns whether `stage` is a low strip above a figure, with few enough nodes for straight rows.
    fn is_strip(&self, stage: Rect) -> bool {
        self.roster.place == TopologyPlace::Above
            && stage.w > STRIP_ASPECT * stage.h
            && self.count() <= STRAIGHT_SERVERS_MAX
    }

    /// Returns the preferred layout plans for this cluster, and the fallback plans to try if no preferred plan fits.
    fn plans(&self, stage: Rect) -> (&'static [Plan], &'static [Plan]) {
        match self.tiers.concat().len() {
            _ if self.has_own_rows && self.is_large() => {
                (&[Plan::Rows], &[Plan::StaggeredRows, Plan::SharedRing])
            }
            _ if self.has_own_rows => (&[Plan::Rows], &[Plan::StaggeredRows]),
            _ if self.is_strip(stage) => (&[Plan::Rows], &[Plan::SingleRow]),
            _ if self.is_line && self.roster.place == TopologyPlace::Narrow => {
                (&[Plan::Rows, Plan::Columns], &[])
            }
            1 if self.clients.len() > CLIENT_ROW_MAX => (&[Plan::Hub], &[]),
            _ if self.is_line => (&[Plan::Rows], &[Plan::Columns]),
            // The row under a master may be a chain, which must not bend.
            0..=STRAIGHT_SERVERS_MAX if self.roster.arrangement != Arrangement::Ring => {
                (&[Plan::Rows], &[Plan::Columns])
            }
            servers if servers < 3 || self.tiers.len() > 1 => {
                (&[Plan::Rows], &[Plan::Columns, Plan::SharedRing])
            }
            _ if self.clients.is_empty() => (&[Plan::SharedRing], &[]),
            _ => (&[Plan::RingAndCorners, Plan::RingAndRow], &[Plan::RingAndColumn, Plan::SharedRing]),
        }
    }

    fn place(&self, plan: Plan, size: CardSize, stage: Rect) -> Vec<Spot> {
        let [size, client_size] = [size, size.for_client()].map(|size| size.holding(self.roster.name_width));
        let spot = |(kind, _): &(MemberKind, u8)| Spot {
            center: stage.center(),
            kind: *kind,
            size: if *kind == MemberKind::Client { client_size } else { size },
        };
        let mut spots: Vec<Spot> = self.roster.members.iter().map(spot).collect();
        let mut put = |nodes: &[usize], centers: Vec<Point>| {
            nodes.iter().zip(centers).for_each(|(node, center)| spots[*node].center = center);
        };
        // The area that the centres may be in.
        let area = Rect { y: stage.y + size.tab_rise(), h: stage.h - size.tab_rise(), ..stage }
            .inset(size.w / 2.0, size.h / 2.0);
        let (servers, clients) = (&self.tiers.concat(), &self.clients);
        let pitch = Point::new(size.w * (1.0 + GAP_MAX), size.h + size.w * GAP_MAX);
        let xs = |count| spread(count, area.x, area.w, pitch.x.max(160.0));
        let ys = |count| spread(count, area.y, area.h, pitch.y.max(160.0));
        let row = |count, y| xs(count).into_iter().map(|x| Point::new(x, y)).collect();
        let column = |count, x| ys(count).into_iter().map(|y| Point::new(x, y)).collect();
        let groups: Vec<_> =
            std::iter::once(clients).filter(|clients| !clients.is_empty()).chain(&self.tiers).collect();
        match plan {
            Plan::Rows => {
                groups.iter().zip(ys(groups.len())).for_each(|(group, y)| put(group, row(group.len(), y)))
            }
            Plan::StaggeredRows => put(servers, staggered(&self.tiers, area, size, pitch)),
            Plan::SingleRow => put(&[&clients[..], servers].concat(), row(self.count(), area.center().y)),
            Plan::Columns => {
                groups.iter().zip(xs(groups.len())).for_each(|(group, x)| put(group, column(group.len(), x)))
            }
            Plan::RingAndCorners => {
                let bounds = ring_bounds(servers.len(), area, size);
                put(servers, ring(servers.len(), bounds, size));
                let [left, right] = [
                    (bounds.x - size.w / 2.0).max(area.x),
                    (bounds.right() + size.w / 2.0).min(area.right()),
                ];
                let ends = [(bounds.y - size.h / 2.0).max(area.y), area.y + area.h];
                // A partition usually keeps the first client with the first servers, which are on the right.
                put(
                    clients,
                    ends.map(|y| [right, left].map(|x| Point::new(x, y))).concat().repeat(clients.len()),
                );
            }
            Plan::RingAndRow => {
                let depth = (size.h + size.tab_rise() + size.gap).max(area.h / 4.0).min(area.h);
                put(servers, ring(servers.len(), Rect { h: area.h - depth, ..area }, size));
                // Close together, the clients reach the far servers through the gap between the near ones.
                let xs = spread(clients.len(), area.x, area.w, size.w + size.gap);
                put(clients, xs.into_iter().rev().map(|x| Point::new(x, area.y + area.h)).collect());
            }
            Plan::RingAndColumn => {
                let depth = (size.w + size.gap + 1.0).max(area.w / 5.0).min(area.w);
                let bounds = ring_bounds(servers.len(), Rect { w: area.w - depth, ..area }, size);
                put(servers, ring(servers.len(), bounds, size));
                put(clients, column(clients.len(), bounds.right() + depth));
            }
            Plan::SharedRing => {
                // The first client follows the first server, as it does in a corner.
                let [(server, servers), (client, clients)] =
                    [servers, clients].map(|nodes| nodes.split_at(nodes.len().min(1)));
                put(&[server, client, servers, clients].concat(), ring(self.count(), area, size))
            }
            Plan::Hub => put(clients, ring(clients.len(), area, size)),
        }
        spots
    }

    /// Returns the smallest gap between any two nodes, in pixels.
    /// Gaps that few messages cross are first multiplied by `quiet_weight`, which allows them to be narrower.
    fn least_gap(&self, plan: Plan, spots: &[Spot], quiet_weight: f64) -> f64 {
        let is_tiered = matches!(plan, Plan::Rows | Plan::StaggeredRows | Plan::Columns)
            && !self.is_line
            && self.tiers.len() > 1;
        let mut least = f64::INFINITY;
        let used = || spots.iter().enumerate().filter(|(index, _)| self.roster.is_used(*index));
        for (index, a) in used() {
            let own_row = self.tiers.iter().find(|tier| self.has_own_rows && tier.contains(&index));
            for (other, b) in used().take_while(|(other, _)| *other < index) {
                let are_alike = self.roster.members[other] == self.roster.members[index];
                let is_quiet = if own_row.map_or(are_alike, |row| row.contains(&other)) {
                    is_tiered || a.kind == MemberKind::Client
                } else {
                    plan == Plan::RingAndCorners
                };
                least = least.min(a.outer().gap(&b.outer()) * if is_quiet { quiet_weight } else { 1.0 });
            }
        }
        least
    }
}

/// Returns `count` evenly spaced coordinates, at most `pitch_max` apart, centred in `start..start + length`.
fn spread(count: usize, start: f64, length: f64, pitch_max: f64) -> Vec<f64> {
    let gaps = count as f64 - 1.0;
    let pitch = (length / gaps.max(1.0)).min(pitch_max);
    (0..count).map(|index| start + length / 2.0 + (index as f64 - gaps / 2.0) * pitch).collect()
}

/// Returns the centres of the nodes of `rows` for [`Plan::StaggeredRows`], row by row.
fn staggered(rows: &[Vec<usize>], area: Rect, size: CardSize, pitch: Point) -> Vec<Point> {
    // The limit keeps the rows in order and inside `area`.
    let step = (size.h + size.tab_rise() + size.gap + 1.0).min(area.h / rows.len() as f64);
    let depth = |count: usize| if (count as f64 - 1.0) * (size.w + size.gap) > area.w { step } else { 0.0 };
    let total: f64 = rows.iter().map(|row| depth(row.len())).sum();
    let mut above = 0.0;
    let mut centers = vec![];
    for (row, y) in rows.iter().zip(spread(rows.len(), area.y, area.h - total, pitch.y)) {
        for (index, x) in spread(row.len(), area.x, area.w, pitch.x).into_iter().enumerate() {
            centers.push(Point::new(x, y + above + (index % 2) as f64 * depth(row.len())));
        }
        above += depth(row.len());
    }
    centers
}

/// Returns the bounding box for a ring of `count` nodes: `area`, shrunk if necessary to limit the ring's aspect ratio.
fn ring_bounds(count: usize, area: Rect, size: CardSize) -> Rect {
    let w = (area.h * RING_ASPECT_MAX.0).max(count as f64 * size.w * 0.9);
    let h = (area.w * RING_ASPECT_MAX.1.min(count as f64 / 4.0)).max(count as f64 * size.h * 0.9);
    Rect::around(area.center(), area.w.min(w), area.h.min(h))
}

/// Returns the centres of `count` nodes on an ellipse inside `area`, clockwise from the top.
fn ring(count: usize, area: Rect, size: CardSize) -> Vec<Point> {
    const SAMPLES: usize = 720;
    let bounds = ring_bounds(count, area, size);
    let unit = |sample: f64| Point::default().towards(TAU * sample / SAMPLES as f64 - FRAC_PI_2, 1.0);
    // Up to six nodes form a regular polygon. More nodes are spaced by the room that a card needs along the ellipse.
    let mut lengths = vec![0.0];
    for sample in 0..SAMPLES {
        let at = unit(sample as f64 + 0.5);
        let cards = (at.y.abs() * bounds.w / size.w).max(at.x.abs() * bounds.h / (size.h + size.tab_rise()));
        lengths.push(lengths[sample] + if count > 6 { cards.max(1e-6) } else { 1.0 });
    }
    // Four nodes form a square, which has more room than a diamond.
    let first = if count == 4 { 3.5 } else { 0.0 };
    let point = |index: usize| {
        let length = ((index as f64 + first) / count as f64).fract() * lengths[SAMPLES];
        let sample = lengths.partition_point(|before| *before <= length) - 1;
        unit(sample as f64 + (length - lengths[sample]) / (lengths[sample + 1] - lengths[sample]))
    };
    let points: Vec<Point> = (0..count).map(point).collect();
    let extent = points
        .iter()
        .fold(Rect::around(Point::default(), 0.1, 0.1), |all, at| all.union(&Rect::around(*at, 0.0, 0.0)));
    let stretch = |at: &Point| {
        Point::new(
            bounds.x + (at.x - extent.x) / extent.w * bounds.w,
            bounds.y + (at.y - extent.y) / extent.h * bounds.h,
        )
    };
    points.iter().map(stretch).collect()
}
