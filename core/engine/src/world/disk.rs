//! Disk faults. A working disk persists a handler's writes before its messages leave; a faulty one does not.

use super::World;
use crate::base::action::{Command, DiskAction};
use crate::base::fingerprint::Fingerprint;
use crate::base::id::NodeId;
use crate::base::shown::Shown;
use crate::protocol::{Cell, DiskLoss, Protocol};
use crate::view::DiskState;

/// Faulty disks and disk backups. Both lists are empty in most runs, and are then neither allocated nor hashed.
#[derive(Debug, Clone, Hash)]
pub(super) struct Disks<D> {
    faulty: Vec<Faulty<D>>,
    copies: Vec<(NodeId, D)>,
}

#[derive(Debug, Clone, Hash)]
struct Faulty<D> {
    node: NodeId,
    state: DiskState,
    /// The content at the start of the fault, which is all that survives a crash.
    written: D,
    /// Whether the disk had acknowledged writes without persisting them before its current fault. Only verdicts depend on this.
    has_forgotten: Shown<bool>,
}

impl<D> Default for Disks<D> {
    fn default() -> Self {
        Self { faulty: vec![], copies: vec![] }
    }
}

impl<D> Disks<D> {
    pub(super) const fn is_empty(&self) -> bool {
        self.faulty.is_empty() && self.copies.is_empty()
    }

    fn faulty(&self, node: NodeId) -> Option<&Faulty<D>> {
        self.faulty.iter().find(|disk| disk.node == node)
    }

    pub(super) fn state(&self, node: NodeId) -> DiskState {
        self.faulty(node).map_or(DiskState::Works, |disk| disk.state)
    }

    pub(super) fn has_copy(&self, node: NodeId) -> bool {
        self.copies.iter().any(|(of, _)| *of == node)
    }
}

impl<P: Protocol> World<P> {
    /// Returns the durable part of a node's state, including writes that a faulty disk has not stored.
    fn disk(&self, node: NodeId) -> P::Durable {
        match &self.nodes.cells[node.index()] {
            Cell::Up(state) => self.protocol.durable(state),
            Cell::Down(durable) => durable.clone(),
        }
    }

    /// Returns the disk content that would survive a crash.
    pub(super) fn written(&self, node: NodeId) -> P::Durable {
        self.disks.faulty(node).map_or_else(|| self.disk(node), |disk| disk.written.clone())
    }

    /// Called after a handler. If the node's disk hangs with writes outstanding, holds the node's messages, because they may
    /// reveal state that a crash would undo.
    pub(super) fn after_write(&mut self, node: NodeId) {
        if self.disks.state(node) == DiskState::Hangs {
            let is_written = self.is_written(node);
            self.kernel.wait_for_disk(node, !is_written);
        }
    }

    /// Returns the data loss that a checked command is about to cause.
    pub(super) fn disk_loss_by(&self, command: &Command) -> Option<(NodeId, DiskLoss)> {
        match *command {
            Command::Disk { node, action: DiskAction::Wipe } => Some((node, DiskLoss::Wiped)),
            Command::Disk { node, action: DiskAction::Restore } => Some((node, DiskLoss::Restored)),
            Command::Crash(node) => {
                self.disks.faulty(node).filter(|_| !self.is_written(node))?;
                Some((node, if self.has_forgotten(node) { DiskLoss::Forgotten } else { DiskLoss::Unwritten }))
            }
            _ => None,
        }
    }

    /// Returns whether a node's disk has acknowledged a write that a crash would lose.
    fn has_forgotten(&self, node: NodeId) -> bool {
        let has_lied = |disk: &Faulty<P::Durable>| disk.state == DiskState::Forgets || disk.has_forgotten.0;
        self.disks.faulty(node).is_some_and(has_lied) && !self.is_written(node)
    }

    /// Returns whether all of a node's writes would survive a crash.
    fn is_written(&self, node: NodeId) -> bool {
        Fingerprint::of(&self.disk(node)) == Fingerprint::of(&self.written(node))
    }

    /// Applies a checked disk command.
    pub(super) fn apply_disk_command(&mut self, node: NodeId, action: DiskAction) {
        let put = |cells: &mut Vec<Cell<P::State, P::Durable>>, disk| cells[node.index()] = Cell::Down(disk);
        match action {
            DiskAction::Hang | DiskAction::Forget => {
                let (written, has_forgotten) = (self.written(node), Shown(self.has_forgotten(node)));
                let state = if action == DiskAction::Hang { DiskState::Hangs } else { DiskState::Forgets };
                self.disks.faulty.retain(|disk| disk.node != node);
                self.disks.faulty.push(Faulty { node, state, written, has_forgotten });
                self.kernel.wait_for_disk(node, false);
                self.after_write(node);
            }
            DiskAction::Mend => {
                self.disks.faulty.retain(|disk| disk.node != node);
                self.kernel.wait_for_disk(node, false);
            }
            DiskAction::Copy => {
                let disk = self.written(node);
                self.disks.copies.retain(|(of, _)| *of != node);
                self.disks.copies.push((node, disk));
            }
            DiskAction::Wipe => put(&mut self.nodes.cells, P::Durable::default()),
            DiskAction::Restore => {
                if let Some((_, disk)) = self.disks.copies.iter().find(|(of, _)| *of == node) {
                    put(&mut self.nodes.cells, disk.clone());
                }
            }
        }
        // The content was replaced, so a later crash must not bring back the old content.
        if matches!(action, DiskAction::Wipe | DiskAction::Restore) {
            let disk = self.disk(node);
            self.disks
                .faulty
                .iter_mut()
                .filter(|faulty| faulty.node == node)
                .for_each(|f| f.written = disk.clone());
        }
    }

    /// Clears all disk faults and backups, for the model checker's sandbox.
    pub(crate) fn forget_disks(&mut self) {
        self.disks = Disks::default();
    }
}
