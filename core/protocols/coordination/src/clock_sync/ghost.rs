//! What the properties remember of the clocks.

use super::ClockSync;
use super::state::StepEffects;
use playground_engine::prelude::*;
use playground_engine::toolkit::shown::Shown;

/// How the clocks have moved.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost {
    /// The error of each clock after the last step, in microseconds.
    errors: Vec<i64>,
    /// For each node: how much its own clock and those it reads drifted, were slewed or were made to jump since its round began.
    /// Microseconds.
    moved_us: Vec<u64>,
    /// Observations that need true time. The model checker has no time, and does not use them.
    timed: Shown<Timed>,
}

#[derive(Debug, Clone, Default)]
struct Timed {
    /// True time of the last observation.
    at: Time,
    /// The state of each node at the last observation.
    seen: Vec<Snapshot>,
    /// Whether the last actor ended a round in that very step.
    ends_round: bool,
    /// A clock that went back while it was slewed, and by how many microseconds.
    went_back: Option<(NodeId, u64)>,
}

#[derive(Debug, Clone, Copy, Default)]
struct Snapshot {
    is_slewed: bool,
    is_asking: bool,
    /// T1 of the node's last requests.
    asked_at: Option<LocalTime>,
}

/// Returns the error of what a clock shows, in microseconds. A clock that was set back before time 0 shows 0.
pub(super) fn error_us(nodes: &Nodes<ClockSync>, id: NodeId) -> i64 {
    let least_us = nodes.now().map_or(i64::MIN, |now| -now.us().cast_signed());
    nodes.clock_error_us(id).max(least_us)
}

impl Ghost {
    pub(super) fn observe(&mut self, protocol: &ClockSync, nodes: &Nodes<ClockSync>, actor: NodeId) {
        let state = nodes.state(actor);
        let effects = state.map_or(StepEffects::default(), |state| state.effects);
        let Shown(timed) = &mut self.timed;
        self.errors.resize(nodes.len(), 0);
        self.moved_us.resize(nodes.len(), 0);
        timed.seen.resize(nodes.len(), Snapshot::default());
        timed.went_back = None;
        let elapsed_us =
            nodes.now().map(|now| now.since(std::mem::replace(&mut timed.at, now)).cast_signed());
        for (id, _) in nodes.iter() {
            let error_us = error_us(nodes, id);
            let before_us = error_us - if id == actor { effects.moved_us } else { 0 };
            let gained_us = before_us - std::mem::replace(&mut self.errors[id.index()], error_us);
            let is_slewed = nodes.slew_left_us(id) != 0;
            let was_slewed = std::mem::replace(&mut timed.seen[id.index()].is_slewed, is_slewed);
            // Drift and slew are each rounded to a microsecond.
            let back_us =
                elapsed_us.map(|elapsed_us| -(elapsed_us + gained_us)).filter(|back_us| *back_us > 1);
            if let Some(back_us) = back_us.filter(|_| was_slewed && is_slewed) {
                timed.went_back = Some((id, back_us.unsigned_abs()));
            }
            if gained_us == 0 {
                continue;
            }
            for (reader, _) in nodes.iter() {
                if reader == id || protocol.peers(reader).any(|peer| peer == id) {
                    self.moved_us[reader.index()] += gained_us.unsigned_abs();
                }
            }
        }
        // Effects outlast their step if the next one runs no handler, as a command to a disk does.
        let seen = &mut timed.seen[actor.index()];
        let asked_at = state.filter(|state| state.asked > 0).map(|state| state.asked_at);
        timed.ends_round = effects.ends && seen.is_asking;
        // While T1 stays the same, replies to earlier requests are accepted too, so the clock movement since those requests still counts.
        if effects.begins && (asked_at != seen.asked_at || nodes.now().is_none()) {
            self.moved_us[actor.index()] = 0;
        }
        (seen.is_asking, seen.asked_at) = (asked_at.is_some(), asked_at.or(seen.asked_at));
    }

    /// Returns how much a node's clock and those it reads have moved during its round, in microseconds.
    pub(super) fn moved_us(&self, id: NodeId) -> u64 {
        self.moved_us[id.index()]
    }

    /// Whether the actor ended a round in the step just observed. Not for explorations.
    pub(super) const fn ends_round(&self) -> bool {
        self.timed.0.ends_round
    }

    /// Whether a clock was being slewed at the last observation.
    pub(super) fn is_slewed(&self, id: NodeId) -> bool {
        self.timed.0.seen.get(id.index()).is_some_and(|seen| seen.is_slewed)
    }

    /// Returns a clock that went back between the last two observations while it was slewed, and by how many microseconds.
    pub(super) const fn went_back(&self) -> Option<(NodeId, u64)> {
        self.timed.0.went_back
    }
}
