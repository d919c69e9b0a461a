//! A protocol's figures at the current step. The steps that they need are replayed on a second world, and cached.

use super::Timeline;
use crate::run::any_world::{AnyWorld, FigureRecorder};
use crate::view::figure::Figure;

/// Consecutive recorded steps of one branch.
pub(super) struct Recording {
    branch: usize,
    /// The steps after this one are recorded.
    since: u64,
    /// The world after the last recorded step.
    world: Box<dyn AnyWorld>,
    recorder: Box<dyn FigureRecorder>,
}

impl Timeline {
    /// Returns the protocol's figures at the current step.
    pub(crate) fn figures(&mut self) -> Vec<Figure> {
        let (step, window) = (self.world.step(), self.world.figure_steps());
        if window == 0 {
            return self.world.figure_recorder().figures(&*self.world, step);
        }
        let since = step.saturating_sub(window);
        let is_usable = |cached: &Recording| {
            cached.branch == self.branch && (cached.since..=cached.world.step()).contains(&since)
        };
        // Starting a little earlier lets the next steps back use the same recording.
        let mut recording = self
            .recording
            .take()
            .filter(is_usable)
            .unwrap_or_else(|| self.start_recording(since.saturating_sub(window / 4)));
        while recording.world.step() < step {
            let command =
                self.current_branch().command_after(recording.world.step()).map(|(_, command)| command);
            if !self.replay_step(&mut *recording.world) {
                break;
            }
            recording.recorder.record(&*recording.world, command);
        }
        if since - recording.since > 2 * window {
            recording.since = since - window;
            recording.recorder.forget_until(recording.since);
        }
        let figures = recording.recorder.figures(&*self.world, since);
        self.recording = Some(recording);
        figures
    }

    fn start_recording(&self, since: u64) -> Recording {
        let mut world = self.world_at(since, false);
        world.set_recording(true);
        Recording { branch: self.branch, since, recorder: world.figure_recorder(), world }
    }
}
