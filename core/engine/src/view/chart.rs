//! Chart panels: line charts, time intervals and graphs.
//!
//! Numbers are in thousandths of their axis's unit, as in [`crate::measure::Milli`]: time in thousandths of a microsecond, a
//! fraction in thousandths. Each chart also has a text form.

use super::Kept;
use crate::base::quantity::Unit;
use crate::base::time::{Decimal, Time};
use serde::{Deserialize, Serialize};

/// An axis of a chart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Axis {
    /// `round`, `age of the last heartbeat`.
    pub label: &'static str,
    /// The axis's unit.
    pub unit: Unit,
}

impl Axis {
    /// Creates an axis.
    pub const fn new(label: &'static str, unit: Unit) -> Self {
        Self { label, unit }
    }

    /// Formats a value with the axis's unit: `12.5 ms`, `40 %`, `3`.
    pub fn show(self, value: i64) -> String {
        let sign = if value < 0 { "−" } else { "" };
        let size = value.unsigned_abs();
        match self.unit {
            Unit::Count => format!("{sign}{}", Decimal(size, 1_000)),
            Unit::Micros => format!("{sign}{}", Time(size / 1_000)),
            Unit::Share => format!("{sign}{} %", Decimal(size, 10)),
        }
    }
}

/// A line chart of measured and theoretical values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeriesView {
    /// Heading.
    pub title: &'static str,
    /// Durable or volatile.
    pub kept: Kept,
    /// The x axis and the y axis.
    pub axes: [Axis; 2],
    /// The curves, most important first. At most four are drawn in distinct styles.
    pub curves: Vec<Curve>,
    /// Labelled y values, such as a threshold.
    pub limits: Vec<(&'static str, i64)>,
}

/// One curve.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Curve {
    /// The curve's label.
    pub label: String,
    /// Whether the curve is theoretical rather than measured. A theoretical curve is dashed.
    pub is_theory: bool,
    /// The curve's points from left to right, joined by straight lines.
    pub points: Vec<(i64, i64)>,
}

/// A chart with rows of time intervals, such as leases, locks or bounds on the true time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpansView {
    /// Heading.
    pub title: &'static str,
    /// Durable or volatile.
    pub kept: Kept,
    /// The x axis.
    pub axis: Axis,
    /// The current time, if it is on the axis.
    pub now: Option<i64>,
    /// The rows, from top to bottom.
    pub rows: Vec<SpanRow>,
}

/// One row of intervals.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpanRow {
    /// The row's label.
    pub label: String,
    /// The row's intervals, from left to right.
    pub spans: Vec<Stretch>,
}

/// One interval.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stretch {
    /// Where the interval begins.
    pub from: i64,
    /// Where the interval ends; no less than `from`.
    pub to: i64,
    /// The text in the interval; may be empty.
    pub text: String,
    /// The interval's highlighting.
    pub tint: Tint,
}

/// The highlighting of a part of a chart. The front end chooses its appearance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub enum Tint {
    /// Not highlighted.
    #[default]
    Plain,
    /// Emphasised.
    Strong,
    /// Believed by a node, but not true.
    Believed,
    /// Wrong, such as an incorrect clock or a key that differs.
    Wrong,
}

impl Tint {
    /// Returns the word used in a chart's text form; empty for [`Tint::Plain`].
    pub const fn word(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Strong => "marked",
            Self::Believed => "only believed",
            Self::Wrong => "wrong",
        }
    }
}

/// A graph, such as a hash tree, a ring of keys or a wait-for graph.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GraphView {
    /// Heading.
    pub title: &'static str,
    /// Durable or volatile.
    pub kept: Kept,
    /// The layout.
    pub form: GraphForm,
    /// The vertices.
    pub things: Vec<Thing>,
    /// The directed edges, as pairs of indices into `things`. In a tree, edges go from parent to child, and a parent
    /// precedes its children in `things`.
    pub joins: Vec<(u16, u16)>,
    /// The legend: what each tint means.
    pub key: &'static [(Tint, &'static str)],
}

/// The layout of a graph.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum GraphForm {
    /// A tree with the first vertex as its root, at the top.
    Tree,
    /// A circle, with the vertices in order.
    Ring,
    /// A request and its reply between two sessions: the first and last vertices on the upper line, the other two on the
    /// lower. Each vertex has its detail beside it.
    Exchange,
}

/// A vertex of a graph.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Thing {
    /// A short label, drawn inside the vertex.
    pub text: String,
    /// A longer description.
    pub detail: String,
    /// The item's highlighting.
    pub tint: Tint,
}

impl SeriesView {
    /// Describes each curve, then each limit, in one line: `phi: 0.2 at 10 ms, at last 3.1 at 250 ms`.
    pub fn told(&self) -> Vec<String> {
        let [along, up] = self.axes;
        let describe = |curve: &Curve| {
            let at = |point: &(i64, i64)| format!("{} at {}", up.show(point.1), along.show(point.0));
            let points = match curve.points.as_slice() {
                [] => "nothing yet".into(),
                [only] => at(only),
                [first, .., last] => format!("{}, at last {}", at(first), at(last)),
            };
            format!("{}: {points}", curve.label)
        };
        let limits = self.limits.iter().map(|(label, value)| format!("{label}: {}", up.show(*value)));
        self.curves.iter().map(describe).chain(limits).collect()
    }
}

impl SpansView {
    /// Describes each row in one line: `s1: 8 ms to 12 ms, 40 ms to 44 ms (wrong)`.
    pub fn told(&self) -> Vec<String> {
        let span = |span: &Stretch| {
            let about = [span.text.as_str(), span.tint.word()].into_iter().filter(|text| !text.is_empty());
            let about: Vec<_> = about.collect();
            let about = if about.is_empty() { String::new() } else { format!(" ({})", about.join(", ")) };
            format!("{} to {}{about}", self.axis.show(span.from), self.axis.show(span.to))
        };
        let row = |row: &SpanRow| {
            let spans: Vec<_> = row.spans.iter().map(span).collect();
            format!("{}: {}", row.label, if spans.is_empty() { "none".into() } else { spans.join(", ") })
        };
        self.rows.iter().map(row).collect()
    }
}

impl GraphView {
    /// Describes each vertex and its successors in one line: `c1 → c2`.
    pub fn told(&self) -> Vec<String> {
        let describe = |(at, thing): (usize, &Thing)| {
            let next = self.joins.iter().filter(|(from, _)| usize::from(*from) == at);
            let next: Vec<_> =
                next.filter_map(|(_, to)| Some(self.things.get(usize::from(*to))?.text.as_str())).collect();
            let arrow = if next.is_empty() { String::new() } else { format!(" → {}", next.join(", ")) };
            let about =
                [thing.detail.as_str(), thing.tint.word()].into_iter().filter(|text| !text.is_empty());
            let about: String = about.map(|text| format!(", {text}")).collect();
            format!("{}{about}{arrow}", thing.text)
        };
        self.things.iter().enumerate().map(describe).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_chart_has_a_text_form() {
        let time = Axis::new("time", Unit::Micros);
        let curve = |points| Curve { label: "phi".into(), is_theory: false, points };
        let series = |points| SeriesView {
            title: "Suspicion",
            kept: Kept::Volatile,
            axes: [time, Axis::new("phi", Unit::Count)],
            curves: vec![curve(points)],
            limits: vec![("threshold", 8_000)],
        };
        assert_eq!(series(vec![]).told(), ["phi: nothing yet", "threshold: 8"]);
        let points = vec![(10_000_000, 200), (20_000_000, 400), (250_000_000, 3_100)];
        assert_eq!(series(points).told()[0], "phi: 0.2 at 10 ms, at last 3.1 at 250 ms");

        let stretch = |from, tint| Stretch { from, to: from + 4_000_000, text: String::new(), tint };
        let spans = SpansView {
            title: "Intervals",
            kept: Kept::Volatile,
            axis: time,
            now: None,
            rows: vec![SpanRow {
                label: "s1".into(),
                spans: vec![stretch(-2_000_000, Tint::Plain), stretch(8_000_000, Tint::Wrong)],
            }],
        };
        assert_eq!(spans.told(), ["s1: −2 ms to 2 ms, 8 ms to 12 ms (wrong)"]);

        let thing = |text: &str, tint| Thing { text: text.into(), detail: String::new(), tint };
        let graph = GraphView {
            title: "Who waits for whom",
            kept: Kept::Volatile,
            form: GraphForm::Ring,
            things: vec![thing("c1", Tint::Plain), thing("c2", Tint::Strong)],
            joins: vec![(0, 1)],
            key: &[],
        };
        assert_eq!(graph.told(), ["c1 → c2", "c2, marked"]);
    }
}
