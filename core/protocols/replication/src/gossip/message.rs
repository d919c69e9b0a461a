//! The messages.

use super::state::{Item, Topic};
use playground_engine::messages;

messages! { list MESSAGES;
    /// The messages.
    pub enum Msg;
    /// Pushes updates.
    Tell { news: Vec<Item> }: A "TELL" "tell", "{news}";
    /// Tells the sender of a rumour that it was redundant.
    Know { topic: Topic, version: u32 }: A reply "KNOW" "I know", "{topic}";
    /// Asks for updates, and gives the sender's version of each topic.
    Ask { versions: Vec<u32>, wants_answer: bool }: B "ASK" "ask", "versions {versions}";
    /// The updates that are newer than the versions in an `Ask`.
    Answer { news: Vec<Item> }: B reply "NEW" "news", "{news}";
}
