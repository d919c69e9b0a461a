//! The anomalies that can happen in Paxos.

use super::Paxos;
use super::message::Word;
use playground_engine::prelude::*;

pub(super) const ANOMALIES: &[Anomaly<Paxos>] = &[Anomaly {
    kind: AnomalyKind::LostWrite,
    note: "Paxos never loses a chosen value as long as its rules are followed and disks keep their data. A loss requires a \
         faulty variant, or an acceptor or proposer whose disk lost data.",
    detect: lost_value,
    ..Anomaly::DEFAULT
}];

/// Detects a value that a proposer has seen chosen, and that a majority of the acceptors has replaced or that none has any more.
fn lost_value(step: &Observation<'_, Paxos>) -> Option<String> {
    let Observation { protocol: paxos, ghost, nodes, .. } = *step;
    let holders = |value: Word| {
        let accepted = paxos.acceptors().filter_map(|id| paxos.acceptor_of(nodes, id)?.accepted);
        accepted.filter(|proposal| proposal.value == value).count()
    };
    ghost.acknowledged().find_map(|value| {
        let count = holders(value);
        if count >= paxos.majority() {
            return None;
        }
        let loss = match Word::ALL.iter().find(|other| holders(**other) >= paxos.majority()) {
            Some(other) => format!("a majority of the acceptors now has {}", step.say(*other)),
            None if count == 0 => "no acceptor has it any more".to_owned(),
            None => return None,
        };
        Some(format!("a proposer was told that {} is chosen, but {loss}", step.say(value)))
    })
}
