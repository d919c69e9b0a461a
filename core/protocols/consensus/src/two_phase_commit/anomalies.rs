//! The anomalies of atomic commit: a blocked participant, and a committed transaction that a manager does not keep.

use super::{Manager, Standing, Timer, TwoPhaseCommit};
use playground_engine::prelude::*;
use playground_engine::toolkit::synchrony::fired_timer;

pub(super) const ANOMALIES: &[Anomaly<TwoPhaseCommit>] = &[
    Anomaly {
        kind: AnomalyKind::BlockedParticipant,
        note: "A participant that voted yes must not decide on its own: it is blocked until it reaches a node that knows \
               the outcome.",
        detect: blocked,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "A commit is durable only if every participant voted yes, the votes and the decision reach disks that keep them, and \
         no participant aborts on a timeout.",
        detect: |step| step.ghost.lost_commit(step.protocol, step.nodes),
        ..Anomaly::DEFAULT
    },
];

/// A manager that asks its peers is blocked only once they have had time to answer.
fn blocked(step: &Observation<'_, TwoPhaseCommit>) -> Option<String> {
    let protocol = step.protocol;
    let timeout = if protocol.asks_peers() { Timer::Patience } else { Timer::Doubt };
    let (id, _) = fired_timer(step).filter(|(_, label)| *label == protocol.timer_label(timeout))?;
    let record = step.nodes.playing::<Manager>(id)?.record;
    (record.standing == Standing::Prepared && !protocol.has_third_phase).then(|| {
        format!(
            "{} voted yes on transaction {} and can neither commit nor abort",
            step.say(id),
            record.transaction
        )
    })
}
