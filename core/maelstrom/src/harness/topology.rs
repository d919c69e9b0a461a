//! The neighbours that the `broadcast` workload offers to nodes.

use playground_recording::EndpointId;
use serde::{Deserialize, Serialize};

/// An arrangement of the nodes. It is advice: any node can send to any other.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Topology {
    /// The nodes are placed row by row in the smallest square grid that holds them all.
    Grid,
    /// One row.
    Line,
    /// All are neighbours.
    Total,
    /// The same as `Tree2`.
    Tree,
    /// A tree with two children for each node.
    Tree2,
    /// A tree with three children for each node.
    Tree3,
    /// A tree with four children for each node.
    Tree4,
}

impl Topology {
    /// All topologies.
    pub const ALL: [Self; 7] =
        [Self::Grid, Self::Line, Self::Total, Self::Tree, Self::Tree2, Self::Tree3, Self::Tree4];

    /// Returns the topology's name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Grid => "grid",
            Self::Line => "line",
            Self::Total => "total",
            Self::Tree => "tree",
            Self::Tree2 => "tree2",
            Self::Tree3 => "tree3",
            Self::Tree4 => "tree4",
        }
    }

    /// Returns each node's neighbours, in Maelstrom's order.
    pub fn neighbours(self, node_count: usize) -> Vec<Vec<EndpointId>> {
        let count = node_count as u32;
        let neighbours_of = |node: u32| {
            let positions = match self {
                Self::Grid => in_grid(node, (count - 1).isqrt() + 1),
                Self::Line => node.checked_sub(1).into_iter().chain([node + 1]).collect(),
                Self::Total => (0..count).filter(|other| *other != node).collect(),
                Self::Tree | Self::Tree2 => in_tree(node, 2),
                Self::Tree3 => in_tree(node, 3),
                Self::Tree4 => in_tree(node, 4),
            };
            positions.into_iter().filter(|position| *position < count).map(EndpointId).collect()
        };
        (0..count).map(neighbours_of).collect()
    }
}

/// Returns the positions below, above, right and left of a node.
fn in_grid(node: u32, width: u32) -> Vec<u32> {
    let column = node % width;
    let right = (column + 1 < width).then(|| node + 1);
    let left = (column > 0).then(|| node - 1);
    [Some(node + width), node.checked_sub(width), right, left].into_iter().flatten().collect()
}

/// Returns the positions of a node's parent and children.
fn in_tree(node: u32, children: u32) -> Vec<u32> {
    let parent = node.checked_sub(1).map(|before| before / children);
    parent.into_iter().chain((1..=children).map(|child| node * children + child)).collect()
}
