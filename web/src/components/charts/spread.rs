//! How the values of many runs are spread: a row of bars for each rule they were played by, all to one scale, with marks where half and
//! nine of ten of them are.

use super::{Drawing, Scale, WIDTH, drawn, sample};
use crate::late::measure::said;
use crate::stage::shape::{Point, Rect};
use crate::stage::svg::{Pen, path, rect, words as text};
use crate::tag::div;
use playground_core::measure::{Milli, Unit};
use playground_core::sweep::Spread;
use yew::prelude::*;

/// How many bars there are in a row.
const BARS: usize = 40;
/// Height of the bars, where there is one row and where there are several, and of the words over them.
const ALONE: f64 = 100.0;
const TOGETHER: f64 = 40.0;
const WORDS: f64 = 18.0;
/// The share of the values that is shown, in per mille: outliers beyond it would flatten the rest.
const SHOWN: usize = 995;

/// The runs by one rule.
pub struct Row {
    /// The rule.
    pub label: String,
    /// Their values.
    pub spread: Spread,
    /// The value that theory gives.
    pub theory: Option<u64>,
}

/// Draws the spreads of a measure.
pub fn draw(rows: &[Row], unit: Unit) -> Vec<Html> {
    let theories = || rows.iter().filter_map(|row| row.theory);
    let least = rows.iter().filter_map(|row| row.spread.values().first().copied()).chain(theories());
    let least = least.min().unwrap_or(0);
    let most = rows.iter().filter_map(|row| row.spread.quantile(SHOWN)).chain(theories()).max().unwrap_or(0);
    let x = Scale::over([number(least), number(most)].into_iter(), (2.0, WIDTH - 2.0));
    let high = if rows.len() > 1 { TOGETHER } else { ALONE };
    let mut parts = vec![];
    let mut floor = 0.0;
    for row in rows {
        floor += WORDS + high;
        parts.extend(bars(&row.spread, (least, most), (floor, high)));
        let mark = |class: &'static str, value: u64| {
            let at = x.place(number(value));
            path(class, &Pen::line(&[Point::new(at, floor - high - 2.0), Point::new(at, floor)]).0)
        };
        for ((class, _), value) in MARKS.iter().zip(marked(row)) {
            parts.extend(value.map(|value| mark(class, value)));
        }
        if rows.len() > 1 {
            parts.push(text("chart-label", Point::new(0.0, floor - high - 5.0), None, &row.label));
        }
    }
    let end = |x, anchor, value| {
        text("chart-words", Point::new(x, floor + 14.0), Some(anchor), &said(unit, Milli(value)))
    };
    if least == most {
        parts.push(end(WIDTH / 2.0, "middle", least));
    } else {
        parts.extend([end(0.0, "start", least), end(WIDTH, "end", most)]);
    }
    let is_there = |nth: usize| rows.iter().any(|row| marked(row)[nth].is_some());
    let samples = MARKS.iter().enumerate().filter(|(nth, _)| is_there(*nth));
    let samples = samples.map(|(_, (class, word))| sample((*class).into(), (*word).into()));
    let below = div("ul", "chart-key").set("aria-hidden", "true").all(samples).done();
    drawn(Drawing { height: floor + 18.0, parts, below: Some(below) }, vec![])
}

/// The marks of a row, each with its words.
const MARKS: [(&str, &str); 3] =
    [("chart-now", "half are below"), ("limit", "9 of 10 are below"), ("curve theory", "theory")];

fn marked(row: &Row) -> [Option<u64>; 3] {
    [row.spread.quantile(500), row.spread.quantile(900), row.theory]
}

fn number(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

/// The bars of a row, the highest as high as there is room.
fn bars(spread: &Spread, (least, most): (u64, u64), (floor, high): (f64, f64)) -> Vec<Html> {
    let counts = spread.cut(least, most, BARS);
    let highest = counts.iter().max().copied().unwrap_or(0).max(1) as f64;
    let wide = (WIDTH - 4.0) / BARS as f64;
    let mut parts = vec![path("axis", &Pen::line(&[Point::new(0.0, floor), Point::new(WIDTH, floor)]).0)];
    for (at, count) in counts.into_iter().enumerate().filter(|(_, count)| *count > 0) {
        // One value alone stands in the middle, as its marks do.
        let at = if least == most { BARS / 2 } else { at };
        let h = high * count as f64 / highest;
        let area = Rect { x: 2.0 + wide * at as f64, y: floor - h, w: wide - 0.5, h };
        parts.push(rect("spread-bar", area, 0.0));
    }
    parts
}
