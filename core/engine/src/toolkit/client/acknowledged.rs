//! Tracks acknowledged writes for the detectors in [`super::anomalies`].

use crate::toolkit::client_history::{ClientHistory, ClientSeen};
use crate::toolkit::log::Log;
use crate::toolkit::registers::{Answer, CLIENTS_MAX, Call, KEYS};
use std::sync::Arc;

/// Maximum number of acknowledged writes per register that are watched for loss. Additions accumulate; other writes replace.
const WATCHED_MAX: usize = 8;

/// Minimum number of a register's earlier values that are kept. A stale read of an older value may go unreported.
const VALUES_MIN: u64 = 4_096;

/// A command, identified by its client and serial number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Request {
    /// Index of the client among the clients.
    pub client: usize,
    /// The request's serial number.
    pub sequence: u32,
    /// What the request does.
    pub call: Call,
}

/// A request that a client has sent.
#[derive(Debug, Clone, Copy)]
pub struct Sent {
    /// The request.
    pub request: Request,
    /// The log index at which a server applied it most recently; 0 if none has.
    pub position: u64,
    /// Number of writes to its register that were acknowledged before it was sent.
    writes_before: u64,
}

/// A read that returned a value which an acknowledged write had replaced.
#[derive(Debug, Clone, Copy)]
pub(super) struct StaleRead {
    pub(super) read: Request,
    pub(super) value: u32,
    /// The last write that was acknowledged before the read began.
    pub(super) missed: Request,
}

/// An event observed in the last step.
#[derive(Debug, Clone, Copy)]
pub(super) enum News {
    /// A write was acknowledged.
    Acknowledged(Sent),
    /// A server has applied a command that conflicts with what another server applied.
    Conflict,
    StaleRead(StaleRead),
}

/// The acknowledged writes of a cluster, in a ghost. No property reads it, so it must be left out of the ghost's hash. Clones share
/// their memory until they differ.
#[derive(Debug, Clone, Default)]
pub struct Acknowledged(Arc<Record>);

#[derive(Debug, Clone, Default)]
struct Record {
    /// For each client, its outstanding request and the last write to that register acknowledged before it.
    waiting: [Option<(Sent, Option<Sent>)>; CLIENTS_MAX],
    registers: [Register; KEYS.len()],
    news: Option<News>,
}

#[derive(Debug, Clone, Default)]
struct Register {
    /// Acknowledged writes that no later one has replaced, in the order of their acknowledgements.
    writes: Vec<Sent>,
    /// The value after each acknowledged write, in the same order.
    values: Log<u32>,
}

impl Acknowledged {
    /// Clears the last step's event. Call it first in every step.
    pub fn forget_news(&mut self) {
        if self.0.news.is_some() {
            Arc::make_mut(&mut self.0).news = None;
        }
    }

    /// Observes a client that has just acted. Call it after updating `history`. `state` is `None` if the client is down.
    pub fn observe_client(&mut self, client: usize, state: Option<ClientSeen>, history: &ClientHistory) {
        let ClientSeen { waits, answer } = state.unwrap_or_default();
        let request = waits.map(|(sequence, call)| Request { client, sequence, call });
        if self.0.waiting.get(client).is_none_or(|waited| waited.map(|(sent, _)| sent.request) == request) {
            return;
        }
        let record = Arc::make_mut(&mut self.0);
        if let (Some((sent, last_write)), Some(answer)) = (record.waiting[client], answer)
            && let Some(register) = record.registers.get_mut(usize::from(sent.request.call.key()))
        {
            record.news = match (sent.request.call, answer) {
                // A linearizable read is never stale.
                (Call::Get { .. }, Answer::Value(value)) if history.verdict(Some(client)).is_err() => {
                    last_write.filter(|write| register.had_before(write, value)).map(|write| {
                        News::StaleRead(StaleRead { read: sent.request, value, missed: write.request })
                    })
                }
                (Call::Put { value, .. }, _)
                | (Call::Add { .. }, Answer::Value(value))
                | (Call::Cas { value, .. }, Answer::Swapped(true)) => {
                    register.acknowledge(sent, value);
                    Some(News::Acknowledged(sent))
                }
                _ => None,
            };
        }
        record.waiting[client] = request.and_then(|request| {
            let register = record.registers.get(usize::from(request.call.key()))?;
            let sent = Sent { request, position: 0, writes_before: register.values.last_index() };
            Some((sent, register.writes.last().copied()))
        });
    }

    /// Records that a server has applied a log entry. `applied` is `None` if the entry is not a client request.
    pub fn observe_applied(&mut self, position: u64, applied: Option<Request>) {
        if self.writes().any(|write| write.position == position && Some(write.request) != applied) {
            self.note_conflict();
        }
        let Some(request) = applied else { return };
        let is_moved = |(sent, _): &(Sent, _)| sent.request == request && sent.position != position;
        if self.0.waiting.get(request.client).is_some_and(|waiting| waiting.as_ref().is_some_and(is_moved))
            && let Some((sent, _)) = &mut Arc::make_mut(&mut self.0).waiting[request.client]
        {
            sent.position = position;
        }
    }

    /// Records that a server has applied a command that conflicts with what another server applied.
    pub fn note_conflict(&mut self) {
        Arc::make_mut(&mut self.0).news = Some(News::Conflict);
    }

    pub(super) fn news(&self) -> Option<&News> {
        self.0.news.as_ref()
    }

    /// Returns the acknowledged writes that no later one has replaced.
    pub(super) fn writes(&self) -> impl Iterator<Item = &Sent> {
        self.0.registers.iter().flat_map(|register| &register.writes)
    }
}

impl Register {
    /// Records an acknowledged write that left the register with `value`.
    fn acknowledge(&mut self, write: Sent, value: u32) {
        if !matches!(write.request.call, Call::Add { .. }) {
            self.writes.retain(|other| other.position > write.position);
        }
        if self.writes.len() == WATCHED_MAX {
            self.writes.remove(0);
        }
        self.writes.push(write);
        self.values.append(value);
        if self.values.last_index() - self.values.base() >= 2 * VALUES_MIN {
            self.values.compact(self.values.last_index() - VALUES_MIN);
        }
    }

    /// Returns whether `value` is the initial value, or that of a write acknowledged before `write` was sent.
    fn had_before(&self, write: &Sent, value: u32) -> bool {
        let mut earlier = self.values.iter_from(1).take_while(|(nth, _)| *nth <= write.writes_before);
        value == 0 || earlier.any(|(_, old)| *old == value)
    }
}
