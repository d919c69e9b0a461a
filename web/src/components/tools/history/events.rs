//! All events of the run as a space-time diagram: any stretch of it, and what could have caused an event that somebody presses.

use super::Recounting;
use super::gestures::Diagram;
use crate::desk::{Ask, Desk, grouped};
use crate::dom;
use crate::late::desk_wire::{HISTORY, Wish, place_of};
use crate::late::look::{About, Drawn, Look};
use crate::tag::{Tag, button, div, number_field, tag};
use playground_core::time::Time;
use yew::prelude::*;

/// Of a picture that has no room yet.
const WIDTH: u32 = 960;
/// Left and right of it.
const PADDING: u32 = 32;

/// Room for the diagram, in pixels.
pub(super) fn width() -> u32 {
    let place = dom::by_id(place_of(HISTORY)).map_or(0, |place| place.client_width());
    u32::try_from(place)
        .ok()
        .and_then(|width| width.checked_sub(PADDING))
        .filter(|width| *width > 0)
        .unwrap_or(WIDTH)
}

/// The diagram, and what can be done with it.
pub(super) fn draw(desk: &Desk) -> Vec<Html> {
    let Some(drawn) = &desk.history.drawn else { return vec![] };
    let (look, ask) = (desk.look(drawn), desk.ask.clone());
    let diagram = html! { <Diagram key={12} drawn={drawn.clone()} {look} {ask} /> };
    vec![hands(drawn, &desk.ask), told(drawn), diagram, key(drawn)]
}

/// The meaning of the tints, while an event is lit.
fn key(drawn: &Drawn) -> Html {
    let tints = [
        ("diagram-event is-lit", "this event"),
        ("diagram-event is-before", "its past"),
        ("diagram-event is-after", "its future"),
        ("diagram-event is-apart", "concurrent with it"),
    ];
    let entry = |(class, word): (&'static str, &'static str)| {
        let sample =
            number(div("svg", "diagram-sample"), [("width", 14), ("height", 14)]).set("aria-hidden", "true");
        tag("li").put(sample.put(div("path", class).set("d", "M7 7h0"))).text(word)
    };
    div("ul", "chart-key diagram-key")
        .key(13)
        .all(tints.into_iter().filter(|_| drawn.about.is_some()).map(entry))
        .done()
}

fn look(to: &Callback<Ask>, look: Look) -> Callback<MouseEvent> {
    Ask::press(to, Ask::History(Recounting::Look(look)))
}

/// Closer, further away, earlier, later; and the event that is lit.
fn hands(drawn: &Drawn, ask: &Callback<Ask>) -> Html {
    let now = drawn.look;
    let press = |word: &'static str, title: &'static str, wanted: Look, is_possible: bool| {
        button("press", look(ask, wanted))
            .set("title", title)
            .set("aria-label", title)
            .set_if(!is_possible, "disabled", "")
            .text(word)
    };
    // The lit event stays in the middle.
    let middle = drawn.about.as_ref().map_or(now.from_us + now.span_us / 2, |about| about.at_us);
    let around = |span_us: u64| Look { from_us: middle.saturating_sub(span_us / 2), span_us, ..now };
    let (end, half) = (now.from_us + now.span_us, now.span_us / 2);
    let on_step =
        ask.reform(move |about: u64| Ask::History(Recounting::Look(Look { about, other: now.about, ..now })));
    let step = number_field("event-step".into(), now.about, (0, u64::MAX), on_step).done();
    let go = (now.about > 0).then(|| button("press", Ask::wish(ask, Wish::Seek(now.about))).text("Go there"));
    div("div", "press-row")
        .key(10)
        .put(press("+", "Closer", around((now.span_us / 4).max(1)), now.span_us > 1_000))
        .put(press("−", "Further away", around(now.span_us.saturating_mul(4)), now.span_us < drawn.end_us))
        .put(press(
            "◂",
            "Earlier",
            Look { from_us: now.from_us.saturating_sub(half), ..now },
            now.from_us > 0,
        ))
        .put(press("▸", "Later", Look { from_us: now.from_us + half, ..now }, end < drawn.end_us))
        .put(div("label", "event-step").text("Step ").put(step))
        .put_if(go)
        .done()
}

/// The caption: the lit event, and how many of its causes and effects are out of sight.
fn told(drawn: &Drawn) -> Html {
    let text = match &drawn.about {
        None if drawn.is_dense => "Press an event to light what could have caused it, and what it could have caused. Drag to move, turn the wheel to come closer: messages are drawn where there are fewer.".into(),
        None => "Press an event to light what could have caused it, and what it could have caused. Drag to move, turn the wheel to come closer.".into(),
        Some(About { text, compared, earlier, later, .. }) => {
            let out = |count: usize, what: &str| match count {
                0 => String::new(),
                count => format!(" {} {what}.", grouped(count as u64)),
            };
            let [earlier, later] =
                [out(*earlier, "of its causes lie further left"), out(*later, "of its effects lie further right")];
            let compared = if compared.is_empty() { "Press another event to compare the two." } else { compared };
            [text.as_str(), " ", compared, &earlier, &later].concat()
        }
    };
    div("p", "because").key(11).set("role", "status").text(text).done()
}

fn number(tag: Tag, places: [(&'static str, u32); 2]) -> Tag {
    places.into_iter().fold(tag, |tag, (name, value)| tag.number(name, value.into()))
}

/// The picture of a stretch.
pub(super) fn figure(drawn: &Drawn) -> Html {
    let (now, width, height) = (drawn.look, drawn.look.width, drawn.height);
    let rows = drawn.rows.iter().map(|(name, y)| {
        let line = div("path", "row-line").set("d", format!("M48 {y}H{width}"));
        tag("g").put(line).put(number(tag("text"), [("x", 0), ("y", y + 4)]).text(name.clone()))
    });
    let ticks = drawn.ticks.iter().map(|(time, x)| {
        let line = div("path", "row-line").set("d", format!("M{x} 0V{}", height.saturating_sub(16)));
        tag("g").put(line).put(number(tag("text"), [("x", x + 3), ("y", height - 3)]).text(time.clone()))
    });
    let paths =
        drawn.paths.iter().map(|(class, way)| tag("path").set("class", class.clone()).set("d", way.clone()));
    let sign = |is: bool, x: u32, way: &'static str| {
        is.then(|| div("path", "diagram-sign").set("d", format!("M{x} 2{way}")))
    };
    let is_more = (now.from_us > 0, now.from_us + now.span_us < drawn.end_us);
    let (earlier, later) = drawn.about.as_ref().map_or(is_more, |about| (about.earlier > 0, about.later > 0));
    let label = format!("All events from {} to {}", Time(now.from_us), Time(now.from_us + now.span_us));
    let all = number(div("svg", "diagram"), [("width", width), ("height", height)])
        .set("role", "img")
        .set("aria-label", label)
        .all(rows)
        .all(ticks)
        .all(paths)
        .put_if(sign(earlier, 52, "l-8 6l8 6z"))
        .put_if(sign(later, width.saturating_sub(10), "l8 6l-8 6z"));
    all.done()
}
