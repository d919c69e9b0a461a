//! Places the arrows in flight at a simulated time, and their labels where they cover nothing.
//!
//! A label moves along its arrow to a free place, and is left out if there is none. Only the step's own message always has one.

use super::Drawing;
use super::drawing::Flight;
use super::step_arrow::nearest_free;
use crate::Subject;
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use std::f64::consts::FRAC_PI_2;

/// The length of an arrowhead in flight, in pixels.
pub(crate) const HEAD: f64 = 14.0;
/// The distance between the places that a label tries along its lane, in pixels.
const LABEL_PITCH: f64 = 6.0;
/// The number of such places in each direction.
const LABEL_PLACES: u8 = 20;

/// The distances that a label tries from its lane, each a share of half its own extent plus a gap in pixels: on the lane, touching
/// it, and beside its arrowhead.
const OFFSETS: [(f64, f64); 5] = [(0.0, 0.0), (0.6, 0.0), (-0.6, 0.0), (1.0, HEAD), (-1.0, -HEAD)];

/// Where an arrow is at one time.
#[derive(Debug, Clone, PartialEq)]
pub struct Pose {
    /// The centre of its head.
    pub at: Point,
    /// The direction of travel, in degrees.
    pub angle: f64,
    /// The path data of its shaft, from the sender to the head.
    pub shaft: String,
    /// The centre of its label, relative to the head; `None` if there is no room, or another arrow of its broadcast has it.
    pub label: Option<Point>,
}

impl Pose {
    /// Returns the path data of the line from the head to the label, which shows whose label it is.
    pub fn leader_line(&self) -> String {
        self.label.map_or_else(String::new, |label| PathData::polyline(&[Point::default(), label]).0)
    }
}

impl Drawing {
    /// Returns the pose of each arrow. The selected one gets its label first, then those that the step sent.
    pub fn poses(&self, now_us: f64, selected: Option<Subject>) -> Vec<Pose> {
        self.place(now_us, selected).0
    }

    /// Returns the areas of all arrowheads, labels and signs.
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
        let order = self.flight_index(selected).into_iter().chain(sent(true)).chain(sent(false));
        // What the step has sent may stand further off, if its lanes are too short for a label.
        let again = sent(true).filter(|index| self.flights[*index].broadcast == *index);
        for (index, is_far) in order.map(|index| (index, false)).chain(again.map(|index| (index, true))) {
            let (flight, head) = (&self.flights[index], poses[index].at);
            if !is_labelled[flight.broadcast]
                && let Some(at) = self.label_center(flight, now_us, is_far, &taken)
            {
                taken.push(flight.label.area(at));
                is_labelled[flight.broadcast] = true;
                poses[index].label = Some(Point::new(at.x - head.x, at.y - head.y));
            }
        }
        (poses, taken)
    }

    /// Returns a free place for a label, if possible off the lanes of messages with other words.
    fn label_center(&self, flight: &Flight, now_us: f64, is_far: bool, taken: &[Rect]) -> Option<Point> {
        let (Flight { route, label, .. }, regions) = (flight, &self.fences.regions);
        // Beyond a cut, the label would suggest that the message had passed it.
        let (lane, part) = (route.lane.part(0.0, route.open), route.part(now_us) / route.open.max(1e-6));
        let head = route.at(now_us);
        let is_free = |area: &Rect| {
            self.geometry.has_room(area, taken)
                && area.corners().iter().all(|corner| regions.side_at(*corner) == regions.side_at(head))
        };
        if is_far {
            let crosses_card = |area: &Rect| {
                let leader_line = Trace::of(&Arrow::straight(head, area.center()));
                self.geometry.spots.iter().any(|spot| leader_line.crosses(&spot.card()))
            };
            return nearest_free(label.area(head), &self.geometry, &|area| {
                is_free(area) && !crosses_card(area)
            });
        }
        let others = self.flights.iter().filter(|other| other.label != *label).map(|other| &other.trace);
        let traces = others.chain(self.step_arrow.iter().map(|arrow| &arrow.trace));
        let is_clear = |area: &Rect| is_free(area) && !traces.clone().any(|trace| trace.crosses(area));
        label_place(label.area(head), &lane, part, &is_clear)
            .or_else(|| label_place(label.area(head), &lane, part, &is_free))
    }
}

/// Points along a lane, so close together that no label fits between two.
pub(super) struct Trace(Vec<Point>);

impl Trace {
    pub(super) fn of(lane: &Arrow) -> Self {
        let count = (lane.length() / 18.0) as u16 + 1;
        Self((0..=count).map(|index| lane.at(f64::from(index) / f64::from(count))).collect())
    }

    pub(super) fn crosses(&self, area: &Rect) -> bool {
        self.0.iter().any(|point| area.contains(*point))
    }
}

fn pose(Flight { route, is_forged, .. }: &Flight, now_us: f64) -> Pose {
    let part = route.part(now_us);
    let covered = route.lane.part(0.0, part);
    let shaft = if *is_forged { covered.zigzag() } else { covered.shaft() };
    Pose { at: covered.to, angle: route.lane.direction(part).to_degrees(), shaft, label: None }
}

pub(crate) fn head_area(at: Point) -> Rect {
    Rect::around(at, HEAD - 2.0, HEAD - 2.0)
}

/// Returns a free centre for a label of this size near a fraction of its lane, at the first offset that has one.
pub(crate) fn label_place(
    size: Rect,
    lane: &Arrow,
    near: f64,
    is_free: &dyn Fn(&Rect) -> bool,
) -> Option<Point> {
    let pitch = LABEL_PITCH / lane.length().max(1.0);
    let across = lane.direction(near) + FRAC_PI_2;
    let aside = (size.w * across.cos().abs() + size.h * across.sin().abs()) / 2.0;
    for offset in OFFSETS.map(|(share, gap)| aside * share + gap) {
        for place in 0..=LABEL_PLACES {
            for part in [near - pitch * f64::from(place), near + pitch * f64::from(place)] {
                if !(0.0..=1.0).contains(&part) {
                    continue;
                }
                let area = Rect::around(lane.at(part).towards(across, offset), size.w + 3.0, size.h + 3.0);
                if is_free(&area) {
                    return Some(area.center());
                }
            }
        }
    }
    None
}
