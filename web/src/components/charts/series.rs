//! Curves over one another, with their thresholds and what theory says.

use super::{Drawing, Scale, WIDTH, sample};
use crate::stage::shape::Point;
use crate::stage::svg::{Pen, path, svg, words as text};
use crate::stage::words::width;
use crate::tag::div;
use playground_core::view::{Curve, SeriesView};
use yew::prelude::*;

/// Where the curves are drawn, within the words around them.
const LEFT: f64 = 4.0;
const TOP: f64 = 18.0;
const FLOOR: f64 = 118.0;
const HEIGHT: f64 = 136.0;
/// Width of the name of a node, and height of a line.
const NAME: f64 = 26.0;
const LINE: f64 = 11.0;
/// Of so few points each is shown by a dot: they were measured one by one.
const DOTS_MAX: usize = 24;

pub(super) fn draw(series: &SeriesView) -> Drawing {
    let [along, up] = series.axes;
    let points = || series.curves.iter().flat_map(|curve| &curve.points);
    let levels = series.limits.iter().map(|(_, level)| *level);
    let x = Scale::over(points().map(|point| point.0), (LEFT, WIDTH - 4.0));
    let heights = || points().map(|point| point.1).chain(levels.clone());
    // A curve that stays at nothing lies on the floor.
    let one = heights().all(|height| height == 0).then_some(1_000);
    let y = Scale::over(heights().chain([0]).chain(one), (FLOOR, TOP));
    let mut parts = vec![path("axis", &Pen::line(&[Point::new(LEFT, FLOOR), Point::new(WIDTH, FLOOR)]).0)];
    // Their names stand at the left and in the middle by turns, so that close ones leave each other room.
    for ((label, level), left) in series.limits.iter().zip([LEFT, WIDTH / 3.0].into_iter().cycle()) {
        let at = y.place(*level);
        parts.push(path("limit", &Pen::line(&[Point::new(LEFT, at), Point::new(WIDTH, at)]).0));
        let above = if at < TOP + 12.0 { at + 12.0 } else { at - 4.0 };
        parts.push(text("chart-words", Point::new(left, above), None, label));
    }
    for (nth, curve) in series.curves.iter().enumerate() {
        parts.extend(line(curve, &class(&series.curves, nth), x, y));
    }
    parts.extend(names(&series.curves, x, y));
    let (first, last) = x.ends();
    let (lowest, highest) = y.ends();
    let word = |x, y, anchor, text_: &str| text("chart-words", Point::new(x, y), Some(anchor), text_);
    parts.push(word(
        LEFT,
        11.0,
        "start",
        &["↑ ", up.label, " (", &up.show(lowest), " to ", &up.show(highest), ")"].concat(),
    ));
    if last - first > 2 {
        parts.push(word(LEFT, HEIGHT - 4.0, "start", &along.show(first)));
        parts.push(word(WIDTH - 2.0, HEIGHT - 4.0, "end", &along.show(last)));
    }
    parts.push(word(WIDTH / 2.0, HEIGHT - 4.0, "middle", along.label));
    let samples = series.curves.iter().enumerate();
    let samples = samples.map(|(nth, curve)| sample(class(&series.curves, nth), curve.label.clone()));
    let below = div("ul", "chart-key").set("aria-hidden", "true").all(samples).done();
    Drawing { height: HEIGHT, parts, below: Some(below) }
}

/// Curves are told apart by their strokes, those of theory among themselves: hue means the kind of a message.
fn class(curves: &[Curve], nth: usize) -> String {
    let is_theory = curves[nth].is_theory;
    let before = curves[..nth].iter().filter(|other| other.is_theory == is_theory).count().min(3);
    [if is_theory { "curve theory theory-" } else { "curve curve-" }, &before.to_string()].concat()
}

/// Names as short as those of nodes, at the ends of their curves, each where no other stands.
fn names(curves: &[Curve], x: Scale, y: Scale) -> Vec<Html> {
    let (mut taken, mut parts) = (Vec::<Point>::new(), Vec::new());
    for curve in curves.iter().filter(|curve| width(&curve.label) <= NAME) {
        let Some((along, up)) = curve.points.last() else { continue };
        let mut at = Point::new(x.place(*along).max(NAME), y.place(*up) - 5.0);
        let away = if at.y < (TOP + FLOOR) / 2.0 { LINE } else { -LINE };
        while taken.iter().any(|other| (other.x - at.x).abs() < NAME && (other.y - at.y).abs() < LINE) {
            at.y += away;
        }
        parts.push(text("chart-name", at, Some("end"), &curve.label));
        taken.push(at);
    }
    parts
}

fn line(curve: &Curve, class: &str, x: Scale, y: Scale) -> Vec<Html> {
    let places: Vec<Point> =
        curve.points.iter().map(|point| Point::new(x.place(point.0), y.place(point.1))).collect();
    let d = Pen::line(&places).0;
    let mut parts = vec![svg!("path", "class" = &class.to_owned(), "d" = &d)];
    if !curve.is_theory && places.len() <= DOTS_MAX {
        let dot = |at: &Point| svg!("circle", "class" = "chart-dot", "cx" = at.x, "cy" = at.y, "r" = 2.5);
        parts.extend(places.iter().map(dot));
    }
    parts
}
