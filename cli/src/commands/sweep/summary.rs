//! The result of a sweep for a reader: statistics and a histogram.

use super::outcome::{Outcome, QUANTILES};
use super::seeds::Shard;
use crate::output::report::{FAINT, LITERAL, PLAIN, Report, STRONG, WARNING, cell, number_cell};
use crate::output::text::{counted, grouped};
use playground_core::measure::Unit;
use playground_core::sweep::Spread;
use playground_core::time::{MS, S};

/// The most rows of a histogram.
const ROWS_MAX: u64 = 16;
/// The columns that a histogram leaves for its labels.
const LABEL_WIDTH: usize = 40;

pub(super) fn write(report: &mut Report, outcome: &Outcome, spread: &Spread) {
    let Outcome { sweep, shard, tally, partial } = outcome;
    report.paragraph(STRONG, &format!("{}: {}", sweep.system, sweep.measure));
    report.paragraph(FAINT, &sweep.measure_text);
    report.blank();
    let of_shard = shard.map(|shard| format!(", shard {shard}")).unwrap_or_default();
    let (runs, values) = (counted(tally.runs, "run"), grouped(spread.values().len() as u64));
    report.paragraph(PLAIN, &format!("{runs} (seeds {}{of_shard}), {values} with a value", sweep.seeds));
    if let Some(partial) = partial {
        let planned = counted(sweep.seeds.count(shard.unwrap_or(Shard::WHOLE)), "run");
        report.paragraph(
            WARNING,
            &format!("{} It covers {} of {planned}.", partial.notice(), grouped(tally.runs)),
        );
    }
    if let Some(caveat) = tally.caveat() {
        report.paragraph(WARNING, &caveat);
    }
    let (Some(&min), Some(&max)) = (spread.values().first(), spread.values().last()) else {
        return report.paragraph(WARNING, "No run had anything to measure.");
    };
    let scale = Scale::new(sweep.unit, spread.quantile(500).unwrap_or(max));
    let mut statistics = vec![("mean", spread.mean()), ("theory", tally.theory()), ("min", Some(min))];
    statistics.extend(QUANTILES.map(|(_, label, rank)| (label, spread.quantile(rank))));
    statistics.push(("max", Some(max)));
    let statistics: Vec<_> =
        statistics.into_iter().filter_map(|(label, value)| Some((label, value?))).collect();
    let decimals = scale.decimals(statistics.iter().map(|(_, value)| *value));
    report.blank();
    report.table(statistics.iter().map(|(label, value)| {
        [cell(FAINT, label), number_cell(PLAIN, scale.show(*value, decimals)), cell(PLAIN, "")]
    }));
    if min < max {
        report.blank();
        histogram(report, spread.values(), scale);
    }
}

/// Draws sorted values in rows of equal, round width. A value on the border between two rows counts in the later one.
fn histogram(report: &mut Report, values: &[u64], scale: Scale) {
    let (min, max) = (values[0], values[values.len() - 1]);
    let is_whole_count = scale.suffix.is_empty() && values.iter().all(|value| value.is_multiple_of(1_000));
    let width = row_width(min, max, if is_whole_count { 1_000 } else { scale.resolution() });
    let (first_row, last_row) = (min / width, max / width);
    let mut counts = vec![0_u64; (last_row - first_row + 1) as usize];
    values.iter().for_each(|value| counts[(value / width - first_row) as usize] += 1);
    let tallest = counts.iter().copied().max().unwrap_or(1);
    let bar_width = report.width().saturating_sub(LABEL_WIDTH).clamp(10, 50) as u64;
    let decimals = scale.decimals([width].into_iter());
    // A row of whole numbers is labelled with its last number, and any other row with its upper bound.
    let span = if is_whole_count { width - 1_000 } else { width };
    let end = |row: u64| scale.show((row * width).saturating_add(span), decimals);
    let end_width = end(last_row).chars().count();
    report.table((first_row..=last_row).zip(counts).map(|(row, count)| {
        let from = scale.number(row * width, decimals);
        let label = if span == 0 { from } else { format!("{from} – {:>end_width$}", end(row)) };
        let eighths = (count * bar_width * 8).div_ceil(tallest);
        [number_cell(FAINT, label), number_cell(PLAIN, grouped(count)), cell(LITERAL, bar(eighths))]
    }));
}

/// Returns the smallest of 1, 2, 5, 10, 20, … times `finest` for which few enough rows cover `min` to `max`.
fn row_width(min: u64, max: u64, finest: u64) -> u64 {
    let decades = std::iter::successors(Some(finest), |width| width.checked_mul(10));
    let mut widths = decades.flat_map(|decade| [1, 2, 5].map(|digit| decade.saturating_mul(digit)));
    widths.find(|width| max / width - min / width < ROWS_MAX).unwrap_or(u64::MAX)
}

/// Returns a bar of a length in eighths of a column.
fn bar(eighths: u64) -> String {
    "█".repeat(eighths as usize / 8) + ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"][eighths as usize % 8]
}

/// The unit in which all values of a summary are shown.
#[derive(Clone, Copy)]
struct Scale {
    /// The size of the shown unit, in thousandths of the measure's unit.
    divisor: u64,
    suffix: &'static str,
}

impl Scale {
    fn new(unit: Unit, typical: u64) -> Self {
        let (divisor, suffix) = match (unit, typical / 1_000) {
            (Unit::Count, _) => (1_000, ""),
            (Unit::Share, _) => (10, " %"),
            (Unit::Micros, 0..MS) => (1_000, " µs"),
            (Unit::Micros, MS..S) => (1_000 * MS, " ms"),
            (Unit::Micros, _) => (1_000 * S, " s"),
        };
        Self { divisor, suffix }
    }

    /// Returns the smallest difference that three decimals show, in thousandths of the measure's unit.
    fn resolution(self) -> u64 {
        (self.divisor / 1_000).max(1)
    }

    /// Returns the number of decimals, at most three, that these values need.
    fn decimals(self, values: impl Iterator<Item = u64>) -> usize {
        let needed = |value: u64| {
            (0..3).find(|decimals| value.is_multiple_of((self.divisor / 10_u64.pow(*decimals)).max(1)))
        };
        values.map(|value| needed(value).unwrap_or(3) as usize).max().unwrap_or(0)
    }

    fn number(self, thousandths: u64, decimals: usize) -> String {
        format!("{:.decimals$}", thousandths as f64 / self.divisor as f64)
    }

    fn show(self, thousandths: u64, decimals: usize) -> String {
        self.number(thousandths, decimals) + self.suffix
    }
}
