//! Measures of a run.

use super::Curve;
use crate::base::quantity::{Milli, Unit};

/// The measures of a run up to its current step.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Measures {
    /// The protocol's own measures, followed by those common to all protocols.
    pub values: Vec<MeasureView>,
    /// The number of messages sent of each kind, indexed like `Meta::messages`.
    pub sent: Vec<u64>,
}

/// A measure with its value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MeasureView {
    /// Stable name.
    pub id: &'static str,
    /// Display name.
    pub title: &'static str,
    /// The measure's unit.
    pub unit: Unit,
    /// One sentence that defines what is measured.
    pub text: &'static str,
    /// The measured value; `None` while there is nothing to measure.
    pub value: Option<Milli>,
    /// The theoretical formula as the source writes it; empty if the source has none.
    pub formula: &'static str,
    /// The value of the formula for the run's parameters.
    pub theory: Option<Milli>,
}

/// A gauge over simulated time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GaugeView {
    /// Display name: `Updates behind the primary`.
    pub title: &'static str,
    /// The gauge's unit.
    pub unit: Unit,
    /// The curves that plot the gauge's values over time. The x coordinate is in thousandths of a microsecond.
    pub curves: Vec<Curve>,
}
