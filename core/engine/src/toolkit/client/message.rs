//! The messages between a client and a server.

use crate::base::id::NodeId;
use crate::base::member::Member;
use crate::base::value::Say;
use crate::spec::message::Payload;
use crate::toolkit::registers::{Answer, Call};
use crate::view::Fact;

/// A client's command.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ClientRequest {
    /// The client's serial number for the command. A retry carries the same number.
    pub sequence: u32,
    /// The command.
    pub call: Call,
}

/// A server's answer to a client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ClientReply {
    /// The serial number of the command.
    pub sequence: u32,
    /// The result of the request.
    pub outcome: ReplyOutcome,
}

/// How a client's request ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ReplyOutcome {
    /// The command was applied, with this result.
    Applied(Answer),
    /// The server is not the leader.
    NotLeader {
        /// The leader, if this server knows it.
        hint: Option<NodeId>,
    },
}

/// Fields have the names of Ongaro's thesis (Figure 6.1).
impl Payload for ClientRequest {
    fn summary(&self, _: &[Member]) -> String {
        format!("command {}: {}", self.sequence, self.call)
    }

    fn fields(&self) -> Vec<Fact> {
        vec![Fact::new("sequenceNum", self.sequence), Fact::new("command", self.call)]
    }
}

/// Fields have the names of Ongaro's thesis (Figure 6.1).
impl Payload for ClientReply {
    fn summary(&self, roster: &[Member]) -> String {
        match self.outcome {
            ReplyOutcome::Applied(answer) => format!("command {}: {answer}", self.sequence),
            ReplyOutcome::NotLeader { hint: Some(hint) } => {
                format!("not the leader, ask {}", hint.say(roster))
            }
            ReplyOutcome::NotLeader { hint: None } => "not the leader, leader unknown".into(),
        }
    }

    fn fields(&self) -> Vec<Fact> {
        let sequence = Fact::new("sequenceNum", self.sequence);
        match self.outcome {
            ReplyOutcome::Applied(answer) => {
                vec![Fact::new("status", "OK"), sequence, Fact::new("response", answer)]
            }
            ReplyOutcome::NotLeader { hint } => {
                vec![Fact::new("status", "NOT_LEADER"), sequence, Fact::new("leaderHint", hint)]
            }
        }
    }
}
