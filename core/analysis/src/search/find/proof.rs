//! The bounds of a proof, and how a small proof is extended to more timeouts.

use super::exhaustive::Exhaustive;
use super::{FaultKind, FindQuery, Finder, NoProof};

/// If a proof needed at most this many states, the model checker may run again with its bound on timeouts raised by one.
const SMALL_PROOF_STATES: u64 = 2_000;
/// State limit for each model-checker pass with a raised bound on timeouts.
const DEEPER_STATES_MAX: u64 = 20_000;
/// Maximum amount by which the model checker raises the query's bound on timeouts.
const MORE_TIMERS_MAX: u8 = 4;

impl Finder {
    /// Records the result of a model-checker pass. After a cheap proof, may start another pass that allows one more timeout.
    /// If a later pass yields no proof, the previous proof is kept.
    pub(super) fn end_check(&mut self, proof: Result<(), NoProof>) {
        if proof.is_err() {
            self.proof = Some(self.proved_timers.map_or(proof, |_| Ok(())));
            return;
        }
        let timers = self.proved_timers.map_or(self.query.timers, |timers| timers + 1);
        self.proved_timers = Some(timers);
        let all = self.progress().states;
        let states = self.query.states.saturating_sub(all).min(DEEPER_STATES_MAX);
        let goes_on = self.options.more_timers
            && all - self.earlier_states <= SMALL_PROOF_STATES
            && timers < self.query.timers.saturating_add(MORE_TIMERS_MAX)
            && states > 0;
        if goes_on {
            let query = FindQuery { timers: timers + 1, states, ..self.query.clone() };
            let deeper = Exhaustive::new(
                &self.entry,
                &self.start,
                (&query, &self.options),
                &self.clusters[0].predicate,
            );
            (self.exhaustive, self.earlier_states) =
                (Some(deeper.expect("this start has been checked")), all);
        } else {
            self.proof = Some(proof);
        }
    }

    /// Returns a description, for the user, of the bounds within which [`FindVerdict::Impossible`](super::FindVerdict::Impossible) was proved.
    pub fn proof_bounds(&self) -> String {
        let FindQuery { faults, operations, timers, .. } = self.query;
        let counted =
            |count: u8, one: &str, many: &str| format!("{count} {}", if count == 1 { one } else { many });
        let up_to = |one, many| format!("at most {},", counted(faults, one, many));
        let faults = match [FaultKind::Crash, FaultKind::Copy].map(|kind| self.query.budget_of(kind) > 0) {
            [true, true] => up_to("crash or duplicate", "crashes or duplicates"),
            [true, false] => format!("no duplicates, {}", up_to("crash", "crashes")),
            [false, true] => format!("no crashes, {}", up_to("duplicate", "duplicates")),
            [false, false] => "no crashes or duplicates, at most".into(),
        };
        let network = if self.exhaustive.as_ref().is_some_and(|own| own.keeps_order) {
            "every order and delay of messages that FIFO links allow, without losses"
        } else {
            "every order, delay and loss of messages"
        };
        format!(
            "The model checker tried {network}, with {faults} {} and {}.{} Runs with more \
             timeouts were not checked.",
            counted(operations, "operation", "operations"),
            counted(self.proved_timers.unwrap_or(timers), "timeout", "timeouts"),
            if self.skips_settings { " No operation changed a setting." } else { "" },
        )
    }
}
