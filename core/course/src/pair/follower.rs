//! Keeps the second side of a pair at the time of the first, and repeats the first side's commands in it.

use super::counterparts::{Counterparts, is_repair};
use super::start;
use playground_analysis::replay::{TimedAction, visit_actions};
use playground_engine::action::Command;
use playground_engine::entry::OpenError;
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_program::Catalogue;

/// The number of steps after which the second side stops.
pub const STEPS_MAX: u64 = 100_000;

/// Moves the second side's session. What that session does depends only on the first side's recipe, and not on earlier calls.
pub struct Follower {
    counterparts: Counterparts,
    /// The first side's commands, with its waits, up to the last one that has been repeated.
    commands: Vec<(u64, Command)>,
    repeated: Vec<Repeated>,
}

/// A command of the first side that did not apply to the second.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Skipped {
    /// The command's simulated time.
    pub at: Time,
    /// The reason, as a clause in which “it” is the second side.
    pub why: String,
}

/// A command of the first side, and its place in the second side's run.
struct Repeated {
    /// The first side's step before the command.
    step: u64,
    /// The second side's step before the command, and before the wait that leads to the command's time.
    before: u64,
    /// The second side's step after the command.
    after: u64,
    skipped: Option<Skipped>,
}

impl Follower {
    /// Opens the second side of `first` at step 0. Returns `None` if the run is not a pair.
    ///
    /// # Errors
    /// The second side's system is unknown, or cannot have its settings, the given state or the load.
    pub fn open(catalogue: Catalogue, first: &Session) -> Result<Option<(Self, Session)>, OpenError> {
        let Some(side) = first.recipe().other_side else { return Ok(None) };
        let second = start::open(catalogue, first, &side)?;
        Ok(Some((Self::new(first, &second), second)))
    }

    fn new(first: &Session, second: &Session) -> Self {
        Self { counterparts: Counterparts::new(first, second), commands: vec![], repeated: vec![] }
    }

    /// Moves `second` to `time`, with the commands up to the current step of `first`. That step must be the last one by `time`.
    pub fn follow(&mut self, first: &mut Session, second: &mut Session, time: Time) {
        self.repeat_commands(first, second);
        let (done, later) =
            self.repeated.split_at(self.repeated.partition_point(|own| own.step < first.present()));
        let earliest = done.last().map_or(0, |own| own.after);
        let latest = later.first().map_or(STEPS_MAX, |own| own.before).max(earliest);
        if !(earliest..=latest).contains(&second.present()) || second.now() > time {
            let step = second.step_at(time).clamp(earliest, latest);
            second.seek(step);
        }
        while second.present() < latest && second.next_at().is_some_and(|next| next <= time) && second.step()
        {
        }
    }

    /// Returns the commands up to the first side's `step` that did not apply to the second side.
    pub fn skipped(&self, step: u64) -> Vec<&Skipped> {
        self.repeated
            .iter()
            .take_while(|own| own.step < step)
            .filter_map(|own| own.skipped.as_ref())
            .collect()
    }

    /// Repeats the commands before the current step of `first` that are new. Starts again if an earlier command has changed.
    fn repeat_commands(&mut self, first: &mut Session, second: &mut Session) {
        let commands = first.recipe().commands;
        // A crash is translated differently once it turns out to be the first of several.
        let extends_crashes = matches!(
            (self.commands.last(), commands.get(self.commands.len())),
            (Some((last, Command::Crash(_))), Some((next, Command::Crash(_))))
                if last + 1 == *next && *next < first.present() && first.regions().is_some()
        );
        if !commands.starts_with(&self.commands) || extends_crashes {
            second.rewind(0);
            *self = Self::new(first, second);
        }
        let new = &commands[self.commands.len()..];
        let is_due = |(step, command): &(u64, Command)| {
            *step < first.present() && !matches!(command, Command::Wait { .. })
        };
        let Some(last) = new.iter().rposition(is_due) else { return };
        let from = self.commands.last().map_or(0, |(step, _)| step + 1);
        let mut previous = None;
        visit_actions(first, from, &mut |first, action| {
            self.repeat(first, second, &action, action.events_since(previous.as_ref()));
            previous = Some(action);
        });
        self.commands.extend_from_slice(&new[..=last]);
    }

    /// Plays `second` to the time of an action, takes at most `events` steps at that time, and gives the action's command.
    fn repeat(&mut self, first: &Session, second: &mut Session, action: &TimedAction, events: u64) {
        let earlier = action.at.us().checked_sub(1).map_or(0, |us| second.step_at(Time(us)));
        second.rewind(earlier.max(self.repeated.last().map_or(0, |own| own.after)));
        let mut step_if = |is_due: &dyn Fn(Time) -> bool| {
            second.present() < STEPS_MAX && second.next_at().is_some_and(is_due) && second.step()
        };
        while step_if(&|next| next < action.at) {}
        for _ in 0..events {
            step_if(&|next| next <= action.at);
        }
        let before = second.present();
        let why = self.give(first, second, action).err().filter(|_| !is_repair(&action.command));
        let skipped = why.map(|why| Skipped { at: action.at, why });
        self.repeated.push(Repeated { step: action.step, before, after: second.present(), skipped });
    }

    fn give(&mut self, first: &Session, second: &mut Session, action: &TimedAction) -> Result<(), String> {
        if second.present() >= STEPS_MAX {
            return Err("it had stopped".into());
        }
        let command = self.counterparts.translate(first, second, action)?;
        let by_us = action.at.since(second.now());
        let wait = (by_us > 0).then_some(Command::Wait { by_us });
        for command in wait.into_iter().chain([command]) {
            second.command(command).map_err(|refusal| refusal.told(&|node| second.name(node)))?;
        }
        Ok(())
    }
}
