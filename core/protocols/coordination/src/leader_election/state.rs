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
    Stop = "stop leading";
    /// When it fires, the lease may be over by the store's clock.
    Lease = "lease over";
    /// When it fires, a node has heard no leader for too long.
    Silence = "no leader heard";
    /// When it fires, whoever has not answered is down.
    Patience = "answer timeout";
    /// When it fires, the leader says that it is still there.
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
    /// Under which number it claims the lease: another one after each crash, and each time that it gave the lease back.
    pub claim: u32,
    /// The role that the node believes it has.
    pub part: Part,
    /// The node that this node believes to be the leader.
    pub leader: Option<NodeId>,
    /// When the node began to lead, by its own clock.
    pub since: LocalTime,
    /// The last lease that it got. It is forgotten once the store says that it is another's.
    pub lease: Option<Lease>,
    /// In the ring: what it sent, and to whom, until that is answered.
    pub passed: Vec<(NodeId, Msg)>,
}

impl Node {
    /// Whether an answer is to its present claim, and to no older question than the one that got it its lease.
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
    /// Nodes that were refused: they are told when nobody leads.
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
