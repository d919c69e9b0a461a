//! Plays the lines that run the simulation: to a time, to a step, or until a condition holds.

use super::condition::{Evaluator, Until};
use super::player::{Done, Player, too_long};
use super::statement::Stop;
use super::words::Place;
use super::{ParseError, ScriptError, describe, notes};
use crate::base::action::Command;
use crate::base::duration::time_text;
use crate::base::time::Time;
use crate::run::session::Ran;

/// Number of steps between calls of the `watch` callback.
const WATCHED_STEPS: u64 = 1 << 15;

impl Player<'_> {
    /// Runs to exactly `at`, waiting if no event happens then. Fails if `at` has passed.
    pub(super) fn run_to_moment(&mut self, place: Place, at: Time) -> Done {
        let now = self.session.now();
        if now > at {
            return Err(place.error(format!("this time is over: it is {} now", time_text(now.us()))));
        }
        self.pass(place, at, Stop::Exactly)
    }

    /// Runs to `at`. If that time has passed, only adds a note.
    pub(super) fn pass(&mut self, place: Place, at: Time, stop: Stop) -> Done {
        let began = self.session.now();
        self.run_to(place, at)?;
        self.note(place, |session| notes::after_running(began, at, session.now(), stop));
        let by_us = at.since(self.session.now());
        if by_us > 0 && stop == Stop::Exactly {
            self.do_command(place, Command::Wait { by_us })
        } else {
            Ok(())
        }
    }

    /// Runs to the last step at or before `until`, continuing past property violations.
    fn run_to(&mut self, place: Place, until: Time) -> Done {
        loop {
            let left = self.steps_max.saturating_sub(self.session.present());
            match self.session.run_until(until, left.min(WATCHED_STEPS)) {
                Ran::Violated => {}
                Ran::Reached | Ran::Idle => return Ok(()),
                Ran::OutOfSteps if left > WATCHED_STEPS => self.look_up(),
                Ran::OutOfSteps => return Err(too_long(place, self.steps_max)),
            }
        }
    }

    pub(super) fn step_to(&mut self, place: Place, step: u64) -> Done {
        if step > self.steps_max {
            return Err(too_long(place, self.steps_max));
        }
        if step < self.session.present() {
            return Err(
                place.error(format!("step {step} is over: the run is at step {}", self.session.present()))
            );
        }
        while self.session.present() < step {
            if self.session.present().is_multiple_of(WATCHED_STEPS) {
                self.look_up();
            }
            if !self.session.step() {
                return Err(
                    place.error(format!("nothing can happen any more after step {}", self.session.present()))
                );
            }
        }
        Ok(())
    }

    /// Adds a warning if the `until` in `line`, which started at step `since`, held only because it negates an action that the run never performs.
    pub(crate) fn note_vacuity(&mut self, line: &super::Line, since: u64) {
        /// Number of further steps simulated, without commands, to see whether the negated action happens later.
        const LATER_STEPS: u64 = 500;
        let super::Statement::Until(until) = &line.statement else { return };
        let predicate = super::Predicate::new(until.clone(), &self.aliases.cast(self.session), &self.aliases);
        self.note(until.place, |session| {
            let (mut unseen, last) = (predicate.negated_parts(), session.present() + LATER_STEPS);
            unseen.retain(|part| part.has_action() && !part.holds_between(session, 0, last));
            let part = unseen.first().filter(|_| !predicate.assuming(&unseen).holds(session, since))?.reading();
            Some(format!("this negates “{part}”, which is not true in the next {LATER_STEPS} steps either: check that it can be"))
        });
    }

    /// Advances the run until the condition holds. If the condition fails validation but is well defined and does become true,
    /// this records a warning instead of returning an error.
    pub(super) fn wait(&mut self, until: &Until) -> Done {
        until.check_anomalies(self.session)?;
        let (since, was_sound) = (self.session.present(), until.check(self.session).is_ok());
        let waited = self.step_until(until);
        if was_sound && waited.is_ok() {
            return waited;
        }
        // A value may have become a number meanwhile, or a list.
        let Err(doubt) = until.check(self.session) else { return waited };
        let no_order = until.check_stored_order(self.session).err();
        if waited.is_err() || no_order.is_some() {
            self.session.seek(since);
            return self.refuse(no_order.unwrap_or(doubt));
        }
        let warning = ScriptError::from(doubt);
        self.note(until.place, |_| Some(warning.text.clone()));
        self.doubts.warnings.push(warning);
        Ok(())
    }

    /// Records that a condition cannot be used, and returns `error`.
    pub(super) fn refuse(&mut self, error: ParseError) -> Done {
        self.doubts.refusal = Some(error.clone().into());
        Err(error)
    }

    fn step_until(&mut self, until: &Until) -> Done {
        let since = self.session.present();
        let mut evaluator = Evaluator::new(until, self.aliases.clone(), self.session, since);
        let why = loop {
            let present = self.session.present();
            if evaluator.holds() {
                let note = self.notes.as_ref().and_then(|_| until.note(self.session, &self.resolver()));
                // After a line that ran, a condition that is true already reads as a check of its result.
                let is_surprise = present == since && !self.has_run;
                let surprise = is_surprise.then(|| "this is true already, so nothing ran".into());
                self.note(until.place, |_| note.or(surprise));
                return Ok(());
            }
            if evaluator.has_expired(self.session) {
                break "its time has passed".into();
            }
            if present - since >= self.wait_steps_max || present >= self.steps_max {
                break format!("not within {} steps", present - since);
            }
            if !evaluator.step(self.session) {
                break format!(
                    "nothing can happen any more after step {present}, at {}",
                    time_text(self.session.now().us())
                );
            }
        };
        let seen = until.describe_state(self.session, &self.resolver());
        let seen = if seen.is_empty() { seen } else { format!(". Now: {seen}") };
        let seen = describe::renamed(self.session, &self.aliases.name_owners, &seen);
        let hint = if until.has_again() {
            ". “again” waits for the condition to turn from false to true; without that word, it is enough that the condition is true"
        } else {
            ""
        };
        Err(until.place.error(format!("this never comes true: {why}{seen}{hint}")))
    }
}
