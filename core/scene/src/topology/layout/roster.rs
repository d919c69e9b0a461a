//! The input and the output of placing nodes: a cluster's members, and the position of each member.

use super::card_size::CardSize;
use crate::geometry::{Point, Rect};
use crate::{Font, node_name};
use playground_engine::id::NodeId;
use playground_engine::regions::RegionMap;
use playground_engine::view::{Arrangement, Frame, MemberKind, TopologyPlace};
use std::sync::Arc;

/// The input to a cluster's layout: each node's kind and tier, and the arrangement that the protocol asks for.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Roster {
    /// For each node, in order of id: whether it is a server or a client, and its tier, which decides its row in the layout.
    pub(super) members: Vec<(MemberKind, u8)>,
    pub(super) arrangement: Arrangement,
    /// The rows that the protocol asks for. Unless empty, they replace the tiers and the arrangement.
    pub(super) rows: Vec<Vec<NodeId>>,
    pub(super) unused: Vec<NodeId>,
    /// The regions, if the run has any. They replace all of the above but the members.
    pub(super) regions: Option<Arc<RegionMap>>,
    /// Whether a band under the nodes shows a part that is not simulated.
    pub(super) has_band: bool,
    pub(super) place: TopologyPlace,
    /// The width of the widest name that is a word, in pixels of the smallest font.
    pub(super) name_width: u16,
}

impl Roster {
    /// Collects the kind and layout tier of each node in `frame`. `place` is the place that the front end gives the topology.
    pub fn of(frame: &Frame, place: TopologyPlace) -> Self {
        Self {
            members: frame.nodes.iter().map(|node| (node.kind, node.band)).collect(),
            arrangement: frame.annotations.arrangement,
            rows: frame.annotations.rows.clone(),
            unused: if frame.regions.is_some() { vec![] } else { frame.annotations.unused.clone() },
            regions: frame.regions.clone(),
            has_band: frame.annotations.unsimulated.is_some(),
            place,
            name_width: node_name::widest(frame.nodes.iter().map(|node| &node.name), Font::SMALL.bold())
                as u16,
        }
    }

    /// Returns a roster of `servers` servers followed by `clients` clients, arranged as a ring.
    pub fn ring(servers: usize, clients: usize) -> Self {
        let members =
            [vec![(MemberKind::Server, 0); servers], vec![(MemberKind::Client, 0); clients]].concat();
        Self { members, ..Self::default() }
    }

    pub(super) fn is_used(&self, index: usize) -> bool {
        !self.unused.contains(&NodeId::at(index))
    }
}

/// The position and size of one node.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Spot {
    /// The centre of the node's box.
    pub center: Point,
    /// Whether the node is a server or a client.
    pub kind: MemberKind,
    pub(crate) size: CardSize,
}

impl Spot {
    /// Returns the rectangle of the box that represents the node.
    pub fn card(&self) -> Rect {
        Rect::around(self.center, self.size.w, self.size.h)
    }

    /// Returns the node's box, extended upwards to include the term label and the icons on its top edge.
    pub fn outer(&self) -> Rect {
        let (card, rise) = (self.card(), self.size.tab_rise());
        Rect { y: card.y - rise, h: card.h + rise, ..card }
    }
}
