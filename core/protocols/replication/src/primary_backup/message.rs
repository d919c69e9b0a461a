//! The messages.

use super::state::Update;
use playground_engine::id::NodeId;
use playground_engine::messages;
use playground_engine::toolkit::client::{ClientReply, ClientRequest, ReplyOutcome};
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::value::{Phrase, Say};

messages! { list MESSAGES;
    /// The messages.
    pub enum Msg;
    /// Client to server: a command.
    Request { command: Asked }: D "REQ" "request", "{command}";
    /// Server to client: the result of a command, or a redirection to the primary.
    Reply { answer: Told }: D reply "REP" "reply", "{answer}";
    /// Primary to backup: the log entries that follow entry `after`, and the number of the last acknowledged entry.
    Update { view: u32, after: u64, updates: Vec<Update>, acknowledged: u64 }: B "UP" "update", "view {view}, after number {after}: {updates}";
    /// Backup to primary: the length of the backup's log.
    Ack { view: u32, has: u64 }: B reply "ACK" "ack", "view {view}, has {has}";
    /// Server to the primary of an old view: a rejection, with the number of the newer view that has begun.
    TooOld { view: u32 }: B reply "NO" "too old", "view {view} has begun";
    /// Server to monitor: a heartbeat. `view` is the sender's view (0 between views); `known` is the latest view it knows to be in force.
    Beat { view: u32, known: u32 }: E "HB" "heartbeat", "in view {view}, knows of view {known}";
    /// Monitor to server: a view change begins. The server must report its log position, and reject older views from now on.
    Inquiry { view: u32 }: A "ASK" "inquiry", "view {view} begins";
    /// Server to monitor: the number of its last update, and the view whose log it has.
    Position { view: u32, log_of: u32, last: u64 }: A reply "HAS" "position", "has {last}, from view {log_of}";
    /// Monitor to server: appoints the receiver as the primary of the next view.
    Lead { view: u32, members: ServerSet }: A "LEAD" "lead", "view {view} with {members}";
    /// Next primary to its backups: a state transfer of its whole log.
    State { view: u32, members: ServerSet, log: Copied, acknowledged: u64 }: C "COPY" "copy", "view {view}: {log}";
    /// Next primary to monitor: all members have a copy of its log.
    Ready { view: u32 }: C reply "RDY" "ready", "view {view}";
    /// Monitor to server: the view is in force.
    InForce { view: u32, primary: NodeId }: A "VIEW" "view", "view {view}, primary {primary}";
    /// Monitor to a restarted primary, in a faulty variant: tells the primary to lead the view in force again.
    Resume { view: u32, members: ServerSet }: E "RES" "resume", "view {view} with {members}";
    /// Restarted primary to its backups, in a faulty variant: a log that replaces the backup's own.
    Resync { view: u32, members: ServerSet, log: Copied, acknowledged: u64 }: C "SYNC" "resync", "view {view}: {log}";
}

/// A client's command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Asked(pub ClientRequest);

impl Say for Asked {
    fn phrase(&self) -> Phrase {
        ("request ", self.0.sequence, ": ", self.0.call).phrase()
    }
}

/// An answer to a client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Told(pub ClientReply);

impl Say for Told {
    fn phrase(&self) -> Phrase {
        match self.0.outcome {
            ReplyOutcome::Applied(answer) => ("request ", self.0.sequence, ": ", answer).phrase(),
            ReplyOutcome::NotLeader { hint: Some(hint) } => ("not the primary, ask ", hint).phrase(),
            ReplyOutcome::NotLeader { hint: None } => "not the primary, and knows of none".phrase(),
        }
    }
}

impl Say for Update {
    fn phrase(&self) -> Phrase {
        self.call.phrase()
    }
}

/// A whole log.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Copied(pub Log<Update>);

impl Say for Copied {
    fn phrase(&self) -> Phrase {
        ("all ", self.0.last_index(), " updates").phrase()
    }
}
