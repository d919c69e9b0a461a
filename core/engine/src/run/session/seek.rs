//! Seeks to a step, a time, a mark or another branch.

use super::Session;
use super::marks::mark_here;
use crate::base::action::Command;
use crate::base::time::Time;
use crate::run::open::OpenError;
use crate::run::refusal::Refusal;
use crate::view::{Mark, MarkSet};

/// A replay of more steps than this records only its last step, which is displayed at once. Other records are rebuilt on demand.
const RECORDED_REPLAY_MAX: u64 = 512;

impl Session {
    /// Moves towards `step` incrementally, so that the caller can show progress and cancel. Returns the step reached.
    ///
    /// Each call takes at most `steps_max` steps, from the current step or from the last checkpoint before `step`. To open a run
    /// from [`Entry::begin`](crate::entry::Entry::begin), approach its [`Session::length`]. If a call stops short of `step` without using up
    /// `steps_max`, the run has ended and its length equals its head.
    ///
    /// # Errors
    /// A command of the recipe being opened is refused. The run then ends just before that command.
    pub fn approach(&mut self, step: u64, steps_max: u64) -> Result<u64, OpenError> {
        self.restore_checkpoint(step);
        let until = step.min(self.world.step().saturating_add(steps_max));
        if let Err((position, why)) = self.run_on(until) {
            let (position, step) = (position as usize + 1, self.world.step());
            return Err(OpenError::Command { position, step, why: why.to_string() });
        }
        if self.world.step() < until {
            // Nothing is pending, so the recipe ends here.
            self.end_here();
        }
        Ok(self.world.step())
    }

    /// Moves to a step that is not past the head.
    fn go_to(&mut self, step: u64) {
        self.restore_checkpoint(step);
        self.run_on(step).ok();
    }

    /// Restores the last checkpoint before `step`, unless the current step is a closer start. `step` itself is left to be
    /// replayed, so that it gets a record.
    fn restore_checkpoint(&mut self, step: u64) {
        let present = self.world.step();
        let snapshot = self.before(step.saturating_sub(1));
        if step < present || snapshot.step() > present {
            self.world = snapshot.snapshot();
        }
    }

    /// Advances to `step`, without recording the steps of a long replay.
    fn run_on(&mut self, step: u64) -> Result<(), (u32, Refusal)> {
        let known = step.min(self.head());
        if known > self.world.step() + RECORDED_REPLAY_MAX {
            self.world.set_recording(false);
            self.run_to(known - 1).ok();
        }
        self.world.set_recording(true);
        self.run_to(step)
    }

    /// Moves to `step`, running past the head if necessary, and returns the step reached. That is less than `step` only if the
    /// run can go no further.
    pub fn seek(&mut self, step: u64) -> u64 {
        self.approach(step, u64::MAX).unwrap_or_else(|_| self.world.step())
    }

    /// Returns the time of the next step, or `None` if nothing is pending.
    pub fn next_at(&self) -> Option<Time> {
        if self.is_full() {
            return None;
        }
        match self.current_branch().command_after(self.world.step()) {
            Some(_) => Some(self.world.now()),
            None => self.world.next_at(),
        }
    }

    /// Returns the time after the next step. That differs from [`Session::next_at`] only if the step is a wait.
    pub fn next_step_end(&self) -> Option<Time> {
        let Some((_, Command::Wait { by_us })) = self.current_branch().command_after(self.world.step())
        else {
            return self.next_at();
        };
        let end = self.now().after(*by_us);
        Some(self.world.next_at().map_or(end, |next| next.clamp(self.now(), end)))
    }

    /// Takes all steps up to and including the time `until`, but at most `steps_max`. Returns why it stopped.
    pub fn run_until(&mut self, until: Time, steps_max: u64) -> Ran {
        for _ in 0..steps_max {
            match self.next_at() {
                None => return Ran::Idle,
                Some(at) if at > until => return Ran::Reached,
                Some(_) => {}
            }
            if !matches!(self.advance(), Ok(true)) {
                return Ran::Idle;
            }
            if self.is_broken_by(self.world.step()) {
                return Ran::Violated;
            }
        }
        match self.next_at() {
            Some(at) if at <= until => Ran::OutOfSteps,
            Some(_) => Ran::Reached,
            None => Ran::Idle,
        }
    }

    fn is_broken_by(&self, step: u64) -> bool {
        self.current_branch().broken.iter().flatten().any(|broken| broken.step == step)
    }

    /// Moves to the next step with a mark in `kinds`. Past the head, it searches up to `steps_max` steps from the current one.
    /// Returns `None` and does not move if there is no such mark.
    pub fn next_mark(&mut self, kinds: MarkSet, steps_max: u64) -> Option<Mark> {
        let start = self.world.step();
        if let Some(mark) = self.mark_after(kinds, start) {
            self.go_to(mark.step);
            return Some(mark);
        }
        let (head, opening_length) = (self.current_branch().head, self.opening_length);
        self.seek(head);
        let last = start.saturating_add(steps_max);
        while self.world.step() < last && matches!(self.advance(), Ok(true)) {
            let is_new = |mark: &&Mark| mark.step == self.world.step() && kinds.has(mark.kind);
            // A property violation is the last mark of its step, and is never thinned.
            let last = self.current_branch().marks.last().filter(is_new);
            if let Some(mark) = mark_here(&*self.world, kinds).or_else(|| last.cloned()) {
                return Some(mark);
            }
        }
        // No mark was found: discard the steps that the search added.
        self.cut_after(head);
        self.opening_length = opening_length;
        self.go_to(start);
        None
    }

    /// Moves to `step` and discards the results of later steps. Later commands stay in the recipe.
    fn cut_after(&mut self, step: u64) {
        self.go_to(step);
        self.branches[self.branch].cut_after(&*self.world);
        self.store.cut_after(step);
        self.near.cut_after(step);
    }

    /// Moves to `step` and discards everything after it, including commands.
    #[doc(hidden)]
    pub fn rewind(&mut self, step: u64) {
        self.cut_after(step);
        self.end_here();
    }

    /// Switches to a branch, at the current step or the last step that both branches share, whichever is earlier. Returns `false`
    /// if there is no such branch.
    pub fn switch(&mut self, branch: usize) -> bool {
        if branch >= self.branches.len() {
            return false;
        }
        let shared = self.last_shared(self.branch, branch);
        let step = self.world.step().min(shared);
        self.branch = branch;
        self.store.cut_after(shared);
        self.near.cut_after(shared);
        self.world = self.current_branch().before(0).snapshot();
        self.go_to(step);
        true
    }

    /// Returns the last step that two branches share.
    fn last_shared(&self, mut a: usize, mut b: usize) -> u64 {
        let mut shared = self.branches[a].head.min(self.branches[b].head);
        // A parent has a lower index than its children, so move the higher index up to its parent.
        while a != b {
            let later = if a > b { &mut a } else { &mut b };
            shared = shared.min(self.branches[*later].forked_at);
            *later = self.branches[*later].parent.unwrap_or(0);
        }
        shared
    }

    /// Returns the last step at or before a time, up to the head.
    pub fn step_at(&mut self, at: Time) -> u64 {
        if at >= self.head_time() {
            return self.current_branch().head;
        }
        if let Some(step) = self.store.last_step_by(at) {
            return step;
        }
        let mut world = self.before_when(&|world| world.now() > at).snapshot();
        loop {
            let step = world.step();
            if !self.replay_step(&mut *world) || world.now() > at {
                return step;
            }
        }
    }

    /// Returns the simulated time of a step, or of the head for a later step.
    pub fn time_of(&self, step: u64) -> Time {
        if step == self.world.step() {
            return self.world.now();
        }
        if step >= self.current_branch().head {
            return self.head_time();
        }
        match self.store.get(step) {
            Some((record, _)) => record.at,
            None => self.world_at(step, false).now(),
        }
    }

    /// Goes back one step. Returns `false` at step 0.
    pub fn back(&mut self) -> bool {
        let step = self.world.step();
        if step > 0 {
            self.seek(step - 1);
        }
        step > 0
    }

    /// Moves to the latest earlier step with a mark in `kinds`. Returns `None` and does not move if there is none.
    pub fn previous_mark(&mut self, kinds: MarkSet) -> Option<Mark> {
        let mark = self.mark_before(kinds, self.world.step())?;
        self.seek(mark.step);
        Some(mark)
    }
}

/// The reason why [`Session::run_until`] stopped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ran {
    /// The next step lies after the time asked for.
    Reached,
    /// The step limit was reached first.
    OutOfSteps,
    /// Nothing is pending.
    Idle,
    /// A property failed in the step just taken, whether or not its assumptions were met.
    Violated,
}
