//! Captures a run's frames from its session.

use super::{Run, Zoom};
use crate::playback::marks::thinned;
use crate::playback::throttle::{LIVE_WAIT_FACTOR, RenderThrottle, WAIT_FACTOR};
use crate::ui::dom;
use playground_engine::tour::TourProgress;
use playground_engine::view::{Frame, Lens};
use std::rc::Rc;

/// The wall time after which a live cluster gets a new frame although it has taken no step, in milliseconds.
const LIVE_FRAME_MS: f64 = 200.0;
/// The most messages that the space-time diagram shows.
const DIAGRAM_MESSAGES_MAX: usize = 1_500;
/// A run is divided into this many intervals, each of which shows at most one mark.
const MARK_INTERVALS: u64 = 2_048;

impl Run {
    /// Returns whether [`Run::frame`] shows the session's current step.
    pub fn is_frame_current(&self) -> bool {
        self.session.borrow().present() == self.frame.step
    }

    /// Captures the frames of the current and the previous step, and the recipe. Call it when playback pauses.
    pub fn refresh(&mut self) {
        self.throttle = RenderThrottle::default();
        let step = self.session.borrow().present();
        let previous = step.checked_sub(1).map(|previous| {
            let mut session = self.session.borrow_mut();
            session.seek(previous);
            let frame = session.frame(&self.lens(true));
            session.seek(step);
            Rc::new(frame)
        });
        self.recipe = Rc::new(self.session.borrow().recipe());
        self.capture_frame();
        self.previous_frame = previous;
    }

    /// Captures the frame of the current step.
    pub fn capture_frame(&mut self) {
        self.capture(true);
    }

    /// Captures a frame during playback, and returns whether it did: only after new steps, and if the throttle allows it.
    /// A live cluster or a pair also gets frames between its steps.
    ///
    /// The frame has no node panels. The inspector asks the session for those of the selected node.
    pub fn capture_frame_if_due(&mut self) -> bool {
        let wait_factor =
            if self.plays_by_clock() && !self.is_large_cluster() { LIVE_WAIT_FACTOR } else { WAIT_FACTOR };
        let is_due = self.throttle.is_due(dom::wall_ms(), wait_factor);
        let is_old = self.plays_by_clock() && self.throttle.is_older_than(dom::wall_ms(), LIVE_FRAME_MS);
        let has_second_side_stepped =
            self.pair.is_some() && self.frame.next_at.zip(self.time).is_some_and(|(next, time)| next <= time);
        if self.is_frame_current() && !is_old && !has_second_side_stepped || !is_due {
            return false;
        }
        self.capture(false);
        self.throttle.start_render(dom::wall_ms());
        true
    }

    /// Captures a frame during a background seek. It leaves the space-time diagram empty, whose steps would have to be replayed.
    pub fn capture_progress_frame(&mut self) {
        self.replace_frame(true);
        self.illustrate_progress();
        self.previous_frame = None;
        self.spacetime = Rc::default();
    }

    /// Sets whether a tour is active. A tour's conditions read the nodes' panels from the frame, so a change recaptures the frame.
    pub fn set_has_tour(&mut self, has_tour: bool) {
        if std::mem::replace(&mut self.has_tour, has_tour) != has_tour {
            self.capture_frame();
        }
    }

    /// Sets the progress of the run's tour, and captures the pictures again if the tour step has changed.
    pub fn set_tour_progress(&mut self, progress: Option<&TourProgress>) {
        if self.tour_progress.as_ref().map(TourProgress::place) != progress.map(TourProgress::place) {
            self.tour_progress = progress.cloned();
            self.tour_screen = progress.map(|progress| progress.place().0).filter(|screen| *screen > 0);
            self.capture_frame();
        }
    }

    /// Zooms the space-time diagram.
    pub fn zoom(&mut self, zoom: Zoom) {
        let length = self.session.borrow().length();
        let end = self.session.borrow_mut().time_of(length);
        if self.window.zoom(zoom, end) {
            self.capture_frame();
        }
    }

    /// Updates the annotations during a background seek. The default annotations need no replay, but would show a built-in
    /// program's raw fields.
    pub(super) fn illustrate_progress(&mut self) {
        if self.entry.meta.is_built_in_program() {
            self.illustrate();
        } else {
            Rc::make_mut(&mut self.frame).annotate_with_defaults();
        }
    }

    /// Draws the figures and annotates the frame. The frame is new and not yet shared, so it is not copied.
    fn illustrate(&mut self) {
        let frame = Rc::make_mut(&mut self.frame);
        let mut figures = self.session.borrow_mut().illustrate(frame);
        if let Some(progress) = &self.tour_progress {
            progress.simplify(&mut figures, frame);
        }
        // If no rule explains the step, its title is its sentence, and calls a message what its arrow calls it.
        if let Some(title) = frame.annotations.step_title.take()
            && let Some(step) = frame.last.as_mut().filter(|step| step.whys.is_empty())
        {
            step.title = title;
        }
        self.narrate_live(&mut figures);
        self.figures = Rc::new(figures);
    }

    fn capture(&mut self, with_panels: bool) {
        let replaced = self.replace_frame(with_panels);
        if replaced.step != self.frame.step {
            self.previous_frame = (replaced.step + 1 == self.frame.step).then_some(replaced);
        }
        self.illustrate();
        self.capture_second_side();
        // The diagram of a large cluster would be one dark stripe.
        self.spacetime = if self.is_large_cluster() {
            Rc::default()
        } else {
            let (start, end) = self.window.range();
            Rc::new(self.session.borrow_mut().space_time(start, end, DIAGRAM_MESSAGES_MAX))
        };
    }

    /// Updates the frame, the findings, the time window and the marks, and returns the old frame.
    fn replace_frame(&mut self, with_panels: bool) -> Rc<Frame> {
        let mut session = self.session.borrow_mut();
        let time = self.time.unwrap_or(session.now());
        let frame = Rc::new(session.frame_at(time, &self.lens(with_panels)));
        self.findings = Rc::new(session.findings());
        self.window.follow(frame.now);
        let marks_version = (frame.head, session.marks().len());
        if std::mem::replace(&mut self.marks_version, marks_version) != marks_version {
            let pitch = (frame.head / MARK_INTERVALS).max(1) as f64;
            let shown = thinned(session.marks(), |mark| mark.step as f64, pitch);
            self.marks = Rc::new(shown.into_iter().map(|(_, mark)| mark).collect());
        }
        std::mem::replace(&mut self.frame, frame)
    }

    fn lens(&self, with_panels: bool) -> Lens {
        // A tour's conditions read the panels.
        let lens = Lens { panels: with_panels || self.has_tour, ..Lens::default() };
        if self.is_large_cluster() { Lens::BARE } else { lens }
    }
}
