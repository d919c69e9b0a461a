//! Plots the latency of each operation against its start time. For a set, a second panel plots how long each value took to become stable.

use super::legend::entry;
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::topology::ORIGIN;
use crate::{Anchor, Color, Font, Picture, Shape, ticks};
use playground_engine::measure::Unit;
use playground_recording::{Outcome, Recording, StableLatency, text};

/// The left margin of the plot, in pixels. This and the following margins leave room for the titles and axis labels.
const LEFT: f64 = 64.0;
const RIGHT: f64 = 24.0;
const TOP: f64 = 34.0;
const BOTTOM: f64 = 28.0;
/// The lowest latency on the logarithmic axis, in microseconds. Shorter latencies are rounded up to this value.
const LATENCY_MIN_US: u64 = 10;
/// Maximum distance between a click and the point that the click selects, in pixels.
const REACH: f64 = 24.0;

/// What a point in the latency plot represents: an operation, or a value added to a set.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sample {
    /// An operation, given by its index in `Recording::operations`.
    Operation(u32),
    /// A value that a client added to the replicated set.
    Value(i64),
}

/// The label and style of one category of points, such as errors.
struct Series {
    label: &'static str,
    /// The SVG path data of the marker drawn at each point, relative to the point's centre.
    symbol: &'static str,
    color: Color,
    stroke_width: f64,
}

const OK: Series = Series { label: "ok", symbol: "h0", color: Color::ToneC, stroke_width: 5.0 };
const ERROR: Series =
    Series { label: "error", symbol: "m-3-3h6v6h-6z", color: Color::ToneB, stroke_width: 1.5 };
const NO_REPLY: Series =
    Series { label: "timed out", symbol: "m-3-3l6 6m0-6l-6 6", color: Color::Danger, stroke_width: 1.5 };
const VALUE: Series = Series { label: "a value, unless the last read lacks it", color: Color::ToneA, ..OK };

impl Series {
    /// Draws the series' symbol at each of `points`, as one path.
    fn draw(&self, points: impl IntoIterator<Item = Point>) -> Shape {
        let mut path = PathData::default();
        for at in points {
            path.push('M', at).push_str(self.symbol);
        }
        Shape::path(path.0).stroke(self.color, self.stroke_width).round_caps()
    }
}

/// A scatter plot of a recording's latencies. Only its [cursor](Self::cursor) depends on the current step.
pub struct LatencyPlot {
    /// The shapes of the axes, the shaded fault intervals and the data points.
    pub shapes: Vec<Shape>,
    /// The legend: a sample and a label for each symbol used in the plot.
    pub legend: Vec<(Picture, String)>,
    points: Vec<(Point, &'static Series, Sample)>,
    /// The bounding box of all subplots, excluding the outer margins.
    area: Rect,
    duration_us: u64,
}

impl LatencyPlot {
    /// Plots the reply latencies of `recording` in `width` by `height` pixels, with a second subplot for `values` unless that is empty.
    pub fn new(recording: &Recording, values: &[StableLatency], width: f64, height: f64) -> Self {
        let area = Rect { x: LEFT, y: TOP, w: width - LEFT - RIGHT, h: height - TOP - BOTTOM };
        let duration_us = recording.duration_us.max(1);
        let mut plot = Self { shapes: vec![], legend: vec![], points: vec![], area, duration_us };
        let h = if values.is_empty() { area.h } else { (area.h - TOP) / 2.0 };
        plot.add_replies(recording, Rect { h, ..area });
        plot.add_values(recording, values, Rect { y: area.y + h + TOP, h, ..area });
        for tick in ticks::time_ticks(0, duration_us as i64, area.w) {
            let at = Point::new(plot.x(tick.value as u64), height - BOTTOM / 2.0);
            plot.shapes.push(axis_label(at, Anchor::Middle, &tick.label));
        }
        for series in [&OK, &ERROR, &NO_REPLY, &VALUE] {
            let mut points =
                plot.points.iter().filter(|own| own.1.label == series.label).map(|own| own.0).peekable();
            if points.peek().is_some() {
                plot.shapes.push(series.draw(points).class("latencies"));
                plot.legend.push(entry(series.draw([ORIGIN]), series.label));
            }
        }
        let band = fault_band(Rect::around(ORIGIN, 16.0, 14.0));
        plot.legend.extend(recording.faults.first().map(|_| entry(band, "a fault")));
        plot
    }

    /// Returns a vertical line across the plot at `time_us`.
    pub fn cursor(&self, time_us: u64) -> Shape {
        let top = Point::new(self.x(time_us), self.area.y);
        Shape::line(top, Point { y: top.y + self.area.h, ..top }).stroke(Color::Accent, 1.5)
    }

    /// Returns the operation or value of the point nearest to `at`, or `None` if no point is close enough.
    pub fn sample_at(&self, at: Point) -> Option<Sample> {
        let distances = self.points.iter().map(|(point, _, sample)| (point.distance(at), *sample));
        distances.filter(|own| own.0 <= REACH).min_by(|a, b| a.0.total_cmp(&b.0)).map(|own| own.1)
    }

    fn x(&self, time_us: u64) -> f64 {
        self.area.x + self.area.w * time_us as f64 / self.duration_us as f64
    }

    /// Adds the subplot of reply latencies. Its y axis is logarithmic, because a timeout takes thousands of times as long as a reply.
    fn add_replies(&mut self, recording: &Recording, panel: Rect) {
        let ended = recording.operations.iter().zip(0..).filter_map(|(operation, index)| {
            let length_us = operation.completed_us?.saturating_sub(operation.invoked_us);
            Some((length_us.max(LATENCY_MIN_US), operation, index))
        });
        let decades = ended.clone().map(|(length_us, ..)| length_us.ilog10());
        let (low, high) = (decades.clone().min().unwrap_or(3), decades.max().unwrap_or(3) + 1);
        let y = |decade: f64| panel.y + panel.h * (f64::from(high) - decade) / f64::from(high - low);
        self.add_panel(recording, panel, "Reply latency, on a logarithmic axis");
        for decade in low..=high {
            self.add_grid_line(y(decade.into()), &text::duration(10_u64.saturating_pow(decade)));
        }
        for (length_us, operation, index) in ended {
            let series = match operation.outcome {
                Outcome::Ok(_) => &OK,
                Outcome::Error { .. } | Outcome::Malformed(_) => &ERROR,
                Outcome::NoReply => &NO_REPLY,
            };
            let at = Point::new(self.x(operation.invoked_us), y((length_us as f64).log10()));
            self.points.push((at, series, Sample::Operation(index)));
        }
    }

    fn add_values(&mut self, recording: &Recording, values: &[StableLatency], panel: Rect) {
        let Some(longest_us) = values.iter().map(|own| own.length_us.max(1_000) as i64).max() else { return };
        // Ticks are in thousandths of their unit.
        let range = (0, longest_us.saturating_mul(1_000));
        let ticks = ticks::covering(Unit::Micros, range, panel.h / (2.0 * ticks::VERTICAL_SPACING));
        let top_us = ticks[ticks.len() - 1].value as f64 / 1_000.0;
        let y = |length_us: f64| panel.y + panel.h * (1.0 - length_us / top_us);
        self.add_panel(recording, panel, "Stable latency: until no read lacks a value");
        for tick in &ticks {
            self.add_grid_line(y(tick.value as f64 / 1_000.0), &tick.label);
        }
        for own in values {
            let at = Point::new(self.x(own.start_us), y(own.length_us as f64));
            self.points.push((at, &VALUE, Sample::Value(own.value)));
        }
    }

    fn add_panel(&mut self, recording: &Recording, panel: Rect, title: &str) {
        let at = Point::new(panel.x + 8.0, panel.y - 12.0);
        self.shapes.push(Shape::label(at, Anchor::Start, Font::SMALL.bold(), title));
        for fault in &recording.faults {
            let (x, end) = (self.x(fault.start_us), self.x(fault.end_us.unwrap_or(self.duration_us)));
            self.shapes.push(fault_band(Rect { x, w: end - x, ..panel }));
        }
    }

    fn add_grid_line(&mut self, y: f64, label: &str) {
        self.shapes.extend([
            Shape::line(Point::new(LEFT, y), Point::new(self.area.right(), y)).stroke(Color::Hairline, 1.0),
            axis_label(Point::new(LEFT - 8.0, y), Anchor::End, label),
        ]);
    }
}

fn axis_label(at: Point, anchor: Anchor, label: &str) -> Shape {
    Shape::label(at, anchor, Font::SMALL, label).fill(Color::Ink3)
}

fn fault_band(area: Rect) -> Shape {
    Shape::rect(area, 0.0).tint(Color::Ink3, 0.14)
}
