//! The result of a sweep for a reader: statistics and a histogram.

use super::outcome::{Outcome, QUANTILES};
use super::seeds::Shard;
use crate::output::report::{FAINT, LITERAL, PLAIN, Report, STRONG, WARNING, cell, number_cell};
use crate::output::text::{counted, grouped};
use playground_core::measure::Unit;
use playground_core::measure::digits::{self, DECIMALS};
use playground_core::time::{MS, S};
use playground_service::sweep::{Grid, Statistics};

/// The most rows of a histogram.
const ROWS_MAX: u64 = 16;
/// Maximum number of decimal places to which a number is padded with zeros.
const PADDING_MAX: usize = 6;
/// The columns that a histogram leaves for its labels.
const LABEL_WIDTH: usize = 40;

pub(super) fn write(report: &mut Report, outcome: &Outcome) {
    let Outcome { sweep, shard, tally, partial } = outcome;
    report.paragraph(STRONG, &format!("{}: {}", sweep.system, sweep.measure));
    report.paragraph(FAINT, &sweep.measure_text);
    report.blank();
    let of_shard = shard.map(|shard| format!(", shard {shard}")).unwrap_or_default();
    let (runs, values) = (counted(tally.runs, "run"), grouped(tally.values.len() as u64));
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
    let spread = tally.statistics();
    let (Some(min), Some(max)) = (spread.min(), spread.max()) else {
        if let Some(theory) = tally.theory() {
            return report.paragraph(PLAIN, &format!("Theory: {}", value_text(sweep.unit, theory)));
        }
        report.paragraph(WARNING, "No run had anything to measure.");
        if let Some(caveat) = tally.theory_caveat(&sweep.formula).filter(|_| tally.runs > 0) {
            report.paragraph(PLAIN, &caveat);
            report.paragraph(PLAIN, "--theory-only evaluates the formula without playing a run.");
        }
        return;
    };
    let scale = Scale::new(sweep.unit, spread.quantile(500).unwrap_or(max));
    let yes_count = tally.yes_count().filter(|_| sweep.unit == Unit::Share);
    let mut statistics = vec![("mean", spread.mean()), ("theory", tally.theory())];
    if let Some(count) = yes_count {
        report.paragraph(
            PLAIN,
            &format!("The value is 100 % in {} of {values}, and otherwise 0 %.", grouped(count)),
        );
    } else {
        statistics.push(("min", Some(min)));
        statistics.extend(QUANTILES.map(|(_, label, rank)| (label, spread.quantile(rank))));
        statistics.push(("max", Some(max)));
    }
    let statistics: Vec<_> =
        statistics.into_iter().filter_map(|(label, value)| Some((label, scale.rounded(value?)))).collect();
    let decimals = statistics
        .iter()
        .map(|(_, value)| decimals_of(*value))
        .filter(|count| *count <= DECIMALS as usize)
        .max()
        .unwrap_or(0);
    report.blank();
    report.table(statistics.iter().map(|(label, value)| {
        [cell(FAINT, label), number_cell(PLAIN, padded(*value, decimals) + scale.suffix), cell(PLAIN, "")]
    }));
    if let Some(caveat) = tally.theory_caveat(&sweep.formula) {
        report.blank();
        report.paragraph(FAINT, &caveat);
    }
    if min < max && yes_count.is_none() {
        report.blank();
        histogram(report, &spread, Grid::covering(min, max), scale, sweep.unit);
    }
}

/// Formats a single value with a suitable unit.
pub(super) fn value_text(unit: Unit, value: f64) -> String {
    let scale = Scale::new(unit, value);
    digits::text(scale.rounded(value)) + scale.suffix
}

/// Appends a histogram to `report`. Its bins have equal width, which is a round number; a value on a boundary goes in the higher bin.
/// The exception is a greatest share of exactly 100 %.
fn histogram(report: &mut Report, statistics: &Statistics, grid: Grid, scale: Scale, unit: Unit) {
    let spread = statistics.on_grid(grid);
    let values = spread.values();
    let shown = |steps: u64| digits::shift(grid.value(steps), scale.places);
    let (min, max) = (values[0], values[values.len() - 1]);
    let is_whole_count = scale.suffix.is_empty()
        && grid == Grid::THOUSANDTHS
        && values.iter().all(|value| value.is_multiple_of(1_000));
    let width = row_width(min, max, if is_whole_count { 1_000 } else { scale.resolution() });
    let is_full_share = unit == Unit::Share && min < max && max == grid.steps(1.0);
    let first_row = min / width;
    let last_row = (max - u64::from(is_full_share)) / width;
    let mut counts = vec![0_u64; (last_row - first_row + 1) as usize];
    values.iter().for_each(|value| counts[((value / width).min(last_row) - first_row) as usize] += 1);
    let tallest = counts.iter().copied().max().unwrap_or(1);
    let bar_width = report.width().saturating_sub(LABEL_WIDTH).clamp(10, 50) as u64;
    let decimals = decimals_of(shown(width));
    // A row of whole numbers is labelled with its last number, and any other row with its upper bound.
    let span = if is_whole_count { width - 1_000 } else { width };
    let end = |row: u64| padded(shown((row * width).saturating_add(span)), decimals) + scale.suffix;
    let end_width = end(last_row).chars().count();
    report.table((first_row..=last_row).zip(counts).map(|(row, count)| {
        let from = padded(shown(row * width), decimals);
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
    /// Power of ten that converts the measure's unit to the display unit, such as -3 for microseconds to milliseconds.
    places: i32,
    suffix: &'static str,
}

impl Scale {
    fn new(unit: Unit, typical: f64) -> Self {
        let (places, suffix) = match (unit, typical as u64) {
            (Unit::Count, _) => (0, ""),
            (Unit::Share, _) => (2, " %"),
            (Unit::Micros, 0..MS) => (0, " µs"),
            (Unit::Micros, MS..S) => (-3, " ms"),
            (Unit::Micros, _) => (-6, " s"),
        };
        Self { places, suffix }
    }

    /// Returns the minimum width of a histogram bin, in `Grid` steps. For durations, a bin spans at least 0.001 of the display unit.
    fn resolution(self) -> u64 {
        10_u64.pow(self.places.min(0).unsigned_abs())
    }

    /// Converts `value` to the display unit. `value` is already rounded, so it is rounded again only if the display unit is larger.
    fn rounded(self, value: f64) -> f64 {
        let shown = digits::shift(value, self.places);
        if self.places < 0 { digits::round(shown, DECIMALS) } else { shown }
    }
}

fn decimals_of(number: f64) -> usize {
    number.to_string().split_once('.').map_or(0, |(_, fraction)| fraction.len())
}

/// Formats a number without rounding. Pads it with zeros to `decimals` decimal places, if that is at most `PADDING_MAX`.
fn padded(number: f64, decimals: usize) -> String {
    if (decimals_of(number)..=PADDING_MAX).contains(&decimals) {
        format!("{number:.decimals$}")
    } else {
        digits::text(number)
    }
}
