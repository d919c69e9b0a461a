//! Plays a script with permuted nodes and values, so that a program cannot pass by relying on their order.

use playground_engine::id::NodeId;
use playground_engine::internal::{Stream, play_renamed};
use playground_engine::protocol::ArgSpec;
use playground_engine::script::ScriptError;
use playground_engine::session::Session;
use playground_engine::view::MemberKind;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Largest request argument value that is permuted. Larger values are left unchanged.
const VALUE_MAX: u64 = 999;
/// If an argument has more possible values than this, one of the script's values is explicitly mapped to 0, as a shuffle would rarely do so.
const FEW_VALUES: u64 = 8;
/// One in this many runs plays the script without permuting its nodes or values.
const UNCHANGED_PERIOD: u64 = 8;

/// The nodes and values in a test script that its author allows to be permuted between runs.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Renamable {
    /// Whether all servers are interchangeable.
    pub all_nodes: bool,
    /// The names of the interchangeable nodes.
    pub nodes: Vec<String>,
    /// Whether the values of request arguments may be permuted.
    pub values: bool,
}

/// The permutation of a test script's nodes and values for one run, determined by the run's index alone.
/// Run 0 uses the identity, and run 1 reverses the order.
pub struct Renaming {
    index: u64,
    /// `name_owners[i]` is the node that takes the place of the script's node `i` in this run.
    name_owners: Vec<NodeId>,
    has_other_values: bool,
}

impl Renaming {
    /// Returns the renaming for the run at position `index` of the test.
    pub fn new(session: &Session, renamable: &Renamable, index: u64) -> Self {
        let members = session.members();
        let is_renamed = |at: &usize| {
            renamable.all_nodes && members[*at].kind == MemberKind::Server
                || renamable.nodes.contains(&members[*at].name)
        };
        let renamed = Vec::from_iter((0..members.len()).filter(is_renamed));
        let mut name_owners = Vec::from_iter((0..members.len()).map(NodeId::at));
        for (name, owner) in renamed.iter().zip(permutation(renamed.len(), index)) {
            name_owners[*name] = NodeId::at(renamed[owner]);
        }
        Self { index, name_owners, has_other_values: renamable.values }
    }

    /// Plays `script` on `session` with its nodes and values permuted.
    ///
    /// # Errors
    /// A line is invalid or cannot be played. The error uses the node names as written in `script`.
    pub fn play(&self, session: &mut Session, script: &str) -> Result<(), ScriptError> {
        let zero = self.renamed_to_zero(script);
        // Arguments with the same range are renamed alike, so a compare-and-swap still finds what was written.
        let value_of = |spec: &ArgSpec, value: u64| {
            let count = if self.has_other_values { spec.max.min(VALUE_MAX) + 1 } else { 0 };
            let mut values = permutation(count as usize, self.index);
            if let Some(zero) = zero.filter(|zero| count > FEW_VALUES && *zero < values.len()) {
                let position = values.iter().position(|renamed| *renamed == 0).unwrap_or(zero);
                values.swap(position, zero);
            }
            values.get(value as usize).map_or(value, |own| *own as u64)
        };
        play_renamed(session, script, &self.name_owners, &value_of)
    }

    /// Returns the script value to map to 0 in this run, to catch programs that mistake 0 for a missing value.
    /// Successive runs cycle through the numbers at the ends of the script's lines.
    fn renamed_to_zero(&self, script: &str) -> Option<usize> {
        let values = BTreeSet::from_iter(
            script.lines().filter_map(|line| line.split_whitespace().last()?.parse().ok()),
        );
        let is_shuffled = self.index > 1 && !self.index.is_multiple_of(UNCHANGED_PERIOD);
        let turn = (self.index as usize).checked_rem(values.len()).filter(|_| is_shuffled)?;
        values.into_iter().nth(turn)
    }

    /// Replaces each node name in `text` by the name that the node has in this run.
    pub fn apply(&self, session: &Session, text: &str) -> String {
        let (members, is_gap) = (session.members(), |letter: char| !letter.is_alphanumeric());
        let pieces = text.split_inclusive(is_gap).flat_map(|piece| {
            let word = piece.trim_end_matches(is_gap);
            let owner = members.iter().position(|own| own.name == word).map(|at| self.name_owners[at]);
            [owner.map_or(word, |node| &members[node.index()].name), &piece[word.len()..]]
        });
        pieces.collect()
    }
}

/// Returns the permutation of `0..count` for the run at position `index` of the test.
fn permutation(count: usize, index: u64) -> Vec<usize> {
    let mut order = Vec::from_iter(0..count);
    if index == 1 {
        order.reverse();
    } else if !index.is_multiple_of(UNCHANGED_PERIOD) {
        let mut random = Stream::new(index, count as u64);
        (1..count).for_each(|at| order.swap(at, random.below(at as u32 + 1) as usize));
    }
    order
}
