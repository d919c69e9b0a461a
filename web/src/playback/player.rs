//! Handlers of the requests to the page: moving through the run, commanding it, showing another.

use crate::app::App;
use crate::ask::{Ask, Dialog};
use crate::controls::share::copy;
use crate::dom;
use crate::driver::Beat;
use crate::embed;
use crate::layout::{self, Tab};
use crate::notice::{Notice, Weight};
use crate::run::Run;
use crate::scene::{Intent, Selection};
use crate::speed::{CROWD_TEMPO, Tempo, tempo};
use crate::stage::hands;
use crate::stage::heal::healing;
use crate::stage::verbs::{letter as verb_letter, verbs};
use crate::tale::Telltale;
use crate::theme::Theme;
use crate::way::Way;
use gloo_timers::callback::Timeout;
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::registry::OpenError;
use playground_core::view::{Frame, Idle};

/// How long a hint stays if nobody does anything.
const HINT_MS: u32 = 8_000;
/// Lower than this the margin has room for one panel.
const TIGHT: &str = "(max-height: 799px)";
/// Notices kept.
const NOTICES_MAX: usize = 6;

impl App {
    /// Requests that change how the page looks, not the run.
    pub(crate) fn arrange(&mut self, ask: Ask) {
        match ask {
            Ask::Layout(layout) => self.layout = layout,
            Ask::Theme => {
                let at = Theme::ALL.iter().position(|theme| *theme == self.theme).unwrap_or(0);
                self.theme = Theme::ALL[(at + 1) % Theme::ALL.len()];
                self.theme.wear();
                self.theme.remember();
            }
            Ask::Letters(on) => {
                self.letters = on;
                dom::remember("letters", if on { "on" } else { "off" });
            }
            Ask::Fold => self.fold(),
            Ask::Lanes => toggle("lanes", &mut self.lanes_open),
            Ask::Controls => toggle("controls", &mut self.all_controls),
            Ask::Inspect => self.inspect(),
            Ask::Narrow(narrow) => self.narrow = narrow,
            Ask::Tab(tab) => self.tab = if self.tab == tab { Tab::Closed } else { tab },
            Ask::Log(from) => self.log_from = from,
            Ask::Dialog(dialog) => {
                if dialog == Some(Dialog::Share) {
                    self.pause();
                }
                self.dialog = dialog;
            }
            Ask::CopyLink => copy(self.full_address(), &self.ask),
            Ask::Copied(true) => {
                self.say(Notice::hint(format!(
                    "The link is copied: it opens at step {}.",
                    self.run.frame.step
                )));
            }
            Ask::Copied(false) => {
                self.dialog = Some(Dialog::Share);
                self.say(Notice::hint(
                    "The browser does not let this page copy: select the link and copy it.",
                ));
            }
            Ask::CloseNotice(at) if at < self.notices.len() => {
                self.notices.remove(at);
            }
            Ask::Still(still) => self.still = still,
            Ask::Brought(fragment) => self.arrive_at(&fragment),
            Ask::Unreached(fragment) => self.miss(fragment),
            Ask::Partition => self.say(Notice::hint(
                "Draw a line across the stage to cut the network. Or choose two sides under Choose, Network.",
            )),
            _ => {}
        }
    }

    /// Opens what to run, or folds it.
    pub(crate) fn fold(&mut self) {
        toggle("choice", &mut self.choice_open);
        if self.choice_open && dom::media(TIGHT) {
            self.inspect_open = false;
            self.selection = Selection::Nothing;
        }
    }

    /// Opens the inspector, or closes it. A panel in its place makes way.
    fn inspect(&mut self) {
        if let Some(panel) = self.host.covers_inspector(&self.presentation) {
            self.toggle_panel(panel);
            self.inspect_open = true;
            return;
        }
        // The inspector may be open because of a selection: closing it clears that too.
        let is_open = self.inspect_open || self.selection != Selection::Nothing;
        self.inspect_open = !is_open;
        self.selection = Selection::Nothing;
        self.make_room();
    }

    pub(crate) fn intend(&mut self, intent: Intent) {
        match intent {
            Intent::Select(selection) => {
                (self.selection, self.unasked) = (selection, None);
                self.log_from = None;
                if selection != Selection::Nothing {
                    // Where there is room for one part of the page, none opens by itself; but a step is read nowhere else.
                    if self.narrow && (self.tab != Tab::Closed || matches!(selection, Selection::Step(_))) {
                        self.tab = Tab::Inspect;
                    }
                    self.make_room();
                }
            }
            Intent::Command(command) => self.command(vec![command]),
            Intent::Commands(commands) => self.command(commands),
            Intent::Seek(step) => self.go(
                |run| {
                    run.seek(step);
                    true
                },
                "",
            ),
            Intent::Say(text) => self.say(Notice::hint(text)),
            Intent::Turn => self.tell_tale(Telltale::Turn),
        }
    }

    /// Folds the choice where there is no room for it over the inspector.
    pub(crate) fn make_room(&mut self) {
        if self.choice_open && dom::media(TIGHT) {
            self.fold();
        }
    }

    /// Does the first verb that goes by a letter to what is marked: what has the ring of the focus on the stage, else what is
    /// selected.
    pub(crate) fn do_verb(&mut self, letter: &'static str) {
        let ringed = hands::ringed();
        if let Some(heal) = ringed.and_then(|lit| healing(&self.run.frame, lit)) {
            // All that can be done to a fence: it is gone then, and with it what had the focus.
            if letter == verb_letter(&heal) {
                self.refocus(None);
                self.command(vec![heal]);
            } else {
                self.say(Notice::hint("A cut is marked: r or Enter heals it."));
            }
            return;
        }
        let mut scene = self.scene();
        scene.selection = ringed.map_or(self.selection, hands::selection);
        match verbs(&scene).into_iter().find(|verb| verb_letter(&verb.command) == letter) {
            Some(verb) => {
                if scene.selection != self.selection {
                    self.intend(Intent::Select(scene.selection));
                }
                self.command(vec![verb.command]);
            }
            None => self.say(Notice::hint(format!(
                "“{letter}” does nothing here. Select a node by 1 to 9: what can be done stands beside it."
            ))),
        }
    }

    pub(crate) fn beat(&mut self, wall_ms: f64) -> bool {
        let tempo = match self.tale.as_ref().map_or_else(|| tempo(self.speed), |own| own.tempo(self.still)) {
            // A thousand nodes that hear the same news are no thousand turning points.
            Tempo::Story(factor) if self.run.is_crowd() => Tempo::Clock(factor * CROWD_TEMPO),
            tempo => tempo,
        };
        match self.driver.beat(wall_ms, &mut self.run, &self.painter, tempo, self.still) {
            Beat::Moved => false,
            Beat::Stepped => {
                self.follow_address();
                true
            }
            Beat::Arrived => {
                self.take_step();
                true
            }
            Beat::Ended(_) => {
                self.playing = false;
                if let Some(error) = self.run.trouble.take() {
                    let told =
                        format!("This run can't go on as its link says: {error}. It ends before that.");
                    self.say(Notice::trouble(told));
                }
                self.past.here.bound_for.set(None);
                self.settled();
                self.painter.paint(self.run.frame.now.us() as f64);
                if std::mem::take(&mut self.plays_next) {
                    self.play();
                }
                true
            }
        }
    }

    /// Counts a frame, where the page measures itself.
    pub(crate) fn measure(&mut self, wall_ms: f64) {
        let Some(times) = &mut self.frame_times else { return };
        times.begin(wall_ms);
        if times.is_done() {
            times.report(self.run.frame.nodes.len(), self.run.frame.flights.len());
            self.frame_times = None;
            self.ask.emit(Ask::Pause);
        }
    }

    pub(crate) fn play(&mut self) {
        // A run that is on a long way is led on from where it is.
        self.run.stop_here();
        self.finish_glide();
        self.playing = true;
        self.driver.play(&self.run, &self.painter);
    }

    pub(crate) fn pause(&mut self) {
        self.plays_next = false;
        // A run that is still being opened rests when it is open: to stop it now would cut it.
        if self.run.way.as_ref().is_some_and(Way::opens) {
            return;
        }
        if self.run.way.is_some() {
            self.run.stop_here();
            self.moved();
        }
        self.finish_glide();
        self.driver.rest();
        if self.playing {
            self.playing = false;
            self.run.settle();
            // While time ran fast the last picture may have been of an earlier step.
            self.painter.paint(self.painter.now_us().max(self.run.frame.now.us() as f64));
            self.settled();
        }
    }

    pub(crate) fn replay(&mut self) {
        let from = self.run.story.map_or(0, |story| story.0);
        self.go(
            |run| {
                run.seek(from);
                true
            },
            "",
        );
        self.play();
    }

    /// Takes one step, and shows the way there unless the reader prefers less motion.
    pub(crate) fn step(&mut self) {
        self.pause();
        if self.still || !self.driver.glide(&self.run, &self.painter, None) {
            self.take_step();
        } else {
            self.past.here.bound_for.set(Some(self.run.session.look().present() + 1));
        }
    }

    pub(crate) fn finish_glide(&mut self) {
        if self.driver.is_gliding() {
            self.driver.rest();
            self.take_step();
        }
    }

    pub(crate) fn take_step(&mut self) {
        self.past.here.bound_for.set(None);
        let later = self.later_hands();
        if !self.run.step() {
            self.say(Notice::hint(why_idle(&self.run.frame)));
        }
        self.moved();
        if self.later_hands() < later {
            let step = self.run.frame.step - 1;
            self.offer_alone("Your hand did this before, and does it again.", step);
        }
    }

    /// Moves through the run; says `unmoved` if that was not possible.
    pub(crate) fn go(&mut self, journey: impl FnOnce(&mut Run) -> bool, unmoved: &str) {
        // A step that is still being shown was asked for: Back takes it back, not the one before it.
        self.run.stop_here();
        self.finish_glide();
        self.driver.rest();
        self.playing = false;
        let later = self.later_hands();
        if !journey(&mut self.run) {
            self.say(Notice::hint(unmoved));
        }
        self.moved();
        if later == 0 && self.later_hands() > 0 {
            let step = self.run.frame.step;
            self.offer_alone("What you did later is kept, and done again as the run goes on.", step);
        }
    }

    pub(crate) fn command(&mut self, commands: Vec<Command>) {
        self.run.stop_here();
        self.finish_glide();
        let branches = self.run.session.look().branches().len();
        for command in commands {
            let misfit = self.run.session.refusal(&command);
            let refused = misfit.or_else(|| {
                let refusal = self.run.command(command).err()?;
                Some(self.run.session.told(&refusal))
            });
            if let Some(told) = refused {
                self.say(Notice::hint(format!("Not possible: {told}.")));
                break;
            }
        }
        if self.run.session.look().branches().len() > branches {
            self.withdraw_alone();
            self.say(Notice::hint(if dom::remembers() {
                "From here on this is another future. The one before is kept: choose it under Branch."
            } else {
                "From here on this is another future. The one before stands under Branch, but this browser keeps nothing: \
                 copy its link before you reload."
            }));
        }
        // The picture does not leap back: what is in flight stays where it was seen.
        let (least, most) = (self.run.frame.now.us() as f64, self.run.frame.next_at.map(|at| at.us() as f64));
        let now_us = self.painter.now_us().min(most.unwrap_or(f64::MAX)).max(least);
        self.painter.paint(now_us);
        self.settled();
    }

    /// Begins an empty run by the present rules.
    pub(crate) fn afresh(&mut self, seed: u64) {
        let params = self.run.recipe.params.clone();
        let recipe = Recipe { params, seed, ..Recipe::new(self.run.entry.meta.slug) };
        self.open(Run::open(&recipe, None));
    }

    pub(crate) fn open(&mut self, opened: Result<Run, OpenError>) {
        match opened {
            Ok(run) => self.show(run),
            Err(error) => self.say(Notice::trouble(format!("This run can't be opened: {error}."))),
        }
    }

    /// Names the tab after what runs in it.
    pub(crate) fn entitle(&self) {
        dom::document().set_title(&format!("{} – Quorum Playground", layout::title(self)));
    }

    /// Goes on with a run that is on a long way, if it is: the address names where it is to stand.
    pub(crate) fn travel(&mut self) {
        self.past.here.bound_for.set(self.run.way.as_ref().map(Way::goal));
        self.driver.travel(&self.run);
        if std::mem::take(&mut self.run.is_alone) {
            self.say(Notice::hint("The other branches of this run could not be brought back."));
        }
    }

    /// The step has changed by a jump.
    pub(crate) fn moved(&mut self) {
        self.painter.paint(self.run.frame.now.us() as f64);
        self.travel();
        self.settled();
    }

    pub(crate) fn say(&mut self, notice: Notice) {
        if !notice.text.is_empty() {
            // Said once more, it stands last.
            self.notices.retain(|said| said.text != notice.text);
            if notice.weight == Weight::Trouble {
                embed::tell_trouble(&notice.text);
            }
            self.notices.push(notice);
            let ask = self.ask.clone();
            self.hints_due = Some(Timeout::new(HINT_MS, move || ask.emit(Ask::HintsOver)));
            let over = self.notices.len().saturating_sub(NOTICES_MAX);
            self.notices.drain(..over);
        }
    }
}

/// Opens a part of the page or folds it, and remembers that under its name.
fn toggle(name: &str, is_open: &mut bool) {
    *is_open = !*is_open;
    dom::remember(name, if *is_open { "open" } else { "folded" });
}

/// Whether the viewer left a part of the page open.
pub(crate) fn was_open(name: &str) -> bool {
    dom::remembered(name).as_deref() == Some("open")
}

/// A seed from 1 to 9,999: short enough to say aloud.
pub(crate) fn fresh_seed() -> u64 {
    getrandom::u32().map_or(1, |bits| u64::from(bits % 9_999) + 1)
}

/// Returns why no step can be taken from a frame.
pub(crate) fn why_idle(frame: &Frame) -> String {
    crate::why::first_request(frame).map_or_else(|| idle_words(frame.idle), Into::into)
}

/// Why nothing happens by itself.
pub(crate) fn idle_words(idle: Option<Idle>) -> String {
    match idle {
        None => String::new(),
        Some(Idle::NothingPending) => {
            "The run is at its end: no message is in flight and no timer runs.".into()
        }
        Some(Idle::Held { messages: 1 }) => {
            "One message waits: deliver it, heal the cut or resume the node.".into()
        }
        Some(Idle::Held { messages }) => {
            format!("{messages} messages wait: deliver one, heal the cut or resume the node.")
        }
        Some(Idle::Full) => "This run is as long as a link can hold. Go back, or begin another.".into(),
    }
}
