//! A run that is open: stepping, seeking and branching.
//!
//! A session holds the current world and, for each branch, its commands and a bounded number of checkpoints. To seek, it
//! restores the last checkpoint before the target and replays the recipe from there. No step is ever undone.

mod answers;
mod branch;
mod events;
mod excerpt;
mod figures;
mod findings;
mod forecast;
mod fork;
mod frame;
mod gauge;
mod history;
mod internal;
mod labels;
mod last_answer;
mod link_order;
mod liveness;
mod looks;
mod marks;
mod measure;
mod near;
mod operations;
mod reason;
mod record;
mod restore;
mod seek;
mod sentence;
mod space_time;
mod steps;
mod store;

pub use crate::run::refusal::Refusal;
pub use crate::view::{Event, GaugeView, Heard};
pub(crate) use answers::Answers;
pub use branch::{CHECKPOINT_BYTES_MAX, CHECKPOINTS_MAX, MARKS_MAX};
pub use forecast::Forecast;
pub use fork::{BranchView, Stats};
pub use restore::Graft;
pub use seek::Ran;
pub use store::TRACED_STEPS_MAX;

use crate::base::action::{Action, Command};
use crate::base::story_names::StoryNames;
use crate::base::time::Time;
use crate::run::any_world::AnyWorld;
use crate::run::open::OpenError;
use crate::run::recipe::{COMMANDS_MAX, LENGTH_MAX, OtherSide, Recipe};
use crate::spec::param::{ParamSpec, Params};
use crate::view::{ExampleSource, Mark, MarkKind, Status};
use branch::{Branch, Broken, Checkpoint, StatusSpan};
use near::{NEAR_STEPS, Near};
use std::cell::Cell;
use store::Store;

/// A run of any protocol, which can be inspected and controlled. `registry::open` creates one.
///
/// A session has a current step and one or more branches. Each branch has a recipe and a *head*, the furthest step that it has
/// been run to. Equal recipes give equal results.
pub struct Session {
    params: Params,
    /// The rows of the given state.
    given: Vec<String>,
    /// The other side of a pair, which the session only passes on to its recipes.
    other_side: Option<Box<OtherSide>>,
    pub(crate) names: StoryNames,
    seed: u64,
    /// The revision that the run's recipes state, so that an old hand-in is still recognised after it has been opened.
    revision: u32,
    world: Box<dyn AnyWorld>,
    /// The id and description of each property.
    properties: Vec<(&'static str, &'static str)>,
    branches: Vec<Branch>,
    branch: usize,
    /// Length of the recipe that the run is still being opened from; 0 once it is open.
    opening_length: u64,
    near: Near,
    store: Store,
    /// The number of steps replayed.
    replayed: Cell<u64>,
    /// The steps that the figures were last drawn from.
    recording: Option<figures::Recording>,
    /// The last excerpt without the phases of a program, and the last with them.
    excerpts: [Option<excerpt::CachedExcerpt>; 2],
    /// The looks of the messages that were last asked for.
    looks: Option<looks::CachedLooks>,
}

/// Stores step records as a session does, for benchmarks.
#[derive(Default)]
pub(crate) struct Keeper(Store);

impl Keeper {
    pub(crate) fn keep(&mut self, world: &dyn AnyWorld) {
        self.0.push(world.step(), world.log());
    }
}

/// Maximum number of branches of a run.
pub const BRANCHES_MAX: usize = 64;

impl Session {
    /// Creates the session of a recipe, at step 0. `world` is its initial world under `params`.
    pub(crate) fn new(recipe: &Recipe, revision: u32, params: Params, mut world: Box<dyn AnyWorld>) -> Self {
        world.set_recording(true);
        let properties = world.properties();
        let mut branch = Branch::new(&*world, properties.len());
        check_properties(&mut branch, &*world, None);
        let mut session = Self {
            revision,
            params,
            given: recipe.given.clone(),
            other_side: recipe.other_side.clone(),
            names: StoryNames::none(world.shared_roster()),
            seed: recipe.seed,
            world,
            properties,
            branches: vec![branch],
            branch: 0,
            opening_length: recipe.length,
            near: Near::default(),
            store: Store::default(),
            replayed: Cell::default(),
            recording: None,
            excerpts: [None, None],
            looks: None,
        };
        session.branches[0].commands.clone_from(&recipe.commands);
        if recipe.length == 0 {
            session.end_here();
        }
        session
    }

    /// Stops opening the run and truncates its recipe at the head. [`Session::command`] does this too.
    pub fn end_here(&mut self) {
        self.opening_length = 0;
        let head = self.head();
        self.current_branch_mut().commands.retain(|(step, _)| *step < head);
    }

    fn current_branch(&self) -> &Branch {
        &self.branches[self.branch]
    }

    fn current_branch_mut(&mut self) -> &mut Branch {
        &mut self.branches[self.branch]
    }

    /// Advances to `step`, or until nothing is pending. The error holds the index of a refused command.
    fn run_to(&mut self, step: u64) -> Result<(), (u32, Refusal)> {
        while self.world.step() < step {
            if !self.advance()? {
                break;
            }
        }
        Ok(())
    }

    /// Returns whether the run has the maximum length of a link. Later steps could not be shared, or restored after a reload.
    fn is_full(&self) -> bool {
        self.world.step() >= LENGTH_MAX
    }

    /// Takes the next step of the recipe. Returns `Ok(false)` if nothing is pending.
    fn advance(&mut self) -> Result<bool, (u32, Refusal)> {
        if self.is_full() {
            return Ok(false);
        }
        let step = self.world.step();
        let (action, position) = match self.current_branch().command_after(step) {
            Some((position, command)) => (Action::Command(command.clone()), position),
            None => (Action::Next, 0),
        };
        match self.world.apply(&action, position) {
            Ok(()) => {
                self.after_step(&action);
                Ok(true)
            }
            Err(_) if action == Action::Next => Ok(false),
            Err(refusal) => {
                // A replayed command cannot fail, so this one is new: end the run before it.
                self.end_here();
                Err((position, refusal))
            }
        }
    }

    /// Caches the record of the last step. If the step is past the head, also updates the branch and checks the properties.
    fn after_step(&mut self, action: &Action) {
        let step = self.world.step();
        if self.world.kernel().is_recording() {
            self.store.push(step, self.world.log());
        }
        let branch = &mut self.branches[self.branch];
        // Both are powers of two, which saves a division in every step.
        if step & (branch.spacing().min(NEAR_STEPS) - 1) == 0 {
            // A checkpoint may be due.
            self.world.share();
        }
        if branch.spacing() > NEAR_STEPS {
            self.near.checkpoint(&*self.world);
        }
        if step <= branch.head {
            self.replayed.set(self.replayed.get() + 1);
            return;
        }
        self_check!(self.world.kernel().is_recording(), "a new step is always recorded");
        branch.head = step;
        branch.head_time = self.world.now();
        for mark in marks::marks_here(&*self.world) {
            branch.note_mark(mark);
        }
        record::note_milestones(&mut branch.milestones, &*self.world, MARKS_MAX);
        branch.note_level(&*self.world);
        record::note_operations(&mut branch.operations, &*self.world, MARKS_MAX);
        let command = match action {
            Action::Command(command) => Some(command),
            Action::Next => None,
        };
        if let Some(command) = command {
            note_spans(branch, &*self.world, command);
        }
        branch.monitor.observe(&*self.world, command);
        check_properties(branch, &*self.world, command);
        branch.checkpoint(&*self.world);
        if step == self.opening_length {
            self.end_here();
        }
    }

    /// Returns the last checkpoint at or before `step`. Step 0 always has one.
    fn before(&self, step: u64) -> &Checkpoint {
        self.before_when(&|world| world.step() > step)
    }

    /// Returns the last checkpoint for which the monotonic predicate `passed` is false.
    fn before_when(&self, passed: &dyn Fn(&dyn AnyWorld) -> bool) -> &Checkpoint {
        let kept = self.current_branch().before_when(passed);
        self.near.before_when(passed).filter(|near| near.step() > kept.step()).unwrap_or(kept)
    }

    /// Applies a user command as the next step. Before the head, this forks a new branch and keeps the old one.
    ///
    /// # Errors
    /// The command is refused, and the world is unchanged.
    pub fn command(&mut self, command: Command) -> Result<(), Refusal> {
        if self.is_full() {
            return Err(Refusal::Full("steps"));
        }
        self.world.check(&command)?;
        self.end_here();
        let step = self.world.step();
        let forks = step < self.current_branch().head;
        if self.current_branch().commands.len() >= COMMANDS_MAX {
            return Err(Refusal::Full("commands"));
        }
        if forks {
            if self.branches.len() >= BRANCHES_MAX {
                return Err(Refusal::Full("branches"));
            }
            let about = self.world.kernel().about(&command).map(|about| self.named(about).done().plain());
            let (roster, operations) = (self.world.roster(), self.meta().operations);
            let title = sentence::command_title(&command, &about.unwrap_or_default(), roster, operations);
            let fork = self.current_branch().fork(self.branch, &*self.world, self.with_story_names(title));
            self.branch = self.branches.len();
            self.branches.push(fork);
            self.store.cut_after(step);
            self.near.cut_after(step);
        }
        self.current_branch_mut().commands.push((step, command));
        self.advance().map(|_| ()).map_err(|(_, refusal)| refusal)
    }

    /// Returns a separate world, replayed to `step` of this branch. `step` must not be past the head.
    fn world_at(&self, step: u64, recording: bool) -> Box<dyn AnyWorld> {
        let mut world = self.before(step).snapshot();
        while world.step() < step {
            if recording && world.step() + 1 == step {
                world.set_recording(true);
            }
            if !self.replay_step(&mut *world) {
                break;
            }
        }
        world
    }

    /// Applies the next step of this branch's recipe to a separate world. Returns whether there was one.
    fn replay_step(&self, world: &mut dyn AnyWorld) -> bool {
        self.replayed.set(self.replayed.get() + 1);
        match self.current_branch().command_after(world.step()) {
            Some((position, command)) => world.apply(&Action::Command(command.clone()), position).is_ok(),
            None => world.advance(),
        }
    }

    /// Ensures that the records of `first..=last` are cached. Of a longer range, caches the last [`TRACED_STEPS_MAX`] / 2.
    fn record(&mut self, first: u64, last: u64) {
        let last = last.min(self.current_branch().head);
        let first = first.max(1).max(last.saturating_sub(TRACED_STEPS_MAX as u64 / 2 - 1));
        if first > last || self.store.has_all(first, last) {
            return;
        }
        let mut store = Store::default();
        let mut world = self.before(first - 1).snapshot();
        world.set_recording(true);
        while world.step() < last && self.replay_step(&mut *world) {
            store.push(world.step(), world.log());
        }
        self.store = store;
    }
}

fn note_spans(branch: &mut Branch, world: &dyn AnyWorld, command: &Command) {
    let here = (world.step(), world.now());
    let (node, status) = match command {
        Command::Crash(node) => (*node, Some(Status::Crashed)),
        Command::Pause(node) => (*node, Some(Status::Paused)),
        Command::Restart(node) | Command::Resume(node) => (*node, None),
        _ => return,
    };
    for span in branch.spans.iter_mut().filter(|span| span.node == node && span.until.is_none()) {
        span.until = Some(here);
    }
    if let Some(status) = status {
        branch.spans.push(StatusSpan { node, status, from: here, until: None });
    }
}

/// Checks the properties that still hold on this branch.
fn check_properties(branch: &mut Branch, world: &dyn AnyWorld, command: Option<&Command>) {
    let Some(actor) = world.checked_node() else { return };
    let mut newly_broken = 0;
    for (property, broken) in branch.broken.iter_mut().enumerate().filter(|(_, broken)| broken.is_none()) {
        if let Err(witness) = world.check_property(property, actor) {
            let source = ExampleSource::Property(world.properties()[property].0);
            let details = world.example(source, command).map(Into::into);
            *broken = Some(Broken { step: world.step(), witness, details });
            newly_broken += 1;
        }
    }
    for _ in 0..newly_broken {
        let (step, at) = (world.step(), world.now());
        branch.note_mark(Mark {
            step,
            at,
            node: world.actor(),
            kind: MarkKind::Violation,
            number: 0,
            label: None,
        });
    }
}

/// Returns the default parameters with the recipe's overrides applied.
#[doc(hidden)]
pub fn params_of(recipe: &Recipe, specs: &'static [ParamSpec]) -> Result<Params, OpenError> {
    let mut params = Params::defaults(specs);
    for (id, value) in &recipe.params {
        params.set(id, *value).map_err(OpenError::Param)?;
    }
    params.set_node_numbers(&recipe.node_numbers).map_err(OpenError::Param)?;
    Ok(params)
}

impl Session {
    pub(crate) fn any_world(&self) -> &dyn AnyWorld {
        &*self.world
    }

    /// Changes the world directly, and checks the properties as if the actor had just acted.
    #[cfg(feature = "testing")]
    pub(crate) fn mutate(&mut self, change: impl FnOnce(&mut dyn AnyWorld)) {
        change(&mut *self.world);
        check_properties(&mut self.branches[self.branch], &*self.world, None);
    }

    /// Returns the furthest step that this branch has been run to.
    pub(crate) fn head(&self) -> u64 {
        self.current_branch().head
    }

    /// Takes one step. Returns `false` if nothing is pending.
    pub fn step(&mut self) -> bool {
        matches!(self.advance(), Ok(true))
    }

    /// Returns the simulated time of the head.
    fn head_time(&self) -> Time {
        self.current_branch().head_time
    }
}
