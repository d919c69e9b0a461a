//! The requirements of atomic commit, checked after every step.

use super::coordinator::place;
use super::{COORDINATOR, Coordinator, Disk, Manager, Part, Phase, Record, Standing, TwoPhaseCommit};
use playground_engine::prelude::*;
use playground_engine::protocol::DiskLoss;
use playground_engine::toolkit::role_set::RoleSet;
use playground_engine::toolkit::shown::Shown;

properties! { TwoPhaseCommit;
    "all-or-none" = "Atomicity: no participant commits a transaction that another aborts (Gray and Lamport 2003 §2). Two-phase commit \
         guarantees this despite crashes, restarts and partitions. Three-phase commit needs the termination protocol, timely \
         messages, and crashed nodes that stay down.",
        |own, ghost, _, _| ghost.transactions.iter().find_map(|seen| {
            Some((own.first(seen.committed)?, seen.number, own.first(seen.aborted)?))
        }),
        "{one} committed transaction {number}, and {other} aborted it" (one, number, other);
    "prepared-by-all" = "A transaction is committed only if every participant has voted yes (Gray and Lamport 2003 §2).",
        |own, ghost, nodes, actor| {
            let Seen { number, prepared, committed, .. } = ghost.of(nodes, actor)?;
            Some((own.first(committed)?, number, own.first(own.everybody().minus(prepared))?))
        },
        "{one} committed transaction {number}, though {other} had not voted yes" (one, number, other);
    goal "nobody-in-doubt" = "Once faults have ended, every participant learns the outcome of its transaction.",
        within 30 * S, |own, nodes| own.managers().all(|id| nodes.playing(id).is_some_and(|m: &Manager| {
            !m.record.standing.is_open()
        }));
}

/// Maximum number of transactions that the ghost keeps. The properties are not checked for older transactions.
const TRANSACTIONS_MAX: usize = 16;

/// Ghost state: which managers prepared, committed and aborted each recent transaction.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    pub(super) transactions: Vec<Seen>,
}

#[derive(Debug, Clone, Copy, Default, Hash)]
pub(super) struct Seen {
    pub(super) number: u32,
    pub(super) prepared: RoleSet,
    pub(super) committed: RoleSet,
    pub(super) aborted: RoleSet,
    /// Whether the coordinator has decided to commit it.
    is_acknowledged: Shown<bool>,
    /// The managers whose disks have lost their vote of yes or their commit.
    forgotten: Shown<RoleSet>,
}

impl Ghost {
    pub(super) fn observe(&mut self, nodes: &Nodes<TwoPhaseCommit>, actor: NodeId) {
        if actor == COORDINATOR {
            return self.observe_coordinator(nodes);
        }
        if let Some((_, loss)) = nodes.disk_loss() {
            return self.observe_disk_loss(place(actor), record_of(nodes, actor), loss);
        }
        let Some(m) = nodes.playing::<Manager>(actor) else { return };
        let number = m.record.transaction;
        if number == 0 {
            return;
        }
        // Aborts are not acknowledged, so a manager that was unreachable may still hold a transaction older than all that are kept.
        if self.transactions.len() == TRANSACTIONS_MAX
            && self.transactions.iter().all(|seen| number < seen.number)
        {
            return;
        }
        // A manager that moves on to a later transaction treats an earlier one that it has not committed as aborted.
        for seen in self.transactions.iter_mut().filter(|seen| seen.number < number) {
            if seen.prepared.has(place(actor)) && !seen.committed.has(place(actor)) {
                seen.aborted.insert(place(actor));
            }
        }
        let at = self.transactions.iter().position(|seen| seen.number == number).unwrap_or_else(|| {
            if self.transactions.len() == TRANSACTIONS_MAX {
                let oldest = self.transactions.iter().map(|seen| seen.number).min();
                self.transactions.retain(|seen| Some(seen.number) != oldest);
            }
            self.transactions.push(Seen { number, ..Seen::default() });
            self.transactions.len() - 1
        });
        let seen = &mut self.transactions[at];
        seen.forgotten.0.remove(place(actor));
        match m.record.standing {
            Standing::None => {}
            Standing::Prepared | Standing::AllReady => seen.prepared.insert(place(actor)),
            Standing::Committed => seen.committed.insert(place(actor)),
            Standing::Aborted => seen.aborted.insert(place(actor)),
        }
    }

    fn observe_coordinator(&mut self, nodes: &Nodes<TwoPhaseCommit>) {
        let Some(c) = nodes.playing::<Coordinator>(COORDINATOR) else { return };
        if matches!(c.stage, Phase::Committed { .. })
            && let Some(seen) = self.transactions.iter_mut().find(|seen| seen.number == c.transaction)
        {
            seen.is_acknowledged.0 = true;
        }
    }

    /// Updates the ghost after a manager's disk has lost data. `record` is what remains on the disk.
    fn observe_disk_loss(&mut self, manager: usize, record: Record, loss: DiskLoss) {
        for seen in &mut self.transactions {
            let is_gone = seen.number > record.transaction;
            if loss != DiskLoss::Unwritten {
                if is_gone && seen.prepared.has(manager) {
                    seen.forgotten.0.insert(manager);
                }
            } else if is_gone || seen.number == record.transaction && record.standing.is_open() {
                // A hanging disk has held the manager's messages back: an outcome that it did not write never happened.
                seen.committed.remove(manager);
                seen.aborted.remove(manager);
            }
        }
    }

    /// Describes the latest transaction that the coordinator committed and a manager aborted or lost.
    pub(super) fn lost_commit(&self, own: &TwoPhaseCommit, nodes: &Nodes<TwoPhaseCommit>) -> Option<String> {
        self.transactions.iter().rev().filter(|seen| seen.is_acknowledged.0).find_map(|seen| {
            let aborted = own.first(seen.aborted).map(|id| (id, "aborted it"));
            let (manager, how) =
                aborted.or_else(|| Some((own.first(seen.forgotten.0)?, "lost it with its disk")))?;
            let [coordinator, manager] = [COORDINATOR, manager].map(|id| nodes.say(id));
            Some(format!("{coordinator} committed transaction {}, but {manager} {how}", seen.number))
        })
    }

    /// Returns whether the coordinator has decided to commit a transaction.
    pub(super) fn was_committed(&self, number: u32) -> bool {
        self.transactions.iter().any(|seen| seen.number == number && seen.is_acknowledged.0)
    }

    /// Returns whether the participant with this index has voted yes on a transaction.
    pub(super) fn has_voted_yes(&self, number: u32, participant: usize) -> bool {
        self.transactions.iter().any(|seen| seen.number == number && seen.prepared.has(participant))
    }

    fn of(&self, nodes: &Nodes<TwoPhaseCommit>, actor: NodeId) -> Option<Seen> {
        let m = nodes.playing::<Manager>(actor)?;
        self.transactions.iter().find(|seen| seen.number == m.record.transaction).copied()
    }
}

/// The record of a manager, in memory or on its disk.
pub(super) fn record_of(nodes: &Nodes<TwoPhaseCommit>, manager: NodeId) -> Record {
    match nodes.cell(manager) {
        Cell::Up(Part::Manager(m)) => m.record,
        Cell::Down(Disk::Manager(record)) => *record,
        _ => Record::default(),
    }
}

impl TwoPhaseCommit {
    /// The first manager of a set.
    fn first(&self, set: RoleSet) -> Option<NodeId> {
        set.among(self.managers()).next()
    }
}
