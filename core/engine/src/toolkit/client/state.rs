//! The state of a client.

use crate::base::id::{NodeId, OperationId};
use crate::toolkit::client_history::ClientSeen;
use crate::toolkit::registers::{Answer, Call};
use std::collections::VecDeque;

/// A client.
#[derive(Debug, Clone, Default, Hash)]
pub struct Client {
    /// The sequence number of the client's last command. It is stored on disk.
    pub sequence: u32,
    /// The presumed leader.
    pub leader: NodeId,
    /// The unanswered command. There is at most one, so a server has to remember only one answer per client.
    pub outstanding: Option<Pending>,
    /// Commands that wait to be sent.
    pub queue: VecDeque<Pending>,
    /// The last answer.
    pub answered: Option<Answered>,
}

impl Client {
    /// Returns the part of the state that [`crate::toolkit::client_history`] observes.
    pub fn seen(&self) -> ClientSeen {
        let waits = self.outstanding.map(|pending| (self.sequence, pending.call));
        ClientSeen { waits, answer: self.answered.map(|answered| answered.answer) }
    }
}

/// A submitted command that has no answer yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Pending {
    /// The operation that submitted it.
    pub operation: OperationId,
    /// The command.
    pub call: Call,
    /// The server to try first; `None` for the presumed leader.
    pub at: Option<NodeId>,
}

/// A command and its answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Answered {
    /// The call.
    pub call: Call,
    /// The answer.
    pub answer: Answer,
}
