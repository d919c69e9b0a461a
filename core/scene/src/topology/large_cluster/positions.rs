//! Places the nodes of a large cluster: each side of a partition is a disc, filled like the seeds of a sunflower.

use crate::geometry::Point;
use playground_engine::id::NodeId;
use playground_engine::view::{CutLink, Frame, MemberKind, NodeFrame};
use std::f64::consts::TAU;

/// The gap at the edge of the drawing and between two sides, in pixels.
const GAP: f64 = 24.0;
/// More sides than this come from cuts of single links, for which no node is moved.
const SIDES_MAX: usize = 6;
/// Up to this many servers are hubs: they are drawn large, in the middle of their clients.
const HUBS_MAX: usize = 5;
/// The number of positions in the middle of a disc that are left free for hubs.
const HUB_SLOTS: usize = 40;
/// The angle from one node to the next, in radians. With it no two nodes line up.
const GOLDEN_ANGLE: f64 = 2.399_963_229_728_653;

/// The positions of all nodes.
pub struct Positions {
    /// The centre of each node, by index.
    centers: Vec<Point>,
    /// The scale of the spiral, in pixels. Neighbours are a little further apart than this.
    pub spacing: f64,
    /// The radius of a hub, in pixels.
    pub(super) hub_radius: f64,
    has_hubs: bool,
}

impl Positions {
    /// Places the nodes of a frame, with the sides of its partition next to each other.
    pub fn of(frame: &Frame, width: f64, height: f64) -> Self {
        let servers = frame.nodes.iter().filter(|node| node.kind == MemberKind::Server).count();
        let has_hubs = (1..=HUBS_MAX).contains(&servers);
        let reserved = if has_hubs { HUB_SLOTS } else { 0 };
        let sides = partition_sides(frame.nodes.len(), &frame.cuts);
        let side_count = sides.iter().max().map_or(0, |last| last + 1);
        let mut slots = vec![reserved; side_count];
        for &side in &sides {
            slots[side] += 1;
        }
        let (disc_centers, spacing) = arrange_discs(&slots, width, height);
        let mut used_slots = vec![reserved; side_count];
        let centers = frame.nodes.iter().zip(sides).map(|(node, side)| {
            if has_hubs && node.kind == MemberKind::Server {
                let distance = if servers > 1 { spacing * 3.2 } else { 0.0 };
                return disc_centers[side].towards(TAU * node.id.index() as f64 / servers as f64, distance);
            }
            used_slots[side] += 1;
            let slot = used_slots[side] as f64 - 0.5;
            disc_centers[side].towards(slot * GOLDEN_ANGLE, slot.sqrt() * spacing)
        });
        let hub_radius = spacing * if servers > 1 { 2.6 * (TAU / 2.0 / servers as f64).sin() } else { 4.0 };
        Self { centers: centers.collect(), spacing, hub_radius, has_hubs }
    }

    /// Returns the centre of a node.
    pub(super) fn center(&self, id: NodeId) -> Point {
        self.centers.get(id.index()).copied().unwrap_or_default()
    }

    /// Returns whether a node is drawn large, as one of a few servers among many clients.
    pub(super) fn is_hub(&self, node: &NodeFrame) -> bool {
        self.has_hubs && node.kind == MemberKind::Server
    }

    /// Returns the node nearest to a point; `None` if no node is close to it.
    pub fn node_near(&self, point: Point) -> Option<NodeId> {
        let distances = self.centers.iter().map(|center| center.distance(point));
        let (index, distance) = distances.enumerate().min_by(|(_, a), (_, b)| a.total_cmp(b))?;
        (distance < self.spacing * 3.0).then(|| NodeId::at(index))
    }
}

/// Returns the centres of a row of discs with these numbers of slots, and the largest spacing at which they fit.
fn arrange_discs(slots: &[usize], width: f64, height: f64) -> (Vec<Point>, f64) {
    // The outermost of n slots is √n spacings from the centre.
    let radii: Vec<f64> = slots.iter().map(|&count| (count as f64).sqrt()).collect();
    let discs = slots.len() as f64;
    let spacing_by_width = (width - GAP * (discs + 1.0)) / (2.0 * radii.iter().sum::<f64>());
    let spacing = radii.iter().map(|radius| (height / 2.0 - GAP) / radius).fold(spacing_by_width, f64::min);
    let row_width = radii.iter().map(|radius| 2.0 * radius * spacing).sum::<f64>() + GAP * (discs - 1.0);
    let mut left = (width - row_width) / 2.0;
    let mut centers = Vec::new();
    for radius in radii {
        centers.push(Point::new(left + radius * spacing, height / 2.0));
        left += 2.0 * radius * spacing + GAP;
    }
    (centers, spacing)
}

/// Returns the index of each node's side. Nodes that are cut off from the same other nodes are on the same side.
fn partition_sides(node_count: usize, cuts: &[CutLink]) -> Vec<usize> {
    // A partition of 1,000 nodes cuts up to 500,000 links, so each node's set of cut peers is compared by a sum of hashes.
    let hash = |id: NodeId| {
        let mixed = (id.index() as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29);
        mixed.wrapping_mul(0x2545_f491_4f6c_dd1d)
    };
    let mut signatures = vec![0_u64; node_count];
    for cut in cuts {
        for (node, peer) in [(cut.from, cut.to), (cut.to, cut.from)] {
            signatures[node.index()] = signatures[node.index()].wrapping_add(hash(peer));
        }
    }
    let mut distinct = Vec::new();
    let mut sides = Vec::with_capacity(node_count);
    for signature in signatures {
        let side = distinct.iter().position(|&known| known == signature).unwrap_or(distinct.len());
        if side == distinct.len() {
            distinct.push(signature);
        }
        if distinct.len() > SIDES_MAX {
            return vec![0; node_count];
        }
        sides.push(side);
    }
    sides
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry;
    use playground_engine::action::{Command, CutFate, Ways};
    use playground_engine::recipe::Recipe;
    use playground_engine::view::Lens;

    const WIDTH: f64 = 1_000.0;
    const HEIGHT: f64 = 600.0;

    /// Returns the first frame of a run, with the first `cut_off` nodes partitioned from the rest.
    fn frame(slug: &str, nodes: u64, cut_off: Option<usize>) -> Frame {
        let recipe = Recipe { params: vec![("n".into(), nodes)], ..Recipe::new(slug) };
        let mut session = registry::open(&recipe).unwrap();
        if let Some(cut_off) = cut_off {
            let count = session.frame(&Lens::default()).nodes.len();
            let (from, to) = (0..count).map(NodeId::at).partition(|id| id.index() < cut_off);
            session.command(Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }).unwrap();
        }
        session.frame(&Lens::default())
    }

    #[test]
    fn a_thousand_nodes_fit_in_the_drawing_without_overlap() {
        for (slug, nodes, cut_off) in
            [("gossip", 1_000, None), ("gossip", 1_000, Some(500)), ("retry", 200, None)]
        {
            let positions = Positions::of(&frame(slug, nodes, cut_off), WIDTH, HEIGHT);
            for (index, &center) in positions.centers.iter().enumerate() {
                assert!(
                    (0.0..WIDTH).contains(&center.x) && (0.0..HEIGHT).contains(&center.y),
                    "{slug}: {center:?}"
                );
                let is_apart = |other: &Point| other.distance(center) > positions.spacing;
                assert!(positions.centers[..index].iter().all(is_apart), "{slug}: {index} is hidden");
                assert_eq!(positions.node_near(center), Some(NodeId::at(index)));
            }
        }
    }

    #[test]
    fn the_sides_of_a_partition_are_drawn_apart() {
        let positions = Positions::of(&frame("gossip", 1_000, Some(300)), WIDTH, HEIGHT);
        let (left, right) = positions.centers.split_at(300);
        let left_end = left.iter().map(|center| center.x).fold(0.0, f64::max);
        let right_start = right.iter().map(|center| center.x).fold(f64::MAX, f64::min);
        assert!(right_start > left_end + GAP / 2.0);
    }

    #[test]
    fn nodes_with_the_same_cut_peers_share_a_side() {
        assert_eq!(partition_sides(4, &[]), [0; 4]);
        let cut = CutLink { from: NodeId(0), to: NodeId(1), holds: false };
        assert_eq!(partition_sides(3, &[cut]), [0, 1, 2]);
    }
}
