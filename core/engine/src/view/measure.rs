//! Measures of a run.

use super::figure::plot::{self, LineKind, Plot};
use super::{Axis, Curve};
use crate::base::quantity::Unit;
use crate::base::time::Time;
use serde::{Deserialize, Serialize};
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
    /// Whether all protocols with client commands have this measure.
    pub is_common: bool,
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

/// The measures of the clients in one region, or of one client.
#[derive(Debug, Clone, PartialEq)]
pub struct GroupMeasures {
    /// The name of the region or the client.
    pub name: String,
    /// The id and value of each measure that depends only on the commands of clients.
    pub values: Vec<(&'static str, Option<f64>)>,
}

impl GroupMeasures {
    /// Returns the value of the measure `id`, or `None` if a group has no such measure.
    pub fn value_of(&self, id: &str) -> Option<&Option<f64>> {
        self.values.iter().find(|(own, _)| *own == id).map(|(_, value)| value)
    }
}

/// The latency of each client's commands over time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LatencyChart {
    /// The end of the time axis.
    pub now: Time,
    /// A curve for each client that has been answered, or has waited too long.
    pub curves: Vec<Curve>,
    /// The latency at which a curve stands while its client has no service, if any client has had none.
    pub outage_level: Option<i64>,
    /// The name and time of each fault and repair.
    pub faults: Vec<(String, i64)>,
}

impl LatencyChart {
    /// Returns whether a client was without service before the first fault, as it may be while a cluster starts.
    pub fn has_outage_before_faults(&self) -> bool {
        let first_fault = self.faults.first().map_or(i64::MAX, |(_, at)| *at);
        // A request that a fault delays may have been made shortly before that fault.
        let is_early =
            |&(at, level): &(i64, i64)| Some(level) == self.outage_level && at + level < first_fault;
        self.curves.iter().any(|curve| curve.points.iter().any(is_early))
    }

    /// Returns the chart as a plot.
    pub fn plot(&self) -> Plot {
        let mut plot = Plot::over_time(Time(0), self.now, Axis::new("latency", Unit::Micros));
        plot.lines.extend(self.curves.iter().map(|curve| plot::Line {
            label: curve.label.clone(),
            points: curve.points.clone(),
            kind: LineKind::Measured,
        }));
        plot.limits.extend(self.outage_level.map(|level| ("no service".into(), level)));
        // The names of the faults need room above the curves.
        plot.extent.extend(self.outage_level.map(|level| (0, level + level / 10)));
        Plot { events: self.faults.clone(), ..plot }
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
