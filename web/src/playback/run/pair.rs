//! What a run has only if it is a pair: see [`playground_course::pair`]. One player moves both sides by one displayed time.

use super::Run;
use crate::playback::SharedSession;
use crate::protocols;
use playground_course::live::{self, later_time_us};
use playground_course::pair::Follower;
use playground_engine::entry::OpenError;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::figure::Figure;
use playground_engine::view::{Frame, Lens};
use std::cell::RefCell;
use std::rc::Rc;

/// The longest wall time that the story of a pair takes at the normal speed, in microseconds.
const STORY_WALL_US_MAX: f64 = 30e6;

/// The second side of a pair, at the time of the run's frame.
#[derive(Clone)]
pub struct Pair {
    /// Moves `session`.
    pub follower: Rc<RefCell<Follower>>,
    /// The second side's session.
    pub session: SharedSession,
    /// The second side's frame.
    pub frame: Rc<Frame>,
    /// The second side's figures.
    pub figures: Rc<Vec<Figure>>,
}

impl Pair {
    /// Opens the second side of `first` at step 0. Returns `None` if the run is not a pair.
    pub(super) fn open(first: &Session) -> Result<Option<Self>, OpenError> {
        Ok(Follower::open(protocols::catalogue(), first)?.map(|(follower, mut session)| {
            let (frame, figures) = capture(&mut session, Time(0));
            let follower = Rc::new(RefCell::new(follower));
            Self {
                follower,
                session: SharedSession::new(session),
                frame: Rc::new(frame),
                figures: Rc::new(figures),
            }
        }))
    }
}

impl Run {
    /// Brings the second side to the displayed time. Both frames then end at the next step of either side.
    pub(super) fn capture_second_side(&mut self) {
        let Some(pair) = &mut self.pair else { return };
        let (mut first, mut second) = (self.session.borrow_mut(), pair.session.borrow_mut());
        let now = self.time.unwrap_or_default().max(first.now());
        pair.follower.borrow_mut().follow(&mut first, &mut second, now);
        let (mut frame, figures) = capture(&mut second, now);
        let next_at =
            first.next_step_end().into_iter().chain(second.next_step_end().filter(|next| *next > now)).min();
        for own in [&mut frame, Rc::make_mut(&mut self.frame)] {
            (own.now, own.next_at) = (now, next_at);
            own.idle = own.idle.filter(|_| next_at.is_none());
        }
        (pair.frame, pair.figures) = (Rc::new(frame), Rc::new(figures));
    }

    /// Goes to the next step of a pair's second side if that comes before the next step of the first, and returns whether it did.
    pub(super) fn step_second_side(&mut self) -> bool {
        let own = self.session.borrow().next_step_end();
        let next = self.frame.next_at.filter(|next| self.pair.is_some() && own.is_none_or(|own| *next < own));
        self.time = next;
        next.is_some()
    }

    /// Returns the simulated seconds per second at which a pair plays: slow enough to follow a message, unless the story is long.
    pub fn pair_speed(&self) -> f64 {
        let session = self.session.borrow();
        let story_us =
            self.story.map_or(0, |story| session.time_of(story.end).since(session.time_of(story.start)));
        live::speed(&session).max(story_us as f64 / STORY_WALL_US_MAX)
    }

    /// Like [`later_time_us`]. In a pair, time passes faster only while both sides are quiet.
    pub fn later_time_us(&self, now_us: f64, wall_us: f64, speed: f64) -> f64 {
        let frames = [&self.frame].into_iter().chain(self.pair.as_ref().map(|pair| &pair.frame));
        frames.map(|frame| later_time_us(frame, now_us, wall_us, speed)).fold(f64::MAX, f64::min)
    }
}

/// Returns the illustrated frame and the figures of a session at `time`, without the finer notation.
fn capture(session: &mut Session, time: Time) -> (Frame, Vec<Figure>) {
    let is_large = session.members().len() > super::LARGE_CLUSTER_NODES;
    let mut frame = session
        .frame_at(time, &if is_large { Lens::BARE } else { Lens { panels: false, ..Lens::default() } });
    let mut figures = session.illustrate(&mut frame);
    if let Some(tour) = session.meta().tour {
        tour.hide_fine_notation(&mut figures, &mut frame);
    }
    (frame, figures)
}
