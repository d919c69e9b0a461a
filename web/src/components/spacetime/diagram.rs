//! The lanes around now: rows, strokes, losses, steps, and the spans in which a node did not run.

use super::Shown;
use super::marks::shape;
use super::scale::Scale;
use crate::dom;
use crate::scene::{PaintGuard, Scene, Selection};
use crate::stage::shape::{Point, Rect};
use crate::stage::svg::{Pen, group, keyed, path, rect, svg, tenths, title, translate, words};
use crate::stage::{counted, kind_class, shown_time};
use playground_core::time::Time;
use playground_core::toolkit::vector_clock::Relation;
use playground_core::view::{Cone, LaneDot, Lanes, Status, Stroke, StrokeEnd};
use web_sys::Element;
use yew::prelude::*;

/// Room for names on the left.
const GUTTER: f64 = 44.0;
/// Room for times under the rows.
const AXIS: f64 = 18.0;
/// Room for the legend of large lanes under the times.
const LEGEND: f64 = 22.0;
/// Greatest height of all rows together, and of one row, in pixels.
const ROWS_MAX: f64 = 80.0;
const ROW_MAX: f64 = 24.0;
/// The same where lanes are the main picture: a part of the page's height, in hundredths.
const LARGE_ROWS: i32 = 32;
const LARGE_ROW_MAX: f64 = 90.0;
/// A frame that shows nothing but the lanes, and the height of its thought and transport.
const ALONE: &str = "[data-stageless][data-side=none]";
const AROUND_ALONE: i32 = 230;
/// A narrower page is a phone's, which has no height to spare.
const LARGE_FROM: i32 = 768;
/// A press means a step that is no further away, in pixels.
const REACH: f64 = 9.0;
/// Up to so many strokes can be pointed at one by one; more are drawn as one path for each kind.
const STROKES_SINGLE_MAX: usize = 240;

/// Where times are.
pub fn scale(window: (Time, Time), width: f64) -> Scale {
    Scale::new(window, GUTTER, (width - 12.0).max(GUTTER + 1.0))
}

/// Where rows and times are.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Grid {
    scale: Scale,
    pitch: f64,
    rows: usize,
}

impl Grid {
    fn y(&self, row: usize) -> f64 {
        self.top() + self.pitch * (row as f64 + 0.5)
    }

    fn bottom(&self) -> f64 {
        self.top() + self.pitch * self.rows as f64
    }

    /// Room over the first row for its name, if rows are thin.
    fn top(&self) -> f64 {
        (9.0 - self.pitch / 2.0).max(0.0)
    }

    fn at(&self, time: Time, row: usize) -> Point {
        Point::new(self.scale.x(time.us() as f64), self.y(row))
    }
}

/// Where rows and times are on lanes of a width.
fn grid(scene: &Scene, shown: &Shown, width: f64) -> Grid {
    let rows = scene.frame.nodes.len();
    let (rows_max, row_max) = match dom::document().document_element() {
        _ if shown.is_slide => (width * 0.4, LARGE_ROW_MAX),
        Some(page) if matches!(page.query_selector(ALONE), Ok(Some(_))) => {
            (f64::from(page.client_height() - AROUND_ALONE).max(ROWS_MAX), LARGE_ROW_MAX)
        }
        Some(page) if scene.meta.has_large_lanes && page.client_width() >= LARGE_FROM => {
            (f64::from(page.client_height() * LARGE_ROWS / 100).max(ROWS_MAX), LARGE_ROW_MAX)
        }
        _ => (ROWS_MAX, ROW_MAX),
    };
    let pitch = (rows_max / rows.max(1) as f64).min(row_max);
    Grid { scale: scale(shown.window, width), pitch, rows }
}

/// The step at a place of the lanes, if one is as near as a finger is exact.
pub fn step_near(scene: &Scene, shown: &Shown, width: f64, place: Point) -> Option<u64> {
    let grid = grid(scene, shown, width);
    let away = |dot: &LaneDot| grid.at(dot.at, dot.node.index()).distance(place);
    let mut nearest = (REACH, None);
    for dot in &shown.lanes.dots {
        let away = away(dot);
        if away < nearest.0 {
            nearest = (away, Some(dot.step));
        }
    }
    nearest.1
}

/// The lanes.
pub fn draw_diagram(scene: &Scene, shown: &Shown, width: f64) -> Html {
    let grid = grid(scene, shown, width);
    let is_large = scene.meta.has_large_lanes;
    let (bottom, height) =
        (grid.bottom(), grid.bottom() + AXIS + if is_large || shown.is_slide { LEGEND } else { 0.0 });
    let now = Pen::line(&[Point::default(), Point::new(0.0, bottom + 4.0)]);
    let ahead = Rect { w: width, h: bottom, ..Rect::default() };
    let mut parts = Vec::new();
    spans(scene, &shown.lanes, &grid, &mut parts);
    axis(&grid, shown.lanes.cut_short, &mut parts);
    strokes(scene, &shown.lanes, &grid, &mut parts);
    // SUBTLE: the veil keeps its place among the parts. It is moved by script, and whatever took over its element would move along.
    parts.push(group("lanes-ahead", vec![rect("lanes-future", ahead, 0.0), path("lanes-now", &now.0)]));
    dots(scene, &shown.lanes, &grid, &mut parts);
    let mut all = vec![definitions(&grid, height)];
    rows_of(scene, &grid, &mut all);
    all.push(svg!("g", "clip-path" = "url(#lanes-clip)"; parts));
    if is_large && !scene.playing {
        all.push(legend(bottom + AXIS + LEGEND / 2.0));
    } else if shown.is_slide {
        all.push(kinds(scene, &shown.lanes, bottom + AXIS + LEGEND / 2.0));
    }
    let view = ["0 0 ", &tenths(width), " ", &tenths(height)].concat();
    let label = label(shown);
    svg!("div", "class" = "lanes-figure"; vec![
        svg!("svg", "width" = width, "height" = height, "viewBox" = &view, "role" = "img", "aria-label" = &label; all),
    ])
}

/// The drawing's SVG definitions: its clip path, and the patterns for nodes that did not run.
fn definitions(grid: &Grid, height: f64) -> Html {
    // An event at either edge is seen whole.
    let area = Rect { x: GUTTER - 8.0, y: 0.0, w: grid.scale.right - GUTTER + 16.0, h: height };
    let pattern = |id: &'static str, size: [&'static str; 2], turn: Option<&'static str>, line: &str| {
        svg!("pattern", "id" = id, "width" = size[0], "height" = size[1], "patternUnits" = "userSpaceOnUse",
            "patternTransform" = turn; vec![path("hatch-line", line)])
    };
    svg!("defs"; vec![
        svg!("clipPath", "id" = "lanes-clip"; vec![rect("", area, 0.0)]),
        pattern("lanes-hatch", ["6", "6"], Some("rotate(45)"), "M0 0V6"),
        pattern("lanes-bars", ["12", "24"], None, "M2 0V24M5 0V24"),
    ])
}

/// The looks of events beside that of the present step.
fn legend(y: f64) -> Html {
    let looks = [
        ("lane-dot is-before", "happened before this step"),
        ("lane-dot is-after", "happened after it"),
        ("lane-dot is-apart", "concurrent with it"),
    ];
    let mut x = GUTTER;
    let mut marks = Vec::new();
    for (class, text) in looks {
        marks.push(svg!("circle", "class" = class, "r" = "6", "cx" = x, "cy" = y));
        marks.push(words("", Point::new(x + 12.0, y + 4.5), None, text));
        x += 36.0 + 7.0 * text.len() as f64;
    }
    group("lanes-key", marks)
}

/// The kinds of messages that are drawn, each with its stroke: a slide has no stage whose legend would say.
fn kinds(scene: &Scene, lanes: &Lanes, y: f64) -> Html {
    let (mut x, mut marks) = (GUTTER, Vec::new());
    for (kind, spec) in (0..).zip(scene.meta.messages) {
        if lanes.strokes.iter().any(|stroke| stroke.kind == kind) {
            let line = path("stroke-line", &Pen::line(&[Point::new(x, y), Point::new(x + 18.0, y)]).0);
            marks.push(svg!("g", "class" = &["stroke ", kind_class(scene, kind)].concat(); vec![line]));
            marks.push(words("", Point::new(x + 22.0, y + 4.5), None, spec.name));
            x += 36.0 + 7.0 * spec.name.len() as f64;
        }
    }
    group("lanes-key", marks)
}

fn label(shown: &Shown) -> String {
    let (from, to) = shown.window;
    let short = if shown.lanes.cut_short { ", the oldest left out" } else { "" };
    format!("Lanes from {from} to {to}: {}{short}", counted(shown.lanes.strokes.len(), "message"))
}

fn rows_of(scene: &Scene, grid: &Grid, parts: &mut Vec<Html>) {
    // Names of thin rows would run into each other: every so many is named.
    let every = (11.0 / grid.pitch).ceil().max(1.0) as usize;
    for (row, node) in scene.frame.nodes.iter().enumerate() {
        let y = grid.y(row);
        let is_selected = scene.selection == Selection::Node(node.id);
        let area = Rect { x: 0.0, y: y - grid.pitch / 2.0, w: GUTTER, h: grid.pitch };
        let mut marks = vec![rect("row-hit", area, 0.0)];
        if grid.pitch >= 4.0 || is_selected {
            marks.push(path(
                "row-line",
                &Pen::line(&[Point::new(GUTTER, y), Point::new(grid.scale.right, y)]).0,
            ));
        }
        if row % every == 0 {
            marks.push(words("", Point::new(GUTTER - 8.0, y + 4.5), None, &node.name));
        }
        let lit = format!("n{}", node.id.0);
        let class = if is_selected { "row is-selected" } else { "row" };
        parts.push(svg!("g", "class" = class, "data-lit" = &lit; marks));
    }
}

/// Times; and in the place of the first ones, that the oldest messages are left out, where they are.
fn axis(grid: &Grid, cut_short: bool, parts: &mut Vec<Html>) {
    let bottom = grid.bottom();
    let mut begins = grid.scale.left + 24.0;
    if cut_short {
        let told =
            words("", Point::new(grid.scale.left + 92.0, bottom + 14.0), None, "older messages left out");
        parts.push(group("tick-time", vec![told]));
        begins += 190.0;
    }
    for time in grid.scale.ticks(90.0) {
        let x = grid.scale.x(time.us() as f64);
        let mut marks = vec![path("", &Pen::line(&[Point::new(x, 0.0), Point::new(x, bottom)]).0)];
        if x > begins && x < grid.scale.right - 64.0 {
            marks.push(words("", Point::new(x, bottom + 14.0), None, &time.to_string()));
        }
        parts.push(group("tick-time", marks));
    }
}

fn spans(scene: &Scene, lanes: &Lanes, grid: &Grid, parts: &mut Vec<Html>) {
    for span in lanes.spans.iter().filter(|span| span.status != Status::Up) {
        let from = grid.at(span.from, span.node.index());
        let until = grid.at(span.until.unwrap_or(scene.frame.now), span.node.index());
        let (class, word) = match span.status {
            Status::Crashed => ("span is-crashed", "crashed"),
            _ => ("span is-paused", "paused"),
        };
        let h = (grid.pitch - 2.0).clamp(2.0, 16.0);
        let area = Rect { x: from.x, y: from.y - h / 2.0, w: (until.x - from.x).max(1.0), h };
        let told = format!("{word} from {}", span.from);
        parts.push(group("", vec![title(&told), rect(class, area, 0.0)]));
    }
}

/// Where a stroke ends: when, and whether it was lost there. A message in flight is drawn as far as it will go.
fn end(stroke: &Stroke) -> (Time, bool) {
    match stroke.end {
        StrokeEnd::InFlight { arrives_at } => (arrives_at, false),
        StrokeEnd::Delivered { at, .. } => (at, false),
        StrokeEnd::Lost { at, .. } => (at, true),
    }
}

/// The line of a stroke. One that was lost stops short of its receiver, since it never reached it.
fn line(stroke: &Stroke, grid: &Grid) -> [Point; 2] {
    let (at, is_lost) = end(stroke);
    let (from, to) = (grid.at(stroke.sent_at, stroke.from.index()), grid.at(at, stroke.to.index()));
    [from, if is_lost { Point::new(to.x, from.y + (to.y - from.y) * 0.62) } else { to }]
}

fn strokes(scene: &Scene, lanes: &Lanes, grid: &Grid, parts: &mut Vec<Html>) {
    let is_single = lanes.strokes.len() <= STROKES_SINGLE_MAX;
    let mut marks = Vec::new();
    let mut kinds = vec![String::new(); scene.meta.messages.len()];
    let (mut crosses, mut selected) = (Pen::default(), None);
    for stroke in &lanes.strokes {
        let ends = line(stroke, grid);
        let drawn = Pen::line(&ends).0;
        if end(stroke).1 {
            crosses.to('M', Point::new(ends[1].x - 3.5, ends[1].y - 3.5)).raw("l7 7m0-7l-7 7");
        }
        if is_single {
            let class = ["stroke ", kind_class(scene, stroke.kind)].concat();
            let lit = format!("m{}", stroke.message.0);
            let lines = vec![path("stroke-hit", &drawn), path("stroke-line", &drawn)];
            marks.push(keyed(stroke.message.0, svg!("g", "class" = &class, "data-lit" = &lit; lines)));
        } else if let Some(all) = kinds.get_mut(usize::from(stroke.kind)) {
            all.push_str(&drawn);
        }
        if scene.selection == Selection::Message(stroke.message) {
            selected = Some(drawn);
        }
    }
    if !is_single {
        for (kind, all) in (0..).zip(&kinds) {
            let class = ["stroke ", kind_class(scene, kind)].concat();
            marks.push(keyed(kind.into(), svg!("g", "class" = &class; vec![path("stroke-line", all)])));
        }
    }
    parts.push(group("strokes", marks));
    parts.push(path("stroke-lost", &crosses.0));
    if let Some(selected) = selected {
        parts.push(path("stroke-selected", &selected));
    }
}

fn dots(scene: &Scene, lanes: &Lanes, grid: &Grid, parts: &mut Vec<Html>) {
    // At rest what could have caused the present step, what it could have caused, and what is concurrent have a look each.
    let cone = (!scene.playing).then(|| Cone::of(lanes, scene.frame.step)).flatten();
    let classes = ["lane-dot", "lane-dot is-before", "lane-dot is-after", "lane-dot is-apart"];
    let mut pens = classes.map(|_| Pen::default());
    let mut marks = Vec::new();
    let is_large = scene.meta.has_large_lanes;
    let (radius, ring, here) = if is_large {
        (6.0, "a6 6 0 1 0 12 0a6 6 0 1 0-12 0", "10")
    } else {
        (2.0, "a2 2 0 1 0 4 0a2 2 0 1 0-4 0", "5")
    };
    let place = |dot: &LaneDot| grid.at(dot.at, dot.node.index());
    // At rest the effects of the present step are seen; while time runs nothing is given away.
    for dot in lanes.dots.iter().filter(|dot| !scene.playing || dot.step <= scene.frame.step) {
        let at = place(dot);
        // Large ones have room for both, the look and the mark over it.
        if dot.mark.is_none() || (is_large && cone.is_some()) {
            let relation = cone.as_ref().map_or(Relation::Equal, |cone| cone.relation(dot));
            pens[relation as usize].to('M', Point::new(at.x - radius, at.y)).raw(ring);
        }
        if let Some(mark) = dot.mark {
            let told = format!("step {}: {}", dot.step, scene.meta.mark_words(mark)[0]);
            let place =
                translate(Point::new(at.x, if is_large && cone.is_some() { at.y - 15.0 } else { at.y }));
            marks.push(svg!("g", "transform" = &place; vec![title(&told), shape(mark)]));
        }
    }
    marks.splice(0..0, classes.iter().zip(&pens).map(|(class, pen)| path(class, &pen.0)));
    if let Some(dot) = lanes.dots.iter().find(|dot| dot.step == scene.frame.step) {
        let at = place(dot);
        marks.push(svg!("circle", "class" = "lane-here", "r" = here, "cx" = at.x, "cy" = at.y));
    }
    parts.push(group("lane-dots", marks));
}

/// Moves the now-line, and the veil over what lies ahead of it, by simulated time.
pub fn now_line(root: &Element, scene: &Scene, scale: Scale) -> Option<PaintGuard> {
    let line = root.query_selector(".lanes-ahead").ok().flatten()?;
    let paint = move |now_us: f64| {
        let _ = line.set_attribute("transform", &translate(Point::new(scale.x(now_us), 0.0)));
    };
    paint(shown_time(scene));
    Some(scene.painter.register(paint))
}
