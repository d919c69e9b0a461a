//! The results that clients received, used to check whether single-phase reads are linearizable and to detect new-old inversions.

use super::state::{Client, Held};
use playground_engine::toolkit::client_history::{ClientHistory, ClientSeen};
use playground_engine::toolkit::registers::CLIENTS_MAX;
use std::hash::{Hash, Hasher};

/// The answers so far. They are part of a state in the model checker, and no part of a run's fingerprint.
#[derive(Debug, Clone, Default)]
pub(super) struct Answers {
    /// The history of clients that do not use the ABD register.
    pub(super) history: ClientHistory,
    /// The highest versions that reads have returned.
    read: Held,
    /// For each client that is reading, `read` when it began.
    read_before: [Held; CLIENTS_MAX],
    /// Whether the last step ended a read that is not linearizable, and older than a read that had ended before it began.
    pub(super) is_inversion: bool,
    /// Whether the last step was taken in the model checker.
    is_explored: bool,
}

impl Hash for Answers {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if self.is_explored {
            (&self.history, &self.read, &self.read_before, self.is_inversion).hash(hasher);
        }
    }
}

impl Answers {
    /// Forgets the findings of the step before.
    pub(super) fn begin_step(&mut self, is_explored: bool) {
        self.history.forget_news();
        (self.is_inversion, self.is_explored) = (false, is_explored);
    }

    /// Records a step of a client that does not use the ABD register. `client` is `None` while it is down.
    pub(super) fn on_client(&mut self, at: usize, client: Option<&Client>) {
        self.history.observe(at, client.map(seen_without_siblings));
    }

    /// Records that the client with index `at` begins a read.
    pub(super) fn on_begin_read(&mut self, at: usize) {
        self.read_before[at].clone_from(&self.read);
    }

    /// Records the end of a read, and sets `is_inversion`. Versions need not follow the order of writes, so a lower
    /// version alone does not show an inversion.
    pub(super) fn on_read(&mut self, at: usize, held: &Held, is_linearizable: bool) {
        let earlier = std::mem::take(&mut self.read_before[at]);
        self.is_inversion = !is_linearizable && earlier.covers(held) && !held.covers(&earlier);
        self.read.merge(held);
    }
}

/// Returns the client's state for the history, without the result of a read that returned siblings: a single register has no such result.
fn seen_without_siblings(client: &Client) -> ClientSeen {
    let seen = client.seen();
    let has_siblings = client.done.as_ref().is_some_and(|done| done.held.0.len() > 1);
    ClientSeen { answer: seen.answer.filter(|_| !has_siblings), ..seen }
}
