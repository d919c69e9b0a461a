//! Finds free places on the stage for things that move.

use super::arrangement::PAD;
use super::fences::Fences;
use super::geometry::Geometry;
use crate::geometry::{Point, Rect};
use std::f64::consts::FRAC_PI_4;

/// The radius of a message's dot, in pixels.
pub(crate) const DOT: f64 = 4.5;

/// A rectangle with round corners, which may be a circle or a capsule.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Outline {
    center: Point,
    /// Half the lengths of the straight edges.
    flat: Point,
    radius: f64,
}

impl Outline {
    pub(crate) fn rounded(Rect { x, y, w, h }: Rect, radius: f64) -> Self {
        Self {
            center: Point::new(x + w / 2.0, y + h / 2.0),
            flat: Point::new(w / 2.0 - radius, h / 2.0 - radius),
            radius,
        }
    }

    pub(crate) fn rect(area: Rect) -> Self {
        Self::rounded(area, 0.0)
    }

    pub(crate) fn circle(center: Point, radius: f64) -> Self {
        Self { center, flat: Point::default(), radius }
    }

    pub(crate) fn bounds(&self) -> Rect {
        Rect::around(self.center, self.flat.x * 2.0, self.flat.y * 2.0).grown(self.radius)
    }

    /// Returns whether two outlines are at most `gap` pixels apart.
    pub(crate) fn is_within(&self, other: &Self, gap: f64) -> bool {
        let x = (self.center.x - other.center.x).abs() - self.flat.x - other.flat.x;
        let y = (self.center.y - other.center.y).abs() - self.flat.y - other.flat.y;
        let apart = self.radius + other.radius + gap;
        x <= apart && y <= apart && (x <= 0.0 || y <= 0.0 || x * x + y * y <= apart * apart)
    }
}

/// The stage, and what is on it so far.
pub(crate) struct Space<'a> {
    pub geometry: &'a Geometry,
    pub fences: &'a Fences,
    pub taken: Vec<Outline>,
}

impl Space<'_> {
    /// Takes a place if it is free, and returns whether it was.
    pub(crate) fn take(&mut self, outline: Outline) -> bool {
        let is_free = self.is_clear_of(&outline, &self.taken);
        self.taken.extend(is_free.then_some(outline));
        is_free
    }

    /// Takes the nearest free place within `shift_max` pixels for a message that travels at an angle, and returns its centre.
    ///
    /// The place is on the same side of any partition, or the message would seem to cross it.
    pub(crate) fn take_near(&mut self, wanted: Outline, angle: f64, shift_max: u8) -> Option<Point> {
        if self.take(wanted) {
            return Some(wanted.center);
        }
        let near: Vec<Outline> =
            self.taken.iter().filter(|other| wanted.is_within(other, shift_max.into())).copied().collect();
        // A shift along the path comes first, because the message then stays on its line.
        let directions = [4.0, 0.0, 2.0, 6.0, 3.0, 5.0, 1.0, 7.0]
            .map(|eighths| wanted.center.towards(angle + eighths * FRAC_PI_4, 1.0));
        let ground = self.fences.ground_at(wanted.center);
        let found = (2..=shift_max)
            .step_by(2)
            .flat_map(|shift| directions.map(|unit| wanted.center.lerp(unit, shift.into())))
            .map(|center| Outline { center, ..wanted })
            .find(|moved| self.is_clear_of(moved, &near) && self.fences.ground_at(moved.center) == ground)?;
        self.taken.push(found);
        Some(found.center)
    }

    fn is_clear_of(&self, outline: &Outline, others: &[Outline]) -> bool {
        !others.iter().any(|other| outline.is_within(other, 0.0))
            && outline.bounds().grown(PAD).is_inside(self.geometry.w, self.geometry.h)
    }
}
