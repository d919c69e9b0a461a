//! The messages.

use super::state::{Pair, Version};
use playground_engine::messages;
use playground_engine::time::LocalTime;

messages! { list MESSAGES;
    /// The messages.
    pub enum Msg;
    /// I am alive. When this life of mine began, by my clock; how many heartbeats I have sent in it; and how new my data are.
    Heartbeat { started: LocalTime, number: u64, versions: Vec<Option<Version>> }: E "HB" "heartbeat", "number {number}";
    /// A write, or all that you missed.
    Data { pairs: Vec<Pair> }: B "DATA" "data", "{pairs}";
}
