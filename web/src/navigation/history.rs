//! The runs one had, and the address that each of them has in the browser's history.
//!
//! Each run shown has an entry of its own there, so that Back and Forward go through them. An address names the run and
//! the step in one word, `v1.…@94`, made from the session at one moment: neither can be that of another. The runs
//! themselves stay in memory for a while, with all their branches; a run that is not there any more is opened from its
//! address.

mod awaited;
mod unopened;

use crate::app::App;
use crate::ask::Ask;
use crate::branches;
use crate::dom;
use crate::notice::{Notice, Offer};
use crate::opening::{self, Unopened};
use crate::route;
use crate::run::{Run, Shared};
use crate::scene::Intent;
use crate::shelf;
use crate::tale::{self, Told};
use crate::trouble;
use crate::way::Way;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use unopened::UnopenedLink;

/// Runs kept in memory.
const KEPT_MAX: usize = 8;
/// About how many bytes they may take together. The last one stays whatever it takes.
const KEPT_BYTES_MAX: usize = 256 << 20;
/// So many times in a row the address follows at once, and then once in so many milliseconds: Safari refuses more than 100
/// in half a minute, Chromium more than 200 in ten seconds.
const WRITES_MAX: f64 = 40.0;
const WRITE_MS: f64 = 600.0;
/// How often the address follows a run that plays.
const PLAYING_MS: f64 = 1_000.0;
/// How long the run before is offered; then Back still leads to it.
const OFFER_MS: f64 = 30_000.0;
/// Said when a run goes that a hand has made something of.
const REPLACED: &str = "Your run was replaced.";

/// Where the reader is: the present run, and its entry in the browser's history. Shared with the listener that hears that the
/// page goes: then nobody can be asked any more.
pub struct Here {
    /// Number of the run: the browser keeps it with the entry.
    number: Cell<u32>,
    session: RefCell<Shared>,
    /// The step at which the run is to stand, while it is still on the way there.
    pub(crate) bound_for: Cell<Option<u64>>,
    /// The address names a run whose protocol is still to come: it stays.
    is_elsewhere: Cell<bool>,
    /// The place was noted when the page seemed to go.
    is_noted: Cell<bool>,
    /// A tale leads through the run.
    is_told: Cell<bool>,
    /// The fragment as the page left it: another one was put there by somebody, and is about to be read.
    written: RefCell<String>,
    /// The fragments before that, the last one last. A reload goes to the address as it was when it was asked for, and the page may
    /// have written others since.
    had: RefCell<Vec<String>>,
    /// A link in the address bar that could not be opened.
    unopened: RefCell<Option<UnopenedLink>>,
}

/// Fragments remembered: as many as are written between asking for a reload and the page's end.
const HAD_MAX: usize = 6;

impl Here {
    /// The fragment for the address: the place, and whether a tale leads there. The beginning of a tale has a name.
    fn named(&self) -> String {
        let place = self.place();
        if !self.is_told.get() {
            return place;
        }
        let session = self.session.borrow();
        let session = session.look();
        match session.present() {
            0 => [session.meta().slug, "/", tale::NAME].concat(),
            _ => place + tale::SIGN,
        }
    }

    /// The run and its step as a fragment, both of this moment.
    fn place(&self) -> String {
        let (mut recipe, present) = {
            let session = self.session.borrow();
            let session = session.look();
            (session.recipe(), session.present())
        };
        let step = self.bound_for.get().unwrap_or(present);
        recipe.length = recipe.length.max(step);
        route::place(&recipe.to_link(), step)
    }

    /// Puts the place in the address bar, in an entry of its own or in the present one.
    fn write(&self, is_new: bool) {
        trouble::remember_link(&[&dom::address(), "#", &self.place()].concat());
        if !self.is_elsewhere.get() {
            let named = self.named();
            let is_new = match self.unopened.take().filter(UnopenedLink::is_in_address) {
                Some(link) if !is_new && link.is_unchanged(&named) => {
                    self.unopened.replace(Some(link));
                    return;
                }
                // The link keeps its entry, so Back leads to it.
                Some(link) => is_new || link.keeps_entry,
                None => is_new,
            };
            dom::write_entry(self.number.get(), Some(&named), is_new);
            let before = self.written.replace(named);
            let mut had = self.had.borrow_mut();
            if had.len() >= HAD_MAX {
                had.remove(0);
            }
            had.push(before);
        }
        if self.is_noted.take() {
            dom::note_place(None);
        }
    }

    /// Brings the address up to the present step, unless somebody has just put another one there.
    fn follow(&self) {
        if *self.written.borrow() == fragment() {
            self.write(false);
        } else {
            trouble::remember_link(&[&dom::address(), "#", &self.place()].concat());
        }
    }

    /// The page may be gone in a moment. SUBTLE: a reload goes to the address as it was before, so the place is noted, too.
    fn leave(&self) {
        if self.unopened.borrow().is_some() {
            self.follow();
        }
        if dom::entry() != Some(self.number.get()) {
            // Somebody has just put another address there, or it is a link that could not be opened.
            return;
        }
        self.write(false);
        if !self.is_elsewhere.get() {
            dom::note_place(Some((self.number.get(), &self.named(), &self.had.borrow().join(" "))));
            branches::note(&self.session.borrow());
            self.is_noted.set(true);
        }
    }
}

/// A run that is not shown now.
struct PastRun {
    number: u32,
    run: Run,
}

impl PastRun {
    /// A run that was never shown.
    fn fresh(run: Run) -> Self {
        Self { number: fresh_number(), run }
    }

    /// About how many bytes it takes.
    fn bytes(&self) -> usize {
        let stats = self.run.session.look().stats();
        stats.checkpoint_bytes + stats.trace_bytes
    }
}

/// The runs one had, and how the present one stands in the browser's history.
pub struct Past {
    pub(crate) here: Rc<Here>,
    /// Runs shown before, the last one last.
    kept: Vec<PastRun>,
    /// How many times the address may be written at once, as of a time.
    writes: (f64, f64),
    due: Option<Timeout>,
    /// The fragment asked for last, while its protocol is still to come.
    awaited: Option<String>,
    _leaving: [EventListener; 2],
}

impl Past {
    /// Of a run that has just been opened with the page.
    pub(crate) fn new(run: &Run) -> Self {
        let here = Rc::new(Here {
            number: Cell::new(dom::entry().unwrap_or_else(fresh_number)),
            session: RefCell::new(run.session.clone()),
            bound_for: Cell::default(),
            is_elsewhere: Cell::default(),
            is_noted: Cell::default(),
            is_told: Cell::new(run.is_told),
            written: RefCell::new(fragment()),
            had: RefCell::default(),
            unopened: RefCell::default(),
        });
        let (goes, hides) = (here.clone(), here.clone());
        Self {
            here,
            kept: Vec::new(),
            writes: (WRITES_MAX, dom::wall_ms()),
            due: None,
            awaited: None,
            _leaving: [
                EventListener::new(&dom::window(), "pagehide", move |_| goes.leave()),
                // A hidden page may be ended without a further word.
                EventListener::new(&dom::document(), "visibilitychange", move |_| {
                    if dom::document().hidden() {
                        hides.leave();
                    }
                }),
            ],
        }
    }

    fn keep(&mut self, run: Run) {
        branches::note(&run.session);
        self.kept.push(PastRun { number: self.here.number.get(), run });
        while self.kept.len() > KEPT_MAX
            || (self.kept.len() > 1 && self.kept.iter().map(PastRun::bytes).sum::<usize>() > KEPT_BYTES_MAX)
        {
            self.kept.remove(0);
        }
    }

    fn take(&mut self, number: u32) -> Option<PastRun> {
        let at = self.kept.iter().rposition(|kept| kept.number == number)?;
        Some(self.kept.remove(at))
    }

    /// Whether the address may be written now; then that is counted.
    fn may_write(&mut self) -> bool {
        let now_ms = dom::wall_ms();
        let left = (self.writes.0 + (now_ms - self.writes.1) / WRITE_MS).min(WRITES_MAX);
        let may = left >= 1.0;
        self.writes = (if may { left - 1.0 } else { left }, now_ms);
        may
    }
}

/// The fragment of the address, without its `#`.
fn fragment() -> String {
    dom::query_and_fragment().1.trim_start_matches('#').into()
}

/// A number that no other entry of the browser's history has, also none of an earlier visit.
fn fresh_number() -> u32 {
    getrandom::u32().unwrap_or(1)
}

impl App {
    /// The address of the full page at this step.
    pub(crate) fn full_address(&self) -> String {
        [&dom::address(), "#", &self.past.here.place()].concat()
    }

    /// Gives the run that the page opened with its entry in the browser's history.
    pub(crate) fn arrive(&mut self, is_noted: bool, is_refused: bool) {
        trouble::remember_link(&self.full_address());
        if is_refused {
            return self.keep_unopened_link();
        }
        let here = &self.past.here;
        if self.presentation.step.is_some() || is_noted {
            // A step in the query has done what it was for: it must not count for the next run. And what was noted is newer than
            // the address.
            here.write(false);
        } else {
            dom::write_entry(here.number.get(), None, false);
        }
    }

    /// Time rests: the address follows, at once if the browser allows.
    pub(crate) fn settled(&mut self) {
        if self.past.may_write() {
            self.write_address();
        } else {
            let ask = self.ask.clone();
            self.past.due = Some(Timeout::new(WRITE_MS as u32, move || ask.emit(Ask::WriteAddress)));
        }
    }

    /// Time runs: the address follows now and then.
    pub(crate) fn follow_address(&mut self) {
        if dom::wall_ms() > self.past.writes.1 + PLAYING_MS && self.past.may_write() {
            self.write_address();
        }
    }

    /// Puts the run and its step in the address bar.
    pub(crate) fn write_address(&mut self) {
        self.past.due = None;
        self.past.here.follow();
    }

    /// A run that is still being opened ends here: as a run of its own, behind which the whole one keeps its address.
    pub(crate) fn part(&mut self) {
        let here = &self.past.here;
        here.number.set(fresh_number());
        here.bound_for.set(None);
        here.write(!self.presentation.embed);
    }

    /// The tale is left: the address names the run from now on.
    pub(crate) fn untold(&mut self) {
        self.past.here.is_told.set(false);
        self.settled();
    }

    /// Whether somebody's hand has made something of the present run, other than what a tale asked for.
    fn is_own(&self) -> bool {
        let has_hands = self.own_hands().next().is_some() || self.run.session.look().branches().len() > 1;
        has_hands && self.tale.is_none()
    }

    /// The steps after which hands did something in the present branch, but for those of a scenario's story.
    pub(crate) fn own_hands(&self) -> impl Iterator<Item = u64> {
        let session = self.run.session.look();
        let commands = session.recipe().commands.into_iter().map(|(step, _)| step);
        let told = if self.run.scenario.is_some() { self.run.hands } else { 0 };
        let forked_at = session.branches()[session.branch()].forked_at;
        let is_fork = session.branch() > 0;
        commands
            .enumerate()
            .filter(move |(at, step)| if is_fork { *step >= forked_at } else { *at >= told })
            .map(|(_, step)| step)
    }

    /// Shows another run. This is the only place where one takes the place of another: the one before keeps its entry in the
    /// browser's history, with the step it stands at, and a notice offers it if a hand has made something of it.
    pub(crate) fn show(&mut self, run: Run) {
        let is_own = self.is_own();
        let place = self.put(PastRun::fresh(run), true);
        if is_own {
            self.offer_back(REPLACED, place);
        }
    }

    /// Shows another run in whose place the reader may have expected the present one: says what it is, and offers that.
    pub(crate) fn show_instead(&mut self, run: Run, told: &str) {
        let place = self.put(PastRun::fresh(run), true);
        self.offer_back(told, place);
    }

    /// Says something of the run just shown, and offers the one before, by its place.
    fn offer_back(&mut self, told: &str, place: String) {
        let number = self.past.kept.last().map_or(0, |kept| kept.number);
        let offer = Offer {
            word: "Bring it back",
            ask: Ask::Bring { number, place },
            until_ms: dom::wall_ms() + OFFER_MS,
        };
        self.say(Notice { offer: Some(offer), ..Notice::hint(told) });
    }

    /// Shows a run one had before, and keeps the present one.
    pub(crate) fn bring(&mut self, number: u32, place: &str) {
        let Some(kept) = self.past.take(number) else { return self.open_fragment(place) };
        let is_own = self.is_own();
        let place = self.put(kept, true);
        if is_own {
            self.offer_back("The run you had meanwhile is kept, too.", place);
        }
    }

    /// Puts a run in the place of the present one, in an entry of its own or in the one that the browser has gone to. Returns
    /// the place of the one before.
    fn put(&mut self, PastRun { number, run }: PastRun, is_new: bool) -> String {
        self.finish_glide();
        self.driver.rest();
        self.plays_next = false;
        if std::mem::take(&mut self.playing) {
            // It is kept as it stands now.
            self.run.settle();
        }
        let left = self.past.here.named();
        if is_new {
            self.write_address();
        }
        let before = std::mem::replace(&mut self.run, run);
        self.tale = Told::of(&self.run);
        self.past.keep(before);
        self.past.due = None;
        self.past.awaited = None;
        let here = &self.past.here;
        here.number.set(number);
        here.session.replace(self.run.session.clone());
        here.is_told.set(self.run.is_told);
        here.is_elsewhere.set(false);
        here.bound_for.set(self.run.way.as_ref().map(Way::goal));
        here.write(is_new && !self.presentation.embed);
        self.host.another();
        self.notices.clear();
        self.look_first();
        self.entitle();
        self.painter.paint(self.run.frame.now.us() as f64);
        self.travel();
        left
    }

    /// Makes the selection of a run that is opened: a node with a chart, if there is one and room beside the stage.
    pub(crate) fn look_first(&mut self) {
        let has_room = !(self.narrow || self.presentation.embed || self.tale.is_some());
        self.unasked = has_room.then(|| shelf::first_look(self.run.entry, &self.run.frame));
        self.selection = self.unasked.unwrap_or_default();
    }

    /// The browser has gone to another entry of its history, or the reader has put another fragment in the address bar.
    pub(crate) fn reread(&mut self) {
        let (entry, (_, fragment)) = (dom::entry(), dom::query_and_fragment());
        let (link, step) = route::split_step(&fragment);
        if entry == Some(self.past.here.number.get()) || (entry.is_none() && link == self.run.link()) {
            // The same run, perhaps at another step.
            let step = step.filter(|step| link == self.run.link() && *step != self.run.frame.step);
            if let Some(step) = step.filter(|_| !self.run.way.as_ref().is_some_and(Way::opens)) {
                self.intend(Intent::Seek(step));
            }
            return self.past.here.write(false);
        }
        let number = entry.unwrap_or_else(fresh_number);
        if let Some(kept) = self.past.take(number) {
            self.put(kept, false);
            return;
        }
        match opening::open(&fragment, None) {
            Ok(run) => {
                let is_own = entry.is_none() && self.is_own();
                let run = run.unwrap_or_else(|| opening::first(None));
                let place = self.put(PastRun { number, ..PastRun::fresh(run) }, false);
                if is_own {
                    self.offer_back(REPLACED, place);
                }
            }
            Err(Unopened::Elsewhere(slug)) => {
                self.past.here.is_elsewhere.set(true);
                self.bring_protocol(slug, &fragment);
            }
            Err(Unopened::Bad { link, why }) => {
                // Typed, it has an entry of its own, which would be in the way of whoever goes back.
                if entry.is_some() {
                    self.keep_unopened_link();
                } else if self.presentation.embed || !dom::go_back() {
                    self.past.here.write(false);
                }
                let told = ["This link can't be opened: ", &why, ". This run is as it was."].concat();
                self.say(Notice { exhibit: Some(link), ..Notice::trouble(told) });
            }
        }
    }
}
