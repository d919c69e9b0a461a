//! Plays actions at their times, and watches for an outcome.

use super::{Ties, TimedAction};
use playground_engine::action::Command;
use playground_engine::script::{Evaluator, Predicate};
use playground_engine::session::Session;
use playground_engine::time::Time;

/// How a [`Trial`] ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TrialEnd {
    /// The outcome being watched for occurred. The session is left at the step where it occurred.
    Reached,
    /// The time is up, or nothing can happen any more, without the outcome.
    Missed,
    /// The step limit came first.
    OutOfSteps,
}

/// The rules for playing actions and watching for an outcome.
pub(crate) struct Trial {
    /// The outcome, if there is one to watch for.
    pub(crate) predicate: Option<Predicate>,
    /// The step after which events count for the predicate.
    pub(crate) since: u64,
    /// Whether the predicate is tested only when the time is up.
    pub(crate) at_end: bool,
    /// The time at which a trial ends.
    pub(crate) until: Time,
    /// The step that a trial does not go beyond.
    pub(crate) step_max: u64,
    pub(crate) ties: Ties,
}

impl Trial {
    /// Returns a trial without an outcome.
    pub(crate) fn new(until: Time, step_max: u64) -> Self {
        Self { predicate: None, since: 0, at_end: false, until, step_max, ties: Ties::Kept }
    }

    /// Continues a session from its head with actions at their times, skipping those that are not possible. `previous` is the last
    /// action that its run already has.
    pub(crate) fn play<'a>(
        &self,
        session: &mut Session,
        mut previous: Option<&'a TimedAction>,
        actions: impl IntoIterator<Item = &'a TimedAction>,
    ) -> TrialEnd {
        let evaluator = self.predicate.as_ref().map(|predicate| predicate.evaluator(session, self.since));
        let mut run = Attempt { trial: self, session, evaluator };
        let ended = actions.into_iter().take_while(|action| action.at <= self.until).find_map(|action| {
            let events = match (self.ties, previous.replace(action)) {
                (Ties::Kept, last) => action.events_since(last),
                (Ties::After, last) if action.step == last.map_or(0, |last| last.step + 1) => 0,
                (Ties::After, _) => u64::MAX,
            };
            run.repeat(action, events)
        });
        let ended =
            ended.or_else(|| run.run_while(u64::MAX, |at| at <= self.until)).or_else(|| run.wait_out());
        let has_outcome = self.at_end && run.evaluator.as_ref().is_some_and(Evaluator::holds);
        ended.unwrap_or(if has_outcome { TrialEnd::Reached } else { TrialEnd::Missed })
    }
}

/// A trial that is being played.
struct Attempt<'a> {
    trial: &'a Trial,
    session: &'a mut Session,
    evaluator: Option<Evaluator>,
}

impl Attempt<'_> {
    /// Runs to an action's time, takes at most `events` steps at that time, and gives its command.
    fn repeat(&mut self, action: &TimedAction, events: u64) -> Option<TrialEnd> {
        let ended = self.run_while(u64::MAX, |at| at < action.at);
        ended.or_else(|| self.run_while(events, |at| at <= action.at)).or_else(|| {
            let command =
                action.command_in(self.session).filter(|command| self.session.check(command).is_ok())?;
            let by_us = action.at.since(self.session.now());
            let wait = (by_us > 0).then_some(Command::Wait { by_us });
            wait.into_iter()
                .chain([command])
                .find_map(|command| self.session.command(command).ok().and_then(|()| self.test()))
        })
    }

    /// Takes up to `events_max` steps while `is_due` returns `true` for the next event's time. Returns `Some` if a step ends the trial.
    fn run_while(&mut self, events_max: u64, is_due: impl Fn(Time) -> bool) -> Option<TrialEnd> {
        for _ in 0..events_max {
            if !self.session.next_at().is_some_and(&is_due) || !self.session.step() {
                break;
            }
            if let Some(end) = self.test() {
                return Some(end);
            }
        }
        None
    }

    /// After the last event, lets the time pass for which the outcome must last.
    fn wait_out(&mut self) -> Option<TrialEnd> {
        let deadline =
            self.evaluator.as_ref()?.deadline(self.session).filter(|at| *at <= self.trial.until)?;
        self.session.command(Command::Wait { by_us: deadline.since(self.session.now()) }).ok()?;
        self.test()
    }

    fn test(&mut self) -> Option<TrialEnd> {
        let Trial { at_end, step_max, .. } = *self.trial;
        if self.evaluator.as_mut().is_some_and(|evaluator| evaluator.observe(self.session)) && !at_end {
            return Some(TrialEnd::Reached);
        }
        (self.session.present() >= step_max).then_some(TrialEnd::OutOfSteps)
    }
}
