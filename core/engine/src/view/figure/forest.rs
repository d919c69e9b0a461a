//! Trees of up to three levels: a root, a row of branches, and a column of leaves under each branch.

use super::grid::GridCell;

/// Trees side by side.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Forest {
    /// The trees. Those that do not fit the width continue below.
    pub trees: Vec<Tree>,
    /// What the looks and tones mean.
    pub legend: Vec<GridCell>,
}

/// A tree of a [`Forest`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tree {
    /// The root.
    pub root: GridCell,
    /// The root's children, each with its own children.
    pub branches: Vec<(GridCell, Vec<GridCell>)>,
}

impl Forest {
    /// Returns the text equivalent: a line for each tree.
    pub fn describe(&self) -> Vec<String> {
        let branch = |(cell, leaves): &(GridCell, Vec<GridCell>)| {
            let leaves = Vec::from_iter(leaves.iter().map(GridCell::describe)).join(", ");
            if leaves.is_empty() { cell.describe() } else { format!("{} of {leaves}", cell.describe()) }
        };
        let tree = |tree: &Tree| {
            format!(
                "{}: {}",
                tree.root.describe(),
                Vec::from_iter(tree.branches.iter().map(branch)).join("; ")
            )
        };
        self.trees.iter().map(tree).collect()
    }
}
