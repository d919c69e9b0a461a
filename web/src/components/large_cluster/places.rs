//! The places of a crowd: a sunflower of nodes for each side of a cut.

use super::SIZE;
use crate::stage::shape::Point;
use playground_core::id::NodeId;
use playground_core::view::{CutLink, Frame, MemberKind};
use std::f64::consts::TAU;

/// Room at the rim, and between two sides.
pub(super) const AIR: f64 = 24.0;
/// With more sides than this the cuts are single links, and nobody is moved for them.
const SIDES_MAX: usize = 6;
/// A few servers among many clients stand large in the middle.
const HUBS_MAX: usize = 5;
/// Places in the middle that are left free for them.
const HUB_PLACES: usize = 40;

/// Where everybody stands.
#[derive(Default)]
pub(super) struct Places {
    pub(super) spots: Vec<Point>,
    /// About how far from each other.
    pub(super) pitch: f64,
    pub(super) hubs: usize,
}

impl Places {
    pub(super) fn of(frame: &Frame) -> Self {
        let servers = frame.nodes.iter().filter(|node| node.kind == MemberKind::Server).count();
        let hubs = if servers <= HUBS_MAX { servers } else { 0 };
        let side_of = sides(frame.nodes.len(), &frame.cuts);
        let count = side_of.iter().max().map_or(0, |last| last + 1);
        let sizes: Vec<usize> =
            (0..count).map(|side| side_of.iter().filter(|own| **own == side).count()).collect();
        let free = if hubs > 0 { HUB_PLACES } else { 0 };
        // Seeds of a sunflower: of m the outermost stands √m pitches from the middle.
        let radii: Vec<f64> = sizes.iter().map(|size| ((size + free) as f64).sqrt()).collect();
        let gaps = AIR * (count as f64 + 1.0);
        let across = (SIZE.0 - gaps) / (2.0 * radii.iter().sum::<f64>());
        let pitch = radii.iter().fold(across, |pitch, radius| pitch.min((SIZE.1 / 2.0 - AIR) / radius));
        let wide = radii.iter().map(|radius| 2.0 * radius * pitch).sum::<f64>() + AIR * (count as f64 - 1.0);
        let mut left = (SIZE.0 - wide) / 2.0;
        let mut middles = vec![];
        for radius in &radii {
            middles.push(Point::new(left + radius * pitch, SIZE.1 / 2.0));
            left += 2.0 * radius * pitch + AIR;
        }
        let mut taken = vec![0; count];
        let spots = side_of.iter().enumerate().map(|(at, side)| {
            let middle = middles[*side];
            if frame.nodes[at].kind == MemberKind::Server && hubs > 0 {
                let away = if hubs > 1 { pitch * 3.2 } else { 0.0 };
                return middle.towards(TAU * at as f64 / hubs as f64, away);
            }
            taken[*side] += 1;
            let place = (taken[*side] + free) as f64 - 0.5;
            middle.towards(place * GOLDEN, place.sqrt() * pitch)
        });
        Self { spots: spots.collect(), pitch, hubs }
    }

    pub(super) fn of_node(&self, id: NodeId) -> Point {
        self.spots.get(id.index()).copied().unwrap_or_default()
    }

    /// The node whose dot is at a place, or near it.
    pub(super) fn near(&self, at: Point) -> Option<NodeId> {
        let apart = |id: &NodeId| self.of_node(*id).distance(at);
        let nearest = (0..self.spots.len()).map(NodeId::at).min_by(|a, b| apart(a).total_cmp(&apart(b)))?;
        (apart(&nearest) < self.pitch * 3.0).then_some(nearest)
    }
}

/// The golden angle: so placed, no two seeds stand in line.
const GOLDEN: f64 = 2.399_963_229_728_653;

/// On which side of the cuts each node stands: together are those that are cut from the same others.
pub(super) fn sides(nodes: usize, cuts: &[CutLink]) -> Vec<usize> {
    let mixed = |id: NodeId| (id.index() as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29);
    let mut marks = vec![0_u64; nodes];
    for cut in cuts {
        for (one, other) in [(cut.from, cut.to), (cut.to, cut.from)] {
            marks[one.index()] =
                marks[one.index()].wrapping_add(mixed(other).wrapping_mul(0x2545_f491_4f6c_dd1d));
        }
    }
    let mut known: Vec<u64> = vec![];
    let mut side_of = Vec::with_capacity(nodes);
    for mark in marks {
        let side = known.iter().position(|own| *own == mark).unwrap_or(known.len());
        if side == known.len() {
            known.push(mark);
        }
        if known.len() > SIDES_MAX {
            return vec![0; nodes];
        }
        side_of.push(side);
    }
    side_of
}
