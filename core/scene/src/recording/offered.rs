//! Recognises an offered grid or tree. On a ring, the links of a large one cannot be followed.

use crate::geometry::Point;
use playground_recording::EndpointId;
use std::f64::consts::{FRAC_PI_2, TAU};
use std::ops::RangeInclusive;

/// The sizes of the clusters that are laid out by their links. Smaller ones are clear on a ring.
const NODE_COUNTS: RangeInclusive<usize> = 9..=200;
/// A deeper tree is nearly a line, which fits a ring.
const DEPTH_MAX: usize = 7;

/// The positions of the nodes, with coordinates from -1 to 1.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Offered {
    pub positions: Vec<Point>,
    /// The least distance between two of them.
    pub spacing: f64,
}

impl Offered {
    pub(super) fn of(topology: &[Vec<EndpointId>]) -> Option<Self> {
        if !NODE_COUNTS.contains(&topology.len()) {
            return None;
        }
        let positions = grid(topology).or_else(|| tree(topology))?;
        let distances = positions
            .iter()
            .enumerate()
            .flat_map(|(node, at)| positions[..node].iter().map(|other| other.distance(*at)));
        Some(Self { spacing: distances.fold(f64::INFINITY, f64::min), positions })
    }
}

/// Fills the rows of a square, if that makes all neighbours adjacent.
fn grid(topology: &[Vec<EndpointId>]) -> Option<Vec<Point>> {
    let columns = (topology.len() - 1).isqrt() + 1;
    let rows = topology.len().div_ceil(columns);
    let are_adjacent =
        |a: usize, b: usize| (a / columns).abs_diff(b / columns) + (a % columns).abs_diff(b % columns) == 1;
    let is_grid = topology.iter().enumerate().all(|(node, neighbours)| {
        !neighbours.is_empty() && neighbours.iter().all(|other| are_adjacent(node, other.index()))
    });
    let spread = |index: usize, count: usize| 2.0 * index as f64 / (count - 1) as f64 - 1.0;
    is_grid.then(|| {
        (0..topology.len())
            .map(|node| Point::new(spread(node % columns, columns), spread(node / columns, rows)))
            .collect()
    })
}

/// Puts the root in the middle and the leaves on a circle, if each node but the first has one neighbour before it.
fn tree(topology: &[Vec<EndpointId>]) -> Option<Vec<Point>> {
    let count = topology.len();
    let (mut parents, mut depths, mut leaves) = (vec![0; count], vec![0; count], vec![0; count]);
    for node in 1..count {
        let mut earlier = topology[node].iter().map(|other| other.index()).filter(|other| *other < node);
        parents[node] = earlier.next().filter(|_| earlier.next().is_none())?;
        depths[node] = depths[parents[node]] + 1;
    }
    let height = depths.iter().copied().max().filter(|height| *height <= DEPTH_MAX)?;
    for node in (1..count).rev() {
        if leaves[node] == 0 {
            (leaves[node], depths[node]) = (1, height);
        }
        leaves[parents[node]] += leaves[node];
    }
    // Each node hands out its part of the circle to its children, in proportion to their leaves.
    let (mut next_leaves, mut positions) = (vec![0; count], vec![Point::default()]);
    for node in 1..count {
        next_leaves[node] = next_leaves[parents[node]];
        next_leaves[parents[node]] += leaves[node];
        let turn = (f64::from(next_leaves[node]) + f64::from(leaves[node]) / 2.0) / f64::from(leaves[0]);
        positions.push(Point::default().towards(TAU * turn - FRAC_PI_2, depths[node] as f64 / height as f64));
    }
    Some(positions)
}
