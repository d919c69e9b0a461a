//! Computes and formats a run's measures.

use super::history::{recipe_of, run_of};
use crate::ui::text::grouped;
use crate::worker::messages::{Gauge, MeasureRow, Reply, RunMeasures, SentRow};
use playground_core::measure::{Milli, Unit};
use playground_core::protocol::Tone;
use playground_core::timeline::GaugeView;

/// Measures a run up to its last step.
pub fn run(link: &str) -> Reply {
    let (entry, session) = match run_of(link) {
        Ok(run) => run,
        Err(why) => return Reply::Refused(why),
    };
    let measures = entry.measure(&*session);
    let rows = measures.values.iter().map(|measure| MeasureRow {
        title: measure.title.into(),
        text: measure.text.into(),
        value: measure.value.map(|value| format_value(measure.unit, value)).unwrap_or_default(),
        formula: measure.formula.into(),
        theory: measure.theory.map(|theory| format_value(measure.unit, theory)).unwrap_or_default(),
    });
    let kinds = session.meta().messages.iter().enumerate();
    let sent = kinds.map(|(at, kind)| SentRow {
        code: kind.code.into(),
        name: kind.name.into(),
        tone: match kind.tone {
            Tone::A => 'a',
            Tone::B => 'b',
            Tone::C => 'c',
            Tone::D => 'd',
            Tone::E => 'e',
        },
        is_reply: kind.reply,
        count: grouped(measures.sent.get(at).copied().unwrap_or(0)),
    });
    Reply::RunMeasures(RunMeasures { step: session.present(), rows: rows.collect(), sent: sent.collect() })
}

/// Computes a run's gauges from its start to its last step.
pub fn gauge(link: &str) -> Reply {
    match recipe_of(link).and_then(|(entry, recipe)| entry.gauges(&recipe).map_err(|error| error.to_string()))
    {
        Ok(gauges) => Reply::Gauges(gauges.into_iter().map(gauged).collect()),
        Err(why) => Reply::Refused(why),
    }
}

fn gauged(GaugeView { title, unit, curves }: GaugeView) -> Gauge {
    Gauge { title: title.into(), unit, curves }
}

/// Formats a value with its unit and at most two decimals: times in milliseconds, and shares in per cent.
pub fn format_value(unit: Unit, Milli(value): Milli) -> String {
    match unit {
        Unit::Count => decimal(hundredths(value, 10)),
        Unit::Micros => decimal(hundredths(value, 10_000)) + " ms",
        Unit::Share => decimal(value.saturating_mul(10)) + " %",
    }
}

/// Returns `parts / each`, rounded to the nearest.
fn hundredths(parts: u64, each: u64) -> u64 {
    parts.saturating_add(each / 2) / each
}

/// Formats hundredths as a decimal number, without trailing zeros.
fn decimal(hundredths: u64) -> String {
    let (whole, rest) = (grouped(hundredths / 100), hundredths % 100);
    match (rest / 10, rest % 10) {
        (0, 0) => whole,
        (tens, 0) => format!("{whole}.{tens}"),
        (tens, ones) => format!("{whole}.{tens}{ones}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_has_its_unit_and_no_more_digits_than_mean_something() {
        let count = |milli| format_value(Unit::Count, Milli(milli));
        assert_eq!([8_000, 8_250, 8_500, 333, 41_210_000].map(count), ["8", "8.25", "8.5", "0.33", "41,210"]);
        let time = |us: u64| format_value(Unit::Micros, Milli::whole(us));
        assert_eq!(
            [15_230, 152_000, 4, 5, 1_234_567].map(time),
            ["15.23 ms", "152 ms", "0 ms", "0.01 ms", "1,234.57 ms"]
        );
        let share = |milli| format_value(Unit::Share, Milli(milli));
        assert_eq!([1_000, 975, 0].map(share), ["100 %", "97.5 %", "0 %"]);
    }

    #[test]
    fn a_run_is_measured_up_to_its_last_step() {
        let entry = crate::protocols::find("raft").expect("tests carry everything");
        let mut session =
            entry.open(&playground_core::recipe::Recipe::new("raft")).expect("its plain run opens");
        session.seek(200);
        let Reply::RunMeasures(measured) = run(&session.recipe_here().to_link()) else {
            panic!("it is not measured")
        };
        assert_eq!((measured.step, measured.sent.len()), (200, session.meta().messages.len()));
        let told: Vec<String> = entry.measure(&*session).sent.iter().map(|count| grouped(*count)).collect();
        assert_eq!(measured.sent.iter().map(|row| row.count.clone()).collect::<Vec<_>>(), told);
        assert!(told.iter().any(|count| count != "0") && !measured.rows.is_empty());
    }
}
