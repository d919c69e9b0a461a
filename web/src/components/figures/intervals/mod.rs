//! Intervals and events on a time axis.

mod axis;
mod layout;

use super::Canvas;
use layout::{Layout, TIP, TOP, Taken};
use playground_core::time::Time;
use playground_core::view::figure::intervals::{Bar, BarKind, Fate, Intervals, Request, Row};
use playground_scene::geometry::Point;
use playground_scene::path::{PathData, px, translate};
use yew::prelude::*;

/// The height of the legend, in pixels.
const LEGEND_HEIGHT: f64 = 24.0;
/// The least width and height of a figure with a legend, in pixels. In a smaller one the bars need the room.
const LEGEND_ROOM_MIN: (f64, f64) = (480.0, 280.0);
/// The width of the bar of a very short interval, in pixels.
const BAR_WIDTH_MIN: f64 = 3.0;
/// The least distance between two ticks of the axis, in pixels.
const TICK_PITCH: f64 = 56.0;

pub(super) fn draw(figure: &Intervals, canvas: &Canvas<'_>) -> Html {
    let has_legend = canvas.width >= LEGEND_ROOM_MIN.0 && canvas.height >= LEGEND_ROOM_MIN.1;
    let layout =
        Layout::new(figure, canvas.width, canvas.height - if has_legend { LEGEND_HEIGHT } else { 0.0 });
    let class = classes!("intervals", (layout.font > 12.0).then_some("is-large"));
    html! {
        <>
            <svg {class} width={px(layout.width)} height={px(layout.height)}>
                { bands_and_now(figure, &layout) }
                { axis(&layout) }
                { for (0..figure.rows.len()).map(|index| row(figure, index, &layout)) }
                { for figure.requests.iter().map(|request| arrow(request, &layout)) }
                { captions(figure, &layout) }
            </svg>
            if has_legend {
                <ul class="intervals-legend">
                    { for figure.legend.iter().map(|(kind, words)| legend_entry(*kind, words)) }
                </ul>
            }
        </>
    }
}

fn legend_entry(kind: BarKind, words: &'static str) -> Html {
    html! {
        <li>
            <svg width="22" height="14" class={kind_class(kind)}>
                <path class="intervals-shape" d="M1 1H21V13H1Z" />
            </svg>
            { words }
        </li>
    }
}

fn kind_class(kind: BarKind) -> &'static str {
    match kind {
        BarKind::Fact => "intervals-fact",
        BarKind::Belief => "intervals-belief",
        BarKind::Wrong => "intervals-wrong",
        BarKind::Waiting => "intervals-waiting",
        BarKind::Deadline => "intervals-deadline",
        BarKind::Paused => "intervals-paused",
        BarKind::CutOff => "intervals-cut-off",
        BarKind::Crashed => "intervals-crashed",
        _ => "intervals-quiet",
    }
}

/// Draws a text whose middle is at height `y`.
fn text(class: &'static str, x: f64, y: f64, content: &str) -> Html {
    html! { <text {class} x={px(x)} y={px(y)} dy="0.35em">{ content }</text> }
}

fn line(class: &'static str, from: (f64, f64), to: (f64, f64)) -> Html {
    html! { <line {class} x1={px(from.0)} y1={px(from.1)} x2={px(to.0)} y2={px(to.1)} /> }
}

/// Draws the harmful periods and the current time behind the rows, with their labels over them. The newest band is labelled first.
fn bands_and_now(figure: &Intervals, layout: &Layout) -> Html {
    let (mut taken, mut shapes) = (Taken::default(), vec![]);
    let mut label = |class: &'static str, content: &str, x: f64, reach: f64| {
        let width = layout.text_width(content) + 8.0;
        let bounds = ((x - width - reach).max(0.0), (x + width + reach).min(layout.width));
        taken.place(width, x, bounds).map(|x| text(class, x, TOP / 2.0 - 1.0, content))
    };
    let now = layout.axis.x(figure.now);
    shapes.extend(label("intervals-note", "now", now, 0.0));
    for band in figure.bands.iter().rev() {
        let (left, right) = layout.span(band.from, band.to, figure.now);
        let width = (right - left + if band.to.is_none() { TIP } else { 0.0 }).max(BAR_WIDTH_MIN);
        let height = layout.bottom + 3.0 - TOP;
        shapes.push(html! { <rect class="intervals-band" x={px(left)} y={px(TOP)} width={px(width)} height={px(height)} /> });
        shapes.push(line("intervals-band-top", (left, TOP), (left + width, TOP)));
        shapes.extend(label("intervals-band-label", &band.label, left + width / 2.0, 26.0));
    }
    shapes.push(line("intervals-now", (now, TOP - 2.0), (now, layout.bottom + 3.0)));
    html! { <g>{ for shapes.into_iter() }</g> }
}

/// Draws the axis with round ticks, and a zigzag in each piece that is not to scale.
fn axis(layout: &Layout) -> Html {
    let (y, label_y) = (layout.axis_y, layout.axis_y + 15.0);
    let (mut taken, mut shapes) = (Taken::default(), vec![text("intervals-topic", 0.0, label_y, "time")]);
    taken.add(0.0, layout.text_width("time"));
    for piece in layout.axis.0.iter().filter(|piece| !piece.is_shortened && piece.from < piece.to) {
        shapes.push(line("intervals-axis", (piece.scale.left, y), (piece.scale.right, y)));
        for tick in piece.scale.ticks(TICK_PITCH) {
            let content = if tick == Time(0) { "0".to_owned() } else { tick.to_string() };
            let (x, width) = (layout.axis.x(tick), layout.text_width(&content) + 6.0);
            let bounds = (x - width / 2.0, (x + width / 2.0).min(layout.width));
            shapes.push(line("intervals-axis", (x, y), (x, y + 5.0)));
            shapes
                .extend(taken.place(width, x, bounds).map(|x| text("intervals-note", x, label_y, &content)));
        }
    }
    for piece in layout.axis.0.iter().filter(|piece| piece.is_shortened) {
        let (left, right) = (piece.scale.left, piece.scale.right);
        let x = left.midpoint(right);
        let d = format!("M{} {}H{}l3 -5l4 10l4 -10l4 10l3 -5H{}", px(left), px(y), px(x - 9.0), px(right));
        shapes.push(html! { <path class="intervals-axis intervals-break" {d} /> });
        let content = "not to scale";
        let place = taken.place(layout.text_width(content), x, (left, right));
        shapes.extend(place.map(|x| text("intervals-note intervals-remark", x, label_y, content)));
    }
    html! { <g>{ for shapes.into_iter() }</g> }
}

fn row(figure: &Intervals, index: usize, layout: &Layout) -> Html {
    let Row { name, topic, bars, conditions, events, .. } = &figure.rows[index];
    let (top, middle) = (layout.tops[index], layout.middle(index));
    let bottom = top + layout.bar_height;
    let starts_group = index == 0 || figure.rows[index - 1].name != *name;
    let event_xs: Vec<f64> = events.iter().map(|at| layout.axis.x(*at)).collect();
    let mut marks = PathData::default();
    for x in &event_xs {
        marks.push('M', Point::new(*x, top + 2.0)).push('L', Point::new(*x, bottom - 2.0));
    }
    html! {
        <g>
            if starts_group {
                { text("intervals-name", 0.0, middle, name) }
            }
            { text("intervals-topic", layout.topic_x, middle, topic) }
            { line("intervals-track", (layout.left, middle), (layout.axis.x(figure.until), middle)) }
            { track(figure, bars, (top, bottom), &event_xs, layout) }
            { track(figure, conditions, (bottom + 1.0, bottom + 1.0 + layout.condition_height), &[], layout) }
            <path class="intervals-event-halo" d={marks.0.clone()} />
            <path class="intervals-event" d={marks.0} />
        </g>
    }
}

/// Draws bars between two heights. Their texts keep clear of events and arrows.
fn track(
    figure: &Intervals,
    bars: &[Bar],
    (top, bottom): (f64, f64),
    event_xs: &[f64],
    layout: &Layout,
) -> Html {
    let mut taken = Taken::default();
    event_xs.iter().for_each(|x| taken.add(x - 1.0, x + 1.0));
    let middle = top.midpoint(bottom);
    for (start, end) in figure.requests.iter().map(|request| layout.arrow(request)) {
        if (end.y - middle).abs() < layout.mark_radius() + layout.font / 2.0 {
            taken.add(end.x - layout.mark_radius(), end.x + layout.mark_radius());
        }
        if start.y < middle && middle <= end.y {
            let x_at = |y: f64| start.lerp(end, ((y - start.y) / (end.y - start.y)).clamp(0.0, 1.0)).x;
            taken.add(x_at(middle - layout.font / 2.0), x_at(middle + layout.font / 2.0));
        }
    }
    // Deadlines lie behind the other bars, so their texts must avoid those.
    let (deadlines, others): (Vec<&Bar>, Vec<&Bar>) =
        bars.iter().partition(|bar| bar.kind == BarKind::Deadline);
    let front: Html = others.iter().map(|own| bar(figure, own, (top, bottom), &mut taken, layout)).collect();
    for other in others {
        let (left, right) = layout.span(other.from, other.to, figure.now);
        taken.add(left, right + if other.to.is_none() { TIP } else { 0.0 });
    }
    let back: Html =
        deadlines.iter().map(|own| bar(figure, own, (top, bottom), &mut taken, layout)).collect();
    html! { <>{ back }{ front }</> }
}

fn bar(figure: &Intervals, bar: &Bar, (top, bottom): (f64, f64), taken: &mut Taken, layout: &Layout) -> Html {
    let (left, right) = layout.span(bar.from, bar.to, figure.now);
    let right = right.max(left + BAR_WIDTH_MIN);
    let middle = top.midpoint(bottom);
    let is_open = bar.to.is_none_or(|to| to > figure.until);
    let tip = if is_open { right + TIP } else { right };
    let corners = [(left, top), (right, top), (tip, middle), (right, bottom), (left, bottom)];
    let d = PathData::polyline(&corners.map(|(x, y)| Point::new(x, y))).0 + "Z";
    let has_cap = !is_open && (bar.ending.is_some() || bar.kind == BarKind::Deadline);
    let mut place = |content: &str, wanted: f64| {
        let bounds = (left, right.midpoint(tip) - if has_cap { 3.0 } else { 0.0 });
        let x = taken.place(layout.text_width(content) + 4.0, wanted, bounds)?;
        Some(text("intervals-label", x, middle, content))
    };
    // The ending is shown only if the short label still fits beside it.
    let spare = right - left - layout.text_width(&bar.short_label) - 20.0;
    let ending = bar.ending.filter(|ending| layout.text_width(ending) <= spare);
    let ending = ending.and_then(|ending| place(ending, right - layout.text_width(ending) / 2.0 - 8.0));
    let mut labels = [&bar.label, &bar.short_label].into_iter().filter(|label| !label.is_empty());
    let wanted = |label: &str| {
        if ending.is_some() { left + layout.text_width(label) / 2.0 + 8.0 } else { left.midpoint(right) }
    };
    let label = labels.find_map(|label| place(label, wanted(label)));
    html! {
        <g class={kind_class(bar.kind)}>
            <path class="intervals-shape" {d} />
            if has_cap {
                { line("intervals-cap", (right - 1.5, top - 2.0), (right - 1.5, bottom + 2.0)) }
            }
            { label }
            { ending }
        </g>
    }
}

fn fate_class(fate: Fate) -> &'static str {
    match fate {
        Fate::Accepted => "intervals-accepted",
        Fate::Rejected => "intervals-rejected",
        Fate::WronglyAccepted => "intervals-harmful",
        Fate::Lost => "intervals-lost",
        _ => "intervals-in-flight",
    }
}

/// Draws a request as an arrow that ends in a mark for its fate.
fn arrow(request: &Request, layout: &Layout) -> Html {
    let (start, end) = layout.arrow(request);
    let sign = match request.fate {
        Fate::Accepted => "M-4 0l3 3l5 -6",
        Fate::Rejected | Fate::Lost => "M-3.5 -3.5l7 7m0 -7l-7 7",
        Fate::WronglyAccepted => "M0 -4.5v5m0 3.5v0.5",
        _ => "",
    };
    let has_arrived = !matches!(request.fate, Fate::InFlight | Fate::Lost);
    let back = end.angle_to(start);
    let tip = end.towards(back, if has_arrived { layout.mark_radius() } else { 0.0 });
    let head = PathData::polyline(&[tip.towards(back - 0.4, 9.0), tip, tip.towards(back + 0.4, 9.0)]).0 + "Z";
    html! {
        <g class={fate_class(request.fate)}>
            { line("intervals-arrow", (start.x, start.y), (tip.x, tip.y)) }
            <circle class="intervals-solid" cx={px(start.x)} cy={px(start.y)} r="3" />
            if request.fate != Fate::Lost {
                <path class="intervals-solid" d={head} />
            }
            <g transform={translate(end)}>
                if has_arrived {
                    <circle class="intervals-solid" r={px(layout.mark_radius())} />
                }
                <path class="intervals-sign" d={sign} />
            </g>
        </g>
    }
}

/// Writes each request's content and fate under the last row, the newest first. A caption is left out if there is no room near its mark.
fn captions(figure: &Intervals, layout: &Layout) -> Html {
    let mut taken = Taken::default();
    let mut requests: Vec<&Request> = figure.requests.iter().collect();
    requests.sort_by_key(|request| std::cmp::Reverse(request.ended));
    let captions = requests.into_iter().filter_map(|request| {
        let (mark, fate) = (layout.axis.x(request.ended), request.fate.words());
        let label = if layout.font > 12.0 { &request.label } else { &request.short_label };
        let width = layout.text_width(label).max(layout.text_width(fate)) + 6.0;
        let reach = width + layout.mark_radius();
        let x = taken.place(width, mark, ((mark - reach).max(0.0), (mark + reach).min(layout.width)))?;
        let y = layout.bottom + 5.0 + layout.font / 2.0;
        Some(html! {
            <g class={fate_class(request.fate)}>
                { text("intervals-content", x, y, label) }
                { text("intervals-fate", x, y + layout.font + 4.0, fate) }
            </g>
        })
    });
    captions.collect()
}
