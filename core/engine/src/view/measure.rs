//! Measures of a run.

use super::Curve;
use crate::base::quantity::Unit;
use std::borrow::Cow;

/// The measures of a run up to its current step.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Measures {
    /// The protocol's own measures, followed by those common to all protocols.
    pub values: Vec<MeasureView>,
    /// The number of messages sent of each kind, indexed like `Meta::messages`.
    pub sent: Vec<u64>,
}

/// A measure with its value. Numbers have three decimals, or four significant digits if they are below 0.1.
#[derive(Debug, Clone, PartialEq)]
pub struct MeasureView {
    /// Stable name.
    pub id: &'static str,
    /// Display name.
    pub title: &'static str,
    /// The measure's unit.
    pub unit: Unit,
    /// One sentence that defines what is measured.
    pub text: Cow<'static, str>,
    /// The measured value; `None` while there is nothing to measure.
    pub value: Option<f64>,
    /// The theoretical formula as the source writes it; empty if the source has none.
    pub formula: &'static str,
    /// The value of the formula for the run's parameters.
    pub theory: Option<f64>,
    /// The names of the disturbances in the run.
    pub(crate) disturbances: Vec<&'static str>,
}

impl MeasureView {
    /// Returns a sentence that says what the formula does not cover; `None` if there is a prediction, or no formula.
    pub fn why_no_theory(&self) -> Option<String> {
        (self.theory.is_none() && !self.formula.is_empty()).then(|| match &self.disturbances[..] {
            [] => "The formula does not cover these parameters, or the state of the run.".into(),
            names => {
                format!("The formula does not cover a run with these parameters and {}.", names.join(" and "))
            }
        })
    }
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
