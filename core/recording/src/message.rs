//! Messages, and what became of them.

use crate::{EndpointId, Json};
use serde::{Deserialize, Serialize};

/// One copy of a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The sender.
    pub from: EndpointId,
    /// The receiver.
    pub to: EndpointId,
    /// When it was sent.
    pub sent_us: u64,
    /// Its body, an object.
    pub body: Json,
    /// Whether the body was reduced to its `type` and ids, to bound the recording's size.
    pub is_truncated: bool,
    /// Whether the network made this copy, of the message before it.
    pub is_duplicate: bool,
    /// What became of it.
    pub delivery: Delivery,
}

/// What became of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Delivery {
    /// It was handed to its receiver.
    Delivered {
        /// When.
        time_us: u64,
    },
    /// It was dropped.
    Lost {
        /// When it would have arrived.
        time_us: u64,
        /// Why.
        cause: LossCause,
    },
    /// The run ended first.
    Pending,
}

/// Why a message was dropped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LossCause {
    /// Its link was cut, in one direction or both.
    Partition,
    /// The network lost it at random.
    Random,
    /// Its receiver was down.
    Crash,
    /// A store has no receipt for it, and no partition explains that.
    Unknown,
}
