//! What the properties and anomaly detectors remember: grants in order, stored writes, and when each lease began.

use super::state::{CLIENTS_MAX, Client, Ended, Hold, Item, Lease, Owner, PendingWrite, Storage, Word};
use super::{Disk, Lock, Part};
use playground_engine::prelude::*;
use playground_engine::protocol::DiskLoss;
use playground_engine::toolkit::shown::Shown;
use std::hash::{Hash, Hasher};

/// Grants remembered for each lock. A write under an older grant counts as the earliest.
const GRANTS_MAX: usize = 64;

/// Maximum number of stored writes remembered.
const WRITES_MAX: usize = 32;

/// The past of a run.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    /// The grants of each lock, oldest first.
    grants: [Vec<Grant>; 2],
    /// The grant under which each lock's object was last written.
    last_writer: [Option<Grant>; 2],
    /// A late write: the lock, its writer, and the later holder that had written before.
    pub(super) late: Option<(Item, Owner, Owner)>,
    /// The storage after its last step. A copy of a node's state, so it is not hashed.
    storage: Shown<Storage>,
    /// The history that only a run records. The model checker has neither time nor these anomalies, and does not use it.
    history: Shown<History>,
}

/// One period in which an owner had a lock. A repeated request can give the same owner a second one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Grant {
    owner: Owner,
    /// The number of earlier grants to this owner.
    repeat: u32,
    /// The fencing token issued with the grant; 0 if there are several lock services (Redlock).
    token: u32,
}

/// The token follows from the position among the grants, so it is not hashed.
impl Hash for Grant {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.owner.hash(hasher);
        if self.repeat > 0 {
            self.repeat.hash(hasher);
        }
    }
}

#[derive(Debug, Clone, Default)]
struct History {
    /// For each service and lock: the lease, and the true time at which it began or was last extended.
    leases: Vec<[(Lease, Time); 2]>,
    /// The latest writes that the storage has stored, oldest first.
    writes: Vec<Write>,
    /// Each client's unanswered write.
    pending: [Option<PendingWrite>; CLIENTS_MAX],
    events: Events,
}

/// What the last step of a node did.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Events {
    pub(super) short_lease: Option<ShortLease>,
    pub(super) lost_write: Option<LostWrite>,
    /// A write that was stored for the second time.
    pub(super) repeated_write: Option<Write>,
}

/// A lease that ended before its time without its owner's release.
#[derive(Debug, Clone, Copy)]
pub(super) struct ShortLease {
    pub(super) lock: Item,
    pub(super) client: NodeId,
    /// How long the lease ran, in true time.
    pub(super) ran: Duration,
    /// When the lease was to end, by the service's clock.
    pub(super) until: LocalTime,
}

/// A write of a client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Write {
    pub(super) lock: Item,
    pub(super) value: Word,
    pub(super) owner: Owner,
    number: u32,
    token: u32,
}

/// An acknowledged write that the storage does not hold, although no later write replaced it.
#[derive(Debug, Clone, Copy)]
pub(super) struct LostWrite {
    pub(super) lock: Item,
    pub(super) value: Word,
    pub(super) client: NodeId,
    pub(super) cause: LossCause,
}

/// Why a write was lost.
#[derive(Debug, Clone, Copy)]
pub(super) enum LossCause {
    /// This late write overwrote the lost write.
    Overwritten(Write),
    /// The storage's disk lost the write.
    Disk,
    /// The storage treated the write as a duplicate of another write with the same number.
    ReusedNumber,
}

impl Ghost {
    /// What the last step of a node did.
    pub(super) const fn events(&self) -> Events {
        self.history.0.events
    }

    pub(super) fn refresh(&mut self, protocol: &Lock, nodes: &Nodes<Lock>) {
        self.storage.0 = storage_of(nodes, protocol.storage());
    }

    pub(super) fn observe(&mut self, protocol: &Lock, nodes: &Nodes<Lock>, actor: NodeId) {
        self.history.0.events = Events::default();
        if actor == protocol.storage() {
            self.observe_storage(protocol, nodes);
        } else if protocol.is_service(actor) {
            if nodes.state(actor).is_some() {
                (0..Item::ALL.len()).for_each(|lock| self.observe_grant(protocol, nodes, lock));
            }
            self.history.0.observe_leases(protocol, nodes, actor);
        } else if nodes.now().is_some() {
            self.history.0.observe_client(nodes, actor, &self.storage.0);
        }
    }

    fn observe_grant(&mut self, protocol: &Lock, nodes: &Nodes<Lock>, lock: usize) {
        let Some(owner) = holder(protocol, nodes, lock) else { return };
        let only_service = protocol.services().next().filter(|_| protocol.has_tokens());
        let token = only_service.map_or(0, |service| leases_of(nodes, service)[lock].token);
        let grants = &mut self.grants[lock];
        if grants.last().is_some_and(|last| (last.owner, last.token) == (owner, token)) {
            return;
        }
        let earlier = grants.iter().rfind(|grant| grant.owner == owner);
        // With several services, no token distinguishes an owner's grants. A repeated grant counts only while its client is still asking.
        let hold = nodes.playing::<Client>(owner.client).map(|client| client.holds[lock]);
        let is_asking = matches!(hold, Some(Hold::Asking { owner: asker, .. }) if asker == owner);
        if earlier.is_some() && !protocol.has_tokens() && !is_asking {
            return;
        }
        grants.push(Grant { owner, repeat: earlier.map_or(0, |grant| grant.repeat + 1), token });
        grants.drain(..grants.len().saturating_sub(GRANTS_MAX));
    }

    /// The grant under which an owner writes with a token.
    fn grant_of(&self, protocol: &Lock, lock: usize, owner: Owner, token: u32) -> Option<Grant> {
        let token = if protocol.has_tokens() { token } else { 0 };
        let grants = &self.grants[lock];
        let known = grants.iter().rfind(|grant| (grant.owner, grant.token) == (owner, token)).copied();
        known.or_else(|| (grants.len() == GRANTS_MAX).then_some(Grant { owner, repeat: 0, token }))
    }

    fn observe_storage(&mut self, protocol: &Lock, nodes: &Nodes<Lock>) {
        let after = storage_of(nodes, protocol.storage());
        let before = std::mem::replace(&mut self.storage.0, after);
        if let Some((_, loss)) = nodes.disk_loss() {
            return self.observe_storage_loss(protocol, loss, &before);
        }
        for &item in Item::ALL {
            let lock = item as usize;
            let object = after.objects[lock];
            let Some((value, owner)) = object.value.filter(|_| object != before.objects[lock]) else {
                continue;
            };
            let (number, _) = after.answered[owner.client.index()];
            let write = Write { lock: item, value, owner, number, token: object.fence };
            if nodes.now().is_some() {
                self.history.0.observe_write(write);
            }
            // Under Redlock, a client may count grants that never formed a majority at one time. Its write then has no place in the
            // grant order.
            let Some(grant) = self.grant_of(protocol, lock, owner, write.token) else { continue };
            let rank = |grant: Grant| self.grants[lock].iter().position(|other| *other == grant);
            let later = self.last_writer[lock].filter(|last| rank(grant) < rank(*last));
            self.last_writer[lock] = Some(grant);
            let Some(later) = later.filter(|later| later.owner != owner) else { continue };
            self.late = Some((item, owner, later.owner));
            let overwritten = before.objects[lock].value.filter(|(_, writer)| *writer == later.owner);
            self.history.0.events.lost_write = overwritten.map(|(value, writer)| LostWrite {
                lock: item,
                value,
                client: writer.client,
                cause: LossCause::Overwritten(write),
            });
        }
    }

    fn observe_storage_loss(&mut self, protocol: &Lock, loss: DiskLoss, before: &Storage) {
        let after = self.storage.0;
        for &item in Item::ALL {
            let lock = item as usize;
            let (old, new) = (before.objects[lock], after.objects[lock]);
            let Some((value, owner)) = old.value.filter(|_| old.value != new.value) else { continue };
            if loss == DiskLoss::Unwritten {
                // A hanging disk has held the acknowledgement back: the write never happened.
                self.last_writer[lock] =
                    new.value.and_then(|(_, owner)| self.grant_of(protocol, lock, owner, new.fence));
            } else {
                let lost = LostWrite { lock: item, value, client: owner.client, cause: LossCause::Disk };
                self.history.0.events.lost_write = Some(lost);
            }
        }
        if loss == DiskLoss::Unwritten {
            let writes = &mut self.history.0.writes;
            writes.retain(|write| write.number <= after.answered[write.owner.client.index()].0);
        }
    }
}

impl History {
    fn observe_leases(&mut self, protocol: &Lock, nodes: &Nodes<Lock>, service: NodeId) {
        let Some(now) = nodes.now() else { return };
        self.leases.resize(protocol.services, [(Lease::default(), now); 2]);
        let loss = nodes.disk_loss().map(|(_, loss)| loss);
        let timed = &mut self.leases[protocol.place(service)];
        for ((&lock, new), (old, since)) in Item::ALL.iter().zip(leases_of(nodes, service)).zip(timed) {
            let has_ended = (old.owner, old.token) != (new.owner, new.token);
            let is_excused = match loss {
                None => new.ended == Ended::ByOwner,
                // A hanging disk has held the grant back: no client knows of it.
                Some(loss) => loss == DiskLoss::Unwritten,
            };
            let ran_us = now.since(*since);
            if let Some(owner) =
                old.owner.filter(|_| has_ended && !is_excused && ran_us < protocol.valid_us())
            {
                let ran = Duration::from_micros(ran_us);
                self.events.short_lease =
                    Some(ShortLease { lock, client: owner.client, ran, until: old.until });
            }
            if has_ended || old.until != new.until {
                *since = now;
            }
            *old = new;
        }
    }

    fn observe_write(&mut self, write: Write) {
        self.events.repeated_write = self.writes.contains(&write).then_some(write);
        self.writes.push(write);
        self.writes.drain(..self.writes.len().saturating_sub(WRITES_MAX));
    }

    /// Records a lost write if a client's write was acknowledged although the storage stored a different write with the same number.
    fn observe_client(&mut self, nodes: &Nodes<Lock>, id: NodeId, storage: &Storage) {
        let client = nodes.playing::<Client>(id);
        let before = std::mem::replace(&mut self.pending[id.index()], client.and_then(|client| client.write));
        let Some(answered) = before.filter(|_| client.is_some_and(|client| client.write.is_none())) else {
            return;
        };
        let PendingWrite { lock, value, number, .. } = answered;
        let is_held = storage.objects[lock as usize].value.is_some_and(|(held, _)| held == value);
        let stored = self.writes.iter().rfind(|write| (write.owner.client, write.number) == (id, number));
        let is_other = stored.is_some_and(|write| (write.lock, write.value) != (lock, value));
        if storage.answered[id.index()] == (number, true) && is_other && !is_held {
            self.events.lost_write =
                Some(LostWrite { lock, value, client: id, cause: LossCause::ReusedNumber });
        }
    }
}

/// The leases of a service, in memory or on its disk.
pub(super) fn leases_of(nodes: &Nodes<Lock>, service: NodeId) -> [Lease; 2] {
    match nodes.cell(service) {
        Cell::Up(Part::Service(service)) => service.leases,
        Cell::Down(Disk::Service(leases)) => *leases,
        _ => Default::default(),
    }
}

fn storage_of(nodes: &Nodes<Lock>, id: NodeId) -> Storage {
    match nodes.cell(id) {
        Cell::Up(Part::Storage(storage)) | Cell::Down(Disk::Storage(storage)) => *storage,
        _ => Storage::default(),
    }
}

/// The true owner of a lock: the owner that a majority of the services names.
pub(super) fn holder(protocol: &Lock, nodes: &Nodes<Lock>, lock: usize) -> Option<Owner> {
    let owners = || protocol.services().filter_map(|id| leases_of(nodes, id)[lock].owner);
    owners().find(|owner| owners().filter(|other| other == owner).count() >= protocol.majority())
}
