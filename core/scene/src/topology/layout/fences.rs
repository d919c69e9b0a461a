//! Computes the shapes of network cuts: the lines between the sides of a partition, the sides' shaded areas, and single cut links.
//!
//! A partition line is straight if a straight line can separate the sides. Otherwise it follows a Voronoi diagram of the nodes.

use super::geometry::Geometry;
use super::sides::Sides;
use super::voronoi::{NODES_MAX, Voronoi};
use crate::Subject;
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::topology::FONT;
use playground_engine::id::NodeId;
use playground_engine::view::Frame;
use std::collections::BTreeMap;

/// Maximum number of cut links that are marked with a cross.
const CUT_MARKS_MAX: usize = 80;
/// Preferred distance between the cross on a cut link and any working link, in pixels.
const CLEARANCE: f64 = 20.0;
/// Maximum number of nodes for which the crosses on cut links are moved away from working links.
const CLEARED_NODES_MAX: usize = 8;
/// How far a blocked message stops short of the partition line or the cross on its link, in pixels.
const STOP_GAP: f64 = 14.0;
/// The number of samples along a line, when finding where a message meets a partition or where a label fits.
const SAMPLES: u8 = 40;
/// The least width and the height of a partition's label together with its Heal button, in pixels.
const SIGN_SIZE: (f64, f64) = (66.0, 44.0);

/// The layout of a cut link that is not part of a partition, and so is marked with its own cross.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct CutMark {
    /// The link, in a direction that is cut.
    pub link: (NodeId, NodeId),
    /// The path of the link, from `link.0` to `link.1`.
    pub line: Arrow,
    /// Whether only this direction is cut.
    pub is_one_way: bool,
    /// The position of the cross that marks the cut, as a fraction of `line` from 0 to 1.
    pub at: f64,
}

impl CutMark {
    /// The preferred position of the cross, as a fraction of the link. At 0.5, the crosses of intersecting links would overlap.
    pub(crate) const AT: f64 = 0.58;

    /// Returns the fraction of `line` at which to draw the cross, away from the `working` links so that they do not look cut.
    fn place(line: &Arrow, working: &[Vec<Point>]) -> f64 {
        let clearance = |at: &f64| {
            working.iter().map(|lane| line.at(*at).distance_to_polyline(lane)).fold(CLEARANCE, f64::min)
        };
        // `max_by` returns the last of equal candidates, so the preferred position is last.
        [0.25, 0.78, 0.35, 0.68, 0.45, Self::AT]
            .into_iter()
            .max_by(|a, b| clearance(a).total_cmp(&clearance(b)))
            .unwrap_or(Self::AT)
    }
}

/// The line between two sides of a network partition.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct PartitionLine {
    pub subject: Subject,
    pub segments: Vec<[Point; 2]>,
    /// The area of the label and its Heal button; `None` if there is no room, or another line has the label.
    pub sign: Option<Rect>,
    /// The label: “partition”, or the nodes of a side that is drawn in several pieces.
    pub label: String,
}

impl PartitionLine {
    pub(crate) fn path(&self) -> String {
        self.segments.iter().map(|ends| PathData::polyline(ends).0).collect()
    }

    /// Returns the points on the line at which a rectangle of `w` by `h` can be centred without covering a node.
    pub(crate) fn free_points(&self, (w, h): (f64, f64), geometry: &Geometry) -> Vec<Point> {
        let points = self.segments.iter().flat_map(|[from, to]| fractions().map(|part| from.lerp(*to, part)));
        points.filter(|at| geometry.is_free(&Rect::around(*at, w, h).grown(4.0))).collect()
    }
}

/// The shapes of all cuts in a frame.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Fences {
    /// The groups of nodes that can still talk to each other.
    pub(crate) sides: Sides,
    pub(crate) voronoi: Voronoi,
    /// The SVG path data of the shaded area of each side of the partition, indexed by side. Empty for an unused index.
    pub(crate) side_areas: Vec<String>,
    pub(crate) lines: Vec<PartitionLine>,
    pub(crate) cut_marks: Vec<CutMark>,
}

impl Fences {
    /// Computes the shapes of a frame's cuts.
    pub fn of(frame: &Frame, geometry: &Geometry) -> Self {
        if frame.cuts.is_empty() {
            return Self::default();
        }
        let mut fences = Self::between(Sides::of(frame), geometry);
        if frame.nodes.len() <= NODES_MAX {
            fences.name_split_sides(frame, geometry);
        }
        let working =
            if frame.nodes.len() <= CLEARED_NODES_MAX { fences.working_lanes(geometry) } else { vec![] };
        for (from, to) in frame.cuts.iter().map(|cut| (cut.from, cut.to)) {
            let is_one_way = !fences.is_cut(to, from);
            if !fences.sides.parts(from, to)
                && geometry.is_linked(from, to)
                && (is_one_way || from < to)
                && fences.cut_marks.len() < CUT_MARKS_MAX
            {
                let line = if is_one_way { geometry.lane(from, to) } else { geometry.link(from, to) };
                fences.cut_marks.push(CutMark {
                    link: (from, to),
                    line,
                    is_one_way,
                    at: CutMark::place(&line, &working),
                });
            }
        }
        fences
    }

    /// Returns the message path of each link that is not cut, as a polyline.
    pub(super) fn working_lanes(&self, geometry: &Geometry) -> Vec<Vec<Point>> {
        let ids = || (0..geometry.spots.len()).map(NodeId::at);
        let pairs = ids().flat_map(|from| ids().map(move |to| (from, to)));
        let working = pairs.filter(|&(from, to)| geometry.is_linked(from, to) && !self.is_cut(from, to));
        working.map(|(from, to)| geometry.lane(from, to).points()).collect()
    }

    /// Computes the lines between the sides of a partition, and the shaded area of each side.
    pub(crate) fn between(sides: Sides, geometry: &Geometry) -> Self {
        let voronoi = if sides.is_partitioned {
            let nodes = sides.with_spots(&geometry.spots);
            Voronoi::of(&nodes, geometry.w, geometry.h).with_corridors(&nodes)
        } else {
            Voronoi::default()
        };
        let (mut side_areas, mut lines) = (Vec::<String>::new(), Vec::<PartitionLine>::new());
        for (side, cell) in voronoi.cells(geometry.w, geometry.h) {
            let corners: Vec<Point> = cell.iter().map(|(corner, _)| *corner).collect();
            side_areas.resize(side_areas.len().max(side + 1), String::new());
            side_areas[side] += &PathData::polyline(&corners).0;
            for (index, (from, beyond)) in cell.into_iter().enumerate() {
                let Some(other) = beyond.filter(|other| *other > side) else { continue };
                let (subject, segment) =
                    (Subject::Partition(side, other), [from, corners[(index + 1) % corners.len()]]);
                match lines.iter_mut().find(|fence| fence.subject == subject) {
                    Some(fence) => fence.segments.push(segment),
                    None => lines.push(PartitionLine {
                        subject,
                        segments: vec![segment],
                        sign: None,
                        label: String::new(),
                    }),
                }
            }
        }
        let mut fences = Self { sides, voronoi, side_areas, lines, cut_marks: vec![] };
        fences.label("partition", geometry);
        fences
    }

    /// Gives one line the label `text`, which explains all lines. Changes nothing if no line has room for the label.
    fn label(&mut self, text: &str, geometry: &Geometry) {
        let (w, h) = (SIGN_SIZE.0.max(FONT.bold().width(text) + 8.0), SIGN_SIZE.1);
        // Far from the centre, the label is out of the messages' way.
        let away = |at: &Point| at.distance(geometry.center());
        let place = self.lines.iter().enumerate().find_map(|(index, line)| {
            let points = line.free_points((w, h), geometry).into_iter();
            Some((index, points.max_by(|a, b| away(a).total_cmp(&away(b)))?))
        });
        let Some((labelled, at)) = place else { return };
        for (index, line) in self.lines.iter_mut().enumerate() {
            (line.sign, line.label) = ((index == labelled).then(|| Rect::around(at, w, h)), text.into());
        }
    }

    /// Labels the partition with one node from each piece of a side, because a side in several pieces looks like several sides.
    fn name_split_sides(&mut self, frame: &Frame, geometry: &Geometry) {
        let mut seen = vec![];
        let mut pieces: BTreeMap<usize, Vec<&str>> = BTreeMap::new();
        for (node, spot) in frame.nodes.iter().zip(&geometry.spots) {
            let site = self.voronoi.site_at(spot.center).filter(|site| !seen.contains(site));
            let side =
                self.sides.side(node.id).filter(|side| self.voronoi.side_at(spot.center) == Some(*side));
            if let Some((side, site)) = side.zip(site) {
                seen.extend(self.voronoi.piece(site, geometry.w, geometry.h));
                pieces.entry(side).or_default().push(&node.name);
            }
        }
        let split =
            Vec::from_iter(pieces.values().filter(|names| names.len() > 1).map(|names| names.join(", ")));
        if !split.is_empty() {
            self.label(&format!("same side: {}", split.join("; ")), geometry);
        }
    }

    /// Returns whether the link from one node to another is cut.
    pub(crate) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.sides.has_cut(from, to)
    }

    /// Returns the fraction of its lane that a message covers: 1, unless its link is cut.
    pub(crate) fn open_fraction(&self, from: NodeId, to: NodeId, lane: &Arrow) -> f64 {
        if self.is_cut(from, to) { self.stop(from, to, lane) } else { 1.0 }
    }

    /// Returns how far along its path `lane` a blocked message travels, from 0 to 1: to just before the partition line or the cut link's cross.
    pub(crate) fn stop(&self, from: NodeId, to: NodeId, lane: &Arrow) -> f64 {
        let mark_at =
            |link| self.cut_marks.iter().find(|mark| mark.link == link).map_or(CutMark::AT, |mark| mark.at);
        let cut = if self.sides.parts(from, to) && !self.lines.is_empty() {
            let open =
                fractions().take_while(|part| self.voronoi.side_at(lane.at(*part)) == self.sides.side(from));
            open.last().unwrap_or(0.0)
        } else if from > to && self.is_cut(to, from) {
            1.0 - mark_at((to, from))
        } else {
            mark_at((from, to))
        };
        (cut - STOP_GAP / lane.length().max(1.0)).max(cut * 0.6)
    }
}

fn fractions() -> impl Iterator<Item = f64> {
    (0..=SAMPLES).map(|sample| f64::from(sample) / f64::from(SAMPLES))
}
