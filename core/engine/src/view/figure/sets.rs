//! Two sets of nodes that may overlap, such as a write quorum and a read quorum.
//!
//! The nodes stand in a row, in a fixed order. Each set is a shape around its members, which need not be neighbours. A set
//! grows towards a required size, and a rule above the picture says whether sets of these sizes must overlap.

use crate::view::Tone;

/// Two sets over one row of nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sets {
    /// The rule that relates the sizes of the sets.
    pub rule: SizeRule,
    /// The nodes, from left to right.
    pub elements: Vec<Element>,
    /// The set that is labelled above the row, and the one that is labelled below it.
    pub sets: [Set; 2],
    /// The values sent to nodes, drawn as arrows. A label shared by several arrows is drawn only once.
    pub transfers: Vec<SetTransfer>,
    /// The indices in `elements` of the nodes that have lost data. The `status` text of each must mention the loss.
    pub harmed: Vec<usize>,
}

/// A rule about the sizes of two sets, with the numbers in force.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SizeRule {
    /// In symbols: `R + W > N`.
    pub formula: String,
    /// In numbers: `2 + 2 > 3`.
    pub numbers: String,
    /// The consequence of the rule about set sizes, such as `overlap is guaranteed`.
    pub meaning: String,
    /// Where the numbers come from, if that is not obvious. May be empty.
    pub remark: String,
}

/// A node that may belong to the sets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Element {
    /// The node's name: `n1`.
    pub name: String,
    /// The value that the node holds, such as `25`. Several values are drawn on separate lines.
    pub value: String,
    /// A detail of the value, left out where there is no room: `version 3`. May be empty.
    pub detail: String,
    /// The node's status in a word or two, such as `crashed` or `out of date`. May be empty.
    pub status: String,
    /// Whether the node is missing data that another node holds.
    pub is_behind: bool,
    /// Whether the node is crashed.
    pub is_down: bool,
}

/// A set of nodes that grows towards a required size.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Set {
    /// The set's name: `Write quorum`. A set without a name has no label.
    pub name: String,
    /// The operation for which this set of nodes is gathered, such as `c1 writes 25`.
    pub purpose: String,
    /// The colour, usually that of the messages that collect it.
    pub tone: Tone,
    /// The symbol for the required size: `W`.
    pub symbol: String,
    /// The required size.
    pub needed: usize,
    /// The members so far.
    pub members: Vec<SetMember>,
    /// What went wrong, in a word or two: `stale read`.
    pub harm: Option<String>,
}

/// A node's membership of a set.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetMember {
    /// The node's index in [`Sets::elements`].
    pub element: usize,
    /// What the member contributed: `replied 20`.
    pub note: String,
    /// A version of `note` in two or three characters, for narrow columns: `20`.
    pub short_note: String,
}

impl Set {
    /// Returns whether the element with this index is a member.
    pub fn contains(&self, element: usize) -> bool {
        self.members.iter().any(|member| member.element == element)
    }

    /// Returns the size beside the required one: `1 of W = 2`.
    pub fn progress(&self) -> String {
        format!("{} of {} = {}", self.members.len(), self.symbol, self.needed)
    }
}

impl Sets {
    /// Returns whether the element with this index is in both sets.
    pub fn is_shared(&self, element: usize) -> bool {
        self.sets.iter().all(|set| set.contains(element))
    }

    /// Returns the text equivalent: the rule, each node, each set, their overlap, and each transfer.
    pub fn describe(&self) -> Vec<String> {
        let SizeRule { formula, numbers, meaning, remark } = &self.rule;
        let mut lines = vec![format!("{formula} ({numbers}): {meaning}")];
        lines.extend((!remark.is_empty()).then(|| remark.clone()));
        for Element { name, value, detail, status, .. } in &self.elements {
            let parts = value.lines().chain([&**detail, status]).filter(|part| !part.is_empty());
            lines.push(format!("{name}: {}", parts.collect::<Vec<_>>().join(", ")));
        }
        lines.extend(self.sets.iter().filter(|set| !set.name.is_empty()).map(|set| self.describe_set(set)));
        let shared = self.elements.iter().enumerate().filter(|(index, _)| self.is_shared(*index));
        let shared: Vec<_> = shared.map(|(_, element)| element.name.as_str()).collect();
        lines.push(format!("In both: {}", if shared.is_empty() { "none".into() } else { shared.join(", ") }));
        for SetTransfer { label, to, delivery, .. } in &self.transfers {
            lines.extend(
                self.elements.get(*to).map(|to| format!("{label} to {}, {}", to.name, delivery.words())),
            );
        }
        lines
    }

    fn describe_set(&self, set: &Set) -> String {
        let harm = set.harm.as_ref().map(|harm| format!(", {harm}")).unwrap_or_default();
        let mut line = format!("{} ({}{harm}): {}", set.name, set.purpose, set.progress());
        for member in &set.members {
            if let Some(element) = self.elements.get(member.element) {
                line += &format!(", {} {}", element.name, member.note);
            }
        }
        line
    }
}

/// A value that is sent to a node, drawn as an arrow.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct SetTransfer {
    /// Who sends what: `c2: read repair 20`.
    pub label: String,
    /// The colour of the message.
    pub tone: Tone,
    /// The sender's index in [`Sets::elements`]; `None` if the sender is not one of those nodes.
    pub from: Option<usize>,
    /// The receiver's index in `Sets::elements`.
    pub to: usize,
    /// Whether the value is in flight, delivered or lost.
    pub delivery: Delivery,
}

/// The delivery status of a transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Delivery {
    /// The value is on its way.
    InFlight,
    /// The value has arrived.
    Delivered,
    /// The value will not arrive.
    Lost,
}

impl Delivery {
    /// Returns the status in words.
    pub const fn words(self) -> &'static str {
        match self {
            Self::InFlight => "on its way",
            Self::Delivered => "delivered",
            Self::Lost => "not delivered",
        }
    }
}

impl SetTransfer {
    /// Creates a transfer.
    pub fn new(label: String, tone: Tone, from: Option<usize>, to: usize, delivery: Delivery) -> Self {
        Self { label, tone, from, to, delivery }
    }
}
