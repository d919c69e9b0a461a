//! The messages.

use super::state::Held;
use playground_engine::id::NodeId;
use playground_engine::messages;

messages! { list MESSAGES;
    /// The messages. `number` is the number of a client's round, by which the client recognises late replies.
    pub enum Msg;
    /// Client to replica: a query for the replica's copy of x.
    Ask { number: u32 }: A "GET" "read", "round {number}";
    /// The reply to `Ask`: the replica's copy of x.
    Tell { number: u32, held: Held }: A reply "VAL" "value", "{held}";
    /// Client to replica: a request to store `held`. A stand-in stores it as a hint for the replica `home`.
    Store { number: u32, home: NodeId, held: Held }: B "PUT" "write", "{held}";
    /// The reply to `Store`: the sender now has that version or a newer one.
    Stored { number: u32 }: B reply "OK" "written", "round {number}";
    /// Read repair: a client sends the newest versions to a replica that replied with older versions.
    Repair { held: Held }: C "FIX" "repair", "{held}";
    /// Hinted handoff: a stand-in sends a replica the versions that it stored on that replica's behalf.
    Hand { held: Held }: D "HINT" "hint", "{held}";
    /// The reply to `Hand`: the replica's copy of x after the handoff.
    Taken { held: Held }: D reply "TOOK" "taken", "{held}";
}
