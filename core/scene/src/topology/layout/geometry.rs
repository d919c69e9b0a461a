//! The positions of all nodes, as a function of the cluster and the stage's size.
//!
//! One unit is one pixel, or more under a theme with larger text, so text keeps its size on every screen. Labels are on the outer
//! side of their node, because messages fly on the inner.

use super::arrangement::PAD;
use super::fitting;
use super::node_size::NodeSize;
use super::paths::ROUTED_NODES_MAX;
use crate::geometry::{Point, Rect};
use crate::topology::curve::Lane;
use playground_core::id::NodeId;
use playground_core::view::{Frame, MemberKind, Panel};
use std::cell::RefCell;

use crate::topology::Placement;

/// The properties of a cluster that its layout depends on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Roster {
    /// The kind of each member, in roster order.
    pub kinds: Vec<MemberKind>,
    /// The row of each node, from the top. Each band of servers has a row; with a single band all are 0.
    pub rows: Vec<u8>,
    /// Whether logs are drawn beside nodes.
    pub has_log: bool,
}

impl Roster {
    /// Returns the roster of a frame.
    pub fn of(frame: &Frame) -> Self {
        let servers = || frame.nodes.iter().filter(|node| node.kind == MemberKind::Server);
        let row = |of: u8| (0..of).filter(|band| servers().any(|node| node.band == *band)).count() as u8;
        Self {
            kinds: frame.nodes.iter().map(|node| node.kind).collect(),
            rows: frame.nodes.iter().map(|node| row(node.band)).collect(),
            has_log: frame
                .nodes
                .iter()
                .any(|node| node.view.panels.iter().any(|panel| matches!(panel, Panel::Log(_)))),
        }
    }

    /// Returns whether the servers are in several rows.
    pub(crate) fn is_banded(&self) -> bool {
        self.servers().any(|row| row > 0)
    }

    /// Returns the row of each server.
    pub(crate) fn servers(&self) -> impl Iterator<Item = u8> {
        let all = self.kinds.iter().zip(&self.rows);
        all.filter(|(kind, _)| **kind == MemberKind::Server).map(|(_, row)| *row)
    }
}

/// How much of each node is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    /// Disc, rings, role and a log of this many squares.
    Squares(usize),
    /// Disc, ring and role.
    Label,
    /// A small disc with its name.
    SmallDisc,
    /// A dot.
    Dot,
}

/// The side of a node on which its label and log are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Side {
    /// Above the node.
    Above,
    /// Below the node.
    Below,
    /// Left of the node, right-aligned.
    Left,
    /// Right of the node, left-aligned.
    Right,
}

/// The position and size of one node.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Spot {
    /// The centre.
    pub center: Point,
    /// Radius of its disc, or half the edge of a client's square.
    pub radius: f64,
    /// The radius including the rings around the disc.
    pub reach: f64,
    /// Whether it is a server's disc or a client's square.
    pub kind: MemberKind,
    /// The side of its label.
    pub(crate) side: Side,
    /// The box of its label and log; empty for a dot.
    pub block: Rect,
}

impl Spot {
    /// Moves the node and its block by an offset.
    pub(crate) fn shift(&mut self, x: f64, y: f64) {
        self.center = Point::new(self.center.x + x, self.center.y + y);
        self.block = Rect { x: self.block.x + x, y: self.block.y + y, ..self.block };
    }

    /// Returns the bounding box of the disc with its rings.
    pub fn disc(&self) -> Rect {
        Rect::around(self.center, self.reach * 2.0, self.reach * 2.0)
    }

    /// Returns the bounding box of the disc, its rings and its block.
    pub fn whole(&self) -> Rect {
        if self.block.h > 0.0 { self.disc().union(&self.block) } else { self.disc() }
    }

    /// Returns the distance from the centre at which messages start and end.
    pub(crate) fn rim(&self) -> f64 {
        let gap = match self.reach - self.radius {
            _ if self.radius < 4.0 => 4.0,
            rings if (14.0..18.0).contains(&rings) && self.kind == MemberKind::Server => RIM_GAP_TIGHT,
            _ if self.kind == MemberKind::Client => RIM_GAP_CLIENT,
            _ => RIM_GAP,
        };
        self.reach + gap
    }
}

/// The gap between a node's rings and a lane, in pixels: half a capsule, so that a message does not cover its sender.
const RIM_GAP: f64 = 17.0;

/// The gap at a client, whose square has corners.
const RIM_GAP_CLIENT: f64 = 20.0;

/// The gap at a server with narrow rings. A capsule may touch them, but not the disc.
const RIM_GAP_TIGHT: f64 = 11.0;

/// The positions of all nodes on a stage of a given size.
#[derive(Debug, Clone)]
pub struct Geometry {
    /// Width of the stage.
    pub w: f64,
    /// Height of the stage.
    pub h: f64,
    /// How much of each node is drawn.
    pub(crate) detail: Detail,
    /// Whether space is scarce, as on a phone.
    pub compact: bool,
    /// Screen pixels in a unit: more than 1 where a theme wants larger text.
    pub zoom: f64,
    /// Ring or line. A line is vertical if the stage is taller than wide.
    pub layout: Placement,
    /// The row of each node; all 0 if the servers are in a single band.
    rows: Vec<u8>,
    /// The centroid of the servers.
    pub center: Point,
    /// The position of each node, in roster order.
    pub spots: Vec<Spot>,
    /// A cache of the lane for each ordered pair of nodes. It is empty for a large cluster.
    pub(super) lanes: RefCell<Vec<Option<Lane>>>,
    /// A cache of the link's line for each pair, likewise.
    pub(super) links: RefCell<Vec<Option<Lane>>>,
}

impl PartialEq for Geometry {
    fn eq(&self, other: &Self) -> bool {
        (self.w, self.h, self.compact, self.layout) == (other.w, other.h, other.compact, other.layout)
            && (self.detail, self.zoom) == (other.detail, other.zoom)
            && self.spots == other.spots
    }
}

impl Geometry {
    /// Returns the layout of a frame on a stage of this size, with each client on its side of any partition.
    pub fn of(frame: &Frame, layout: Placement, w: f64, h: f64) -> Self {
        Self::new(&Roster::of(frame), layout, w, h, super::is_compact(w, h)).with_clients_placed(frame)
    }

    /// Returns the most detailed layout that fits a stage of this size.
    pub fn new(roster: &Roster, layout: Placement, w: f64, h: f64, compact: bool) -> Self {
        let (detail, spots) = fitting::plan_with_margin(roster, layout, w, h, compact);
        let servers = || spots.iter().filter(|spot| spot.kind == MemberKind::Server);
        let count = servers().count().max(1) as f64;
        let sum = servers()
            .fold(Point::default(), |sum, spot| Point::new(sum.x + spot.center.x, sum.y + spot.center.y));
        let center = Point::new(sum.x / count, sum.y / count);
        let pairs = if spots.len() > ROUTED_NODES_MAX { 0 } else { spots.len() * spots.len() };
        let lanes = RefCell::new(vec![None; pairs]);
        let rows = roster.rows.clone();
        let links = lanes.clone();
        Self { w, h, detail, compact, zoom: 1.0, layout, rows, center, spots, lanes, links }
    }

    /// Returns a ring of servers without labels around the centre of the stage, whose positions the caller has chosen.
    pub(crate) fn of_discs(centers: &[Point], radius: f64, w: f64, h: f64) -> Self {
        let spot = |&center: &Point| Spot {
            center,
            radius,
            reach: radius,
            kind: MemberKind::Server,
            side: Side::Below,
            block: Rect::around(center, 0.0, 0.0),
        };
        Self {
            w,
            h,
            detail: Detail::SmallDisc,
            compact: super::is_compact(w, h),
            zoom: 1.0,
            layout: Placement::Ring,
            rows: vec![0; centers.len()],
            center: Point::new(w / 2.0, h / 2.0),
            spots: centers.iter().map(spot).collect(),
            lanes: RefCell::default(),
            links: RefCell::default(),
        }
    }

    /// Returns the same layout with a zoom factor.
    #[must_use]
    pub fn zoomed(self, zoom: f64) -> Self {
        Self { zoom, ..self }
    }

    /// Returns the same layout on a stage of another size; `None` if a node would be in the margin or beyond it.
    pub fn cropped(self, w: f64, h: f64) -> Option<Self> {
        self.spots.iter().all(|spot| spot.whole().grown(PAD).is_inside(w, h)).then_some(Self { w, h, ..self })
    }

    /// Returns the same layout with one node moved.
    #[must_use]
    pub(crate) fn moved(mut self, id: NodeId, to: Point) -> Self {
        if let Some(spot) = self.spots.get_mut(id.index()) {
            spot.shift(to.x - spot.center.x, to.y - spot.center.y);
        }
        self.lanes.get_mut().fill(None);
        self.links.get_mut().fill(None);
        self
    }

    /// Returns whether the servers are in several rows, one for each band.
    pub(crate) fn is_banded(&self) -> bool {
        self.rows.iter().any(|row| *row > 0)
    }

    /// Returns whether two nodes are expected to exchange messages: a client and a server, or two servers. With several bands,
    /// the servers must be in adjacent rows.
    pub(crate) fn is_linked(&self, a: NodeId, b: NodeId) -> bool {
        let kind = |id: NodeId| self.spots[id.index()].kind;
        let apart = self.rows[a.index()].abs_diff(self.rows[b.index()]);
        match (kind(a), kind(b)) {
            (MemberKind::Server, MemberKind::Server) => a != b && (apart == 1 || !self.is_banded()),
            (MemberKind::Client, MemberKind::Client) => false,
            _ => true,
        }
    }

    /// Returns whether there is room for flags above the logs.
    pub(crate) fn has_flags(&self) -> bool {
        self.spots.iter().any(|spot| NodeSize::flags(spot.block.h) > 0.0)
    }

    /// Returns the position of a node.
    pub fn spot(&self, id: NodeId) -> Option<&Spot> {
        self.spots.get(id.index())
    }

    /// Returns whether the line layout is horizontal.
    pub(crate) fn is_row(&self) -> bool {
        self.w >= self.h
    }

    /// Returns whether the stage is both narrow and low, as on a phone.
    pub(crate) fn is_cramped(&self) -> bool {
        self.w < 520.0 && self.h < 420.0
    }
}
