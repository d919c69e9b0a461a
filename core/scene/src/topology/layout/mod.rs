//! Computes where nodes, message paths and partition lines go.

mod arrangement;
#[cfg(test)]
mod arrangement_tests;
pub(super) mod card_size;
#[cfg(test)]
mod fence_tests;
pub(super) mod fences;
pub(super) mod geometry;
mod lanes;
pub(super) mod region_areas;
#[cfg(test)]
mod region_tests;
mod reserved;
pub(super) mod roster;
pub(super) mod sides;
mod voronoi;

/// Minimum margin at the edge of the drawing, in pixels.
pub(super) const MARGIN: f64 = 8.0;
