//! The first minute: a tale for somebody who comes without a link and has not been here before.
//!
//! The stage, one sentence, one button. What is told comes from the protocol ([`playground_core::tale`]), what is seen from the
//! engine: whatever the viewer does is followed. *Open the workshop* shows the whole page, with the run as it is.

use crate::app::App;
use crate::ask::{Ask, Dialog};
use crate::dom;
use crate::inspect::dials;
use crate::layout;
use crate::notice;
use crate::overview;
use crate::run::Run;
use crate::scene::{Scene, Selection};
use crate::shelf;
use crate::speed::{STORY, Tempo};
use crate::tag::{Tag, button, div, words};
use gloo_timers::callback::Timeout;
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, OpenError, titles};
use playground_core::tale::{Beat, Telling};
use playground_core::time::MS;
use playground_core::view::{CutLink, Frame, Lens};
use std::rc::Rc;
use yew::prelude::*;

/// The name of a tale in an address, where else that of a scenario stands: `#raft/first-minute`.
pub const NAME: &str = "first-minute";
/// After the place in an address: a tale leads through the run.
pub const SIGN: &str = "!";
/// Under this key the page remembers that somebody knows it.
const MET: &str = "met";
/// A beat takes no longer to come, in seconds of watching; else the run goes another way.
const LOST_S: u64 = 30;
/// Time that an animation frame may spend on the steps of a tale, in milliseconds.
const CATCH_UP_MS: f64 = 20.0;

/// A request to a tale.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Telltale {
    /// Begin it, or begin it again.
    Begin,
    /// The sentence has been read.
    Read,
    /// Do what is the viewer's turn.
    Turn,
    /// Show the whole page.
    Leave,
    /// The whole page is there.
    Left,
}

/// A tale that is being told.
pub struct Told {
    telling: Telling,
    /// While the sentence is being read.
    reading: Option<Timeout>,
    /// The viewer has stopped it while a sentence was being read.
    is_held: bool,
    /// The viewer has taken their turn by the button.
    is_taken: bool,
    begun_us: f64,
    /// The picture with the cut that the viewer is asked to draw, if that is their turn.
    guide: Option<Rc<Frame>>,
}

impl Told {
    /// The tale that leads through a run, as far as that has come; `None` if none does.
    pub fn of(run: &Run) -> Option<Self> {
        let tale = run.entry.tale.filter(|_| run.is_told)?;
        let telling = Telling::resumed(tale, &mut **run.session.look());
        let begun_us = run.frame.now.us() as f64;
        let guide = wanted_cut(&telling, run);
        Some(Self { telling, reading: None, is_held: false, is_taken: false, begun_us, guide })
    }

    /// Between two beats time runs evenly, slowly enough to see messages fly: the tale itself stops where there is something
    /// to read. With `leaps` it goes to the next beat at once, unless that waits for the viewer.
    pub fn tempo(&self, leaps: bool) -> Tempo {
        let waits = !self.is_taken && self.telling.beat().is_some_and(|beat| beat.turn.is_some());
        Tempo::Clock(self.telling.tale().tempo as f64 / if leaps && !waits { 1.0 } else { 1_000.0 })
    }

    /// The beat now told; `None` before the first, and where the run has gone another way.
    fn beat(&self, frame: &Frame) -> Option<&'static Beat> {
        self.telling.beat().filter(|_| !self.is_lost(frame))
    }

    /// Whether the next beat is so late that it will hardly come any more.
    fn is_lost(&self, frame: &Frame) -> bool {
        frame.now.us() as f64 - self.begun_us > (LOST_S * self.telling.tale().tempo * MS) as f64
    }
}

/// The picture of a run as it would be after the cut that the viewer's turn makes; `None` if it makes none.
fn wanted_cut(telling: &Telling, run: &Run) -> Option<Rc<Frame>> {
    let session = run.session.look();
    let Command::Cut { from, to, .. } = telling.take_turn(&**session, &run.frame).pop()? else { return None };
    let mut cuts = vec![];
    for &one in &from {
        for &other in &to {
            cuts.extend([(one, other), (other, one)].map(|(from, to)| CutLink { from, to, holds: false }));
        }
    }
    Some(Rc::new(Frame { cuts: cuts.into(), ..session.frame(&Lens::BARE) }))
}

/// The cut that the viewer is asked to draw, until they have.
pub(crate) fn guide(app: &App) -> Option<Rc<Frame>> {
    app.tale.as_ref().filter(|own| !own.is_taken && !app.playing)?.guide.clone()
}

/// Under this key the page remembers that the tale of a protocol was told to its end.
pub fn played(slug: &str) -> String {
    ["played-", slug].concat()
}

/// Whether somebody is here for the first time.
pub fn is_first_visit() -> bool {
    dom::remembered(MET).is_none()
}

/// The run that a tale begins with; without a tale, the first run of the protocol.
///
/// # Errors
/// It can't be opened.
pub fn run(entry: &'static Entry) -> Result<Run, OpenError> {
    let Some(tale) = entry.tale else { return Run::first(entry) };
    let mut recipe = Recipe::new(entry.meta.slug);
    recipe.params = tale.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    recipe.seed = tale.seed;
    let mut run = Run::open(&recipe, None)?;
    run.is_told = true;
    Ok(run)
}

impl App {
    /// Does what is asked of the tale.
    pub(crate) fn tell_tale(&mut self, asked: Telltale) {
        match asked {
            Telltale::Begin => {
                self.open(run(self.run.entry));
                self.speed = STORY;
            }
            Telltale::Read => {
                if let Some(own) = &mut self.tale {
                    own.reading = None;
                }
                self.follow_tale();
                let goes_on = self.tale.as_ref().is_some_and(|own| {
                    let (at, of) = own.telling.place();
                    own.reading.is_none()
                        && at < of
                        && own.telling.beat().is_some_and(|beat| beat.turn.is_none())
                });
                if goes_on {
                    self.play();
                }
            }
            Telltale::Turn => {
                let Some(own) = &mut self.tale else { return };
                own.is_taken = true;
                let commands = own.telling.take_turn(&**self.run.session.look(), &self.run.frame);
                self.command(commands);
                self.go_on_from_hand();
            }
            Telltale::Leave => {
                dom::remember(MET, "yes");
                if self.run.frame.step == 0 {
                    // Nothing has happened yet: there is more to see in the first scenario, from its beginning.
                    self.open(Run::first(self.run.entry));
                    self.ask.emit(Ask::Start);
                } else {
                    self.tale = None;
                    self.run.untell();
                    self.untold();
                }
                self.ask.emit(Ask::Tale(Telltale::Left));
            }
            Telltale::Left => notice::forgetful().into_iter().for_each(|notice| self.say(notice)),
        }
    }

    /// Stops a tale whose sentence is being read. `false` if none is: then the tale goes on.
    pub(crate) fn hold_tale(&mut self) -> bool {
        let Some(own) = &mut self.tale else { return false };
        own.is_held = own.reading.take().is_some();
        own.is_held
    }

    /// Somebody has acted: what comes next need not wait until the sentence is read, and time goes on until it comes.
    pub(crate) fn go_on_from_hand(&mut self) {
        let Some(own) = &mut self.tale else { return };
        own.reading = None;
        own.is_held = false;
        self.follow_tale();
        if self.tale.as_ref().is_some_and(|own| own.reading.is_none()) {
            self.play();
        }
    }

    /// Takes the other steps whose time has come in this animation frame, one by one, until a beat stops them.
    pub(crate) fn catch_up_tale(&mut self, wall_ms: f64) {
        let until_ms = dom::wall_ms() + CATCH_UP_MS;
        while self.tale.is_some()
            && !self.follow_tale()
            && self.playing
            && dom::wall_ms() < until_ms
            && self.beat(wall_ms)
        {}
    }

    /// Goes on to the next beat if its time has come: then there is something new to draw. The run rests while it is read.
    pub(crate) fn follow_tale(&mut self) -> bool {
        let Some(own) = self.tale.as_mut().filter(|own| own.reading.is_none() && !own.is_held) else {
            return false;
        };
        let was_on_detour = own.telling.is_on_detour();
        let next = own.telling.go_on(&**self.run.session.look(), &self.run.frame);
        // Back from a detour, the beat before is told again.
        let is_back = was_on_detour && !own.telling.is_on_detour();
        let Some(commands) = next.or(is_back.then(Vec::new)) else {
            let stops = self.playing && (was_on_detour || own.is_lost(&self.run.frame));
            if stops {
                self.pause();
            }
            return stops;
        };
        own.guide = wanted_cut(&own.telling, &self.run);
        let beat = own.telling.beat();
        let reading_ms = beat.map_or(0, Beat::reading_ms);
        let ask = self.ask.clone();
        own.reading = Some(Timeout::new(reading_ms, move || ask.emit(Ask::Tale(Telltale::Read))));
        own.is_taken = false;
        own.begun_us = self.run.frame.now.us() as f64;
        let who = own.telling.who();
        let (at, of) = own.telling.place();
        self.selection = match beat.and_then(|beat| beat.turn.as_ref()) {
            Some(_) => Selection::Node(who),
            None => Selection::Nothing,
        };
        if at == of {
            dom::remember(MET, "yes");
            dom::remember(&played(self.run.entry.meta.slug), "yes");
        }
        self.pause();
        if !commands.is_empty() {
            self.command(commands);
        }
        if !self.still {
            self.driver.glide(&self.run, &self.painter, Some(f64::from(reading_ms)));
        }
        true
    }
}

/// The tale that follows from this one: that of the next system on the shelf.
fn next(app: &App) -> Tag {
    let mut after = titles().iter().skip_while(|title| title.slug != app.run.entry.meta.slug).skip(1);
    match after.next() {
        Some(title) => button("press primary", Ask::press(&app.ask, Ask::Protocol(title.slug.into())))
            .text(["Next: ", title.question].concat()),
        None => systems(app, "press primary"),
    }
}

fn systems(app: &App, class: &'static str) -> Tag {
    button(class, Ask::press(&app.ask, Ask::Dialog(Some(Dialog::Systems)))).text("All systems")
}

/// The words on the button of the viewer's turn, while its node is marked.
pub(crate) fn turn(app: &App) -> Option<AttrValue> {
    let own = app.tale.as_ref().filter(|own| !own.is_taken)?;
    let turn = own.beat(&app.run.frame)?.turn.as_ref()?;
    let is_marked = app.selection == Selection::Node(own.telling.who());
    is_marked.then(|| own.telling.words(turn.verb, &app.run.frame).into())
}

/// The page while a tale is told.
pub(crate) fn view(app: &App, own: &Told, scene: Scene) -> Html {
    let press = |class: &'static str, word: String, asked: Telltale| -> Tag {
        button(class, Ask::press(&app.ask, Ask::Tale(asked))).text(word)
    };
    let (at, of) = own.telling.place();
    let frame = &app.run.frame;
    let (beat, is_lost) = (own.beat(frame), own.is_lost(frame));
    let turn = beat.and_then(|beat| beat.turn.as_ref());
    let then = turn.map_or("", |turn| turn.then);
    let says = match beat {
        Some(_) if own.is_taken && !then.is_empty() => own.telling.words(then, frame),
        Some(beat) => own.telling.words(beat.says, frame),
        None if is_lost => {
            "This run has gone another way. Begin again, or look around in the workshop.".into()
        }
        None => String::new(),
    };
    let main = match turn.filter(|_| !own.is_taken) {
        // Where there is room it stands beside its node instead: see `turn`.
        Some(turn) => {
            let class = if scene.turn.is_some() { "press primary is-turn" } else { "press primary" };
            press(class, own.telling.words(turn.verb, frame), Telltale::Turn)
        }
        None if at == of => next(app),
        None if is_lost => press("press primary", "Begin again".into(), Telltale::Begin),
        None => {
            let word = if app.playing || own.reading.is_some() { "Pause" } else { "Go on" };
            button("press", Ask::press(&app.ask, Ask::Toggle)).text(word)
        }
    };
    let dial = beat.and_then(|beat| beat.dial).zip(frame.nodes.get(own.telling.who().index()));
    let dial = dial.map(|(dial, node)| dials::draw(&scene, node, dial));
    let again = (at > 1).then(|| press("quiet", "Begin again".into(), Telltale::Begin).key(2));
    let others = (at == of).then(|| systems(app, "quiet").key(1));
    let leave = press("quiet", "Open the workshop".into(), Telltale::Leave);
    let plate = div("section", "tale")
        .set("aria-label", "The first minute")
        .put(words("p", says).set("role", "status").set("aria-live", "polite"))
        .put(dial.unwrap_or_default())
        .put(div("div", "press-row").put(main.key(0)).put_if(others).put_if(again).put(leave.key(3)))
        .done();
    let tale = own.telling.tale();
    // Their room is there from the beginning, so that the stage stays still.
    let charts =
        (!tale.charts.is_empty()).then(|| overview::room(tale.charts_in(frame).map(shelf::chart).collect()));
    let stage = div("div", "stage-box").set("id", "stage").set("tabindex", "-1");
    let figure = div("main", "figure")
        .put(div("h1", "hidden").text("Quorum Playground"))
        .put(stage.put(layout::staged(scene, app.layout)).put_if(charts))
        .put(plate)
        .put(notice::draw(&app.notices, &app.ask));
    div("div", "layout").set("data-tale", "").put(figure).put(layout::dialog(app)).done()
}
