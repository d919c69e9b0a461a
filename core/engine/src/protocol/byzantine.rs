//! Byzantine faults. A faulty node runs the correct handlers, but its outgoing messages can be changed.
//!
//! Architecture invariant: a Byzantine node has only the powers that the model allows. It signs only with its own key, sees
//! only its own message, and cannot send as another node.

use crate::base::id::NodeId;
use crate::kernel::trace::Why;
use crate::spec::rule::{Rule, Values};

/// The behaviour, sender and receiver of a message that a Byzantine node is about to send.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Lie {
    /// Index into `Meta::behaviours`, counted from 1.
    pub behaviour: u8,
    /// The Byzantine node.
    pub from: NodeId,
    /// The receiver of the message.
    pub to: NodeId,
}

/// The messages that a Byzantine node sends instead of a correct one. If none is added, nothing is sent.
#[derive(Debug)]
pub struct Told<M> {
    /// Each message with its extra delay, in microseconds.
    pub(super) messages: Vec<(M, u64)>,
    pub(super) whys: Vec<Why>,
}

/// Maximum number of messages that replace one message. Further ones are ignored.
const MESSAGES_MAX: usize = 1 << 10;

impl<M> Default for Told<M> {
    fn default() -> Self {
        Self { messages: vec![], whys: vec![] }
    }
}

impl<M> Told<M> {
    /// Sends a message.
    pub fn send(&mut self, msg: M) {
        self.send_late(msg, 0);
    }

    /// Sends a message with an extra delay of `by_us` microseconds.
    pub fn send_late(&mut self, msg: M, by_us: u64) {
        if self.messages.len() < MESSAGES_MAX {
            self.messages.push((msg, by_us));
        }
    }

    /// Records the rule that explains the faulty behaviour. Such a rule has no guards.
    pub fn why<V: Values>(&mut self, rule: &'static Rule<0, V>, values: V) {
        self.whys.push(Why::new(rule, [], values));
    }
}
