//! One branch of a run: its commands, its head, what was recorded along it, and its checkpoints.

use super::findings::Monitor;
use crate::base::action::Command;
use crate::base::id::NodeId;
use crate::base::operation::{Operation, Outcome};
use crate::base::time::Time;
use crate::kernel::trace::Milestone;
use crate::run::any_world::AnyWorld;
use crate::run::so_far::{Level, SoFar};
use crate::view::{CutLink, ExampleDetails, Mark, MarkKind, Status};
use std::sync::Arc;

/// Maximum number of checkpoints of a branch. Beyond it, every other one is dropped and their spacing doubles.
pub const CHECKPOINTS_MAX: usize = 64;
/// Approximate size of a branch's checkpoints, in bytes, beyond which every other one is dropped.
pub const CHECKPOINT_BYTES_MAX: usize = 64 << 20;
/// Maximum number of marks, of operations and of milestones that a branch stores. Beyond it, the most common kind of mark is
/// thinned over the whole run, and further operations and milestones are not stored. Measures and histories then replay the run.
pub const MARKS_MAX: usize = 100_000;
/// Initial distance between checkpoints, in steps.
const SPACING_MIN: u64 = 64;

pub(super) struct Branch {
    pub(super) parent: Option<usize>,
    pub(super) forked_at: u64,
    pub(super) title: String,
    pub(super) commands: Vec<(u64, Command)>,
    pub(super) head: u64,
    pub(super) head_time: Time,
    /// The marks, in step order.
    pub(super) marks: Vec<Mark>,
    /// The thinning interval of each kind of mark, in steps. Only the first mark in an interval is kept; 1 keeps all.
    mark_every: [u64; MarkKind::ALL.len()],
    pub(super) milestones: Vec<Milestone>,
    /// The latest changes of the protocol's level, in step order.
    levels: Vec<Level>,
    pub(super) operations: Vec<OperationEntry>,
    pub(super) spans: Vec<StatusSpan>,
    /// For each property, the first step that broke it.
    pub(super) broken: Vec<Option<Broken>>,
    pub(super) monitor: Monitor,
    checkpoints: Vec<Checkpoint>,
    spacing: u64,
}

/// A snapshot of the world from which steps can be replayed.
pub(super) type Checkpoint = Arc<dyn AnyWorld>;

/// Takes a checkpoint of a world, with recording off.
pub(super) fn checkpoint_of(world: &dyn AnyWorld) -> Checkpoint {
    let mut world = world.snapshot();
    world.set_recording(false);
    Arc::from(world)
}

#[derive(Debug, Clone)]
pub(super) struct Broken {
    pub(super) step: u64,
    pub(super) witness: String,
    pub(super) details: Option<Arc<ExampleDetails>>,
}

#[derive(Debug, Clone)]
pub(super) struct OperationEntry {
    pub(super) node: NodeId,
    pub(super) operation: Operation,
    pub(super) at: Time,
    pub(super) step: u64,
    pub(super) returned: Option<(Time, u64, Outcome)>,
}

/// An interval in which a node was crashed or paused. Each end is a step and its time.
#[derive(Debug, Clone, Copy)]
pub(super) struct StatusSpan {
    pub(super) node: NodeId,
    pub(super) status: Status,
    pub(super) from: (u64, Time),
    pub(super) until: Option<(u64, Time)>,
}

impl Branch {
    pub(super) fn new(world: &dyn AnyWorld, properties: usize) -> Self {
        let mut branch = Self {
            parent: None,
            forked_at: 0,
            title: String::new(),
            commands: vec![],
            head: 0,
            head_time: world.now(),
            marks: vec![],
            mark_every: [1; MarkKind::ALL.len()],
            milestones: vec![],
            levels: vec![Level { value: world.level(), ..Level::default() }],
            operations: vec![],
            spans: vec![],
            broken: vec![None; properties],
            monitor: Monitor::new(world),
            checkpoints: vec![],
            spacing: SPACING_MIN,
        };
        branch.checkpoints.push(checkpoint_of(world));
        branch
    }

    /// Returns a child branch that copies this one up to the step of `world`.
    pub(super) fn fork(&self, parent: usize, world: &dyn AnyWorld, title: String) -> Self {
        let step = world.step();
        let until = |entry: &StatusSpan| entry.until.filter(|(at, _)| *at <= step);
        let returned = |entry: &OperationEntry| entry.returned.clone().filter(|(_, at, _)| *at <= step);
        Self {
            parent: Some(parent),
            forked_at: step,
            title,
            commands: self.commands.iter().filter(|(at, _)| *at < step).cloned().collect(),
            head: step,
            head_time: world.now(),
            marks: self.marks.iter().filter(|mark| mark.step <= step).cloned().collect(),
            mark_every: self.mark_every,
            milestones: self.milestones.iter().filter(|passed| passed.step <= step).copied().collect(),
            levels: self.so_far(world, &[]).levels.to_vec(),
            operations: (self.operations.iter().filter(|entry| entry.step <= step))
                .map(|entry| OperationEntry { returned: returned(entry), ..entry.clone() })
                .collect(),
            spans: (self.spans.iter().filter(|span| span.from.0 <= step))
                .map(|span| StatusSpan { until: until(span), ..*span })
                .collect(),
            broken: self
                .broken
                .iter()
                .map(|broken| broken.clone().filter(|broken| broken.step <= step))
                .collect(),
            monitor: self.monitor.up_to(step),
            checkpoints: self.checkpoints.iter().filter(|kept| kept.step() <= step).cloned().collect(),
            spacing: self.spacing,
        }
    }

    /// Discards the results of the steps after that of `world`. Later commands stay in the recipe.
    pub(super) fn cut_after(&mut self, world: &dyn AnyWorld) {
        let (parent, forked_at, title) = (self.parent, self.forked_at, std::mem::take(&mut self.title));
        let fork = self.fork(0, world, String::new());
        *self = Self { parent, forked_at, title, commands: std::mem::take(&mut self.commands), ..fork };
    }

    /// Returns this branch's past up to the step of `world`. `cuts` are the links that are cut at that step.
    pub(super) fn so_far<'a>(&'a self, world: &'a dyn AnyWorld, cuts: &'a [CutLink]) -> SoFar<'a> {
        let step = world.step();
        SoFar {
            marks: &self.marks[..self.marks.partition_point(|mark| mark.step <= step)],
            now: world.now(),
            sent: world.kernel().sent(),
            milestones: &self.milestones[..self.milestones.partition_point(|passed| passed.step <= step)],
            cuts,
            levels: &self.levels[..self.levels.partition_point(|level| level.step <= step)],
        }
    }

    /// Records the level after a new step, if it has changed. At [`MARKS_MAX`] changes, the older half is dropped.
    pub(super) fn note_level(&mut self, world: &dyn AnyWorld) {
        let value = world.level();
        if self.levels.last().is_none_or(|last| last.value != value) {
            if self.levels.len() >= MARKS_MAX {
                self.levels = self.levels[MARKS_MAX / 2..].to_vec();
            }
            self.levels.push(Level { step: world.step(), at: world.now(), value });
        }
    }

    /// Returns the index and the command that follows `step`, if any.
    pub(super) fn command_after(&self, step: u64) -> Option<(u32, &Command)> {
        let position = self.commands.binary_search_by_key(&step, |(at, _)| *at).ok()?;
        Some((position as u32, &self.commands[position].1))
    }

    /// Appends a mark. Beyond [`MARKS_MAX`], the most common kind is thinned to its first mark in each interval. Thinning covers
    /// the whole run, so that an overview stays representative. Rare kinds, such as elections, stay complete. Dropped marks are
    /// found by replay: see `session/marks.rs`.
    pub(super) fn note_mark(&mut self, mark: Mark) {
        let every = self.mark_every(mark.kind);
        let interval = self.marks.iter().rev().take_while(|last| last.step / every == mark.step / every);
        if every > 1 && interval.into_iter().any(|last| last.kind == mark.kind) {
            return;
        }
        self.marks.push(mark);
        if self.marks.len() > MARKS_MAX {
            while self.marks.len() > MARKS_MAX / 4 * 3 {
                self.thin_marks();
            }
        }
    }

    /// Returns the thinning interval of a kind of mark, in steps.
    pub(super) fn mark_every(&self, kind: MarkKind) -> u64 {
        self.mark_every[kind as usize]
    }

    fn thin_marks(&mut self) {
        let count = |kind: &MarkKind| self.marks.iter().filter(|mark| mark.kind == *kind).count();
        let Some(commonest) = MarkKind::ALL.into_iter().max_by_key(count) else { return };
        let every = self.mark_every(commonest) * 2;
        self.mark_every[commonest as usize] = every;
        let mut last = None;
        self.marks.retain(|mark| {
            mark.kind != commonest || last.replace(mark.step / every) != Some(mark.step / every)
        });
    }

    /// Takes a checkpoint if one is due, and thins the checkpoints to their limits.
    pub(super) fn checkpoint(&mut self, world: &dyn AnyWorld) {
        if world.step().is_multiple_of(self.spacing) {
            self.checkpoints.push(checkpoint_of(world));
            while self.checkpoints.len() > CHECKPOINTS_MAX
                || (self.checkpoints.len() > 2 && self.checkpoint_bytes() > CHECKPOINT_BYTES_MAX)
            {
                self.spacing *= 2;
                let spacing = self.spacing;
                self.checkpoints.retain(|kept| kept.step().is_multiple_of(spacing));
            }
        }
    }

    /// Returns the last checkpoint at or before `step`. Step 0 always has one.
    pub(super) fn before(&self, step: u64) -> &Checkpoint {
        self.before_when(&|world| world.step() > step)
    }

    /// Returns the last checkpoint for which the monotonic predicate `passed` is false.
    pub(super) fn before_when(&self, passed: &dyn Fn(&dyn AnyWorld) -> bool) -> &Checkpoint {
        let after = self.checkpoints.partition_point(|kept| !passed(&**kept));
        &self.checkpoints[after.saturating_sub(1)]
    }

    pub(super) fn checkpoint_count(&self) -> usize {
        self.checkpoints.len()
    }

    /// Returns the approximate size of the checkpoints, in bytes. It is not cached, because each checkpoint counts a fraction of
    /// the memory that it shares with others.
    pub(super) fn checkpoint_bytes(&self) -> usize {
        self.checkpoints.iter().map(|kept| kept.bytes()).sum()
    }

    pub(super) fn spacing(&self) -> u64 {
        self.spacing
    }
}
