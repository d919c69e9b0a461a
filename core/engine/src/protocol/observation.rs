//! What assumptions and anomaly detectors can see of the step just taken.

use super::{Nodes, Protocol};
use crate::base::action::Command;
use crate::base::id::NodeId;
use crate::base::time::{LocalTime, Time};
use crate::base::value::Say;
use crate::kernel::Kernel;
use crate::kernel::trace::Trigger;
use crate::view::{Loss, Status};

/// The world just after a step, including the faults that no node can see.
#[non_exhaustive]
pub struct Observation<'a, P: Protocol> {
    /// The protocol with its parameters.
    pub protocol: &'a P,
    /// What [`Protocol::observe`] has recorded of the past.
    pub ghost: &'a P::Ghost,
    /// The nodes.
    pub nodes: &'a Nodes<P>,
    /// The node whose state the step may have changed. `None` at step 0, and for steps such as a partition or a clock jump.
    pub actor: Option<NodeId>,
    /// The user command that the step executed. `None` at step 0 and for scheduled events.
    pub command: Option<&'a Command>,
    pub(crate) kernel: &'a Kernel,
}

impl<P: Protocol> Observation<'_, P> {
    /// Returns the step number; 0 is the initial state.
    pub fn step(&self) -> u64 {
        self.kernel.step()
    }

    /// Returns the true time of the step.
    pub fn now(&self) -> Time {
        self.kernel.now()
    }

    /// Returns whether a node is running, paused or crashed.
    pub fn status(&self, node: NodeId) -> Status {
        self.kernel.status(node)
    }

    /// Returns whether the link from one node to another is cut.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.kernel.cut(from, to).is_some()
    }

    /// Returns whether a message of one of these kinds is in flight. A kind is an index into `Meta::messages`.
    pub fn is_in_flight(&self, kinds: &[u8]) -> bool {
        self.kernel.flights().any(|(_, flight)| kinds.contains(&flight.kind))
    }

    /// Returns the sender and receiver of the message that this step has lost, unless that receiver is crashed.
    pub fn lost_message(&self) -> Option<(NodeId, NodeId)> {
        let log = self.kernel.log().record.as_ref()?;
        let Trigger::Dropped { from, how, .. } = log.trigger else { return None };
        Some((from, log.node.filter(|_| how != Loss::Down)?))
    }

    /// Returns the sender and receiver of a duplicate that is in flight.
    pub fn duplicated_message(&self) -> Option<(NodeId, NodeId)> {
        self.kernel.flights().find(|(_, own)| own.copy_of != 0).map(|(_, own)| (own.from, own.to))
    }

    /// Returns the sender and receiver of the message that this step has delivered, if an earlier one is still on its link.
    pub fn overtaking_message(&self) -> Option<(NodeId, NodeId)> {
        self.kernel.overtaken_link()
    }

    /// Returns the time on a node's clock.
    pub fn clock(&self, node: NodeId) -> LocalTime {
        self.kernel.local_time(node)
    }

    /// Returns how far a node's clock is ahead of true time, in microseconds; negative if it is behind.
    pub fn clock_error_us(&self, node: NodeId) -> i64 {
        self.kernel.clock_error_us(node)
    }

    /// Returns the drift of a node's clock, in parts per million: positive if it runs fast, negative if slow.
    pub fn clock_drift_ppm(&self, node: NodeId) -> i32 {
        self.kernel.clock_drift_ppm(node)
    }

    /// Returns the node whose timer this step fired before it was due, if any.
    pub fn early_timer(&self) -> Option<NodeId> {
        self.actor.filter(|_| self.kernel.is_early())
    }

    /// Formats a value with the names of nodes: `c2`, `n1, n3`.
    pub fn say(&self, value: impl Say) -> String {
        self.nodes.say(value)
    }
}

/// Checks the step just taken. Returns a description, without a full stop, if it detects its condition.
pub type Detector<P> = fn(&Observation<'_, P>) -> Option<String>;
