//! Shares the width of a sequence figure among its phases.

use crate::Font;
use playground_engine::view::figure::sequence::{Band, Sequence, Stage, Tally, Threshold};

/// A set of sizes.
#[derive(Clone, Copy)]
pub(super) struct Scale {
    /// The size of a phase's name.
    pub font: f64,
    /// The distance between the dots of a tally.
    pub dot: f64,
    /// The highest threshold that is drawn as dots. Higher ones get a bar with a number.
    pub dots_max: usize,
    /// The least width that arrows cross.
    arrow_min: f64,
    pub has_outcomes: bool,
}

/// The sets of sizes, of which the first that fits is used.
pub(super) const SCALES: [Scale; 4] = [
    Scale { font: 15.0, dot: 14.0, dots_max: 5, arrow_min: 40.0, has_outcomes: true },
    Scale { font: 13.0, dot: 11.0, dots_max: 5, arrow_min: 36.0, has_outcomes: true },
    Scale { font: 13.0, dot: 11.0, dots_max: 3, arrow_min: 28.0, has_outcomes: false },
    Scale { font: 12.0, dot: 8.0, dots_max: 3, arrow_min: 22.0, has_outcomes: false },
];

/// A phase with its place.
pub(super) struct Column<'a> {
    pub band: &'a Band,
    pub stage: &'a Stage,
    /// The index of this column's protocol phase among all phases of the figure.
    pub index: usize,
    pub x: f64,
    pub width: f64,
}

impl Scale {
    /// Returns the width that tallies take at the right of a phase.
    pub(super) fn tally_width(self, band: &Band) -> f64 {
        let has_share = band.tallies.iter().any(|(_, tally)| matches!(tally, Tally::Share { .. }));
        match band.threshold.map(|threshold| threshold.needed) {
            Some(needed) if needed <= self.dots_max && !has_share => needed as f64 * self.dot + 6.0,
            Some(needed) => Font::SMALL.bold().width(&format!("{needed}/{needed}")).max(35.0) + 4.0,
            None if band.tallies.is_empty() => 0.0,
            None => self.font + self.dot / 2.0,
        }
    }

    /// Returns the lines of a phase's name, which is broken at hyphens if it must be.
    pub(super) fn name_lines(self, column: &Column<'_>) -> Vec<&'static str> {
        let name = column.band.label;
        if self.name_width(name) <= column.width + 0.1 {
            vec![name]
        } else {
            name.split_inclusive('-').collect()
        }
    }

    /// Breaks the phases into lines of at most `width`, between stages if possible.
    pub(super) fn lines(self, figure: &Sequence, left: f64, width: f64) -> Vec<Vec<Column<'_>>> {
        let (mut lines, mut line, mut used, mut index) = (vec![], vec![], 0.0, 0);
        for stage in &figure.stages {
            let whole: f64 = stage.bands.iter().map(|band| self.least_width(band)).sum();
            for (position, band) in stage.bands.iter().enumerate() {
                let least = self.least_width(band);
                if used > 0.0 && used + if position == 0 && whole <= width { whole } else { least } > width {
                    lines.push(std::mem::take(&mut line));
                    used = 0.0;
                }
                line.push(Column { band, stage, index, x: left, width: least });
                (used, index) = (used + least, index + 1);
            }
        }
        lines.push(line);
        lines.iter_mut().for_each(|line| self.widen(line, width));
        lines
    }

    fn name_width(self, name: &str) -> f64 {
        Font::new(self.font).bold().width(name) + 5.0
    }

    fn least_width(self, band: &Band) -> f64 {
        let threshold = band.threshold.map(|it| Font::SMALL.width(&threshold_text(it, 0.0)) + 4.0);
        let words = band.label.split_inclusive('-').map(|word| self.name_width(word));
        words.chain(threshold).fold(self.arrow_min + self.tally_width(band), f64::max)
    }

    /// Shares the spare width: first so that names fit on one line, if all can, and then mostly among phases that count messages.
    fn widen(self, columns: &mut [Column<'_>], width: f64) {
        let spare = width - columns.iter().map(|column| column.width).sum::<f64>();
        let lack = |column: &Column<'_>| (self.name_width(column.band.label) - column.width).max(0.0);
        let lacking: f64 = columns.iter().map(lack).sum();
        let unbroken = f64::from(lacking * 2.0 <= spare);
        let weight = |column: &Column<'_>| if column.band.threshold.is_some() { 4.0 } else { 1.0 };
        let unit = (spare - unbroken * lacking) / columns.iter().map(weight).sum::<f64>();
        let mut offset = 0.0;
        for column in columns {
            column.width += unbroken * lack(column) + unit * weight(column);
            column.x += offset;
            offset += column.width;
        }
    }
}

/// Returns `2f + 1 = 3`, without its spaces if it is too wide.
pub(super) fn threshold_text(threshold: Threshold, width: f64) -> String {
    let text = threshold.label();
    if threshold.formula.is_none() || Font::SMALL.width(&text) + 6.0 <= width {
        text
    } else {
        text.replace(' ', "")
    }
}
