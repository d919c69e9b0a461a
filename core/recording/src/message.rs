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
    /// When the message was sent, in microseconds since the start of the test.
    pub sent_us: u64,
    /// The message's body, a JSON object.
    pub body: Json,
    /// Whether the body was reduced to its `type` and ids, to bound the recording's size.
    pub is_truncated: bool,
    /// Whether the network created this message by duplicating the previous message in the recording.
    pub is_duplicate: bool,
    /// Whether the message was delivered, lost, or still in flight when the test ended.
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

impl Delivery {
    /// Returns when the message was delivered or lost, or `None` if the message is pending.
    pub const fn end_us(self) -> Option<u64> {
        match self {
            Self::Delivered { time_us } | Self::Lost { time_us, .. } => Some(time_us),
            Self::Pending => None,
        }
    }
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
    /// The results imported from Maelstrom do not show the message being received, and no partition explains the loss.
    Unknown,
}
