//! The anomalies that can happen in PBFT.

use super::Pbft;
use super::ghost::Ghost;
use super::state::{Done, Ending, Node, Slot};
use playground_engine::prelude::*;
use playground_engine::toolkit::client::acknowledged::{Acknowledged, Sent};
use playground_engine::toolkit::client::anomalies::{ReplicatedLog, lost_write, stale_read, two_leaders};

pub(super) const ANOMALIES: &[Anomaly<Pbft>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "PBFT never loses an acknowledged write while at most f replicas are Byzantine or lose data. A loss takes more such \
               replicas, a faulty variant, or a client whose disk lost data.",
        detect: lost_write,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::StaleRead,
        note: "Reads are ordered like all requests, so they see every acknowledged write. A stale read takes more than f replicas \
               that are Byzantine or lose data, a faulty variant, or a client whose disk lost data.",
        detect: stale_read,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::TwoLeaders,
        note: "PBFT allows this: starting a view takes a quorum, whose correct replicas no longer vote in the old view. \
               If any two quorums share a correct replica, the old primary cannot get a new request committed.",
        detect: second_primary,
        is_of_state: true,
        ..Anomaly::DEFAULT
    },
];

fn second_primary(step: &Observation<'_, Pbft>) -> Option<String> {
    let view_led = |(id, node): (NodeId, &Node)| {
        let disk = &node.replica()?.disk;
        step.protocol.leads(id, disk).then_some((id, disk.view.0))
    };
    two_leaders("view", step.nodes.up().filter_map(view_led))
}

impl ReplicatedLog for Pbft {
    fn server_count(&self) -> usize {
        self.n
    }

    fn acknowledged(ghost: &Ghost) -> &Acknowledged {
        ghost.acknowledged()
    }

    fn holds(&self, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool {
        let Some(disk) = self.disk(nodes, server) else { return false };
        let Sent { request, position, .. } = *write;
        let is_executed = |done: &Done| match &done.what {
            Ending::Executed(_, executed) => self.request_of(executed.as_ref()) == Some(request),
            Ending::Fetched => false,
        };
        let is_proposed = |slot: &Slot| {
            let proposed = slot.proposal.as_ref().and_then(|proposal| proposal.request.as_ref());
            !slot.is_executed && self.request_of(proposed) == Some(request)
        };
        // If the replica no longer remembers what it executed at that number, the client's last timestamp in its state machine decides.
        let is_remembered = |done: &Done| done.seq == position && done.what != Ending::Fetched;
        let last = disk.machine.last_sequence(request.client);
        last == request.sequence
            || (last > request.sequence && !disk.done.iter().any(is_remembered))
            || disk.done.iter().any(is_executed)
            || disk.slots.iter().any(|slot| is_proposed(slot))
    }

    /// Returns whether the replica has executed the write's sequence number. Checks the log first, because the faulty variant that
    /// executes out of order may still execute a lower number.
    fn has_passed(&self, _: &Ghost, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool {
        self.disk(nodes, server).is_some_and(|disk| match disk.slot(write.position) {
            Some(slot) => slot.is_executed,
            None => write.position <= disk.stable.seq.min(disk.executed),
        })
    }
}
