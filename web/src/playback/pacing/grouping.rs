//! Grouped summaries: when several nodes do the same one after another, a story pauses only at the last of them.

use super::LookAhead;
use playground_course::stops::{GROUP_STEPS_MAX, StepSummary, is_repeated_by, may_overtake};

/// The turning points that are narrated together.
#[derive(Debug, Default)]
pub(crate) struct SummaryGroup {
    /// The turning points whose sentence is put off, in case another node does the same. The same rule fired in all of them, but
    /// their actions can differ: two replicas may commit different requests.
    waiting: Vec<StepSummary>,
    /// The earlier turning points that the current sentence covers.
    others: Vec<StepSummary>,
}

impl SummaryGroup {
    /// Returns the other nodes that the current sentence covers.
    pub(crate) fn others(&self) -> Vec<String> {
        self.others.iter().map(|other| other.node.clone()).collect()
    }

    /// Returns whether any turning point waits.
    pub(crate) fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Returns whether a step should wait, because another node does the same before the story ends.
    pub(crate) fn waits(
        &mut self,
        summary: &StepSummary,
        step: u64,
        end: Option<u64>,
        look_ahead: &mut LookAhead,
    ) -> bool {
        // While a turning point waits, its effects wait too.
        if !summary.is_turning_point {
            return self.is_waiting();
        }
        let last = end.unwrap_or(u64::MAX).min(step + GROUP_STEPS_MAX);
        let waits = (step + 1..=last)
            .map_while(|next| {
                let next = look_ahead
                    .summary(next)
                    .filter(|next| !next.is_turning_point || may_overtake(summary, next))?;
                Some(next.is_turning_point && is_repeated_by(summary, next))
            })
            .any(|is_repeated_by| is_repeated_by);
        if waits
            && !self.waiting.iter().any(|other| other.node == summary.node && other.action == summary.action)
        {
            self.waiting.push(summary.clone());
        }
        waits
    }

    /// Records that the step `summary` is being narrated. Deferred steps in which other nodes did the same thing are merged into its sentence.
    pub(crate) fn narrate(&mut self, summary: &StepSummary) {
        self.others.clear();
        for other in std::mem::take(&mut self.waiting) {
            if other.action == summary.action {
                self.others.extend((other.node != summary.node).then_some(other));
            } else if other.rule == summary.rule {
                self.waiting.push(other);
            }
        }
    }

    /// Undoes [`SummaryGroup::narrate`] for a sentence that was planned but not reached.
    pub(crate) fn wait_again(&mut self) {
        self.waiting.append(&mut self.others);
    }
}
