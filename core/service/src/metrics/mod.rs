//! The table of all measures of one run or of a sweep, with a column for each region or client.

mod export;
mod value;

pub use value::format_value;

use crate::sweep::{Measure, Report, Tally};
use crate::text::counted;
use playground_engine::measure::Unit;
use playground_engine::session::Session;
use playground_engine::view::MeasureView;
use serde::{Deserialize, Serialize};

/// The title of the column that covers all clients.
pub const ALL: &str = "all";

/// A table of measures.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Table {
    /// The system, with its parameters.
    pub system: String,
    /// The sentences that say what the numbers cover and assume.
    pub caption: String,
    /// The regions or clients that have a column of their own.
    pub groups: Vec<String>,
    /// The common measures, and then the protocol's own.
    pub rows: Vec<Row>,
}

// No value is NaN.
impl Eq for Table {}

/// One measure in a [`Table`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Row {
    /// Its stable name.
    pub id: String,
    /// Its display name. In a sweep, this also says if only some runs have a value.
    pub title: String,
    /// Its definition.
    pub text: String,
    /// Its unit.
    pub unit: Unit,
    /// Whether all systems with client requests have this measure.
    pub is_common: bool,
    /// Its value for the whole system; `None` while there is nothing to measure.
    pub value: Option<f64>,
    /// Its value for each of the table's groups. Empty if the measure describes only the whole system.
    pub by_group: Vec<Option<f64>>,
    /// The formula of its theory; empty if there is none.
    pub formula: String,
    /// The value of the formula, if that applies.
    pub theory: Option<f64>,
    /// The sentence that says why the formula does not apply, if it does not.
    pub why_no_theory: Option<String>,
}

impl Table {
    /// Measures a run up to its current step.
    pub fn of_run(system: String, session: &Session) -> Self {
        let groups = session.measures_by_group();
        let row = |measure: MeasureView| Row {
            id: measure.id.into(),
            title: measure.title.into(),
            unit: measure.unit,
            is_common: measure.is_common,
            value: measure.value,
            by_group: groups.iter().filter_map(|group| group.value_of(measure.id).copied()).collect(),
            formula: measure.formula.into(),
            theory: measure.theory,
            why_no_theory: measure.why_no_theory(),
            text: measure.text.into_owned(),
        };
        let rows = session.measures().values.into_iter().map(row).collect();
        let mut caption = format!("Measured from the start of this run to step {}.", session.present());
        if session.latency_chart().is_some_and(|chart| chart.has_outage_before_faults()) {
            caption += " The numbers include time without service before any fault.";
        }
        Self::new(system, caption, groups.into_iter().map(|group| group.name).collect(), rows)
    }

    /// Summarises each measure that has a value in some run of a sweep.
    ///
    /// A time that clients experience is the median of the runs, because a mean of latencies may be one that no request had.
    /// Any other measure is the mean, which its theory predicts.
    pub fn of_sweep(system: String, report: &Report) -> Self {
        let is_median = |measure: &Measure| measure.is_common && measure.unit == Unit::Micros;
        let summary = |measure: &Measure, tally: &Tally| {
            if is_median(measure) { tally.statistics().quantile(500) } else { tally.statistics().mean() }
        };
        let row = |measure: &Measure| Row {
            id: measure.id.clone(),
            title: match measure.tally.values.len() as u64 {
                count if count < report.runs => format!("{} (in {})", measure.title, counted(count, "run")),
                _ => measure.title.clone(),
            },
            text: measure.text.clone(),
            unit: measure.unit,
            is_common: measure.is_common,
            value: summary(measure, &measure.tally),
            by_group: measure.by_group.iter().map(|tally| summary(measure, tally)).collect(),
            formula: measure.formula.clone(),
            theory: measure.tally.theory(),
            why_no_theory: measure.tally.theory_caveat(&measure.formula),
        };
        let rows = report.measures.iter().map(row).filter(|row| row.value.is_some()).collect();
        let runs = counted(report.runs, "run");
        let mut caption = if report.measures.iter().any(is_median) {
            format!(
                "Latencies, waits and outages are the median of {runs}, and the other numbers are the mean."
            )
        } else {
            format!("Each number is the mean of {runs}.")
        };
        caption.extend(
            report.measures.first().and_then(|own| own.tally.caveat()).map(|text| format!(" {text}")),
        );
        Self::new(system, caption, report.groups.clone(), rows)
    }

    fn new(system: String, mut caption: String, groups: Vec<String>, mut rows: Vec<Row>) -> Self {
        // The measures of clients come first, and then those of the whole system.
        rows.sort_by_key(|row| (!row.is_common, row.unit == Unit::Count && row.is_common));
        if rows.iter().any(|row| row.is_common) {
            caption += " Handlers and disks take no time, so a real system is slower.";
        }
        Self { system, caption, groups, rows }
    }
}

impl Row {
    /// Returns the value for the whole system, and then one for each of `group_count` groups.
    pub fn values(&self, group_count: usize) -> impl Iterator<Item = Option<f64>> {
        let groups = (0..group_count).map(|group| self.by_group.get(group).copied().flatten());
        std::iter::once(self.value).chain(groups)
    }

    /// Formats a value of this measure with its unit. A missing value gives an empty text.
    pub fn show(&self, value: Option<f64>) -> String {
        value.map(|value| format_value(self.unit, value)).unwrap_or_default()
    }
}
