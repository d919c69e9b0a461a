//! Reports the loss of writes that a replica has acknowledged on its own, before any other replica had them.

use crate::base::id::NodeId;
use crate::base::time::Time;
use crate::protocol::{Observation, Protocol};
use std::ops::RangeInclusive;

/// Maximum number of missing writes remembered.
const MISSING_MAX: usize = 16;

/// The most recent local write of a node, kept in its state for anomaly detectors only.
#[derive(Debug, Clone)]
pub struct LastWrite<T> {
    count: u32,
    write: Option<T>,
}

impl<T> Default for LastWrite<T> {
    fn default() -> Self {
        Self { count: 0, write: None }
    }
}

impl<T> LastWrite<T> {
    /// Records a write.
    pub fn set(&mut self, write: T) {
        *self = Self { count: self.count + 1, write: Some(write) };
    }

    /// Returns the write if it is newer than the `observed` ones, and updates that count.
    pub fn since(&self, observed: &mut u32) -> Option<&T> {
        let is_new = self.count > std::mem::replace(observed, self.count);
        self.write.as_ref().filter(|_| is_new)
    }
}

/// A write that no replica has any more. It is lost unless a message in flight still carries it.
#[derive(Debug, Clone)]
pub struct Missing<Id> {
    /// What identifies the write.
    pub id: Id,
    /// The only node that can have sent it; `None` if several can.
    pub sender: Option<NodeId>,
    /// The period in which it can have been sent.
    pub sent: RangeInclusive<Time>,
    /// The sentence that reports its loss.
    pub text: String,
}

/// The lost writes that a ghost has observed.
#[derive(Debug, Clone)]
pub struct LostWrites<Id> {
    /// The write that the last observed step discarded.
    discarded: Option<String>,
    missing: Vec<Missing<Id>>,
}

impl<Id> Default for LostWrites<Id> {
    fn default() -> Self {
        Self { discarded: None, missing: vec![] }
    }
}

impl<Id> LostWrites<Id> {
    /// Forgets what the previous step discarded.
    pub fn begin_step(&mut self) {
        self.discarded = None;
    }

    /// Records that this step discards a write permanently.
    pub fn discard(&mut self, text: String) {
        self.discarded = Some(text);
        // Otherwise an earlier loss would be reported again in the next step.
        self.missing.clear();
    }

    /// Records that the last replica that had a write no longer has it.
    pub fn miss(&mut self, missing: Missing<Id>) {
        self.missing.push(missing);
        self.missing.drain(..self.missing.len().saturating_sub(MISSING_MAX));
    }

    /// Forgets the missing writes that a replica has again.
    pub fn recover(&mut self, is_back: impl Fn(&Id) -> bool) {
        self.missing.retain(|missing| !is_back(&missing.id));
    }

    /// Describes the write that a step discarded, or else the latest missing write that no message in flight can carry.
    pub fn detect<P: Protocol>(&self, step: &Observation<'_, P>) -> Option<String> {
        if step.actor.is_some() && self.discarded.is_some() {
            return self.discarded.clone();
        }
        let may_be_in_flight = |missing: &Missing<Id>| {
            step.kernel.flights().any(|(_, flight)| {
                missing.sender.is_none_or(|sender| sender == flight.from)
                    && missing.sent.contains(&flight.sent_at)
            })
        };
        self.missing.iter().rfind(|missing| !may_be_in_flight(missing)).map(|missing| missing.text.clone())
    }
}
