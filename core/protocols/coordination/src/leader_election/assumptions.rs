//! What one leader at a time depends on: clocks and disks for a lease, synchrony and no restart for bully and ring.

use super::meta::{Algorithm, LeaderElection};
use super::state::{Node, Timer};
use playground_engine::prelude::*;
use playground_engine::toolkit::synchrony::{fired_timer, late_message, lost_message};

type Step<'a> = Observation<'a, LeaderElection>;

const ONE_LEADER: &[&str] = &["one-leader"];

pub(super) const ASSUMPTIONS: &[Assumption<LeaderElection>] = &[
    Assumption {
        id: "bounded-drift",
        text: "during a lease the leader's clock advances by at least (lease − margin) ÷ lease of what the store's does",
        properties: ONE_LEADER,
        violated: slow_clock,
        applies: |election| election.algorithm == Algorithm::Lease,
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "durable-disks",
        text: "with a lease, disks lose no data",
        properties: ONE_LEADER,
        violated: |step| (Assumption::durable_disks(ONE_LEADER).violated)(step).filter(|_| has_lease(step)),
        applies: |election| election.algorithm == Algorithm::Lease,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "synchrony",
        text: "in bully and ring, every message arrives within half the answer timeout, and that timeout never fires early",
        properties: ONE_LEADER,
        violated: asynchrony,
        applies: |election| election.algorithm != Algorithm::Lease,
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "no-restart",
        text: "in bully and ring, no node restarts while one with a lower number is running",
        properties: ONE_LEADER,
        violated: restart,
        applies: |election| election.algorithm != Algorithm::Lease,
        is_of_fault_model: false,
        ..Assumption::DEFAULT
    },
];

fn has_lease(step: &Step<'_>) -> bool {
    step.protocol.algorithm == Algorithm::Lease
}

fn slow_clock(step: &Step<'_>) -> Option<String> {
    let (leader, passed_us) = step.ghost.slow_leader(step.protocol, step.nodes)?;
    let [own, store] = passed_us.map(Time);
    Some(format!(
        "the clock of {} advanced by {own} since its request, and the store's by {store} since its grant",
        step.say(leader)
    ))
}

fn asynchrony(step: &Step<'_>) -> Option<String> {
    if has_lease(step) {
        return None;
    }
    let protocol = step.protocol;
    let patience = protocol.timer_label(Timer::Patience);
    let early = fired_timer(step).filter(|(_, label)| *label == patience).and(step.early_timer());
    let fast = || (0..protocol.nodes).map(NodeId::at).find(|id| step.clock_drift_ppm(*id) > 0);
    lost_message(step, |_| true)
        .or_else(|| late_message(step, protocol.patience_us / 2))
        .or_else(|| Some(format!("the answer timeout of {} was fired early", step.say(early?))))
        .or_else(|| Some(format!("the clock of {} runs fast", step.say(fast()?))))
}

fn restart(step: &Step<'_>) -> Option<String> {
    let Some(&Command::Restart(id)) = step.command.filter(|_| !has_lease(step)) else { return None };
    let number_of = |id| step.nodes.playing::<Node>(id).map(|node| node.number);
    let is_smaller = |other: &NodeId| number_of(*other).is_some_and(|number| Some(number) < number_of(id));
    let smaller = (0..step.protocol.nodes).map(NodeId::at).rfind(is_smaller)?;
    Some(format!("{} restarted while {} was running", step.say(id), step.say(smaller)))
}
