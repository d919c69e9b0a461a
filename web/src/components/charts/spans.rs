//! A Gantt chart: rows of time intervals.

use super::{Drawing, WIDTH, horizontal_line, label, legend, polyline, rounded_rect, tint_class};
use crate::ui::paint;
use playground_engine::view::{SpansView, Stretch, Tint};
use playground_scene::Font;
use playground_scene::figures::plot::horizontal_ticks;
use playground_scene::geometry::{Point, Rect};
use playground_scene::scale::Scale;
use playground_scene::ticks;
use playground_scene::words::estimated_width;
use yew::prelude::*;

/// The width of the column of row labels. All lengths are in SVG units.
const LABELS_WIDTH: f64 = 74.0;
const ROW_HEIGHT: f64 = 24.0;
/// The margin over the first row.
const TOP: f64 = 6.0;
/// The width of the bar of a very short interval.
const BAR_WIDTH_MIN: f64 = 3.0;
/// The most intervals between ticks. With five there are always two ticks.
const TICK_INTERVALS: f64 = 5.0;

/// Draws the rows, the current time and the axis.
pub(super) fn draw(view: &SpansView) -> Drawing {
    let times = intervals(view).flat_map(|span| [span.from, span.to]);
    let scale = Scale::fit(times.chain(view.now), (LABELS_WIDTH, WIDTH - 18.0));
    let row_top = |index: usize| TOP + ROW_HEIGHT * index as f64;
    let bottom = row_top(view.rows.len());
    let ticks = ticks::within(view.axis.unit, scale.bounds(), TICK_INTERVALS);
    let shapes = html! {
        <>
            for (index, row) in view.rows.iter().enumerate() {
                { label("chart-label", Point::new(0.0, row_top(index) + 15.0), None, &row.label) }
                { for row.spans.iter().map(|span| bar(span, scale, row_top(index))) }
            }
            if let Some(x) = view.now.map(|now| scale.position(now)) {
                { polyline("chart-now", &[Point::new(x, 0.0), Point::new(x, bottom)]) }
            }
            { horizontal_line("axis", LABELS_WIDTH, bottom) }
            if scale.has_extent() {
                { paint::shape(&horizontal_ticks(&ticks, |value| scale.position(value), bottom, Font::SMALL)) }
            }
            { label("chart-title", Point::new(WIDTH, bottom + 32.0), Some("end"), view.axis.label) }
        </>
    };
    Drawing { height: bottom + 36.0, shapes, legend: legend::tints(&legend_entries(view)) }
}

fn intervals(view: &SpansView) -> impl Iterator<Item = &Stretch> {
    view.rows.iter().flat_map(|row| &row.spans)
}

/// Returns each distinct label with its tint, because a short bar has no room for its label.
fn legend_entries(view: &SpansView) -> Vec<(Tint, &str)> {
    let mut entries = Vec::new();
    for span in intervals(view).filter(|span| !span.text.is_empty()) {
        let entry = (span.tint, span.text.as_str());
        if !entries.contains(&entry) {
            entries.push(entry);
        }
    }
    entries
}

/// Renders an interval, with its label if that fits.
fn bar(span: &Stretch, scale: Scale, row_top: f64) -> Html {
    let (from, to) = (scale.position(span.from), scale.position(span.to));
    let (left, width) = (from.min(WIDTH - BAR_WIDTH_MIN), (to - from).max(BAR_WIDTH_MIN));
    let area = Rect { x: left, y: row_top + 3.0, w: width, h: ROW_HEIGHT - 6.0 };
    html! {
        <>
            { rounded_rect(classes!("stretch", tint_class(span.tint)), area) }
            if !span.text.is_empty() && estimated_width(&span.text) + 6.0 <= width {
                { label("chart-inside", Point::new(left + width / 2.0, row_top + 16.0), Some("middle"), &span.text) }
            }
        </>
    }
}
