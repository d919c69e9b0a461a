//! The messages.

use super::state::{Item, Owner, Word};
use playground_engine::prelude::*;

messages! { list MESSAGES;
    /// The messages. `asked` is the time of the request by the client's own clock. Grants echo it, so that the client counts a
    /// lease from before the service granted it, never from after.
    #[derive(Copy)]
    pub enum Msg;
    /// Client to service: requests the lock.
    Acquire { lock: Item, owner: Owner, asked: LocalTime }: A "LOCK" "lock", "{lock}";
    /// Service to client: grants or renews the lock, with its fencing token. The client counts the lease from `asked`.
    Granted { lock: Item, owner: Owner, asked: LocalTime, token: u32 }: A reply "YES" "granted", "{lock}, token {token}";
    /// Service to client: the request is queued. `before` is the number of clients ahead of it in the queue.
    Queued { lock: Item, owner: Owner, before: u8 }: A reply "WAIT" "wait", "{lock}, {before} ahead in the queue";
    /// Service to client: refuses a lock request or a renewal.
    Refused { lock: Item, owner: Owner, why: Refusal }: D reply "NO" "refused", "{lock}: {why}";
    /// Client to service: requests that the lease be renewed for its full length.
    Extend { lock: Item, owner: Owner, asked: LocalTime }: E "EXT" "extend", "{lock}";
    /// Client to service: releases the lock.
    Release { lock: Item, owner: Owner }: C "UNL" "unlock", "{lock}";
    /// Service to client: acknowledges a release.
    Released { lock: Item, owner: Owner }: C reply "UNLD" "unlocked", "{lock}";
    /// Client to storage: writes `value`. `number` identifies the write, so that a duplicate is stored only once.
    Write { lock: Item, owner: Owner, token: u32, number: u32, value: Word }: B "WR" "write", "{lock} ← {value}, token {token}";
    /// Storage to client: the write with this number is stored.
    Stored { number: u32 }: B reply "KEPT" "stored", "stored";
    /// Storage to client: the write with this number is rejected, because a later holder has already written.
    TooLate { number: u32 }: D reply "LATE" "too late", "refused";
}

words! {
    /// Why a service refuses.
    pub enum Refusal {
        /// Another owner holds the lock. Only Redlock refuses for this reason, because its services have no queue.
        Taken = "somebody else has it",
        /// Waiting would create a cycle in the wait-for graph.
        Deadlock = "deadlock",
        /// The lock now has another owner, or no owner.
        NotOwner = "not yours",
    }
}
