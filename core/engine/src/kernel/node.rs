//! The kernel's per-node state.

use super::clock::Clock;
use crate::base::random::Stream;
use crate::view::Status;
use std::hash::{Hash, Hasher};

#[derive(Debug, Clone, Hash)]
pub(super) struct Node {
    pub(super) status: Status,
    /// Index of the node's Byzantine behaviour, from 1; 0 is honest.
    pub(super) behaviour: u8,
    pub(super) clock: Clock,
    /// Random stream for timer jitter and the protocol's choices.
    pub(super) choices: Stream,
    /// Answers that the user supplied for the next choices, in reverse order.
    pub(super) answers: Vec<u32>,
    /// Random stream for the latency, loss and duplication of the messages that this node sends.
    pub(super) network_stream: Stream,
    pub(super) unsaved: Unsaved,
}

/// The first step whose messages wait for the node's disk, or 0 if none wait. Hashed only if nonzero.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Unsaved(pub(super) u64);

impl Hash for Unsaved {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if self.0 > 0 {
            self.0.hash(hasher);
        }
    }
}

impl Node {
    pub(super) fn new(seed: u64, at: usize) -> Self {
        let at = at as u64;
        Self {
            status: Status::Up,
            behaviour: 0,
            clock: Clock::default(),
            choices: Stream::new(seed, at * 2),
            answers: vec![],
            network_stream: Stream::new(seed, at * 2 + 1),
            unsaved: Unsaved::default(),
        }
    }

    /// Replaces the streams. They differ from those that a run with this seed begins with, which would repeat its first draws.
    pub(super) fn reseed(&mut self, seed: u64, at: usize) {
        const RESEEDED: u64 = 1 << 32;
        let purpose = RESEEDED + at as u64 * 2;
        (self.choices, self.network_stream) = (Stream::new(seed, purpose), Stream::new(seed, purpose + 1));
    }
}
