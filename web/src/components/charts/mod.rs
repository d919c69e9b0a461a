//! Panels that are drawn to a scale: curves, stretches of time, things that are joined.
//!
//! They are a part of the program that comes when the first of them is to be drawn ([`crate::shelf::chart`]). Each drawing can also
//! be read as text, by whoever can't see it.

mod graph;
mod series;
mod spans;
pub mod spread;

use crate::inspect::panel;
use crate::stage::svg::svg;
use crate::tag::{Tag, div, tag, words};
use playground_core::view::{Panel, SeriesView, Tint};
use yew::prelude::*;

/// Width of a drawing in its own pixels; it grows and shrinks with the panel.
const WIDTH: f64 = 280.0;

/// Draws a panel; `None` if it is of a kind that everybody draws.
pub fn draw(shown: &Panel) -> Option<Html> {
    Some(match shown {
        Panel::Series(series) => panel(series.title, figure(series)),
        Panel::Spans(spans) => panel(spans.title, drawn(spans::draw(spans), spans.told())),
        Panel::Graph(graph) => panel(graph.title, drawn(graph::draw(graph), graph.told())),
        _ => return None,
    })
}

/// The key under a chart: what its tints mean. `None` without any.
fn key(meanings: &[(Tint, &str)]) -> Option<Html> {
    let samples = meanings.iter().map(|(tint, words)| {
        let body =
            svg!("rect", "class" = "body", "x" = 4.0, "y" = 1.0, "width" = 14.0, "height" = 10.0, "rx" = 2.0);
        let class = ["thing ", tinted(*tint)].concat();
        let drawn = svg!("g", "class" = &class; vec![body]);
        let drawn =
            div("svg", "chart-sample").set("viewBox", "0 0 22 12").set("aria-hidden", "true").put(drawn);
        tag("li").put(drawn).text((*words).to_owned())
    });
    (!meanings.is_empty()).then(|| div("ul", "chart-key").set("aria-hidden", "true").all(samples).done())
}

/// Curves without a heading.
pub fn figure(series: &SeriesView) -> Vec<Html> {
    drawn(series::draw(series), series.told())
}

/// A drawing, and what it says for whoever can't see it.
fn drawn(Drawing { height, parts, below }: Drawing, told: Vec<String>) -> Vec<Html> {
    let figure =
        div("svg", "chart").set("viewBox", format!("0 0 {WIDTH} {height}")).set("aria-hidden", "true");
    let lines = told.into_iter().map(|line| words("li", line));
    let text = tag("ul").set("class", "hidden").all(lines).done();
    [figure.all(parts).done(), text].into_iter().chain(below).collect()
}

/// A drawing: how high it is, its shapes, and what stands under it.
struct Drawing {
    height: f64,
    parts: Vec<Html>,
    below: Option<Html>,
}

/// The class of a shape that stands out.
const fn tinted(tint: Tint) -> &'static str {
    match tint {
        Tint::Plain => "plain",
        Tint::Strong => "strong",
        Tint::Believed => "believed",
        Tint::Wrong => "wrong",
    }
}

/// Numbers from one end to the other as places in a drawing.
#[derive(Debug, Clone, Copy)]
struct Scale {
    from: f64,
    to: f64,
    at: (f64, f64),
}

impl Scale {
    /// Over all of some numbers; one number alone stands in the middle.
    fn over(numbers: impl Iterator<Item = i64>, at: (f64, f64)) -> Self {
        let (mut from, mut to) = (f64::INFINITY, f64::NEG_INFINITY);
        for number in numbers {
            (from, to) = (from.min(number as f64), to.max(number as f64));
        }
        if from > to {
            (from, to) = (0.0, 0.0);
        }
        if from == to {
            (from, to) = (from - 1.0, to + 1.0);
        }
        Self { from, to, at }
    }

    /// Where a number stands, held within the drawing.
    fn place(&self, number: i64) -> f64 {
        let part = ((number as f64 - self.from) / (self.to - self.from)).clamp(0.0, 1.0);
        self.at.0 + (self.at.1 - self.at.0) * part
    }

    /// The numbers at both ends.
    fn ends(&self) -> (i64, i64) {
        (self.from as i64, self.to as i64)
    }
}

/// A sample of a line with its words, for under a drawing.
fn sample(class: String, label: String) -> Tag {
    let line = tag("path").set("class", class).set("d", "M0 6H22");
    let line = div("svg", "chart-sample").set("viewBox", "0 0 22 12").set("aria-hidden", "true").put(line);
    tag("li").put(line).text(label)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scale_holds_everything_between_its_ends() {
        let scale = Scale::over([5, -5, 15].into_iter(), (10.0, 50.0));
        assert_eq!([-5, 5, 15, 99].map(|number| scale.place(number)), [10.0, 30.0, 50.0, 50.0]);
        assert_eq!(Scale::over([7].into_iter(), (0.0, 100.0)).place(7), 50.0);
        assert_eq!(Scale::over([].into_iter(), (0.0, 100.0)).place(0), 50.0);
    }
}
