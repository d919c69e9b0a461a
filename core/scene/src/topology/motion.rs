//! Computes the positions of the message arrows at a simulated time, and places their labels so that they cover nothing.
//!
//! A label is omitted if there is no free position along its arrow, or if its message is old and the stage is crowded.
//! Only the message of the current step is always labelled.

use super::Drawing;
use super::drawing::Flight;
use super::label_placement::{head_area, label_place, nearest_free};
use crate::Subject;
use crate::geometry::{Point, Rect};
use crate::path::PathData;

/// The area of the stage that each label needs, in square pixels, before an older message gets a label.
const AREA_PER_LABEL: f64 = 40_000.0;
/// The number of labels for which even the smallest stage has room.
const LABELS_MIN: usize = 4;
/// With more arrows than this for each label that has room, only new and selected messages are labelled.
const ARROWS_PER_LABEL_MAX: usize = 2;

/// The position of a message's arrow and label at one simulated time.
#[derive(Debug, Clone, PartialEq)]
pub struct Pose {
    /// The centre of the arrowhead.
    pub at: Point,
    /// The direction of travel, in degrees.
    pub angle: f64,
    /// The SVG path data of the arrow's shaft, from the sender to the arrowhead.
    pub shaft: String,
    /// The label's centre, relative to the arrowhead; `None` if there is no room, or another arrow of the broadcast is labelled.
    pub label: Option<Point>,
}

impl Pose {
    /// Returns the SVG path data of the line that connects the arrowhead to its label.
    pub fn leader_line(&self) -> String {
        self.label.map_or_else(String::new, |label| PathData::polyline(&[Point::default(), label]).0)
    }
}

/// A label that has its position, and the arrowhead to which its leader line goes.
struct PlacedLabel {
    area: Rect,
    head: Point,
}

impl PlacedLabel {
    /// Returns whether the leader line of either label passes through the other label.
    fn crosses(&self, other: &Self) -> bool {
        self.area.is_crossed_by(other.head, other.area.center())
            || other.area.is_crossed_by(self.head, self.area.center())
    }
}

impl Drawing {
    /// Returns the position of each arrow at `now_us`. The selected message gets space for its label first, then newly sent messages.
    pub fn poses(&self, now_us: f64, selected: Option<Subject>) -> Vec<Pose> {
        self.place(now_us, selected).0
    }

    /// Returns the rectangles covered at `now_us` by arrowheads, labels, and the symbols of partitions and cut links.
    pub fn occupied(&self, now_us: f64, selected: Option<Subject>) -> Vec<Rect> {
        self.place(now_us, selected).1
    }

    fn place(&self, now_us: f64, selected: Option<Subject>) -> (Vec<Pose>, Vec<Rect>) {
        let mut poses: Vec<Pose> = self.flights.iter().map(|flight| pose(flight, now_us)).collect();
        let mut taken = self.obstacles.clone();
        taken.extend(poses.iter().map(|pose| head_area(pose.at)));
        let mut is_labelled = vec![false; poses.len()];
        let sent =
            |is_new| (0..self.flights.len()).filter(move |index| self.flights[*index].is_new == is_new);
        let mut placed = Vec::<PlacedLabel>::new();
        let labels_max = ((self.geometry.w * self.geometry.h / AREA_PER_LABEL) as usize).max(LABELS_MIN);
        // Among many arrows, nobody can tell to which one a label belongs.
        let labels_older = self.flights.len() <= ARROWS_PER_LABEL_MAX * labels_max;
        let order = self
            .flight_index(selected)
            .into_iter()
            .chain(sent(true))
            .chain(sent(false).filter(|_| labels_older));
        // A newly sent message gets a second try further from its path, in case the path is too short for a label.
        let again = sent(true).filter(|index| self.flights[*index].broadcast == *index);
        for (index, is_far) in order.map(|index| (index, false)).chain(again.map(|index| (index, true))) {
            let (flight, head) = (&self.flights[index], poses[index].at);
            if !is_labelled[flight.broadcast]
                && (flight.is_new || placed.len() < labels_max)
                && let Some(at) = self.label_center(flight, now_us, is_far, &taken, &placed)
            {
                taken.push(flight.label.area(at));
                placed.push(PlacedLabel { area: flight.label.area(at), head });
                is_labelled[flight.broadcast] = true;
                poses[index].label = Some(Point::new(at.x - head.x, at.y - head.y));
            }
        }
        (poses, taken)
    }

    /// Returns a free position for the centre of a message's label along its path, preferably clear of other broadcasts' paths.
    /// If `is_far`, searches outwards from the arrowhead instead.
    fn label_center(
        &self,
        flight: &Flight,
        now_us: f64,
        is_far: bool,
        taken: &[Rect],
        placed: &[PlacedLabel],
    ) -> Option<Point> {
        let (Flight { route, label, .. }, regions) = (flight, &self.fences.voronoi);
        // Beyond a cut, the label would suggest that the message had passed it.
        let (lane, part) = (route.lane.part(0.0, route.open), route.part(now_us) / route.open.max(1e-6));
        let head = route.at(now_us);
        let is_free = |area: &Rect| {
            self.geometry.has_room(area, taken)
                && area.corners().iter().all(|corner| regions.side_at(*corner) == regions.side_at(head))
                && !placed.iter().any(|other| other.crosses(&PlacedLabel { area: *area, head }))
        };
        let others = self.flights.iter().filter(|other| other.broadcast != flight.broadcast);
        let paths =
            others.clone().map(|other| &other.path).chain(self.step_arrow.iter().map(|arrow| &arrow.path));
        let is_clear = |area: &Rect| is_free(area) && !paths.clone().any(|path| path.crosses(area));
        if is_far {
            let crosses_card = |area: &Rect| {
                self.geometry.spots.iter().any(|spot| spot.card().is_crossed_by(head, area.center()))
            };
            // On another message's path, the label would seem to name that message.
            let nearest = |is_allowed: &dyn Fn(&Rect) -> bool| {
                nearest_free(label.area(head), &self.geometry, &|area| {
                    is_allowed(area) && !crosses_card(area)
                })
            };
            return nearest(&is_clear).or_else(|| nearest(&is_free));
        }
        // A label over the tail of another arrow seems to belong to that arrow.
        let spares_tails = |area: &Rect| {
            is_free(area) && !others.clone().any(|other| head_area(other.route.lane.from).overlaps(area))
        };
        label_place(label.area(head), &lane, part, &is_clear)
            .or_else(|| label_place(label.area(head), &lane, part, &spares_tails))
            .or_else(|| label_place(label.area(head), &lane, part, &is_free))
    }
}

fn pose(Flight { route, is_forged, .. }: &Flight, now_us: f64) -> Pose {
    let part = route.part(now_us);
    let covered = route.lane.part(0.0, part);
    let shaft = if *is_forged { covered.zigzag() } else { covered.shaft() };
    Pose { at: covered.to, angle: route.lane.direction(part).to_degrees(), shaft, label: None }
}
