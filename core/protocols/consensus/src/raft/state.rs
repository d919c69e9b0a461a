//! The state of a node: on disk, in memory, and for its role (Figure 2, "State").

pub use super::catch_up::CatchUp;
pub use super::config::{Config, ServerSet};
pub use super::disk::{Consistency, ServerDisk, Truncated, VoteVerdict};
use super::machine::Machine;
pub use super::read_index::{ReadAsked, ReadState};
pub use super::snapshot::{Partial, Sending, Snapshot};
use playground_engine::id::NodeId;
use playground_engine::timers;
pub use playground_engine::toolkit::client::Client;
use playground_engine::value::Value;
use std::fmt;
use std::hash::{Hash, Hasher};

/// Index of a log entry, from 1; 0 is before the first.
pub type Index = u64;

/// A term: Raft's logical clock (§5.1). 0 is before the first election.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Term(pub u64);

impl Term {
    /// The term after this one.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl From<Term> for Value {
    fn from(term: Term) -> Self {
        term.0.into()
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl fmt::Debug for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "t{}", self.0)
    }
}

timers! { Timer;
    /// When it fires, no leader was heard for an election timeout: stand for election.
    Election = "election timeout";
    /// When it fires, a leader sends heartbeats.
    Heartbeat = "heartbeat";
    /// When it fires, the minimum election timeout has passed since a leader was heard: vote for others again.
    LeaderHeard = "leader heard";
    /// When it fires, a leader asks itself whether it heard a majority since the last time.
    QuorumCheck = "quorum check";
    /// When it fires, a client's request went unanswered: try another server.
    Request = "request timeout";
    /// When it fires, a client that generates load issues its next command.
    Load = "next request";
    /// When it fires, a leader gives up handing over (thesis §3.10).
    Transfer = "hand-over timeout";
    /// When it fires, a server has written its snapshot (§7).
    Snapshot = "snapshot";
    /// When it fires, a leader gives up on a server that was to catch up (thesis §4.2.1).
    CatchUp = "catch-up timeout";
}

/// One node.
#[allow(clippy::large_enum_variant, reason = "most nodes are servers, and there are few")]
#[derive(Debug, Clone, Hash)]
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

/// A server of the cluster.
#[derive(Debug, Clone, Hash)]
pub struct Server {
    /// The part that is on disk.
    pub disk: ServerDisk,
    /// Index of the highest log entry known to be committed.
    pub commit_index: Index,
    /// Index of the highest log entry applied to the state machine. Never above `commit_index`.
    pub last_applied: Index,
    /// The leader of the current term, as far as is known.
    pub leader: Option<NodeId>,
    /// Whether it leads, or heard from the leader of its term within the minimum election timeout. Kept only with
    /// pre-vote or check-quorum.
    pub hears_leader: bool,
    /// The server's role, with the state specific to that role.
    pub role: Role,
    /// The state machine: rebuilt from the snapshot and the log after a crash.
    pub machine: Machine,
    /// The latest configuration in its log, committed or not: a server uses it from when it is appended (§6).
    pub config: Config,
    /// Index of the entry that holds `config`; 0 for the first configuration.
    pub config_index: Index,
    /// A snapshot that is coming in.
    pub partial: Option<Box<Partial>>,
    /// Reads that this follower will answer once it has applied the log up to their read index (thesis §6.4); at most one per client.
    pub reads: Vec<ReadAsked>,
}

impl Server {
    /// Returns whether the server is collecting pre-votes (thesis §9.6).
    pub const fn is_asking(&self) -> bool {
        matches!(self.role, Role::PreCandidate(_))
    }

    /// Returns whether the server has committed an entry of its term (§5.4.2).
    pub fn has_committed_own(&self) -> bool {
        self.disk.term_at(self.commit_index) == Some(self.disk.current_term)
    }

    /// Returns whether the server leads its term.
    pub const fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }
}

/// The role of a server (Figure 4).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Role {
    /// Answers leaders and candidates.
    Follower,
    /// Asks whether it could win the next term (thesis §9.6).
    PreCandidate(Votes),
    /// Stands for election in its term.
    Candidate(Votes),
    /// Replicates its log.
    Leader(Leader),
}

impl Role {
    /// Returns the role's name, for display.
    pub const fn word(&self) -> &'static str {
        match self {
            Self::Follower => "follower",
            Self::PreCandidate(_) => "pre-candidate",
            Self::Candidate(_) => "candidate",
            Self::Leader(_) => "leader",
        }
    }
}

/// Answers to a candidate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Votes {
    /// The servers that granted their vote, including the candidate itself.
    pub granted: ServerSet,
    /// The servers that refused their vote.
    pub refused: ServerSet,
    /// Whether the election was started by a leadership transfer (thesis §3.10).
    pub is_handed_over: bool,
}

impl Votes {
    /// Returns a tally that holds only the candidate's own vote.
    pub fn own(me: NodeId, is_handed_over: bool) -> Self {
        Self { granted: ServerSet::only(me), refused: ServerSet::default(), is_handed_over }
    }
}

/// Volatile state on leaders, reinitialised after election (Figure 2).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Leader {
    /// The votes that elected the leader. Used only for display, and not hashed.
    pub votes: Votes,
    /// The replication progress of each server, including the leader, indexed by node id.
    pub progress: Vec<Progress>,
    /// Servers heard from since the last check of the quorum, itself included.
    pub heard: ServerSet,
    /// The target of the leadership transfer in progress, if any (thesis §3.10).
    pub transfer: Option<NodeId>,
    /// The server that is to catch up before it votes (thesis §4.2.1).
    pub catching_up: Option<Box<CatchUp>>,
    /// The leader's pending reads, and the heartbeat rounds that confirm its leadership for them (thesis §6.4).
    pub reads: ReadState,
    /// Number of heartbeats since the last commit at which entries were uncommitted. Used only for explanations, and not hashed.
    pub heartbeats_waited: u8,
}

impl Leader {
    /// Returns whether no other server has acknowledged any of the leader's entries yet (every peer's `match_index` is 0).
    pub(super) fn has_nobody(&self, me: NodeId) -> bool {
        (0..).zip(&self.progress).all(|(at, progress)| at == me.0 || progress.match_index == 0)
    }
}

impl Hash for Leader {
    /// Omits the fields that are only displayed, so that the model checker merges states that differ only in them.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { votes: _, progress, heard, transfer, catching_up, reads, heartbeats_waited: _ } = self;
        (progress, heard, transfer, catching_up, reads).hash(hasher);
    }
}

/// A leader's knowledge of one server's log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Progress {
    /// Index of the next entry to send.
    pub next_index: Index,
    /// Index of the highest entry known to be replicated there. Always below `next_index`.
    pub match_index: Index,
    /// Index of the highest entry sent so far. Entries up to it are sent again only with heartbeats.
    pub sent_index: Index,
    /// The latest heartbeat round that the server has acknowledged.
    pub round: u32,
    /// Number of pieces of the leader's snapshot that the server has, during a snapshot transfer.
    pub pieces: u8,
    /// The progress of the snapshot transfer; `None` if no snapshot is being sent.
    pub sending: Option<Sending>,
}

impl Progress {
    /// Resets the snapshot transfer, so that any further transfer starts at the first piece.
    pub(super) fn forget_sending(&mut self) {
        (self.pieces, self.sending) = (0, None);
    }
}
