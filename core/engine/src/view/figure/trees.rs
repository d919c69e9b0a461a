//! Two binary trees of the same shape that are being compared, with the entries of each leaf.
//!
//! The trees are drawn as mirror images, so that the two values of each key meet in the middle. There is room for about 8 leaves
//! with 2 entries each. Every array of two holds the first tree's part, then the second's.

/// Two perfect binary trees, and how far a comparison of them has come.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trees {
    /// The owners of the trees.
    pub names: [String; 2],
    /// The nodes, level by level: the root has index 0, and the children of `i` are `2i + 1` and `2i + 2`.
    pub nodes: Vec<TreeNode>,
    /// The entries of each leaf. The leaves are the last nodes.
    pub leaves: Vec<Vec<LeafEntry>>,
}

/// The same position in both trees.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TreeNode {
    /// The node's labels in the first and the second tree. There is room for about four characters in each.
    pub labels: [String; 2],
    /// Whether the trees differ here now, whether or not the comparison has found that.
    pub differs: bool,
    /// What the comparison has done here.
    pub visit: Visit,
}

/// What a comparison has done at a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Visit {
    /// Nothing.
    NotVisited,
    /// The comparison has reached this tree node, and is waiting for a reply about it.
    Frontier,
    /// The comparison found that the trees differ at this node, and continued below it.
    Followed,
    /// The comparison found this node equal in both trees, and did not descend further.
    Matched,
    /// The comparison skipped this node, because one of its ancestors is equal in both trees.
    Skipped,
}

/// A key of a leaf, with its value in each tree.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LeafEntry {
    /// The key.
    pub key: String,
    /// The key's value in each tree, or `None` where the tree lacks the key.
    pub values: [Option<String>; 2],
    /// Whether the two entries differ.
    pub differs: bool,
    /// For each tree, whether the comparison has sent it the other tree's entry.
    pub incoming: [Option<Transfer>; 2],
    /// For each tree, whether its value is wrong, such as a deleted one that has come back.
    pub is_harmful: [bool; 2],
}

/// The progress of an entry that was sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Transfer {
    /// The key's value has been sent to the other tree's owner, but has not arrived yet.
    InFlight,
    /// The key's value has reached the other tree's owner.
    Delivered,
}

impl Trees {
    /// Returns the text equivalent: the root, every node that differs or was compared, and every key that a tree has.
    pub fn describe(&self) -> Vec<String> {
        let nodes = self.nodes.iter().enumerate().filter_map(|(index, node)| self.describe_node(index, node));
        let entries = self.leaves.iter().flatten().filter(|entry| entry.values.iter().any(Option::is_some));
        nodes.chain(entries.map(|entry| self.describe_entry(entry))).collect()
    }

    fn describe_node(&self, index: usize, node: &TreeNode) -> Option<String> {
        let visit = match node.visit {
            Visit::Frontier => ", being compared",
            Visit::Followed => ", difference followed",
            Visit::Matched => ", found equal and skipped",
            Visit::NotVisited if index == 0 || node.differs => "",
            Visit::NotVisited | Visit::Skipped => return None,
        };
        let ([first, second], [one, other]) = (&self.names, &node.labels);
        let name = if index == 0 { "Root".into() } else { format!("Node {}", index + 1) };
        let labels = if node.differs {
            format!("{one} at {first}, {other} at {second}")
        } else {
            format!("{one} at both")
        };
        Some(format!("{name}: {labels}{visit}"))
    }

    fn describe_entry(&self, entry: &LeafEntry) -> String {
        let [one, other] = [0, 1].map(|side| {
            let transfer = match entry.incoming[side] {
                Some(Transfer::InFlight) => " (in flight to it)",
                Some(Transfer::Delivered) => " (transferred)",
                None => "",
            };
            let harm = if entry.is_harmful[side] { " (wrong)" } else { "" };
            let value = entry.values[side].as_deref().unwrap_or("missing");
            format!("{value} at {}{transfer}{harm}", self.names[side])
        });
        format!("{}: {one}, {other}", entry.key)
    }
}
