//! The driver of simulated time. Wall time ends here: an animation frame says how long the last one took, and that
//! becomes simulated time, by the clock or as [`crate::pace`] has it. While nothing moves no frame is asked for.

use crate::ahead::Ahead;
use crate::dom;
use crate::pace::{Pace, Thought};
use crate::run::Run;
use crate::scene::Painter;
use crate::speed::Tempo;
use crate::why::{add_others, is_background};
use playground_core::session::Ran;
use playground_core::tale::READING_MS;
use playground_core::time::Time;
use playground_core::view::{Frame, StepView};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::Callback;

/// Longest time one frame may stand for: on return from a hidden tab nothing leaps.
const FRAME_MS_MAX: f64 = 100.0;
/// Time a frame may spend in the engine.
pub(crate) const ENGINE_MS_MAX: f64 = 6.0;
/// Steps taken between two looks at the clock.
const STEPS_AT_ONCE: u64 = 64;
/// Time a frame may spend in the engine while nothing else moves.
const WAY_MS_MAX: f64 = 24.0;
/// Time between two pictures of a long way.
const GLIMPSE_MS: f64 = 400.0;
/// How long a single step is seen to take.
const TWEEN_MS: f64 = 250.0;
/// A run too long to be opened a second time is played by the clock, at this speed.
const UNSCOUTED: f64 = 1.0 / 30.0;

/// The motion of the picture.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Motion {
    /// Nothing.
    Rest,
    /// Time runs.
    Playing {
        /// When the last frame came.
        last_ms: Option<f64>,
    },
    /// The picture glides towards the time of the next step. That is taken then, unless somebody reads meanwhile.
    Gliding {
        /// From this simulated time.
        from_us: f64,
        /// To this one.
        to_us: f64,
        /// Since this wall time.
        begun_ms: Option<f64>,
        /// So long, if the step is not to be taken.
        reads_ms: Option<f64>,
    },
    /// The run is on a long way: [`Run::way`].
    Travelling {
        /// When its last picture was taken.
        seen_ms: f64,
    },
}

/// The result of an animation frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Beat {
    /// Things moved; the step is the same.
    Moved,
    /// Steps were taken.
    Stepped,
    /// The run stopped by itself.
    Ended(Ran),
    /// A glide is over: take the step.
    Arrived,
}

/// The loop of animation frames.
pub struct Driver {
    motion: Motion,
    sim_us: f64,
    pace: Pace,
    ahead: Option<Ahead>,
    /// The picture whose sentence stays although time goes on, and by the clock until when.
    told: Option<(Rc<Frame>, f64)>,
    /// The step at which time ran out last.
    ended: u64,
    on_frame: Closure<dyn Fn(f64)>,
    asked: Option<i32>,
}

impl Driver {
    /// A driver at rest, which will call `on_frame` with wall time in milliseconds.
    pub fn new(on_frame: Callback<f64>) -> Self {
        let on_frame = Closure::new(move |wall_ms| on_frame.emit(wall_ms));
        let pace = Pace::default();
        Self {
            motion: Motion::Rest,
            sim_us: 0.0,
            pace,
            ahead: None,
            told: None,
            ended: 0,
            on_frame,
            asked: None,
        }
    }

    /// The picture whose sentence is told: the present one at rest; while time runs the last that was worth a sentence, and where
    /// that ends with routine it stays.
    pub fn told(&self, run: &Run) -> Rc<Frame> {
        let is_routine = || run.frame.last.as_ref().is_some_and(is_background);
        let ends_idly = || self.motion == Motion::Rest && self.ended == run.frame.step && is_routine();
        let is_playing = matches!(self.motion, Motion::Playing { .. });
        let told = self.told.as_ref().filter(|_| is_playing || ends_idly());
        told.map_or_else(|| run.frame.clone(), |(frame, _)| frame.clone())
    }

    /// Whether a single step is being shown.
    pub fn is_gliding(&self) -> bool {
        matches!(self.motion, Motion::Gliding { reads_ms: None, .. })
    }

    /// Lets time run from where the picture stands.
    pub fn play(&mut self, run: &Run, painter: &Painter) {
        self.told = None;
        self.sim_us = painter.now_us();
        self.pace.begin(run.frame.step);
        self.motion = Motion::Playing { last_ms: None };
        self.ask();
    }

    /// Goes on with a run that is on a long way, if it is.
    pub fn travel(&mut self, run: &Run) {
        if run.way.is_some() {
            self.told = None;
            self.motion = Motion::Travelling { seen_ms: 0.0 };
            self.ask();
        }
    }

    /// Stops whatever moves, where it is.
    pub fn rest(&mut self) {
        self.motion = Motion::Rest;
        self.told = None;
        self.unask();
    }

    /// Shows the way to the next step's time; `false` if there is no way to show. With `reads_ms` the picture only lives on so long
    /// while a sentence is read: timers run down and messages fly, but no step is taken.
    pub fn glide(&mut self, run: &Run, painter: &Painter, reads_ms: Option<f64>) -> bool {
        let from_us = painter.now_us();
        let to_us = run.frame.next_at.map_or(from_us, |at| at.us() as f64);
        if to_us <= from_us {
            return false;
        }
        self.motion = Motion::Gliding { from_us, to_us, begun_ms: None, reads_ms };
        self.ask();
        true
    }

    /// One animation frame. With `still` a story goes from one sentence to the next without showing the way.
    pub fn beat(
        &mut self,
        wall_ms: f64,
        run: &mut Run,
        painter: &Painter,
        tempo: Tempo,
        still: bool,
    ) -> Beat {
        self.asked = None;
        match self.motion {
            Motion::Rest => Beat::Moved,
            Motion::Travelling { .. } if run.go_on(WAY_MS_MAX) => self.end(run, Ran::Reached),
            Motion::Travelling { seen_ms } => {
                self.ask();
                if wall_ms - seen_ms < GLIMPSE_MS {
                    return Beat::Moved;
                }
                self.motion = Motion::Travelling { seen_ms: wall_ms };
                run.glimpse();
                painter.paint(run.frame.now.us() as f64);
                Beat::Stepped
            }
            Motion::Gliding { from_us, to_us, begun_ms, reads_ms } => {
                let begun_ms = begun_ms.unwrap_or(wall_ms);
                let part = ((wall_ms - begun_ms) / reads_ms.unwrap_or(TWEEN_MS)).clamp(0.0, 1.0);
                painter.paint(from_us + (to_us - from_us) * part);
                if part == 1.0 {
                    self.motion = Motion::Rest;
                    return if reads_ms.is_none() { Beat::Arrived } else { Beat::Moved };
                }
                self.motion = Motion::Gliding { from_us, to_us, begun_ms: Some(begun_ms), reads_ms };
                self.ask();
                Beat::Moved
            }
            Motion::Playing { last_ms } => {
                let passed_ms = (wall_ms - last_ms.unwrap_or(wall_ms)).clamp(0.0, FRAME_MS_MAX);
                self.motion = Motion::Playing { last_ms: Some(wall_ms) };
                let beat = match tempo {
                    Tempo::Story(factor) => self.tell(run, passed_ms * factor, still),
                    // A tale looks at every step: its sentence must not come after what it speaks of has changed.
                    Tempo::Clock(speed) if run.is_told => {
                        self.sim_us += passed_ms * speed * 1_000.0;
                        self.advance(run, run.frame.step + 1)
                    }
                    Tempo::Clock(speed) => self.run_on(run, passed_ms * speed, wall_ms),
                };
                // Moving parts belong to the picture: they stand still while steps go by of which none is taken.
                if run.is_pictured() {
                    painter.paint(
                        run.frame.next_at.map_or(self.sim_us, |next| self.sim_us.min(next.us() as f64)),
                    );
                }
                if !matches!(beat, Beat::Ended(_)) {
                    self.ask();
                }
                beat
            }
        }
    }

    /// Lets time run by the clock. A turning point's sentence stays until it can have been read, or the next one comes.
    fn run_on(&mut self, run: &mut Run, passed_ms: f64, wall_ms: f64) -> Beat {
        let before = run.frame.step;
        self.sim_us += passed_ms * 1_000.0;
        // Whoever turns to the story meanwhile goes on from here.
        self.pace.begin(before);
        let beat = self.advance(run, u64::MAX);
        if matches!(beat, Beat::Ended(_)) {
            return beat;
        }
        let last = run.marks.iter().rev().find(|mark| mark.step <= run.frame.step);
        if let Some(mark) = last.filter(|mark| mark.step > before) {
            let step = run.session.look().steps(mark.step..mark.step + 1).pop();
            let stays_ms = step.as_ref().map_or(0.0, |step| Thought::of(step, None).reading_ms());
            let frame =
                if mark.step == run.frame.step { run.frame.clone() } else { only_told(run, mark.step, step) };
            self.told = Some((frame, wall_ms + stays_ms));
        }
        match &mut self.told {
            Some((_, until_ms)) if *until_ms <= wall_ms => {
                self.told = None;
                Beat::Stepped
            }
            Some((_, until_ms)) => {
                // A sentence of the story, from which somebody turned to the clock, has no end of its own.
                *until_ms = until_ms.min(wall_ms + f64::from(READING_MS.1));
                beat
            }
            None => beat,
        }
    }

    /// Lets time run as a story.
    fn tell(&mut self, run: &mut Run, passed_ms: f64, still: bool) -> Beat {
        if !self.ahead.as_mut().is_some_and(|ahead| ahead.goes_by(&run.recipe)) {
            // Somebody has done something: what is coming may have changed.
            self.ahead = Some(Ahead::of(run));
            if self.told.is_some() {
                self.told = Some((run.frame.clone(), f64::MAX));
                self.pace.turn(run.frame.step);
            }
        }
        let ahead = self.ahead.as_mut().filter(|ahead| ahead.scout.is_some());
        if ahead.is_some_and(|ahead| !ahead.is_there()) {
            return Beat::Moved;
        }
        let Some(Ahead { scout: Some(scout), .. }) = &mut self.ahead else {
            self.sim_us += passed_ms * 1_000.0 * UNSCOUTED;
            return self.advance(run, u64::MAX);
        };
        let end = run.steps_to_end().filter(|steps| *steps > 0).map(|steps| run.frame.step + steps);
        let here = (run.frame.step, self.sim_us);
        let Some(place) = self.pace.pass(passed_ms, here, end, still, scout) else {
            return self.end(run, Ran::Idle);
        };
        let told = self.told.get_or_insert_with(|| (run.frame.clone(), f64::MAX)).0.step;
        self.sim_us = place.now_us;
        let beat = self.advance(run, place.step);
        if place.is_told
            && !matches!(beat, Beat::Ended(_))
            && run.frame.step == place.step
            && told != place.step
        {
            self.told = Some((told_of(run, &self.pace.others()), f64::MAX));
        }
        beat
    }

    /// Brings the run up to the time shown, within the frame's budget, and no further than to a step.
    fn advance(&mut self, run: &mut Run, last: u64) -> Beat {
        let until = Time(self.sim_us as u64);
        let next_at = run.session.look().next_at();
        match next_at {
            None => return self.end(run, Ran::Idle),
            Some(at) if at > until || run.session.look().present() >= last => return glance(run, last),
            Some(_) => {}
        }
        let begun_ms = dom::wall_ms();
        let ran = loop {
            // Time stops where the story ends; played on from there, it runs.
            let to_end = run.steps_to_end().filter(|steps| *steps > 0);
            let to_last = last - run.session.look().present();
            let steps = to_end.unwrap_or(STEPS_AT_ONCE).min(STEPS_AT_ONCE).min(to_last);
            let ran = run.session.look().run_until(until, steps);
            if to_end.is_some() && run.is_at_end() {
                return self.end(run, Ran::Reached);
            }
            if ran == Ran::OutOfSteps && steps == to_last {
                break Ran::Reached;
            }
            if ran != Ran::OutOfSteps || dom::wall_ms() - begun_ms > ENGINE_MS_MAX {
                break ran;
            }
        };
        match ran {
            Ran::Reached => glance(run, last),
            Ran::OutOfSteps => {
                // The engine can't keep up: time runs as fast as it can, and the picture stays true.
                self.sim_us = run.session.look().now().us() as f64;
                glance(run, last)
            }
            Ran::Idle | Ran::Violated => self.end(run, ran),
        }
    }

    fn end(&mut self, run: &mut Run, ran: Ran) -> Beat {
        if !run.is_pictured() {
            run.picture();
        }
        self.motion = Motion::Rest;
        self.ended = run.frame.step;
        self.sim_us = run.frame.now.us() as f64;
        Beat::Ended(ran)
    }

    fn ask(&mut self) {
        self.unask();
        self.asked = dom::window().request_animation_frame(self.on_frame.as_ref().unchecked_ref()).ok();
    }

    fn unask(&mut self) {
        if let Some(frame) = self.asked.take() {
            let _ = dom::window().cancel_animation_frame(frame);
        }
    }
}

/// The present picture as what is told; or, if others did the same before, only what is told of it, with their names.
fn told_of(run: &Run, others: &[String]) -> Rc<Frame> {
    let Some(mut step) = run.frame.last.clone().filter(|_| !others.is_empty()) else {
        return run.frame.clone();
    };
    add_others(&mut step, others);
    only_told(run, run.frame.step, Some(step))
}

/// Of the picture of a step no more than what is told of it.
fn only_told(run: &Run, step: u64, last: Option<StepView>) -> Rc<Frame> {
    Rc::new(Frame { step, last, twins: run.frame.twins.clone(), ..Frame::default() })
}

/// Takes a picture of a run through which time runs, if it is time for one. A story that is led to a step shows each.
fn glance(run: &mut Run, last: u64) -> Beat {
    let is_story = last < u64::MAX && !run.is_pictured();
    if is_story {
        run.picture();
    }
    if is_story || run.glance() { Beat::Stepped } else { Beat::Moved }
}

impl Drop for Driver {
    fn drop(&mut self) {
        self.unask();
    }
}
