//! The messages.

use super::state::{Hybrid, Word};
use playground_engine::messages;
use playground_engine::toolkit::vector_clock::VectorClock;

messages! { list MESSAGES;
    /// The messages: each message says which event of its sender sent it, and what that event's clocks were.
    pub enum Msg;
    /// A direct message to one process.
    Tell { event: u32, lamport: u32, vector: VectorClock, hybrid: Hybrid }: A "MSG" "message", "Lamport {lamport}; {vector}";
    /// A broadcast to all other processes. `seen` counts, for each process, the posts that the sender had delivered, including this post.
    Post { event: u32, lamport: u32, vector: VectorClock, hybrid: Hybrid, seen: VectorClock, word: Word }: B "POST" "post", "{word}";
}
