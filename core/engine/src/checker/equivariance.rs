//! Checks that a protocol's declared symmetry is real: running a handler and then renaming must equal renaming and then running
//! it. Active during a symmetric search in builds with debug assertions. Each check uses one renaming, and successive checks vary
//! it.

use super::model::{Call, ReturnedShares};
use super::network;
use super::parts::LocalId;
use super::table::{ANSWERS_MAX, Event, Table, next_answers};
use crate::base::id::NodeId;
use crate::protocol::Renaming;

impl Table {
    /// Runs a handler on the renamed node and compares its outcomes with the original's, which are the range `(start, count)`.
    /// `operation_first` is the next operation id at the time the original ran.
    ///
    /// # Panics
    /// If the outcomes differ.
    pub(super) fn assert_equivariant(
        &mut self,
        (node, local, event): (NodeId, LocalId, Event),
        (start, count): (u32, u32),
        operation_first: u64,
    ) {
        if count as usize >= ANSWERS_MAX {
            return;
        }
        let at = start as usize % self.parts.renamed.count();
        let names = self.parts.renamed.renamings[at].clone();
        let mut wanted: Vec<(u64, u64)> = (start..start + count)
            .map(|outcome| {
                let outcome = self.outcome(outcome);
                let sent = outcome
                    .sent
                    .iter()
                    .map(|id| (self.parts.envelope(*id).to, self.parts.renamed.envelope(*id)[at]));
                let sent: Vec<_> = sent.map(|(to, share)| (names.of(to), share)).collect();
                (self.parts.renamed.local(outcome.local)[at], chained(&sent))
            })
            .collect();
        let operation_next = self.model.operation_next();
        self.model.count_operations_from(operation_first);
        let mut found = self.attempt_renamed(node, local, event, &names);
        self.model.count_operations_from(operation_next);
        wanted.sort_unstable();
        found.sort_unstable();
        assert!(
            wanted == found,
            "“{}” has no symmetry as it claims: {node}, renamed {}, acts otherwise on {event:?}; {names:?}",
            self.meta.slug,
            names.of(node)
        );
    }

    /// Returns the hash shares of the renamed node's outcomes for the renamed event, one for each combination of choices.
    fn attempt_renamed(
        &mut self,
        node: NodeId,
        local: LocalId,
        event: Event,
        names: &Renaming,
    ) -> Vec<(u64, u64)> {
        let command = self.command(event);
        let (mut found, mut answers) = (vec![], vec![]);
        loop {
            let call = Call { node, local, event, command: command.as_ref(), answers: &answers };
            let ReturnedShares { local, sent, asked } = self.model.call_renamed(call, names, &self.parts);
            found.push((local, chained(&sent)));
            answers.resize(asked.len(), 0);
            if !next_answers(&mut answers, &asked) || found.len() >= ANSWERS_MAX {
                return found;
            }
        }
    }
}

/// Returns the hash of the sent messages. It depends on their order within each link.
fn chained(sent: &[(NodeId, u64)]) -> u64 {
    let position = |at: usize| sent[..at].iter().filter(|(to, _)| *to == sent[at].0).count() as u64;
    let shares = sent.iter().enumerate().map(|(at, (_, share))| network::chain(*share, position(at)));
    shares.fold(0, u64::wrapping_add)
}
