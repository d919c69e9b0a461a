//! The messages.

use super::state::Held;
use playground_engine::id::NodeId;
use playground_engine::messages;

messages! { list MESSAGES;
    /// The messages. `number` is that of a client's round, so that it knows late answers.
    pub enum Msg;
    /// Client to replica: what do you have?
    Ask { number: u32 }: A "GET" "read", "round {number}";
    /// The answer.
    Tell { number: u32, held: Held }: A reply "VAL" "value", "{held}";
    /// Client to replica: keep this. A stand-in keeps it for `home`, any other for itself.
    Store { number: u32, home: NodeId, held: Held }: B "PUT" "write", "{held}";
    /// The answer: I have it, or something newer.
    Stored { number: u32 }: B reply "OK" "written", "round {number}";
    /// Client to a replica that answered with something older: this is newer.
    Repair { held: Held }: C "FIX" "repair", "{held}";
    /// Stand-in to the replica it stood in for: this was meant for you.
    Hand { held: Held }: D "HINT" "hint", "{held}";
    /// The answer: what that replica has now.
    Taken { held: Held }: D reply "TOOK" "taken", "{held}";
}
