//! A space-time diagram with a stamp on each event.

use super::Canvas;
use crate::components::symbols::message_class;
use playground_core::view::Relation;
use playground_core::view::figure::stamped::{Arrival, Buffered, Stamped, StampedEvent, StampedMessage};
use playground_scene::arrows::{Arrow, Labels, places_around};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::{PathData, px};
use yew::prelude::*;

/// The width of the column of row names, in pixels.
const GUTTER: f64 = 30.0;
/// A figure narrower or lower than this many pixels has the small font.
const LARGE_SIZE: (f64, f64) = (520.0, 170.0);
/// The small font size, in pixels.
const SMALL_FONT: f64 = 12.0;
/// The height of a line of the key or of the formulas, in pixels.
const NOTE_HEIGHT: f64 = 19.0;
/// The greatest distance between two rows, in pixels.
const ROW_PITCH_MAX: f64 = 150.0;
/// The fraction of the way to the receiver's row at which a message ends that has not arrived.
const SHORT_FRACTION: f64 = 0.62;
/// How far an arrow may bend to pass an event, in order of preference, in radii of an event.
const BENDS: [f64; 7] = [0.0, -1.0, 1.0, -2.0, 2.0, -3.0, 3.0];

/// The positions of the events.
struct Layout {
    /// The font size, and the radius of an event, in pixels.
    font: f64,
    radius: f64,
    width: f64,
    height: f64,
    /// The y coordinate of each row.
    rows: Vec<f64>,
    /// The centre of each event. That of an event without room is left of the rows.
    centers: Vec<Point>,
    /// The x coordinate at which messages end that have not arrived.
    end_x: f64,
    /// The distance between columns.
    pitch: f64,
}

impl Layout {
    fn new(figure: &Stamped, width: f64, height: f64, is_large: bool) -> Self {
        let (font, radius): (f64, f64) = if is_large { (15.0, 14.0) } else { (SMALL_FONT, 11.0) };
        let (mut stamp_width, mut stamp_height) = (2.0 * radius, font + 2.0);
        for (width, height) in figure.events.iter().map(|event| text_size(&event.stamp, font)) {
            (stamp_width, stamp_height) = (stamp_width.max(width), stamp_height.max(height));
        }
        let columns = columns(figure);
        let is_open = figure.messages.iter().any(|message| !matches!(message.arrival, Arrival::Received(_)));
        let used = columns.last().map_or(0, |last| last + 1);
        let needed = used + usize::from(is_open);
        // Wide stamps of several lines may reach into the next column, or a phone would show only two events.
        let is_wide = figure.events.iter().any(|event| event.stamp.len() > 1);
        let pitch_min = if is_wide { stamp_width * 0.8 } else { stamp_width + 6.0 };
        let fitting = (((width - GUTTER) / pitch_min) as usize).max(2);
        let slots = needed.max(figure.slots).min(fitting).max(1);
        let (pitch, hidden) = ((width - GUTTER) / slots as f64, needed.saturating_sub(slots));
        let x = |column: usize| GUTTER + pitch * (column as f64 - hidden as f64 + 0.5);

        let (margin, gaps) = (radius + stamp_height + 2.0, figure.rows.len().saturating_sub(1) as f64);
        let least = 2.0 * radius + stamp_height + 8.0;
        let row_pitch = ((height - 2.0 * margin) / gaps.max(1.0)).min(ROW_PITCH_MAX).max(least);
        let rows: Vec<f64> = (0..figure.rows.len()).map(|row| margin + row_pitch * row as f64).collect();
        let center = |(event, column): (&StampedEvent, &usize)| {
            Point::new(x(*column), rows.get(event.row).copied().unwrap_or(0.0))
        };
        let centers = figure.events.iter().zip(&columns).map(center).collect();
        Self {
            font,
            radius,
            width,
            height: 2.0 * margin + row_pitch * gaps,
            rows,
            centers,
            end_x: x(used),
            pitch,
        }
    }

    /// Returns the events that have room, each with its centre.
    fn shown<'a>(&'a self, figure: &'a Stamped) -> impl Iterator<Item = (&'a StampedEvent, Point)> {
        figure.events.iter().zip(self.centers.iter().copied()).filter(|(_, center)| center.x > GUTTER)
    }

    /// Returns a message's arrow, bent if it would pass through an event. `None` if it ends left of the rows.
    fn arrow(&self, message: &StampedMessage) -> Option<Arrow> {
        let (from, row_y) = (*self.centers.get(message.sent)?, *self.rows.get(message.to)?);
        let short_y = from.y + (row_y - from.y) * SHORT_FRACTION;
        let (to, gap) = match message.arrival {
            Arrival::Received(event) => (*self.centers.get(event)?, self.radius + 2.0),
            Arrival::InFlight => (Point::new(self.end_x, short_y), 0.0),
            Arrival::Lost => (Point::new(from.x + self.pitch * SHORT_FRACTION, short_y), 0.0),
        };
        let others: Vec<&Point> =
            self.centers.iter().filter(|center| center.x > GUTTER && ![from, to].contains(center)).collect();
        let hits = |arrow: &Arrow| {
            let points = arrow.points();
            others.iter().filter(|center| center.distance_to_polyline(&points) < self.radius + 5.0).count()
        };
        let arrows = BENDS.into_iter().map(|bend| Arrow::new(from, to, bend * self.radius, gap));
        (to.x > GUTTER).then(|| arrows.min_by_key(hits)).flatten()
    }

    /// Returns the bar of a buffer, along its row. `None` if it ends left of the rows.
    fn bar(&self, buffer: &Buffered) -> Option<Rect> {
        let from = *self.centers.get(buffer.from)?;
        let until =
            buffer.until.and_then(|event| self.centers.get(event)).map_or(self.width, |center| center.x);
        let left = from.x.max(GUTTER);
        (until > left).then_some(Rect { x: left, y: from.y - 9.0, w: until - left, h: 18.0 })
    }
}

/// Returns the column of each event: that of the event before it, unless that column holds its row or its cause.
fn columns(figure: &Stamped) -> Vec<usize> {
    let (mut column, mut first) = (0, 0);
    let columns = figure.events.iter().enumerate().map(|(index, event)| {
        let is_cause =
            |message: &StampedMessage| message.arrival == Arrival::Received(index) && message.sent >= first;
        if figure.events[first..index].iter().any(|other| other.row == event.row)
            || figure.messages.iter().any(is_cause)
        {
            (column, first) = (column + 1, index);
        }
        column
    });
    columns.collect()
}

/// Estimates the width and the height of lines of text, in pixels.
fn text_size(lines: &[String], font: f64) -> (f64, f64) {
    let em = |character| match character {
        ',' | '.' | ' ' | '[' | ']' | '(' | ')' => 0.36,
        '“' | '”' | 'f' | 'i' | 'l' | 'r' | 't' => 0.42,
        _ => 0.62,
    };
    let widest = lines.iter().map(|line| line.chars().map(em).sum::<f64>()).fold(0.0, f64::max);
    (widest * font + 4.0, lines.len() as f64 * (font + 2.0))
}

pub(super) fn draw(figure: &Stamped, canvas: &Canvas<'_>) -> Html {
    let is_large = canvas.width >= LARGE_SIZE.0 && canvas.height >= LARGE_SIZE.1;
    let note_lines = figure.formulas.len() + 2 * usize::from(!figure.key.is_empty());
    let layout = Layout::new(figure, canvas.width, canvas.height - NOTE_HEIGHT * note_lines as f64, is_large);
    let arrows: Vec<_> =
        figure.messages.iter().filter_map(|message| Some((message, layout.arrow(message)?))).collect();
    let bars: Vec<_> =
        figure.buffers.iter().filter_map(|buffer| Some((buffer, layout.bar(buffer)?))).collect();
    let row_line = |y: f64| [Point::new(GUTTER, y), Point::new(layout.width, y)];

    let mut labels = Labels::new(Rect { x: GUTTER, y: 0.0, w: layout.width - GUTTER, h: layout.height });
    layout.rows.iter().for_each(|y| labels.avoid_line(&row_line(*y)));
    arrows.iter().for_each(|(_, arrow)| labels.avoid_line(&arrow.points()));
    layout
        .shown(figure)
        .for_each(|(_, center)| labels.avoid(Rect::around(center, 2.0 * layout.radius, 2.0 * layout.radius)));
    // Stamps choose their places first, because they matter most.
    let events: Html =
        layout.shown(figure).map(|(it, center)| event(it, center, &layout, &mut labels)).collect();
    let bar_labels: Html =
        bars.iter().map(|(it, bar)| buffer_label(it, *bar, &layout, &mut labels)).collect();
    let messages: Html =
        arrows.iter().map(|(it, arrow)| message(it, arrow, canvas, &layout, &mut labels)).collect();

    let is_cut = figure.has_earlier || layout.shown(figure).count() < figure.events.len();
    let (width, height) = (px(layout.width), px(layout.height));
    html! {
        <div class={classes!("stamped", is_large.then_some("is-large"))}>
            <svg viewBox={format!("0 0 {width} {height}")} {width} {height}>
                for y in &layout.rows {
                    <path class="stamped-row" d={PathData::polyline(&row_line(*y)).0} />
                }
                for (_, bar) in &bars {
                    <rect class="stamped-buffer" x={px(bar.x)} y={px(bar.y)} width={px(bar.w)} height={px(bar.h)} />
                }
                { messages }
                { bar_labels }
                <rect class="stamped-gutter" width={px(GUTTER)} height={px(layout.height)} />
                for (name, y) in figure.rows.iter().zip(&layout.rows) {
                    <text class="stamped-name" y={px(y + layout.font * 0.35)}>{ name }</text>
                }
                { events }
            </svg>
            { notes(figure, is_cut) }
        </div>
    }
}

/// Renders the key and the formulas.
fn notes(figure: &Stamped, is_cut: bool) -> Html {
    html! {
        <>
            if !figure.key.is_empty() {
                <p class="stamped-key">{ &figure.key }</p>
                <p class="stamped-key">
                    <span><i class="is-current" />{ "latest" }</span>
                    <span><i class="is-before" />{ "happened before it" }</span>
                    <span><i class="is-concurrent" />{ "concurrent" }</span>
                    if is_cut {
                        <span>{ "older events not shown" }</span>
                    }
                </p>
            }
            for (expression, result) in &figure.formulas {
                <p class="stamped-formula">{ expression }{ " = " }<b>{ result }</b></p>
            }
        </>
    }
}

fn event(event: &StampedEvent, center: Point, layout: &Layout, labels: &mut Labels) -> Html {
    let relation = event.relation.map(|relation| match relation {
        Relation::Equal => "is-current",
        Relation::Before | Relation::After => "is-before",
        Relation::Concurrent => "is-concurrent",
    });
    let is_last_row = event.row > 0 && event.row + 1 == layout.rows.len();
    let places = places_around(center, layout.radius, text_size(&event.stamp, layout.font), !is_last_row);
    let is_long = event.badge.chars().count() > 2;
    html! {
        <g class={classes!("stamped-event", relation, event.is_harmful.then_some("is-harmful"))}>
            <circle r={px(layout.radius)} cx={px(center.x)} cy={px(center.y)} />
            <text class={classes!("stamped-badge", is_long.then_some("is-long"))} x={px(center.x)} y={px(center.y + layout.font * 0.35)}>
                { &event.badge }
            </text>
            { label("stamped-stamp", &event.stamp, labels.place_best(&places), layout.font) }
        </g>
    }
}

/// Renders a buffer's label: in its bar if it fits, else beside the bar, else on the row before it.
fn buffer_label(buffer: &Buffered, bar: Rect, layout: &Layout, labels: &mut Labels) -> Html {
    let lines = [buffer.label.clone()];
    let middle = Point::new(bar.x + bar.w / 2.0, bar.y + bar.h / 2.0);
    let (width, height) = text_size(&lines, SMALL_FONT);
    let inside = [Rect::around(middle, width, height)];
    let before =
        [Rect::around(Point::new(bar.x - layout.radius - width / 2.0 - 2.0, middle.y), width, height)];
    let beside = [bar.h / 2.0, layout.radius]
        .map(|distance| places_around(middle, distance, (width, height), true))
        .concat();
    if let Some(place) = (width <= bar.w).then(|| labels.place_best(&inside)).flatten() {
        return label("stamped-buffer-label is-inside", &lines, Some(place), SMALL_FONT);
    }
    let place = labels
        .place_clear(&beside)
        .or_else(|| labels.place_best(&before))
        .or_else(|| labels.place_best(&beside));
    label("stamped-buffer-label", &lines, place, SMALL_FONT)
}

fn message(
    message: &StampedMessage,
    arrow: &Arrow,
    canvas: &Canvas<'_>,
    layout: &Layout,
    labels: &mut Labels,
) -> Html {
    let lines = [message.label.clone()];
    let (width, height) = text_size(&lines, layout.font);
    let place =
        (!message.label.is_empty()).then(|| labels.place_clear(&arrow.label_places(width, height))).flatten();
    let is_in_flight = message.arrival == Arrival::InFlight;
    html! {
        <g class={classes!("stamped-message", message_class(canvas.scene.meta, message.kind), is_in_flight.then_some("is-in-flight"))}>
            <path class="stamped-shaft" d={arrow.shaft()} />
            if message.arrival == Arrival::Lost {
                <path class="stamped-cross" d={arrow.cross()} />
            } else {
                <path class="stamped-head" d={arrow.head(layout.font * 0.7)} />
            }
            { label("stamped-label", &lines, place, layout.font) }
        </g>
    }
}

/// Renders lines of text in their place, on a background that hides any line under them.
fn label(class: &'static str, lines: &[String], place: Option<Rect>, font: f64) -> Html {
    let Some(place) = place else { return Html::default() };
    html! {
        <g {class}>
            <rect x={px(place.x)} y={px(place.y)} width={px(place.w)} height={px(place.h)} rx="3" />
            for (index, line) in lines.iter().enumerate() {
                <text x={px(place.x + place.w / 2.0)} y={px(place.y + (font + 2.0) * index as f64 + font * 0.9)}>{ line }</text>
            }
        </g>
    }
}
