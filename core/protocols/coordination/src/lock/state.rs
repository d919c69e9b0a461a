//! The state of clients, services and the storage.

use playground_engine::prelude::*;
use playground_engine::toolkit::role_set::RoleSet;
use std::collections::VecDeque;

words! {
    /// The locks, each called as what it protects.
    pub enum Item { X = "x", Y = "y" }
}

words! {
    /// The words that can be written.
    pub enum Word { Cat = "cat", Dog = "dog", Fox = "fox", Owl = "owl", Bee = "bee", Ant = "ant" }
}

/// Clients there may be.
pub const CLIENTS_MAX: usize = 8;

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
    /// As a number, for measures.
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
    /// When it fires, a client that nobody asked begins a job of its own: lock, work, write, release.
    Job = "next job";
    /// When it fires, the work under this lock is done and can be written.
    Work(lock: Item) = "work done";
    /// When it fires, a client asks again whatever was not answered.
    Retry = "ask again";
    /// When it fires, the holder extends its lease.
    Extend(lock: Item) = "extend the lease";
    /// When it fires, a lease is over at the service.
    Lease(lock: Item) = ["lease of x", "lease of y"][lock as usize];
}

/// A client.
#[derive(Debug, Clone, Default, Hash)]
pub struct Client {
    /// Requests for locks and writes so far.
    pub requests: u32,
    /// How it stands with each lock, as far as it knows.
    pub holds: [Hold; 2],
    /// The write that is not answered yet.
    pub write: Option<PendingWrite>,
}

/// How a client believes to stand with a lock.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Hold {
    /// The client neither holds nor wants the lock.
    #[default]
    Free,
    /// The client has asked for the lock.
    Asking {
        /// As whom.
        owner: Owner,
        /// When the client first requested the lock, by its own clock.
        asked: LocalTime,
        /// Services that gave it.
        given: RoleSet,
        /// Services that refused.
        refused: RoleSet,
        /// The operation that asked for it; none if it is for a job of the client's own.
        wish: Option<OperationId>,
    },
    /// The client believes that it holds the lock.
    Held {
        /// As whom.
        owner: Owner,
        /// The token that goes with each write.
        token: u32,
        /// When the client's lease is over, by its own clock.
        until: LocalTime,
        /// The re-entrancy count: how many times the client has acquired the lock, and so must release it.
        depth: u8,
        /// Services that extended the lease since `extended`.
        given: RoleSet,
        /// Services that said that it is not theirs to extend.
        refused: RoleSet,
        /// When the client last asked to extend the lease, by its own clock.
        extended: LocalTime,
    },
    /// The client has released the lock, and not every service has confirmed the release.
    Releasing {
        /// As whom.
        owner: Owner,
        /// Services that have not answered.
        silent: RoleSet,
        /// The operation that asked for it.
        operation: Option<OperationId>,
    },
}

/// A write under way.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct PendingWrite {
    /// The lock.
    pub lock: Item,
    /// As whom.
    pub owner: Owner,
    /// The owner's token.
    pub token: u32,
    /// Number of the write among the client's requests.
    pub number: u32,
    /// The word that is written.
    pub value: Word,
    /// The operation that asked for it; none if it ends a job.
    pub operation: Option<OperationId>,
}

/// A lock at a service.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Lease {
    /// The lease's owner.
    pub owner: Option<Owner>,
    /// The token of the last grant; 0 before the first.
    pub token: u32,
    /// When the lease is over by the service's clock: only the twin that trusts clocks looks at it.
    pub until: LocalTime,
    /// How the last lease ended.
    pub ended: Ended,
}

/// How a lease ended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Ended {
    /// None has ended yet, or its time was over.
    #[default]
    InTime,
    /// The lease's owner released it.
    ByOwner,
    /// Somebody else did.
    ByOther {
        /// The owner of the lease.
        owner: Owner,
        /// The owner that released it.
        by: Owner,
    },
    /// The clock said that it was over before its timer fired.
    Early(Owner),
}

/// A lock service.
#[derive(Debug, Clone, Default, Hash)]
pub struct Service {
    /// Each lock.
    pub leases: [Lease; 2],
    /// The owners that wait for each, first come first served.
    pub lines: [VecDeque<(Owner, LocalTime)>; 2],
}

/// The storage: what each lock protects.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Storage {
    /// Each object.
    pub objects: [Object; 2],
    /// Writes refused because of their token.
    pub refused: u32,
    /// The last write of each client, by number, and whether it was stored: one that comes twice is answered alike.
    pub answered: [(u32, bool); CLIENTS_MAX],
}

/// Something stored.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Object {
    /// The word, and who wrote it.
    pub value: Option<(Word, Owner)>,
    /// The token of the last stored write. With fencing it is the highest seen: a write must not have a lower one.
    pub fence: u32,
}
