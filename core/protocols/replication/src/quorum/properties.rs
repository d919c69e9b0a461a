//! The properties of quorum storage, checked after every step.

use super::ghost::Ghost;
use super::state::name;
use super::{Part, Quorum, Versions};
use playground_engine::prelude::*;
use playground_engine::protocol::Assumption;

properties! { Quorum;
    "fresh-read" = "If R + W > N, a read returns the latest write that completed before it began, or a newer one. Versions decide what is \
               newer, so a wrong clock can still lose a write (Gifford 1979; Dynamo 2007 §4.5).", fresh_read;
    "never-older" = "No replica replaces a version on its disk with an older one (Dynamo 2007 §4.4, §6).", never_older;
    // The model checker does not check linearizability without ABD, or once R + W ≤ N.
    #[unprovable]
    "linearizable" = "If R + W > N, the ABD register is linearizable: it behaves like a single copy (Attiya, Bar-Noy and Dolev 1995; with \
               several writers, Lynch and Shvartsman 1997).", linearizable;
    goal "replicas-agree" = "Once faults have ended, and as long as clients keep reading with read repair, all replicas converge and all hints are \
               delivered.",
        within 30 * S, replicas_agree;
}

pub(super) const ASSUMPTIONS: &[Assumption<Quorum>] = &[
    Assumption {
        id: "abd-register",
        text: "clients use the ABD register",
        properties: &["linearizable"],
        violated: |step| {
            (step.protocol.versions != Versions::Abd)
                .then(|| "these clients read and write in a single phase".into())
        },
        is_of_algorithm: true,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "overlapping-quorums",
        text: "R + W > N for every R and W in use",
        properties: &["fresh-read", "linearizable"],
        violated: |step| {
            let [r, w] = step.ghost.least.filter(|[r, w]| !step.protocol.meet(*r, *w))?;
            Some(format!("{r} + {w} ≤ {}", step.protocol.n))
        },
        is_of_settings: true,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "strict-quorums",
        text: "quorums consist of the N replicas only",
        properties: &["fresh-read"],
        violated: |step| {
            // The twin claims the guarantee for sloppy quorums too.
            let client = step.ghost.tracker.0.sloppy.filter(|_| !step.protocol.counts_stand_ins)?;
            Some(format!("{} counted a stand-in", step.say(client)))
        },
        is_of_settings: true,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "tombstones-kept",
        text: "replicas keep their tombstones",
        properties: &["fresh-read", "never-older", "linearizable"],
        violated: |step| Some(format!("{} purged a tombstone", step.say(step.ghost.tracker.0.purged_by?))),
        is_of_settings: true,
        ..Assumption::DEFAULT
    },
    Assumption::durable_disks(&["fresh-read", "linearizable"]),
];

fn fresh_read(quorum: &Quorum, ghost: &Ghost, nodes: &Nodes<Quorum>, actor: NodeId) -> Verdict {
    let Some([value, newer, confirmed]) = ghost.missed else { return Ok(()) };
    let (client, value, newer, n) = (nodes.say(actor), name(value), name(newer), quorum.n);
    Err(format!(
        "{client} reads {value}, although {newer} had {confirmed} of {n} acknowledgements before the read began"
    ))
}

fn never_older(_: &Quorum, ghost: &Ghost, nodes: &Nodes<Quorum>, actor: NodeId) -> Verdict {
    let Some([before, now]) = ghost.went_back.map(|values| values.map(name)) else { return Ok(()) };
    Err(format!("{} went back from {before} to {now}, which is older", nodes.say(actor)))
}

fn linearizable(quorum: &Quorum, ghost: &Ghost, nodes: &Nodes<Quorum>, actor: NodeId) -> Verdict {
    // The model checker stops at any failure, so it checks linearizability only where ABD promises it.
    let is_promised = quorum.versions == Versions::Abd && ghost.was_strict(quorum);
    if is_promised || nodes.now().is_some() {
        ghost.history(quorum).verdict(quorum.client_at(actor))
    } else {
        Ok(())
    }
}

fn replicas_agree(quorum: &Quorum, nodes: &Nodes<Quorum>) -> bool {
    let is_free = |id| matches!(nodes.state(id), Some(Part::Replica(replica)) if replica.owes.is_empty());
    let homes = || quorum.homes(nodes);
    (0..quorum.n).map(NodeId::at).chain(quorum.stand_ins()).all(is_free)
        && homes().all(|own| homes().all(|other| own.covers(other)))
}
