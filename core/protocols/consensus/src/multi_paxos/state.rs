//! The state of a node: on disk, in memory, and for its role.

use super::machine::Machine;
use super::message::{Command, Vote};
use playground_engine::id::NodeId;
use playground_engine::timers;
pub use playground_engine::toolkit::client::Client;
use playground_engine::toolkit::log::{Log, Tally};
pub use playground_engine::toolkit::servers::ServerSet;
use playground_engine::toolkit::shown::Shown;
use playground_engine::value::Value;
use std::collections::{BTreeSet, VecDeque};
use std::fmt;

/// A slot: the number of an instance of consensus, from 1. The i-th slot holds the i-th command (Lamport 2001 §3).
pub type Slot = u64;

/// A ballot, which Lamport calls a proposal number. 0 is before the first.
///
/// Different proposers choose their numbers from disjoint sets (Lamport 2001 §2.5): of `n` servers, n1 uses 1, n + 1,
/// 2n + 1 and so on, n2 uses 2, n + 2 and so on (Chandra et al. 2007 §4.1). So a ballot tells whose it is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Ballot(pub u64);

impl Ballot {
    /// Returns the server that owns this ballot in a cluster of `n` servers; `None` for ballot 0.
    pub fn owner(self, n: usize) -> Option<NodeId> {
        let position = self.0.checked_sub(1)? % n.max(1) as u64;
        Some(NodeId(position as u16))
    }

    /// Returns the lowest ballot above this one that `server` owns in a cluster of `n` servers.
    #[must_use]
    pub fn next_of(self, server: NodeId, n: usize) -> Self {
        let n = n.max(1) as u64;
        let number = (self.0 / n).saturating_mul(n).saturating_add(u64::from(server.0) + 1);
        Self(if number > self.0 { number } else { number.saturating_add(n) })
    }
}

impl From<Ballot> for Value {
    fn from(ballot: Ballot) -> Self {
        ballot.0.into()
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl fmt::Debug for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "b{}", self.0)
    }
}

timers! { Timer;
    /// When it fires, no leader was heard for a while: begin a ballot.
    Election = "leader timeout";
    /// When it fires, a leader sends heartbeats.
    Heartbeat = "heartbeat";
    /// When it fires, a client's request went unanswered: try another server.
    Request = "request timeout";
    /// When it fires, a client that generates load issues its next command.
    Load = "next request";
}

/// One node.
#[derive(Debug, Clone, Hash)]
#[allow(
    clippy::large_enum_variant,
    reason = "most nodes are servers, and there are few; on 32 bits it is not large"
)]
pub enum Node {
    /// A server of the cluster.
    Server(Server),
    /// A client.
    Client(Client),
}

impl Node {
    /// Returns the server's state; `None` if this node is a client.
    pub const fn server(&self) -> Option<&Server> {
        match self {
            Self::Server(server) => Some(server),
            Self::Client(_) => None,
        }
    }

    /// Returns the client's state; `None` if this node is a server.
    pub const fn client(&self) -> Option<&Client> {
        match self {
            Self::Client(client) => Some(client),
            Self::Server(_) => None,
        }
    }
}

/// A node's durable state, which survives a crash.
#[derive(Debug, Clone, Default, Hash)]
pub enum Disk {
    /// Nothing was ever written.
    #[default]
    Empty,
    /// A server's durable state.
    Server(ServerDisk),
    /// A client's durable state.
    Client {
        /// Serial number of the client's last command. Reusing a number would return the answer to an old command.
        sequence: u32,
    },
}

/// The state that a server must not forget; it is on stable storage before a message leaves (Lamport 2001 §2.5).
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct ServerDisk {
    /// The highest ballot it has promised not to go below. One promise holds for all slots (§3).
    pub promised: Ballot,
    /// The highest ballot it has used as a proposer, so that it never uses one twice.
    pub used: Ballot,
    /// The command it has accepted last in each slot; `None` where it has accepted nothing.
    pub log: Log<Option<Accepted>>,
}

/// A command that a server has accepted in a slot.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Accepted {
    /// The ballot at which the command was accepted.
    pub ballot: Ballot,
    /// The command.
    pub command: Command,
}

impl ServerDisk {
    /// Returns whether the server may answer a Prepare or Accept with `ballot`: the ballot must not be below its promise (Lamport
    /// 2001 §2.2: an acceptor may respond if it has not responded to a prepare request of a higher number).
    pub fn may_answer(&self, ballot: Ballot) -> bool {
        ballot >= self.promised
    }

    /// The command accepted in a slot.
    pub fn accepted(&self, slot: Slot) -> Option<&Accepted> {
        self.log.get(slot).and_then(Option::as_ref)
    }

    /// Accepts a command in a slot. Slots before it in which nothing was accepted stay empty.
    pub fn accept(&mut self, slot: Slot, ballot: Ballot, command: Command) {
        let accepted = Some(Accepted { ballot, command });
        let last = self.log.last_index();
        if slot > last {
            (last + 1..slot).for_each(|_| self.log.append(None));
            return self.log.append(accepted);
        }
        if slot == 0 || self.log.get(slot) == Some(&accepted) {
            return;
        }
        // The log is a persistent list: what changes in the middle is written anew from there on.
        let rest: Vec<_> = self.log.iter_from(slot + 1).map(|(_, entry)| *entry).collect();
        self.log.truncate(slot - 1);
        self.log.append(accepted);
        rest.into_iter().for_each(|entry| self.log.append(entry));
    }

    /// Returns the commands accepted in slot `from` and later, which a promise reports (Lamport 2001 §2.2 phase 1b, §3).
    pub fn votes_from(&self, from: Slot) -> impl Iterator<Item = Vote> {
        self.log.iter_from(from).filter_map(|(slot, entry)| {
            entry.map(|accepted| Vote { slot, ballot: accepted.ballot, command: accepted.command })
        })
    }
}

/// A server of the cluster: proposer, acceptor and learner in one (Lamport 2001 §2.5).
#[derive(Debug, Clone, Hash)]
pub struct Server {
    /// The part that is on disk.
    pub disk: ServerDisk,
    /// Every slot up to this one is known to be chosen.
    pub chosen: Slot,
    /// The slots beyond a gap that are known to be chosen: each is above `chosen + 1`, and the log holds its chosen command.
    pub beyond_gap: BTreeSet<Slot>,
    /// Every slot up to this one is applied to the state machine. Never above `chosen`.
    pub last_applied: Slot,
    /// Slots above `last_applied` that are already applied. Empty except in the faulty variant that applies over a gap.
    pub early: Vec<Slot>,
    /// The count and digest of the applied slots and their commands, in the order of application.
    pub applied: Tally,
    /// The leader, as far as is known.
    pub leader: Option<NodeId>,
    /// The slot up to which the log is chosen, according to the leader's last heartbeat.
    pub told: Slot,
    /// The server's role, with the state specific to that role.
    pub role: Role,
    /// The state machine: rebuilt from the log after a crash.
    pub machine: Machine,
}

impl Server {
    /// Returns whether the server knows that its command in `slot` is chosen.
    pub fn knows_chosen(&self, slot: Slot) -> bool {
        slot <= self.chosen || self.beyond_gap.contains(&slot)
    }

    /// Records that the server's command in `slot` is chosen.
    pub(super) fn mark_chosen(&mut self, slot: Slot) {
        if slot > self.chosen + 1 {
            self.beyond_gap.insert(slot);
        } else {
            self.mark_chosen_up_to(slot);
        }
    }

    /// Records that every slot up to `last` is chosen. If that closes a gap, the chosen prefix extends to the next gap.
    pub(super) fn mark_chosen_up_to(&mut self, last: Slot) {
        self.chosen = self.chosen.max(last);
        while let Some(slot) = self.beyond_gap.first().copied().filter(|slot| *slot <= self.chosen + 1) {
            self.beyond_gap.remove(&slot);
            self.chosen = self.chosen.max(slot);
        }
    }

    /// The ballot it leads or wants to lead; `None` for a follower.
    pub const fn ballot(&self) -> Option<Ballot> {
        match &self.role {
            Role::Follower => None,
            Role::Candidate(candidate) => Some(candidate.ballot),
            Role::Leader(leader) => Some(leader.ballot),
        }
    }
}

/// The role of a server as a proposer. In every role, the server is also an acceptor and a learner.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Role {
    /// Proposes nothing.
    Follower,
    /// Asks for promises: phase 1.
    Candidate(Candidate),
    /// Has its promises and proposes commands: phase 2.
    Leader(Leader),
}

impl Role {
    /// Returns the role's name, for display.
    pub const fn word(&self) -> &'static str {
        match self {
            Self::Follower => "follower",
            Self::Candidate(_) => "candidate",
            Self::Leader(_) => "leader",
        }
    }
}

/// Phase 1, for all slots at once (Lamport 2001 §3).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Candidate {
    /// The candidate's ballot.
    pub ballot: Ballot,
    /// The servers that have promised, itself included.
    pub promises: ServerSet,
    /// For each slot, in ascending order, the vote with the highest ballot that the promises reported.
    pub adopted: Vec<Vote>,
    /// Every slot up to this one is chosen, as the promises tell.
    pub chosen: Slot,
}

impl Candidate {
    /// Merges a promise's votes into `adopted`, keeping the vote with the highest ballot in each slot (Lamport 2001 §2.2 phase 2a).
    /// Both lists are in ascending slot order.
    pub fn take_in(&mut self, votes: impl IntoIterator<Item = Vote>) {
        let mine = std::mem::take(&mut self.adopted);
        let mut mine = mine.into_iter().peekable();
        for vote in votes {
            while let Some(lower) = mine.next_if(|other| other.slot < vote.slot) {
                self.adopted.push(lower);
            }
            let other = mine.next_if(|other| other.slot == vote.slot);
            self.adopted.push(other.filter(|other| other.ballot >= vote.ballot).unwrap_or(vote));
        }
        self.adopted.extend(mine);
    }
}

/// Phase 2, slot by slot.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// Commands found in phase 1 and not proposed yet, by rising slot: they are bound to their slots.
    pub adopted: VecDeque<Vote>,
    /// The first slot it has proposed nothing in.
    pub next_slot: Slot,
    /// Consecutive slots, from the first that is not known to be chosen up to the one before `next_slot`.
    pub open: VecDeque<Open>,
    /// Clients' commands that wait for a slot.
    pub waiting: VecDeque<Command>,
    /// The quorum that the leader has just reached, for display: acceptances for `Some(slot)`, or phase 1 promises if the slot is `None`.
    pub reached: Shown<Option<(Option<Slot>, ServerSet)>>,
}

impl Leader {
    /// Stops working on the slots up to `chosen`, the end of the chosen prefix.
    pub(super) fn close_up_to(&mut self, chosen: Slot) {
        while pop_front_if(&mut self.open, |open| open.slot <= chosen).is_some() {}
        while pop_front_if(&mut self.adopted, |vote| vote.slot <= chosen).is_some() {}
        self.next_slot = self.next_slot.max(chosen + 1);
    }
}

/// A slot in a leader's window. A chosen slot stays open until all earlier slots are chosen.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Open {
    /// The slot's number.
    pub slot: Slot,
    /// The command.
    pub command: Command,
    /// The servers that have accepted it at the leader's ballot. Empty if the leader knew it to be chosen before it took over.
    pub votes: ServerSet,
    /// Whether a heartbeat was sent since the proposal. If so, the next heartbeat resends the proposal unless it is chosen.
    pub is_overdue: bool,
}

/// Returns whether a leader may propose in `slot`: it must be at most `window` slots beyond `chosen`, the end of the chosen prefix
/// (Lamport 2001 §3: α commands ahead).
pub fn may_open(slot: Slot, chosen: Slot, window: u64) -> bool {
    slot <= chosen.saturating_add(window)
}

/// Removes and returns the first element if it satisfies `wanted`.
pub(super) fn pop_front_if<T>(list: &mut VecDeque<T>, wanted: impl FnOnce(&T) -> bool) -> Option<T> {
    if list.front().is_some_and(wanted) { list.pop_front() } else { None }
}
