//! The reducer of the open run.
//!
//! A simulation is too large to copy for each action. The reducer therefore changes it in place, through a `Controller`, and its
//! state is a cheap snapshot of what components render.

mod action;
mod controller;
mod guide;
mod loader;
mod prechecked;

pub use action::{GuideAction, LessonAction, LessonSource, PresentAction, RunAction, TourAction};
pub use controller::on_demand::{register_lessons, register_slides};
pub(super) use controller::{Controller, Outputs};
pub use guide::GuideView;
pub use loader::{LessonLoading, LoadEvent};

use crate::navigation::{Downloads, fragment, lesson, location};
use crate::playback::lesson::{LabState, LessonState, Mode};
use crate::playback::presentation::PresentationView;
use crate::playback::speed::Speed;
use crate::playback::tour::TourView;
use crate::playback::{Painter, Pair, Seek, SharedSession, StepRange, TimeWindow};
use playground_course::address;
use playground_course::live::Narration;
use playground_engine::entry::Entry;
use playground_engine::recipe::Recipe;
use playground_engine::scenario::Scenario;
use playground_engine::script::Aliases;
use playground_engine::trace::Mark;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Findings, Frame, SpaceTime};
use playground_program::Program;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Reducible;

/// The title of a live cluster, in the place of a scenario's title.
pub const LIVE_TITLE: &str = "Live cluster";

/// A snapshot of the open run and its playback.
#[derive(Clone)]
pub struct RunState {
    /// Changes whenever another run is opened.
    pub id: u32,
    /// Whether the reader or the host has asked for another run than the one that the page began with.
    pub has_left_first_run: bool,
    /// The protocol.
    pub entry: &'static Entry,
    /// The scenario that the run plays, if any.
    pub scenario: Option<&'static Scenario>,
    /// The steps at which that scenario opens and ends.
    pub scenario_steps: Option<StepRange>,
    /// Whether the user has changed the scenario, whose title, story and ending may then be false.
    pub has_left_scenario: bool,
    /// The recipe of the current branch, as of the last command or pause.
    pub recipe: Rc<Recipe>,
    /// The names that the run's text or task has given to nodes. Links do not carry them.
    pub aliases: Rc<Aliases>,
    /// The session, for queries.
    pub session: SharedSession,
    /// The index of the current branch. Branch 0 is the run as it was opened.
    pub branch: usize,
    /// The frame on the screen.
    pub frame: Rc<Frame>,
    /// The frame one step earlier; `None` at step 0 and while steps are skipped.
    pub previous_frame: Option<Rc<Frame>>,
    /// The frame that the summary under the main picture describes. During playback, this is the latest frame chosen for narration.
    pub narrated_frame: Rc<Frame>,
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
    /// The step from which messages are counted, unless the user chooses another.
    pub measured_from: u64,
    /// Whether the run stands at the end of its story.
    pub is_at_end: bool,
    /// The seek that goes on in the background, if any.
    pub pending_seek: Option<Seek>,
    /// The tour, if one is under way.
    pub tour: Option<TourView>,
    /// The open lesson, also while the student has left it for the main view.
    pub lesson: Option<LessonState>,
    /// The open lab, also while the student has left it.
    pub lab: Option<LabState>,
    /// The presentation, if any. The other fields then describe the slide's run, with no tour, lesson or lab.
    pub presentation: Option<PresentationView>,
    /// Whether [`PresentAction::Start`] is possible.
    pub can_present: bool,
    /// The lesson that is being opened, if any.
    pub lesson_loading: Option<LessonLoading>,
    /// The downloads after which another run or a presentation opens, if any.
    pub awaited_downloads: Option<Downloads>,
    /// What only a live cluster has.
    pub live: Option<LiveView>,
    /// The second side, if the run is a pair.
    pub pair: Option<Pair>,
    /// Whether time runs.
    pub playing: bool,
    /// The chosen speed.
    pub speed: Speed,
    /// Animates elements between steps.
    pub painter: Painter,
    /// The step at which the run will stand once it has stopped moving.
    target_step: u64,
    /// Counts the snapshots, so that they are cheap to compare.
    version: u64,
    controller: Rc<RefCell<Controller>>,
}

/// A snapshot of a live cluster.
#[derive(Clone)]
pub struct LiveView {
    /// The factor on the normal speed.
    pub factor: f64,
    /// Whether the cluster has not played yet, because the system does its work only once.
    pub waits_for_user: bool,
    /// Whether the figures show the notation that is hidden at first, such as watermarks and digests.
    pub shows_notation: bool,
    /// Whether this is the cluster of the front page.
    pub is_front: bool,
    /// What the page says about the frame.
    pub narration: Rc<Narration>,
}

impl RunState {
    /// Returns the first snapshot of a controller.
    pub(super) fn new(controller: Controller) -> Self {
        Self::snapshot(&Rc::new(RefCell::new(controller)), 0)
    }

    /// Returns the protocol's title, and that of the scenario or the live cluster.
    pub fn title(&self) -> String {
        let protocol = self.entry.meta.title;
        let run = self.scenario.map(|scenario| scenario.title).or(self.is_live().then_some(LIVE_TITLE));
        let run = run.or(self.pair.as_ref().map(|_| "Two clusters"));
        let mark = if self.has_left_scenario { " (changed)" } else { "" };
        run.map_or(protocol.to_owned(), |run| format!("{protocol} · {run}{mark}"))
    }

    /// Returns whether the run is a live cluster.
    pub fn is_live(&self) -> bool {
        self.live.is_some()
    }

    /// Returns whether the run is the cluster of the front page.
    pub fn is_front(&self) -> bool {
        self.live.as_ref().is_some_and(|live| live.is_front)
    }

    /// Returns the JavaScript program that this run executes; `None` for a protocol written in Rust.
    pub fn program(&self) -> Option<&'static Program> {
        Program::of(self.entry)
    }

    /// Returns the fragment that opens the current branch at the current step: `v1.…@94`.
    pub fn fragment(&self) -> String {
        fragment::of_session(&self.session.borrow(), self.target_step)
    }

    /// Returns the fragment that opens the screen. A live cluster opens paused, at the displayed time.
    pub fn screen_fragment(&self) -> String {
        let time = Some(self.frame.now).filter(|time| *time > self.session.borrow().now());
        let mode =
            if self.is_live() { address::Mode::Live { time, is_paused: true } } else { address::Mode::Plain };
        format!("{}{mode}", self.fragment())
    }

    /// Returns the address of the full page at the current step. During a task, that is the link to hand in.
    pub fn url(&self) -> String {
        let Some((state, task)) = self.shown_lesson().and_then(|state| Some((state, state.active_task()?)))
        else {
            let query = if self.lesson.is_some() { String::new() } else { location::question_query() };
            return format!("{}{query}#{}", location::base_url(), self.screen_fragment());
        };
        lesson::hand_in_url(state, task, &self.fragment(), &|node| self.session.borrow().name(node))
    }

    /// Returns where a frame's reader can go on in the full page; `None` if a task that is solved there would not count.
    pub fn full_page_url(&self) -> Option<String> {
        match self.shown_lesson().filter(|state| state.mode != Mode::HandedIn) {
            Some(state) => lesson::own_url(state).or_else(|| state.task.is_none().then(|| self.url())),
            None => {
                self.shown_lab().map_or_else(|| Some(self.url()), |state| lesson::file_url(&state.origin))
            }
        }
    }

    fn snapshot(shared: &Rc<RefCell<Controller>>, version: u64) -> Self {
        let controller = shared.borrow();
        let presentation = controller.presentation.as_ref();
        let player = presentation.map_or(&controller.player, |shown| &shown.player);
        let run = player.run();
        Self {
            id: controller.run_id,
            has_left_first_run: controller.has_left_first_run,
            entry: run.entry,
            scenario: run.scenario,
            scenario_steps: run.scenario_steps,
            has_left_scenario: run.has_left_scenario(),
            recipe: run.recipe.clone(),
            aliases: run.aliases.clone(),
            session: run.session.clone(),
            branch: run.session.borrow().branch(),
            frame: run.frame.clone(),
            previous_frame: run.previous_frame.clone(),
            narrated_frame: player.narrated_frame(),
            findings: run.findings.clone(),
            marks: run.marks.clone(),
            window: run.window,
            spacetime: run.spacetime.clone(),
            figures: run.figures.clone(),
            measured_from: run.measured_from,
            is_at_end: run.is_at_end(),
            pending_seek: run.pending_seek.clone(),
            tour: player.tour_view(),
            lesson: controller.lesson.clone().filter(|_| presentation.is_none()),
            lab: controller.lab.clone().filter(|_| presentation.is_none()),
            presentation: presentation.map(|shown| shown.view.clone()),
            can_present: controller.can_present(),
            lesson_loading: controller.lesson_loading().cloned(),
            awaited_downloads: controller.awaited_downloads().cloned(),
            live: run.live.as_ref().map(|live| LiveView {
                factor: player.live_factor(),
                waits_for_user: live.waits_for_user,
                shows_notation: live.shows_notation,
                is_front: live.is_front,
                narration: live.narration.clone(),
            }),
            pair: run.pair.clone(),
            playing: player.is_playing(),
            speed: player.speed(),
            painter: player.painter().clone(),
            target_step: player.target_step(),
            version,
            controller: shared.clone(),
        }
    }
}

impl Reducible for RunState {
    type Action = RunAction;

    fn reduce(self: Rc<Self>, action: RunAction) -> Rc<Self> {
        let has_changed = self.controller.borrow_mut().handle(action);
        // Most animation frames change no step. Returning the same state skips their render.
        if has_changed { Rc::new(Self::snapshot(&self.controller, self.version + 1)) } else { self }
    }
}

impl PartialEq for RunState {
    fn eq(&self, other: &Self) -> bool {
        self.version == other.version && Rc::ptr_eq(&self.controller, &other.controller)
    }
}
