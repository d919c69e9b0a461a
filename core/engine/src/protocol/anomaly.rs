//! Anomalies: harm that a user of the system can observe, whether or not a property forbids it.

use super::{Detector, Protocol};
use crate::view::AnomalyKind;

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
}
