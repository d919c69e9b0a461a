//! Computes where nodes, message paths and partition lines go.

pub(super) mod arrangement;
#[cfg(test)]
mod clearance_tests;
mod clients;
#[cfg(test)]
mod collision_tests;
pub(super) mod collisions;
#[cfg(test)]
mod fence_tests;
pub(super) mod fences;
mod fitting;
pub(super) mod geometry;
pub(super) mod node_size;
mod paths;
mod rows;
pub(super) mod sides;
mod spokes;

/// Returns whether a stage of this size, in pixels, is as small as a phone's.
pub(super) fn is_compact(w: f64, h: f64) -> bool {
    w < 560.0 || h < 420.0
}
