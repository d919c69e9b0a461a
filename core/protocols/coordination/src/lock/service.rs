//! The lock service: it gives each lock to one owner at a time, for a lease.

use super::message::{Msg, Refusal};
use super::state::{Ended, Item, Lease, Owner, Service, Timer};
use super::{Lock, rules};
use playground_engine::prelude::*;
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::toolkit::wait_for;
use std::collections::VecDeque;

impl Plays<Service> for Lock {
    /// The lease and fencing token of each lock. Wait queues are not persisted, because clients retry.
    type Disk = [Lease; 2];

    /// A service starts. It does not know how long it was down, so each lease runs its full length once more.
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, mut leases: [Lease; 2]) -> Service {
        let until = LocalTime(ctx.clock().0 + self.lease_us);
        for (lock, lease) in
            Item::ALL.iter().copied().zip(&mut leases).filter(|(_, lease)| lease.owner.is_some())
        {
            lease.until = until;
            ctx.set_timer(Timer::Lease(lock), self.lease_us, self.lease_us);
        }
        Service { leases, lines: Default::default() }
    }

    fn durable(&self, s: &Service) -> [Lease; 2] {
        s.leases
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, s: &mut Service, from: NodeId, msg: Msg) {
        match msg {
            Msg::Acquire { lock, owner, asked } => self.on_acquire(ctx, s, lock, owner, asked),
            Msg::Extend { lock, owner, asked } => self.on_extend(ctx, s, lock, owner, asked),
            Msg::Release { lock, owner } => self.on_release(ctx, s, from, lock, owner),
            _ => {}
        }
    }

    /// Ends the lease whose timer has fired, and grants the lock to the next queued client, if any.
    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, s: &mut Service, timer: Timer) {
        let Timer::Lease(lock) = timer else { return };
        let lease = &mut s.leases[lock as usize];
        if let Some(owner) = lease.owner {
            ctx.why(&rules::LEASE_OVER, [!ctx.is_early()], (lock, owner.client));
            lease.ended = Ended::InTime;
            self.next(ctx, s, lock);
        }
    }
}

impl Lock {
    fn on_acquire(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Service,
        lock: Item,
        owner: Owner,
        asked: LocalTime,
    ) {
        let lease = &mut s.leases[lock as usize];
        let line = &mut s.lines[lock as usize];
        match lease.owner {
            // This owner already holds the lock: the grant was lost, or the request is a duplicate. The lease restarts, as in a renewal.
            Some(had) if had == owner => self.answer(ctx, lock, lease, asked),
            None => self.grant(ctx, lock, lease, owner, asked),
            Some(had) if self.trusts_clock && ctx.clock() >= lease.until => {
                ctx.why(&rules::CLOCK_SAYS_OVER, [false], (lock, had.client));
                lease.ended = Ended::Early(had);
                self.grant(ctx, lock, lease, owner, asked);
            }
            Some(had) if !self.has_tokens() => {
                ctx.why(&rules::TAKEN, [], (lock, had.client));
                ctx.send(owner.client, Msg::Refused { lock, owner, why: Refusal::Taken });
            }
            Some(had) => {
                // A client has at most one entry in the queue: a new request replaces its older request.
                let place = line.iter().position(|(waits, _)| waits.client == owner.client);
                match place {
                    Some(place) => line[place] = (owner, asked),
                    None => line.push_back((owner, asked)),
                }
                if let Some(circle) = circle(s, owner.client) {
                    s.lines[lock as usize].retain(|(waits, _)| *waits != owner);
                    ctx.why(&rules::DEADLOCK, [], (lock, owner.client, circle));
                    return ctx.send(owner.client, Msg::Refused { lock, owner, why: Refusal::Deadlock });
                }
                let before = place.unwrap_or(s.lines[lock as usize].len() - 1) as u8;
                let rule = if place.is_some() { &rules::STILL_QUEUES } else { &rules::QUEUES };
                ctx.why(rule, [], (lock, owner.client, had.client));
                ctx.send(owner.client, Msg::Queued { lock, owner, before });
            }
        }
    }

    /// Grants the lock to `owner`, with the next fencing token.
    fn grant(&self, ctx: &mut Ctx<'_, Self>, lock: Item, lease: &mut Lease, owner: Owner, asked: LocalTime) {
        lease.owner = Some(owner);
        lease.token += 1;
        ctx.why(&rules::GRANTS, [], (lock, owner.client, lease.token, Duration::from_micros(self.lease_us)));
        self.answer(ctx, lock, lease, asked);
    }

    /// Starts or restarts the lease, and sends the grant to its owner.
    fn answer(&self, ctx: &mut Ctx<'_, Self>, lock: Item, lease: &mut Lease, asked: LocalTime) {
        let Some(owner) = lease.owner else { return };
        lease.until = LocalTime(ctx.clock().0 + self.lease_us);
        ctx.set_timer(Timer::Lease(lock), self.lease_us, self.lease_us);
        ctx.send(owner.client, Msg::Granted { lock, owner, asked, token: lease.token });
    }

    /// Renews the lease if `owner` holds the lock, and refuses otherwise (*compare and extend*).
    fn on_extend(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Service,
        lock: Item,
        owner: Owner,
        asked: LocalTime,
    ) {
        let lease = &mut s.leases[lock as usize];
        let is_owner = lease.owner == Some(owner);
        let rule = if is_owner { &rules::LETS_EXTEND } else { &rules::REFUSES_EXTENSION };
        ctx.why(rule, [is_owner], (lock, owner.client));
        if is_owner {
            self.answer(ctx, lock, lease, asked);
        } else {
            ctx.send(owner.client, Msg::Refused { lock, owner, why: Refusal::NotOwner });
        }
    }

    /// Frees the lock if `owner` holds it (*compare and delete*), removes `owner` from the queue, and acknowledges the release.
    fn on_release(&self, ctx: &mut Ctx<'_, Self>, s: &mut Service, from: NodeId, lock: Item, owner: Owner) {
        s.lines[lock as usize].retain(|(waits, _)| *waits != owner);
        let lease = &mut s.leases[lock as usize];
        let values = (lock, owner.client);
        match lease.owner {
            Some(had) if had == owner => {
                ctx.why(&rules::RELEASES, [true], values);
                lease.ended = Ended::ByOwner;
                self.next(ctx, s, lock);
            }
            Some(had) if self.deletes_any => {
                ctx.why(&rules::RELEASES_ANY, [false], values);
                lease.ended = Ended::ByOther { owner: had, by: owner };
                self.next(ctx, s, lock);
            }
            Some(_) => ctx.why(&rules::KEEPS, [false], values),
            None => {}
        }
        ctx.send(from, Msg::Released { lock, owner });
    }

    /// Frees the lock, and grants it to the first client in the queue, if any.
    fn next(&self, ctx: &mut Ctx<'_, Self>, s: &mut Service, lock: Item) {
        let lease = &mut s.leases[lock as usize];
        lease.owner = None;
        ctx.cancel_timer(Timer::Lease(lock));
        if let Some((owner, asked)) = s.lines[lock as usize].pop_front() {
            self.grant(ctx, lock, lease, owner, asked);
        }
    }
}

/// Returns the clients on a cycle of the wait-for graph that includes `client`; `None` if there is no such cycle.
fn circle(s: &Service, client: NodeId) -> Option<ServerSet> {
    Some(wait_for::circle(&waits_for(s), client)?.into_iter().fold(ServerSet::default(), ServerSet::with))
}

/// The wait-for graph: each client that waits, with the holder that it waits for.
pub(super) fn waits_for(s: &Service) -> Vec<(NodeId, NodeId)> {
    let waits = |(lease, line): (&Lease, &VecDeque<(Owner, LocalTime)>)| {
        let holder = lease.owner?.client;
        // A client may be queued behind its own lease from before a crash. That is no deadlock, because the lease will expire.
        let others = line.iter().map(|(owner, _)| owner.client).filter(move |client| *client != holder);
        Some(others.map(move |client| (client, holder)).collect::<Vec<_>>())
    };
    s.leases.iter().zip(&s.lines).filter_map(waits).flatten().collect()
}
