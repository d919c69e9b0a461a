//! Replays a part of a lesson's run for its slides.

use super::{BlockStart, LessonRun};
use crate::lesson::slide::Span;
use crate::lesson::{RUN_STEPS_MAX, truncated};
use crate::slides::{TurningPoint, turning_points};

impl LessonRun {
    /// Returns the step of `span` at which the line `until` stops; `None` if that line is empty.
    /// Checks that the system has a figure with the index `figure`.
    pub(in crate::lesson) fn check_slide(
        &self,
        span: Span<'_>,
        until: &str,
        figure: Option<usize>,
    ) -> Result<Option<u64>, String> {
        // A system without figures shows its chart or its topology as the first figure.
        let figure = figure.filter(|index| *index > 0);
        if until.is_empty() && figure.is_none() {
            return Ok(None);
        }
        let Self { mut session, mut aliases, .. } = self.replay(span)?;
        let count = session.figures().len();
        if let Some(index) = figure.filter(|index| *index >= count) {
            return Err(format!("there is no figure {}: this system has {count}", index + 1));
        }
        if until.is_empty() {
            return Ok(None);
        }
        let ignored = |why: String| format!("this slide shows the end of its block: {why}");
        aliases.play(&mut session, until, RUN_STEPS_MAX).map_err(|error| ignored(error.text))?;
        let (step, end) = (session.present(), span.run.length);
        if step > end {
            return Err(ignored(format!("it would stop at step {step}, but the block ends at step {end}")));
        }
        if session.recipe_here() != truncated(span.run, step) {
            return Err(ignored("no step is at that time. Write “until at most” before the time".into()));
        }
        Ok(Some(step))
    }

    /// Returns the steps of `span` at which a page without stated slides stops.
    pub(in crate::lesson) fn turning_points(&self, span: Span<'_>) -> Vec<TurningPoint> {
        let points = |mut own: Self| turning_points(&mut own.session, span.start, span.run.length);
        self.replay(span).map(points).unwrap_or_default()
    }

    fn replay(&self, span: Span<'_>) -> Result<Self, String> {
        BlockStart { run: span.run.clone(), step: span.start, aliases: self.aliases.clone() }
            .open(self.catalogue)
    }
}
