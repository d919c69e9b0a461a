//! The size of the nodes and their blocks at one level of detail.

use super::geometry::{Detail, Roster, Side, Spot};
use crate::geometry::{Point, Rect};
use playground_core::view::MemberKind;

/// The height of a line of text, in pixels.
pub(crate) const LINE: f64 = 18.0;
/// The side of a log square including its gap, in pixels.
pub(crate) const SQUARE: f64 = 17.0;
/// The height of the flags above a log, in pixels. Tight layouts omit them, because the squares also show what is committed.
pub(crate) const FLAGS: f64 = 11.0;
/// The height of a log's squares and its disk line, in pixels.
pub(crate) const LOG: f64 = 23.0;
/// The gap between a node's rings and its block, in pixels.
pub(crate) const GAP: f64 = 7.0;
/// The most nodes that are drawn with normal spacing.
pub(crate) const UNCROWDED_NODES_MAX: usize = 12;
/// The most servers that are drawn with normal spacing.
pub(crate) const UNCROWDED_SERVERS_MAX: usize = 8;

/// Returns whether the cluster is so large that rings and labels are drawn tighter.
pub(crate) fn is_crowded<'a>(kinds: impl Iterator<Item = &'a MemberKind>) -> bool {
    let (mut members, mut servers) = (0, 0);
    for kind in kinds {
        members += 1;
        servers += usize::from(*kind == MemberKind::Server);
    }
    members > UNCROWDED_NODES_MAX || servers > UNCROWDED_SERVERS_MAX
}

/// The dimensions of a node at one level of detail, in pixels.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NodeSize {
    /// How much is drawn.
    pub detail: Detail,
    /// Radius of a disc.
    pub radius: f64,
    /// The distance from the disc's edge to the outermost ring.
    pub rings: f64,
    /// The width of the block.
    pub block_w: f64,
    /// The height of the block; 0 if there is none.
    pub block_h: f64,
}

impl NodeSize {
    /// Returns the dimensions for a level of detail and a disc radius.
    pub(crate) fn of(detail: Detail, radius: f64, roster: &Roster, compact: bool) -> Self {
        let tight = compact || is_crowded(roster.kinds.iter());
        let rings = match radius {
            _ if !tight => 22.0,
            small if small < 24.0 => 14.0,
            _ => 16.0,
        };
        let label_w: f64 = match tight {
            // Wide enough for a value and its ballot.
            true if roster.is_banded() => 92.0,
            true if radius < 24.0 => 64.0,
            true => 80.0,
            false if roster.is_banded() => 160.0,
            false => 112.0,
        };
        let (block_w, block_h) = match detail {
            Detail::Squares(count) => {
                let flags = if tight { 0.0 } else { FLAGS };
                (label_w.max(count as f64 * SQUARE + 16.0), LINE + flags + LOG + 2.0)
            }
            Detail::Label => (label_w, LINE),
            // Leave room for a label, which only nodes with an uncommon role show.
            Detail::SmallDisc if radius >= 20.0 && roster.is_banded() => (label_w, LINE - 3.0),
            Detail::SmallDisc if radius >= 20.0 && !compact => (64.0, LINE - 3.0),
            Detail::SmallDisc | Detail::Dot => (0.0, 0.0),
        };
        let rings = match detail {
            Detail::SmallDisc if radius >= 20.0 => 14.0,
            Detail::SmallDisc => 4.0,
            Detail::Dot => 2.0,
            _ => rings,
        };
        Self { detail, radius, rings, block_w, block_h }
    }

    /// Returns the radius including the rings.
    pub(crate) fn reach(&self) -> f64 {
        self.radius + self.rings
    }

    /// Returns how far a node and its block extend from the centre: up, right, down and left.
    pub(crate) fn extents(&self, side: Side) -> [f64; 4] {
        let reach = self.reach();
        let (wide, high) = (reach.max(self.block_w / 2.0), reach.max(self.block_h / 2.0));
        if self.block_h == 0.0 {
            return [reach; 4];
        }
        match side {
            Side::Above => [reach + GAP + self.block_h, wide, reach, wide],
            Side::Below => [reach, wide, reach + GAP + self.block_h, wide],
            Side::Right => [high, reach + GAP + self.block_w, high, reach],
            Side::Left => [high, reach, high, reach + GAP + self.block_w],
        }
    }

    /// Returns the pixels left for the flags over a log, if a node's label and log together may be `block_h` high.
    pub(crate) fn flags(block_h: f64) -> f64 {
        (block_h - LINE - LOG - 2.0).max(0.0)
    }

    /// Returns a node of this size at `center`, with its block on `side`.
    pub(crate) fn spot(&self, center: Point, side: Side, kind: MemberKind) -> Spot {
        let away = self.reach() + GAP;
        let (w, h) = (self.block_w, self.block_h);
        let block = match side {
            Side::Above => Rect { x: center.x - w / 2.0, y: center.y - away - h, w, h },
            Side::Below => Rect { x: center.x - w / 2.0, y: center.y + away, w, h },
            Side::Right => Rect { x: center.x + away, y: center.y - h / 2.0, w, h },
            Side::Left => Rect { x: center.x - away - w, y: center.y - h / 2.0, w, h },
        };
        Spot { center, radius: self.radius, reach: self.reach(), kind, side, block }
    }
}
