//! The anomaly of leader election: two leaders.

use super::meta::LeaderElection;
use super::properties::several_leaders;
use playground_engine::prelude::*;

pub(super) const ANOMALIES: &[Anomaly<LeaderElection>] = &[Anomaly {
    kind: AnomalyKind::TwoLeaders,
    note: "An election gives one leader only under assumptions about clocks, disks or message delays. Work that must never be \
           done twice also needs fencing tokens.",
    detect: |step| several_leaders(step.protocol, step.nodes),
    ..Anomaly::DEFAULT
}];
