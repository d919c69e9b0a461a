//! Arranges nodes of a given size on an ellipse, in rows or in a line, with the clients on the outside.

use super::geometry::{Detail, Roster, Side, Spot};
use super::node_size::{GAP, LINE, NodeSize, UNCROWDED_SERVERS_MAX};
use super::rows::row_spots;
use crate::geometry::{Point, clamp_or_low};
use playground_core::view::MemberKind;
use std::f64::consts::{FRAC_PI_2, PI, TAU};

/// The greatest ratio of an ellipse's long axis to its short axis.
const ASPECT_MAX: f64 = 1.8;
/// Below this stage height, in pixels, the ellipse may be flatter.
const FLAT_BELOW: f64 = 420.0;
/// The same height for many servers. It is lower, because they would fill the stage and leave no room for the inspector.
const CROWDED_FLAT_BELOW: f64 = 340.0;
/// The bounds of the aspect limit on a flat stage. Between them, the limit is the stage's own aspect ratio.
const ASPECT_FLAT: (f64, f64) = (2.8, 4.4);
/// Above this aspect ratio of a flat stage, nodes are spaced by arc length, which keeps neighbours apart.
const EVEN_SPACING_ABOVE: f64 = 1.5;
/// The margin at the edge of the stage, in pixels.
pub(crate) const PAD: f64 = 8.0;

/// The size of the stage.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Area {
    /// The width, in pixels.
    pub w: f64,
    /// The height, in pixels.
    pub h: f64,
    /// Whether space is scarce.
    pub compact: bool,
}

/// How the nodes are arranged.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Arrangement {
    /// In a ring. Nodes near the top or bottom have their label above or below, the others beside them.
    Ring {
        /// A node counts as near the top or bottom if the absolute cosine of its angle is below this.
        steep: f64,
        /// Where the clients are placed.
        clients: ClientPosition,
    },
    /// In rows, one for each band.
    Rows {
        /// Whether the inner rows have their labels beside the nodes.
        beside: bool,
        /// Whether the clients are left of the first row, and not above it.
        left: bool,
    },
    /// In a row or a column.
    Line,
}

/// Where the clients are placed. They are outside the ring, so that no link between servers crosses them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClientPosition {
    /// On a strip under the ring.
    Below,
    /// In a column to its left.
    Left,
    /// Half of them to its left, half to its right.
    Sides,
    /// In the upper corners, beside the topmost server.
    Corners,
    /// In the gap between the two lowest servers. This is the last resort.
    Gap,
}

/// Returns the position of each node, in roster order.
pub(crate) fn arrange(roster: &Roster, area: Area, size: &NodeSize, place: Arrangement) -> Vec<Spot> {
    let servers = roster.kinds.iter().filter(|kind| **kind == MemberKind::Server).count();
    let clients = roster.kinds.len() - servers;
    let square = client_square(size, area);
    let strip = square.reach() * 2.0 + GAP + square.block_h + PAD;
    // A tall stage has room for messages between the clients and the servers.
    let tall_strip = strip + ((area.h - area.w) / 2.0).clamp(0.0, CLIENT_GAP / 2.0);
    let (mut ring, mut row) = match place {
        Arrangement::Ring { steep, clients: position } => {
            let column = if clients == 0 { 0.0 } else { square.extents(Side::Below)[1] * 2.0 + PAD };
            let (w, h, left) = match position {
                ClientPosition::Below if clients > 0 => (area.w, area.h - tall_strip, 0.0),
                ClientPosition::Left => (area.w - column, area.h, column),
                ClientPosition::Sides => (area.w - column * 2.0, area.h, column),
                ClientPosition::Below | ClientPosition::Corners | ClientPosition::Gap => {
                    (area.w, area.h, 0.0)
                }
            };
            let is_rotated = match position {
                _ if clients == 0 => servers == 2 && area.w > area.h,
                ClientPosition::Left | ClientPosition::Sides => servers.is_multiple_of(4),
                ClientPosition::Corners => false,
                ClientPosition::Below | ClientPosition::Gap => servers.is_multiple_of(2),
            };
            let mut ring = ring_spots(servers, Area { w, h, ..area }, size, steep, is_rotated);
            let (low, high) = horizontal_bounds(&ring);
            // Centre the ring on the stage, as far as the clients leave room.
            let shift = left + ((area.w - low - high) / 2.0 - left).max(-low).min(0.0);
            for spot in &mut ring {
                spot.shift(shift, 0.0);
            }
            let row = ring_clients(clients, area, &square, position, &ring);
            (ring, row)
        }
        Arrangement::Rows { beside, left } => {
            let [over, right, _, wide] = square.extents(Side::Below);
            let (x, y) = match left {
                _ if clients == 0 => (0.0, 0.0),
                true => (wide + right + PAD, 0.0),
                false => (0.0, tall_strip),
            };
            let rows: Vec<u8> = roster.servers().collect();
            let mut spots = row_spots(&rows, Area { w: area.w - x, h: area.h - y, ..area }, size, beside);
            for spot in &mut spots {
                spot.shift(x, y);
            }
            let top = spots.iter().fold(f64::INFINITY, |top, spot| spot.center.y.min(top));
            // If each row has one server, the clients have links to all rows, so they are centred.
            let is_column = spots.iter().all(|spot| spot.center.x == spots[0].center.x);
            let row = if left {
                let x = horizontal_bounds(&spots).0 - CLIENT_GAP * 2.0 - right;
                let y = if is_column { area.h / 2.0 } else { top };
                client_column(clients, area, &square, x.max(PAD + wide), y)
            } else {
                // This spacing lets each client's lanes pass below the label of the next.
                let apart = (area.w / (clients + 3) as f64).min(CLIENT_GAP * 3.0);
                client_row(clients, area, &square, PAD + over, apart)
            };
            (spots, row)
        }
        Arrangement::Line => {
            let rows: Vec<u8> = roster.servers().collect();
            (line_spots(&rows, clients, area, size, strip), line_clients(clients, area, &square))
        }
    };
    ring.reverse();
    row.reverse();
    let next = |kind: &MemberKind| match kind {
        MemberKind::Server => ring.pop(),
        MemberKind::Client => row.pop(),
    };
    roster.kinds.iter().filter_map(next).collect()
}

fn client_square(size: &NodeSize, area: Area) -> NodeSize {
    let square = NodeSize {
        block_w: if area.compact { 44.0 } else { 64.0 },
        block_h: LINE,
        rings: 4.0,
        radius: client_radius(size, area),
        ..*size
    };
    if square.radius < 18.0 { NodeSize { block_h: 0.0, block_w: 0.0, ..square } } else { square }
}

/// Returns the positions of the clients around a ring.
fn ring_clients(
    count: usize,
    area: Area,
    square: &NodeSize,
    position: ClientPosition,
    ring: &[Spot],
) -> Vec<Spot> {
    let extents = square.extents(Side::Below);
    let left = match position {
        ClientPosition::Below | ClientPosition::Gap => {
            // Leave room for a quorum ring around each client.
            let apart = if position == ClientPosition::Below { square.radius * 5.0 } else { 0.0 };
            return client_row(count, area, square, area.h - PAD - extents[2], apart);
        }
        ClientPosition::Corners => {
            // Labels would overlap those of the servers, and the square shape already identifies a client.
            let square = NodeSize { block_w: 0.0, block_h: 0.0, ..*square };
            let (reach, pitch) = (PAD + square.reach(), square.reach() * 2.0 + 7.0);
            let spot = |index: usize| {
                let inward = reach + pitch * (index / 2) as f64;
                let x = if index.is_multiple_of(2) { inward } else { area.w - inward };
                square.spot(Point::new(x, reach), Side::Below, MemberKind::Client)
            };
            return (0..count).map(spot).collect();
        }
        ClientPosition::Left => count,
        ClientPosition::Sides => count.div_ceil(2),
    };
    // Stay near the ring and not at the edge, so that both read as one figure.
    let (low, high) = horizontal_bounds(ring);
    // With a single server all messages travel between it and the clients, so they need more distance.
    let gap = if ring.len() == 1 { CLIENT_GAP * 3.0 } else { CLIENT_GAP };
    let x = (low - gap - extents[1]).max(PAD + extents[3]);
    let mut spots = client_column(left, area, square, x, gap_y(ring, -1.0));
    let x = (high + gap + extents[3]).min(area.w - PAD - extents[1]);
    spots.extend(client_column(count - left, area, square, x, gap_y(ring, 1.0)));
    spots
}

/// The preferred gap between the clients and the ring's labels, in pixels.
const CLIENT_GAP: f64 = 72.0;

/// Returns the least and the greatest x of the nodes, including their labels.
fn horizontal_bounds(ring: &[Spot]) -> (f64, f64) {
    ring.iter().fold((f64::INFINITY, 0.0), |(low, high), spot| {
        let (disc, block) = (spot.disc(), if spot.block.h > 0.0 { spot.block } else { spot.disc() });
        (low.min(disc.x).min(block.x), high.max(disc.x + disc.w).max(block.x + block.w))
    })
}

/// Returns the y of the gap between the two servers nearest to the ring's left (`side` -1) or right (1) end.
fn gap_y(ring: &[Spot], side: f64) -> f64 {
    let count = ring.len().max(1) as f64;
    let sum = ring.iter().fold(Point::default(), |sum, s| Point::new(sum.x + s.center.x, sum.y + s.center.y));
    let middle = Point::new(sum.x / count, sum.y / count);
    let (mut over, mut under) = ((f64::INFINITY, middle.y), (f64::INFINITY, middle.y));
    for spot in ring {
        let away = Point::new((spot.center.x - middle.x) * side, spot.center.y - middle.y);
        let turn = Point::default().angle_to(away);
        let nearest = if turn < 0.0 { &mut over } else { &mut under };
        if turn.abs() < nearest.0 {
            *nearest = (turn.abs(), spot.center.y);
        }
    }
    (over.1 + under.1) / 2.0
}

fn client_radius(size: &NodeSize, area: Area) -> f64 {
    match size.detail {
        Detail::Dot => size.radius,
        Detail::SmallDisc => 16.0,
        _ if area.compact => 18.0,
        _ => 24.0,
    }
}

/// Returns the positions of the servers on the largest ellipse that fits the area.
fn ring_spots(count: usize, area: Area, size: &NodeSize, steep: f64, is_rotated: bool) -> Vec<Spot> {
    // Rotating by half a step leaves a gap for the clients, and puts the first two servers on top in reading order.
    let turn = if is_rotated { -PI / count.max(1) as f64 } else { 0.0 };
    let is_crowded = count > UNCROWDED_SERVERS_MAX;
    let is_flat = area.h < if is_crowded { CROWDED_FLAT_BELOW } else { FLAT_BELOW } && area.w > area.h;
    let is_very_flat = is_flat && area.w > area.h * EVEN_SPACING_ABOVE;
    let aspect_max =
        if is_flat { clamp_or_low(area.w / area.h, ASPECT_FLAT.0, ASPECT_FLAT.1) } else { ASPECT_MAX };
    let spacing = EvenSpacing::new(clamp_or_low(area.w / area.h, 1.0 / aspect_max, aspect_max));
    let angle = |index: usize| {
        let even = TAU * index as f64 / count.max(1) as f64 - FRAC_PI_2 + turn;
        if is_very_flat || is_crowded { spacing.angle(even) } else { even }
    };
    let side = |angle: f64| match (angle.cos(), angle.sin()) {
        _ if size.detail == Detail::SmallDisc => Side::Below,
        (cos, sin) if cos.abs() < steep && sin < -1e-9 => Side::Above,
        (cos, _) if cos.abs() < steep => Side::Below,
        (cos, _) if cos < 0.0 => Side::Left,
        _ => Side::Right,
    };
    let units: Vec<(f64, f64, Side)> = (0..count)
        .map(|index| {
            let angle = angle(index);
            let (y, x) = f64::sin_cos(angle);
            // The label of a single server is away from the clients.
            if count == 1 { (0.0, 0.0, Side::Above) } else { (x, y, side(angle)) }
        })
        .collect();
    let reach = |index: usize| move |unit: &(f64, f64, Side)| size.extents(unit.2)[index];
    let across: Vec<_> = units.iter().map(|unit| (unit.0, reach(3)(unit), reach(1)(unit))).collect();
    let down: Vec<_> = units.iter().map(|unit| (unit.1, reach(0)(unit), reach(2)(unit))).collect();
    let (rx, ry) = (max_radius(&across, area.w), max_radius(&down, area.h));
    let (rx, ry) = (rx.min(ry * aspect_max), ry.min(rx * aspect_max));
    let (cx, cy) = (middle(&across, rx, area.w), middle(&down, ry, area.h));
    units
        .iter()
        .map(|(x, y, side)| size.spot(Point::new(cx + x * rx, cy + y * ry), *side, MemberKind::Server))
        .collect()
}

/// Maps evenly spaced angles to angles that divide an ellipse's perimeter into equal arcs.
struct EvenSpacing {
    lengths: Vec<f64>,
    total: f64,
}

impl EvenSpacing {
    fn new(aspect: f64) -> Self {
        let lengths: Vec<f64> = (0..PERIMETER_SEGMENTS)
            .map(|piece| {
                let angle = TAU * (f64::from(piece) + 0.5) / f64::from(PERIMETER_SEGMENTS);
                let (y, x) = f64::sin_cos(angle);
                Point::default().distance(Point::new(x * aspect, y))
            })
            .collect();
        Self { total: lengths.iter().sum(), lengths }
    }

    fn angle(&self, turn: f64) -> f64 {
        let wanted = fraction((turn + FRAC_PI_2) / TAU) * self.total;
        let mut covered = 0.0;
        for (piece, length) in (0..).zip(&self.lengths) {
            if covered + length >= wanted {
                return TAU * (f64::from(piece) + (wanted - covered) / length)
                    / f64::from(PERIMETER_SEGMENTS)
                    - FRAC_PI_2;
            }
            covered += length;
        }
        turn
    }
}

/// Returns the fractional part of a number of turns.
fn fraction(turns: f64) -> f64 {
    turns - turns.floor()
}

/// The number of segments that approximate an ellipse's perimeter.
const PERIMETER_SEGMENTS: u32 = 128;

/// Returns the largest radius at which all nodes fit into `length` on one axis. Each of `units` holds a node's coordinate on the
/// unit circle, and its extents before and after its centre.
fn max_radius(units: &[(f64, f64, f64)], length: f64) -> f64 {
    // Comparing all pairs takes quadratic time, so a large cluster is sampled.
    let sample: Vec<_> = if units.len() <= 60 {
        units.to_vec()
    } else {
        units.iter().step_by(units.len() / 60).copied().collect()
    };
    let mut radius = length;
    for &(low, before, _) in &sample {
        for &(high, _, after) in &sample {
            if high - low > 1e-6 {
                radius = radius.min((length - 2.0 * PAD - before - after) / (high - low));
            }
        }
    }
    radius.max(1.0)
}

/// Returns the ring's centre on one axis, such that all nodes stay within `length`.
fn middle(units: &[(f64, f64, f64)], radius: f64, length: f64) -> f64 {
    let low = units.iter().map(|(unit, before, _)| PAD + before - radius * unit).fold(f64::MIN, f64::max);
    let high =
        units.iter().map(|(unit, _, after)| length - PAD - after - radius * unit).fold(f64::MAX, f64::min);
    (low + high) / 2.0
}

/// Returns a centred row of clients, at least `apart` pixels apart if there is room.
fn client_row(count: usize, area: Area, square: &NodeSize, y: f64, apart: f64) -> Vec<Spot> {
    let width = square.block_w.max(square.reach() * 2.0);
    let pitch = (width + if area.compact { 7.0 } else { 16.0 })
        .max(apart)
        .min((area.w - 2.0 * PAD - width) / (count.max(2) - 1) as f64);
    let first = area.w / 2.0 - pitch * (count.max(1) - 1) as f64 / 2.0;
    (0..count)
        .map(|index| {
            square.spot(Point::new(first + pitch * index as f64, y), Side::Below, MemberKind::Client)
        })
        .collect()
}

/// The extra gap between bands in the line layout, as a fraction of the distance between neighbours.
const BAND_GAP: f64 = 0.6;

/// Returns the positions of the servers in the line layout, grouped by band, with room for the arches of their messages.
fn line_spots(rows: &[u8], clients: usize, area: Area, size: &NodeSize, strip: f64) -> Vec<Spot> {
    let count = rows.len();
    let places = (count.max(2) - 1) as f64 + f64::from(rows.iter().copied().max().unwrap_or(0)) * BAND_GAP;
    let row = area.w >= area.h;
    let side = if row { Side::Below } else { Side::Right };
    let extents = size.extents(side);
    let (length, before, after) =
        if row { (area.w, extents[3], extents[1]) } else { (area.h, extents[0], extents[2]) };
    let pitch = (length - 2.0 * PAD - before - after) / places;
    let pitch = pitch.min((before + after) * 1.9);
    let used = if count > 1 { pitch * places } else { 0.0 };
    let first = (length - used - before - after) / 2.0 + before;
    let taken = if clients > 0 { strip } else { 0.0 };
    (0..count)
        .map(|index| {
            // Order by band, then by roster index.
            let key = (rows[index], index);
            let place = (0..count).filter(|other| (rows[*other], *other) < key).count();
            let along = first + pitch * (place as f64 + f64::from(key.0) * BAND_GAP);
            let center = if row {
                // Leave room for the arches above and the labels below.
                let y = (area.h * 0.66).min(area.h - PAD - extents[2]).max(PAD + taken + extents[0]);
                Point::new(along, y)
            } else {
                let x = (area.w * 0.6).min(area.w - PAD - extents[1]).max(PAD + taken + extents[3]);
                Point::new(x, along)
            };
            size.spot(center, side, MemberKind::Server)
        })
        .collect()
}

/// Returns the positions of the clients in the line layout: along the top edge, or the left edge if the line is vertical.
fn line_clients(count: usize, area: Area, square: &NodeSize) -> Vec<Spot> {
    if area.w >= area.h {
        return client_row(count, area, square, PAD + square.extents(Side::Below)[0], square.radius * 5.0);
    }
    client_column(count, area, square, PAD + square.extents(Side::Below)[3], area.h / 2.0)
}

/// Returns a column of clients, centred on the y coordinate `middle` if there is room.
fn client_column(count: usize, area: Area, square: &NodeSize, x: f64, middle: f64) -> Vec<Spot> {
    let extents = square.extents(Side::Below);
    // On a wide stage, two clients get room for their quorum rings.
    let gap = if area.compact || count > 2 || area.w < area.h * 2.0 { 12.0 } else { 24.0 };
    let pitch = (extents[0] + extents[2] + gap)
        .min((area.h - 2.0 * PAD - extents[0] - extents[2]) / (count.max(2) - 1) as f64);
    let length = pitch * (count.max(1) - 1) as f64;
    let lowest = (area.h - PAD - extents[2] - length).max(PAD + extents[0]);
    let first = clamp_or_low(middle - length / 2.0, PAD + extents[0], lowest);
    (0..count)
        .map(|index| {
            square.spot(Point::new(x, first + pitch * index as f64), Side::Below, MemberKind::Client)
        })
        .collect()
}
