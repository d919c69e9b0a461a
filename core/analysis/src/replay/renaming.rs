//! Repeats a run with its nodes renamed.
//!
//! Each node draws its own delays and losses, so the renamed commands alone would give another run. The copy therefore has
//! reliable links, and gets a command wherever it would differ from the original. Shortening later removes most of those commands.

use super::translation::nodes_of;
use playground_engine::action::Command;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::session::Session;
use playground_engine::time::MS;
use std::collections::BTreeMap;

/// A message that would arrive earlier than its original by more than this is delayed. Others are only overtaken.
const EARLY_US_MAX: u64 = 20 * MS;

/// Continues `copy` with the events and commands that follow the current step of `original`, up to step `last`. Node `i` is
/// renamed to `names[i]`. Steps that are not possible in `copy` are left out.
pub(crate) fn repeat_renamed(original: &mut Session, last: u64, copy: &mut Session, names: &[NodeId]) {
    let commands = original.recipe().commands;
    let mut mirror = Mirror { copy, names, messages: BTreeMap::new() };
    while original.present() < last {
        mirror.match_messages(original);
        match commands.iter().find(|(step, _)| *step == original.present()) {
            // `match_messages` repeats the effects of these commands.
            Some((_, Command::Link { .. } | Command::Duplicate(_))) => {}
            Some((_, command)) => mirror.give(command.clone()),
            None => original.next_event().into_iter().for_each(|event| mirror.cause(event)),
        }
        if !original.step() {
            return;
        }
    }
}

struct Mirror<'a> {
    copy: &'a mut Session,
    names: &'a [NodeId],
    /// For each message in flight in the original, its counterpart in the copy.
    messages: BTreeMap<MessageId, MessageId>,
}

impl Mirror<'_> {
    /// Loses, duplicates and delays messages as the original's last step has.
    fn match_messages(&mut self, original: &Session) {
        let flights = original.search_frame().flights;
        for (id, counterpart) in std::mem::take(&mut self.messages) {
            if flights.iter().any(|own| own.id == id) {
                self.messages.insert(id, counterpart);
            } else {
                // This is refused if the message was delivered.
                self.copy.command(Command::Drop(counterpart)).ok();
            }
        }
        for flight in flights
            .iter()
            .filter(|own| own.copy_of.is_none())
            .chain(flights.iter().filter(|own| own.copy_of.is_some()))
        {
            if self.messages.contains_key(&flight.id) {
                continue;
            }
            flight.copy_of.into_iter().for_each(|id| self.give(Command::Duplicate(id)));
            let sort = (self.names[flight.from.index()], self.names[flight.to.index()], flight.kind);
            let own = self.copy.search_frame().flights.into_iter().find(|own| {
                (own.from, own.to, own.kind) == sort && self.messages.values().all(|id| *id != own.id)
            });
            let Some(own) = own else { continue };
            self.messages.insert(flight.id, own.id);
            let by_us =
                flight.arrives_at.since(original.now()).saturating_sub(own.arrives_at.since(self.copy.now()));
            if by_us > EARLY_US_MAX {
                self.give(Command::Delay { message: flight.id, by_us });
            }
        }
    }

    fn renamed(&self, mut command: Command) -> Option<Command> {
        nodes_of(&mut command).into_iter().for_each(|node| *node = self.names[node.index()]);
        if let Command::Deliver(id)
        | Command::Drop(id)
        | Command::Duplicate(id)
        | Command::Delay { message: id, .. } = &mut command
        {
            *id = *self.messages.get(id)?;
        }
        Some(command)
    }

    fn give(&mut self, command: Command) {
        self.renamed(command).and_then(|own| self.copy.command(own).ok());
    }

    /// Takes an ordinary step if `event` comes next in the copy too, and gives it as a command otherwise.
    fn cause(&mut self, event: Command) {
        if self.copy.next_event().is_some_and(|next| Some(next) == self.renamed(event.clone())) {
            self.copy.step();
        } else {
            self.give(event);
        }
    }
}
