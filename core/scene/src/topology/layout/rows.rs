//! Places servers of several bands in rows, with the lowest band on top, and computes the fences between their cells.

use super::arrangement::{Area, PAD};
use super::fences::{FenceSegment, Fences};
use super::geometry::{Geometry, Side, Spot};
use super::node_size::NodeSize;
use crate::geometry::{Point, Rect};
use playground_core::id::NodeId;
use playground_core::view::MemberKind;

/// The greatest distance between neighbours in a row, in pixels, unless their labels need more.
const PITCH_MAX: f64 = 340.0;
/// The greatest distance between rows, in pixels.
const ROWS_APART_MAX: f64 = 230.0;

/// Returns the positions of the servers, in roster order. Labels are above the first row and below the others. With `beside`,
/// they are to the right in the inner rows and in rows with a single node.
pub(crate) fn row_spots(rows: &[u8], area: Area, size: &NodeSize, beside: bool) -> Vec<Spot> {
    let last = rows.iter().copied().max().unwrap_or(0);
    let is_alone = |row: u8| rows.iter().filter(|other| **other == row).count() == 1;
    let side = |row: u8| match row {
        // Above or below the node, the label would be between two rows.
        _ if beside && is_alone(row) => Side::Right,
        0 => Side::Above,
        _ if row == last => Side::Below,
        _ if beside => Side::Right,
        _ => Side::Below,
    };
    let (before, after) = (size.extents(side(0))[0], size.extents(side(last))[2]);
    let free = area.h - 2.0 * PAD - before - after;
    let apart = (free / f64::from(last.max(1))).min(ROWS_APART_MAX);
    let top = PAD + before + (free - apart * f64::from(last)) / 2.0;
    let mut taken = [0_u16; 256];
    let spot = |row: &u8| {
        let count = rows.iter().filter(|other| *other == row).count();
        let [_, right, _, left] = size.extents(side(*row));
        let length = area.w - 2.0 * PAD - left - right;
        let pitch = (length / (count.max(2) - 1) as f64).min(PITCH_MAX.max(left + right + 24.0));
        let first = PAD + left + (length - pitch * (count - 1) as f64) / 2.0;
        let place = &mut taken[usize::from(*row)];
        *place += 1;
        let center = Point::new(first + pitch * f64::from(*place - 1), top + apart * f64::from(*row));
        size.spot(center, side(*row), MemberKind::Server)
    };
    rows.iter().map(spot).collect()
}

/// The rectangle around a node that extends halfway to its neighbours and to the adjacent rows.
struct Cell {
    side: usize,
    area: Rect,
}

/// Adds each cell as a ground of its side, and a fence segment between adjacent cells of different sides.
pub(crate) fn fence_rows(fences: &mut Fences, servers: &[NodeId], sides: &[usize], geometry: &Geometry) {
    let center = |id: &NodeId| geometry.spot(*id).map_or(Point::default(), |spot| spot.center);
    // A cell ends halfway to the next node, or at the edge of the stage if there is none.
    let until =
        |at: f64, next: f64, end: f64| if next.is_finite() { ((at + next) / 2.0).floor() } else { end };
    let cell = |(id, side): (&NodeId, &usize)| {
        let me = center(id);
        let (mut up, mut down) = (f64::NEG_INFINITY, f64::INFINITY);
        let (mut left, mut right) = (f64::NEG_INFINITY, f64::INFINITY);
        for other in servers.iter().map(center) {
            match other.y - me.y {
                away if away < -1.0 => up = up.max(other.y),
                away if away > 1.0 => down = down.min(other.y),
                _ if other.x < me.x => left = left.max(other.x),
                _ if other.x > me.x => right = right.min(other.x),
                _ => {}
            }
        }
        let (x, y) = (until(me.x, left, 0.0), until(me.y, up, 0.0));
        let (w, h) = (until(me.x, right, geometry.w) - x, until(me.y, down, geometry.h) - y);
        Cell { side: *side, area: Rect { x, y, w, h } }
    };
    let cells: Vec<Cell> = servers.iter().zip(sides).map(cell).collect();
    let mut segment =
        |a: &Cell, b: &Cell, line| fences.segments.push(FenceSegment { parts: (a.side, b.side), line });
    for (a, b) in
        cells.iter().flat_map(|a| cells.iter().map(move |b| (a, b))).filter(|(a, b)| a.side != b.side)
    {
        let (right, bottom) = (a.area.x + a.area.w, a.area.y + a.area.h);
        let end = right.min(b.area.x + b.area.w);
        if b.area.x == right && b.area.y == a.area.y {
            segment(a, b, vec![Point::new(right, a.area.y), Point::new(right, bottom)]);
        } else if b.area.y == bottom && b.area.x < right && a.area.x < b.area.x + b.area.w {
            segment(a, b, vec![Point::new(a.area.x.max(b.area.x), bottom), Point::new(end, bottom)]);
        }
    }
    let outline = |Cell { side, area }: &Cell| {
        let corner = |x, y| Point::new(area.x + x * area.w, area.y + y * area.h);
        (*side, vec![corner(0.0, 0.0), corner(1.0, 0.0), corner(1.0, 1.0), corner(0.0, 1.0)])
    };
    fences.grounds.extend(cells.iter().map(outline));
}
