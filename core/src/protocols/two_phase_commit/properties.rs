//! The requirements of atomic commit, checked after every step.

use super::coordinator::place;
use super::{Manager, Standing, TwoPhaseCommit};
use crate::prelude::*;
use crate::toolkit::role_set::RoleSet;

properties! { TwoPhaseCommit;
    "all-or-none" = "No manager commits a transaction that another aborts (Gray and Lamport 2003 §2).",
        |own, ghost, _, _| ghost.transactions.iter().find_map(|seen| {
            Some((own.first(seen.committed)?, seen.number, own.first(seen.aborted)?))
        }),
        "{one} committed transaction {number}, and {other} aborted it" (one, number, other);
    "prepared-by-all" = "A transaction is committed only if every manager has voted yes (Gray and Lamport 2003 §2).",
        |own, ghost, nodes, actor| {
            let Seen { number, prepared, committed, .. } = ghost.of(nodes, actor)?;
            Some((own.first(committed)?, number, own.first(own.everybody().minus(prepared))?))
        },
        "{one} committed transaction {number}, though {other} had not voted yes" (one, number, other);
    goal "nobody-in-doubt" = "Once faults have ended, every manager learns how its transaction ended.",
        within 30 * S, |own, nodes| own.managers().all(|id| nodes.playing(id).is_some_and(|m: &Manager| {
            !m.record.standing.is_open()
        }));
}

/// Transactions remembered. What a manager does about an older one is not judged.
const TRANSACTIONS_MAX: usize = 16;

/// How managers stood with the last transactions.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    transactions: Vec<Seen>,
}

#[derive(Debug, Clone, Copy, Default, Hash)]
struct Seen {
    number: u32,
    prepared: RoleSet,
    committed: RoleSet,
    aborted: RoleSet,
}

impl Ghost {
    pub(super) fn observe(&mut self, nodes: &Nodes<TwoPhaseCommit>, actor: NodeId) {
        let Some(m) = nodes.playing::<Manager>(actor) else { return };
        let number = m.record.transaction;
        if number == 0 {
            return;
        }
        // Aborts need no confirmation, so somebody may have been away for longer than is remembered.
        if self.transactions.len() == TRANSACTIONS_MAX && number < self.transactions[0].number {
            return;
        }
        // To prepare for the next is to take the last for aborted.
        for seen in self.transactions.iter_mut().filter(|seen| seen.number < number) {
            if seen.prepared.has(place(actor)) && !seen.committed.has(place(actor)) {
                seen.aborted.insert(place(actor));
            }
        }
        let at = self.transactions.iter().position(|seen| seen.number == number).unwrap_or_else(|| {
            if self.transactions.len() == TRANSACTIONS_MAX {
                self.transactions.remove(0);
            }
            self.transactions.push(Seen { number, ..Seen::default() });
            self.transactions.len() - 1
        });
        let seen = &mut self.transactions[at];
        match m.record.standing {
            Standing::None => {}
            Standing::Prepared | Standing::AllReady => seen.prepared.insert(place(actor)),
            Standing::Committed => seen.committed.insert(place(actor)),
            Standing::Aborted => seen.aborted.insert(place(actor)),
        }
    }

    fn of(&self, nodes: &Nodes<TwoPhaseCommit>, actor: NodeId) -> Option<Seen> {
        let m = nodes.playing::<Manager>(actor)?;
        self.transactions.iter().find(|seen| seen.number == m.record.transaction).copied()
    }
}

impl TwoPhaseCommit {
    /// The first manager of a set.
    fn first(&self, set: RoleSet) -> Option<NodeId> {
        set.among(self.managers()).next()
    }
}
