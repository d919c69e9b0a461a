//! Histograms of a measure: one for each variant of a sweep, on a common scale, with markers for quantiles and theory.

use crate::components::charts::label;
use crate::ui::paint;
use playground_engine::measure::Unit;
use playground_scene::Font;
use playground_scene::figures::plot::horizontal_ticks;
use playground_scene::geometry::Point;
use playground_scene::path::{PathData, px};
use playground_scene::ticks::{self, Tick};
use playground_service::metrics::format_value;
use playground_service::sweep::{Grid, Statistics};
use yew::prelude::*;

/// The width of the view box, which is scaled to the panel. All lengths here are in its units.
const WIDTH: f64 = 280.0;
/// The space left and right of the bars, for the labels of ticks.
const MARGIN: f64 = 30.0;
/// The most intervals between ticks. With five there are always two ticks.
const TICK_INTERVALS: f64 = 5.0;
/// The height of the tallest bar if there is one histogram.
const SINGLE_HEIGHT: f64 = 100.0;
/// The height of the tallest bar if there are several.
const STACKED_HEIGHT: f64 = 40.0;
/// The height of a line of text.
const LABEL_HEIGHT: f64 = 18.0;
/// The number of bins in a histogram.
const BINS: usize = 40;
/// The quantile at which the scale ends, in per mille. Outliers beyond it would squeeze the other values into a few bins.
const SCALE_END_PER_MILLE: usize = 995;
/// The class and the legend text of each marker, in the order of [`Distribution::marker_values`].
const MARKERS: [(&str, &str); 3] =
    [("chart-now", "median"), ("limit", "90th percentile"), ("curve theory", "theory")];

/// The values of a measure in one variant.
pub(super) struct Distribution {
    /// The variant's label.
    pub(super) label: String,
    /// The statistics of the measured values.
    pub(super) statistics: Statistics,
    /// The theoretically predicted value, if there is one.
    pub(super) theory: Option<f64>,
}

impl Distribution {
    fn marker_values(&self) -> [Option<f64>; 3] {
        [self.statistics.quantile(500), self.statistics.quantile(900), self.theory]
    }
}

/// Renders the histograms under one another, and their legend. Screen readers get the table of statistics instead.
pub(super) fn histograms(variants: &[Distribution], unit: Unit) -> Html {
    let title = match unit {
        Unit::Count => "value in a run",
        Unit::Micros => "time in a run",
        Unit::Share => "share in a run",
    };
    let scale = Scale::covering(variants);
    let is_stacked = variants.len() > 1;
    let bar_height = if is_stacked { STACKED_HEIGHT } else { SINGLE_HEIGHT };
    let row_height = LABEL_HEIGHT + bar_height;
    let bottom = row_height * variants.len() as f64;
    let range = (scale.min.cast_signed(), scale.max.cast_signed());
    let tick =
        |value: i64| Tick { value, label: format_value(unit, scale.grid.value(value.cast_unsigned())) };
    let ticks = if scale.min == scale.max {
        vec![tick(range.0)]
    } else if scale.grid == Grid::THOUSANDTHS {
        ticks::within(unit, range, TICK_INTERVALS)
    } else {
        // The labels of small numbers are long, so only the ends have a label.
        vec![tick(range.0), tick(range.1)]
    };
    html! {
        <>
            <svg class="chart" viewBox={format!("0 0 {WIDTH} {}", bottom + 2.0 * LABEL_HEIGHT)} aria-hidden="true">
                for (index, variant) in variants.iter().enumerate() {
                    { histogram(variant, scale, row_height * (index + 1) as f64, bar_height) }
                    if is_stacked {
                        <text class="chart-label" x="0" y={px(row_height * index as f64 + LABEL_HEIGHT - 5.0)}>
                            { &variant.label }
                        </text>
                    }
                }
                { paint::shape(&horizontal_ticks(&ticks, |value| scale.x(value.cast_unsigned()), bottom, Font::SMALL)) }
                { label("chart-title", Point::new(WIDTH / 2.0, bottom + 2.0 * LABEL_HEIGHT - 4.0), Some("middle"), title) }
            </svg>
            <ul class="hidden" />
            { legend(variants) }
        </>
    }
}

/// The range of the histogram's horizontal axis, with `min` and `max` in units of the step size of `grid`.
#[derive(Clone, Copy)]
struct Scale {
    grid: Grid,
    min: u64,
    max: u64,
}

impl Scale {
    fn covering(variants: &[Distribution]) -> Self {
        let theories = variants.iter().filter_map(|variant| variant.theory);
        let starts = variants.iter().filter_map(|variant| variant.statistics.min());
        let ends = variants.iter().filter_map(|variant| variant.statistics.quantile(SCALE_END_PER_MILLE));
        let min = starts.chain(theories.clone()).reduce(f64::min).unwrap_or(0.0);
        let max = ends.chain(theories).reduce(f64::max).unwrap_or(0.0);
        let grid = Grid::covering(min, max);
        Self { grid, min: grid.steps(min), max: grid.steps(max) }
    }

    /// Returns the x coordinate of a value. If the range is a single value, that is in the middle.
    fn x(self, value: u64) -> f64 {
        if self.min == self.max {
            return WIDTH / 2.0;
        }
        let fraction = (value as f64 - self.min as f64) / (self.max as f64 - self.min as f64);
        MARGIN + (WIDTH - 2.0 * MARGIN) * fraction.clamp(0.0, 1.0)
    }
}

/// Renders one variant's axis, bars and markers. The bars stand on `baseline`, and the tallest is `height` high.
fn histogram(variant: &Distribution, scale: Scale, baseline: f64, height: f64) -> Html {
    let counts = variant.statistics.on_grid(scale.grid).cut(scale.min, scale.max, BINS);
    let tallest = counts.iter().max().copied().unwrap_or(0).max(1) as i64 * 1_000;
    let top = ticks::covering(Unit::Count, (0, tallest), 4.0).pop();
    let count_max = top.as_ref().map_or(tallest, |tick| tick.value) as f64 / 1_000.0;
    let beside = |y: f64, text: &str| label("chart-words", Point::new(MARGIN - 4.0, y), Some("end"), text);
    let bin_width = (WIDTH - 2.0 * MARGIN) / BINS as f64;
    let bars = counts.into_iter().enumerate().filter(|(_, count)| *count > 0).map(|(bin, count)| {
        // A single value is in the middle, like its markers.
        let bin = if scale.min == scale.max { BINS / 2 } else { bin };
        let bar_height = height * count as f64 / count_max;
        html! {
            <rect class="spread-bar" x={px(MARGIN + bin_width * bin as f64)} y={px(baseline - bar_height)}
                width={px(bin_width - 0.5)} height={px(bar_height)} rx="0" />
        }
    });
    let markers = MARKERS.into_iter().zip(variant.marker_values()).filter_map(|((class, _), value)| {
        let x = scale.x(scale.grid.steps(value?));
        Some(line(class, Point::new(x, baseline - height - 2.0), Point::new(x, baseline)))
    });
    html! {
        <>
            { line("axis", Point::new(MARGIN, baseline), Point::new(WIDTH - MARGIN, baseline)) }
            { line("axis", Point::new(MARGIN, baseline), Point::new(MARGIN, baseline - height)) }
            { line("plot-grid", Point::new(MARGIN, baseline - height), Point::new(WIDTH - MARGIN, baseline - height)) }
            if let Some(top) = &top {
                { beside(baseline - height + 10.0, &top.label) }
                { beside(baseline - height + 25.0, "runs") }
            }
            { for bars }
            { for markers }
        </>
    }
}

fn line(class: &'static str, from: Point, to: Point) -> Html {
    html! { <path {class} d={PathData::polyline(&[from, to]).0} /> }
}

/// Renders a sample of each marker that some variant has.
fn legend(variants: &[Distribution]) -> Html {
    html! {
        <ul class="chart-key" aria-hidden="true">
            for (index, (class, text)) in MARKERS.into_iter().enumerate() {
                if variants.iter().any(|variant| variant.marker_values()[index].is_some()) {
                    <li>
                        <svg class="chart-sample" viewBox="0 0 22 12" aria-hidden="true">
                            <path {class} d="M0 6H22" />
                        </svg>
                        { text }
                    </li>
                }
            }
        </ul>
    }
}
