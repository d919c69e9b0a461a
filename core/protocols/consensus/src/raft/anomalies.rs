//! The anomalies that can happen in Raft.

use super::ghost::Ghost;
use super::state::Server;
use super::{Raft, server_of};
use playground_engine::prelude::*;
use playground_engine::toolkit::client::acknowledged::{Acknowledged, Sent};
use playground_engine::toolkit::client::anomalies::{ReplicatedLog, lost_write, stale_read, two_leaders};

pub(super) const ANOMALIES: &[Anomaly<Raft>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "Raft never loses an acknowledged write as long as all its rules are followed and disks keep their data. A loss requires a \
               faulty variant, or a server or client whose disk lost data.",
        detect: lost_write,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::StaleRead,
        note: "Reads through the log or by ReadIndex see every acknowledged write. A stale read requires a faulty variant, or a server or client \
               whose disk lost data.",
        detect: stale_read,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::TwoLeaders,
        note: "Raft allows leaders of different terms: the old one has not heard of the new term yet, and without a faulty variant or a \
               faulty disk no majority accepts its new entries. Only two leaders of the same term violate election safety.",
        detect: second_leader,
        is_of_state: true,
        ..Anomaly::DEFAULT
    },
];

/// Detects two leaders. Checks only steps in which a server was elected, since no other step adds a leader.
fn second_leader(step: &Observation<'_, Raft>) -> Option<String> {
    step.ghost.news(step.actor?).filter(|news| news.elected)?;
    let term_led = |server: &Server| server.leads().then_some(server.disk.current_term.0);
    let servers = step.protocol.servers();
    two_leaders("term", servers.filter_map(|id| Some((id, term_led(server_of(step.nodes, id)?)?))))
}

impl ReplicatedLog for Raft {
    fn server_count(&self) -> usize {
        self.n
    }

    fn acknowledged(ghost: &Ghost) -> &Acknowledged {
        ghost.acknowledged()
    }

    fn holds(&self, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool {
        let Some(disk) = self.disk(nodes, server) else { return false };
        let Sent { request, position, .. } = *write;
        let is_at = |index| disk.log.get(index).and_then(|entry| self.request_of(entry)) == Some(request);
        let snapshot = disk.snapshot.as_ref();
        is_at(position)
            || snapshot
                .is_some_and(|snapshot| snapshot.machine.last_sequence(request.client) >= request.sequence)
            || (disk.log.base() + 1..=disk.log.last_index()).any(is_at)
    }

    /// A log that differs from another at one index differs at all later ones (§5.3), so a conflict before the write counts too.
    fn has_passed(&self, ghost: &Ghost, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool {
        let Some(Server { disk, last_applied, .. }) = server_of(nodes, server) else { return false };
        let committed = ghost.committed();
        *last_applied >= write.position
            || (disk.log.digest_at(*last_applied) != committed.digest_at(*last_applied)
                && committed.get(write.position).and_then(|entry| self.request_of(entry))
                    == Some(write.request))
    }
}
