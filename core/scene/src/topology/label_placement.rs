//! Finds free positions for the labels of messages.

use super::Geometry;
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect, clamp_or_low};
use std::f64::consts::{FRAC_PI_2, TAU};

/// The length of an in-flight message's arrowhead, in pixels.
pub(crate) const HEAD: f64 = 14.0;
/// The distance between candidate positions for a label along a message's path, in pixels.
const LABEL_PITCH: f64 = 6.0;
/// The number of candidate positions for a label on each side of its preferred position.
const LABEL_PLACES: u8 = 20;
/// Sideways offsets of a label from its message's path, in order of preference: on the path, touching it, and clear of the arrowhead.
/// Each `(factor, gap)` gives `factor * half_extent + gap` pixels, where the label's extent is measured across the path.
const OFFSETS: [(f64, f64); 5] = [(0.0, 0.0), (0.6, 0.0), (-0.6, 0.0), (1.0, HEAD), (-1.0, -HEAD)];

/// Points sampled along a message's path, used to test whether a label would cover the path.
pub(super) struct SampledPath(Vec<Point>);

impl SampledPath {
    pub(super) fn of(lane: &Arrow) -> Self {
        let count = (lane.length() / 18.0) as u16 + 1;
        Self((0..=count).map(|index| lane.at(f64::from(index) / f64::from(count))).collect())
    }

    pub(super) fn crosses(&self, area: &Rect) -> bool {
        self.0.iter().any(|point| area.contains(*point))
    }
}

pub(crate) fn head_area(at: Point) -> Rect {
    Rect::around(at, HEAD - 2.0, HEAD - 2.0)
}

/// Finds a position that `is_free` accepts for a label of `size`, on or beside the message path `lane`, and returns its centre.
/// The search starts at `near`, a fraction of the path from 0 to 1.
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

/// Clamps `at` so that a rectangle of the size of `area`, centred there, stays inside the drawing.
pub(super) fn inside(area: Rect, at: Point, geometry: &Geometry) -> Point {
    let (x, y) = (area.w / 2.0 + 4.0, area.h / 2.0 + 4.0);
    Point::new(clamp_or_low(at.x, x, geometry.w - x), clamp_or_low(at.y, y, geometry.h - y))
}

/// Searches outwards from `area` for a rectangle of the same size that `is_free` accepts, and returns its centre.
pub(super) fn nearest_free(
    area: Rect,
    geometry: &Geometry,
    is_free: &dyn Fn(&Rect) -> bool,
) -> Option<Point> {
    let around = |ring: u8| {
        (0..24_u8).map(move |part| {
            inside(area, area.center().towards(TAU * f64::from(part) / 24.0, f64::from(ring) * 6.0), geometry)
        })
    };
    (1..=50).flat_map(around).find(|at| is_free(&Rect::around(*at, area.w, area.h)))
}
