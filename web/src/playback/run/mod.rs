//! A run as the page holds it: the session, and the pictures of its present step and of the one before.

mod pictures;
mod stops;

use crate::glances::Glances;
use crate::lanes::scale::NOW_MAX;
use crate::route;
use crate::scene::CROWD;
use crate::shelf;
use crate::way::{MOMENT_MS, Way};
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, OpenError};
use playground_core::scenario::Scenario;
use playground_core::session::{Forecast, Session};
use playground_core::time::{MS, Time};
use playground_core::timeline::{Graft, Refusal};
use playground_core::trace::Mark;
use playground_core::view::{Findings, Frame, Lanes, Lens, NodeFrame};
use std::cell::{RefCell, RefMut};
use std::rc::Rc;

/// How much time the lanes can show.
const LANES_SPANS_MS: [u64; 10] = [60, 120, 240, 600, 1_500, 4_000, 10_000, 20_000, 50_000, 120_000];
/// The usual one of them.
const LANES_SPAN: usize = 2;
/// Where less happens, so much time is shown that the lanes hold about as many steps.
const LANES_STEPS: u64 = 24;
/// Steps that are run again at most to bring back the other branches of a run.
const GROWN_STEPS_MAX: u64 = 100_000;

/// The refusal of a change after which the run's link could not be opened, so that a reload would lose the run.
pub const LINK_FULL: Refusal = Refusal::Full("commands for a link");

/// A session that parts of the page may look into. Equal if it is the same one.
#[derive(Clone)]
pub struct Shared(Rc<RefCell<Box<dyn Session>>>);

impl PartialEq for Shared {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Shared {
    /// The session, for as long as one call needs it.
    pub fn look(&self) -> RefMut<'_, Box<dyn Session>> {
        self.0.borrow_mut()
    }

    /// Why a command could not be done now; `None` if it could.
    pub fn refusal(&self, command: &Command) -> Option<String> {
        let session = self.0.borrow();
        match session.check(command) {
            Ok(()) => session.timeline().misfit(command),
            Err(refusal) => Some(self.told(&refusal)),
        }
    }

    /// The forecast of a command, if it were given now. An impossible command fails, too. While time runs nothing is
    /// tried: it would be tried anew at each step, and be out of date at the next.
    pub fn forecast(&self, command: &Command, playing: bool) -> Forecast {
        match self.refusal(command) {
            Some(why) => Forecast::Fails(why),
            None if playing => Forecast::Acts,
            None => self.0.borrow().forecast(command),
        }
    }

    /// A refusal with nodes by their names.
    pub fn told(&self, refusal: &Refusal) -> String {
        refusal.told(&|id| self.0.borrow().name(id))
    }

    /// A node with another window of its log.
    pub fn node(&self, id: NodeId, lens: &Lens) -> Option<NodeFrame> {
        self.0.borrow().node(id, lens)
    }
}

/// The steps at which a scenario opens and ends.
pub type Plot = (u64, u64);

/// A run.
pub struct Run {
    /// Its protocol.
    pub entry: &'static Entry,
    /// The scenario it came from, if from one.
    pub scenario: Option<&'static Scenario>,
    /// The steps at which that scenario opens and ends: its premise and its moral stand there, and a link may open and end elsewhere.
    pub plot: Option<Plot>,
    /// Hands in its first branch when it was opened.
    pub hands: usize,
    /// If a switch has made it of another run: that one, and what was made.
    pub switched: Option<Box<[Recipe; 2]>>,
    /// Whether a tale leads through it.
    pub is_told: bool,
    /// It had other branches, which were not brought back: that would take too long, or what was noted is no run. Nobody has been told yet.
    pub is_alone: bool,
    /// The steps at which its story opens and ends, where it has one.
    pub story: Option<(u64, u64)>,
    /// The present branch, as of when a hand last led it or time was paused.
    pub recipe: Rc<Recipe>,
    /// The session.
    pub session: Shared,
    /// The picture at the present step.
    pub frame: Rc<Frame>,
    /// The verdicts and anomalies at the step of that picture.
    pub findings: Findings,
    /// The picture one step before; `None` at step 0 and while time runs fast.
    pub before: Option<Rc<Frame>>,
    /// Where the run is on its way to, if that takes longer than a moment. Then the picture is of where it is.
    pub way: Option<Way>,
    /// The error in a command of the link, found on the way. The run ends before it.
    pub trouble: Option<OpenError>,
    /// Interesting steps of the present branch, of those close to each other the weightiest.
    pub marks: Rc<Vec<Mark>>,
    marked: (u64, usize),
    glances: Glances,
    /// How much time the lanes show, by its position.
    span: usize,
    /// The times at the edges of the lanes.
    pub window: (Time, Time),
    /// The events in the window, by lane.
    pub lanes: Rc<Lanes>,
}

impl Run {
    /// Opens a recipe at a step, or at its end. A long one is still on its [`Run::way`] there.
    ///
    /// # Errors
    /// Says what is unusable, as far as a moment shows.
    pub fn open(recipe: &Recipe, step: Option<u64>) -> Result<Self, OpenError> {
        let entry = shelf::find(&recipe.protocol)?;
        let mut session = entry.begin(recipe)?;
        let mut way = Way::opening(recipe.length, step);
        let is_there = way.go_on(&mut *session, MOMENT_MS)?;
        let way = Some(way).filter(|_| !is_there);
        Ok(Self::of(entry, scenario_of(entry, recipe), session, way, recipe.commands.len()))
    }

    /// Opens a run with all its branches, at a step of the one that was shown. `None` if that would take longer than a moment,
    /// or if they are not of one run.
    pub fn with_branches(grafts: Vec<Graft>, shown: usize, step: Option<u64>) -> Option<Self> {
        let steps = grafts.iter().map(|graft| graft.recipe.length.saturating_sub(graft.forked_at));
        if steps.sum::<u64>() > GROWN_STEPS_MAX {
            return None;
        }
        let mut grafts = grafts.into_iter();
        let first = grafts.next()?.recipe;
        let entry = shelf::find(&first.protocol).ok()?;
        let mut session = entry.open(&first).ok()?;
        for graft in grafts {
            let length = graft.recipe.length;
            session.timeline_mut().regrow(graft).ok()?;
            session.approach(length, length).ok()?;
        }
        session.switch(shown);
        let length = session.length();
        session.seek(step.unwrap_or(length).min(length));
        Some(Self::of(entry, scenario_of(entry, &first), session, None, first.commands.len()))
    }

    /// Opens a scenario where its story begins.
    ///
    /// # Errors
    /// There is no such scenario.
    pub fn scenario(entry: &'static Entry, id: &str) -> Result<Self, OpenError> {
        let opened = entry.scenario(id)?;
        let plot = (opened.session.present(), opened.session.length());
        let scenario = entry.scenarios.iter().find(|scenario| scenario.id == id).zip(Some(plot));
        let hands = opened.session.recipe().commands.len();
        Ok(Self::of(entry, scenario, opened.session, None, hands))
    }

    /// Opens what a visitor meets who asked for nothing: the first scenario of a protocol, or its plain run.
    ///
    /// # Errors
    /// The protocol's own defaults are unusable.
    pub fn first(entry: &'static Entry) -> Result<Self, OpenError> {
        match entry.scenarios.first() {
            Some(scenario) => Self::scenario(entry, scenario.id),
            None => Self::open(&Recipe::new(entry.meta.slug), None),
        }
    }

    fn of(
        entry: &'static Entry,
        scenario: Option<(&'static Scenario, Plot)>,
        session: Box<dyn Session>,
        way: Option<Way>,
        hands: usize,
    ) -> Self {
        let mut run = Self {
            entry,
            scenario: scenario.map(|(scenario, _)| scenario),
            plot: scenario.map(|(_, plot)| plot),
            hands,
            switched: None,
            is_told: false,
            is_alone: false,
            story: None,
            recipe: Rc::new(session.recipe()),
            frame: Rc::new(session.frame(&Lens::default())),
            findings: session.findings(),
            session: Shared(Rc::new(RefCell::new(session))),
            before: None,
            way,
            trouble: None,
            marks: Rc::default(),
            marked: (0, 0),
            glances: Glances::default(),
            span: LANES_SPAN,
            window: (Time(0), Time(0)),
            lanes: Rc::default(),
        };
        if run.way.is_none() {
            run.arrive(true);
        }
        run
    }

    /// The run stands where it was to go. One that was just opened has its story from there to its end.
    pub(crate) fn arrive(&mut self, opens: bool) {
        self.way = None;
        if opens {
            self.span = self.usual_span();
            let span_us = LANES_SPANS_MS[self.span] * MS;
            let (now, is_at_end) = {
                let session = self.session.look();
                (session.now(), session.present() == session.length())
            };
            // Where nothing is to come yet, the lanes show what was.
            let from = now.us().saturating_sub(span_us / 20 * if is_at_end { NOW_MAX } else { 8 });
            self.window = (Time(from), Time(from + span_us));
        }
        self.settle();
        if opens {
            let has_story = self.frame.step < self.frame.head && !self.is_other_future();
            self.story = has_story.then_some((self.frame.step, self.frame.head));
        }
    }

    /// How much time the lanes show at first: that in which something happens.
    fn usual_span(&self) -> usize {
        let mut session = self.session.look();
        let (here, length) = (session.present(), session.length());
        let from = here.saturating_sub(LANES_STEPS / 2);
        let to = (from + LANES_STEPS).min(length);
        let taken_us = session.time_of(to).since(session.time_of(from));
        // At the end all of that is to stand before now.
        let room = if here == length { NOW_MAX } else { 20 };
        let span = LANES_SPANS_MS.iter().position(|span_ms| span_ms * MS / 20 * room >= taken_us);
        span.unwrap_or(LANES_SPANS_MS.len() - 1).max(LANES_SPAN)
    }

    /// Shows more time in the lanes, or less. `false` if there is no more of it to choose, or if the whole run is shown.
    pub fn zoom(&mut self, out: bool) -> bool {
        let span = if out { self.span + 1 } else { self.span.wrapping_sub(1) };
        let is_whole = {
            let mut session = self.session.look();
            let length = session.length();
            LANES_SPANS_MS[self.span] * MS / 20 * NOW_MAX >= session.time_of(length).us()
        };
        let is_one = span < LANES_SPANS_MS.len() && !(out && is_whole);
        if is_one {
            self.span = span;
            self.picture();
        }
        is_one
    }

    /// Whether there are too many nodes to read them one by one.
    pub fn is_crowd(&self) -> bool {
        self.frame.nodes.len() > CROWD
    }

    /// Whether the run stands where its story ends.
    pub fn is_at_end(&self) -> bool {
        self.steps_to_end() == Some(0)
    }

    /// Whether this is no longer the run that was opened.
    pub fn is_other_future(&self) -> bool {
        self.session.look().branch() != 0
    }

    /// Steps from the present one to the end of the story; `None` in another future, or beyond the end.
    pub fn steps_to_end(&self) -> Option<u64> {
        let session = self.session.look();
        let end = self.story.filter(|_| session.branch() == 0)?.1;
        end.checked_sub(session.present())
    }

    /// The link that opens this branch.
    pub fn link(&self) -> String {
        self.session.look().recipe().to_link()
    }

    /// Takes one step. `false` if nothing can happen by itself.
    pub fn step(&mut self) -> bool {
        let moved = self.session.look().step();
        // The picture of the step before is the last one.
        self.picture();
        self.recipe = Rc::new(self.session.look().recipe());
        moved
    }

    /// Goes one step back. `false` at step 0.
    pub fn back(&mut self) -> bool {
        let step = self.session.look().present();
        self.seek(step.saturating_sub(1));
        step > 0
    }

    /// Goes to a step. If that takes longer than a moment, the run is on its [`Run::way`] there.
    pub fn seek(&mut self, step: u64) {
        self.way = Some(Way::to(step));
        if !self.go_on(MOMENT_MS) {
            self.glimpse();
        }
    }

    /// Does what somebody chose.
    ///
    /// # Errors
    /// Says why not; then nothing has changed.
    pub fn command(&mut self, command: Command) -> Result<(), Refusal> {
        let mut longer = self.session.look().recipe_here();
        longer.commands.push((longer.length, command.clone()));
        if !route::fits_link(&longer) {
            return Err(LINK_FULL);
        }
        self.session.look().command(command)?;
        self.settle();
        Ok(())
    }

    /// Turns to another branch.
    pub fn switch(&mut self, branch: usize) {
        self.session.look().switch(branch);
        self.settle();
    }

    /// Takes the pictures of the present step and of the one before. For when time rests.
    pub fn settle(&mut self) {
        self.glances = Glances::default();
        let before = {
            let mut session = self.session.look();
            let step = session.present();
            (step > 0).then(|| {
                session.seek(step - 1);
                let before = self.taken(&**session, true);
                session.seek(step);
                Rc::new(before)
            })
        };
        self.recipe = Rc::new(self.session.look().recipe());
        self.picture();
        self.before = before;
    }
}

/// The scenario that a recipe is, if it is one.
fn scenario_of(entry: &'static Entry, recipe: &Recipe) -> Option<(&'static Scenario, Plot)> {
    entry.scenarios.iter().find_map(|scenario| Some((scenario, plot_of(recipe, entry, scenario)?)))
}

/// The plot of a scenario, if a recipe has its seed, parameters and commands.
fn plot_of(recipe: &Recipe, entry: &Entry, scenario: &Scenario) -> Option<Plot> {
    let params = scenario.params.iter().map(|(id, value)| (*id, *value));
    let is_alike = recipe.seed == scenario.seed
        && params.eq(recipe.params.iter().map(|(id, value)| (id.as_str(), *value)));
    let own = is_alike.then(|| entry.scenario(scenario.id).ok())??.session;
    (own.recipe().commands == recipe.commands).then(|| (own.present(), own.length()))
}
