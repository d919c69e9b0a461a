//! A queue in front of a server. Requests move from left to right. A retry is taller than a first attempt, and an abandoned request
//! is hollow and crossed out.

use super::Canvas;
use crate::components::charts::{label, polyline, text_width, wrapped};
use playground_core::view::figure::queue::{Queue, QueuedRequest};
use playground_scene::geometry::{Point, Rect, clamp_or_low};
use playground_scene::path::px;
use yew::prelude::*;

/// From this width on the text is larger. All lengths are in CSS pixels.
const WIDE: f64 = 480.0;
const HEIGHT_MAX: f64 = 150.0;
/// The width of the arrow on either side of the queue.
const ARROW_WIDTH: f64 = 20.0;
/// The height of a first attempt, as a share of that of a retry.
const FIRST_ATTEMPT_HEIGHT: f64 = 0.66;
/// A place that is narrower has neither an outline nor a cross.
const DETAILED_WIDTH: f64 = 8.0;
/// The size of the text in a request.
const LABEL_SIZE: f64 = 12.0;

pub(super) fn draw(queue: &Queue, canvas: &Canvas<'_>) -> Html {
    let (width, is_wide) = (canvas.width, canvas.width >= WIDE);
    let (font_size, server_width, key_height) =
        if is_wide { (14.0, 104.0, 24.0) } else { (12.0, 68.0, 40.0) };
    let (height, row) = ((canvas.height - key_height).min(HEIGHT_MAX), font_size + 6.0);
    let area =
        Rect { x: ARROW_WIDTH, y: row, w: width - server_width - 2.0 * ARROW_WIDTH, h: height - 2.0 * row };
    let pitch = (area.w - 4.0) / queue.capacity.max(queue.requests.len()).max(1) as f64;
    let (right, middle) = (area.x + area.w, area.y + area.h / 2.0);
    let place = |index: usize| {
        let gap = if pitch >= DETAILED_WIDTH { 3.0 } else { 0.0 };
        Rect {
            x: right - 2.0 - pitch * (index + 1) as f64 + gap / 2.0,
            y: area.y + 4.0,
            w: pitch - gap,
            h: area.h - 8.0,
        }
    };
    let outline = [(area.x, area.y), (right, area.y), (right, area.y + area.h), (area.x, area.y + area.h)];
    let length = format!("{} of {} places taken", queue.requests.len(), queue.capacity);
    html! {
        <>
            <svg class="queue" width={px(width)} height={px(height)} font-size={px(font_size)}>
                { label("queue-length", Point::new(area.x, font_size), None, &length) }
                if pitch >= DETAILED_WIDTH {
                    { for (queue.requests.len()..queue.capacity).map(|index| rect(classes!("queue-free"), place(index))) }
                }
                { for queue.requests.iter().enumerate().map(|(index, it)| request(it, place(index))) }
                { polyline("queue-wall", &outline.map(|(x, y)| Point::new(x, y))) }
                if let Some((places, text)) = &queue.threshold {
                    { threshold(&format!("← {text}"), right - 2.0 - pitch * *places as f64, area, font_size) }
                }
                { arrow(0.0, middle) }
                { arrow(right + 2.0, middle) }
                { server(queue, Rect { x: right + ARROW_WIDTH, w: server_width - 2.0, ..area }, font_size) }
            </svg>
            { key(queue) }
        </>
    }
}

fn rect(class: Classes, area: Rect) -> Html {
    let radius = if area.w >= DETAILED_WIDTH { "3" } else { "0" };
    html! { <rect {class} x={px(area.x)} y={px(area.y)} width={px(area.w)} height={px(area.h)} rx={radius} /> }
}

fn request(request: &QueuedRequest, place: Rect) -> Html {
    let height = if request.is_retry { place.h } else { place.h * FIRST_ATTEMPT_HEIGHT };
    let (bottom, x) = (place.y + place.h, place.x + place.w / 2.0);
    let is_detailed = place.w >= DETAILED_WIDTH - 3.0;
    let class = classes!(
        "queue-request",
        request.is_retry.then_some("queue-retry"),
        request.is_abandoned.then_some("queue-abandoned"),
        (!is_detailed).then_some("queue-thin"),
    );
    let arm = (place.w / 2.0 - 2.0).min(6.0);
    let cross_y = bottom - place.h * FIRST_ATTEMPT_HEIGHT + arm + 5.0;
    let stroke =
        |side: f64| [Point::new(x - arm, cross_y - side * arm), Point::new(x + arm, cross_y + side * arm)];
    html! {
        <g {class}>
            { rect(Classes::new(), Rect { y: bottom - height, h: height, ..place }) }
            if request.is_abandoned && is_detailed {
                { for [1.0, -1.0].map(|side| polyline("queue-cross", &stroke(side))) }
            }
            if text_width(&request.client, LABEL_SIZE) + 2.0 <= place.w && place.h >= 54.0 {
                { label("queue-client", Point::new(x, bottom - 7.0), Some("middle"), &request.client) }
            }
        </g>
    }
}

/// Draws a line across the queue at `x`, with its text below.
fn threshold(text: &str, x: f64, area: Rect, font_size: f64) -> Html {
    let (bottom, half) = (area.y + area.h, text_width(text, font_size) / 2.0);
    let at = Point::new(
        clamp_or_low(x - half + font_size, half, area.x + area.w + ARROW_WIDTH - half),
        bottom + font_size + 4.0,
    );
    html! {
        <>
            { polyline("queue-threshold", &[Point::new(x, area.y), Point::new(x, bottom + 5.0)]) }
            { label("queue-note", at, Some("middle"), text) }
        </>
    }
}

fn arrow(x: f64, y: f64) -> Html {
    html! { <path class="queue-arrow" d={format!("M{} {}h15m-5-5l5 5l-5 5", px(x), px(y))} /> }
}

/// Draws the server with its name, and as much of its state as fits.
fn server(queue: &Queue, area: Rect, font_size: f64) -> Html {
    let row_height = font_size * 1.35;
    let state = queue.server_state.iter().flat_map(|line| wrapped(line, area.w - 4.0, font_size));
    let mut rows: Vec<String> = [queue.server.clone()].into_iter().chain(state).collect();
    rows.truncate(((area.h - 2.0) / row_height) as usize);
    let top = area.y + (area.h - rows.len() as f64 * row_height) / 2.0;
    let at = |row: usize| Point::new(area.x + area.w / 2.0, top + (row as f64 + 0.75) * row_height);
    html! {
        <g class={classes!("queue-server", queue.is_impaired.then_some("queue-impaired"))}>
            { rect(Classes::new(), area) }
            for (row, text) in rows.iter().enumerate() {
                { label(if row == 0 { "queue-name" } else { "queue-note" }, at(row), Some("middle"), text) }
            }
        </g>
    }
}

/// Renders a sample and the count of each kind of request.
fn key(queue: &Queue) -> Html {
    let [first_attempts, retries, abandoned] = queue.counts();
    let entries = [
        (QueuedRequest::new(""), "first attempts", first_attempts),
        (QueuedRequest::new("").retried(true), "retries", retries),
        (QueuedRequest::new("").abandoned(true), "client no longer waits", abandoned),
    ];
    html! {
        <ul class="queue-key">
            for (sample, text, count) in entries {
                <li>
                    <svg width="14" height="20">{ key_sample(&sample) }</svg>
                    { text }{ " " }<b>{ count }</b>
                </li>
            }
        </ul>
    }
}

fn key_sample(sample: &QueuedRequest) -> Html {
    if sample.is_abandoned {
        return html! {
            <g class="queue-request queue-abandoned">
                <rect x="1" y="7" width="12" height="12" rx="3" />
                <path class="queue-cross" d="M4 10l6 6m0-6l-6 6" />
            </g>
        };
    }
    request(sample, Rect { x: 1.0, y: 1.0, w: 12.0, h: 18.0 })
}
