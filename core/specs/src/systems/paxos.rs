//! Maps Paxos to Lamport's `Paxos.tla`. `tla/CheckPaxos.tla` compares the two.

use super::{System, cluster_size};
use crate::replay::{params, replay};
use crate::trace::{Step, Trace};
use crate::value::{Value, record};
use anyhow::{Result, ensure};
use playground_consensus::paxos::message::{Ballot, Msg, Proposal, Word};
use playground_consensus::paxos::{Agent, Disk, Paxos};
use playground_core::nodes::{Cell, Nodes};
use playground_core::param::Choice;
use playground_core::recipe::Recipe;
use playground_core::time::MS;

pub(super) const SYSTEM: System = System {
    slug: "paxos",
    module: "CheckPaxos",
    actions: &["Phase1a", "Phase1b", "Phase2a", "Phase2b"],
    traces,
    faulty_steps: &[
        ("twin-ignore-accepted", 23),
        ("twin-forget-promise", 20),
        ("twin-shared-ballots", 14),
        ("twin-forget-round", 22),
        ("twin-learn-first", 13),
    ],
    scenario_to_change: "accepted-not-chosen",
    random_params: |seed| vec![("n", cluster_size(seed)), ("proposers", 2 + seed % 3), ("learners", 2)],
    operations: &["propose"],
    commands: 60,
    gap_max_us: 30 * MS,
};

/// Maximum number of acceptors. TLC checks that every two quorums intersect, and 15 acceptors have 2²⁸ such pairs.
const ACCEPTORS_MAX: u64 = 11;

fn traces(recipe: &Recipe) -> Result<Vec<Trace>> {
    let params = params(recipe)?;
    ensure!(params.get("n") <= ACCEPTORS_MAX, "at most {ACCEPTORS_MAX} acceptors can be checked");
    let (acceptors, values) = (Value::set(1..=params.get("n")), Value::set(Word::WORDS.iter().copied()));
    let config =
        format!("CONSTANTS Acceptor = {acceptors} Value = {values} None = \"none\" Quorum <- Majorities");
    let mut trace = Trace { config, steps: vec![] };
    replay::<Paxos>(recipe, |step| {
        let sent = step.sent.iter().filter_map(|flight| {
            // The acceptors' node ids come after the proposers'.
            message(flight.msg, (u64::from(flight.from.0) + 1).saturating_sub(params.get("proposers")))
        });
        let (number, state) = (step.number, state(step.after));
        trace.push_unless_stuttering(Step { number, event: "any".into(), state, sent: sent.collect() });
        Ok(())
    })?;
    Ok(vec![trace])
}

fn state(nodes: &Nodes<Paxos>) -> Value {
    let (mut acceptors, mut learned) = (vec![], vec![]);
    for (_, cell) in nodes.iter() {
        match cell {
            Cell::Up(Agent::Acceptor(acceptor)) | Cell::Down(Disk::Acceptor(acceptor)) => {
                let (accepted, value) = vote(acceptor.accepted);
                let promised = acceptor.promised.map_or(NO_BALLOT, number);
                acceptors.push(record! { maxBal: promised, maxVBal: accepted, maxVal: value });
            }
            Cell::Up(Agent::Learner(learner)) => learned.extend(learner.learned),
            Cell::Up(Agent::Proposer(proposer)) => learned.extend(proposer.chosen),
            Cell::Down(_) => {}
        }
    }
    record! { acceptors: Value::Sequence(acceptors), learned: Value::set(learned.into_iter().map(text)) }
}

/// Maps a message. `acceptor` is the sender's number, if the sender is an acceptor.
fn message(msg: Msg, acceptor: u64) -> Option<Value> {
    Some(match msg {
        Msg::Prepare { ballot } => record! { type: "1a", bal: number(ballot) },
        Msg::Promise { ballot, accepted } => {
            let (accepted, value) = vote(accepted);
            record! { type: "1b", acc: acceptor, bal: number(ballot), mbal: accepted, mval: value }
        }
        Msg::Accept { ballot, value } => record! { type: "2a", bal: number(ballot), val: text(value) },
        Msg::Accepted { ballot, value } => {
            record! { type: "2b", acc: acceptor, bal: number(ballot), val: text(value) }
        }
        Msg::Refused { .. } | Msg::Ask => return None,
    })
}

const NO_BALLOT: Value = Value::Int(-1);

/// Numbers the ballots in their order: 3.p2 is 32. There are at most eight proposers.
fn number(ballot: Ballot) -> Value {
    Value::from(u64::from(ballot.round) * 10 + ballot.owner.map_or(0, |owner| u64::from(owner.0) + 1))
}

fn vote(accepted: Option<Proposal>) -> (Value, &'static str) {
    accepted.map_or((NO_BALLOT, "none"), |proposal| (number(proposal.ballot), text(proposal.value)))
}

fn text(value: Word) -> &'static str {
    Word::WORDS[value as usize]
}
