//! What a run has only if it is a live cluster: see [`playground_course::live`].

use super::Run;
use playground_course::address::Mode;
use playground_course::live::{self, CauseFinder, Narration, front};
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::Recipe;
use playground_engine::time::Time;
use playground_engine::view::figure::Figure;
use std::rc::Rc;

/// The state of a live cluster.
pub struct Live {
    /// The normal speed, in simulated seconds per second.
    pub speed: f64,
    /// Whether the user has paused the cluster. An idle cluster does not play either, but is not paused.
    pub is_paused: bool,
    /// Whether the cluster opened paused and has not played yet. The user's first command then starts it.
    pub waits_for_user: bool,
    /// Whether the figures show the notation that is hidden at first, such as watermarks and digests.
    pub shows_notation: bool,
    /// Whether this is the cluster of the front page, whose address is that of the site.
    pub is_front: bool,
    /// What the page says about the run's frame.
    pub narration: Rc<Narration>,
    finder: CauseFinder,
}

impl Run {
    /// Opens a new live cluster with the settings of `start`.
    ///
    /// # Errors
    /// See [`live::open`].
    pub fn live(entry: &'static Entry, start: &Recipe) -> Result<Self, OpenError> {
        let session = live::open(entry, start)?;
        let waits_for_user = live::waits_for_user(entry);
        let commands = session.recipe().commands.len();
        let mut run = Self::new(entry, None, session, None, commands)?.into_live(None, waits_for_user);
        if let Some(live) = &mut run.live {
            live.waits_for_user = waits_for_user;
        }
        Ok(run)
    }

    /// Opens the cluster of the front page, at `elapsed_ms` of its recording.
    ///
    /// # Errors
    /// See [`front::open`].
    pub fn front(entry: &'static Entry, elapsed_ms: u32, is_paused: bool) -> Result<Self, OpenError> {
        let playback = front::open(entry, elapsed_ms)?;
        let (time, commands) = (playback.now(), playback.session.recipe().commands.len());
        let mut run =
            Self::new(entry, None, playback.session, None, commands)?.into_live(Some(time), is_paused);
        if let Some(live) = &mut run.live {
            live.is_front = true;
        }
        Ok(run)
    }

    /// Returns whether the run is the cluster of the front page.
    pub fn is_front(&self) -> bool {
        self.live.as_ref().is_some_and(|live| live.is_front)
    }

    /// Makes this run a live cluster, which plays by the clock and never stops by itself while an event is pending.
    #[must_use]
    pub fn into_live(self, time: Option<Time>, is_paused: bool) -> Self {
        let speed = live::speed(&self.session.borrow());
        let (narration, finder) = Default::default();
        let live = Some(Live {
            speed,
            is_paused,
            waits_for_user: false,
            shows_notation: false,
            is_front: false,
            narration,
            finder,
        });
        let mut run =
            Self { live, time, scenario: None, scenario_steps: None, story: None, measured_from: 0, ..self };
        if run.pending_seek.is_none() {
            run.capture_frame();
        }
        run
    }

    /// Returns whether the run is a live cluster.
    pub fn is_live(&self) -> bool {
        self.live.is_some()
    }

    /// Notes whether the user has paused a live cluster.
    pub fn set_paused(&mut self, is_paused: bool) {
        if let Some(live) = &mut self.live {
            live.is_paused = is_paused;
            live.waits_for_user &= is_paused;
        }
    }

    /// Shows or hides the finer notation of a live cluster's figures.
    pub fn show_notation(&mut self, is_shown: bool) {
        if let Some(live) = &mut self.live {
            live.shows_notation = is_shown;
            self.capture_frame();
        }
    }

    /// Returns the mode of an address that shows this run as it is now.
    pub fn mode(&self) -> Mode {
        match &self.live {
            _ if self.has_tour => Mode::Tour { screen: self.tour_screen },
            Some(live) => {
                let time = self.time.filter(|time| *time > self.session.borrow().now());
                Mode::Live { time, is_paused: live.is_paused }
            }
            None => Mode::Plain,
        }
    }

    /// Hides the finer notation of a pair, and of a live cluster unless `shows_notation` is set. For a live cluster alone, moves the main
    /// figure's conclusion into the narration.
    pub(super) fn narrate_live(&mut self, figures: &mut Vec<Figure>) {
        let hides_notation =
            self.pair.is_some() || self.live.as_ref().is_some_and(|live| !live.shows_notation);
        if let Some(tour) = self.entry.meta.tour.filter(|_| hides_notation) {
            tour.hide_fine_notation(figures, Rc::make_mut(&mut self.frame));
        }
        let Some(live) = &mut self.live else { return };
        let session = &mut self.session.borrow_mut();
        // A side of a pair shows the conclusion itself.
        let figures = if self.pair.is_some() { &mut figures.clone() } else { figures };
        live.narration = Rc::new(Narration::of(session, &mut live.finder, &self.frame, figures));
    }
}
