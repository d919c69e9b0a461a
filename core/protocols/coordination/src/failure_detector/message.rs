//! The messages.

use super::state::{Pair, Version};
use playground_engine::messages;
use playground_engine::time::LocalTime;

messages! { list MESSAGES;
    /// The messages.
    pub enum Msg;
    /// A heartbeat: the sender's start time by its own clock, the sequence number since that start, and the version of each key.
    Heartbeat { started: LocalTime, number: u64, versions: Vec<Option<Version>> }: E "HB" "heartbeat", "number {number}";
    /// A new write, or all the writes that the receiver has missed.
    Data { pairs: Vec<Pair> }: B "DATA" "data", "{pairs}";
}
