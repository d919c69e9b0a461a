//! The state of clients, services and the storage.

use playground_engine::prelude::*;
use playground_engine::toolkit::role_set::RoleSet;
use std::collections::VecDeque;

words! {
    /// The locks, each named after the object that it protects.
    pub enum Item { X = "x", Y = "y" }
}

words! {
    /// The words that can be written.
    pub enum Word { Cat = "cat", Dog = "dog", Fox = "fox", Owl = "owl", Bee = "bee", Ant = "ant" }
}

/// Maximum number of clients.
pub(super) const CLIENTS_MAX: usize = 8;

/// The owner of a lock: a client, and the number of the request by which it got it. A client that gets the lock again is another
/// owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Owner {
    /// The client.
    pub client: NodeId,
    /// The sequence number of the client's lock request. Starts at 1 and is not reset by a restart.
    pub request: u32,
}

impl Owner {
    /// Returns a number that identifies this owner. The measures use it.
    pub fn number(self) -> u64 {
        u64::from(self.request) << 8 | u64::from(self.client.0)
    }
}

impl From<Owner> for Value {
    fn from(owner: Owner) -> Self {
        Self::Ballot(owner.request, Some(owner.client))
    }
}

timers! { Timer;
    /// When it fires, an idle client starts a job of its own: lock, work, write, release.
    Job = "next job";
    /// When it fires, the work under this lock is done and can be written.
    Work(lock: Item) = "work";
    /// When it fires, a client retries its unanswered requests.
    Retry = "ask again";
    /// When it fires, the holder extends its lease.
    Extend(lock: Item) = "next renewal";
    /// When it fires, a lease is over at the service.
    Lease(lock: Item) = ["lease of x", "lease of y"][lock as usize];
}

/// A client.
#[derive(Debug, Clone, Default, Hash)]
pub struct Client {
    /// Requests for locks and writes so far.
    pub requests: u32,
    /// The client's state for each lock, as far as the client knows.
    pub holds: [Hold; 2],
    /// The write that is not answered yet.
    pub write: Option<PendingWrite>,
}

/// A client's state for one lock, as far as the client knows.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Hold {
    /// The client neither holds nor wants the lock.
    #[default]
    Free,
    /// The client has asked for the lock.
    Asking {
        /// The owner id under which the client requests the lock.
        owner: Owner,
        /// The request time from which the lease will count, by the client's clock. Each retry updates it until the first grant arrives.
        asked: LocalTime,
        /// The services that have granted the lock.
        given: RoleSet,
        /// Services that refused.
        refused: RoleSet,
        /// The user operation that requested the lock; `None` for a job of the client's own.
        wish: Option<OperationId>,
    },
    /// The client believes that it holds the lock.
    Held {
        /// The owner id under which the client holds the lock.
        owner: Owner,
        /// The token that goes with each write.
        token: u32,
        /// When the client's lease is over, by its own clock.
        until: LocalTime,
        /// The re-entrancy count: how many times the client has acquired the lock, and so must release it.
        depth: u8,
        /// Services that extended the lease since `extended`.
        given: RoleSet,
        /// The services that refused the latest renewal, because this owner does not hold the lock there.
        refused: RoleSet,
        /// When the client last asked to extend the lease, by its own clock.
        extended: LocalTime,
    },
    /// The client has released the lock, and waits for a majority of the services to confirm the release.
    Releasing {
        /// The owner id under which the client held the lock.
        owner: Owner,
        /// Services that have not answered.
        silent: RoleSet,
        /// The user operation that requested the release; `None` for a job of the client's own.
        operation: Option<OperationId>,
    },
}

/// A write under way.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct PendingWrite {
    /// The lock.
    pub lock: Item,
    /// The owner id under which the client writes.
    pub owner: Owner,
    /// The owner's token.
    pub token: u32,
    /// Number of the write among the client's requests.
    pub number: u32,
    /// The word that is written.
    pub value: Word,
    /// The user operation that requested the write; `None` if the write ends a job of the client's own.
    pub operation: Option<OperationId>,
}

/// A lock at a service.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Lease {
    /// The lease's owner.
    pub owner: Option<Owner>,
    /// The token of the last grant; 0 before the first.
    pub token: u32,
    /// When the lease expires, by the service's clock. Only the faulty variant that trusts its clock acts on this time.
    pub until: LocalTime,
    /// How the last lease ended.
    pub ended: Ended,
}

/// How a lease ended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Ended {
    /// The lease ran until its timer fired, or no lease has ended yet.
    #[default]
    InTime,
    /// The lease's owner released it.
    ByOwner,
    /// Another owner released the lease. Only a faulty variant allows this.
    ByOther {
        /// The owner of the lease.
        owner: Owner,
        /// The owner that released it.
        by: Owner,
    },
    /// This owner's lease expired by the service's clock before its timer fired.
    Early(Owner),
}

/// A lock service.
#[derive(Debug, Clone, Default, Hash)]
pub struct Service {
    /// The lease of each lock.
    pub leases: [Lease; 2],
    /// For each lock, the first-in, first-out queue of waiting owners, each with its request time by the client's clock.
    pub lines: [VecDeque<(Owner, LocalTime)>; 2],
}

/// The storage: what each lock protects.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Storage {
    /// The object that each lock protects.
    pub objects: [Object; 2],
    /// Writes refused because of their token.
    pub refused: u32,
    /// For each client, the number of its last write and whether that write was stored. A duplicate gets the same reply.
    pub answered: [(u32, bool); CLIENTS_MAX],
}

/// The stored object that one lock protects.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Object {
    /// The word, and who wrote it.
    pub value: Option<(Word, Owner)>,
    /// The token of the last stored write. With fencing it is the highest seen: a write must not have a lower one.
    pub fence: u32,
}
