//! The player: plays, pauses, steps and seeks through one run.

mod commands;
mod live;
mod tour;

use super::driver::{Driver, FrameOutcome};
use super::speed::Speed;
use super::summary::why_no_step;
use super::tour::Tour;
use super::{Painter, Run, Seek, StepRange, Zoom};
use playground_engine::id::NodeId;
use playground_engine::time::Time;
use playground_engine::view::{Frame, Idle};
use std::rc::Rc;
use yew::Callback;

/// The clock speed, in simulated seconds per second, that stands in for story speed in a large cluster.
const LARGE_CLUSTER_SPEED: f64 = 0.15;

const LATER_COMMANDS_KEPT: &str = "This run has later commands. They will be replayed as you go forward.";

/// Moves through a run over time.
///
/// Whatever concerns the rest of the page is queued as a [`PlayerEvent`]; see [`Player::take_events`].
pub struct Player {
    run: Run,
    driver: Driver,
    painter: Painter,
    playing: bool,
    /// Whether to start playing once the run has loaded.
    plays_when_loaded: bool,
    speed: Speed,
    /// The factor on the normal speed of a live cluster.
    live_factor: f64,
    reduced_motion: bool,
    tour: Option<Tour>,
    /// Whether the tour waits for the user to go on.
    is_reading: bool,
    events: Vec<PlayerEvent>,
}

/// Something that happened in the player and concerns the rest of the page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PlayerEvent {
    /// The run has paused, jumped or changed.
    Moved,
    /// The run has taken steps while playing.
    Played,
    /// A message for the user.
    Hint(String),
    /// An error message for the user.
    Error(String),
    /// The user's own commands lie ahead, and will be repeated unless they are dropped.
    LaterCommands {
        /// A message that says so.
        text: String,
        /// The step from which to discard the commands, if the user chooses to.
        step: u64,
    },
    /// A command has made a new branch.
    Forked,
    /// A tour step has begun. It selects this node, or nothing.
    TourStep(Option<NodeId>),
}

impl Player {
    /// Creates a paused player. It calls `on_frame` with the wall time of each animation frame, for [`Player::animate`].
    pub fn new(run: Run, speed: Speed, reduced_motion: bool, on_frame: Callback<f64>) -> Self {
        let mut player = Self {
            tour: Tour::resume(&run),
            is_reading: run.tour_screen.is_some(),
            run,
            driver: Driver::new(on_frame),
            painter: Painter::default(),
            playing: false,
            plays_when_loaded: false,
            speed,
            live_factor: 1.0,
            reduced_motion,
            events: Vec::new(),
        };
        player.show_tour_notation();
        player.show_current_step();
        player
    }

    /// Returns the run.
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// Returns the painter.
    pub fn painter(&self) -> &Painter {
        &self.painter
    }

    /// Returns whether time runs.
    pub fn is_playing(&self) -> bool {
        self.playing
    }

    /// Returns the chosen speed.
    pub fn speed(&self) -> Speed {
        self.speed
    }

    /// Returns the frame that the summary under the main picture describes. During playback, this is the latest frame chosen for narration.
    pub fn narrated_frame(&self) -> Rc<Frame> {
        self.driver.narrated_frame(&self.run)
    }

    /// Returns the step at which the run will stand once a pending seek or an animated step has finished.
    pub fn target_step(&self) -> u64 {
        // The animated step of a pair may be one of the second side.
        let is_stepping = self.driver.is_animating_step() && self.run.pair.is_none();
        let current = || self.run.session.borrow().present() + u64::from(is_stepping);
        self.run.pending_seek.as_ref().map_or_else(current, Seek::target)
    }

    /// Returns the events since the last call.
    pub fn take_events(&mut self) -> Vec<PlayerEvent> {
        std::mem::take(&mut self.events)
    }

    /// Sets the speed.
    pub fn set_speed(&mut self, speed: Speed) {
        self.speed = speed;
    }

    /// Sets whether the user prefers reduced motion.
    pub fn set_reduced_motion(&mut self, reduced_motion: bool) {
        self.reduced_motion = reduced_motion;
    }

    /// Handles an animation frame at this wall time in milliseconds, and returns whether the page must render.
    pub fn animate(&mut self, wall_ms: f64) -> bool {
        let has_changed = self.on_animation_frame(wall_ms);
        if has_changed {
            self.catch_up_tour(wall_ms);
        }
        has_changed
    }

    /// Starts playing; a run that is still loading starts once it has loaded.
    pub fn play(&mut self) {
        self.run.set_paused(false);
        if self.run.is_opening() {
            self.plays_when_loaded = true;
            return;
        }
        self.finish_movement();
        (self.playing, self.is_reading) = (true, false);
        self.driver.play(&self.run, &self.painter);
    }

    /// Plays to a later step of the run within a few seconds, or jumps there if the user prefers reduced motion.
    pub fn glide_to(&mut self, step: u64) {
        if self.reduced_motion {
            return self.seek(step);
        }
        self.finish_movement();
        self.playing = true;
        self.run.set_time(None);
        self.driver.glide_to(&self.run, step);
    }

    /// Sets the steps that Replay plays, and at whose end playback pauses.
    pub fn set_story(&mut self, story: Option<StepRange>) {
        self.run.story = story;
    }

    /// Sets [`Run::has_goal`].
    pub fn set_has_goal(&mut self, has_goal: bool) {
        self.run.has_goal = has_goal;
    }

    /// Pauses. A run that is still loading goes on loading, since stopping would cut it short.
    pub fn pause(&mut self) {
        self.run.set_paused(true);
        self.plays_when_loaded = false;
        if self.run.is_opening() {
            return;
        }
        if self.run.pending_seek.is_some() {
            self.cancel_seek();
        }
        self.finish_step_animation();
        self.driver.stop();
        if std::mem::take(&mut self.playing) {
            self.run.refresh();
            // During fast playback the last frame may have been of an earlier step.
            self.painter.paint(self.painter.now_us().max(self.run.frame.now.us() as f64));
            self.events.push(PlayerEvent::Moved);
        }
    }

    /// Pauses if the run plays, and else plays.
    pub fn toggle(&mut self) {
        if self.playing {
            self.pause();
        } else {
            self.play();
        }
    }

    /// Goes back to the start of the story and plays.
    pub fn replay(&mut self) {
        self.seek(self.run.story.map_or(0, |story| story.start));
        self.play();
    }

    /// Takes one step, animated unless the user prefers reduced motion.
    pub fn step(&mut self) {
        self.pause();
        if self.reduced_motion || !self.driver.animate_step(&self.run, &self.painter) {
            self.take_step();
        }
    }

    /// Goes one step back.
    pub fn step_back(&mut self) {
        if !self.jump(Run::step_back) {
            self.hint("You are at the beginning of the run.");
        }
    }

    /// Pauses and goes to a step.
    pub fn seek(&mut self, step: u64) {
        self.jump(|run| run.seek(step));
    }

    /// Pauses and goes to a simulated time.
    pub fn seek_time(&mut self, time: Time) {
        self.jump(|run| run.seek_time(time));
    }

    /// Goes to the next event of interest.
    pub fn next_event(&mut self) {
        if !self.jump(Run::next_stop) {
            self.hint("No key event is coming soon. Inject or repair a fault, or send a request.");
        }
    }

    /// Goes to the previous event of interest.
    pub fn previous_event(&mut self) {
        if !self.jump(Run::previous_stop) {
            self.hint("There is no earlier key event.");
        }
    }

    /// Switches to another branch.
    pub fn switch_branch(&mut self, branch: usize) {
        self.jump(|run| run.switch_branch(branch));
    }

    /// Zooms the space-time diagram.
    pub fn zoom(&mut self, zoom: Zoom) {
        self.run.zoom(zoom);
    }

    /// Stops a background seek where it is.
    pub fn cancel_seek(&mut self) {
        self.run.cancel_seek();
        self.after_jump();
    }

    /// Stops all movement, so that the run can be replaced and later shown again as it stands.
    pub fn suspend(&mut self) {
        self.finish_step_animation();
        self.driver.stop();
        self.plays_when_loaded = false;
        if std::mem::take(&mut self.playing) {
            self.run.refresh();
        }
    }

    /// Replaces the run and returns the old one, discarding any pending `PlayerEvent`s. Call [`Player::suspend`] first.
    pub fn replace_run(&mut self, run: Run) -> Run {
        let replaced = std::mem::replace(&mut self.run, run);
        self.events.clear();
        self.tour = Tour::resume(&self.run);
        self.is_reading = self.run.tour_screen.is_some();
        if replaced.entry.meta.slug != self.run.entry.meta.slug {
            self.live_factor = 1.0;
        }
        self.show_tour_notation();
        self.show_current_step();
        replaced
    }

    fn on_animation_frame(&mut self, wall_ms: f64) -> bool {
        let chosen =
            self.run.live.as_ref().map_or(self.speed, |live| Speed::Clock(live.speed * self.live_factor));
        let speed = match self.tour.as_ref().map_or(chosen, |tour| tour.speed(self.reduced_motion)) {
            // A story would stop at each of a thousand nodes that hear the same news.
            Speed::Story(factor) if self.run.is_large_cluster() && self.run.pair.is_none() => {
                Speed::Clock(factor * LARGE_CLUSTER_SPEED)
            }
            speed => speed,
        };
        match self.driver.on_frame(wall_ms, &mut self.run, &self.painter, speed, self.reduced_motion) {
            FrameOutcome::Unchanged => return false,
            FrameOutcome::Stepped => self.events.push(PlayerEvent::Played),
            FrameOutcome::StepAnimated => self.take_step(),
            FrameOutcome::Stopped => self.on_stopped(),
        }
        true
    }

    /// Handles the end of playback or of a background seek.
    fn on_stopped(&mut self) {
        self.playing = false;
        if let Some(error) = self.run.open_error.take() {
            let text =
                format!("The link has a command that can't be replayed: {error}. The run stops before it.");
            self.events.push(PlayerEvent::Error(text));
        }
        self.report_lost_branches();
        self.events.push(PlayerEvent::Moved);
        self.painter.paint(self.run.frame.now.us() as f64);
        if std::mem::take(&mut self.plays_when_loaded) {
            self.play();
        }
    }

    /// Ends a background seek where it is, and completes an animated step: Back then undoes that step, not the one before.
    fn finish_movement(&mut self) {
        self.run.cancel_seek();
        self.finish_step_animation();
    }

    fn finish_step_animation(&mut self) {
        if self.driver.is_animating_step() {
            self.driver.stop();
            self.take_step();
        }
    }

    fn take_step(&mut self) {
        let later = self.later_command_count();
        // The caption already says that a run has ended.
        if !self.run.step() && (self.run.frame.step == 0 || self.run.frame.idle != Some(Idle::NothingPending))
        {
            self.hint(why_no_step(&self.run.frame));
        }
        self.after_jump();
        if self.later_command_count() < later {
            let text =
                format!("Step {} replayed a command that is recorded in the run.", self.run.frame.step);
            self.events.push(PlayerEvent::LaterCommands { text, step: self.run.frame.step - 1 });
        }
    }

    /// Pauses, moves the run with `go`, and returns its result.
    fn jump<T>(&mut self, go: impl FnOnce(&mut Run) -> T) -> T {
        self.finish_movement();
        self.driver.stop();
        self.playing = false;
        self.run.set_paused(true);
        self.run.set_time(None);
        let had_later_commands = self.later_command_count() > 0;
        let result = go(&mut self.run);
        self.after_jump();
        if !had_later_commands && self.later_command_count() > 0 {
            self.events.push(PlayerEvent::LaterCommands {
                text: LATER_COMMANDS_KEPT.into(),
                step: self.run.frame.step,
            });
        }
        result
    }

    fn after_jump(&mut self) {
        self.show_current_step();
        self.events.push(PlayerEvent::Moved);
    }

    /// Paints the current step, and lets a pending seek go on in the background.
    fn show_current_step(&mut self) {
        self.painter.paint(self.run.frame.now.us() as f64);
        self.driver.continue_seek(&self.run);
        self.report_lost_branches();
    }

    fn report_lost_branches(&mut self) {
        if std::mem::take(&mut self.run.has_lost_branches) {
            self.hint("The other branches of this run could not be restored.");
        }
    }

    /// Returns the number of the user's commands from the current step on.
    fn later_command_count(&self) -> usize {
        self.run.user_command_steps().into_iter().filter(|step| *step >= self.run.frame.step).count()
    }

    fn hint(&mut self, text: impl Into<String>) {
        self.events.push(PlayerEvent::Hint(text.into()));
    }
}
