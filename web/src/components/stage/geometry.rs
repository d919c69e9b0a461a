//! Where everything stands: a pure function of who there is and how large the stage is.
//!
//! One unit is one pixel (more under a theme with larger text), so that text keeps its size on every screen. The plan is found by trying: from the most
//! generous (large discs, eight log squares) to the most frugal (dots), the first whose boxes don't touch is taken.
//! Labels stand on the outer side of their node, since messages fly on the inner.

use super::draft::Draft;
use super::place;
use super::shape::{Lane, Point, Rect};
use super::ways::LANES_CHECKED_MAX;
use playground_core::id::NodeId;
use playground_core::view::{Frame, MemberKind, Panel};
use std::cell::RefCell;

pub use super::Layout;

/// The members of a cluster, as far as places depend on them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Roster {
    /// The kind of each member, in roster order.
    pub kinds: Vec<MemberKind>,
    /// The row of each server, from the top, where bands are drawn apart; 0 throughout where there is but one band.
    pub rows: Vec<u8>,
    /// Whether logs are drawn beside nodes.
    pub has_log: bool,
}

impl Roster {
    /// Of a frame.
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
}

impl Roster {
    /// Whether servers stand in several bands.
    pub fn is_banded(&self) -> bool {
        self.servers().any(|row| row > 0)
    }

    /// The row of each server.
    pub fn servers(&self) -> impl Iterator<Item = u8> {
        let all = self.kinds.iter().zip(&self.rows);
        all.filter(|(kind, _)| **kind == MemberKind::Server).map(|(_, row)| *row)
    }
}

/// How much of each node is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// Disc, ring, role and a log of so many squares.
    Squares(usize),
    /// Disc, ring and role.
    Words,
    /// A small disc with its name.
    Bead,
    /// A dot.
    Dot,
}

/// On which side of a node its words and its log stand.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    /// Over it.
    Above,
    /// Under it.
    Below,
    /// To its left, flush right.
    Left,
    /// To its right, flush left.
    Right,
}

/// The place of one node.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Spot {
    /// Its middle.
    pub center: Point,
    /// Radius of its disc, or half the edge of a client's square.
    pub radius: f64,
    /// Radius of all that is drawn around the disc.
    pub reach: f64,
    /// Disc or square.
    pub kind: MemberKind,
    /// Where its words stand.
    pub side: Side,
    /// The box of its words and its log; empty for dots.
    pub block: Rect,
}

impl Spot {
    /// Moves it.
    pub fn shift(&mut self, x: f64, y: f64) {
        self.center = Point::new(self.center.x + x, self.center.y + y);
        self.block = Rect { x: self.block.x + x, y: self.block.y + y, ..self.block };
    }

    /// The box of the disc with all its rings.
    pub fn disc(&self) -> Rect {
        Rect::around(self.center, self.reach * 2.0, self.reach * 2.0)
    }

    /// The box of all that belongs to it, words included.
    pub fn whole(&self) -> Rect {
        if self.block.h > 0.0 { self.disc().with(&self.block) } else { self.disc() }
    }

    /// How far from the middle messages leave and land.
    pub fn rim(&self) -> f64 {
        let gap = match self.reach - self.radius {
            _ if self.radius < 4.0 => 4.0,
            rings if (14.0..18.0).contains(&rings) && self.kind == MemberKind::Server => RIM_GAP_TIGHT,
            _ if self.kind == MemberKind::Client => RIM_GAP_CLIENT,
            _ => RIM_GAP,
        };
        self.reach + gap
    }
}

/// Half a capsule, so that one never covers what it leaves.
const RIM_GAP: f64 = 17.0;

/// The same at a square, whose edge is nearer than that of its ring.
const RIM_GAP_CLIENT: f64 = 20.0;

/// The same where rings are drawn closer: a capsule may touch them, not the disc.
const RIM_GAP_TIGHT: f64 = 11.0;

/// Where everything stands.
#[derive(Debug, Clone)]
pub struct Geometry {
    /// Width of the stage.
    pub w: f64,
    /// Height of the stage.
    pub h: f64,
    /// How much of each node is drawn.
    pub detail: Detail,
    /// Whether space is scarce, as on a phone.
    pub compact: bool,
    /// Screen pixels in a unit: more than 1 where a theme wants larger text.
    pub zoom: f64,
    /// Ring or line; a line runs downwards where the stage is taller than wide.
    pub layout: Layout,
    /// The row of each node, where servers stand in rows, one for each band; else 0.
    rows: Vec<u8>,
    /// Middle of the ring.
    pub center: Point,
    /// The place of each node, in roster order.
    pub spots: Vec<Spot>,
    /// Paths found so far, of each pair; none are kept where they are not looked for.
    pub(super) lanes: RefCell<Vec<Option<Lane>>>,
    /// Links at rest found so far, likewise.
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
    /// The best plan for a stage of so many pixels.
    pub fn new(roster: &Roster, layout: Layout, w: f64, h: f64, compact: bool) -> Self {
        let (detail, spots) = place::plan(roster, layout, w, h, compact);
        let servers = || spots.iter().filter(|spot| spot.kind == MemberKind::Server);
        let count = servers().count().max(1) as f64;
        let sum = servers()
            .fold(Point::default(), |sum, spot| Point::new(sum.x + spot.center.x, sum.y + spot.center.y));
        let center = Point::new(sum.x / count, sum.y / count);
        let pairs = if spots.len() > LANES_CHECKED_MAX { 0 } else { spots.len() * spots.len() };
        let lanes = RefCell::new(vec![None; pairs]);
        let rows = roster.rows.clone();
        let links = lanes.clone();
        Self { w, h, detail, compact, zoom: 1.0, layout, rows, center, spots, lanes, links }
    }

    /// The same plan, drawn larger.
    #[must_use]
    pub fn zoomed(self, zoom: f64) -> Self {
        Self { zoom, ..self }
    }

    /// The same plan on a stage of another size; `None` if not all would be seen.
    pub fn seen_through(self, w: f64, h: f64) -> Option<Self> {
        self.spots.iter().all(|spot| spot.whole().is_inside(w, h)).then_some(Self { w, h, ..self })
    }

    /// The same plan with one node elsewhere.
    #[must_use]
    pub fn moved(mut self, id: NodeId, to: Point) -> Self {
        if let Some(spot) = self.spots.get_mut(id.index()) {
            spot.shift(to.x - spot.center.x, to.y - spot.center.y);
        }
        self.lanes.get_mut().fill(None);
        self.links.get_mut().fill(None);
        self
    }

    /// Whether servers stand in rows, one for each band.
    pub fn is_banded(&self) -> bool {
        self.rows.iter().any(|row| *row > 0)
    }

    /// Whether two nodes are likely to talk: servers of one band, or of bands next to each other.
    pub fn is_linked(&self, a: NodeId, b: NodeId) -> bool {
        let kind = |id: NodeId| self.spots[id.index()].kind;
        let apart = self.rows[a.index()].abs_diff(self.rows[b.index()]);
        match (kind(a), kind(b)) {
            (MemberKind::Server, MemberKind::Server) => a != b && (apart == 1 || !self.is_banded()),
            (MemberKind::Client, MemberKind::Client) => false,
            _ => true,
        }
    }

    /// Whether there is room for flags over logs.
    pub fn has_flags(&self) -> bool {
        self.spots.iter().any(|spot| Draft::flags(spot.block.h) > 0.0)
    }

    /// The place of a node.
    pub fn spot(&self, id: NodeId) -> Option<&Spot> {
        self.spots.get(id.index())
    }

    /// Whether nodes stand in a row rather than in a column, in the line layout.
    pub fn is_row(&self) -> bool {
        self.w >= self.h
    }

    /// Whether there is no room beside a node for anything else.
    pub fn is_narrow(&self) -> bool {
        self.w < NARROW_BELOW
    }
}

/// Under this width a row of buttons covers half of a stage.
const NARROW_BELOW: f64 = 520.0;
