//! The assumptions of atomic commit. Durable disks are always needed. Three-phase commit with the termination protocol also needs
//! synchrony and no restarts.

use super::message::MESSAGES;
use super::{COORDINATOR, Coordinator, Manager, Phase, Standing, TwoPhaseCommit};
use playground_engine::prelude::*;
use playground_engine::toolkit::synchrony::{fired_timer, late_message, lost_message};

type Step<'a> = Observation<'a, TwoPhaseCommit>;

const ALL_OR_NONE: &[&str] = &["all-or-none"];

pub(super) const ASSUMPTIONS: &[Assumption<TwoPhaseCommit>] = &[
    Assumption::durable_disks(ALL_OR_NONE),
    Assumption {
        id: "synchrony",
        text: "with three phases and the termination protocol, a coordinator's state reaches every running participant, messages \
         take less than half the reply timeout, and no node, clock or timer is fast or slow",
        properties: ALL_OR_NONE,
        violated: asynchrony,
        applies: TwoPhaseCommit::has_backups,
        ..Assumption::DEFAULT
    },
    Assumption {
        id: "no-restart",
        text: "with three phases and the termination protocol, no node restarts while a participant is undecided",
        properties: ALL_OR_NONE,
        violated: restart,
        applies: TwoPhaseCommit::has_backups,
        ..Assumption::DEFAULT
    },
];

fn asynchrony(step: &Step<'_>) -> Option<String> {
    if !step.protocol.has_backups() {
        return None;
    }
    let nodes = || step.nodes.iter().map(|(id, _)| id);
    let paused = || nodes().find(|id| step.status(*id) == Status::Paused);
    let drifting = || nodes().find(|id| step.clock_drift_ppm(*id) != 0);
    lost_message(step, |kind| kind == kind_named(MESSAGES, "take my state"))
        .or_else(|| commit_without_running_manager(step))
        .or_else(|| late_message(step, step.protocol.patience_us / 2))
        .or_else(|| (Assumption::punctual_timers(ALL_OR_NONE).violated)(step))
        .or_else(|| Some(format!("{} was paused", step.say(paused()?))))
        .or_else(|| Some(format!("the clock of {} runs at the wrong speed", step.say(drifting()?))))
}

/// A lost “all ready” matters only if the coordinator survives it and commits. Otherwise it is part of the coordinator's crash.
fn commit_without_running_manager(step: &Step<'_>) -> Option<String> {
    fired_timer(step).filter(|(id, _)| *id == COORDINATOR)?;
    let c = step
        .nodes
        .playing::<Coordinator>(COORDINATOR)
        .filter(|c| matches!(c.stage, Phase::Committed { .. }))?;
    let is_behind =
        |m: &Manager| m.record.transaction == c.transaction && m.record.standing == Standing::Prepared;
    let behind = step.protocol.managers().find(|id| step.nodes.playing(*id).is_some_and(is_behind))?;
    Some(format!("{} committed before {} had pre-committed", step.say(COORDINATOR), step.say(behind)))
}

fn restart(step: &Step<'_>) -> Option<String> {
    let Some(&Command::Restart(id)) = step.command.filter(|_| step.protocol.has_backups()) else {
        return None;
    };
    let is_open = |id: &NodeId| super::properties::record_of(step.nodes, *id).standing.is_open();
    let undecided = step.protocol.managers().find(is_open)?;
    let undecided = if undecided == id { "it".into() } else { step.say(undecided) };
    Some(format!("{} restarted while {undecided} was undecided", step.say(id)))
}
