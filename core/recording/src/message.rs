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
    /// When the message was sent.
    pub sent_us: u64,
    /// The message's body, a JSON object.
    pub body: Json,
    /// Whether the body was reduced to its `type` and ids, to bound the recording's size.
    pub is_truncated: bool,
    /// Whether this message is a copy that the network made of the previous message.
    pub is_duplicate: bool,
    /// What became of the message.
    pub delivery: Delivery,
}

/// What became of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Delivery {
    /// The message was handed to its receiver.
    Delivered {
        /// The time of delivery.
        time_us: u64,
    },
    /// The message was dropped.
    Lost {
        /// When the message would have arrived.
        time_us: u64,
        /// Why the message was dropped.
        cause: LossCause,
    },
    /// The run ended before the message arrived.
    Pending,
}

/// Why a message was dropped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LossCause {
    /// The message's link was cut, in one direction or both.
    Partition,
    /// The network lost the message at random.
    Random,
    /// The receiver was down.
    Crash,
    /// Maelstrom's store has no receipt for the message, and no partition explains the loss.
    Unknown,
}
