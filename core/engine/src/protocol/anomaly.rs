//! Anomalies: harm that a user of the system can observe, whether or not a property forbids it.

use super::{Detector, Protocol};
use crate::view::{AnomalyKind, AnomalySpec};

/// Detects one kind of anomaly in a protocol.
///
/// An anomaly is reported wherever it happens, also where the design allows it. It never counts as a broken property.
pub struct Anomaly<P: Protocol> {
    /// The kind of anomaly detected. A protocol has at most one detector of each kind.
    pub kind: AnomalyKind,
    /// One or two sentences on which guarantee the system does or does not give here. They explain how the anomaly can occur
    /// while the properties hold.
    pub note: &'static str,
    /// Describes the anomaly if the step shows it. Called after every step, so it must be cheap. Equal descriptions in
    /// consecutive steps count as one occurrence, so a lasting anomaly must keep the same description.
    pub detect: Detector<P>,
    /// Whether the anomaly follows from one transition between hashed states, without time, cuts or messages in flight. Only then can a
    /// search prove it impossible.
    pub is_of_state: bool,
    /// What a program has declared about the anomaly.
    #[doc(hidden)]
    pub declared: Option<AnomalySpec>,
}

impl<P: Protocol> Anomaly<P> {
    /// The defaults of the optional fields. Set the first three fields.
    pub const DEFAULT: Self =
        Self { kind: AnomalyKind::Custom, note: "", detect: |_| None, is_of_state: false, declared: None };

    /// Returns the anomaly's description.
    pub fn spec(&self) -> AnomalySpec {
        self.declared.unwrap_or(self.kind.into())
    }
}
