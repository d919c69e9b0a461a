//! Repeats a run's commands in a run that has taken another course.
//!
//! Step numbers, message ids and timer positions mean nothing there. So an action is a command with its simulated time, and it
//! names a message or a timer as the run language does.

use crate::action::Command;
use crate::id::{MessageId, NodeId};
use crate::script::Predicate;
use crate::session::Session;
use crate::time::Time;
use crate::view::Lens;

/// A command that can be repeated in another run.
#[derive(Debug, Clone)]
pub(super) struct TimedAction {
    /// The step that it follows in the run that it was taken from.
    pub(super) step: u64,
    at: Time,
    /// The number of events at that same time that came before it.
    events_before: u64,
    pub(super) command: Command,
    target: Target,
}

/// The message or timer of a command.
#[derive(Debug, Clone, Copy)]
enum Target {
    None,
    /// The `nth` oldest message in flight of this sort, from 0.
    Message {
        sort: MessageSort,
        nth: usize,
    },
    /// The `nth` running timer with this label, from 0.
    Timer {
        label: &'static str,
        nth: usize,
    },
}

/// The sender, the receiver and the kind of a message.
type MessageSort = (NodeId, NodeId, u8);

/// Returns the actions of a session's run from step `from` to its current step. Waiting is no action.
pub(super) fn actions_of(session: &mut dyn Session, from: u64) -> Vec<TimedAction> {
    let (end, commands) = (session.present(), session.recipe_here().commands);
    session.seek(from);
    let (mut actions, mut events_before) = (vec![], 0);
    for (step, command) in commands.into_iter().filter(|(step, _)| *step >= from) {
        while session.present() < step {
            let before = session.now();
            if !session.step() {
                break;
            }
            events_before = if session.now() == before { events_before + 1 } else { 1 };
        }
        let (at, target) = (session.now(), target_of(session, &command));
        session.step();
        if !matches!(command, Command::Wait { .. }) {
            actions.push(TimedAction { step, at, events_before, command, target });
        } else if session.now() > at {
            events_before = 0;
        }
    }
    session.seek(end);
    actions
}

pub(super) fn message_of(command: &Command) -> Option<MessageId> {
    match command {
        Command::Deliver(id)
        | Command::Drop(id)
        | Command::Duplicate(id)
        | Command::Delay { message: id, .. } => Some(*id),
        _ => None,
    }
}

/// Returns the messages in flight, oldest first.
pub(super) fn flights(session: &dyn Session) -> Vec<(MessageId, MessageSort)> {
    session.timeline().messages_in_flight()
}

fn timer_labels(session: &dyn Session, node: NodeId) -> Vec<&'static str> {
    session.node(node, &Lens::BARE).iter().flat_map(|node| &node.timers).map(|timer| timer.label).collect()
}

fn target_of(session: &dyn Session, command: &Command) -> Target {
    let target = if let Command::Fire { node, timer } = command {
        let labels = timer_labels(session, *node);
        labels.get(usize::from(*timer)).map(|label| Target::Timer {
            label,
            nth: labels[..usize::from(*timer)].iter().filter(|own| *own == label).count(),
        })
    } else {
        message_of(command).and_then(|id| {
            let flights = flights(session);
            let index = flights.iter().position(|(own, _)| *own == id)?;
            let sort = flights[index].1;
            Some(Target::Message {
                sort,
                nth: flights[..index].iter().filter(|(_, own)| *own == sort).count(),
            })
        })
    };
    target.unwrap_or(Target::None)
}

impl TimedAction {
    /// Returns the command for a session's current step; `None` if its message or timer does not exist there.
    fn command_in(&self, session: &dyn Session) -> Option<Command> {
        let mut command = self.command.clone();
        match (self.target, &mut command) {
            (
                Target::Message { sort, nth },
                Command::Deliver(id)
                | Command::Drop(id)
                | Command::Duplicate(id)
                | Command::Delay { message: id, .. },
            ) => *id = flights(session).into_iter().filter(|(_, own)| *own == sort).nth(nth)?.0,
            (Target::Timer { label, nth }, Command::Fire { node, timer }) => {
                let positions = (0..=u8::MAX).zip(timer_labels(session, *node));
                *timer = positions.filter(|(_, own)| *own == label).nth(nth)?.0;
            }
            _ => {}
        }
        Some(command)
    }
}

/// How a [`Trial`] ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TrialEnd {
    /// The run has the outcome. The session is at the step that has it.
    Reached,
    /// The time is up, or nothing can happen any more, without the outcome.
    Missed,
    /// The step limit came first.
    OutOfSteps,
}

/// The rules for playing actions and watching for an outcome.
pub(super) struct Trial {
    pub(super) predicate: Predicate,
    /// The step after which events count for the predicate.
    pub(super) since: u64,
    /// Whether the predicate is tested only when the time is up.
    pub(super) at_end: bool,
    /// The time at which a trial ends.
    pub(super) until: Time,
    /// The step that a trial does not go beyond.
    pub(super) step_max: u64,
}

impl Trial {
    /// Continues a session from its head with actions at their times, skipping those that are not possible. `previous` is the last
    /// action that its run already has.
    pub(super) fn play<'a>(
        &self,
        session: &mut dyn Session,
        mut previous: Option<&'a TimedAction>,
        actions: impl IntoIterator<Item = &'a TimedAction>,
    ) -> TrialEnd {
        let ended = actions.into_iter().take_while(|action| action.at <= self.until).find_map(|action| {
            let events_done =
                previous.replace(action).filter(|own| own.at == action.at).map_or(0, |own| own.events_before);
            self.repeat(session, action, action.events_before.saturating_sub(events_done))
        });
        let ended = ended.or_else(|| self.run_while(session, u64::MAX, |at| at <= self.until));
        ended.unwrap_or_else(|| {
            if self.at_end && self.predicate.holds(session, self.since) {
                TrialEnd::Reached
            } else {
                TrialEnd::Missed
            }
        })
    }

    /// Runs to an action's time, takes at most `events` steps at that time, and gives its command.
    fn repeat(&self, session: &mut dyn Session, action: &TimedAction, events: u64) -> Option<TrialEnd> {
        let ended = self.run_while(session, u64::MAX, |at| at < action.at);
        ended.or_else(|| self.run_while(session, events, |at| at <= action.at)).or_else(|| {
            let command = action.command_in(session).filter(|command| session.check(command).is_ok())?;
            let by_us = action.at.since(session.now());
            let wait = (by_us > 0).then_some(Command::Wait { by_us });
            wait.into_iter()
                .chain([command])
                .find_map(|command| session.command(command).ok().and_then(|()| self.test(session)))
        })
    }

    /// Takes at most `events_max` steps, as long as `is_due` accepts the time of the next.
    fn run_while(
        &self,
        session: &mut dyn Session,
        events_max: u64,
        is_due: impl Fn(Time) -> bool,
    ) -> Option<TrialEnd> {
        for _ in 0..events_max {
            if !session.next_at().is_some_and(&is_due) || !session.step() {
                break;
            }
            if let Some(end) = self.test(session) {
                return Some(end);
            }
        }
        None
    }

    fn test(&self, session: &dyn Session) -> Option<TrialEnd> {
        if !self.at_end && self.predicate.holds(session, self.since) {
            return Some(TrialEnd::Reached);
        }
        (session.present() >= self.step_max).then_some(TrialEnd::OutOfSteps)
    }
}
