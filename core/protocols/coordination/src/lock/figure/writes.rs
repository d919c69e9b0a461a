//! The writes that clients have sent, and what the storage did with each.

use super::{Chart, Snapshot};
use crate::lock::message::Msg;
use crate::lock::rules;
use crate::lock::state::{Item, Object, Owner, Word};
use playground_engine::prelude::*;
use playground_engine::protocol::PastMessage;
use playground_engine::view::figure::intervals::{Fate, Request};

/// A write that a client has sent.
pub(super) struct Write {
    pub(super) lock: Item,
    pub(super) owner: Owner,
    pub(super) token: u32,
    pub(super) value: Word,
    pub(super) sent: Time,
    pub(super) ended: Time,
    pub(super) fate: Fate,
    /// What the storage held when the write arrived.
    pub(super) found: Object,
}

impl Chart<'_, '_> {
    /// Returns the write that `message` carries, unless the storage treated it as a duplicate.
    pub(super) fn write(&self, message: &PastMessage<Msg>) -> Option<Write> {
        let Msg::Write { lock, owner, token, value, .. } = *message.msg else { return None };
        let ended = message.end.map_or(self.past.now, |end| end.at);
        let fate = if message.is_lost() { Fate::Lost } else { Fate::InFlight };
        let mut write =
            Write { lock, owner, token, value, sent: message.sent_at, ended, fate, found: Object::default() };
        if !message.is_delivered() {
            return Some(write);
        }
        let delivers =
            |snapshot: &Snapshot<'_>| snapshot.step.is_some_and(|step| step.delivered == Some(message.id));
        let (before, after) = self.timeline.0.split_at(self.timeline.0.iter().position(delivers)?);
        write.found = self.object(before.last()?, lock);
        let stores = [rules::STORES.words.id, rules::STORES_ANY.words.id, rules::HAS_NO_TOKENS.words.id];
        write.fate = if after[0].has_fired(rules::FENCES_OFF.words.id) {
            Fate::Rejected
        } else if stores.iter().any(|rule| after[0].has_fired(rule)) {
            if self.is_late(&write, before) { Fate::WronglyAccepted } else { Fate::Accepted }
        } else if after[0].state(message.to).is_none() {
            Fate::Lost
        } else {
            return None;
        };
        Some(write)
    }

    /// Returns whether a write replaces that of a later holder. The ghost knows this for the latest such write even if the grants
    /// lie before the known steps.
    fn is_late(&self, write: &Write, before: &[Snapshot<'_>]) -> bool {
        let Some((_, other)) = write.found.value.filter(|(_, other)| *other != write.owner) else {
            return false;
        };
        let held_at = |owner: Owner, token: u32| {
            let grant = Some((owner, if self.protocol.has_tokens() { token } else { 0 }));
            before.iter().position(|snapshot| self.grant(snapshot, write.lock) == grant)
        };
        self.past.ghost.late == Some((write.lock, write.owner, other))
            || held_at(write.owner, write.token)
                .zip(held_at(other, write.found.fence))
                .is_some_and(|(own, other)| own < other)
    }

    pub(super) fn request(&self, write: &Write, first_client_row: usize) -> Request {
        let Write { lock, owner, token, value, sent, ended, fate, .. } = *write;
        let row = first_client_row + owner.client.index() * self.locks.len() + lock as usize;
        let label = format!("{}, token {token}", Word::WORDS[value as usize]);
        let short_label = if self.protocol.has_tokens() {
            format!("token {token}")
        } else {
            Word::WORDS[value as usize].into()
        };
        Request { row, sent, ended, fate, label, short_label }
    }
}
