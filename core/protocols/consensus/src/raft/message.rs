//! The messages of Raft (Figure 2), and the entries they carry.

use super::machine::{Call, PIECES};
use super::state::{Config, Index, ReadAsked, Snapshot, Term};
use playground_engine::id::NodeId;
use playground_engine::messages;
pub use playground_engine::toolkit::client::{ClientReply, ClientRequest, ReplyOutcome};
use playground_engine::value::Value;
use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

messages! { list MESSAGES as RV VOTE NO AE ACK NACK HB HBR PV PVOK PVNO REQ REP ELSE NOW IS ISR RI RIR;
    /// The messages of the nodes: the paper's remote calls, each as a request and a reply.
    pub enum Msg;
    /// A candidate asks for a vote (§5.2).
    RequestVote(ask: RequestVote): A "RV" "RequestVote";
    /// A voter answers a candidate.
    RequestVoteReply(reply: VoteReply): A reply "VOTE" "vote granted"
        or if (!reply.granted) A reply "NO" "vote refused";
    /// A follower asks whether it could win the next term before it begins it (thesis §9.6).
    PreVote(ask: PreVote): C "PV" "PreVote";
    /// A voter answers a PreVote. The answer does not commit the voter to a vote.
    PreVoteReply(reply: PreVoteReply): C reply "PVOK" "pre-vote granted"
        or if (!reply.granted) C reply "PVNO" "pre-vote refused";
    /// A leader replicates entries; without entries it is a heartbeat (§5.3).
    AppendEntries(msg: AppendEntries): B "AE" "AppendEntries"
        or if (msg.entries.is_empty()) E "HB" "heartbeat";
    /// A follower answers a leader.
    AppendEntriesReply(reply: AppendEntriesReply): B reply "ACK" "AppendEntries success"
        or if (reply.outcome == AppendOutcome::Success { match_index: reply.prev_log_index }) E reply "HBR" "heartbeat reply"
        or if (!reply.is_success()) B reply "NACK" "AppendEntries refused";
    /// A client asks for a command (§8, thesis §6.3).
    ClientRequest(ask: ClientRequest): D "REQ" "ClientRequest";
    /// A server answers a client.
    ClientReply(reply: ClientReply): D reply "REP" "ClientReply"
        or if (matches!(reply.outcome, ReplyOutcome::NotLeader { .. })) D reply "ELSE" "not the leader";
    /// A leader tells a server to stand for election now (thesis §3.10).
    TimeoutNow { term: Term }: A "NOW" "TimeoutNow", "term {term}, start an election";
    /// A leader sends a chunk of its snapshot to a follower that is too far behind (§7).
    InstallSnapshot(msg: InstallSnapshot): B "IS" "InstallSnapshot";
    /// The follower answers how many pieces of which snapshot it has: where the next chunk begins.
    InstallSnapshotReply { term: Term, last "lastIncludedIndex": Index, pieces: u8 }: B reply "ISR" "InstallSnapshot reply",
        "term {term}, {pieces} pieces of the snapshot up to {last}";
    /// A follower that is asked for a read asks its leader for the read index (thesis §6.4). Terms play no part in it: what the leader
    /// says is true once a majority has answered its heartbeats.
    ReadIndex(read: ReadAsked): D "RI" "ReadIndex";
    /// The leader says how far the follower must have applied its log.
    ReadIndexReply(read: ReadAsked): D reply "RIR" "ReadIndex reply";
}

/// Arguments of RequestVote, and of PreVote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct RequestVote {
    /// The candidate's term; in a PreVote the term it would begin.
    pub term: Term,
    /// The candidate requesting the vote.
    pub candidate: NodeId,
    /// Index of the candidate's last log entry.
    pub last_log_index: Index,
    /// Term of the candidate's last log entry.
    pub last_log_term: Term,
    /// Whether a leadership transfer started the election. If so, servers vote even if they hear a leader (thesis §4.2.3).
    pub is_handed_over: bool,
}

/// Arguments of PreVote: those of the RequestVote that it would send.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct PreVote(pub RequestVote);

/// Arguments of InstallSnapshot (Figure 13).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// The snapshot. Of its state machine, this message carries the pieces from `offset` to `end`, and no others.
    pub snapshot: Arc<Snapshot>,
    /// Where the chunk begins: a number of pieces.
    pub offset: u8,
    /// The chunk's exclusive end offset within the snapshot, which is divided into `PIECES` pieces.
    pub end: u8,
}

impl InstallSnapshot {
    /// Returns whether this message carries the snapshot's last chunk.
    pub const fn is_done(&self) -> bool {
        self.end as usize >= PIECES
    }
}

/// Results of RequestVote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct VoteReply {
    /// The voter's currentTerm, for the candidate to update itself.
    pub term: Term,
    /// Whether the candidate received the vote.
    pub granted: bool,
}

/// Results of PreVote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct PreVoteReply {
    /// The voter's currentTerm.
    pub term: Term,
    /// The term that was asked about.
    pub asked: Term,
    /// Whether the voter would vote for the candidate in that term.
    pub granted: bool,
}

/// Arguments of AppendEntries.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// The leader's id, so that followers can redirect clients.
    pub leader: NodeId,
    /// Index of the entry before the new ones.
    pub prev_log_index: Index,
    /// Term of that entry.
    pub prev_log_term: Term,
    /// Entries to store; none in a heartbeat.
    pub entries: Entries,
    /// The leader's commitIndex.
    pub leader_commit: Index,
    /// The leader's heartbeat round, which the reply echoes to confirm leadership for reads (thesis §6.4); 0 if reads need no rounds.
    pub round: u32,
}

/// Results of AppendEntries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct AppendEntriesReply {
    /// The follower's currentTerm, for the leader to update itself.
    pub term: Term,
    /// The request's prevLogIndex: which request this answers.
    pub prev_log_index: Index,
    /// Whether the follower accepted the entries, and if not, why.
    pub outcome: AppendOutcome,
    /// The request's round.
    pub round: u32,
}

impl AppendEntriesReply {
    /// Whether the follower's log matches.
    pub const fn is_success(&self) -> bool {
        matches!(self.outcome, AppendOutcome::Success { .. })
    }
}

/// How an AppendEntries ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum AppendOutcome {
    /// The follower's log matches the leader's up to here.
    Success {
        /// prevLogIndex plus the number of entries.
        match_index: Index,
    },
    /// The follower has no entry at prevLogIndex with prevLogTerm.
    Mismatch {
        /// Term of the follower's entry at prevLogIndex, if it has an entry there (§5.3, fast back-up).
        conflict_term: Option<Term>,
        /// The follower's first index with `conflict_term`; if there is no conflicting entry, the index after its last entry.
        first_index: Index,
    },
    /// The leader's term is over.
    StaleTerm,
}

/// A log entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Entry {
    /// Term when it was received by a leader.
    pub term: Term,
    /// Command for the state machine.
    pub command: Command,
}

/// A command for the state machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Command {
    /// A new leader's first entry: it commits what came before it (§8).
    NoOp,
    /// A client's command with the client's session.
    Client {
        /// The client.
        client: NodeId,
        /// The client's serial number for this command.
        sequence: u32,
        /// The call.
        call: Call,
    },
    /// A new configuration (§6).
    Config(Config),
    /// The command of an entry in a given log. It is not known, and changes nothing.
    Given,
}

impl From<Command> for Value {
    fn from(command: Command) -> Self {
        match command {
            Command::NoOp => Self::Word(&"a no-op"),
            Command::Client { call, .. } => Self::Call(call),
            Command::Config(_) => Self::Word(&"a membership change"),
            Command::Given => Self::Word(&"an entry"),
        }
    }
}

impl Command {
    /// Returns whether this is the command of client `whose` with sequence number `number`.
    pub fn is(&self, whose: NodeId, number: u32) -> bool {
        matches!(self, Self::Client { client, sequence, .. } if (*client, *sequence) == (whose, number))
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoOp => write!(f, "no-op"),
            Self::Client { call, .. } => write!(f, "{call}"),
            Self::Config(config) => write!(f, "{config}"),
            Self::Given => write!(f, "given"),
        }
    }
}

/// Consecutive entries, shared between messages. A heartbeat's empty list needs no allocation.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Entries(Option<Arc<[Entry]>>);

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut entries = entries.into_iter().peekable();
        Self(entries.peek().is_some().then(|| entries.collect()))
    }
}

impl Deref for Entries {
    type Target = [Entry];

    fn deref(&self) -> &[Entry] {
        self.0.as_deref().unwrap_or_default()
    }
}
