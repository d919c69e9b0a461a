//! The requirements of consensus (2001 §2.1), and the two invariants it rests on (2001 §2.2), checked after every step.

use super::Paxos;
use super::ghost::Ghost;
use super::message::Word;
use super::state::{AcceptorDisk, Learner, Proposer};
use playground_engine::prelude::*;
use playground_engine::toolkit::client::anomalies::disk_loss_at;

properties! { Paxos;
    "only-proposed" = "Validity: only a value that was proposed is chosen (Lamport 2001 §2.1).",
        |_, ghost, _, _| ghost.chosen.iter().find(|own| !ghost.is_wished(own.value)).map(|own| (own.value, own.ballot)),
        "{value} is chosen in ballot {ballot}, but nobody proposed it" (value, ballot);
    "one-value-chosen" = "Agreement: at most one value is ever chosen, that is, accepted by a majority of the acceptors in one ballot (Lamport \
         2001 §2.1). Beyond 1,024 proposals that only a minority has accepted, the lowest are not checked.",
        |_, ghost, _, _| match ghost.chosen[..] {
            [one, other, ..] => Some((one.value, one.ballot, other.value, other.ballot)),
            _ => None,
        },
        "{one} is chosen in ballot {first}, and {other} in ballot {second}" (one, first, other, second);
    "learned-is-chosen" = "A learner or a proposer learns a value only if it is chosen (Lamport 2001 §2.1).",
        learned_in_error, "{me} has learned {value}, which is not chosen" (value);
    "one-value-per-ballot" = "Each ballot proposes at most one value (Lamport 2001 §2.2). Beyond 1,024 proposals, the lowest that no acceptor has \
         accepted are not checked.",
        |_, ghost, _, _| ghost.clash.map(|(one, other)| (one.value, other.value, one.ballot)),
        "{one} and {other} are both proposed in ballot {ballot}" (one, other, ballot);
    "chosen-value-stays" = "If a value is chosen in a ballot, every proposal of a higher ballot has that value (Lamport 2001 \
         §2.2, P2b).",
        |_, ghost, _, _| ghost.strayed().map(|(chosen, other)| (chosen.value, chosen.ballot, other.value, other.ballot)),
        "{value} is chosen in ballot {ballot}, and {other} is proposed in the higher ballot {higher}" (value, ballot, other, higher);
    goal "value-learned" = "Termination: once faults have ended, every pending request is answered, and if a majority has accepted anything, \
         every learner learns the chosen value (Lamport 2001 §2.4: with proposers that back off).",
        within 30 * S, value_learned;
}

/// No property depends on clocks, on timers, or on the disk of a learner.
pub(super) const ASSUMPTIONS: &[Assumption<Paxos>] = &[
    Assumption {
        id: "durable-disks",
        text: "each acceptor’s disk keeps what it has promised and accepted",
        properties: &["one-value-chosen", "chosen-value-stays"],
        violated: |step| disk_loss_at(step, |node| step.protocol.acceptor_number(node).is_some()),
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "durable-proposer-disks",
        text: "each proposer’s disk keeps the rounds it has used",
        properties: &["one-value-chosen", "one-value-per-ballot", "chosen-value-stays"],
        violated: |step| disk_loss_at(step, |node| node.index() < step.protocol.proposers),
        ..Assumption::DEFAULT
    },
];

fn learned_in_error(_: &Paxos, ghost: &Ghost, nodes: &Nodes<Paxos>, actor: NodeId) -> Option<Word> {
    let known = nodes.playing::<Proposer>(actor).and_then(|proposer| proposer.chosen);
    let learned = nodes.playing::<Learner>(actor).map_or(known, |learner| learner.learned);
    learned.filter(|value| !ghost.chosen.iter().any(|chosen| chosen.value == *value))
}

fn value_learned(paxos: &Paxos, nodes: &Nodes<Paxos>) -> bool {
    let is_quiet = |p: &Proposer| p.wish.is_none() && !p.phase.is_open();
    let accepted = paxos.acceptors().filter_map(|id| nodes.playing::<AcceptorDisk>(id)?.accepted);
    let is_decided = accepted.count() >= paxos.majority();
    let has_learned = |l: &Learner| l.learned.is_some() || !is_decided;
    (0..paxos.proposers).all(|at| nodes.playing(NodeId::at(at)).is_some_and(is_quiet))
        && paxos.learners().all(|id| nodes.playing(id).is_some_and(has_learned))
}
