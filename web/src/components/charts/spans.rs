//! Stretches of time, one row for each thing.

use super::{Drawing, Scale, WIDTH, key, tinted};
use crate::stage::shape::{Point, Rect};
use crate::stage::svg::{Pen, path, svg, words as text};
use crate::stage::words::width;
use playground_core::view::{SpansView, Stretch, Tint};
use yew::prelude::*;

/// The words before the rows.
const LABELS: f64 = 74.0;
const ROW: f64 = 24.0;
const TOP: f64 = 6.0;
/// So wide at least a stretch is drawn, however short it is.
const LEAST: f64 = 3.0;

pub(super) fn draw(spans: &SpansView) -> Drawing {
    let ends = spans.rows.iter().flat_map(|row| &row.spans).flat_map(|span| [span.from, span.to]);
    let x = Scale::over(ends.chain(spans.now), (LABELS, WIDTH - 4.0));
    let floor = TOP + ROW * spans.rows.len() as f64;
    let mut parts = Vec::new();
    for (nth, row) in spans.rows.iter().enumerate() {
        let y = TOP + ROW * nth as f64;
        parts.push(text("chart-label", Point::new(0.0, y + 15.0), None, &row.label));
        parts.extend(row.spans.iter().flat_map(|span| stretch(span, x, y)));
    }
    if let Some(now) = spans.now {
        let at = x.place(now);
        parts.push(path("chart-now", &Pen::line(&[Point::new(at, 0.0), Point::new(at, floor)]).0));
    }
    let (first, last) = x.ends();
    let word = |x, anchor, told: &str| text("chart-words", Point::new(x, floor + 14.0), Some(anchor), told);
    // Before any time has passed the axis has no length.
    if last - first > 2 {
        parts.push(word(LABELS, "start", &spans.axis.show(first)));
        parts.push(word(WIDTH - 2.0, "end", &spans.axis.show(last)));
    }
    parts.push(text("chart-words", Point::new(WIDTH - 2.0, floor + 29.0), Some("end"), spans.axis.label));
    Drawing { height: floor + 34.0, parts, below: key(&meanings(spans)) }
}

/// The words of the stretches, each once with its tint: a short stretch has no room for its own.
fn meanings(spans: &SpansView) -> Vec<(Tint, &str)> {
    let mut meanings = Vec::new();
    for span in spans.rows.iter().flat_map(|row| &row.spans).filter(|span| !span.text.is_empty()) {
        if !meanings.contains(&(span.tint, &*span.text)) {
            meanings.push((span.tint, &*span.text));
        }
    }
    meanings
}

fn stretch(span: &Stretch, x: Scale, y: f64) -> Vec<Html> {
    let (from, to) = (x.place(span.from), x.place(span.to));
    let wide = (to - from).max(LEAST);
    let left = from.min(WIDTH - LEAST);
    let class = ["stretch ", tinted(span.tint)].concat();
    let area = Rect { x: left, y: y + 3.0, w: wide, h: ROW - 6.0 };
    let bar = svg!(
        "rect",
        "class" = &class,
        "x" = area.x,
        "y" = area.y,
        "width" = area.w,
        "height" = area.h,
        "rx" = 3.0
    );
    let fits = !span.text.is_empty() && width(&span.text) + 6.0 <= wide;
    let told = || text("chart-inside", Point::new(left + wide / 2.0, y + 16.0), Some("middle"), &span.text);
    std::iter::once(bar).chain(fits.then(told)).collect()
}
