//! Plays a live cluster for a given wall time, at the pace of the page.

use super::{CauseFinder, Narration, later_time_us, speed};
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Frame, Lens};

/// A live cluster and its displayed time.
pub struct Playback {
    /// The session, at the last step before the displayed time.
    pub session: Session,
    /// The displayed time, in microseconds.
    pub now_us: f64,
    finder: CauseFinder,
}

/// What the page shows of a live cluster at one time, without the finer notation.
pub struct Screen {
    /// The illustrated frame.
    pub frame: Frame,
    /// The system's figures.
    pub figures: Vec<Figure>,
    /// The sentence and the causes.
    pub narration: Narration,
}

impl Playback {
    /// Starts at the time of the session's current step.
    pub fn new(session: Session) -> Self {
        Self { now_us: session.now().us() as f64, session, finder: CauseFinder::default() }
    }

    /// Plays for `wall_ms`, as if that were one animation frame.
    pub fn advance(&mut self, wall_ms: u32) {
        let frame = self.session.frame(&Lens::BARE);
        if frame.next_at.is_some() {
            self.now_us = later_time_us(&frame, self.now_us, f64::from(wall_ms) * 1e3, speed(&self.session));
        }
        while self.session.next_at().is_some_and(|next| next <= self.now()) && self.session.step() {}
    }

    /// Returns the displayed time.
    pub fn now(&self) -> Time {
        Time(self.now_us as u64)
    }

    /// Returns the screen at the displayed time.
    pub fn screen(&mut self) -> Screen {
        let mut frame = self.session.frame_at(self.now(), &Lens::default());
        let mut figures = self.session.illustrate(&mut frame);
        if let Some(tour) = self.session.meta().tour {
            tour.hide_fine_notation(&mut figures, &mut frame);
        }
        let narration = Narration::of(&mut self.session, &mut self.finder, &frame, &mut figures);
        Screen { frame, figures, narration }
    }
}
