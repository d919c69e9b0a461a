//! The anomalies of a partitioned store, and the history that detects them.

use super::properties::disk_of;
use super::state::{CLIENTS_MAX, Server};
use super::writes::{Dish, Dot, Writes};
use super::{Part, Partition};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Anomaly, AnomalyKind, DiskLoss, Nodes, Observation};
use playground_engine::view::Status;
use std::sync::Arc;

/// Maximum number of writes that the tracker remembers.
const WRITES_MAX: usize = 64;

pub(super) const ANOMALIES: &[Anomaly<Partition>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "With every-side, last-writer-wins keeps one of two concurrent writes and drops the other. Keep-all and the other \
               policies lose an accepted write only if a disk loses data or a faulty variant is on.",
        detect: |step| step.ghost.tracker.0.lost_write.clone(),
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::TwoLeaders,
        note: "With every-side, split brain is by design: each side has a leader. Under the other policies an old leader may not know of its \
               successor yet; the voters that follow the new one refuse its writes, unless a disk loses data or a faulty variant is on.",
        detect: two_leaders,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::DuplicateEffect,
        note: "Clients never retry, and a server remembers the last request of each on its disk. If the disk loses that, a request \
               that the network has duplicated is written again.",
        detect: |step| step.ghost.tracker.0.duplicate.clone(),
        ..Anomaly::DEFAULT
    },
];

fn two_leaders(step: &Observation<'_, Partition>) -> Option<String> {
    let leads = |(id, part): &(NodeId, &Part)| {
        matches!(part, Part::Server(server) if server.leads()) && step.status(*id) != Status::Paused
    };
    let mut leaders = step.nodes.up().filter(leads).map(|(id, _)| id);
    let (first, second) = (leaders.next()?, leaders.next()?);
    Some(format!("{} and {} both act as leader", step.say(first), step.say(second)))
}

/// The history that the detectors need.
#[derive(Debug, Clone, Default)]
pub(super) struct Tracker {
    /// The last writes that leaders began.
    writes: Vec<Begun>,
    /// For each server, after its last step: the writes that it has, and the latest request that it has from each client.
    disks: Vec<Arc<(Writes, [u64; CLIENTS_MAX])>>,
    /// Description of the accepted writes that were lost in the last step, if any.
    lost_write: Option<String>,
    /// Description of the request that was accepted a second time in the last step, if any.
    duplicate: Option<String>,
}

#[derive(Debug, Clone, Copy)]
struct Begun {
    dot: Dot,
    client: NodeId,
    request: u64,
    dish: Dish,
    is_accepted: bool,
    is_lost: bool,
}

impl Tracker {
    /// Records the step that `actor` has just taken.
    pub(super) fn observe(&mut self, protocol: &Partition, nodes: &Nodes<Partition>, actor: NodeId) {
        (self.lost_write, self.duplicate) = (None, None);
        if !protocol.members().has(actor) {
            return;
        }
        self.disks.resize_with(protocol.members().count(), Arc::default);
        let (disk, before) = (disk_of(nodes, actor), Arc::clone(&self.disks[actor.index()]));
        let has_changed = disk.is_none_or(|disk| (&disk.writes, disk.seen) != (&before.0, before.1));
        if has_changed {
            self.disks[actor.index()] =
                Arc::new(disk.map(|disk| (disk.writes.clone(), disk.seen)).unwrap_or_default());
        }
        if nodes.disk_loss() == Some((actor, DiskLoss::Unwritten)) {
            // The server's replies were waiting for the disk write, so no client has received them.
            self.writes.retain(|write| {
                write.dot.by != actor || disk.is_some_and(|disk| disk.writes.knows(write.dot))
            });
        }
        let server = nodes.playing::<Box<Server>>(actor);
        if let Some(server) = server {
            self.observe_begun(protocol, server, before.1);
            server.accepted.iter().for_each(|dot| self.observe_accepted(nodes, *dot));
        }
        if has_changed || server.is_some_and(|server| !server.accepted.is_empty()) {
            self.find_losses(protocol, nodes);
        }
    }

    /// Records the write that a server has just begun. The write belongs to the client whose last request number has changed.
    fn observe_begun(&mut self, protocol: &Partition, server: &Server, seen: [u64; CLIENTS_MAX]) {
        let at = (0..protocol.clients).find(|at| server.disk.seen[*at] != seen[*at]);
        let (Some(dot), Some(at)) = (server.begun, at) else { return };
        let (client, request) = (NodeId::at(protocol.members().count() + at), server.disk.seen[at]);
        let Some(dish) = server.dish_of(dot) else { return };
        // A leader that has lost its copy reuses write numbers, so older records with this number must no longer match.
        self.writes.iter_mut().filter(|write| write.dot == dot).for_each(|write| write.dot.count = 0);
        self.writes.push(Begun { dot, client, request, dish, is_accepted: false, is_lost: false });
        self.writes.drain(..self.writes.len().saturating_sub(WRITES_MAX));
    }

    fn observe_accepted(&mut self, nodes: &Nodes<Partition>, dot: Dot) {
        let Some(at) = self.writes.iter().position(|write| write.dot == dot && !write.is_accepted) else {
            return;
        };
        let Begun { client, request, dish, .. } = self.writes[at];
        if self.writes.iter().any(|other| other.is_accepted && other.request == request) {
            let [leader, client] = [dot.by, client].map(|id| nodes.say(id));
            self.duplicate = Some(format!(
                "{leader} accepts the same request from {client} for {} a second time",
                nodes.say(dish)
            ));
        }
        self.writes[at].is_accepted = true;
    }

    fn find_losses(&mut self, protocol: &Partition, nodes: &Nodes<Partition>) {
        let truth = protocol.truth(nodes);
        let (mut lost, mut is_still_stored) = (vec![], false);
        for write in self.writes.iter_mut().filter(|write| write.is_accepted && !write.is_lost) {
            if truth.is_lost(write.dot) {
                write.is_lost = true;
                let mut disks = protocol.servers().iter().filter_map(|id| disk_of(nodes, id));
                is_still_stored |= disks.any(|disk| disk.writes.kept().any(|kept| kept.dot == write.dot));
                lost.push(format!("{} of {}", nodes.say(write.dish), nodes.say(write.client)));
            }
        }
        let when = if is_still_stored { " once the servers have exchanged their copies" } else { "" };
        self.lost_write = match lost.len() {
            0 => None,
            _ if nodes.disk_loss().is_some() => Some(format!(
                "no disk has the accepted write {} any more; only a message in flight can bring it back",
                lost.join(", ")
            )),
            1 => Some(format!("the accepted write {} is lost{when}", lost[0])),
            _ => Some(format!("the accepted writes {} are lost{when}", lost.join(", "))),
        };
    }
}
