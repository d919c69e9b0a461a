//! The input and the output of placing nodes: a cluster's members, and the position of each member.

use super::card_size::CardSize;
use crate::geometry::{Point, Rect};
use playground_engine::view::{Arrangement, Frame, MemberKind};

/// The properties of a cluster that its layout depends on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Roster {
    /// For each node, in order of id: whether it is a server or a client, and its band (its tier in the layout).
    pub(super) members: Vec<(MemberKind, u8)>,
    pub(super) arrangement: Arrangement,
}

impl Roster {
    /// Returns the roster of a frame.
    pub fn of(frame: &Frame, arrangement: Arrangement) -> Self {
        Self { members: frame.nodes.iter().map(|node| (node.kind, node.band)).collect(), arrangement }
    }

    /// Returns a roster of `servers` servers followed by `clients` clients, arranged as a ring.
    pub fn ring(servers: usize, clients: usize) -> Self {
        let members =
            [vec![(MemberKind::Server, 0); servers], vec![(MemberKind::Client, 0); clients]].concat();
        Self { members, arrangement: Arrangement::Ring }
    }
}

/// The position and size of one node.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Spot {
    /// The centre.
    pub center: Point,
    /// Whether the node is a server or a client.
    pub kind: MemberKind,
    pub(crate) size: CardSize,
}

impl Spot {
    /// Returns the area of the card.
    pub fn card(&self) -> Rect {
        Rect::around(self.center, self.size.w, self.size.h)
    }

    /// Returns the area of the node's card, including the term tab and the icons that extend above the card.
    pub fn outer(&self) -> Rect {
        let (card, rise) = (self.card(), self.size.tab_rise());
        Rect { y: card.y - rise, h: card.h + rise, ..card }
    }
}
