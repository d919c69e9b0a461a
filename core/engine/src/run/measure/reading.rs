//! Measures with their significant digits, which the thousandths of the released [`MeasureView`] cannot hold.

use super::{Evidence, Milli, Setting};
use crate::view::MeasureView;

/// A measure with its value and its theory, both in the measure's unit. Numbers below 0.1 have four significant digits.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Reading {
    /// The measure's description, and its numbers in whole thousandths.
    pub view: MeasureView,
    /// The measured value; `None` while there is nothing to measure.
    pub value: Option<f64>,
    /// The value of the formula; `None` if the formula does not apply.
    pub theory: Option<f64>,
}

impl Reading {
    /// Creates a reading. If `exact` has a function for the measure's value or theory, that function replaces the number in `view`.
    pub(crate) fn new(
        view: MeasureView,
        exact: &[Exact],
        evidence: &Evidence<'_>,
        setting: &Setting<'_>,
    ) -> Self {
        let (mut value, mut theory) = (view.value.map(Milli::to_f64), view.theory.map(Milli::to_f64));
        for function in exact {
            match function {
                Exact::Value(id, compute) if *id == view.id => value = value.and_then(|_| compute(evidence)),
                Exact::Theory(id, compute) if *id == view.id => {
                    theory = theory.and_then(|_| compute(setting))
                }
                _ => {}
            }
        }
        Self { view, value, theory }
    }
}

/// The id of a measure, and a function that computes one of its numbers without rounding to thousandths.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum Exact {
    /// Computes the measured value.
    Value(&'static str, fn(&Evidence<'_>) -> Option<f64>),
    /// Evaluates the formula.
    Theory(&'static str, fn(&Setting<'_>) -> Option<f64>),
}

impl Exact {
    /// Returns `part / of`, or `None` if `of` is 0.
    pub fn ratio(part: u64, of: u64) -> Option<f64> {
        (of > 0).then(|| part as f64 / of as f64)
    }
}
