//! An incremental seek: goes to a distant step in slices of time, so that the page stays responsive.

use crate::ui::dom;
use playground_engine::entry::OpenError;
use playground_engine::session::Session;

/// The wall time between two reads of the clock that the batch size aims at. One step with signatures can take longer.
const BATCH_MS: f64 = 2.0;
const BATCH_STEPS_MAX: u64 = 1 << 14;

/// A seek that has not finished.
///
/// Opening a run is a seek in two phases: to the end of the recipe, which checks every command, and then back to the step to show.
#[derive(Debug, Clone, PartialEq)]
pub struct Seek {
    /// The step at which the current phase ends.
    phase_end: u64,
    /// During the first phase of opening, the step to show afterwards.
    then_to: Option<u64>,
    /// Whether this seek opens the run, in either phase.
    is_initial: bool,
    /// The step that the last batch reached.
    reached: Option<u64>,
    batch_steps: u64,
}

impl Seek {
    /// Starts a seek to a step.
    pub fn to(step: u64) -> Self {
        Self { phase_end: step, then_to: None, is_initial: false, reached: None, batch_steps: 1 }
    }

    /// Starts the seek that opens a recipe of `length` steps and shows `step`, or else its end.
    pub fn opening(length: u64, step: Option<u64>) -> Self {
        Self { then_to: Some(step.unwrap_or(length)), is_initial: true, ..Self::to(length) }
    }

    /// Returns the step at which the run will stand in the end.
    pub fn target(&self) -> u64 {
        self.then_to.unwrap_or(self.phase_end)
    }

    /// Returns the step at which the current phase ends, for a progress bar.
    pub fn phase_end(&self) -> u64 {
        self.phase_end
    }

    /// Returns whether part of the recipe is still unplayed. Stopping now would drop that part.
    pub fn is_loading(&self) -> bool {
        self.then_to.is_some()
    }

    /// Returns whether this seek opens the run.
    pub fn is_initial(&self) -> bool {
        self.is_initial
    }

    /// Works for about `budget_ms`, and returns whether the seek has finished.
    ///
    /// # Errors
    /// A command of the recipe is not possible. The run then ends before it.
    pub fn advance(&mut self, session: &mut Session, budget_ms: f64) -> Result<bool, OpenError> {
        self.advance_by_clock(session, budget_ms, &dom::wall_ms)
    }

    /// Like [`Seek::advance`], but reads the time from `clock_ms`.
    pub(super) fn advance_by_clock(
        &mut self,
        session: &mut Session,
        budget_ms: f64,
        clock_ms: &dyn Fn() -> f64,
    ) -> Result<bool, OpenError> {
        let start_ms = clock_ms();
        let mut now_ms = start_ms;
        while now_ms - start_ms < budget_ms {
            let reached = session.approach(self.phase_end, self.batch_steps)?;
            let is_idle = self.reached.replace(reached) == Some(reached);
            if reached == self.phase_end || is_idle {
                match self.then_to.take().filter(|step| *step < reached) {
                    Some(step) => *self = Self { is_initial: self.is_initial, ..Self::to(step) },
                    None => return Ok(true),
                }
            }
            let batch_ms = clock_ms() - now_ms;
            now_ms += batch_ms;
            let steps = if batch_ms > BATCH_MS { self.batch_steps / 2 } else { self.batch_steps * 2 };
            self.batch_steps = steps.clamp(1, BATCH_STEPS_MAX);
        }
        Ok(false)
    }
}
