//! Labels for clients and registers, shared by the pictures of Raft and Multi-Paxos.

use crate::toolkit::client::{Answered, Client, ClientReply, ReplyOutcome};
use crate::toolkit::registers::{Answer, Call, KEYS, Machine, value_text};

/// Maximum number of characters of register values shown on a node in the cluster diagram.
const LETTERS_MAX: usize = 16;

/// Returns the label of a request: `write x ← 3`.
pub fn request(call: Call) -> String {
    call.verb_phrase()
}

/// Returns the label of a reply.
pub fn reply(reply: ClientReply) -> String {
    match reply.outcome {
        ReplyOutcome::Applied(answer) => format!("reply {answer}"),
        ReplyOutcome::NotLeader { hint: Some(leader) } => format!("ask {leader}"),
        ReplyOutcome::NotLeader { hint: None } => "not the leader".into(),
    }
}

/// Returns a label for the client's pending command, such as `reading x…`, or else for its last result.
pub fn client(client: &Client) -> String {
    match (client.outstanding.map(|pending| pending.call), client.answered) {
        (Some(call @ Call::Get { .. }), _) => format!("reading {}…", key(call)),
        (Some(call @ Call::Add { by, .. }), _) => format!("adding {by} to {}…", key(call)),
        (Some(call), _) => format!("writing {call}…"),
        (None, Some(Answered { call, answer })) => match (call, answer) {
            (Call::Get { .. }, _) => format!("read {} = {answer}", key(call)),
            (_, Answer::Done) => format!("wrote {call}"),
            (Call::Add { by, .. }, _) => format!("add {by} → {answer}"),
            (_, Answer::Value(_)) => format!("{call}: {answer}"),
            (_, Answer::Swapped(_)) => answer.to_string(),
        },
        (None, None) => String::new(),
    }
}

/// Formats the non-zero registers as `x=1, y=2`, truncated with `…` to fit on a node in the cluster diagram.
pub fn registers(machine: &Machine) -> String {
    let mut text = String::new();
    for (key, value) in machine.values().filter(|(_, value)| *value != 0) {
        let part = format!("{}{key}={}", if text.is_empty() { "" } else { ", " }, value_text(value));
        if text.len() + part.len() > LETTERS_MAX {
            return text + "…";
        }
        text += &part;
    }
    text
}

fn key(call: Call) -> &'static str {
    KEYS.get(usize::from(call.key())).unwrap_or(&"?")
}
