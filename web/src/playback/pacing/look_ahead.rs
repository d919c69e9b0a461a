//! The look-ahead, which summarises coming steps.

use playground_course::stops::{StepSummary, is_routine};
use playground_engine::session::Session;
use playground_engine::view::{StepKind, StepView};

/// The number of turning points at the end of a story that are its finale.
const FINAL_TURNING_POINTS: usize = 2;
/// The number of steps that are summarised at a time.
const CHUNK: u64 = 64;

/// A second session of the same run that plays ahead of the displayed one, to summarise upcoming steps.
pub(crate) struct LookAhead {
    session: Session,
    first: u64,
    seen: Vec<StepSummary>,
}

impl LookAhead {
    /// Wraps a session of the run's recipe.
    pub(crate) fn new(session: Session) -> Self {
        Self { session, first: 0, seen: Vec::new() }
    }

    /// Returns the session, so that it can be moved to the run's step.
    pub(crate) fn session(&mut self) -> &mut Session {
        &mut self.session
    }

    /// Returns whether a step is one of the last turning points of a story, which say how it ends.
    pub(crate) fn is_finale(&mut self, summary: &StepSummary, step: u64, end: Option<u64>) -> bool {
        let Some(end) = end.filter(|end| summary.is_turning_point && *end <= step + CHUNK) else {
            return false;
        };
        (step + 1..=end)
            .filter(|later| self.summary(*later).is_some_and(|later| later.is_turning_point))
            .count()
            < FINAL_TURNING_POINTS
    }

    /// Returns the summary of a step; `None` if the run never gets there.
    pub(crate) fn summary(&mut self, step: u64) -> Option<&StepSummary> {
        if step < self.first || step >= self.first + self.seen.len() as u64 {
            self.session.seek(self.session.present().max(step + CHUNK - 1));
            let steps = self.session.steps(step..step + CHUNK);
            let is_sent = |step: &&StepView| matches!(step.kind, StepKind::Delivered | StepKind::Dropped);
            let sent = |step: &StepView| Some(step).filter(is_sent).and_then(|step| step.cause);
            let was_routine = |session: &mut Session, cause: u64| {
                session.steps(cause..cause + 1).first().is_some_and(is_routine)
            };
            self.first = step;
            self.seen = steps
                .iter()
                .map(|step| {
                    let sent_us = sent(step).map(|cause| self.session.time_of(cause).us() as f64);
                    let mut summary = StepSummary::of(step, sent_us);
                    // The loss of a routine message is routine.
                    summary.is_background |= step.kind == StepKind::Dropped
                        && sent(step).is_some_and(|cause| was_routine(&mut self.session, cause));
                    summary
                })
                .collect();
        }
        self.seen.get((step - self.first) as usize)
    }
}
