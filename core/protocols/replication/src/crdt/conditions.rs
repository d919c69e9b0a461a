//! What conditions can say about replicated data types: the values that their replicas show, and their named situations.

use super::anomalies::Ghost;
use super::data::{Data, Word};
use super::properties::replica;
use super::{Crdt, Replica, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Nodes, Situation, ValueSpec};
use playground_engine::toolkit::crdt::OrSet;
use playground_engine::toolkit::vector_clock::Relation;
use playground_engine::value::Say;

pub(super) const VALUES: &[ValueSpec] = &[
    ValueSpec::fact("value", "{text}").ordered(),
    ValueSpec::fact("updates seen", "{text}"),
    ValueSpec::fact("new updates", "refused after {number} updates"),
    ValueSpec::column("operation", "{text}", "{text}"),
    ValueSpec::column("replica", "{text}", "{node}"),
];

pub(super) const SITUATIONS: &[Situation<Crdt>] = &[
    Situation::state(
        &[
            "the replicas disagree",
            "the replicas differ",
            "the replicas diverge",
            "the replicas are inconsistent",
            "two replicas have different values",
            "divergence",
        ],
        "Two replicas, running or crashed, show different values, if only until their next merge.",
        replicas_disagree,
    ),
    Situation::state(
        &["the replicas converge", "convergence", "the replicas have converged", "all replicas converge"],
        "All replicas, running or crashed, have received the same updates, at least one, and have the same state.",
        have_converged,
    ),
    Situation::state(
        &["there are concurrent updates", "concurrent writes", "concurrent operations", "concurrent edits"],
        "Each of two replicas has an update that the other lacks.",
        |_, _, nodes| {
            has_pair(nodes, |one, other| one.updates.compare(&other.updates) == Relation::Concurrent)
        },
    ),
    Situation::state(
        &[
            "there are siblings",
            "a sibling",
            "a register has two values",
            "a register has several values",
            "a register holds two values",
        ],
        "A multi-value register keeps several concurrent writes.",
        |_, _, nodes| {
            copies(nodes).any(|data| matches!(data, Data::Mv(register) if register.versions().len() > 1))
        },
    ),
    Situation::state(
        &[
            "an add outlives a concurrent remove",
            "add wins",
            "an add wins over a remove",
            "an add wins over a concurrent remove",
            "an add survives a concurrent remove",
        ],
        "A replica of an OR-set has removed a word that another, unaware of that, has added again, so a merge keeps the word.",
        add_wins,
    ),
    Situation::state(
        &[
            "the counter is negative",
            "a negative counter",
            "the counter goes negative",
            "the counter goes below zero",
        ],
        "The PN-counter of a replica has counted more decrements than increments.",
        |_, _, nodes| {
            copies(nodes).any(|data| matches!(data, Data::PnCounter(counter) if counter.value() < 0))
        },
    ),
    Situation::rule(
        &[
            "a write loses to one that its replica has seen",
            "a write is lost immediately",
            "a write loses to the value that it overwrites",
        ],
        "A last-writer-wins write has no effect, because its timestamp is no higher than that of the value at its own replica.",
        |why| why.is(&rules::LOSES),
    ),
    Situation::rule(
        &[
            "an operation is held back",
            "an operation is buffered",
            "an operation arrives too early",
            "an operation waits for its causal predecessors",
        ],
        "A replica puts an operation in its hold-back queue, because it lacks one that causally precedes it.",
        |why| why.is(&rules::KEEPS_BACK),
    ),
    Situation::condition(
        &[
            "replicas with the same updates differ",
            "replicas with the same updates diverge",
            "strong convergence is violated",
        ],
        "The property equal-updates fails.",
        "equal-updates has failed",
    ),
];

fn replicas(nodes: &Nodes<Crdt>) -> impl Iterator<Item = &Replica> {
    nodes.iter().map(move |(id, _)| replica(nodes, id))
}

/// Returns the copy of each replica whose disk is not empty.
fn copies(nodes: &Nodes<Crdt>) -> impl Iterator<Item = &Data> {
    replicas(nodes).filter_map(|own| own.data.as_ref())
}

/// Returns whether two replicas pass a test, in either order.
fn has_pair(nodes: &Nodes<Crdt>, test: fn(&Replica, &Replica) -> bool) -> bool {
    replicas(nodes).any(|one| replicas(nodes).any(|other| test(one, other)))
}

fn replicas_disagree(_: &Crdt, _: &Ghost, nodes: &Nodes<Crdt>) -> bool {
    let mut all = copies(nodes);
    let Some(first) = all.next() else { return false };
    all.any(|other| other != first && other.phrase() != first.phrase())
}

fn have_converged(_: &Crdt, _: &Ghost, nodes: &Nodes<Crdt>) -> bool {
    let first = replica(nodes, NodeId(0));
    first.updates.iter().any(|(_, count)| count > 0)
        && replicas(nodes).all(|other| other.updates == first.updates && other.data == first.data)
}

fn add_wins(_: &Crdt, _: &Ghost, nodes: &Nodes<Crdt>) -> bool {
    has_pair(nodes, |one, other| match (&one.data, &other.data) {
        (Some(Data::OrSet(remover)), Some(Data::OrSet(adder))) => has_missed_add(remover, adder),
        _ => false,
    })
}

/// Returns whether `adder` has two tags for one word, of which `remover` has removed one and has never seen the other.
fn has_missed_add(remover: &OrSet<Word>, adder: &OrSet<Word>) -> bool {
    let has_seen = |(count, by): (u32, NodeId)| remover.seen().get(by) >= count;
    adder.tagged().any(|&(word, tag)| {
        has_seen(tag)
            && !remover.tagged().any(|&(_, kept)| kept == tag)
            && adder.tagged().any(|&(other, new)| other == word && !has_seen(new))
    })
}
