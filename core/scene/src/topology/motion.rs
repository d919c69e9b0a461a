//! Places the arrows in flight at a simulated time, and their labels where they cover nothing.

use super::drawing::Flight;
use super::{Drawing, Geometry};
use crate::Subject;
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use std::f64::consts::FRAC_PI_2;

/// The length of an arrowhead in flight, in pixels.
pub(crate) const HEAD: f64 = 14.0;
/// The distance between the places that a label tries along its lane, in pixels.
const LABEL_PITCH: f64 = 6.0;
/// The number of such places in each direction.
const LABEL_PLACES: u8 = 20;

/// A label's distance from its lane: a share of half its own extent, plus a gap in pixels.
type Offset = (f64, f64);
/// On the lane, touching it, and beside its arrowhead.
pub(crate) const NEAR: &[Offset] = &[(0.0, 0.0), (0.6, 0.0), (1.0, HEAD)];
/// Beyond the two cards that a short lane joins.
const FAR: &[Offset] = &[(1.0, 30.0), (1.0, 45.0), (1.0, 60.0), (1.0, 80.0)];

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

impl Drawing {
    /// Returns the pose of each arrow. The selected one gets its label first, then those that the step sent.
    pub fn poses(&self, now_us: f64, selected: Option<Subject>) -> Vec<Pose> {
        let mut poses: Vec<Pose> = self.flights.iter().map(|flight| pose(flight, now_us)).collect();
        let mut taken = self.obstacles.clone();
        taken.extend(poses.iter().map(|pose| head_area(pose.at)));
        let mut is_labelled = vec![false; poses.len()];
        let sent =
            |is_new| (0..self.flights.len()).filter(move |index| self.flights[*index].is_new == is_new);
        let order: Vec<usize> =
            self.flight_index(selected).into_iter().chain(sent(true)).chain(sent(false)).collect();
        // What the step has sent may stand further off, if its lane is too short for a label.
        for (index, offsets) in
            order.into_iter().map(|index| (index, NEAR)).chain(sent(true).map(|index| (index, FAR)))
        {
            let (Flight { route, label, broadcast, .. }, head) = (&self.flights[index], poses[index].at);
            if is_labelled[*broadcast] {
                continue;
            }
            // Beyond a cut, the label would suggest that the message had passed it.
            let (lane, part) = (route.lane.part(0.0, route.open), route.part(now_us) / route.open.max(1e-6));
            let place =
                |taken: &[Rect]| label_place(label.area(head), &lane, part, offsets, &self.geometry, taken);
            // On the lane of other words, a label could be read as that message's.
            let others = self
                .flights
                .iter()
                .filter(|other| other.label != *label)
                .flat_map(|other| other.route.lane.points());
            let strict: Vec<Rect> = others.map(head_area).chain(taken.iter().copied()).collect();
            if let Some(at) = place(&strict).or_else(|| place(&taken)) {
                taken.push(label.area(at));
                is_labelled[*broadcast] = true;
                poses[index].label = Some(Point::new(at.x - head.x, at.y - head.y));
            }
        }
        poses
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
    offsets: &[Offset],
    geometry: &Geometry,
    taken: &[Rect],
) -> Option<Point> {
    let pitch = LABEL_PITCH / lane.length().max(1.0);
    let across = lane.direction(near) + FRAC_PI_2;
    let aside = (size.w * across.cos().abs() + size.h * across.sin().abs()) / 2.0;
    for offset in offsets.iter().flat_map(|(share, gap)| [1.0, -1.0].map(|side| side * (aside * share + gap)))
    {
        for place in 0..=LABEL_PLACES {
            for part in [near - pitch * f64::from(place), near + pitch * f64::from(place)] {
                if !(0.0..=1.0).contains(&part) {
                    continue;
                }
                let area = Rect::around(lane.at(part).towards(across, offset), size.w + 3.0, size.h + 3.0);
                if !taken.iter().any(|other| other.overlaps(&area)) && geometry.is_free(&area) {
                    return Some(area.center());
                }
            }
        }
    }
    None
}
