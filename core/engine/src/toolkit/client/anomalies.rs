//! Anomalies and assumptions that all replicated logs with these clients share.
//!
//! A duplicate effect is not among them: every state machine applies a client's serial number once, whatever is in its log.

use super::acknowledged::{Acknowledged, News, Sent, StaleRead};
use crate::base::id::NodeId;
use crate::protocol::{Assumption, DiskLoss, Nodes, Observation, Protocol};
use crate::toolkit::registers::{KEYS, value_text};

/// A protocol whose servers apply client requests from a log. Its servers are the first nodes, and its clients follow.
pub trait ReplicatedLog: Protocol {
    /// Returns the number of servers.
    fn server_count(&self) -> usize;

    /// Returns the acknowledged writes, which the ghost records.
    fn acknowledged(ghost: &Self::Ghost) -> &Acknowledged;

    /// Returns whether a server, running or crashed, has a write in its log, or its effect in a state that replaces log entries.
    fn holds(&self, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool;

    /// Returns whether what a server has applied rules out applying the write at its log index later.
    fn has_passed(&self, ghost: &Self::Ghost, nodes: &Nodes<Self>, server: NodeId, write: &Sent) -> bool;
}

/// Detects an acknowledged write that was never applied, that a correct, running server has skipped, or that no server has any more.
pub fn lost_write<P: ReplicatedLog>(step: &Observation<'_, P>) -> Option<String> {
    step.actor?;
    let acknowledged = P::acknowledged(step.ghost);
    match acknowledged.news() {
        Some(News::Acknowledged(write)) => loss_of(step, write),
        Some(News::Conflict) => acknowledged.writes().find_map(|write| loss_of(step, write)),
        Some(News::StaleRead(_)) => None,
        None => {
            step.nodes.disk_loss().filter(|(node, _)| node.index() < step.protocol.server_count())?;
            acknowledged.writes().find_map(|write| loss_of(step, write))
        }
    }
}

fn loss_of<P: ReplicatedLog>(step: &Observation<'_, P>, write: &Sent) -> Option<String> {
    let Observation { protocol, ghost, nodes, .. } = *step;
    let servers = || (0..protocol.server_count()).map(NodeId::at);
    let has_skipped = |server: &NodeId| {
        nodes.is_correct(*server)
            && nodes.state(*server).is_some()
            && protocol.has_passed(ghost, nodes, *server, write)
            && !protocol.holds(nodes, *server, write)
    };
    let loss = if write.position == 0 {
        "no server has applied this request".to_owned()
    } else if let Some(server) = servers().find(has_skipped) {
        format!("{server} has applied its log without it")
    } else if !servers().any(|server| protocol.holds(nodes, server, write)) {
        "no server has it any more".to_owned()
    } else {
        return None;
    };
    Some(format!("“{}” was acknowledged to c{}, but {loss}", write.request.call, write.request.client + 1))
}

/// Detects a read that returns a value which an acknowledged write had replaced before the read began.
pub fn stale_read<P: ReplicatedLog>(step: &Observation<'_, P>) -> Option<String> {
    step.actor?;
    let News::StaleRead(StaleRead { read, value, missed }) = P::acknowledged(step.ghost).news()? else {
        return None;
    };
    Some(format!(
        "c{} reads {} = {}, although “{}” was acknowledged to c{} before the read began",
        read.client + 1,
        KEYS.get(usize::from(read.call.key()))?,
        value_text(*value),
        missed.call,
        missed.client + 1,
    ))
}

/// Describes the running leaders, each with the number of its `period` (term, ballot, view), if there are several.
pub fn two_leaders(period: &str, leaders: impl Iterator<Item = (NodeId, u64)>) -> Option<String> {
    let mut leaders = leaders.fuse();
    let first_two = [leaders.next()?, leaders.next()?];
    let claim = |(server, number)| format!("{server} leads {period} {number}");
    let claims: Vec<String> = first_two.into_iter().chain(leaders).map(claim).collect();
    Some(format!("{} while {}", claims[0], claims[1..].join(" and ")))
}

/// Returns the node whose disk has just lost writes that it had confirmed.
pub fn confirmed_loss<P: Protocol>(nodes: &Nodes<P>) -> Option<NodeId> {
    nodes.disk_loss().filter(|(_, loss)| *loss != DiskLoss::Unwritten).map(|(node, _)| node)
}

/// Describes how the step violates [`Assumption::durable_disks`], if it does so at a node that `matters`.
pub fn disk_loss_at<P: Protocol>(
    step: &Observation<'_, P>,
    matters: impl FnOnce(NodeId) -> bool,
) -> Option<String> {
    confirmed_loss(step.nodes).filter(|node| matters(*node))?;
    (Assumption::<P>::durable_disks(&[]).violated)(step)
}

/// Returns the assumption that no server's disk loses a confirmed write.
pub const fn durable_server_disks<P: ReplicatedLog>(properties: &'static [&'static str]) -> Assumption<P> {
    Assumption {
        id: "durable-disks",
        text: "the servers’ disks keep what was written to them",
        properties,
        violated: |step| disk_loss_at(step, |node| node.index() < step.protocol.server_count()),
        ..Assumption::DEFAULT
    }
}

/// Returns the assumption that no client's disk loses its serial number. A reused number would get an earlier request's answer.
pub const fn durable_client_disks<P: ReplicatedLog>(properties: &'static [&'static str]) -> Assumption<P> {
    Assumption {
        id: "durable-client-disks",
        text: "each client’s disk keeps the number of its last request",
        properties,
        violated: |step| disk_loss_at(step, |node| node.index() >= step.protocol.server_count()),
        ..Assumption::DEFAULT
    }
}
