//! Curves over labelled axes.
//!
//! Values are in thousandths of their axis's unit, as in the chart panels: a count of 3 is 3,000, a share of 40 % is 400, and
//! 1 µs is 1,000 (see [`time`] and [`count`]). The front end chooses round ticks, and labels each line at its end.

use crate::base::quantity::Unit;
use crate::base::time::Time;
use crate::view::{Axis, Tone};

/// Returns a time as a value on an axis of [`Unit::Micros`].
pub fn time(at: Time) -> i64 {
    count(at.us())
}

/// Returns a whole number as a value on an axis of [`Unit::Count`].
pub fn count(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX).saturating_mul(1_000)
}

/// Curves over labelled axes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Plot {
    /// The horizontal axis.
    pub x: Axis,
    /// The vertical axis. It always includes 0.
    pub y: Axis,
    /// Points that the axes include even if no line reaches them. They keep the axes still while the lines grow.
    pub extent: Vec<(i64, i64)>,
    /// The lines, most important first.
    pub lines: Vec<Line>,
    /// Shaded areas behind the lines.
    pub bands: Vec<Band>,
    /// Labelled horizontal lines, such as a threshold, each with its y value.
    pub limits: Vec<(String, i64)>,
    /// Labelled stretches of the horizontal axis, such as an outage.
    pub periods: Vec<Period>,
    /// Labelled vertical lines, such as a change of a setting, each with its x value.
    pub events: Vec<(String, i64)>,
}

/// A curve.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Line {
    /// The line's name, of one to three words.
    pub label: String,
    /// The line's points from left to right, joined by straight lines. Two points with the same x make a jump.
    pub points: Vec<(i64, i64)>,
    /// The kind of data that the line shows, such as measurements or a theoretical prediction.
    pub kind: LineKind,
}

/// What a line stands for. The front end chooses its appearance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum LineKind {
    /// Measured values.
    Measured,
    /// Measured values that belong to the messages of this tone.
    Toned(Tone),
    /// Measured values of something broken or lost.
    Harmful,
    /// A prediction or a reference, to compare with.
    Theory,
}

/// The area between two curves, such as an error bound.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Band {
    /// The band's name; may be empty.
    pub label: String,
    /// The band's points from left to right, each as x, the lower y and the upper y.
    pub points: Vec<(i64, i64, i64)>,
}

/// A stretch of the horizontal axis.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Period {
    /// The text that describes the period.
    pub label: String,
    /// Where the period begins.
    pub from: i64,
    /// Where the period ends.
    pub to: i64,
}

impl Plot {
    /// Creates an empty plot.
    pub const fn new(x: Axis, y: Axis) -> Self {
        Self {
            x,
            y,
            extent: vec![],
            lines: vec![],
            bands: vec![],
            limits: vec![],
            periods: vec![],
            events: vec![],
        }
    }

    /// Creates an empty plot whose horizontal axis is the time, at least from `from` to `to`.
    pub fn over_time(from: Time, to: Time, y: Axis) -> Self {
        Self::new(Axis::new("time", Unit::Micros), y).including(time(from), 0).including(time(to), 0)
    }

    /// Makes the axes include a point.
    #[must_use]
    pub fn including(mut self, x: i64, y: i64) -> Self {
        self.extent.push((x, y));
        self
    }

    /// Adds a line.
    #[must_use]
    pub fn line(mut self, label: impl Into<String>, kind: LineKind, points: Vec<(i64, i64)>) -> Self {
        self.lines.push(Line { label: label.into(), points, kind });
        self
    }

    /// Adds a band, whose points are x, the lower y and the upper y.
    #[must_use]
    pub fn band(mut self, label: impl Into<String>, points: Vec<(i64, i64, i64)>) -> Self {
        self.bands.push(Band { label: label.into(), points });
        self
    }

    /// Adds a horizontal line at `y`.
    #[must_use]
    pub fn limit(mut self, label: impl Into<String>, y: i64) -> Self {
        self.limits.push((label.into(), y));
        self
    }

    /// Adds a period.
    #[must_use]
    pub fn period(mut self, label: impl Into<String>, from: i64, to: i64) -> Self {
        self.periods.push(Period { label: label.into(), from, to });
        self
    }

    /// Adds a vertical line at `x`.
    #[must_use]
    pub fn event(mut self, label: impl Into<String>, x: i64) -> Self {
        self.events.push((label.into(), x));
        self
    }

    /// Returns the text equivalent: the axes, then a line for each curve, band, limit, period and event.
    pub fn describe(&self) -> Vec<String> {
        let (x, y) = (self.x, self.y);
        let axes = format!("{} against {}", y.label, x.label);
        let lines = self.lines.iter().map(|line| format!("{}: {}", line.label, self.course(&line.points)));
        let bands = self.bands.iter().filter(|band| !band.label.is_empty()).filter_map(|band| {
            let &(at, low, high) = band.points.last()?;
            Some(format!("{}: from {} to {} at {}", band.label, y.show(low), y.show(high), x.show(at)))
        });
        let limits = self.limits.iter().map(|(label, level)| format!("{label}: {}", y.show(*level)));
        let periods = self
            .periods
            .iter()
            .map(|it| format!("{}: from {} to {}", it.label, x.show(it.from), x.show(it.to)));
        let events = self.events.iter().map(|(label, at)| format!("{label}: at {}", x.show(*at)));
        [axes].into_iter().chain(lines).chain(bands).chain(limits).chain(periods).chain(events).collect()
    }

    /// Describes a curve by its ends, and by its lowest and highest points if they lie beyond both ends.
    fn course(&self, points: &[(i64, i64)]) -> String {
        let at = |point: &(i64, i64)| format!("{} at {}", self.y.show(point.1), self.x.show(point.0));
        let (first, last) = match points {
            [] => return "nothing yet".into(),
            [only] => return at(only),
            [first, .., last] => (first, last),
        };
        let lowest = points.iter().min_by_key(|point| point.1).filter(|point| point.1 < first.1.min(last.1));
        let highest =
            points.iter().rev().max_by_key(|point| point.1).filter(|point| point.1 > first.1.max(last.1));
        let lowest = lowest.map(|point| format!(", lowest {}", at(point))).unwrap_or_default();
        let highest = highest.map(|point| format!(", highest {}", at(point))).unwrap_or_default();
        format!("starts with {}{lowest}{highest}, ends with {}", at(first), at(last))
    }
}
