//! What conditions can say about leader election.

use super::properties::{Ghost, acting, given, leading};
use super::state::Node;
use super::{Algorithm, LeaderElection, rules};
use playground_engine::prelude::*;
use playground_engine::protocol::ActionSpec;

/// The labelled values that a node can show.
pub(super) const VALUES: &[ValueSpec] = &[
    // A node.
    ValueSpec::fact("leader", "{node}|nobody"),
    ValueSpec::fact("number", "{number}"),
    ValueSpec::fact("claims so far", "{number}"),
    ValueSpec::fact("leads until", "{time}"),
    ValueSpec::fact("leads until, by its own clock", "{time}"),
    ValueSpec::fact("asked for its lease at", "{time}"),
    // The store.
    ValueSpec::fact("lease of", "{node}|nobody"),
    ValueSpec::fact("until, by its own clock", "{time}|–"),
    ValueSpec::fact("nodes that lead", "{number} ({text})").reads(Reads::History),
    ValueSpec::fact("minimum speed of the leader’s clock", "{text}"),
    ValueSpec::fact("minimum while its renewals arrive", "{text}"),
    ValueSpec::column("leader", "{node}", "{node}").reads(Reads::History),
    ValueSpec::column("by its own clock", "{node}", "{time} of {time}").reads(Reads::History),
    ValueSpec::column("by the store’s clock", "{node}", "{time} of {time}").reads(Reads::History),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Route { from: "n", to: "s", kinds: &["acquire", "renew", "release"] },
    ActionSpec::Route { from: "s", to: "n", kinds: &["granted", "taken", "free"] },
];

/// The situations that a condition can name.
pub(super) const SITUATIONS: &[Situation<LeaderElection>] = &[
    Situation::timed(
        &[
            "there are two coordinators",
            "2 coordinators",
            "two coordinators at once",
            "two coordinators at the same time",
            "multiple coordinators",
            "more than one coordinator",
            "two nodes are coordinator",
            "two processes are coordinator",
            "two masters",
        ],
        "At least two nodes act as leader now, not counting one whose lease has expired by its own clock.",
        has_two_coordinators,
    ),
    Situation::rule(
        &[
            "an election begins",
            "an election starts",
            "a node starts an election",
            "a process starts an election",
            "a node calls an election",
            "a process initiates an election",
        ],
        "A node starts a bully or ring election, or a follower that knows of no leader requests the lease.",
        |why| {
            why.is(&rules::SILENCE)
                || why.is(&rules::OBJECTS)
                || why.is(&rules::ASKS_LARGER)
                || why.is(&rules::SENDS_NUMBER)
                || why.is(&rules::WANTS)
        },
    ),
    Situation::rule(
        &[
            "the lease expires",
            "the lease runs out",
            "the lease times out",
            "lease expiry",
            "lease expiration",
            "the leader's lease expires",
        ],
        "The store ends a lease because it has run out by the store’s clock.",
        |why| why.is(&rules::OVER),
    ),
    Situation::timed(
        &[
            "a leader outlives its lease",
            "a node leads without a lease",
            "a leader has no lease",
            "a leader acts on an expired lease",
            "a node leads after its lease has expired",
        ],
        "A node leads by a lease that is valid by its own clock, while the store has that lease as free or \
         as another node’s.",
        leads_without_lease,
    ),
    Situation::state(
        &[
            "the nodes disagree on the leader",
            "the nodes disagree about the leader",
            "the nodes disagree on the coordinator",
            "the processes disagree on the coordinator",
            "two nodes follow different leaders",
            "two nodes name different leaders",
            "nodes follow different leaders",
        ],
        "Two running nodes each name a leader, which may be the node itself, and they name different ones.",
        is_leader_disputed,
    ),
    Situation::state(
        &[
            "the leader is not the highest running node",
            "the coordinator is not the highest running node",
            "the coordinator is not the highest process",
            "the leader does not have the highest id",
            "a lower node leads",
            "a lower node is coordinator",
        ],
        "In bully or ring, a node leads while one with a higher number is running.",
        has_lower_leader,
    ),
    Situation::rule(
        &[
            "a coordinator yields to a higher node",
            "a leader yields to a higher node",
            "a coordinator is bullied",
            "a leader is bullied",
            "a higher node deposes the coordinator",
            "a higher process bullies the coordinator",
        ],
        "In bully or ring, a leader steps down because it hears of a leader with a higher number.",
        |why| why.is(&rules::YIELDS),
    ),
    Situation::rule(
        &[
            "the ring skips a node",
            "a node is skipped",
            "a process is skipped",
            "a node skips its successor",
            "the ring bypasses a node",
            "a dead node is skipped",
        ],
        "A node of the ring gets no answer in time, and tries the next node instead.",
        |why| why.is(&rules::SKIPS),
    ),
    Situation::rule(&["a lease is renewed", "a lease renewal"], "The store extends a lease.", |why| {
        why.is(&rules::EXTENDS) || why.is(&rules::EXTENDS_ANY)
    }),
];

fn has_two_coordinators(protocol: &LeaderElection, _: &Ghost, nodes: &Nodes<LeaderElection>) -> bool {
    acting(protocol, nodes).nth(1).is_some()
}

fn leads_without_lease(protocol: &LeaderElection, _: &Ghost, nodes: &Nodes<LeaderElection>) -> bool {
    protocol.algorithm == Algorithm::Lease
        && acting(protocol, nodes).any(|id| given(protocol, nodes).is_none_or(|lease| lease.node != id))
}

fn is_leader_disputed(_: &LeaderElection, _: &Ghost, nodes: &Nodes<LeaderElection>) -> bool {
    let mut leaders = running(nodes).filter_map(|node| node.leader);
    leaders.next().is_some_and(|first| leaders.any(|other| other != first))
}

fn has_lower_leader(protocol: &LeaderElection, _: &Ghost, nodes: &Nodes<LeaderElection>) -> bool {
    protocol.algorithm != Algorithm::Lease
        && leading(nodes).any(|(_, leader)| running(nodes).any(|node| node.number > leader.number))
}

/// Returns the nodes that have not crashed, without the store.
fn running(nodes: &Nodes<LeaderElection>) -> impl Iterator<Item = &Node> {
    nodes.iter().filter_map(move |(id, _)| nodes.playing::<Node>(id))
}
