//! The object-safe boundary between the engine and any front end.

use super::meta::Meta;
use super::open::OpenError;
use super::recipe::Recipe;
use super::refusal::Refusal;
use super::timeline::Timeline;
use super::vocabulary::Vocabulary;
use crate::base::action::Command;
use crate::base::id::{MessageId, NodeId};
use crate::base::link::{Latency, LinkProfile};
use crate::base::time::Time;
use crate::history::History;
use crate::view::figure::Figure;
use crate::view::{
    Annotations, AnomalyKind, AnomalySpec, Findings, Frame, GoalView, Lens, Mark, MarkSet, Measures,
    MessageView, NodeFrame, OperationView, RunExcerpt, SpaceTime, StepView,
};
use std::ops::Range;

/// A run of any protocol, which can be inspected and controlled. `registry::open` creates one.
///
/// A session has a current step and one or more branches. Each branch has a recipe and a *head*, the furthest step that it has
/// been run to. Equal recipes give equal results.
pub trait Session {
    /// Returns the protocol's description.
    fn meta(&self) -> &'static Meta;

    /// Returns the recipe of the current branch up to its head, which reproduces the run. While the run is still being opened,
    /// returns the whole recipe that it is opened from.
    fn recipe(&self) -> Recipe;

    /// Returns the length of that recipe, in steps. It exceeds the head while the run is still being opened.
    fn length(&self) -> u64;

    /// Returns the recipe up to the current step, for example as the starting point of the model checker.
    fn recipe_here(&self) -> Recipe;

    /// Returns the current step.
    fn present(&self) -> u64;

    /// Returns the simulated time of the current step.
    fn now(&self) -> Time;

    /// Returns the time of the next step, or `None` if nothing is pending.
    fn next_at(&self) -> Option<Time>;

    /// Returns the goals, which must be reached once faults have ended, and whether each is met at the current step.
    fn goals(&self) -> Vec<GoalView>;

    /// Returns the frame of the current step.
    fn frame(&self, lens: &Lens) -> Frame;

    /// Takes one step. Returns `false` if nothing is pending.
    fn step(&mut self) -> bool;

    /// Goes back one step. Returns `false` at step 0.
    fn back(&mut self) -> bool;

    /// Moves to `step`, running past the head if necessary, and returns the step reached. That is less than `step` only if the
    /// run can go no further.
    fn seek(&mut self, step: u64) -> u64;

    /// Moves towards `step` incrementally, so that the caller can show progress and cancel. Returns the step reached.
    ///
    /// Each call takes at most `steps_max` steps, from the current step or from the last checkpoint before `step`. To open a run
    /// from [`Entry::begin`](crate::entry::Entry::begin), approach its [`Session::length`]. If a call stops short of `step` without using up
    /// `steps_max`, the run has ended and its length equals its head.
    ///
    /// # Errors
    /// A command of the recipe being opened is refused. The run then ends just before that command.
    fn approach(&mut self, step: u64, steps_max: u64) -> Result<u64, OpenError>;

    /// Stops opening the run and truncates its recipe at the head. [`Session::command`] does this too.
    fn end_here(&mut self);

    /// Takes all steps up to and including the time `until`, but at most `steps_max`. Returns why it stopped.
    fn run_until(&mut self, until: Time, steps_max: u64) -> Ran;

    /// Moves to the next step with a mark in `kinds`. Past the head, it searches up to `steps_max` steps from the current one.
    /// Returns `None` and does not move if there is no such mark.
    fn next_mark(&mut self, kinds: MarkSet, steps_max: u64) -> Option<Mark>;

    /// Moves to the latest earlier step with a mark in `kinds`. Returns `None` and does not move if there is none.
    fn previous_mark(&mut self, kinds: MarkSet) -> Option<Mark>;

    /// Applies a user command as the next step. Before the head, this forks a new branch and keeps the old one.
    ///
    /// # Errors
    /// The command is refused, and the world is unchanged.
    fn command(&mut self, command: Command) -> Result<(), Refusal>;

    /// Checks whether a command is valid at the current step, without applying it.
    ///
    /// # Errors
    /// Returns the reason why the command would be refused.
    fn check(&self, command: &Command) -> Result<(), Refusal>;

    /// Returns the marks (notable events) of the current branch up to its head, in step order. Beyond
    /// [`crate::timeline::MARKS_MAX`] marks, the most common kinds are thinned evenly.
    fn marks(&self) -> &[Mark];

    /// Returns steps for the event list. `range` is clamped to `1..=head` and to 2,000 steps.
    fn steps(&mut self, range: Range<u64>) -> Vec<StepView>;

    /// Returns the space-time diagram of the current branch between two times, with at most `messages_max` messages.
    fn space_time(&mut self, from: Time, to: Time, messages_max: usize) -> SpaceTime {
        self.timeline_mut().space_time_between(from, to, messages_max)
    }

    /// Returns the details of a message, in flight or not. Returns `None` if it has not been sent by the current step.
    fn message(&mut self, id: MessageId) -> Option<MessageView>;

    /// Returns the client operations invoked up to the current step, but only the first [`crate::timeline::MARKS_MAX`]. Measures
    /// and the history cover all of them.
    fn operations(&self) -> Vec<OperationView>;

    /// Returns the simulated time of a step, or of the head for a later step.
    fn time_of(&mut self, step: u64) -> Time;

    /// Returns the last step at or before a time, up to the head.
    fn step_at(&mut self, at: Time) -> u64;

    /// Returns all branches. The first is the one that was opened.
    fn branches(&self) -> Vec<BranchView>;

    /// Returns the index of the current branch.
    fn branch(&self) -> usize;

    /// Switches to a branch, at the current step or the last step that both branches share, whichever is earlier. Returns `false`
    /// if there is no such branch.
    fn switch(&mut self, branch: usize) -> bool;

    /// Returns a hash of the whole state at the current step. Equal recipes give equal fingerprints on every machine.
    fn fingerprint(&self) -> u64;

    /// Returns the run's memory use.
    fn stats(&self) -> Stats;

    /// Returns the underlying timeline.
    fn timeline(&self) -> &Timeline;

    /// Returns the underlying timeline, mutably.
    fn timeline_mut(&mut self) -> &mut Timeline;
}

/// Methods that every session has through its [`Timeline`].
impl dyn Session + '_ {
    /// Returns the system's own pictures at the current step, the main one first. Empty if the topology is its only picture.
    pub fn figures(&mut self) -> Vec<Figure> {
        self.timeline_mut().figures()
    }

    /// Returns the current step's figures, and the labels for the cluster diagram and the protocol's phases. `frame` must be the current frame.
    pub fn illustrate(&mut self, frame: &Frame) -> (Vec<Figure>, Annotations) {
        self.timeline_mut().illustrate(frame)
    }

    /// Returns the title of `step`, with its message named as in the pictures: `c1 receives “has data” from s1`.
    /// Returns `None` unless the step delivers, loses, delays or duplicates a message.
    #[doc(hidden)]
    pub fn labelled_title(&mut self, step: u64) -> Option<crate::view::Sentence> {
        self.timeline_mut().labelled_title(step)
    }

    /// Returns the steps of the current branch after `since`, up to `until` or the head, for a full space-time diagram.
    pub fn excerpt(&mut self, since: u64, until: u64) -> RunExcerpt {
        self.timeline_mut().excerpt(since, until, false)
    }

    /// Like [`Self::excerpt`], but also has the phases of a program, which cost a call of `show.phases` for each new state.
    #[doc(hidden)]
    pub fn diagram_excerpt(&mut self, since: u64, until: u64) -> RunExcerpt {
        self.timeline_mut().excerpt(since, until, true)
    }

    /// Returns the name of a node, or its formatted id if there is no such node.
    pub fn name(&self, id: NodeId) -> String {
        let roster = &self.timeline().names.roster;
        roster.get(id.index()).map_or_else(|| id.to_string(), |member| member.name.clone())
    }

    /// Returns the verdict on each property and the anomalies, up to the current step.
    pub fn findings(&self) -> Findings {
        self.timeline().findings()
    }

    /// Returns the measures of the run up to the current step.
    pub fn measures(&self) -> Measures {
        self.timeline().all_measures()
    }

    /// Returns the run's metrics up to the current step. Small values keep their significant digits rather than only three decimal places.
    pub fn readings(&self) -> Vec<super::measure::Reading> {
        self.timeline().readings(self.meta().measures)
    }

    /// Returns the built-in kinds of anomaly that this protocol detects. `anomaly_specs` includes custom anomalies.
    pub fn anomaly_kinds(&self) -> Vec<AnomalyKind> {
        self.anomaly_specs().into_iter().filter(|spec| !spec.is_custom()).map(AnomalySpec::kind).collect()
    }

    /// Returns the anomalies that this protocol detects with the run's parameters.
    pub fn anomaly_specs(&self) -> Vec<AnomalySpec> {
        self.timeline().any_world().anomalies().into_iter().map(|(spec, _)| spec).collect()
    }

    /// Returns the values and situations that conditions can name.
    pub fn vocabulary(&self) -> Vocabulary {
        self.timeline().any_world().vocabulary()
    }

    /// Returns one node's part of the [`Frame`], or `None` if there is no such node.
    pub fn node(&self, id: NodeId, lens: &Lens) -> Option<NodeFrame> {
        let world = self.timeline().any_world();
        (id.index() < world.roster().len())
            .then(|| self.timeline().names.with_story_names(world.node_frame(id, lens)))
    }

    /// Translates an operation that was given under other parameters into this run's equivalent: its index and arguments. Returns
    /// `None` if there is no equivalent.
    pub fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        self.timeline().any_world().translate(operation, args)
    }

    /// Returns the current profile of the link from one node to another.
    pub fn link(&self, from: NodeId, to: NodeId) -> &LinkProfile {
        self.timeline().any_world().kernel().link(from, to)
    }

    /// Returns the current latency, or `None` if it differs between links.
    pub fn latency(&self) -> Option<&Latency> {
        self.timeline().any_world().kernel().latency()
    }

    /// Returns a warning if a parameter's value is unwise, given the other parameters and the network.
    pub fn advice(&self, param: &str) -> Option<&'static str> {
        let setting = self.timeline().setting();
        let found = self.meta().advice.iter().find(|own| own.param == param && (own.is_so)(&setting));
        found.map(|own| own.text)
    }

    /// Returns the client history up to the current step, for checking or export. It contains only operations on objects, each
    /// with its [`OperationView::id`] as source.
    pub fn history(&self) -> History {
        self.timeline().history_until_now()
    }

    /// Predicts the immediate effect of an operation by applying it to a copy of the current state. Any other command, and any
    /// command that would be refused, gives [`Forecast::Acts`].
    pub fn forecast(&self, command: &Command) -> Forecast {
        self.timeline().forecast(command)
    }
}

/// The predicted immediate effect of an operation: see [`Session::forecast`](trait.Session.html#method.forecast).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Forecast {
    /// The node sends a message, or the operation succeeds.
    Acts,
    /// The operation has to wait. Holds the sentence of the rule that applies, without a full stop.
    Waits(String),
    /// The operation fails. Holds the sentence of the rule that applies.
    Fails(String),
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

/// A branch of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BranchView {
    /// Index of the branch that it was forked from; `None` for the first.
    pub parent: Option<usize>,
    /// The last step the branch shares with its parent.
    pub forked_at: u64,
    /// The furthest step the branch was run to.
    pub head: u64,
    /// A description of the command that forked it: `crash n2`.
    pub title: String,
}

/// The memory use of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Stats {
    /// The number of checkpoints of the current branch.
    pub checkpoints: usize,
    /// Steps between two checkpoints.
    pub checkpoint_every: u64,
    /// Approximate size of the checkpoints, in bytes.
    pub checkpoint_bytes: usize,
    /// The number of steps whose records are cached.
    pub traced_steps: usize,
    /// Approximate size of those records, in bytes.
    pub trace_bytes: usize,
    /// The number of steps replayed so far, to seek or to rebuild records.
    pub replayed_steps: u64,
}
