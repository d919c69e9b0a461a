//! The messages.

use super::state::{Hybrid, Word};
use playground_engine::messages;
use playground_engine::toolkit::vector_clock::VectorClock;

messages! { list MESSAGES;
    /// The messages: each message says which event of its sender sent it, and what that event's clocks were.
    pub enum Msg;
    /// To one process.
    Tell { event: u32, lamport: u32, vector: VectorClock, hybrid: Hybrid }: A "MSG" "message", "Lamport {lamport}; {vector}";
    /// To all. `seen` counts the broadcasts that its sender had seen, of each process, this one included.
    Post { event: u32, lamport: u32, vector: VectorClock, hybrid: Hybrid, seen: VectorClock, word: Word }: B "POST" "post", "{word}";
}
