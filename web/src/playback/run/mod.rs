//! An open run: its session, and the frames that the page shows of it.

mod frames;
mod live;
mod pair;
mod restoration;
mod stops;
mod window;

pub use pair::Pair;
pub use window::{TimeWindow, Zoom};

use super::throttle::RenderThrottle;
use super::{Seek, SharedSession};
use crate::protocols;
use crate::ui::dom;
use live::Live;
use playground_engine::action::Command;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::{LENGTH_MAX, LINK_CHARS_MAX, Recipe};
use playground_engine::scenario::Scenario;
use playground_engine::script::Aliases;
use playground_engine::session::{Graft, Refusal, Session};
use playground_engine::time::Time;
use playground_engine::tour::TourProgress;
use playground_engine::trace::Mark;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Findings, Frame, Lens, SpaceTime};
use restoration::Restoration;
use std::rc::Rc;

/// With more nodes than this, nobody can read them one by one: they are drawn as dots, and time runs by the clock.
pub const LARGE_CLUSTER_NODES: usize = playground_scene::topology::large_cluster::LARGE_CLUSTER_NODES;
/// The refusal of a change after which the run's link could not be opened, so that a reload would lose the run.
pub const LINK_FULL: Refusal = Refusal::Full("commands for a link");

/// How long a seek may block the page before it goes on in the background.
const BLOCKING_SEEK_MS: f64 = 100.0;

/// The steps at which a part of a run starts and ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StepRange {
    /// The first step.
    pub start: u64,
    /// The last step.
    pub end: u64,
}

/// An open run.
pub struct Run {
    /// The protocol.
    pub entry: &'static Entry,
    /// The scenario that the run plays, if any.
    pub scenario: Option<&'static Scenario>,
    /// The steps at which playback of the run's scenario starts and ends. A link to the scenario may start and end at other steps.
    pub scenario_steps: Option<StepRange>,
    /// From the step at which the run was opened to its end; `None` if it was opened at its end. Playback pauses at the end.
    pub story: Option<StepRange>,
    /// The step from which messages are counted, unless the user chooses another.
    pub measured_from: u64,
    /// Whether the run is an attempt at a task. Playback then stops at the task's goal, and not at a violation on the way.
    pub has_goal: bool,
    /// If this run was derived from another by toggling a parameter switch, the original recipe and the derived recipe.
    pub switched_from: Option<Box<(Recipe, Recipe)>>,
    /// Whether a tour guides through the run.
    pub has_tour: bool,
    /// The number of that tour's screen, from 1, if it is known.
    pub tour_screen: Option<usize>,
    /// The progress of that tour, which decides what the pictures hide.
    tour_progress: Option<TourProgress>,
    /// What only a live cluster has. A live cluster has no scenario and no story.
    pub live: Option<Live>,
    /// The second side, if the run is a pair.
    pub pair: Option<Pair>,
    /// For a live cluster or a pair, the time for which the next frame is built; `None` for the time of its step.
    time: Option<Time>,
    /// Whether saved branches could not be restored, and the user has not been told yet.
    pub has_lost_branches: bool,
    /// The recipe of the current branch, as of the last command or pause.
    pub recipe: Rc<Recipe>,
    /// Node aliases defined by the run's source text or by a lesson task. They are not stored in links.
    pub aliases: Rc<Aliases>,
    /// The session. While the run plays, it can be some steps ahead of `frame`.
    pub session: SharedSession,
    /// The frame on the screen.
    pub frame: Rc<Frame>,
    /// The frame one step earlier; `None` at step 0 and while steps are skipped.
    pub previous_frame: Option<Rc<Frame>>,
    /// The verdicts and anomalies at the step of `frame`.
    pub findings: Rc<Findings>,
    /// The marks of the current branch, thinned out for display.
    pub marks: Rc<Vec<Mark>>,
    /// The time window of the space-time diagram.
    pub window: TimeWindow,
    /// The events in that window.
    pub spacetime: Rc<SpaceTime>,
    /// The system's own figures at the step of `frame`.
    pub figures: Rc<Vec<Figure>>,
    /// The seek that goes on in the background, if any.
    pub pending_seek: Option<Seek>,
    /// The error in a command of the link, if the background seek found one. The run ends before that command.
    pub open_error: Option<OpenError>,
    /// The saved branches, while they are replayed as the last part of `pending_seek`.
    restoration: Option<Restoration>,
    /// The number of commands that the first branch had when the run was opened.
    initial_commands: usize,
    /// The length of the branch and its number of marks when `marks` was computed.
    marks_version: (u64, usize),
    throttle: RenderThrottle,
}

impl Run {
    /// Opens a recipe at a step, or at its end. For a long recipe, [`Run::pending_seek`] is still under way.
    ///
    /// # Errors
    /// A parameter or one of the first commands is invalid.
    pub fn open(recipe: &Recipe, step: Option<u64>) -> Result<Self, OpenError> {
        let entry = protocols::entry_of(recipe)?;
        let mut session = entry.begin(recipe)?;
        let mut seek = Seek::opening(recipe.length, step);
        let is_done = seek.advance(&mut session, BLOCKING_SEEK_MS)?;
        let pending = (!is_done).then_some(seek);
        Self::new(entry, find_scenario(entry, recipe), session, pending, recipe.commands.len())
    }

    /// Gives a run that has just been opened its saved `branches`, of which it is branch `current`. If that takes long,
    /// [`Run::pending_seek`] is still under way on return.
    ///
    /// The run keeps its only branch until all are ready, so its link and the saved branches stay valid meanwhile.
    pub fn restore_branches(&mut self, branches: Vec<Graft>, current: usize) {
        self.restoration = Restoration::begin(self.entry, branches, current);
        self.has_lost_branches = self.restoration.is_none();
        if self.restoration.is_some() && self.pending_seek.is_none() {
            self.pending_seek = Some(Seek::opening(self.frame.step, None));
            self.advance_seek(BLOCKING_SEEK_MS);
        }
    }

    /// Opens a scenario at its opening step.
    ///
    /// # Errors
    /// The protocol has no such scenario.
    pub fn scenario(entry: &'static Entry, id: &str) -> Result<Self, OpenError> {
        let opened = entry.scenario(id)?;
        let measured_from = opened.opens_at;
        let session = opened.without_empty_start().session;
        let steps = StepRange { start: session.present(), end: session.length() };
        let scenario = entry.named_runs().find(|scenario| scenario.id == id).zip(Some(steps));
        let commands = session.recipe().commands.len();
        Ok(Self { measured_from, ..Self::new(entry, scenario, session, None, commands)? })
    }

    /// Opens a protocol's first scenario, or an empty run if it has none.
    ///
    /// # Errors
    /// The protocol's defaults are invalid.
    pub fn first(entry: &'static Entry) -> Result<Self, OpenError> {
        match entry.scenarios.first() {
            Some(scenario) => Self::scenario(entry, scenario.id),
            None => Self::open(&Recipe::of(entry.meta), None),
        }
    }

    fn new(
        entry: &'static Entry,
        scenario: Option<(&'static Scenario, StepRange)>,
        session: Session,
        pending_seek: Option<Seek>,
        initial_commands: usize,
    ) -> Result<Self, OpenError> {
        let (scenario, scenario_steps) = scenario.unzip();
        let mut frame = session.frame(&Lens::default());
        frame.annotate_with_defaults();
        let mut run = Self {
            entry,
            scenario,
            scenario_steps,
            story: None,
            measured_from: 0,
            has_goal: false,
            switched_from: None,
            aliases: Rc::default(),
            has_tour: false,
            tour_screen: None,
            tour_progress: None,
            live: None,
            pair: Pair::open(&session)?,
            time: None,
            has_lost_branches: false,
            recipe: Rc::new(session.recipe()),
            frame: Rc::new(frame),
            previous_frame: None,
            findings: Rc::new(session.findings()),
            session: SharedSession::new(session),
            marks: Rc::default(),
            window: TimeWindow::default(),
            spacetime: Rc::default(),
            figures: Rc::default(),
            pending_seek,
            open_error: None,
            restoration: None,
            initial_commands,
            marks_version: (0, 0),
            throttle: RenderThrottle::default(),
        };
        if run.pending_seek.is_none() {
            run.finish_seek(true);
        } else {
            run.illustrate_progress();
        }
        Ok(run)
    }

    /// Goes back to the start of a scenario that has just been opened after its first steps. Does nothing to any other run.
    pub fn include_skipped_steps(&mut self) {
        if let Some(story) = self.story.filter(|story| self.measured_from < story.start) {
            self.story = Some(StepRange { start: self.measured_from, ..story });
            self.seek(self.measured_from);
        }
    }

    /// Returns whether the run has more than [`LARGE_CLUSTER_NODES`] nodes.
    pub fn is_large_cluster(&self) -> bool {
        self.frame.nodes.len() > LARGE_CLUSTER_NODES
    }

    /// Returns whether the recipe or a saved branch is still being played for the first time. The run must not be changed meanwhile.
    pub fn is_loading(&self) -> bool {
        self.pending_seek.as_ref().is_some_and(Seek::is_loading) || self.restoration.is_some()
    }

    /// Returns whether the run is loading, or on its way back to the step at which it opens.
    pub fn is_opening(&self) -> bool {
        self.pending_seek.as_ref().is_some_and(Seek::is_initial)
    }

    /// Returns whether the run stands at the end of its story.
    pub fn is_at_end(&self) -> bool {
        self.steps_to_end() == Some(0)
    }

    /// Returns whether the current branch differs from the branch that was opened.
    pub fn is_forked(&self) -> bool {
        self.session.borrow().branch() != 0
    }

    /// Returns whether the user has branched off the scenario, or has added a command after its end.
    pub fn has_left_scenario(&self) -> bool {
        self.scenario.is_some() && (self.is_forked() || self.recipe.commands.len() > self.initial_commands)
    }

    /// Returns the number of steps to the end of the story; `None` on another branch, or beyond the end.
    pub fn steps_to_end(&self) -> Option<u64> {
        let end = self.story.filter(|_| !self.is_forked())?.end;
        end.checked_sub(self.session.borrow().present())
    }

    /// Returns the number of branches.
    pub fn branch_count(&self) -> usize {
        self.session.borrow().branches().len()
    }

    /// Returns the steps of the user's commands in the current branch, without those of its scenario or parent branch.
    pub fn user_command_steps(&self) -> Vec<u64> {
        let session = self.session.borrow();
        let steps = session.recipe().commands.into_iter().map(|(step, _)| step);
        if self.is_forked() {
            let forked_at = session.branches()[session.branch()].forked_at;
            steps.filter(|step| *step >= forked_at).collect()
        } else {
            // A program's run is opened from a link even if it is a scenario, or a test has found it.
            let is_given =
                self.scenario.is_some() || self.is_live() || protocols::is_user_program(self.entry.meta.slug);
            steps.skip(if is_given { self.initial_commands } else { 0 }).collect()
        }
    }

    /// Returns the link of the current branch.
    pub fn link(&self) -> String {
        self.session.borrow().recipe().to_link()
    }

    /// Takes one step. Returns `false` if nothing can happen by itself.
    pub fn step(&mut self) -> bool {
        let has_moved = self.step_second_side() || self.session.borrow_mut().step();
        self.capture_frame();
        self.recipe = Rc::new(self.session.borrow().recipe());
        has_moved
    }

    /// Goes one step back. Returns `false` at step 0.
    pub fn step_back(&mut self) -> bool {
        let step = self.session.borrow().present();
        self.seek(step.saturating_sub(1));
        step > 0
    }

    /// Goes to a step. If that takes long, [`Run::pending_seek`] is still under way on return.
    pub fn seek(&mut self, step: u64) {
        self.set_time(None);
        self.pending_seek = Some(Seek::to(step));
        if !self.advance_seek(BLOCKING_SEEK_MS) {
            self.capture_progress_frame();
        }
    }

    /// Goes to the last step at or before `time`. A live cluster or a pair then shows that time.
    pub fn seek_time(&mut self, time: Time) {
        let step = self.session.borrow_mut().step_at(time);
        self.seek(step);
        self.set_time(Some(time));
        if self.pending_seek.is_none() {
            self.capture_frame();
        }
    }

    /// Sets the time for which the next frame of a live cluster or a pair is built; `None` for the time of its step.
    pub fn set_time(&mut self, time: Option<Time>) {
        self.time = time.filter(|_| self.plays_by_clock());
    }

    /// Returns whether the run is a live cluster or a pair, whose frames are also built between its steps.
    pub fn plays_by_clock(&self) -> bool {
        self.is_live() || self.pair.is_some()
    }

    /// Works on the pending seek for about `budget_ms`, and returns whether it has finished.
    pub fn advance_seek(&mut self, budget_ms: f64) -> bool {
        let Some(seek) = &mut self.pending_seek else { return true };
        let is_initial = seek.is_initial();
        let is_done = seek.advance(&mut self.session.borrow_mut(), budget_ms);
        if matches!(is_done, Ok(false)) || !self.advance_restoration(budget_ms) {
            return false;
        }
        self.open_error = is_done.err();
        self.finish_seek(is_initial);
        true
    }

    /// Replays saved branches for about `budget_ms`, and returns whether none is left. The run then has them, or has lost them.
    fn advance_restoration(&mut self, budget_ms: f64) -> bool {
        let Some(mut restoration) = self.restoration.take() else { return true };
        match restoration.advance(budget_ms, &dom::wall_ms) {
            None => self.has_lost_branches = true,
            Some(false) => self.restoration = Some(restoration),
            Some(true) => {
                let Restoration { mut session, first, .. } = restoration;
                session.seek(self.session.borrow().present());
                if !self.is_live() {
                    (self.scenario, self.scenario_steps) = find_scenario(self.entry, &first).unzip();
                }
                self.initial_commands = first.commands.len();
                self.session = SharedSession::new(session);
            }
        }
        self.restoration.is_none()
    }

    /// Stops the pending seek where it is. A run that was still opening loses the rest of its recipe, and its other branches.
    pub fn cancel_seek(&mut self) {
        self.has_lost_branches |= self.restoration.take().is_some();
        if let Some(seek) = self.pending_seek.take() {
            self.session.borrow_mut().end_here();
            self.finish_seek(seek.is_initial());
        }
    }

    /// Applies a user's command.
    ///
    /// # Errors
    /// The command is not possible, and nothing has changed.
    pub fn command(&mut self, command: Command) -> Result<(), Refusal> {
        let mut longer = self.session.borrow().recipe_here();
        longer.commands.push((longer.length, command.clone()));
        if !fits_link(&longer) {
            return Err(LINK_FULL);
        }
        self.session.borrow_mut().command(command)?;
        self.refresh();
        Ok(())
    }

    /// Switches to another branch.
    pub fn switch_branch(&mut self, branch: usize) {
        self.set_time(None);
        self.session.borrow_mut().switch(branch);
        self.refresh();
    }

    fn finish_seek(&mut self, is_initial: bool) {
        self.pending_seek = None;
        if is_initial {
            self.window = TimeWindow::initial(&mut self.session.borrow_mut());
        }
        self.refresh();
        if is_initial {
            let has_story = self.frame.step < self.frame.head && !self.is_forked() && !self.is_live();
            self.story = has_story.then_some(StepRange { start: self.frame.step, end: self.frame.head });
            self.measured_from = self.story.map_or(0, |story| story.start);
        }
    }
}

/// Returns whether a recipe's link can be opened again, however many steps the run goes on to take.
pub fn fits_link(recipe: &Recipe) -> bool {
    let longest = Recipe { length: LENGTH_MAX, ..recipe.clone() };
    longest.to_link().len() <= LINK_CHARS_MAX
}

/// Returns the scenario that has a recipe's seed, parameters and commands, with its steps.
fn find_scenario(entry: &'static Entry, recipe: &Recipe) -> Option<(&'static Scenario, StepRange)> {
    // A program's scenarios may take any time to play.
    if protocols::is_user_program(entry.meta.slug) {
        return None;
    }
    let has_same_setup = |scenario: &&Scenario| {
        let own = scenario.begins(entry.meta);
        own.has_params_of(recipe) && (own.seed, &own.other_side) == (recipe.seed, &recipe.other_side)
    };
    entry.named_runs().filter(has_same_setup).find_map(|scenario| {
        let played = entry.scenario(scenario.id).ok()?.without_empty_start().session;
        let steps = StepRange { start: played.present(), end: played.length() };
        (played.recipe().commands == recipe.commands).then_some((scenario, steps))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::view::Status;

    /// The title's mark, the story and the ending all follow this one flag.
    #[test]
    fn a_command_at_any_point_of_a_scenario_leaves_it() {
        for entry in playground_core::registry::catalogue() {
            for half in 0..=2 {
                let mut run = Run::first(entry).unwrap();
                let step = run.frame.head * half / 2;
                run.session.borrow_mut().seek(step);
                run.refresh();
                let place = format!("{}@{step}", entry.meta.slug);
                assert!(!run.has_left_scenario(), "{place}");
                let node = run.frame.nodes.iter().find(|node| node.status == Status::Up).unwrap().id;
                run.command(Command::Pause(node)).unwrap();
                assert!(run.has_left_scenario(), "{place}");
            }
        }
    }
}
