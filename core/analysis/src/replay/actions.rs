//! Commands in a form that another run can use.
//!
//! Step numbers, message ids and timer positions mean nothing in a run that has diverged. So an action is a command with its
//! simulated time, and it names a message or a timer as the run language does.

use super::translation::nodes_of;
use playground_engine::action::Command;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::view::Lens;

/// A command that can be repeated in another run.
#[derive(Debug, Clone)]
pub struct TimedAction {
    /// The step of the original run after which the command was given.
    pub step: u64,
    /// The simulated time of the command.
    pub at: Time,
    /// Number of events that came before the command at the same simulated time.
    pub(super) events_before: u64,
    /// The command, as the original run has it.
    pub command: Command,
    pub(super) target: Target,
}

/// The in-flight message or running timer that a command acts on, if any.
#[derive(Debug, Clone, Copy)]
pub(super) enum Target {
    None,
    /// One of the messages in flight with this sender, receiver and kind. `nth` is its index among them, oldest first.
    Message {
        sort: MessageSort,
        nth: usize,
    },
    /// One of the node's running timers with this label. `nth` is its index among them.
    Timer {
        label: &'static str,
        nth: usize,
    },
}

/// The sender, the receiver and the kind of a message.
type MessageSort = (NodeId, NodeId, u8);

/// Returns the commands, other than `Command::Wait`, that were given between step `from` and the session's current step, with their times.
pub(crate) fn actions_of(session: &mut Session, from: u64) -> Vec<TimedAction> {
    let mut actions = vec![];
    visit_actions(session, from, &mut |_, action| actions.push(action));
    actions
}

/// Calls `visit` for each command other than a wait from step `from` to the current step, while the session stands before the command.
pub fn visit_actions(session: &mut Session, from: u64, visit: &mut dyn FnMut(&Session, TimedAction)) {
    let (end, commands) = (session.present(), session.recipe_here().commands);
    session.seek(from);
    let mut events_before = 0;
    for (step, command) in commands.into_iter().filter(|(step, _)| *step >= from) {
        while session.present() < step {
            let before = session.now();
            if !session.step() {
                break;
            }
            events_before = if session.now() == before { events_before + 1 } else { 1 };
        }
        let (at, target) = (session.now(), target_of(session, &command));
        let is_wait = matches!(command, Command::Wait { .. });
        if !is_wait {
            visit(session, TimedAction { step, at, events_before, command, target });
        }
        session.step();
        if is_wait && session.now() > at {
            events_before = 0;
        }
    }
    session.seek(end);
}

pub(crate) fn message_of(command: &Command) -> Option<MessageId> {
    match command {
        Command::Deliver(id)
        | Command::Drop(id)
        | Command::Duplicate(id)
        | Command::Delay { message: id, .. } => Some(*id),
        _ => None,
    }
}

fn timer_labels(session: &Session, node: NodeId) -> Vec<&'static str> {
    session.node(node, &Lens::BARE).iter().flat_map(|node| &node.timers).map(|timer| timer.label).collect()
}

fn target_of(session: &Session, command: &Command) -> Target {
    let target = if let Command::Fire { node, timer } = command {
        let labels = timer_labels(session, *node);
        labels.get(usize::from(*timer)).map(|label| Target::Timer {
            label,
            nth: labels[..usize::from(*timer)].iter().filter(|own| *own == label).count(),
        })
    } else {
        message_of(command).and_then(|id| {
            let flights = session.messages_in_flight();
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
    /// Returns the number of events that came before the command at its simulated time, not counting those before `previous`.
    pub fn events_since(&self, previous: Option<&Self>) -> u64 {
        let earlier = previous.filter(|own| own.at == self.at).map_or(0, |own| own.events_before);
        self.events_before.saturating_sub(earlier)
    }

    /// Returns the command for the current step of `other`, with each node of `original` replaced by its `counterpart`.
    /// Returns `None` if `other` lacks one of the nodes, the message or the timer.
    pub fn renamed(
        &self,
        original: &Session,
        other: &Session,
        counterpart: &dyn Fn(NodeId) -> Option<NodeId>,
    ) -> Option<Command> {
        let mut action = self.clone();
        if let Target::Message { sort: (from, to, kind), .. } = &mut action.target {
            (*from, *to) = (counterpart(*from)?, counterpart(*to)?);
            let name = original.meta().messages.get(usize::from(*kind))?.name;
            *kind = other.meta().messages.iter().position(|own| own.name == name)? as u8;
        }
        for node in nodes_of(&mut action.command) {
            *node = counterpart(*node)?;
        }
        action.command_in(other)
    }

    /// Returns the nodes that the command names.
    pub fn nodes(&self) -> Vec<NodeId> {
        nodes_of(&mut self.command.clone()).into_iter().map(|node| *node).collect()
    }

    /// Returns the command for a session's current step; `None` if its message or timer does not exist there.
    pub(super) fn command_in(&self, session: &Session) -> Option<Command> {
        let mut command = self.command.clone();
        match (self.target, &mut command) {
            (
                Target::Message { sort, nth },
                Command::Deliver(id)
                | Command::Drop(id)
                | Command::Duplicate(id)
                | Command::Delay { message: id, .. },
            ) => *id = session.messages_in_flight().into_iter().filter(|(_, own)| *own == sort).nth(nth)?.0,
            (Target::Timer { label, nth }, Command::Fire { node, timer }) => {
                let positions = (0..=u8::MAX).zip(timer_labels(session, *node));
                *timer = positions.filter(|(_, own)| *own == label).nth(nth)?.0;
            }
            _ => {}
        }
        Some(command)
    }
}
