//! Cuts: the fence between the sides of a partition, the grounds of the sides, and the ticks of single cut links.
//!
//! Around a ring each change of side between neighbours is a spoke of the fence, so any partition can be drawn, also one
//! whose sides are not neighbours. A click on a fence heals it: see [`super::heal`].

use super::geometry::{Geometry, Layout, Spot};
use super::heal::signs;
use super::lit::Lit;
use super::post::{Post, Stand, post_between, sort};
use super::rows::fence_rows;
use super::shape::{Lane, Point, Rect, crossing};
use super::sides::Sides;
use playground_core::id::NodeId;
use playground_core::view::{Frame, MemberKind};
use std::f64::consts::{PI, TAU};

/// A cut of a single link that no fence explains.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Tick {
    /// The link, in a direction that is cut.
    pub link: (NodeId, NodeId),
    /// Where it is drawn: the middle of the link.
    pub at: Point,
    /// The direction messages would take, in radians.
    pub angle: f64,
    /// Whether only this direction is cut.
    pub one_way: bool,
}

/// A stretch of the fence.
#[derive(Debug, Clone, PartialEq)]
pub struct Rail {
    /// The two sides it parts.
    pub parts: (usize, usize),
    /// Where it runs.
    pub line: Vec<Point>,
}

/// The place of a client that stands on the ground of another side than its own.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Enclave {
    /// Its side; `None` if it reaches several. Then its place is a gate in the fence.
    pub side: Option<usize>,
    /// The side whose ground is around it.
    pub on: usize,
    /// The client with its words, and a little air.
    pub area: Rect,
}

/// All that a frame's cuts look like.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Fences {
    /// The ground of each stretch of the ring: which side it belongs to, and its outline.
    pub grounds: Vec<(usize, Vec<Point>)>,
    /// The fence.
    pub rails: Vec<Rail>,
    /// Single links.
    pub ticks: Vec<Tick>,
    /// Clients on ground that is not theirs: those that reach several sides, and those for which there is no room elsewhere.
    pub enclaves: Vec<Enclave>,
    /// The groups of nodes that can still talk to each other.
    pub sides: Sides,
    /// Where the word stands that heals each.
    pub signs: Vec<(Lit, Point)>,
}

/// Half the mark of a lost message, which does not reach over the fence.
const CROSS: f64 = 8.0;
/// A path is not led on further backwards than this part of it.
const BEHIND_MAX: f64 = -0.5;

impl Fences {
    /// Of a frame.
    pub fn of(frame: &Frame, geometry: &Geometry) -> Self {
        let mut fences = Self::along(frame, geometry);
        fences.signs = signs(&fences, geometry);
        fences
    }

    fn along(frame: &Frame, geometry: &Geometry) -> Self {
        if frame.cuts.is_empty() {
            return Self::default();
        }
        let mut fences = Self { sides: Sides::of(frame), ..Self::default() };
        let of =
            |kind: MemberKind| frame.nodes.iter().filter(move |node| node.kind == kind).map(|node| node.id);
        if fences.sides.are_parted {
            let servers: Vec<NodeId> = of(MemberKind::Server).collect();
            let sides: Vec<usize> = servers.iter().filter_map(|id| fences.sides.side(*id)).collect();
            match geometry.layout {
                Layout::Ring if geometry.is_banded() => fence_rows(&mut fences, &servers, &sides, geometry),
                Layout::Ring => {
                    let clients: Vec<_> =
                        of(MemberKind::Client).map(|id| (id, fences.sides.side(id))).collect();
                    fences.fence_ring(&servers, &sides, &clients, geometry);
                }
                Layout::Line => fences.fence_line(&servers, &sides, geometry),
            }
        }
        for client in of(MemberKind::Client) {
            fences.enclose(client, geometry);
        }
        fences.ticks = ticks(frame, &fences.sides, geometry);
        fences
    }

    /// The side on whose ground a point is; `None` where nothing is parted.
    pub fn ground_at(&self, at: Point) -> Option<usize> {
        self.grounds.iter().find(|(_, outline)| contains(outline, at)).map(|(side, _)| *side)
    }

    /// Notes the place of a client that stands on another side's ground.
    fn enclose(&mut self, client: NodeId, geometry: &Geometry) {
        let Some(spot) = geometry.spot(client) else { return };
        let side = self.sides.side(client);
        if let Some(on) = self.ground_at(spot.center).filter(|on| Some(*on) != side) {
            self.enclaves.push(Enclave { side, on, area: spot.whole().grown(4.0) });
        }
    }

    /// Whether what is sent from one node to another is lost or held on its way.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.sides.has_cut(from, to)
    }

    /// How much of its path a message covers: all of it, unless its link is cut.
    pub fn open_part(&self, from: NodeId, to: NodeId, lane: &Lane, geometry: &Geometry) -> f64 {
        if self.is_cut(from, to) { self.part(from, to, lane, geometry) } else { 1.0 }
    }

    /// The part of its path at which a message breaks: just before the fence, or before the middle where only its own link
    /// is or was cut. Less than 0 where the fence is so near to the sender that paths begin behind it.
    pub fn part(&self, from: NodeId, to: NodeId, lane: &Lane, geometry: &Geometry) -> f64 {
        let is_fenced = self.sides.parts(from, to);
        let length = lane.length().max(1.0);
        let at = match geometry.spot(from) {
            Some(spot) if is_fenced => {
                let center = Rect::around(spot.center, 1.0, 1.0);
                let stub = lane.from.distance(spot.center);
                let behind = |piece: &[Point]| crossing(lane.from, spot.center, piece[0], piece[1]);
                let behind = self.rails.iter().flat_map(|rail| rail.line.windows(2)).find_map(behind);
                if self.enclaves.iter().any(|enclave| enclave.area.overlaps(&center)) {
                    (spot.reach + CROSS - stub) / length
                } else if let Some(part) = behind {
                    (-part * stub / length).max(BEHIND_MAX)
                } else {
                    // Where no line is crossed there is one around the receiver.
                    self.rails.iter().filter_map(|rail| lane.crossing(&rail.line)).fold(1.0, f64::min)
                }
            }
            _ => 0.5,
        };
        at - CROSS / length
    }

    fn fence_ring(
        &mut self,
        servers: &[NodeId],
        sides: &[usize],
        clients: &[(NodeId, Option<usize>)],
        geometry: &Geometry,
    ) {
        let center = geometry.center;
        let stand = |(id, side): (&NodeId, &usize)| Some(Stand::of(center, geometry.spot(*id)?, *side));
        let mut around: Vec<Stand> = servers.iter().zip(sides).filter_map(stand).collect();
        sort(&mut around);
        let clients: Vec<(&Spot, Option<usize>)> =
            clients.iter().filter_map(|(id, side)| Some((geometry.spot(*id)?, *side))).collect();
        let far = geometry.w + geometry.h;
        let mut posts: Vec<(Post, usize)> = Vec::new();
        for (index, from) in around.iter().enumerate() {
            let to = around[(index + 1) % around.len()];
            if from.side != to.side {
                let to = if index + 1 == around.len() { to.a_turn_on() } else { to };
                posts.push((post_between((*from, to), geometry, &clients, &posts), to.side));
            }
        }
        for (index, (from, side)) in posts.iter().enumerate() {
            let (to, _) = posts[(index + 1) % posts.len()];
            let (_, before) = posts[(index + posts.len() - 1) % posts.len()];
            let [[knee, end], [other_knee, other_end]] = [from, &to].map(|post| post.line(center, far));
            let mut outline = match posts.len() {
                2 => bend(center, (from, &to), far, &geometry.spots),
                _ => vec![end, knee, center, other_knee, other_end],
            };
            let line = if posts.len() == 2 { outline.clone() } else { vec![center, knee, end] };
            // Two spokes are one line.
            if posts.len() != 2 || index == 0 {
                self.rails.push(Rail { parts: (before, *side), line });
            }
            let to_turn = if to.turn > from.turn { to.turn } else { to.turn + TAU };
            let [first, last] = [(from.turn, end), (to_turn, other_end)].map(|(turn, end)| {
                let lean = center.angle_to(end) - turn;
                turn + lean - TAU * (lean / TAU + 0.5).floor()
            });
            outline.extend(arc(center, last, first, far));
            self.grounds.push((*side, outline));
        }
    }

    fn fence_line(&mut self, servers: &[NodeId], sides: &[usize], geometry: &Geometry) {
        let row = geometry.is_row();
        let place = |id: &NodeId| {
            geometry.spot(*id).map_or(0.0, |spot| if row { spot.center.x } else { spot.center.y })
        };
        let (length, depth) = if row { (geometry.w, geometry.h) } else { (geometry.h, geometry.w) };
        let at =
            |along: f64, across: f64| if row { Point::new(along, across) } else { Point::new(across, along) };
        // As they stand, which is not always as they are listed.
        let mut stands: Vec<(f64, usize)> = vec![(0.0, 0); servers.len()];
        for (server, side) in servers.iter().zip(sides) {
            let before = |other: &&NodeId| (place(other), **other) < (place(server), *server);
            stands[servers.iter().filter(before).count()] = (place(server), *side);
        }
        let mut begin = 0.0;
        for (index, (here, side)) in stands.iter().enumerate() {
            let next = stands.get(index + 1);
            if next.is_some_and(|(_, other)| side == other) {
                continue;
            }
            let end = next.map_or(length, |(there, _)| (here + there) / 2.0);
            let outline = vec![at(begin, 0.0), at(end, 0.0), at(end, depth), at(begin, depth)];
            self.grounds.push((*side, outline));
            if let Some((_, other)) = next {
                self.rails.push(Rail { parts: (*side, *other), line: vec![at(end, 0.0), at(end, depth)] });
            }
            begin = end;
        }
    }
}

/// From far out along one spoke, past the middle, far out along another: one smooth bend, so that a single node is fenced off
/// without a corner in the middle of the ring. It begins as far out as it keeps off every server.
fn bend(center: Point, (from, to): (&Post, &Post), far: f64, spots: &[Spot]) -> Vec<Point> {
    let line = |reach: f64| {
        let [a, b] = [from, to].map(|post| center.towards(post.turn, reach.min(post.knee)));
        let bend = Lane { from: a, bend: center, to: b };
        let ([knee, end], [other_knee, other_end]) = (from.line(center, far), to.line(center, far));
        let mut line = vec![end, knee];
        line.extend((0..=12).map(|sample| bend.at(f64::from(sample) / 12.0)));
        line.extend([other_knee, other_end]);
        line
    };
    let servers = || spots.iter().filter(|spot| spot.kind == MemberKind::Server);
    let room =
        |line: &[Point]| servers().map(|spot| spot.center.to_line(line) - spot.reach).fold(AIR, f64::min);
    let mut best = line(BENDS[0]);
    for reach in BENDS {
        let other = line(reach);
        if room(&other) > room(&best) {
            best = other;
        }
    }
    best
}

/// How far from the middle a bend begins: the first that leaves the most room.
const BENDS: [f64; 6] = [150.0, 120.0, 90.0, 60.0, 30.0, 1.0];
/// A fence wants no more room than this between itself and the rings of a node.
const AIR: f64 = 8.0;

/// Points far out, from one angle back to another.
fn arc(center: Point, from: f64, to: f64, far: f64) -> Vec<Point> {
    let count = ((from - to).abs() / (PI / 12.0)).ceil().max(1.0) as u32;
    (0..=count)
        .map(|sample| center.towards(from + (to - from) * f64::from(sample) / f64::from(count), far * 1.2))
        .collect()
}

/// Whether a point lies within an outline.
pub(super) fn contains(outline: &[Point], point: Point) -> bool {
    let edges = outline.iter().zip(outline.iter().cycle().skip(1));
    let crossed = edges.filter(|(a, b)| {
        (a.y > point.y) != (b.y > point.y) && point.x < (b.x - a.x) * (point.y - a.y) / (b.y - a.y) + a.x
    });
    crossed.count() % 2 == 1
}

/// So many single cuts are drawn at most.
const TICKS_MAX: usize = 80;

fn ticks(frame: &Frame, sides: &Sides, geometry: &Geometry) -> Vec<Tick> {
    frame
        .cuts
        .iter()
        .filter(|cut| !sides.parts(cut.from, cut.to))
        .filter_map(|cut| {
            let one_way = !sides.has_cut(cut.to, cut.from);
            if !one_way && cut.from > cut.to {
                return None;
            }
            let (a, b) = (geometry.spot(cut.from)?.center, geometry.spot(cut.to)?.center);
            let at = if one_way { geometry.lane(cut.from, cut.to).at(0.5) } else { a.mix(b, 0.5) };
            Some(Tick { link: (cut.from, cut.to), at, angle: a.angle_to(b), one_way })
        })
        .take(TICKS_MAX)
        .collect()
}
