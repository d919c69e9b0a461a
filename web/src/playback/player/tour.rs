//! Plays a run under a tour: time stops at each sentence until the user goes on, and then runs until the next is due.

use super::{Player, PlayerEvent};
use crate::playback::tour::{self, Progress, Tour, TourView};
use crate::ui::dom;

/// How long one animation frame may spend on a tour's steps.
const CATCH_UP_MS: f64 = 20.0;

/// The most steps that are skipped on the way to the next tour step. The rest is played.
const SKIPPED_STEPS_MAX: usize = 500;

impl Player {
    /// Returns what to show of the tour, if there is one.
    pub fn tour_view(&self) -> Option<TourView> {
        Some(self.tour.as_ref()?.view(&self.run.frame, self.playing))
    }

    /// Returns whether a tour is under way.
    pub fn has_tour(&self) -> bool {
        self.tour.is_some()
    }

    /// Ends the tour, and leaves the run as it is.
    pub fn end_tour(&mut self) {
        self.tour = None;
        self.is_reading = false;
        self.show_tour_notation();
        self.run.set_has_tour(false);
        self.events.push(PlayerEvent::Moved);
    }

    /// Returns whether the user has gone back to an earlier tour step.
    pub fn is_reviewing_tour(&self) -> bool {
        self.tour.as_ref().is_some_and(Tour::is_reviewing)
    }

    /// Shows the previous tour step, with the run as it was then. At the first tour step, does nothing.
    pub fn previous_tour_step(&mut self) {
        if self.tour_view().is_some_and(|view| view.place.0 > 1) {
            self.pause();
            let step = self.tour.as_mut().and_then(|tour| tour.back(&self.run));
            self.hold_tour_at(step);
        }
    }

    /// Undoes one [`Player::previous_tour_step`].
    pub fn next_tour_step(&mut self) {
        let step = self.tour.as_mut().and_then(Tour::forward);
        self.hold_tour_at(step);
    }

    /// Goes on to the next tour step, and takes the current tour step's action, if any.
    pub fn skip_tour_step(&mut self) {
        match self.tour_view() {
            _ if self.is_reviewing_tour() => self.next_tour_step(),
            Some(view) if view.action.is_some() => self.take_tour_action(),
            Some(view) if !view.is_finished && !view.is_off_track => self.hurry_tour(),
            _ => {}
        }
    }

    /// Plays on to the next tour step. If the run is on its way there already, skips the rest of the way.
    fn hurry_tour(&mut self) {
        if self.playing {
            self.pause();
            for _ in 0..SKIPPED_STEPS_MAX {
                if self.run.frame.next_at.is_none() || self.tour_view().is_none_or(|view| view.is_off_track) {
                    break;
                }
                self.take_step();
                if self.advance_tour() {
                    return;
                }
            }
        }
        self.resume_tour();
    }

    /// Goes to a step of the run, if there is one to go to, and waits there for the user.
    fn hold_tour_at(&mut self, step: Option<u64>) {
        let (Some(tour), Some(step)) = (&self.tour, step) else { return };
        self.events.push(PlayerEvent::TourStep(tour.action_node().filter(|_| !tour.is_reviewing())));
        self.is_reading = true;
        self.show_tour_notation();
        self.run.seek(step);
        self.after_jump();
    }

    /// Does what the current tour step asks the user to do.
    pub fn take_tour_action(&mut self) {
        let Some(tour) = &mut self.tour else { return };
        let commands = tour.take_action(&self.run);
        self.apply_commands(commands);
        self.resume_tour();
    }

    /// Goes on with the tour after the user has acted or pressed Next.
    pub fn resume_tour(&mut self) {
        if let Some(tour) = &mut self.tour {
            tour.continue_from_review(&self.run);
            self.is_reading = false;
            self.advance_tour();
            if !self.is_reading {
                self.play();
            }
        }
    }

    /// Starts the next tour step if the run has reached it, and returns whether the page must render.
    pub fn advance_tour(&mut self) -> bool {
        let (Some(tour), false) = (&mut self.tour, self.is_reading) else { return false };
        let commands = match tour.advance(&self.run) {
            Progress::NewStep(commands) => commands,
            Progress::Blocked if self.playing => {
                self.pause();
                return true;
            }
            Progress::Blocked | Progress::Waiting => return false,
        };
        let reading_ms = tour.reading_ms();
        self.is_reading = true;
        self.events.push(PlayerEvent::TourStep(tour.action_node()));
        if tour.is_finished() {
            tour::record_finished(self.run.entry.meta.slug);
        }
        self.pause();
        self.show_tour_notation();
        if !commands.is_empty() {
            self.apply_commands(commands);
        }
        if let Some(tour) = &mut self.tour {
            tour.record_step(&self.run);
        }
        if !self.reduced_motion {
            self.driver.drift(&self.run, &self.painter, f64::from(reading_ms));
        }
        true
    }

    /// Lets the run's pictures hide what the tour has not named up to the tour step on the screen.
    pub(super) fn show_tour_notation(&mut self) {
        self.run.set_tour_progress(self.tour.as_ref().map(Tour::shown_progress));
    }

    /// Takes the remaining steps of an animation frame one by one, until a tour step stops them.
    pub(super) fn catch_up_tour(&mut self, wall_ms: f64) {
        let deadline_ms = dom::wall_ms() + CATCH_UP_MS;
        while self.tour.is_some()
            && !self.advance_tour()
            && self.playing
            && dom::wall_ms() < deadline_ms
            && self.on_animation_frame(wall_ms)
        {}
    }
}
