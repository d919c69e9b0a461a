//! Decides which messages have room for a capsule. One that would cover a node, a label or another message is drawn as a dot.

use super::geometry::Spot;
use crate::components::symbols::CAPSULE_HALF_HEIGHT;
use playground_scene::geometry::{Point, clamp_or_low};

/// The radius of a message's dot, in pixels.
pub(crate) const DOT: f64 = 4.5;
/// The width of a node's outline beyond the edge of its disc.
const OUTLINE: f64 = 0.5;

/// A message's position and half the width of its capsule.
pub(crate) type Placed = (Point, f64);

/// Moves a capsule so that it is fully on a stage of size `(w, h)`, including the jagged outline of a forged message.
pub(crate) fn on_stage(at: Point, half: f64, (w, h): (f64, f64)) -> Placed {
    let inside = |at: f64, edge: f64, length: f64| clamp_or_low(at, edge, (length - edge).max(edge));
    (Point::new(inside(at.x, half + 1.0, w), inside(at.y, CAPSULE_HALF_HEIGHT + JAG_HEIGHT, h)), half)
}

/// How far the jagged outline of a forged message extends beyond its capsule, in pixels.
const JAG_HEIGHT: f64 = 3.0;

/// Returns for each message whether it is folded to a dot. The one at index `first` has priority, then the earlier ones.
pub(crate) fn folded(placed: &[Placed], spots: &[Spot], first: Option<usize>) -> Vec<bool> {
    let mut dots = vec![true; placed.len()];
    for index in first.into_iter().chain(0..placed.len()) {
        let Some(capsule) = placed.get(index).filter(|_| dots[index]) else { continue };
        let meets = placed.iter().zip(&dots).any(|(other, is_dot)| !*is_dot && overlap(capsule, other));
        dots[index] = meets || spots.iter().any(|spot| covers(capsule, spot));
    }
    // A capsule that covers a dot is folded too. The new dot lies within its former capsule, so it overlaps no other capsule.
    for index in 0..placed.len() {
        let covers_dot =
            |(other, is_dot): (&Placed, &bool)| *is_dot && overlap(&placed[index], &(other.0, DOT));
        dots[index] = dots[index] || placed.iter().zip(&dots).any(covers_dot);
    }
    dots
}

/// Returns whether two capsules overlap. Each is a horizontal segment with a radius; a dot's segment has no length.
fn overlap(a: &Placed, b: &Placed) -> bool {
    let [(flat_a, round_a), (flat_b, round_b)] =
        [a.1, b.1].map(|half| (half - half.min(CAPSULE_HALF_HEIGHT), half.min(CAPSULE_HALF_HEIGHT)));
    let along = ((a.0.x - b.0.x).abs() - flat_a - flat_b).max(0.0);
    let up = a.0.y - b.0.y;
    let apart = round_a + round_b;
    along * along + up * up < apart * apart
}

/// Returns whether a capsule overlaps a node's disc or block.
pub(crate) fn covers(capsule: &Placed, spot: &Spot) -> bool {
    let (at, half) = *capsule;
    let flat = half - CAPSULE_HALF_HEIGHT;
    let along = ((at.x - spot.center.x).abs() - flat).max(0.0);
    let (up, apart) = (at.y - spot.center.y, CAPSULE_HALF_HEIGHT + spot.radius + OUTLINE);
    if along * along + up * up < apart * apart {
        return true;
    }
    let block = &spot.block;
    let x = (at.x - clamp_or_low(at.x, block.x, block.x + block.w)).abs();
    let y = at.y - clamp_or_low(at.y, block.y, block.y + block.h);
    let along = (x - flat).max(0.0);
    block.h > 0.0 && along * along + y * y < CAPSULE_HALF_HEIGHT * CAPSULE_HALF_HEIGHT
}
