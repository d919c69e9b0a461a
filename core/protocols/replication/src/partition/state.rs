//! The state of servers and clients.

use super::writes::{Dish, Dot, Writes};
use playground_engine::id::{NodeId, OperationId};
use playground_engine::timers;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::value::Value;
use std::cmp::Reverse;

/// Maximum number of clients.
pub(super) const CLIENTS_MAX: usize = 4;

timers! { Timer;
    /// When it fires, a server sends heartbeats, and counts those that it has missed.
    Beat = "heartbeat";
    /// When it fires, a client stops waiting for its reply.
    Patience = "timeout";
}

/// A leader's term of office. No two leaders have the same epoch, and a newer epoch overrides an older one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch {
    /// One more than the highest round that the leader knew of; 0 before the first election.
    pub round: u32,
    /// The leader.
    pub by: NodeId,
}

impl From<Epoch> for Value {
    fn from(epoch: Epoch) -> Self {
        Self::Ballot(epoch.round, Some(epoch.by))
    }
}

/// A server's disk.
#[derive(Debug, Clone, Default, Hash)]
pub struct ServerDisk {
    /// The newest epoch that the server has voted in or followed. The server rejects older epochs.
    pub epoch: Epoch,
    /// The server's copy of the writes.
    pub writes: Writes,
    /// The number of each client's last request, so that a duplicate is handled only once.
    pub seen: [u64; CLIENTS_MAX],
}

/// A server, the witness, or the storage.
#[derive(Debug, Clone, Hash)]
pub struct Server {
    /// The part that survives a crash.
    pub disk: ServerDisk,
    /// The last heartbeat from each server, indexed by node. This server's own entry is the last heartbeat that it sent.
    pub peers: Vec<Peer>,
    /// This server's side of the partition: the servers with which it exchanges heartbeats in both directions, including itself.
    pub side: ServerSet,
    /// The server's role: follower, candidate or leader.
    pub office: Office,
    /// Number of heartbeat intervals left until the server may stand for election, if it has no leader.
    pub patience: u64,
    /// Whether the server's last attempt to become leader was rejected.
    pub is_turned_down: bool,
    /// The write that the server began in its latest step, recorded for property checks.
    pub begun: Option<Dot>,
    /// The writes that the server accepted in the step just taken.
    pub accepted: Vec<Dot>,
}

/// The contents of a peer's last heartbeat, and its age.
#[derive(Debug, Clone, Copy, Hash)]
pub struct Peer {
    /// Number of times that this server's heartbeat timer has fired since the peer's last heartbeat arrived.
    pub missed: u64,
    /// The servers from which the peer receives heartbeats.
    pub hears: ServerSet,
    /// The servers with which the peer exchanges heartbeats in both directions.
    pub side: ServerSet,
    /// The peer's newest epoch.
    pub epoch: Epoch,
    /// Whether the peer is the leader of `epoch`, or is in contact with that leader.
    pub is_led: bool,
}

/// A server's role in leader election.
#[derive(Debug, Clone, Hash)]
pub enum Office {
    /// The server is neither leader nor candidate.
    None,
    /// The server is a candidate, and is collecting votes.
    Asks {
        /// The servers that have voted for this candidate.
        yes: ServerSet,
        /// The newest version of the data that the candidate or any of its voters has.
        newest: (Epoch, u32),
    },
    /// The server leads.
    Leads {
        /// The leader's in-memory working copy under the fencing policy, in which writes become durable only at the shared storage.
        draft: Writes,
        /// The writes that too few voters have stored so far.
        pending: Vec<Pending>,
    },
}

/// A write that is not accepted yet.
#[derive(Debug, Clone, Copy, Hash)]
pub struct Pending {
    /// The client that requested the write.
    pub client: NodeId,
    /// The number of the client's request.
    pub number: u64,
    /// The id of the write.
    pub dot: Dot,
    /// The value written.
    pub dish: Dish,
    /// The voters that have stored the write.
    pub stored: ServerSet,
}

impl Server {
    /// Returns whether the server leads, as far as it knows.
    pub const fn leads(&self) -> bool {
        matches!(self.office, Office::Leads { .. })
    }

    /// Returns the value of the write `dot`, which the server has just begun.
    pub(super) fn dish_of(&self, dot: Dot) -> Option<Dish> {
        let draft = if let Office::Leads { draft, .. } = &self.office { draft } else { &self.disk.writes };
        let mut writes = self.disk.writes.register.values().chain(draft.register.values());
        writes.find(|write| write.dot == dot).map(|write| write.dish)
    }

    /// Returns the leader of the server's newest epoch, if that is the server itself or is reachable in both directions and still leading.
    pub fn leader(&self, me: NodeId) -> Option<NodeId> {
        let by = self.disk.epoch.by;
        let Peer { epoch, is_led, .. } = self.peers[by.index()];
        let is_heard = is_led && epoch == self.disk.epoch && self.side.has(by);
        (if by == me { self.leads() } else { is_heard }).then_some(by)
    }

    /// Returns the best candidate among `servers` on this side: the server that reaches the most others. The lowest id breaks a tie.
    pub fn best(&self, servers: ServerSet) -> Option<NodeId> {
        self.side.and(servers).iter().max_by_key(|id| (self.reach(*id), Reverse(*id)))
    }

    /// Returns the number of servers on the side of `id`, according to its last heartbeat.
    pub fn reach(&self, id: NodeId) -> usize {
        self.peers[id.index()].side.count()
    }
}

/// A client.
#[derive(Debug, Clone, Default, Hash)]
pub struct Client {
    /// The writes that the client has asked for, oldest first. Stored on disk.
    pub wishes: Vec<Wish>,
    /// The id of the request whose reply the client is waiting for, if any.
    pub open: Option<u64>,
    /// The number of times that the client has timed out and switched to the next server, modulo the number of servers.
    pub moves: usize,
}

/// A write that a client has requested, and the reply.
#[derive(Debug, Clone, Copy, Hash)]
pub struct Wish {
    /// The id of the operation, which is also the number of the request.
    pub operation: OperationId,
    /// The value to write.
    pub dish: Dish,
    /// The answer that the client got.
    pub answer: Answer,
}

/// The answer to a client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Answer {
    /// No reply has arrived: the write may or may not have been accepted.
    None,
    /// The request was accepted. Contains the id of the resulting write.
    Accepted(Dot),
    /// The request will never be accepted.
    Refused,
}
