//! The properties of a lock, checked after every step, and what they assume.

use super::Lock;
use super::ghost::{Ghost, leases_of};
use super::state::{Client, Ended, Hold, Item, Owner, Service};
use playground_engine::prelude::*;
use playground_engine::toolkit::synchrony::fired_timer;

properties! { Lock;
    "no-late-write" = "Once a holder's write is stored, no write from an earlier holder is accepted (Kleppmann 2016).",
        |own, ghost, _, actor| ghost.late.filter(|_| actor == own.storage()).map(|(lock, late, last)| (lock, late.client, last.client)),
        "{late} overwrote {lock}, although the later holder {last} had already written it" (lock, late, last);
    "released-by-owner" = "Only its owner can release a lock (Redis, distributed locks).",
        |_, _, nodes, actor| endings(nodes, actor).find_map(|(lock, ended)| match ended {
            Ended::ByOther { owner, by } => Some((by.client, lock, owner.client)),
            _ => None,
        }),
        "{by} released the lock on {lock}, which belonged to {owner}" (by, lock, owner);
    // The property that the model checker cannot prove, because a lease's length is measured in true time.
    #[unprovable]
    "full-lease" = "Unless its owner ends it, a lease runs its full length in true time, less the 1 % and 2 ms that clients allow for clock drift (Gray and Cheriton 1989 §2; Redis, distributed locks).",
        full_lease;
    goal "waiters-served" = "Once faults have ended, a client only ever waits for a running client that is acquiring, holding or releasing the lock.",
        within 30 * S, waiters_served;
}

/// How much too fast a service's clock may run, in parts per million: the 1 % that clients allow for.
const DRIFT_MAX_PPM: i32 = 10_000;

pub(super) const ASSUMPTIONS: &[Assumption<Lock>] = &[
    Assumption {
        id: "one-service",
        text: "one lock service issues the tokens",
        properties: &["no-late-write"],
        violated: |step| {
            let services = step.protocol.services;
            (services > 1)
                .then(|| format!("Redlock has {services}, and the storage can't compare their tokens"))
        },
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "durable-services",
        text: "the lock services' disks lose no data",
        properties: &["no-late-write", "full-lease"],
        violated: |step| {
            disk_loss(step).filter(|_| step.actor.is_some_and(|id| step.protocol.is_service(id)))
        },
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "durable-storage",
        text: "the storage's disk loses no data",
        properties: &["no-late-write"],
        violated: |step| disk_loss(step).filter(|_| step.actor == Some(step.protocol.storage())),
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "punctual-timers",
        text: "no lease timer fires early",
        properties: &["full-lease"],
        violated: early_lease_timer,
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "bounded-drift",
        text: "no lock service's clock runs more than 1 % fast",
        properties: &["full-lease"],
        violated: |step| {
            let fast = step.protocol.services().find(|id| step.clock_drift_ppm(*id) > DRIFT_MAX_PPM)?;
            let percent =
                playground_engine::time::Decimal(step.clock_drift_ppm(fast).unsigned_abs().into(), 10_000);
            Some(format!("the clock of {} runs {percent} % fast", step.say(fast)))
        },
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
];

fn disk_loss(step: &Observation<'_, Lock>) -> Option<String> {
    (Assumption::<Lock>::durable_disks(&[]).violated)(step)
}

fn early_lease_timer(step: &Observation<'_, Lock>) -> Option<String> {
    let (service, _) = fired_timer(step).filter(|(id, _)| step.protocol.is_service(*id))?;
    // A running timer ignores a change of drift but is rescaled by a change of speed. Both together can bring it forward.
    let is_brought_forward = step.clock_error_us(service) != 0
        && step.ghost.events().short_lease.is_some_and(|lease| step.clock(service) < lease.until);
    (step.early_timer().is_some() || is_brought_forward)
        .then(|| format!("a timer of {} was fired early", step.say(service)))
}

fn full_lease(protocol: &Lock, ghost: &Ghost, nodes: &Nodes<Lock>, actor: NodeId) -> Verdict {
    let lease_of = |client: NodeId, lock: Item| nodes.say(("the lease of ", client, " on ", lock));
    if nodes.now().is_none() {
        // An exploration has no time. It sees only a lease that ended before its timer fired.
        return endings(nodes, actor).try_for_each(|(lock, ended)| match ended {
            Ended::Early(owner) => Err(format!(
                "{} ended {} before its timer fired",
                nodes.say(actor),
                lease_of(owner.client, lock)
            )),
            _ => Ok(()),
        });
    }
    let Some(short) = ghost.events().short_lease else { return Ok(()) };
    let (lease, length) = (lease_of(short.client, short.lock), Time(protocol.lease_us));
    Err(format!("{lease} ended at {} after {} of its {length}", nodes.say(actor), nodes.say(short.ran)))
}

/// Returns, for each lock, how its last lease ended at `actor`. A node that is not a service reports `Ended::InTime`.
fn endings(nodes: &Nodes<Lock>, actor: NodeId) -> impl Iterator<Item = (Item, Ended)> {
    Item::ALL.iter().copied().zip(leases_of(nodes, actor)).map(|(lock, lease)| (lock, lease.ended))
}

fn waiters_served(protocol: &Lock, nodes: &Nodes<Lock>) -> bool {
    protocol.services().all(|id| {
        let Some(service) = nodes.playing::<Service>(id) else { return false };
        (0..2).all(|lock| {
            let wants = |client: &Client| client.holds[lock] != Hold::Free;
            let holds = |owner: Owner| nodes.playing(owner.client).is_some_and(wants);
            service.lines[lock].is_empty() || service.leases[lock].owner.is_some_and(holds)
        })
    })
}
