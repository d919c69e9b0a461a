//! Plays a live cluster: see [`playground_course::live`].

use super::Player;
use playground_course::live;
use playground_engine::action::Command;
use playground_engine::protocol::MainAction;

impl Player {
    /// Returns the factor on the normal speed of a live cluster.
    pub fn live_factor(&self) -> f64 {
        self.live_factor
    }

    /// Sets the factor on the normal speed of a live cluster.
    pub fn set_live_factor(&mut self, factor: f64) {
        self.live_factor = factor;
    }

    /// Shows or hides the finer notation of a live cluster's figures.
    pub fn show_notation(&mut self, is_shown: bool) {
        self.run.show_notation(is_shown);
    }

    /// Plays if the run is a live cluster that is not paused, unless the user prefers reduced motion.
    pub fn start_if_live(&mut self) {
        if self.run.live.as_ref().is_some_and(|live| !live.is_paused) && !self.reduced_motion {
            self.play();
        }
    }

    /// Applies the commands of a main action, or says why the action is not possible.
    pub fn take_main_action(&mut self, action: MainAction) {
        self.finish_movement();
        let commands = live::commands(self.run.entry, action, &self.run.session.borrow());
        match commands {
            Ok(commands) => self.apply_commands(commands),
            Err(reason) if self.run.pair.is_some() => {
                self.hint(format!("Not possible on the first side: {reason}. Neither side has changed."));
            }
            Err(reason) => self.hint(format!("Not possible: {reason}.")),
        }
    }

    /// Returns the command that brings a live cluster or a pair to the displayed time, which runs on between steps.
    ///
    /// Without this wait, `command` would take effect in the past, and its messages would arrive unseen.
    pub(super) fn wait_before(&self, command: &Command) -> Option<Command> {
        let session = self.run.session.borrow();
        let by_us = (self.painter.now_us() as u64).saturating_sub(session.now().us());
        let wait = Command::Wait { by_us };
        let is_possible = |command| session.check(command).is_ok();
        (self.run.plays_by_clock() && by_us > 0 && is_possible(command) && is_possible(&wait))
            .then_some(Command::Wait { by_us })
    }

    /// Lets a live cluster go on after the user's commands, if it was waiting for the user. A paused cluster stays paused.
    pub(super) fn continue_live(&mut self, was_idle: bool) {
        if was_idle || self.run.live.as_ref().is_some_and(|live| live.waits_for_user) {
            self.run.set_paused(false);
            self.start_if_live();
        }
    }
}
