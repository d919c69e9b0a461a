//! The clients' history.

use crate::{EndpointId, Json};
use serde::{Deserialize, Serialize};

/// One operation of a client. Its function and values are those of Maelstrom's `history.edn`, with keywords as strings.
///
/// No two invocations or completions of a recording have the same time, so the times give their order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    /// Jepsen's process. It runs one operation at a time, and none after one of unknown outcome.
    pub process: u32,
    /// The node that was asked.
    pub node: EndpointId,
    /// The operation's name, such as `read`, `broadcast` or `txn`.
    pub function: Box<str>,
    /// The value of the invocation.
    pub input: Json,
    /// When the operation was invoked.
    pub invoked_us: u64,
    /// When the client had its reply or gave up, if it did.
    pub completed_us: Option<u64>,
    /// How the operation ended.
    pub outcome: Outcome,
    /// Whether the operation is one of the final reads, after faults have ended and the cluster has had time to recover.
    pub is_final: bool,
}

/// How an operation ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The operation took effect, with this result.
    Ok(Json),
    /// The node replied with an error. Its code says whether the operation may have taken effect.
    Error {
        /// Maelstrom's error code.
        code: u64,
        /// The node's description.
        text: String,
    },
    /// The reply does not have the workload's form. The text says what is wrong, and continues a sentence that begins with the node's name.
    Malformed(String),
    /// No reply came in time, or before the run ended. The operation may have taken effect.
    NoReply,
}

/// The time that a `broadcast` or `g-set` value took to become visible everywhere: from when it was first acknowledged or read,
/// until the last read that did not return it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StableLatency {
    /// When the value was first acknowledged or read.
    pub start_us: u64,
    /// The time from `start_us` to the start of the last read that lacks the value.
    pub length_us: u64,
    /// The value that was added to the set.
    pub value: i64,
    /// The indices of two operations: the first to acknowledge or read the value, and the last read to miss it. `None` if no read missed it.
    pub operations: Option<[u32; 2]>,
}
