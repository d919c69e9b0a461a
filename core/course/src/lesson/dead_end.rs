//! Decides whether an attempt at a task can no longer be won.
//!
//! Each rule holds for every system and every task. An attempt that no rule covers counts as open, although it may be lost.
//! A dead end only informs the student, and never affects a grade.

use super::actions::ActionKind;
use super::grader::{Grade, Problem};
use super::replay::Replay;
use super::task::Task;
use playground_engine::action::Command;
use playground_engine::session::Session;
use playground_engine::view::{Lens, Status};

/// The waits after which the goal is tested again in a run without events, since a value may depend on the time.
const WAITS_US: [u64; 4] = [1_000, 1_000_000, 60_000_000, 3_600_000_000];

/// Why no continuation of a run passes its task.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct DeadEnd {
    /// The run's last step. At an earlier step, the student may still be able to win by acting differently.
    pub step: u64,
    /// The reason, as a clause.
    pub reason: String,
}

/// Returns a problem of the run that no later action can undo.
pub(super) fn broken_rule(grade: &Grade) -> Option<String> {
    let is_final = |problem: &&Problem| {
        matches!(problem, Problem::TooManyFaults { .. } | Problem::ForbiddenAction { .. } | Problem::TooLong)
    };
    grade.problems.iter().find(is_final).map(Problem::to_string)
}

/// Returns why a replay that has not reached the goal never will. `may_act` is the result of [`may_act`].
pub(super) fn reason(task: &Task, replay: &mut Replay, may_act: bool) -> Option<String> {
    let session = &replay.session;
    if let Some(index) = replay.loss {
        return Some(task.losses[index].reason.clone());
    }
    if replay.holds {
        return None;
    }
    if let Some(obstacle) = replay.goal.obstacle(session) {
        return Some(obstacle.into());
    }
    let is_over = !may_act && session.next_at().is_none() && !may_hold_later(replay);
    is_over.then(|| "nothing more happens in this run, and no action is left".into())
}

/// Returns whether a student who has used `faults` has an action left, now or after further events.
pub(super) fn may_act(task: &Task, session: &Session, faults: u32) -> bool {
    let frame = session.frame(&Lens::BARE);
    let has_budget = task.faults_max.is_none_or(|allowed| faults < allowed);
    let may_have_messages = !frame.flights.is_empty() || frame.next_at.is_some();
    let has_node = |status: Status| frame.nodes.iter().any(|node| node.status == status);
    ActionKind::words(session.meta()).any(|(_, kind)| {
        task.allows_kind(kind)
            && match kind {
                ActionKind::Crash | ActionKind::Cut | ActionKind::Fire => has_budget,
                ActionKind::Drop | ActionKind::Copy | ActionKind::Delay => has_budget && may_have_messages,
                ActionKind::Deliver => may_have_messages,
                ActionKind::Pause => has_budget || has_node(Status::Paused),
                ActionKind::Restart => has_node(Status::Crashed),
                ActionKind::Heal => !frame.cuts.is_empty(),
                // Each of these kinds has a command that costs no fault.
                ActionKind::Links
                | ActionKind::Clock
                | ActionKind::Disk
                | ActionKind::Byzantine
                | ActionKind::Choose
                | ActionKind::Operations
                | ActionKind::Operation(_) => true,
            }
    })
}

/// Returns whether the goal may come true while only time passes.
fn may_hold_later(replay: &mut Replay) -> bool {
    let (mut goal, session) = (replay.goal.clone(), &mut replay.session);
    let here = session.present();
    let may_hold = WAITS_US.into_iter().any(|by_us| {
        goal.is_timing(session) || session.command(Command::Wait { by_us }).is_err() || goal.observe(session)
    });
    session.rewind(here);
    may_hold
}
