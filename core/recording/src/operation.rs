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
    /// Such as `read`, `broadcast` or `txn`.
    pub function: Box<str>,
    /// The value of the invocation.
    pub input: Json,
    /// When it was invoked.
    pub invoked_us: u64,
    /// When the client had its reply or gave up, if it did.
    pub completed_us: Option<u64>,
    /// How it ended.
    pub outcome: Outcome,
    /// Whether it belongs to the final reads, after faults have ended and the cluster has had time to recover.
    pub is_final: bool,
}

/// How an operation ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// It took effect, with this value.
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

/// The time in which a value of a set was known, and reads still lacked it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StableLatency {
    /// When it was first acknowledged or read.
    pub start_us: u64,
    /// The time from then to the last read that lacks it.
    pub length_us: u64,
    /// The value.
    pub value: i64,
    /// The operation that made it known, and the last read that lacks it.
    pub operations: Option<[u32; 2]>,
}
