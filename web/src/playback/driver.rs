//! Turns animation frames into simulated time. No other code lets wall time move a run.
//!
//! While nothing moves, no animation frame is requested.

use super::glide::Glide;
use super::pacing::{Pacer, StepSummary};
use super::second_session::SecondSession;
use super::speed::Speed;
use super::summary::{append_other_nodes, is_routine};
use super::{FrameClock, Painter, Run, StepRange};
use crate::ui::dom;
use playground_engine::session::Ran;
use playground_engine::time::Time;
use playground_engine::tour::READING_MS;
use playground_engine::view::{Frame, StepView};
use std::rc::Rc;
use yew::Callback;

/// How long an animation frame may simulate during playback.
const PLAY_BUDGET_MS: f64 = 6.0;
/// How long an animation frame may simulate during a background seek.
const SEEK_BUDGET_MS: f64 = 24.0;
/// The number of steps between two reads of the clock.
const BATCH_STEPS: u64 = 64;
/// The time between two renders during a background seek.
const SEEK_RENDER_MS: f64 = 400.0;
/// How long a single step is animated.
const STEP_ANIMATION_MS: f64 = 250.0;
/// The clock speed that stands in for story speed in a run that is too long to look ahead in.
const LONG_RUN_SPEED: f64 = 1.0 / 30.0;

/// The loop of animation frames.
pub(super) struct Driver {
    motion: Motion,
    /// The simulated time that playback has reached, in microseconds.
    now_us: f64,
    pacer: Pacer,
    second_session: Option<SecondSession>,
    /// The normal speed of a pair that plays, in simulated seconds per second.
    pair_speed: f64,
    /// The frame whose summary stays on the screen while time goes on, and the wall time until which it stays.
    narrated: Option<(Rc<Frame>, f64)>,
    /// The step at which playback last stopped by itself.
    stopped_at: u64,
    clock: FrameClock,
}

/// The result of an animation frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FrameOutcome {
    /// At most the displayed time has changed, so nothing must be rendered.
    Unchanged,
    /// The run has a new frame or a new summary.
    Stepped,
    /// Playback or a background seek has ended by itself.
    Stopped,
    /// The animation of a single step has ended; the caller takes the step.
    StepAnimated,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Motion {
    Paused,
    Playing {
        last_frame_ms: Option<f64>,
    },
    /// The run plays to a given step within a few seconds.
    Gliding(Glide),
    /// The displayed time is being animated towards the time of the next step.
    Tweening(Tween),
    Seeking {
        rendered_ms: f64,
    },
}

#[derive(Debug, Clone, Copy, PartialEq)]
struct Tween {
    from_us: f64,
    to_us: f64,
    start_ms: Option<f64>,
    duration_ms: f64,
    /// Whether the step is taken at the end.
    takes_step: bool,
}

impl Driver {
    /// Creates a paused driver. It calls `on_frame` with the wall time of each animation frame that it has requested.
    pub(super) fn new(on_frame: Callback<f64>) -> Self {
        Self {
            motion: Motion::Paused,
            now_us: 0.0,
            pacer: Pacer::default(),
            second_session: None,
            pair_speed: 0.0,
            narrated: None,
            stopped_at: 0,
            clock: FrameClock::new(on_frame),
        }
    }

    /// Returns the frame that the step summary describes: during playback, the latest one chosen for narration; otherwise the current one.
    ///
    /// If playback stops on a routine step, the last narrated frame is still returned.
    pub(super) fn narrated_frame(&self, run: &Run) -> Rc<Frame> {
        let keeps_sentence = match self.motion {
            Motion::Playing { .. } | Motion::Gliding(_) => true,
            Motion::Paused => {
                self.stopped_at == run.frame.step && run.frame.last.as_ref().is_some_and(is_routine)
            }
            Motion::Tweening(_) | Motion::Seeking { .. } => false,
        };
        let narrated = self.narrated.as_ref().filter(|_| keeps_sentence);
        narrated.map_or(&run.frame, |(frame, _)| frame).clone()
    }

    /// Returns whether a single step is being animated and is still to be taken.
    pub(super) fn is_animating_step(&self) -> bool {
        matches!(self.motion, Motion::Tweening(Tween { takes_step: true, .. }))
    }

    /// Starts playback at the displayed time.
    pub(super) fn play(&mut self, run: &Run, painter: &Painter) {
        self.narrated = None;
        self.now_us = painter.now_us();
        self.pacer.resume_at(run.frame.step);
        if run.pair.is_some() {
            self.pair_speed = run.pair_speed();
        }
        self.start(Motion::Playing { last_frame_ms: None });
    }

    /// Starts playback that reaches a later step within a few seconds.
    pub(super) fn glide_to(&mut self, run: &Run, end: u64) {
        self.narrated = Some((run.frame.clone(), f64::MAX));
        self.start(Motion::Gliding(Glide::new(StepRange { start: run.frame.step, end })));
    }

    /// Works on the run's pending seek in the following animation frames, if it has one.
    pub(super) fn continue_seek(&mut self, run: &Run) {
        if run.pending_seek.is_some() {
            self.narrated = None;
            self.start(Motion::Seeking { rendered_ms: 0.0 });
        }
    }

    /// Animates the way to the next step. Returns `false` if no simulated time lies before that step.
    pub(super) fn animate_step(&mut self, run: &Run, painter: &Painter) -> bool {
        self.tween(run, painter, STEP_ANIMATION_MS, true)
    }

    /// Moves messages and timers towards the next step without taking it, so that the stage is alive while a sentence is read.
    pub(super) fn drift(&mut self, run: &Run, painter: &Painter, duration_ms: f64) {
        self.tween(run, painter, duration_ms, false);
    }

    /// Stops all motion where it is.
    pub(super) fn stop(&mut self) {
        self.motion = Motion::Paused;
        self.narrated = None;
        self.clock.cancel();
    }

    /// Handles an animation frame. With `reduced_motion` a story jumps from one sentence to the next.
    pub(super) fn on_frame(
        &mut self,
        wall_ms: f64,
        run: &mut Run,
        painter: &Painter,
        speed: Speed,
        reduced_motion: bool,
    ) -> FrameOutcome {
        let outcome = match self.motion {
            Motion::Paused => FrameOutcome::Unchanged,
            Motion::Seeking { rendered_ms } => self.on_seek_frame(wall_ms, rendered_ms, run, painter),
            Motion::Gliding(glide) => self.on_glide_frame(wall_ms, glide, run, painter),
            Motion::Tweening(tween) => self.on_tween_frame(wall_ms, tween, painter),
            Motion::Playing { last_frame_ms } => {
                let elapsed_ms = FrameClock::elapsed_ms(last_frame_ms, wall_ms);
                self.motion = Motion::Playing { last_frame_ms: Some(wall_ms) };
                let outcome = match speed {
                    _ if run.pair.is_some() => self.play_pair(run, elapsed_ms, speed),
                    Speed::Story(factor) => self.play_story(run, elapsed_ms * factor, reduced_motion),
                    Speed::Clock(ratio) if run.is_live() => self.play_live(run, elapsed_ms, ratio),
                    // A tour must see every step, or its sentence could come after what it describes has changed.
                    Speed::Clock(ratio) if run.has_tour => {
                        self.now_us += elapsed_ms * ratio * 1_000.0;
                        self.simulate(run, Some(run.frame.step + 1))
                    }
                    Speed::Clock(ratio) => self.play_by_clock(run, elapsed_ms * ratio, wall_ms),
                };
                // The animated elements belong to the frame on the screen, so they wait while the session is ahead of it.
                if run.is_frame_current() {
                    painter.paint(
                        run.frame.next_at.map_or(self.now_us, |next| self.now_us.min(next.us() as f64)),
                    );
                }
                outcome
            }
        };
        if self.motion != Motion::Paused {
            self.clock.request();
        }
        outcome
    }

    fn tween(&mut self, run: &Run, painter: &Painter, duration_ms: f64, takes_step: bool) -> bool {
        let from_us = painter.now_us();
        let to_us = run.frame.next_at.map_or(from_us, |next| next.us() as f64);
        if to_us > from_us {
            self.start(Motion::Tweening(Tween { from_us, to_us, start_ms: None, duration_ms, takes_step }));
        }
        to_us > from_us
    }

    fn on_tween_frame(&mut self, wall_ms: f64, mut tween: Tween, painter: &Painter) -> FrameOutcome {
        let start_ms = *tween.start_ms.get_or_insert(wall_ms);
        let fraction = ((wall_ms - start_ms) / tween.duration_ms).clamp(0.0, 1.0);
        painter.paint(tween.from_us + (tween.to_us - tween.from_us) * fraction);
        let is_done = fraction == 1.0;
        self.motion = if is_done { Motion::Paused } else { Motion::Tweening(tween) };
        if is_done && tween.takes_step { FrameOutcome::StepAnimated } else { FrameOutcome::Unchanged }
    }

    fn on_glide_frame(
        &mut self,
        wall_ms: f64,
        mut glide: Glide,
        run: &mut Run,
        painter: &Painter,
    ) -> FrameOutcome {
        let (step_before, (step, fraction)) = (run.frame.step, glide.position(wall_ms));
        self.motion = Motion::Gliding(glide);
        if run.session.borrow_mut().seek(step) < step || step == glide.end() {
            run.refresh();
            self.narrate_last_mark(run, step_before, wall_ms);
            return self.finish(run);
        }
        let has_stepped = run.capture_frame_if_due();
        self.narrate_last_mark(run, step_before, wall_ms);
        if run.is_frame_current() {
            let (now_us, next_us) = (run.frame.now.us(), run.frame.next_at.unwrap_or(run.frame.now).us());
            painter.paint(now_us as f64 + next_us.saturating_sub(now_us) as f64 * fraction);
        }
        if has_stepped { FrameOutcome::Stepped } else { FrameOutcome::Unchanged }
    }

    fn on_seek_frame(
        &mut self,
        wall_ms: f64,
        rendered_ms: f64,
        run: &mut Run,
        painter: &Painter,
    ) -> FrameOutcome {
        if run.advance_seek(SEEK_BUDGET_MS) {
            return self.finish(run);
        }
        if wall_ms - rendered_ms < SEEK_RENDER_MS {
            return FrameOutcome::Unchanged;
        }
        self.motion = Motion::Seeking { rendered_ms: wall_ms };
        run.capture_progress_frame();
        painter.paint(run.frame.now.us() as f64);
        FrameOutcome::Stepped
    }

    /// Advances by `simulated_ms`. The summary of a marked step stays until it can have been read, or the next one comes.
    fn play_by_clock(&mut self, run: &mut Run, simulated_ms: f64, wall_ms: f64) -> FrameOutcome {
        let step_before = run.frame.step;
        self.now_us += simulated_ms * 1_000.0;
        // If the user switches to story speed, the story goes on from here.
        self.pacer.resume_at(step_before);
        let outcome = self.simulate(run, None);
        if outcome == FrameOutcome::Stopped {
            return outcome;
        }
        self.narrate_last_mark(run, step_before, wall_ms);
        match &mut self.narrated {
            Some((_, until_ms)) if *until_ms <= wall_ms => {
                self.narrated = None;
                FrameOutcome::Stepped
            }
            Some((_, until_ms)) => {
                // A summary that is left from story speed has no end time yet.
                *until_ms = until_ms.min(wall_ms + f64::from(READING_MS.1));
                outcome
            }
            None => outcome,
        }
    }

    /// Advances a live cluster that plays at `speed` by `elapsed_ms` of wall time.
    fn play_live(&mut self, run: &mut Run, elapsed_ms: f64, speed: f64) -> FrameOutcome {
        self.now_us = run.later_time_us(self.now_us, elapsed_ms * 1_000.0, speed);
        run.set_time(Some(Time(self.now_us as u64)));
        self.simulate(run, None)
    }

    /// Advances both sides of a pair by `elapsed_ms` of wall time. Playback does not slow down at key steps, since those differ by side.
    fn play_pair(&mut self, run: &mut Run, elapsed_ms: f64, speed: Speed) -> FrameOutcome {
        let wall_us = elapsed_ms * 1_000.0;
        self.now_us = match speed {
            Speed::Story(factor) => run.later_time_us(self.now_us, wall_us, factor * self.pair_speed),
            Speed::Clock(ratio) if run.is_live() => run.later_time_us(self.now_us, wall_us, ratio),
            Speed::Clock(ratio) => self.now_us + wall_us * ratio,
        };
        let start_ms = dom::wall_ms();
        let is_due = |run: &Run, now_us: f64| {
            run.session.borrow().next_step_end().is_some_and(|end| end.us() as f64 <= now_us)
        };
        while is_due(run, self.now_us) && run.session.borrow_mut().step() {
            if run.is_at_end() {
                run.set_time(None);
                return self.finish(run);
            }
            if dom::wall_ms() - start_ms > PLAY_BUDGET_MS {
                // The simulation cannot keep up, so the displayed time waits for it.
                self.now_us = run.session.borrow().now().us() as f64;
                break;
            }
        }
        if run.frame.next_at.is_none() && run.is_frame_current() {
            return self.finish(run);
        }
        run.set_time(Some(Time(self.now_us as u64)));
        if run.capture_frame_if_due() { FrameOutcome::Stepped } else { FrameOutcome::Unchanged }
    }

    /// Summarises the last marked step after `step_before`, if there is one.
    fn narrate_last_mark(&mut self, run: &Run, step_before: u64, wall_ms: f64) {
        let last_mark = run.marks.iter().rev().find(|mark| mark.step <= run.frame.step);
        if let Some(mark) = last_mark.filter(|mark| mark.step > step_before) {
            self.narrate(run, mark.step, wall_ms);
        }
    }

    /// Summarises `step` from `wall_ms` on, for as long as its sentence takes to read.
    fn narrate(&mut self, run: &Run, step: u64, wall_ms: f64) {
        let view = run.session.borrow_mut().steps(step..step + 1).pop();
        let reading_ms = view.as_ref().map_or(0.0, |view| StepSummary::of(view, None).reading_ms());
        let frame = if step == run.frame.step { run.frame.clone() } else { summary_frame(run, step, view) };
        self.narrated = Some((frame, wall_ms + reading_ms));
    }

    /// Advances as the pacer says for `elapsed_ms` of wall time.
    fn play_story(&mut self, run: &mut Run, elapsed_ms: f64, reduced_motion: bool) -> FrameOutcome {
        if !self.second_session.as_mut().is_some_and(|second| second.follows(&run.recipe)) {
            // The user has given a command, so what comes next may have changed.
            self.second_session = Some(SecondSession::open(run));
            if self.narrated.is_some() {
                self.narrated = Some((run.frame.clone(), f64::MAX));
                self.pacer.on_user_command(run.frame.step);
            }
        }
        if self.second_session.as_mut().is_some_and(|second| !second.catch_up(PLAY_BUDGET_MS)) {
            return FrameOutcome::Unchanged;
        }
        let Some(SecondSession { look_ahead: Some(look_ahead), .. }) = &mut self.second_session else {
            self.now_us += elapsed_ms * 1_000.0 * LONG_RUN_SPEED;
            return self.simulate(run, None);
        };
        let end = run.steps_to_end().filter(|steps| *steps > 0).map(|steps| run.frame.step + steps);
        let from = (run.frame.step, self.now_us);
        let Some(position) = self.pacer.advance(elapsed_ms, from, end, reduced_motion, look_ahead) else {
            return self.finish(run);
        };
        let narrated_step = self.narrated.get_or_insert_with(|| (run.frame.clone(), f64::MAX)).0.step;
        self.now_us = position.now_us;
        let outcome = self.simulate(run, Some(position.step));
        let has_new_sentence =
            position.is_narrated && run.frame.step == position.step && narrated_step != position.step;
        if has_new_sentence && outcome != FrameOutcome::Stopped {
            self.narrated = Some((with_other_nodes(run, &self.pacer.grouped_nodes()), f64::MAX));
        }
        outcome
    }

    /// Takes the steps up to `now_us`, within the budget of one animation frame and not beyond `last_step`.
    fn simulate(&mut self, run: &mut Run, last_step: Option<u64>) -> FrameOutcome {
        let (until, limit) = (Time(self.now_us as u64), last_step.unwrap_or(u64::MAX));
        let Some(next_at) = run.session.borrow().next_at() else { return self.finish(run) };
        let start_ms = dom::wall_ms();
        while next_at <= until && run.session.borrow().present() < limit {
            // Playback stops at the end of the story. Started there, it goes on.
            let to_end = run.steps_to_end().filter(|steps| *steps > 0);
            let to_limit = limit - run.session.borrow().present();
            let steps = to_end.unwrap_or(BATCH_STEPS).min(BATCH_STEPS).min(to_limit);
            let ran = run.session.borrow_mut().run_until(until, steps);
            match ran {
                _ if to_end.is_some() && run.is_at_end() => return self.finish(run),
                Ran::Violated if run.has_goal || run.is_live() => {}
                Ran::Idle | Ran::Violated => return self.finish(run),
                Ran::Reached => break,
                Ran::OutOfSteps if steps < to_limit && dom::wall_ms() - start_ms > PLAY_BUDGET_MS => {
                    // The simulation cannot keep up, so the displayed time waits for it.
                    self.now_us = run.session.borrow().now().us() as f64;
                    break;
                }
                Ran::OutOfSteps => {}
            }
        }
        // Playback that is led to a step shows that step; otherwise renders are throttled.
        if last_step.is_some() && !run.is_frame_current() {
            run.capture_frame();
        } else if !run.capture_frame_if_due() {
            return FrameOutcome::Unchanged;
        }
        FrameOutcome::Stepped
    }

    fn finish(&mut self, run: &mut Run) -> FrameOutcome {
        if !run.is_frame_current() {
            run.capture_frame();
        }
        self.motion = Motion::Paused;
        self.stopped_at = run.frame.step;
        self.now_us = run.frame.now.us() as f64;
        FrameOutcome::Stopped
    }

    fn start(&mut self, motion: Motion) {
        self.motion = motion;
        self.clock.request();
    }
}

/// Returns the current frame, with the names of the nodes that did the same just before added to its summary.
fn with_other_nodes(run: &Run, names: &[String]) -> Rc<Frame> {
    let Some(mut step) = run.frame.last.clone().filter(|_| !names.is_empty()) else {
        return run.frame.clone();
    };
    append_other_nodes(&mut step, names);
    summary_frame(run, run.frame.step, Some(step))
}

/// Returns a frame that holds only what the summary of a step needs.
fn summary_frame(run: &Run, step: u64, last: Option<StepView>) -> Rc<Frame> {
    Rc::new(Frame { step, last, twins: run.frame.twins.clone(), ..Frame::default() })
}
