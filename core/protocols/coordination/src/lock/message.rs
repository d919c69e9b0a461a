//! The messages.

use super::state::{Item, Owner, Word};
use playground_engine::prelude::*;

messages! { list MESSAGES;
    /// The messages. `asked` is the client's own time when it asked: answers bring it back, so that a lease is counted from
    /// before the service gave it, never from after.
    #[derive(Copy)]
    pub enum Msg;
    /// Client to service: give me the lock.
    Acquire { lock: Item, owner: Owner, asked: LocalTime }: A "LOCK" "lock", "{lock}";
    /// Service to client: it is yours, for a lease from `asked` on.
    Granted { lock: Item, owner: Owner, asked: LocalTime, token: u32 }: A reply "YES" "granted", "{lock}, token {token}";
    /// Service to client: wait, so many are before you.
    Queued { lock: Item, owner: Owner, before: u8 }: A reply "WAIT" "wait", "{lock}, {before} ahead in the queue";
    /// Service to client: no.
    Refused { lock: Item, owner: Owner, why: Refusal }: D reply "NO" "refused", "{lock}: {why}";
    /// Client to service: let my lease begin anew.
    Extend { lock: Item, owner: Owner, asked: LocalTime }: E "EXT" "extend", "{lock}";
    /// Client to service: I am done.
    Release { lock: Item, owner: Owner }: C "UNL" "unlock", "{lock}";
    /// Service to client: it is not yours any more.
    Released { lock: Item, owner: Owner }: C reply "UNLD" "unlocked", "{lock}";
    /// Client to storage: write. Writes have numbers, so that one that comes twice is stored once.
    Write { lock: Item, owner: Owner, token: u32, number: u32, value: Word }: B "WR" "write", "{lock} ← {value}, token {token}";
    /// Storage to client: it is written.
    Stored { number: u32 }: B reply "KEPT" "stored", "stored";
    /// Storage to client: a later holder has written since.
    TooLate { number: u32 }: D reply "LATE" "too late", "refused";
}

words! {
    /// Why a service refuses.
    pub enum Refusal {
        /// Somebody else has it, and there is no line: one of several services.
        Taken = "somebody else has it",
        /// Waiting would close a circle of clients that wait for each other.
        Deadlock = "deadlock",
        /// The lock now has another owner, or no owner.
        NotOwner = "not yours",
    }
}
