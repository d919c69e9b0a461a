//! Maps two-phase commit to Gray and Lamport's `TwoPhase.tla`. `tla/CheckTwoPhase.tla` compares the two.
//!
//! The specification has one transaction, so each transaction of a run has its own trace.

use super::{System, cluster_size};
use crate::replay::{Observed, OutOfScope, params, replay};
use crate::trace::{Step, Trace};
use crate::value::{Value, record};
use anyhow::{Result, ensure};
use playground_consensus::two_phase_commit::message::Msg;
use playground_consensus::two_phase_commit::{Disk, Manager, Part, Phase, Standing, TwoPhaseCommit};
use playground_core::id::NodeId;
use playground_core::nodes::{Cell, Nodes};
use playground_core::recipe::Recipe;
use playground_core::time::MS;
use playground_core::toolkit::role_set::RoleSet;
use std::cmp::Ordering;

pub(super) const SYSTEM: System = System {
    slug: "two-phase-commit",
    module: "CheckTwoPhase",
    actions: &[
        "TMRcvPrepared",
        "TMCommit",
        "TMAbort",
        "RMPrepare",
        "RMChooseToAbort",
        "RMRcvCommitMsg",
        "RMRcvAbortMsg",
    ],
    traces,
    faulty_steps: &[("twin-forget-decision", 11), ("twin-majority", 8)],
    scenario_to_change: "normal-case",
    random_params: |seed| {
        let cooperates = seed.is_multiple_of(5).into();
        vec![
            ("n", cluster_size(seed)),
            ("begin-ms", 30),
            ("patience-ms", 60),
            ("cooperative-termination", cooperates),
        ]
    },
    operations: &["begin", "refuse"],
    commands: 40,
    gap_max_us: 120 * MS,
};

/// The coordinator's node id. The participants have the ids from 1, as in the specification.
const COORDINATOR: NodeId = NodeId(0);

fn traces(recipe: &Recipe) -> Result<Vec<Trace>> {
    let params = params(recipe)?;
    ensure!(!params.is_on("three-phase"), OutOfScope("third phase"));
    let mut transactions = 1;
    replay(recipe, |observed| {
        transactions = transactions.max(coordinator(observed.after).0);
        Ok(())
    })?;
    let config = format!("CONSTANTS RM = {}", Value::set(1..=params.get("n")));
    let mut traces = vec![Trace { config, steps: vec![] }; transactions as usize];
    replay(recipe, |observed| {
        for (transaction, trace) in (1..).zip(&mut traces) {
            trace.push_unless_stuttering(step(observed, transaction)?);
        }
        Ok(())
    })?;
    Ok(traces)
}

fn step(observed: &Observed<'_, TwoPhaseCommit>, transaction: u32) -> Result<Step> {
    let nodes = observed.after;
    let (latest, phase) = coordinator(nodes);
    let phase = match latest.cmp(&transaction) {
        Ordering::Less => Phase::Voting { yes: RoleSet::default() },
        Ordering::Equal => phase,
        Ordering::Greater => Phase::Over,
    };
    let coordinator = match phase {
        Phase::Voting { yes } => {
            let voters = yes.among((1..nodes.len()).map(NodeId::at));
            record! { tmState: "init", tmPrepared: Value::set(voters.map(|id| u64::from(id.0))) }
        }
        Phase::Telling { .. } => record! { tmState: "pre-committed" },
        Phase::Committed { .. } => record! { tmState: "committed" },
        Phase::Over => record! { tmState: "forgotten" },
    };
    let participants = (1..nodes.len()).map(|at| participant(nodes, NodeId::at(at), transaction));
    let mut sent = vec![];
    for flight in observed.sent.iter().filter(|flight| flight.msg.transaction() == transaction) {
        match flight.msg {
            Msg::Yes { .. } => sent.push(record! { type: "Prepared", rm: u64::from(flight.from.0) }),
            Msg::Commit { .. } => sent.push(record! { type: "Commit" }),
            Msg::Abort { .. } => {
                // Cooperative termination lets a participant that has not voted yes abort, and say so.
                let is_early = flight.from != COORDINATOR
                    && matches!(phase, Phase::Voting { .. })
                    && participant(observed.before, flight.from, transaction) != "prepared"
                    && participant(nodes, flight.from, transaction) == "aborted";
                ensure!(!is_early, OutOfScope("participant that announces an abort before the coordinator"));
                sent.push(record! { type: "Abort" });
            }
            _ => {}
        }
    }
    let vote = observed.delivered.filter(|flight| flight.msg == Msg::Yes { transaction });
    let event = record! {
        isCoordinatorDown: nodes.state(COORDINATOR).is_none(),
        votesDelivered: Value::set(vote.map(|flight| u64::from(flight.from.0))),
    };
    let state = record! { rmState: Value::sequence(participants), ..coordinator };
    Ok(Step { number: observed.number, event, state, sent })
}

/// Returns the coordinator's latest transaction and its phase. While the coordinator is down, they come from its disk.
fn coordinator(nodes: &Nodes<TwoPhaseCommit>) -> (u32, Phase) {
    match nodes.cell(COORDINATOR) {
        Cell::Up(Part::Coordinator(coordinator)) => (coordinator.transaction, coordinator.stage),
        Cell::Down(Disk::Coordinator((latest, true))) => {
            (*latest, Phase::Committed { done: RoleSet::default() })
        }
        Cell::Down(Disk::Coordinator((latest, false))) => (*latest, Phase::Over),
        _ => unreachable!("the first node is the coordinator, and disk faults are out of scope"),
    }
}

fn participant(nodes: &Nodes<TwoPhaseCommit>, id: NodeId, transaction: u32) -> &'static str {
    let (Cell::Up(Part::Manager(Manager { record, .. })) | Cell::Down(Disk::Manager(record))) =
        nodes.cell(id)
    else {
        unreachable!("every node but the first is a participant")
    };
    match (record.transaction.cmp(&transaction), record.standing) {
        (Ordering::Greater, _) => "forgotten",
        (Ordering::Less, _) | (_, Standing::None) => "working",
        (_, Standing::Prepared) => "prepared",
        (_, Standing::AllReady) => "pre-committed",
        (_, Standing::Committed) => "committed",
        (_, Standing::Aborted) => "aborted",
    }
}
