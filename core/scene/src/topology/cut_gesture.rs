//! Cuts links by drawing a line across the stage.
//!
//! The line cuts every link that it crosses. If it separates the servers into two groups, it partitions the clients too.

use super::cuts::fence;
use super::markup::decoration;
use super::{FONT, Geometry, Spot};
use crate::geometry::{Point, clamp_or_low};
use crate::path::PathData;
use crate::words::counted;
use crate::{Anchor, Color, Shape};
use playground_engine::action::{Command, CutFate, Ways};
use playground_engine::id::NodeId;
use playground_engine::view::{Frame, MemberKind};

/// A line being drawn.
#[derive(Debug, Clone, PartialEq)]
pub struct Stroke {
    /// The pointer's positions so far. The last is the current one.
    pub points: Vec<Point>,
    /// The id of the pointer that draws.
    pub pointer: i32,
}

/// The least length of a stroke, in pixels. A shorter one is a click.
const STROKE_MIN: f64 = 12.0;
/// The least distance between stored points, in pixels.
const POINT_PITCH: f64 = 10.0;
/// The most points that are stored.
const POINTS_MAX: usize = 200;
/// The length over which the direction at an end of the line is measured, in pixels.
const TANGENT: f64 = 30.0;
/// The most nodes among which a stroke cuts links.
const NODES_MAX: usize = 60;

impl Stroke {
    /// Starts a stroke.
    pub fn new(at: Point, pointer: i32) -> Self {
        Self { points: vec![at, at], pointer }
    }

    /// Extends the stroke to a point.
    pub fn draw_to(&mut self, at: Point) {
        let last = self.points.len() - 1;
        self.points[last] = at;
        if self.points[last - 1].distance(at) >= POINT_PITCH && self.points.len() < POINTS_MAX {
            self.points.push(at);
        }
    }

    /// Returns whether the stroke is long enough to count as a cut.
    pub fn is_cut(&self) -> bool {
        self.points.iter().any(|point| point.distance(self.points[0]) >= STROKE_MIN)
    }

    fn crosses(&self, a: Point, b: Point) -> bool {
        self.points.windows(2).any(|piece| crossing(a, b, piece[0], piece[1]).is_some())
    }

    /// Returns the line, extended straight by `far` pixels at both ends.
    fn extended(&self, far: f64) -> Vec<Point> {
        let beyond = |end: Point, tangent: Option<Point>| {
            tangent.map(|inner| end.towards(inner.angle_to(end), far)).into_iter()
        };
        let (first, last) = (self.points[0], self.points[self.points.len() - 1]);
        let ahead = self.points.iter().copied().find(|point| point.distance(first) >= TANGENT);
        let behind = self.points.iter().rev().copied().find(|point| point.distance(last) >= TANGENT);
        let line = self.points.iter().copied();
        beyond(first, ahead.or(Some(last))).chain(line).chain(beyond(last, behind.or(Some(first)))).collect()
    }

    /// Returns the side of the line on which each node is, if the line crosses every link between servers on different sides.
    /// Otherwise it is no partition, and cuts only the links that it crosses.
    fn sides(&self, geometry: &Geometry) -> Option<Vec<bool>> {
        let line = self.extended(geometry.w + geometry.h);
        let first = geometry.spots.first()?.center;
        let is_across = |spot: &Spot| {
            // Count a corner for only one of its two segments.
            let crosses = |piece: &&[Point]| {
                crossing(piece[0], piece[1], first, spot.center).is_some_and(|along| along < 1.0)
            };
            line.windows(2).filter(crosses).count() % 2 == 1
        };
        let sides: Vec<bool> = geometry.spots.iter().map(is_across).collect();
        let servers = || {
            let all = geometry.spots.iter().zip(&sides);
            all.filter(|(spot, _)| spot.kind == MemberKind::Server)
        };
        let mut parts = false;
        for (a, _) in servers().filter(|(_, side)| **side) {
            for (b, _) in servers().filter(|(_, side)| !**side) {
                if !self.crosses(a.center, b.center) {
                    return None;
                }
                parts = true;
            }
        }
        parts.then_some(sides)
    }

    /// Returns the pairs of nodes whose link the stroke cuts, without those that are cut already.
    fn pairs(&self, sides: Option<&[bool]>, frame: &Frame, geometry: &Geometry) -> Vec<(NodeId, NodeId)> {
        let is_cut = |a, b| frame.cuts.iter().any(|cut| (cut.from, cut.to) == (a, b));
        let ids = || (0..geometry.spots.len()).map(NodeId::at);
        let mut pairs = Vec::new();
        for (a, b) in ids().flat_map(|a| ids().filter(move |b| *b > a).map(move |b| (a, b))) {
            let parts = match sides {
                Some(sides) => sides[a.index()] != sides[b.index()],
                None => self.crosses(geometry.spots[a.index()].center, geometry.spots[b.index()].center),
            };
            if parts && !(is_cut(a, b) && is_cut(b, a)) {
                pairs.push((a, b));
            }
        }
        pairs
    }

    /// Returns each node's side if the stroke is a partition, and the pairs whose link it cuts.
    fn effect(&self, frame: &Frame, geometry: &Geometry) -> (Option<Vec<bool>>, Vec<(NodeId, NodeId)>) {
        if geometry.spots.len() > NODES_MAX {
            return (None, Vec::new());
        }
        let sides = self.sides(geometry);
        let pairs = self.pairs(sides.as_deref(), frame, geometry);
        (sides, pairs)
    }

    /// Returns the commands that make the cut; none if the stroke crosses no open link.
    pub fn commands(&self, frame: &Frame, geometry: &Geometry) -> Vec<Command> {
        let (sides, pairs) = self.effect(frame, geometry);
        if pairs.is_empty() {
            return Vec::new();
        }
        // Messages that a cut between the sides already holds stay held.
        let holds = |sides: &Vec<bool>| {
            frame.cuts.iter().any(|cut| cut.holds && sides[cut.from.index()] != sides[cut.to.index()])
        };
        let Some(sides) = sides.filter(|sides| !holds(sides)) else {
            return commands(&pairs);
        };
        let side = |of: bool| (0..sides.len()).filter(|at| sides[*at] == of).map(NodeId::at).collect();
        vec![cut(side(false), side(true))]
    }
}

/// Returns where the segments `a`–`b` and `c`–`d` cross, as a fraction of the way from `a` to `b`.
fn crossing(a: Point, b: Point, c: Point, d: Point) -> Option<f64> {
    let (rx, ry) = (b.x - a.x, b.y - a.y);
    let (sx, sy) = (d.x - c.x, d.y - c.y);
    let cross = rx * sy - ry * sx;
    if cross.abs() < 1e-9 {
        return None;
    }
    let along = ((c.x - a.x) * sy - (c.y - a.y) * sx) / cross;
    let across = ((c.x - a.x) * ry - (c.y - a.y) * rx) / cross;
    ((0.0..=1.0).contains(&along) && (0.0..=1.0).contains(&across)).then_some(along)
}

/// Returns the command that cuts all links between two groups, with the smaller group first.
fn cut(from: Vec<NodeId>, to: Vec<NodeId>) -> Command {
    let (from, to) = if (to.len(), &to) < (from.len(), &from) { (to, from) } else { (from, to) };
    Command::Cut { from, to, ways: Ways::Both, fate: CutFate::Lose }
}

/// Returns few commands that cut exactly these pairs. Each greedily takes the two groups that cover the most remaining pairs.
fn commands(pairs: &[(NodeId, NodeId)]) -> Vec<Command> {
    let mut left = pairs.to_vec();
    let others = |pairs: &[(NodeId, NodeId)], id: NodeId| -> Vec<NodeId> {
        let other = |(a, b): &(NodeId, NodeId)| match id {
            _ if *a == id => Some(*b),
            _ if *b == id => Some(*a),
            _ => None,
        };
        pairs.iter().filter_map(other).collect()
    };
    let mut made = Vec::new();
    while !left.is_empty() {
        let mut best: (usize, Vec<NodeId>, Vec<NodeId>) = Default::default();
        for start in left.iter().flat_map(|(a, b)| [*a, *b]) {
            let to = others(&left, start);
            let mut from = others(pairs, to[0]);
            from.retain(|id| {
                let reached = others(pairs, *id);
                to.iter().all(|other| reached.contains(other))
            });
            from.sort();
            let count = left.iter().filter(|pair| is_between(&from, &to, pair)).count();
            if count > best.0 {
                best = (count, from, to);
            }
        }
        let (_, from, to) = best;
        left.retain(|pair| !is_between(&from, &to, pair));
        made.push(cut(from, to));
    }
    made
}

/// Returns whether a pair has one node in each of two sets.
fn is_between(from: &[NodeId], to: &[NodeId], (a, b): &(NodeId, NodeId)) -> bool {
    from.contains(a) && to.contains(b) || from.contains(b) && to.contains(a)
}

/// Draws a preview while the user drags to cut the network: the cutting line, the affected links, and a label with their number.
pub fn draw_cut_preview(stroke: &Stroke, frame: &Frame, geometry: &Geometry) -> Shape {
    let (sides, pairs) = stroke.effect(frame, geometry);
    let label: String = match pairs.len() {
        0 => "crosses no link".into(),
        count => format!("cuts {}", counted(count, "link")),
    };
    let end = stroke.points.last().copied().unwrap_or_default();
    let x = (end.x + 14.0).min(geometry.w - 8.0 - FONT.bold().width(&label));
    let y = clamp_or_low(end.y - 12.0, 18.0, geometry.h - 8.0);
    let mut parts = Vec::new();
    for (a, b) in &pairs {
        let ends = [geometry.spots[a.index()].center, geometry.spots[b.index()].center];
        parts.push(Shape::line(ends[0], ends[1]).stroke(Color::Edge, 2.0).dashes(&[4.0, 4.0]));
    }
    // A partition line extends to the edges of the stage.
    let line = if sides.is_some() { stroke.extended(geometry.w + geometry.h) } else { stroke.points.clone() };
    parts.extend(fence(Shape::path(PathData::polyline(&line).0)));
    parts.push(Shape::text(Point::new(x, y), Anchor::Start, FONT.bold(), &label).halo());
    decoration("preview", parts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::topology::Placement;
    use crate::topology::layout::roster::Roster;
    use playground_core::registry::find;
    use playground_engine::recipe::Recipe;
    use playground_engine::view::Lens;

    fn n(id: u16) -> NodeId {
        NodeId(id)
    }

    #[test]
    fn a_line_may_bend_around_a_node() {
        let corner = [Point::new(50.0, 0.0), Point::new(100.0, 80.0), Point::new(150.0, 0.0)];
        let mut stroke = Stroke::new(corner[0], 1);
        corner.iter().skip(1).for_each(|at| stroke.draw_to(*at));
        assert!(stroke.is_cut());
        assert!(stroke.crosses(Point::new(100.0, 10.0), Point::new(100.0, 200.0)));
        assert!(!stroke.crosses(Point::new(0.0, 90.0), Point::new(200.0, 90.0)));
    }

    #[test]
    fn a_drawn_partition_is_one_command() {
        let pairs = [(0, 2), (0, 3), (0, 4), (1, 2), (1, 3), (1, 4)].map(|(a, b)| (n(a), n(b)));
        let made = commands(&pairs);
        let Some(Command::Cut { from, to, .. }) = made.first() else { panic!("{made:?}") };
        assert_eq!(made.len(), 1);
        assert_eq!((from.clone(), to.clone()), (vec![n(0), n(1)], vec![n(2), n(3), n(4)]));
    }

    #[test]
    fn one_node_fenced_off_is_one_command_whichever_it_is() {
        let made = commands(&[(n(0), n(2)), (n(1), n(2)), (n(2), n(3))]);
        let Some(Command::Cut { from, to, .. }) = made.first() else { panic!("{made:?}") };
        assert_eq!(made.len(), 1);
        assert_eq!((from.clone(), to.clone()), (vec![n(2)], vec![n(0), n(1), n(3)]));
    }

    /// Returns five servers on a ring, clockwise from the top, and a client to their left.
    fn five() -> Geometry {
        Geometry::new(&Roster::ring(5, 1), Placement::Ring, 1440.0, 546.0)
    }

    fn line(points: &[Point]) -> Stroke {
        let mut stroke = Stroke::new(points[0], 1);
        for piece in points.windows(2) {
            (1..=40).for_each(|part| stroke.draw_to(piece[0].lerp(piece[1], f64::from(part) / 40.0)));
        }
        stroke
    }

    #[test]
    fn a_line_across_the_servers_partitions_all_nodes_with_one_command() {
        let (geometry, frame) = (five(), frame());
        let [n2, n3, n4, n5] = [1, 2, 3, 4].map(|at| geometry.spots[at].center);
        // It ends before it reaches the client.
        let stroke = line(&[n5.lerp(n4, 0.5), n2.lerp(n3, 0.5)].map(|at| Point::new(at.x, at.y + 3.0)));
        let long = line(&[
            Point::new(n5.x - 40.0, (n5.y + n4.y) / 2.0),
            Point::new(n2.x + 40.0, (n2.y + n3.y) / 2.0),
        ]);
        for stroke in [stroke, long] {
            let (sides, pairs) = stroke.effect(&frame, &geometry);
            let sides = sides.expect("it parts the servers");
            assert_eq!([sides[1], sides[4]], [sides[0]; 2]);
            assert_eq!([sides[2], sides[3]], [!sides[0]; 2]);
            let (low, high) = if sides[5] == sides[0] { (2, 4) } else { (3, 3) };
            assert_eq!(pairs.len(), low * high);
            let made = stroke.commands(&frame, &geometry);
            let [Command::Cut { from, to, .. }] = &made[..] else { panic!("{made:?}") };
            assert_eq!(from.len() * to.len(), pairs.len());
            assert!(pairs.iter().all(|pair| is_between(from, to, pair)));
        }
    }

    #[test]
    fn a_line_across_some_links_of_a_node_cuts_just_those() {
        let (geometry, frame) = (five(), frame());
        let [n1, n2] = [0, 1].map(|at| geometry.spots[at].center);
        let middle = n1.lerp(n2, 0.5);
        let stroke = line(&[Point::new(middle.x, middle.y - 15.0), Point::new(middle.x, middle.y + 15.0)]);
        let (sides, pairs) = stroke.effect(&frame, &geometry);
        assert_eq!((sides, pairs), (None, vec![(n(0), n(1))]));
    }

    #[test]
    fn commands_cut_the_pairs_crossed_and_no_others() {
        let mut dice = 7_u64;
        for round in 0..300 {
            let mut pairs = Vec::new();
            for (a, b) in (0..6).flat_map(|a| (a + 1..6).map(move |b| (a, b))) {
                dice = dice.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                let is_product = round % 2 == 0;
                let parts = (round >> 1 >> a ^ round >> 1 >> b) & 1 == 1;
                if if is_product { parts } else { dice >> 62 == 0 } {
                    pairs.push((n(a), n(b)));
                }
            }
            let made = commands(&pairs);
            assert!(round % 2 == 1 || made.len() <= 1, "{pairs:?} {made:?}");
            assert!(made.len() <= 5, "one for each node but one: {made:?}");
            let is_cut = |pair: &(NodeId, NodeId)| {
                made.iter()
                    .any(|made| matches!(made, Command::Cut { from, to, .. } if is_between(from, to, pair)))
            };
            for (a, b) in (0..6).flat_map(|a| (a + 1..6).map(move |b| (n(a), n(b)))) {
                assert_eq!(is_cut(&(a, b)), pairs.contains(&(a, b)), "{pairs:?} {made:?}");
            }
        }
    }

    fn frame() -> Frame {
        let recipe = Recipe { params: vec![("n".into(), 5)], ..Recipe::new("raft") };
        find("raft").unwrap().open(&recipe).unwrap().frame(&Lens::default())
    }
}
