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
    /// Returns whether the assumption applies with the run's parameters. If not, the displayed guarantees omit it, and `violated` must
    /// never report anything.
    pub applies: fn(&P) -> bool,
    /// Whether the assumption is part of the system's fault model, to which every search keeps by default.
    ///
    /// Set it to `false` if the system is meant to run under faults that violate the assumption, and only some guarantees depend on it.
    /// Then only a search for a run in which such a guarantee `is broken` keeps to the assumption.
    pub is_of_fault_model: bool,
    /// Whether only the user's settings or operations can violate the assumption, such as R + W > N, even if that is detected at a later
    /// step. Searches do not exclude runs that violate it.
    pub is_of_settings: bool,
    /// Whether the assumption names the algorithm that its properties are about. With another algorithm their failure is expected, so the
    /// search for counterexamples does not report it.
    pub is_of_algorithm: bool,
}

impl<P: Protocol> Assumption<P> {
    /// The defaults of the optional fields: an assumption about faults that always applies. Set the first four fields.
    pub const DEFAULT: Self = Self {
        id: "",
        text: "",
        properties: &[],
        violated: |_| None,
        applies: |_| true,
        is_of_fault_model: true,
        is_of_settings: false,
        is_of_algorithm: false,
    };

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
            ..Self::DEFAULT
        }
    }

    /// No timer fires before it is due.
    pub const fn punctual_timers(properties: &'static [&'static str]) -> Self {
        Self {
            id: "punctual-timers",
            text: "no timer fires early",
            properties,
            violated: |step| Some(format!("a timer of {} was fired early", step.say(step.early_timer()?))),
            ..Self::DEFAULT
        }
    }
}
