//! The memory of nodes and the store.

use super::message::Msg;
use playground_engine::id::NodeId;
use playground_engine::time::LocalTime;
use playground_engine::timers;
use playground_engine::toolkit::servers::ServerSet;

timers! { Timer;
    /// When it fires, a node asks the store for the lease, or to renew it.
    Ask = "ask again";
    /// When it fires, a leader's lease may be over by its own clock.
    Stop = "usable lease";
    /// When it fires, the lease may be over by the store's clock.
    Lease = "lease";
    /// When it fires, a node has heard no leader for too long.
    Silence = "election timeout";
    /// When it fires, a node treats the nodes that have not answered as crashed.
    Patience = "answer timeout";
    /// When it fires, the leader sends its heartbeats.
    Beat = "heartbeat";
}

/// The role that a node believes it has.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Part {
    /// The node does not lead.
    #[default]
    Follows,
    /// The node is a candidate: it knows of no leader, and is taking part in an election.
    Stands,
    /// The node leads.
    Leads,
}

/// A node.
#[derive(Debug, Clone, Default, Hash)]
pub struct Node {
    /// The time that the node's own clock showed in its last step.
    pub now: LocalTime,
    /// The node's election priority. In the bully and ring algorithms, the node with the highest number becomes leader.
    pub number: u32,
    /// The claim number in the node's lease requests. It increases with each restart and each release of the lease.
    pub claim: u32,
    /// The role that the node believes it has.
    pub part: Part,
    /// The node that this node believes to be the leader.
    pub leader: Option<NodeId>,
    /// When the node began to lead, by its own clock.
    pub since: LocalTime,
    /// The last lease granted to the node. It is cleared when the node releases it, or the store refuses the node or reports the
    /// lease free.
    pub lease: Option<Lease>,
    /// Ring only: the messages that are not yet acknowledged, each with its receiver.
    pub passed: Vec<(NodeId, Msg)>,
}

impl Node {
    /// Returns whether a reply is current: it has the node's claim number, and answers a request no older than that of the node's lease.
    pub(super) fn waits_for(&self, claim: u32, asked: LocalTime) -> bool {
        claim == self.claim && self.lease.is_none_or(|lease| asked >= lease.asked)
    }
}

/// A lease as its holder knows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Lease {
    /// When the node asked for the lease, by its own clock.
    pub asked: LocalTime,
    /// When the node stops leading, by its own clock.
    pub until: LocalTime,
    /// When the lease is over by the store's clock. The holder makes no use of it; properties do.
    pub given_until: LocalTime,
}

/// The store.
#[derive(Debug, Clone, Default, Hash)]
pub struct Store {
    /// The time that the store's own clock showed in its last step.
    pub now: LocalTime,
    /// The lease, if somebody has it.
    pub lease: Option<Given>,
    /// The nodes that were refused. The store notifies them when the lease becomes free.
    pub waits: ServerSet,
}

/// A lease as the store knows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Given {
    /// The node that holds the lease.
    pub node: NodeId,
    /// The claim number that the holder sent in its lease request.
    pub claim: u32,
    /// When the lease is over, by the store's clock.
    pub until: LocalTime,
}
