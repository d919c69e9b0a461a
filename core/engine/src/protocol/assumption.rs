//! The assumptions under which a property is guaranteed.

use super::{Detector, DiskLoss, Protocol};

/// A condition on parameters or faults that some properties depend on.
///
/// From the first step that violates it, these properties are [not guaranteed](crate::view::Standing::NotGuaranteed). They are
/// still checked, and a failure is shown, but it is not a counterexample to the algorithm.
pub struct Assumption<P: Protocol> {
    /// Stable name: `durable-disks`.
    pub id: &'static str,
    /// A clause that completes "It assumes that …", without a full stop: `disks keep what was written to them`.
    pub text: &'static str,
    /// Ids of the properties that depend on it.
    pub properties: &'static [&'static str],
    /// Describes how a step violates it. Called at step 0, to check the parameters, and after each step until it returns
    /// `Some`.
    pub violated: Detector<P>,
}

impl<P: Protocol> Assumption<P> {
    /// No disk loses a write that it has confirmed. A wiped or restored disk violates this, and so does the crash of a node whose
    /// disk forgets. A disk that hangs confirms nothing, so it does not.
    pub const fn durable_disks(properties: &'static [&'static str]) -> Self {
        Self {
            id: "durable-disks",
            text: "disks keep what was written to them",
            properties,
            violated: |step| {
                let (node, loss) = step.nodes.disk_loss()?;
                let what = match loss {
                    DiskLoss::Wiped => "was wiped",
                    DiskLoss::Restored => "was restored from a copy",
                    DiskLoss::Forgotten => "forgot its writes in a crash",
                    DiskLoss::Unwritten => return None,
                };
                Some(format!("the disk of {} {what}", step.say(node)))
            },
        }
    }

    /// No timer fires before it is due.
    pub const fn punctual_timers(properties: &'static [&'static str]) -> Self {
        Self {
            id: "punctual-timers",
            text: "no timer fires early",
            properties,
            violated: |step| Some(format!("a timer of {} was fired early", step.say(step.early_timer()?))),
        }
    }
}
