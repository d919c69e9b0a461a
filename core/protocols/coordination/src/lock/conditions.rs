//! What conditions can say about the lock.

use super::ghost::{Ghost, holder, leases_of};
use super::state::{Client, Hold, Item, Service};
use super::{Lock, rules};
use playground_engine::prelude::*;
use playground_engine::protocol::ActionSpec;

const LOCK: &str = "x|y";

/// The labelled values that a node can show.
pub(super) const VALUES: &[ValueSpec] = &[
    // A client. A service's table shares the columns `lock` and `token`.
    ValueSpec::fact("lock", "x · token {number}|y · token {number}").ordered(),
    ValueSpec::fact("not answered yet", "{text}, token {number}"),
    ValueSpec::fact("requests so far", "{number}"),
    ValueSpec::column("lock", LOCK, LOCK),
    ValueSpec::column("believes", LOCK, "idle|waits|holder|wrongly sure|gives back").reads(Reads::AllNodes),
    ValueSpec::column("actual holder", LOCK, "{node}|nobody").reads(Reads::AllNodes),
    ValueSpec::column("token", LOCK, "{number}|–"),
    ValueSpec::column("lease until", LOCK, "{time}|–"),
    // A service. The facts `x` and `y` list the clients that wait.
    ValueSpec::fact("holder", "{node}|–"),
    ValueSpec::fact("x", "{text}"),
    ValueSpec::fact("y", "{text}"),
    ValueSpec::column("holder", LOCK, "{node}|–"),
    // The storage.
    ValueSpec::fact("x =", "cat|dog|fox|owl|bee|ant"),
    ValueSpec::fact("late writes refused", "{number}"),
    ValueSpec::fact("tokens", "not checked: the table shows that of the last write"),
    ValueSpec::column("what", LOCK, LOCK),
    ValueSpec::column("value", LOCK, "cat|dog|fox|owl|bee|ant|–"),
    ValueSpec::column("written by", LOCK, "{node}|–"),
    ValueSpec::column("highest token", LOCK, "{number}"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Implied { phrase: "gets the lock", rules: &["holds"] },
    ActionSpec::Implied { phrase: "frees lock {lock}", rules: &["releases-any", "lease-over"] },
    ActionSpec::Route { from: "c", to: "l", kinds: &["lock", "extend", "unlock"] },
    ActionSpec::Route { from: "l", to: "c", kinds: &["granted", "wait", "refused", "unlocked"] },
    ActionSpec::Route { from: "c", to: "s", kinds: &["write"] },
    ActionSpec::Route { from: "s", to: "c", kinds: &["stored", "too late"] },
];

/// The situations that a condition can name.
pub(super) const SITUATIONS: &[Situation<Lock>] = &[
    Situation::rule(
        &[
            "a lease expires",
            "a lock expires",
            "a lease runs out",
            "a lease times out",
            "a lock times out",
            "lease expiry",
            "lease expiration",
        ],
        "A lock service ends a lease that it considers expired.",
        |why| why.is(&rules::LEASE_OVER) || why.is(&rules::CLOCK_SAYS_OVER),
    ),
    Situation::state(
        &[
            "a client wrongly believes that it holds the lock",
            "a client wrongly believes it holds the lock",
            "a client outlives its lease",
            "a client loses the lock without knowing",
            "stale lock holder",
            "zombie lock holder",
            "zombie client",
        ],
        "A running client believes that it holds a lock, but the service, or a majority of several, does not \
         have it as the owner.",
        has_stale_holder,
    ),
    Situation::rule(
        &[
            "a stale write is rejected",
            "a stale write is refused",
            "a late write is rejected",
            "a write is fenced off",
            "a client is fenced off",
            "a stale token is rejected",
            "a fencing token is rejected",
            "fencing rejects a write",
            "a stale fencing token is rejected",
            "the storage rejects a stale write",
            "the storage rejects a stale token",
            "the storage rejects a stale fencing token",
        ],
        "The storage rejects a write because it has seen a higher fencing token.",
        |why| why.is(&rules::FENCES_OFF),
    ),
    Situation::state(
        &[
            "a stale write overwrites a newer one",
            "a late write overwrites a newer one",
            "an earlier holder overwrites a later holder",
            "an old holder overwrites the new holder",
            "a stale write is accepted",
            "fencing fails",
        ],
        "The storage has accepted a write from an earlier holder of a lock after one from a later holder.",
        has_stored_stale_write,
    ),
    Situation::rule(
        &[
            "a deadlock is detected",
            "deadlock",
            "a deadlock is prevented",
            "the service detects a deadlock",
            "the wait-for graph has a cycle",
            "circular wait",
        ],
        "The service refuses a request because waiting would close a cycle in its wait-for graph.",
        |why| why.is(&rules::DEADLOCK),
    ),
    Situation::rule(
        &[
            "a client finds the lock taken",
            "lock contention",
            "the lock is contended",
            "two clients compete for the lock",
            "a client has to wait for the lock",
            "contention",
        ],
        "A service queues or refuses a request because it has granted that lock already.",
        |why| why.is(&rules::QUEUES) || why.is(&rules::TAKEN),
    ),
    Situation::state(
        &[
            "a crashed client holds the lock",
            "a dead client holds the lock",
            "a client crashes while holding the lock",
            "a client dies while holding the lock",
            "orphaned lock",
        ],
        "The service, or a majority of several, has a crashed client as the owner of a lock.",
        has_crashed_holder,
    ),
    Situation::state(
        &[
            "the grants are split",
            "split vote",
            "the services are split",
            "Redlock splits its grants",
            "clients split the grants",
        ],
        "Several services have granted one lock to different clients, and none of these would have a \
         majority even with every running service at which the lock is free.",
        are_grants_split,
    ),
    Situation::rule(&["a lock is granted"], "A lock service grants a lock to a client.", |why| {
        why.is(&rules::GRANTS)
    }),
    Situation::condition(
        &[
            "a client releases another client's lock",
            "a client releases someone else's lock",
            "a client releases a lock that it does not hold",
        ],
        "The property released-by-owner fails.",
        "released-by-owner has failed",
    ),
    Situation::rule(
        &["a client releases its lock", "a client releases"],
        "A client gives back a lock.",
        |why| why.is(&rules::RELEASE),
    ),
];

fn has_stale_holder(protocol: &Lock, _: &Ghost, nodes: &Nodes<Lock>) -> bool {
    (0..protocol.clients).filter_map(|index| nodes.playing::<Client>(NodeId::at(index))).any(|client| {
        client.holds.iter().enumerate().any(|(lock, hold)| match hold {
            Hold::Held { owner, .. } => holder(protocol, nodes, lock) != Some(*owner),
            _ => false,
        })
    })
}

fn has_stored_stale_write(_: &Lock, ghost: &Ghost, _: &Nodes<Lock>) -> bool {
    ghost.late.is_some()
}

fn has_crashed_holder(protocol: &Lock, _: &Ghost, nodes: &Nodes<Lock>) -> bool {
    let mut owners = (0..Item::ALL.len()).filter_map(|lock| holder(protocol, nodes, lock));
    owners.any(|owner| nodes.state(owner.client).is_none())
}

fn are_grants_split(protocol: &Lock, _: &Ghost, nodes: &Nodes<Lock>) -> bool {
    (0..Item::ALL.len()).any(|lock| is_split(protocol, nodes, lock))
}

fn is_split(protocol: &Lock, nodes: &Nodes<Lock>, lock: usize) -> bool {
    let clients = || {
        protocol.services().filter_map(move |id| leases_of(nodes, id)[lock].owner).map(|owner| owner.client)
    };
    let running = protocol.services().filter_map(|id| nodes.playing::<Service>(id));
    let free = running.filter(|service| service.leases[lock].owner.is_none()).count();
    let grants = |client: NodeId| clients().filter(|other| *other == client).count();
    let granted = clients().count();
    clients().map(grants).max().is_some_and(|most| most < granted && most + free < protocol.majority())
}
