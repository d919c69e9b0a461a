//! The anomalies that can happen in Multi-Paxos.

use super::ghost::Ghost;
use super::state::{Role, Server};
use super::{MultiPaxos, server_of};
use playground_engine::prelude::*;
use playground_engine::toolkit::client::acknowledged::{Acknowledged, Sent};
use playground_engine::toolkit::client::anomalies::{ReplicatedLog, lost_write, stale_read, two_leaders};

pub(super) const ANOMALIES: &[Anomaly<MultiPaxos>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "Multi-Paxos never loses an acknowledged write as long as its rules are followed and disks keep their data. A loss \
         requires a faulty variant, or a server or client whose disk lost data.",
        detect: lost_write,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::StaleRead,
        note: "Reads go through the log, so they see every acknowledged write. A stale read requires a faulty variant, or a server or \
         client whose disk lost data.",
        detect: stale_read,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::TwoLeaders,
        note: "Multi-Paxos allows this: its safety does not depend on a single leader, only its progress does. A server that \
               remembers its promise to the higher ballot refuses the proposals of the lower one.",
        detect: second_leader,
        is_of_state: true,
        ..Anomaly::DEFAULT
    },
];

/// Detects two leaders. Checks only steps in which a server became leader, since no other step adds a leader.
fn second_leader(step: &Observation<'_, MultiPaxos>) -> Option<String> {
    step.ghost.news(step.actor?).filter(|news| news.elected)?;
    let ballot_led = |server: &Server| match &server.role {
        Role::Leader(leader) => Some(leader.ballot.0),
        Role::Follower | Role::Candidate(_) => None,
    };
    let servers = step.protocol.servers();
    two_leaders("ballot", servers.filter_map(|id| Some((id, ballot_led(server_of(step.nodes, id)?)?))))
}

impl ReplicatedLog for MultiPaxos {
    fn server_count(&self) -> usize {
        self.n
    }

    fn acknowledged(ghost: &Ghost) -> &Acknowledged {
        ghost.acknowledged()
    }

    fn holds(&self, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool {
        let Some(disk) = self.disk(nodes, server) else { return false };
        let is_at = |slot| self.request_at(disk, slot) == Some(write.request);
        is_at(write.position) || (1..=disk.log.last_index()).any(is_at)
    }

    fn has_passed(&self, _: &Ghost, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool {
        server_of(nodes, server).is_some_and(|server| server.last_applied >= write.position)
    }
}
