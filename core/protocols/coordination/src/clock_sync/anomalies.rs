//! Clocks that are set back.

use super::ClockSync;
use playground_engine::prelude::*;

pub(super) const ANOMALIES: &[Anomaly<ClockSync>] = &[Anomaly {
    kind: AnomalyKind::ClockStepBack,
    note: "A clock that is stepped back shows some times twice, so its timestamps can misorder events. Only slewing avoids that.",
    detect: |step| {
        // A command to a disk runs no handler: the effects are those of an earlier step.
        let node = step.actor.filter(|_| !matches!(step.command, Some(Command::Disk { .. })))?;
        let moved_us = step.nodes.state(node)?.effects.moved_us;
        (moved_us < 0).then(|| step.say((node, " sets its clock back by ", Time(moved_us.unsigned_abs()))))
    },
    ..Anomaly::DEFAULT
}];
