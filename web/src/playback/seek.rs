//! A long way through a run: to its end while it is opened, or to a step far off. It is gone in slices, so that the page
//! stays alive; meanwhile the page shows how far it is, and a button that ends the way where it is.

use crate::app::App;
use crate::ask::Ask;
use crate::dom;
use crate::run::Run;
use crate::scene::Intent;
use crate::tag::{button, div, words};
use playground_core::registry::OpenError;
use playground_core::session::Session;
use yew::Html;

/// Longest time the engine may take before the page shows where the run is. Milliseconds.
pub const MOMENT_MS: f64 = 100.0;
/// Time between two looks at the clock, about. A step of a hundred replicas that sign may take longer alone.
const LOOK_MS: f64 = 2.0;
/// Most steps between two looks.
const STEPS_MAX: u64 = 1 << 14;

/// A way that is not at its end yet.
#[derive(Debug, Clone, PartialEq)]
pub struct Way {
    to: u64,
    /// Where to go once the run is open; `None` if it is.
    opens_at: Option<u64>,
    /// Whether it is the way on which the run is opened.
    is_first: bool,
    reached: Option<u64>,
    /// Steps to take before the next look at the clock.
    steps: u64,
}

impl Way {
    /// To a step.
    pub fn to(step: u64) -> Self {
        Self { to: step, opens_at: None, is_first: false, reached: None, steps: 16 }
    }

    /// To the end of a recipe of so many steps, and from there to the step to open at.
    pub fn opening(length: u64, step: Option<u64>) -> Self {
        Self { opens_at: Some(step.unwrap_or(length)), is_first: true, ..Self::to(length) }
    }

    /// The step at which the run is to stand.
    pub fn goal(&self) -> u64 {
        self.opens_at.unwrap_or(self.to)
    }

    /// Whether the run is still being opened.
    pub fn opens(&self) -> bool {
        self.opens_at.is_some()
    }

    /// Goes on for so many milliseconds. `Ok(true)` at the end of the way.
    ///
    /// # Errors
    /// A command of the recipe can't be done: the run ends before it.
    pub fn go_on(&mut self, session: &mut dyn Session, for_ms: f64) -> Result<bool, OpenError> {
        let begun_ms = dom::wall_ms();
        let mut now_ms = begun_ms;
        while now_ms - begun_ms < for_ms {
            let reached = session.approach(self.to, self.steps)?;
            // Where nothing more can happen the run stands still.
            if reached == self.to || self.reached.replace(reached) == Some(reached) {
                match self.opens_at.take().filter(|step| *step < reached) {
                    Some(step) => *self = Self { is_first: self.is_first, ..Self::to(step) },
                    None => return Ok(true),
                }
            }
            let took_ms = dom::wall_ms() - now_ms;
            now_ms += took_ms;
            self.steps = if took_ms > LOOK_MS { self.steps / 2 } else { self.steps * 2 }.clamp(1, STEPS_MAX);
        }
        Ok(false)
    }
}

/// How far the run is, while it is on a long way.
pub fn draw(app: &App) -> Html {
    let Some(way) = &app.run.way else { return Html::default() };
    let (step, verb) =
        (app.run.frame.step, if way.opens() { "Opening the run" } else { "Going through the run" });
    let told = format!("{verb}: step {step} of {}", way.to);
    let bar = div("progress", "way-bar").number("max", way.to.max(1)).number("value", step);
    let stop = button("press", Ask::press(&app.ask, Ask::StopHere)).text("Stop here");
    div("div", "notice way").put(words("p", told)).put(bar.set("aria-label", verb)).put(stop).done()
}

/// Said to whoever leads a run that is still being opened.
pub const UNOPENED: &str = "This run is still being opened: wait, or press “Stop here” and go on from there.";

/// Whether something leads the run elsewhere or does something to it, which a run can't bear that is still being opened.
pub fn leads(ask: &Ask) -> bool {
    match ask {
        Ask::Letter(ask) => leads(ask),
        Ask::Intent(intent) => !matches!(intent, Intent::Select(_) | Intent::Say(_)),
        Ask::Toggle | Ask::Play | Ask::Step | Ask::Back | Ask::Start | Ask::Replay => true,
        Ask::NextMark | Ask::PreviousMark | Ask::Branch(_) | Ask::Verb(_) | Ask::Rule(_) => true,
        Ask::Follow { .. } => true,
        _ => false,
    }
}

impl Run {
    /// Goes on towards where the run is to stand, for so many milliseconds. `true` once it stands there.
    pub fn go_on(&mut self, for_ms: f64) -> bool {
        let Some(way) = &mut self.way else { return true };
        let is_first = way.is_first;
        let gone = way.go_on(&mut **self.session.look(), for_ms);
        if matches!(gone, Ok(false)) {
            return false;
        }
        self.trouble = gone.err();
        self.arrive(is_first);
        true
    }

    /// Ends a long way where the run is.
    pub fn stop_here(&mut self) {
        if let Some(way) = self.way.take() {
            self.session.look().end_here();
            self.arrive(way.is_first);
        }
    }
}
