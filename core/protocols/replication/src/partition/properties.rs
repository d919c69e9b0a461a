//! The properties that hold even during a partition, checked after every step.

use super::anomalies::Tracker;
use super::state::{Epoch, Server, ServerDisk};
use super::writes::Dot;
use super::{Disk, Part, Partition, Policy};
use playground_engine::prelude::*;
use playground_engine::protocol::{Assumption, DiskLoss};
use playground_engine::toolkit::shown::Shown;
use playground_engine::toolkit::vector_clock::VectorClock;

properties! { Partition;
    "one-leader" = "No split brain, unless every side may write: once a leader’s write is accepted, no write that an older leader starts afterwards is accepted (Kleppmann 2016).",
        |_, ghost, _, _| ghost.late.map(|(old, new)| (old.by, new.by)),
        "a write of the old leader {old} was accepted, although it began after a write of the newer leader {new} had been accepted" (old, new);
    "nothing-vanishes" = "No accepted write vanishes silently: a server that has held it keeps a record of it, even after it is overwritten or loses a conflict (Shapiro et al. 2011).",
        |_, ghost, _, _| ghost.vanished.map(|dot| (dot.count, dot.by)),
        "{me} no longer has any record of the accepted write {number} of {leader}" (number, leader);
    goal "one-side-again" = "Once faults have ended, all servers follow one leader, and their copies converge between writes.",
        within 20 * S, |protocol, nodes| {
            let led = |id: NodeId| {
                let server = nodes.playing::<Box<Server>>(id)?;
                Some((server.leader(id)?, server.disk.writes.kept().collect::<Vec<_>>()))
            };
            led(NodeId(0)).is_some() && protocol.servers().iter().all(|id| led(id) == led(NodeId(0)))
        };
}

pub(super) const ASSUMPTIONS: &[Assumption<Partition>] = &[
    Assumption {
        id: "votes-needed",
        text: "a leader needs the votes of a majority or of the storage",
        properties: &["one-leader"],
        violated: |step| {
            (step.protocol.policy == Policy::EverySide).then(|| "the policy is every-side".into())
        },
        ..Assumption::DEFAULT
    },
    Assumption {
        text: "the disks of servers, witness and storage keep what was written to them",
        violated: |step| {
            let (node, _) = step.nodes.disk_loss()?;
            // With every-side, copies are only ever merged, so data lost from one disk is not removed from any other disk.
            let matters = step.protocol.members().has(node) && step.protocol.policy != Policy::EverySide;
            (Assumption::durable_disks(&[]).violated)(step).filter(|_| matters)
        },
        applies: |partition| partition.policy != Policy::EverySide,
        ..Assumption::durable_disks(&["one-leader", "nothing-vanishes"])
    },
];

/// Returns a server's disk, whether the server is running or crashed; `None` for a client or a wiped disk.
pub(super) fn disk_of(nodes: &Nodes<Partition>, id: NodeId) -> Option<&ServerDisk> {
    match nodes.cell(id) {
        Cell::Up(Part::Server(server)) => Some(&server.disk),
        Cell::Down(Disk::Server(disk)) => Some(disk),
        _ => None,
    }
}

/// Maximum length of each of the ghost's lists of begun and accepted writes.
const REMEMBERED_MAX: usize = 64;

/// The writes accepted so far.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    /// The newest epoch in which a write was accepted.
    newest: Epoch,
    /// The writes that were begun, each with the value of `newest` at that time.
    begun: Vec<(Dot, Epoch)>,
    pub(super) accepted: Vec<Dot>,
    /// For each server, the version vector of its copy after its last step.
    known: Vec<VectorClock>,
    late: Option<(Epoch, Epoch)>,
    vanished: Option<Dot>,
    pub(super) tracker: Shown<Tracker>,
}

impl Ghost {
    pub(super) fn observe(&mut self, protocol: &Partition, nodes: &Nodes<Partition>, actor: NodeId) {
        (self.late, self.vanished) = (None, None);
        if nodes.now().is_some() {
            self.tracker.0.observe(protocol, nodes, actor);
        }
        if let Some((_, loss)) = nodes.disk_loss() {
            self.forget(disk_of(nodes, actor), actor, loss);
        }
        let Some(disk) = disk_of(nodes, actor) else { return };
        if let Some(Part::Server(server)) = nodes.state(actor) {
            if let Some(dot) = server.begun {
                self.begun.retain(|(other, _)| *other != dot);
                self.begun.push((dot, self.newest));
            }
            for dot in &server.accepted {
                let begun = self.begun.iter().find(|(other, _)| other == dot);
                let is_late = begun.is_some_and(|(_, newest)| disk.epoch < *newest);
                if is_late && protocol.policy != Policy::EverySide {
                    self.late = begun.map(|(_, newest)| (disk.epoch, *newest));
                }
                self.newest = self.newest.max(disk.epoch);
                self.accepted.push(*dot);
            }
        }
        self.begun.drain(..self.begun.len().saturating_sub(REMEMBERED_MAX));
        self.accepted.drain(..self.accepted.len().saturating_sub(REMEMBERED_MAX));
        self.known.resize(nodes.len(), VectorClock::default());
        let known = &mut self.known[actor.index()];
        let is_gone = |dot: &&Dot| known.get(dot.by) >= dot.count && !disk.writes.knows(**dot);
        self.vanished = self.accepted.iter().find(is_gone).copied();
        known.clone_from(&disk.writes.known);
    }

    /// Forgets what a server's disk has lost.
    fn forget(&mut self, disk: Option<&ServerDisk>, server: NodeId, loss: DiskLoss) {
        if let Some(known) = self.known.get_mut(server.index()) {
            *known = VectorClock::default();
        }
        if loss == DiskLoss::Unwritten {
            // The server's replies were waiting for the disk write and were never sent. It will reuse the numbers of the lost writes.
            self.accepted.retain(|dot| dot.by != server || disk.is_some_and(|disk| disk.writes.knows(*dot)));
        }
    }
}
