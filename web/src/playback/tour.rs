//! A guided tour: one sentence at a time about an ordinary run, for somebody who is new to the subject.
//!
//! The sentences come from the protocol ([`playground_engine::tour`]). The tour only watches the run, so it follows whatever the
//! user does.
//!
//! Its progress follows from the run, so an address needs only the number of the screen to restore it.

use super::Run;
use super::speed::Speed;
use crate::ui::storage::Storage;
use playground_engine::action::Command;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::id::NodeId;
use playground_engine::protocol::Slider;
use playground_engine::recipe::Recipe;
use playground_engine::time::MS;
use playground_engine::tour::{TourProgress, TourStep};
use playground_engine::view::{CutLink, Frame, Lens};
use std::rc::Rc;

/// If the next tour step has not come after this many seconds of watching, the run has gone another way.
const OFF_TRACK_S: u64 = 30;

/// The progress of a tour.
pub(super) struct Tour {
    progress: TourProgress,
    /// Whether the user has pressed the button of the current tour step.
    is_action_taken: bool,
    /// The simulated time at which the current tour step began.
    step_start_us: u64,
    suggested_cut: Option<Rc<Frame>>,
    /// The tour steps so far, without recovery steps. The last is the current one.
    shown: Vec<ShownStep>,
    review: Option<Review>,
}

/// A tour step that has been shown.
struct ShownStep {
    progress: TourProgress,
    /// The step that the run was at when this tour step's text was shown.
    run_step: u64,
}

/// A look back at an earlier tour step. It changes nothing in the run, so the user need not repeat any action.
#[derive(Clone, Copy)]
struct Review {
    /// The index of that step in [`Tour::shown`].
    index: usize,
    /// The step of the run at which the tour goes on afterwards.
    return_step: u64,
}

/// What the page shows of a tour.
#[derive(Clone)]
pub struct TourView {
    /// The current sentence; empty before the first.
    pub sentence: String,
    /// The label of the button, while the tour waits for the user to act.
    pub action: Option<String>,
    /// The node that the sentence is about.
    pub node: NodeId,
    /// The slider that the user is asked to move.
    pub slider: Option<&'static Slider>,
    /// The frame as it would be after the network cut that the user is asked to make.
    pub suggested_cut: Option<Rc<Frame>>,
    /// The number of the tour step, from 1, and the number of steps.
    pub place: (usize, usize),
    /// Whether this is the last step.
    pub is_finished: bool,
    /// Whether the run has gone where the tour cannot follow.
    pub is_off_track: bool,
}

/// The result of [`Tour::advance`].
pub(super) enum Progress {
    /// The next tour step has not come yet.
    Waiting,
    /// The tour cannot go on from here, so time should stop.
    Blocked,
    /// A new tour step has begun, and the tour gives these commands.
    NewStep(Vec<Command>),
}

impl Tour {
    /// Returns the tour of a run, at the point that the run has reached; `None` if it has none.
    pub(super) fn resume(run: &Run) -> Option<Self> {
        let tour = run.entry.meta.tour.filter(|_| run.has_tour)?;
        let mut shown = Vec::new();
        // Without a screen, the tour has not begun at step 0, and otherwise has come as far as the run allows.
        let last =
            run.tour_screen.unwrap_or(if run.session.borrow().present() == 0 { 0 } else { usize::MAX });
        let progress =
            TourProgress::resumed(tour, &mut run.session.borrow_mut(), last, |progress, run_step| {
                record(&mut shown, progress, run_step)
            });
        let suggested_cut = suggested_cut(&progress, run);
        Some(Self {
            progress,
            is_action_taken: false,
            step_start_us: run.frame.now.us(),
            suggested_cut,
            shown,
            review: None,
        })
    }

    /// Notes the step of the run at which the current tour step is read, so that the user can go back to it.
    pub(super) fn record_step(&mut self, run: &Run) {
        record(&mut self.shown, &self.progress, run.frame.step);
    }

    /// Returns whether the user has gone back to an earlier tour step.
    pub(super) fn is_reviewing(&self) -> bool {
        self.review.is_some()
    }

    /// Goes back one tour step, and returns the step of the run to show; `None` at the first tour step.
    pub(super) fn back(&mut self, run: &Run) -> Option<u64> {
        let latest = Review { index: self.shown.len().checked_sub(1)?, return_step: run.frame.step };
        let review = self.review.unwrap_or(latest);
        let index = review.index.checked_sub(1)?;
        self.review = Some(Review { index, ..review });
        Some(self.shown[index].run_step)
    }

    /// Undoes one [`Tour::back`], and returns the step of the run to show.
    pub(super) fn forward(&mut self) -> Option<u64> {
        let review = self.review.take()?;
        let index = review.index + 1;
        if index + 1 == self.shown.len() {
            return Some(review.return_step);
        }
        self.review = Some(Review { index, ..review });
        Some(self.shown[index].run_step)
    }

    /// If the user has gone back, makes that tour step the current one. Call it when they change the run.
    pub(super) fn continue_from_review(&mut self, run: &Run) {
        let Some(Review { index, .. }) = self.review.take() else { return };
        self.shown.truncate(index + 1);
        self.progress = self.shown[index].progress.clone();
        self.suggested_cut = suggested_cut(&self.progress, run);
        self.is_action_taken = false;
        self.step_start_us = run.frame.now.us();
    }

    /// Returns the speed between two tour steps. With reduced motion the tour jumps to its next step, unless it waits for the user.
    pub(super) fn speed(&self, reduced_motion: bool) -> Speed {
        let jumps = reduced_motion && (self.is_action_taken || self.action_node().is_none());
        Speed::Clock(self.progress.tour().tempo as f64 / if jumps { 1.0 } else { 1_000.0 })
    }

    /// Returns how long the current sentence takes to read.
    pub(super) fn reading_ms(&self) -> u32 {
        self.progress.step().map_or(0, TourStep::reading_ms)
    }

    /// Returns the node on which the current tour step asks the user to act, if it does.
    pub(super) fn action_node(&self) -> Option<NodeId> {
        self.progress.step()?.turn.as_ref().map(|_| self.progress.who())
    }

    /// Returns whether this is the last tour step.
    pub(super) fn is_finished(&self) -> bool {
        let (step, steps) = self.progress.place();
        step == steps
    }

    /// Returns the progress up to the tour step on the screen, which is an earlier one if the user has gone back.
    pub(super) fn shown_progress(&self) -> &TourProgress {
        self.review.map_or(&self.progress, |review| &self.shown[review.index].progress)
    }

    /// Returns the commands of the current tour step's button, and notes that it was pressed.
    pub(super) fn take_action(&mut self, run: &Run) -> Vec<Command> {
        self.is_action_taken = true;
        self.progress.take_turn(&run.session.borrow(), &run.frame)
    }

    /// Goes to the next tour step if the run has reached it.
    pub(super) fn advance(&mut self, run: &Run) -> Progress {
        let was_recovering = self.progress.is_recovering();
        let next = self.progress.advance(&run.session.borrow(), &run.frame);
        // After a recovery step, the step before it is shown again.
        let has_recovered = was_recovering && !self.progress.is_recovering();
        match next.or(has_recovered.then(Vec::new)) {
            Some(commands) => {
                self.suggested_cut = suggested_cut(&self.progress, run);
                self.is_action_taken = false;
                self.step_start_us = run.frame.now.us();
                Progress::NewStep(commands)
            }
            None if was_recovering || self.is_off_track(&run.frame) => Progress::Blocked,
            None => Progress::Waiting,
        }
    }

    /// Returns what to show at a frame.
    pub(super) fn view(&self, frame: &Frame, playing: bool) -> TourView {
        if let Some(review) = self.review {
            return review_view(&self.shown[review.index].progress, frame);
        }
        let is_off_track = self.is_off_track(frame);
        let step = self.progress.step().filter(|_| !is_off_track);
        let action = step.and_then(|step| step.turn.as_ref());
        let after_action =
            action.map(|action| action.then).filter(|text| self.is_action_taken && !text.is_empty());
        let sentence = match after_action.or(step.map(|step| step.text)) {
            Some(template) => self.progress.words(template, frame),
            None if is_off_track => {
                "The run has taken a path that this tour does not cover. Start over, or play with a live cluster."
                    .into()
            }
            None => String::new(),
        };
        TourView {
            sentence,
            action: action
                .filter(|_| !self.is_action_taken)
                .map(|action| self.progress.words(action.verb, frame)),
            node: self.progress.who(),
            slider: step.and_then(|step| step.slider),
            suggested_cut: self.suggested_cut.clone().filter(|_| !self.is_action_taken && !playing),
            place: self.progress.place(),
            is_finished: self.is_finished(),
            is_off_track,
        }
    }

    fn is_off_track(&self, frame: &Frame) -> bool {
        frame.now.us().saturating_sub(self.step_start_us) > OFF_TRACK_S * self.progress.tour().tempo * MS
    }
}

/// Adds the current tour step to `shown`, unless it is there already or is a recovery step.
fn record(shown: &mut Vec<ShownStep>, progress: &TourProgress, run_step: u64) {
    if !progress.is_recovering() && progress.place().0 > shown.len() {
        shown.push(ShownStep { progress: progress.clone(), run_step });
    }
}

/// Returns what to show of an earlier tour step: its sentence, without the action that the user has already taken.
fn review_view(progress: &TourProgress, frame: &Frame) -> TourView {
    TourView {
        sentence: progress.step().map(|step| progress.words(step.text, frame)).unwrap_or_default(),
        action: None,
        node: progress.who(),
        slider: None,
        suggested_cut: None,
        place: progress.place(),
        is_finished: false,
        is_off_track: false,
    }
}

/// Opens the run with which a protocol's tour starts, or its first run if it has no tour.
///
/// # Errors
/// The tour's parameters are invalid.
pub fn open(entry: &'static Entry) -> Result<Run, OpenError> {
    let Some(tour) = entry.meta.tour else { return Run::first(entry) };
    let params = tour.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
    let mut run = Run::open(&Recipe { params, seed: tour.seed, ..Recipe::of(entry.meta) }, None)?;
    run.has_tour = true;
    Ok(run)
}

/// Returns whether the user has finished a protocol's tour in this browser.
pub fn was_finished(slug: &str) -> bool {
    Storage::Local.get(&finished_key(slug)).is_some()
}

/// Stores that the user has finished a protocol's tour.
pub(super) fn record_finished(slug: &str) {
    Storage::Local.set_setting(&finished_key(slug), "yes");
}

fn finished_key(slug: &str) -> String {
    format!("played-{slug}")
}

/// Returns the frame as it would be after the current tour step's action, if that is a network cut.
fn suggested_cut(progress: &TourProgress, run: &Run) -> Option<Rc<Frame>> {
    let session = run.session.borrow();
    let Command::Cut { from, to, .. } = progress.take_turn(&session, &run.frame).pop()? else { return None };
    let mut cuts = vec![];
    for &one in &from {
        for &other in &to {
            cuts.extend([(one, other), (other, one)].map(|(from, to)| CutLink { from, to, holds: false }));
        }
    }
    Some(Rc::new(Frame { cuts: cuts.into(), ..session.frame(&Lens::BARE) }))
}
