//! The properties of CRDTs, checked after every step on the replicas' states.

use super::anomalies::Ghost;
use super::data::{Change, Data, Word};
use super::{Crdt, Replica};
use playground_engine::prelude::*;
use playground_engine::toolkit::vector_clock::Relation;

properties! { Crdt;
    "equal-updates" = "Strong convergence: replicas that have received the same updates have the same state (Shapiro et al. 2011, “Conflict-free replicated data types”).",
        |_, _, nodes, actor| {
            let mine = replica(nodes, actor);
            // A wiped disk holds no copy at all.
            let own = mine.data.as_ref()?;
            let differs = |other: &Replica| other.updates == mine.updates && other.data.as_ref().is_some_and(|data| data != own);
            others(nodes, actor).find(|(_, other)| differs(other)).map(|(other, _)| other)
        },
        "{me} and {other} count the same updates as received, but their states differ" (other);
    "joining-laws" = "Merging is commutative, associative and idempotent (Shapiro et al. 2011 §2.3.1).", joining_laws;
    "nothing-old-returns" = "Merging an older state into a newer one changes nothing (Shapiro et al. 2011 §2.3.1).",
        |protocol, _, nodes, actor| {
            let mine = replica(nodes, actor);
            let is_older = |other: &Replica| other.updates.compare(&mine.updates) == Relation::Before;
            let changes = |old: &Replica| matches!((&mine.data, &old.data), (Some(own), Some(old)) if protocol.joined(own, old) != *own);
            others(nodes, actor).find(|(_, other)| is_older(other) && changes(other)).map(|(other, _)| other)
        },
        "merging the older state of {other} would change the state of {me}" (other);
    goal "all-equal" = "Once faults have ended, replicas that exchange updates converge, provided that updates pause long enough and no disk has lost data.",
        within 60 * S, |protocol, nodes| {
            let first = replica(nodes, NodeId(0));
            protocol.send_us == 0 || nodes.iter().all(|(id, _)| replica(nodes, id).data == first.data)
        };
}

/// The properties need durable disks: a replica that loses updates which its peers have received reuses their numbers and tags.
pub(super) const ASSUMPTIONS: &[Assumption<Crdt>] =
    &[Assumption::durable_disks(&["equal-updates", "joining-laws", "nothing-old-returns"])];

pub(super) fn replica(nodes: &Nodes<Crdt>, id: NodeId) -> &Replica {
    let (Cell::Up(replica) | Cell::Down(replica)) = nodes.cell(id);
    replica
}

/// Returns every replica except `actor`, running or crashed.
pub(super) fn others(nodes: &Nodes<Crdt>, actor: NodeId) -> impl Iterator<Item = (NodeId, &Replica)> {
    nodes.iter().map(|(id, _)| (id, replica(nodes, id))).filter(move |(id, _)| *id != actor)
}

fn joining_laws(protocol: &Crdt, _: &Ghost, nodes: &Nodes<Crdt>, actor: NodeId) -> Verdict {
    check_laws(protocol, nodes, actor, |a, b| protocol.joined(a, b))
}

/// Checks that `join` is idempotent, commutative and associative on the replicas' current states.
pub fn check_laws(
    protocol: &Crdt,
    nodes: &Nodes<Crdt>,
    actor: NodeId,
    join: impl Fn(&Data, &Data) -> Data,
) -> Verdict {
    let Some(a) = &replica(nodes, actor).data else { return Ok(()) };
    if join(a, a) != *a {
        return Err(format!(
            "not idempotent: merging the state of {} with itself changes it",
            nodes.say(actor)
        ));
    }
    // Associativity takes three copies, and there may be only two replicas.
    let extra = copy_of_new_replica(protocol);
    let (mut third, mut c) = (None, &extra);
    for (other, replica) in others(nodes, actor) {
        let Some(b) = &replica.data else { continue };
        let both = join(a, b);
        if both != join(b, a) {
            return Err(format!(
                "not commutative: merging the states of {} and {} depends on their order",
                nodes.say(actor),
                nodes.say(other)
            ));
        }
        if join(&both, c) != join(a, &join(b, c)) {
            let third = third.map_or_else(|| "a new replica".into(), |third: NodeId| nodes.say(third));
            return Err(format!(
                "not associative: merging the states of {}, {} and {third} depends on which two are merged first",
                nodes.say(actor),
                nodes.say(other)
            ));
        }
        (third, c) = (Some(other), b);
    }
    Ok(())
}

/// Returns the state that an additional replica would have after its first update.
fn copy_of_new_replica(protocol: &Crdt) -> Data {
    let (mut data, id) = (Data::of(protocol.kind), NodeId::at(protocol.n));
    let change = Change::Add(Word::Eggs).meant_for(protocol.kind);
    if let Some(op) = change.and_then(|change| data.operation(change, id, 1, 1)) {
        data.take(&op, id);
    }
    data
}
