//! Places the capsules at a simulated time, so that none covers a node, a label or another message.
//!
//! A capsule gives way by a few pixels. If that is not enough it is folded to a dot, which takes the nearest free place.

use super::drawing::{Capsule, Note};
use super::layout::collisions::{DOT, Outline, Space};
use super::symbols::CAPSULE_HALF_HEIGHT;
use super::{Drawing, ORIGIN};
use crate::Subject;
use crate::geometry::{Point, Rect, clamp_or_low};
use crate::path::PathData;

/// The farthest that a capsule moves from its route, in pixels.
const CAPSULE_SHIFT_MAX: u8 = 16;
/// The farthest that a dot moves, in pixels: enough to leave the largest node.
const DOT_SHIFT_MAX: u8 = 96;
/// Only its own message may be this near to a note, in pixels, or the note could be read as another's.
const NOTE_CLEARANCE: f64 = 18.0;

/// Where a capsule is at one time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Pose {
    /// The centre.
    pub at: Point,
    /// Whether it is drawn as a dot.
    pub is_folded: bool,
    /// The direction of travel, in radians.
    pub angle: f64,
    /// The position of its arrow, relative to the centre.
    pub arrow: Point,
    /// The position of each note, relative to the centre; `None` for one that has no room.
    pub notes: Vec<Option<Point>>,
}

impl Drawing {
    /// Returns the pose of each capsule. The selected one is placed first, then the earlier ones.
    pub fn poses(&self, now_us: f64, selected: Option<Subject>) -> Vec<Pose> {
        let mut space =
            Space { geometry: &self.geometry, fences: &self.fences, taken: self.obstacles.clone() };
        let mut poses = vec![Pose::default(); self.capsules.len()];
        let first = self.capsule_index(selected);
        for index in first.into_iter().chain((0..poses.len()).filter(|index| Some(*index) != first)) {
            poses[index] = place_capsule(&self.capsules[index], now_us, &mut space);
        }
        let messages = space.taken[self.obstacles.len()..].to_vec();
        for (pose, capsule) in poses.iter_mut().zip(&self.capsules) {
            pose.notes = capsule
                .notes
                .iter()
                .map(|note| place_note(note, capsule, pose, &messages, &mut space))
                .collect();
        }
        poses
    }

    /// Returns the path data of the lines between messages and their duplicates.
    pub fn copy_lines(&self, now_us: f64) -> String {
        self.copies.iter().map(|(a, b)| PathData::polyline(&[a.at(now_us), b.at(now_us)]).0).collect()
    }
}

fn place_capsule(Capsule { route, half, .. }: &Capsule, now_us: f64, space: &mut Space<'_>) -> Pose {
    let (part, wanted) = (route.part(now_us), route.at(now_us));
    // The direction comes from two points of the path, so it is defined also for a message that is held at an end.
    let behind = route.lane.at((part - 0.08).max(0.0).min(part));
    let angle = behind.angle_to(route.lane.at((part + 0.08).min(1.0)));
    // The outlines include the stroke.
    let whole = Outline::rounded(
        Rect::around(wanted, half * 2.0, CAPSULE_HALF_HEIGHT * 2.0).grown(1.0),
        CAPSULE_HALF_HEIGHT + 1.0,
    );
    let found = space.take_near(whole, angle, CAPSULE_SHIFT_MAX);
    let at = found.or_else(|| space.take_near(Outline::circle(wanted, DOT + 1.0), angle, DOT_SHIFT_MAX));
    let arrow = ORIGIN.towards(angle, edge_distance(*half, angle));
    Pose { at: at.unwrap_or(wanted), is_folded: found.is_none(), angle, arrow, notes: vec![] }
}

/// Finds room for a note under or over its capsule, towards the middle of the path, or else beside it.
fn place_note(
    note: &Note,
    capsule: &Capsule,
    pose: &Pose,
    messages: &[Outline],
    space: &mut Space<'_>,
) -> Option<Point> {
    if pose.is_folded {
        return None;
    }
    let half = note.width / 2.0;
    let x = clamp_or_low(capsule.route.lane.at(0.5).x - pose.at.x, -half, half);
    let (beside, under) = (capsule.half + 8.0 + half, CAPSULE_HALF_HEIGHT + 5.0 + note.height / 2.0);
    let offsets = [(x, under), (x, -under), (beside, 0.0), (-beside, 0.0)];
    offsets.into_iter().map(|(x, y)| Point::new(x, y)).find(|by| {
        let area = Rect::around(Point::new(pose.at.x + by.x, pose.at.y + by.y), note.width, note.height);
        let near = messages.iter().filter(|message| message.is_within(&Outline::rect(area), NOTE_CLEARANCE));
        near.count() <= 1 && space.take(Outline::rect(area.grown(3.0)))
    })
}

/// Returns the distance from a capsule's centre to its edge, in a direction given in radians.
fn edge_distance(half: f64, angle: f64) -> f64 {
    let straight = half - CAPSULE_HALF_HEIGHT;
    let (y, x) = f64::sin_cos(angle);
    let (along, up) = (x.abs(), y.abs());
    if up > 0.0 && CAPSULE_HALF_HEIGHT / up * along <= straight {
        return CAPSULE_HALF_HEIGHT / up;
    }
    straight * along
        + (CAPSULE_HALF_HEIGHT * CAPSULE_HALF_HEIGHT - straight * straight * up * up).max(0.0).sqrt()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Color;
    use crate::topology::symbols::MessageLook;

    #[test]
    fn the_arrow_sits_on_the_edge_of_its_capsule() {
        assert_eq!(edge_distance(12.0, 0.3), 12.0);
        assert_eq!(edge_distance(25.0, 0.0), 25.0);
        assert_eq!(edge_distance(25.0, std::f64::consts::FRAC_PI_2).round(), 12.0);
    }

    #[test]
    fn a_capsule_is_at_least_24_pixels_wide_and_grows_with_its_code() {
        let capsule_half_width =
            |code| MessageLook { code, color: Color::ToneA, is_reply: false }.half_width();
        assert_eq!(capsule_half_width("V"), 12.0);
        assert!(
            capsule_half_width("AE") < capsule_half_width("AER")
                && capsule_half_width("AER") < capsule_half_width("PREP")
        );
    }
}
