//! Thoughts that belong together. When several nodes do the same one after another, a story does not stop at each of them.

use super::{LookAhead, StepSummary};

/// The same turning point at several nodes one after another is told once: at the last of them, for all.
#[derive(Debug, Default)]
pub(crate) struct SummaryGroup {
    /// Turning points that were not told yet. They are of one rule, but not always of one action: replicas settle two requests at once.
    waiting: Vec<StepSummary>,
    /// Those of whom the sentence now told speaks, too.
    others: Vec<StepSummary>,
}

/// So many steps at most lie between two of them.
pub(crate) const GROUP_STEPS_MAX: u64 = 48;
/// And so many simulated microseconds: what comes later is another event.
const CHORUS_US: f64 = 100_000.0;

/// Whether another node does the same soon after.
pub(crate) fn is_echo(first: &StepSummary, later: &StepSummary) -> bool {
    later.deed == first.deed && later.who != first.who && later.at_us < first.at_us + CHORUS_US
}

/// Whether a later turning point may be told while the first waits. One that names another node may follow from the first: who passes
/// on news has heard it before.
pub(crate) fn may_pass(first: &StepSummary, later: &StepSummary) -> bool {
    later.about == first.about && (later.deed == first.deed || !later.names_another)
}

impl SummaryGroup {
    /// Nodes that did the same before the thought now told, and were not told of.
    pub(crate) fn others(&self) -> Vec<String> {
        self.others.iter().map(|other| other.who.clone()).collect()
    }

    /// Whether some nodes wait to be told of.
    pub(crate) fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Whether a thought waits for the next node to do the same, before the story ends.
    pub(crate) fn waits(
        &mut self,
        thought: &StepSummary,
        step: u64,
        end: Option<u64>,
        scout: &mut LookAhead,
    ) -> bool {
        // While a turning point waits, so does what follows from it: it would be told before its cause.
        if !thought.is_turn {
            return self.is_waiting();
        }
        let last = end.unwrap_or(u64::MAX).min(step + GROUP_STEPS_MAX);
        let waits = (step + 1..=last)
            .map_while(|next| {
                let next = scout.look(next).filter(|next| !next.is_turn || may_pass(thought, next))?;
                Some(next.is_turn && is_echo(thought, next))
            })
            .any(|is_echo| is_echo);
        if waits && !self.waiting.iter().any(|own| own.who == thought.who && own.deed == thought.deed) {
            self.waiting.push(thought.clone());
        }
        waits
    }

    /// A thought is told: with those that waited, if it is the same.
    pub(crate) fn tell(&mut self, thought: &StepSummary) {
        self.others.clear();
        for own in std::mem::take(&mut self.waiting) {
            if own.deed == thought.deed {
                self.others.extend((own.who != thought.who).then_some(own));
            } else if own.about == thought.about {
                self.waiting.push(own);
            }
        }
    }

    /// The thought that was to be told next is looked for once more: those that it speaks for wait again.
    pub(crate) fn wait_again(&mut self) {
        self.waiting.append(&mut self.others);
    }
}
