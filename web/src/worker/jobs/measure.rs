//! Computes and formats a run's measures.

use super::link::recipe_of;
use playground_engine::measure::{Unit, digits};
use playground_engine::session::GaugeView;
use playground_engine::view::{Curve, MeasureView};
use playground_scene::words::grouped;
use serde::{Deserialize, Serialize};

/// A run's formatted measures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunMeasures {
    /// The run's last step.
    pub step: u64,
    /// The run's measures.
    pub rows: Vec<MeasureRow>,
    /// Messages sent, one row for each kind that was sent.
    pub sent: Vec<SentRow>,
    /// The run's gauges: quantities that are plotted over time.
    pub gauges: Vec<Gauge>,
}

/// A formatted measure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MeasureRow {
    /// The measure's title.
    pub title: String,
    /// The measure's exact definition.
    pub text: String,
    /// The measured value with its unit; empty while there is nothing to measure.
    pub value: String,
    /// The formula that theory gives, as the source writes it; empty if there is none.
    pub formula: String,
    /// The value predicted by the measure's theoretical formula, with its unit; empty if the formula does not apply.
    pub theory: String,
    /// The sentence that says why the formula does not apply, if it does not.
    pub why_no_theory: Option<String>,
}

/// How many messages of a kind were sent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentRow {
    /// The name of the kind of message.
    pub name: String,
    /// The number sent.
    pub count: String,
    /// The number sent after the chosen step.
    pub count_since: String,
}

/// A gauge over simulated time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gauge {
    /// The gauge's title.
    pub title: String,
    /// The unit of the gauge's values.
    pub unit: Unit,
    /// The time series plotted for this gauge.
    pub curves: Vec<Curve>,
}

/// Measures a run up to its last step. Counts its messages from the start, and after step `since`.
pub(super) fn run(link: &str, since: u64) -> Result<RunMeasures, String> {
    let (entry, recipe) = recipe_of(link)?;
    let session = entry.open(&recipe).map_err(|error| error.to_string())?;
    let [counts, counts_since] = [0, since].map(|step| session.sent_since(step));
    let rows = session.measures().values.into_iter().map(|measure| {
        let why_no_theory = measure.why_no_theory();
        let MeasureView { value, theory, .. } = measure;
        MeasureRow {
            title: measure.title.into(),
            text: measure.text.to_string(),
            value: value.map(|value| format_value(measure.unit, value)).unwrap_or_default(),
            formula: measure.formula.into(),
            theory: theory.map(|theory| format_value(measure.unit, theory)).unwrap_or_default(),
            why_no_theory,
        }
    });
    let kinds = session.meta().messages.iter().enumerate().filter(|(at, _)| counts.get(*at) > Some(&0));
    let sent = kinds.map(|(at, kind)| SentRow {
        name: session.meta().shown_name(kind.name),
        count: grouped(counts.get(at).copied().unwrap_or(0)),
        count_since: grouped(counts_since.get(at).copied().unwrap_or(0)),
    });
    let gauges = entry.gauges(&recipe).map_err(|error| error.to_string())?.into_iter();
    let gauges = gauges.map(|GaugeView { title, unit, curves }| Gauge { title: title.into(), unit, curves });
    Ok(RunMeasures {
        step: session.present(),
        rows: rows.collect(),
        sent: sent.collect(),
        gauges: gauges.collect(),
    })
}

/// Formats `value` with its unit: durations in milliseconds, and fractions as percentages.
pub fn format_value(unit: Unit, value: f64) -> String {
    match unit {
        Unit::Count => decimal(value),
        Unit::Micros if value >= 1e7 => decimal(digits::shift(value, -6)) + " s",
        Unit::Micros => decimal(digits::shift(value, -3)) + " ms",
        Unit::Share => digits::percent(value) + " %",
    }
}

/// Formats `number` with thousands separators and at most two decimals. Small numbers get more decimals, to keep their significant digits.
fn decimal(number: f64) -> String {
    let text = digits::text(digits::round(number, 2));
    let (whole, rest) = text.split_at(text.find(['.', 'e']).unwrap_or(text.len()));
    grouped(whole.parse().unwrap_or(0)) + rest
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::measure::Milli;

    #[test]
    fn a_value_has_its_unit_and_no_more_digits_than_mean_something() {
        let count = |milli| format_value(Unit::Count, Milli(milli).to_f64());
        assert_eq!([8_000, 8_250, 8_500, 333, 41_210_000].map(count), ["8", "8.25", "8.5", "0.33", "41,210"]);
        let time = |us: u64| format_value(Unit::Micros, us as f64);
        assert_eq!(
            [15_230, 152_000, 4, 5, 1_234_567].map(time),
            ["15.23 ms", "152 ms", "0.004 ms", "0.005 ms", "1,234.57 ms"]
        );
        assert_eq!(time(23_960_000), "23.96 s");
        let share = |milli| format_value(Unit::Share, Milli(milli).to_f64());
        assert_eq!([1_000, 975, 0].map(share), ["100 %", "97.5 %", "0 %"]);
        assert_eq!(
            [format_value(Unit::Share, 0.000_242_8), format_value(Unit::Count, 1e-9)],
            ["0.02428 %", "1e-9"]
        );
    }

    #[test]
    fn a_run_is_measured_up_to_its_last_step() {
        let entry = crate::protocols::find("raft").expect("tests carry everything");
        let mut session =
            entry.open(&playground_engine::recipe::Recipe::new("raft")).expect("its plain run opens");
        session.seek(200);
        let measured = run(&session.recipe_here().to_link(), 200).unwrap();
        assert_eq!(measured.step, 200);
        let sent = session.measures().sent.into_iter().filter(|count| *count > 0);
        let sent: Vec<String> = sent.map(grouped).collect();
        assert_eq!(measured.sent.iter().map(|row| row.count.clone()).collect::<Vec<_>>(), sent);
        assert!(measured.sent.iter().all(|row| row.count_since == "0"));
        assert!(!sent.is_empty() && !measured.rows.is_empty());
    }
}
