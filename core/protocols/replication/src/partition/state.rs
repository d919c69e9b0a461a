//! The memory of servers and clients.

use super::writes::{Dish, Dot, Writes};
use playground_engine::id::{NodeId, OperationId};
use playground_engine::timers;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::value::Value;
use std::cmp::Reverse;

/// Clients there may be.
pub const CLIENTS_MAX: usize = 4;

timers! { Timer;
    /// When it fires, a server sends heartbeats, and counts those that it has missed.
    Beat = "heartbeat";
    /// When it fires, a client stops waiting for its reply.
    Patience = "timeout";
}

/// The time of one leader. No two leaders have the same one, and the newer one counts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch {
    /// One more than the highest that the leader knew of; 0 before the first.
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
    /// The newest epoch that it has voted in or followed: it obeys no older one.
    pub epoch: Epoch,
    /// The server's copy of the writes.
    pub writes: Writes,
    /// The last request of each client, so that one that comes twice is handled once.
    pub seen: [u64; CLIENTS_MAX],
}

/// A server, the witness, or the storage.
#[derive(Debug, Clone, Hash)]
pub struct Server {
    /// The part that survives a crash.
    pub disk: ServerDisk,
    /// The last heartbeat of each server, by number; in its own place the one it sent itself.
    pub peers: Vec<Peer>,
    /// This server's side of the partition: the servers with which it exchanges heartbeats in both directions, including itself.
    pub side: ServerSet,
    /// The server's role: follower, candidate or leader.
    pub office: Office,
    /// Heartbeats until it may ask for votes, if nobody leads.
    pub patience: u64,
    /// Whether the server's last attempt to become leader was rejected.
    pub is_turned_down: bool,
    /// The write that the server began in its latest step, recorded for property checks.
    pub begun: Option<Dot>,
    /// The writes that the server accepted in the step just taken.
    pub accepted: Vec<Dot>,
}

/// The last word of another server.
#[derive(Debug, Clone, Copy, Hash)]
pub struct Peer {
    /// Own heartbeats since.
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

/// How a server stands to leading.
#[derive(Debug, Clone, Hash)]
pub enum Office {
    /// The server is neither leader nor candidate.
    None,
    /// The server asks for votes.
    Asks {
        /// The servers that voted for it.
        yes: ServerSet,
        /// The newest version that a voter told of.
        newest: (Epoch, u32),
    },
    /// The server leads.
    Leads {
        /// The leader's in-memory working copy under the fencing policy, in which writes become durable only at the shared storage.
        draft: Writes,
        /// Writes that not enough have stored yet.
        pending: Vec<Pending>,
    },
}

/// A write that is not accepted yet.
#[derive(Debug, Clone, Copy, Hash)]
pub struct Pending {
    /// The client that wants it.
    pub client: NodeId,
    /// The client's request.
    pub number: u64,
    /// The write.
    pub dot: Dot,
    /// The word.
    pub dish: Dish,
    /// The servers that have stored it.
    pub stored: ServerSet,
}

impl Server {
    /// Returns whether the server leads, as far as it knows.
    pub const fn leads(&self) -> bool {
        matches!(self.office, Office::Leads { .. })
    }

    /// Returns the value of a write that it has just begun.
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

    /// Which of some servers of its side should lead: the one that reaches most others, and of equal ones the first.
    pub fn best(&self, servers: ServerSet) -> Option<NodeId> {
        self.side.and(servers).iter().max_by_key(|id| (self.reach(*id), Reverse(*id)))
    }

    /// How many another reaches, as it said last.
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

/// Something a client wanted.
#[derive(Debug, Clone, Copy, Hash)]
pub struct Wish {
    /// The operation, and the number of the request.
    pub operation: OperationId,
    /// What.
    pub dish: Dish,
    /// The answer that the client got.
    pub answer: Answer,
}

/// The answer to a client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Answer {
    /// Nothing yet: it may have been accepted or not.
    None,
    /// The request was accepted. Contains the id of the resulting write.
    Accepted(Dot),
    /// The request will never be accepted.
    Refused,
}
