//! The shelf: every system by what goes wrong without it, each with a moment of a real run that moves while it is looked at.

use super::{Ask, Desk, drafts, wish};
use crate::dom;
use crate::late::desk_wire::{SHELF, Wish, place_of};
use crate::stage::shape::Point;
use crate::stage::svg::svg;
use crate::tag::{Tag, button, div, tag, words};
use crate::tale::{NAME, played};
use gloo_events::EventListener;
use playground_core::registry::{Card, Glimpse, cards, form};
use std::f64::consts::{FRAC_PI_2, TAU};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, SvgsvgElement};
use yew::prelude::*;

/// Id of the search field, and the name of its draft.
const SEARCH_FIELD: &str = "shelf-search";
/// Width and height of a picture, and how long its moment lasts.
const SIZE: (f64, f64) = (128.0, 80.0);
const SECONDS: f64 = 6.0;
/// Where it moves without being pointed at: nobody can point there.
const TOUCH: &str = "(pointer: coarse)";
/// Where a browser keeps nothing for the page.
const FORGETS: &str = "This browser lets the page remember nothing: what you have played is not marked, and each visit begins as \
    the first did. Links keep working.";
const STILL: &str = "(prefers-reduced-motion: reduce)";

/// A request to the shelf.
#[derive(Debug, Clone, PartialEq)]
pub enum Browsing {
    /// The search text was edited.
    Find,
    /// Open a system: its slug.
    Open(&'static str),
}

/// The shelf.
#[derive(Default)]
pub(super) struct Shelf {
    ears: Vec<EventListener>,
}

impl Desk {
    /// Does what is asked of the shelf.
    pub(super) fn browse(&mut self, asked: Browsing) {
        match asked {
            // The draft holds the text; redrawing filters the cards.
            Browsing::Find => {}
            Browsing::Open(slug) => {
                let has_tale = cards().iter().any(|card| card.title.slug == slug && card.has_tale);
                let address = if has_tale { ["#", slug, "/", NAME].concat() } else { ["#", slug].concat() };
                drafts::set(SEARCH_FIELD, "");
                wish(Wish::Close(SHELF));
                wish(Wish::Open(address));
            }
        }
    }

    /// Has the pictures rest until somebody looks at one; drops the listeners once the dialog is closed.
    pub(super) fn keep_shelf(&mut self) {
        let place = dom::by_id(place_of(SHELF)).filter(|_| self.shows(SHELF));
        match place {
            None => self.shelf = Shelf::default(),
            Some(place) if self.shelf.ears.is_empty() => {
                let ear = |name: &'static str| {
                    let shelf = place.clone();
                    EventListener::new(&place, name, move |event| rouse(&shelf, event))
                };
                self.shelf.ears = ["pointerover", "pointerleave", "focusin"].map(ear).into();
            }
            Some(_) => {}
        }
    }
}

/// Lets the picture move that an event is about, and all others rest.
fn rouse(shelf: &Element, event: &Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let card = target.and_then(|target| target.closest(".card").ok()?);
    let Ok(pictures) = shelf.query_selector_all(".glimpse") else { return };
    let (may_move, is_touched) = (!dom::media(STILL), dom::media(TOUCH));
    for picture in (0..pictures.length()).filter_map(|at| pictures.get(at)) {
        let is_seen = is_touched || card.as_ref().is_some_and(|card| card.contains(Some(&picture)));
        let picture: SvgsvgElement = picture.unchecked_into();
        if is_seen && may_move { picture.unpause_animations() } else { picture.pause_animations() }
    }
}

/// Has pictures that have just been drawn stand where most is to be seen.
pub(super) fn pose() {
    let Ok(pictures) = dom::document().query_selector_all(".glimpse:not([data-posed])") else { return };
    let rests = dom::media(STILL) || !dom::media(TOUCH);
    for picture in (0..pictures.length()).filter_map(|at| pictures.get(at)) {
        let picture: SvgsvgElement = picture.unchecked_into();
        let at = picture.get_attribute("data-at").and_then(|at| at.parse::<f32>().ok());
        picture.set_current_time(at.unwrap_or(0.0));
        if rests {
            picture.pause_animations();
        }
        let _ = picture.set_attribute("data-posed", "");
    }
}

/// The inside of the shelf.
pub(super) fn draw(desk: &Desk) -> Vec<Html> {
    let sought = drafts::get(SEARCH_FIELD);
    let on_input = desk.ask.reform(|_: InputEvent| Ask::Browse(Browsing::Find));
    let field = tag("input")
        .set("type", "search")
        .set("id", SEARCH_FIELD)
        .set(drafts::ATTRIBUTE, SEARCH_FIELD)
        .set("placeholder", "Find: leader, lost, copy, clock")
        .set("aria-label", "Find a system")
        .on_input(on_input);
    let found: Vec<Html> = cards()
        .iter()
        .filter(|card| is_about(card, &sought))
        .map(|card| draw_card(card, &desk.ask))
        .collect();
    let none = found
        .is_empty()
        .then(|| words("p", "No system is about that. Try a word such as “leader” or “lost”."));
    let forgets = (!dom::remembers()).then(|| words("p", FORGETS));
    vec![
        div("div", "shelf-find").key(0).put(field).done(),
        div("div", "fine").key(1).set("role", "status").put_if(none).put_if(forgets).done(),
        div("ul", "cards").key(2).all(found).done(),
    ]
}

/// Whether each word sought is among those that tell of a system.
fn is_about(card: &Card, sought: &str) -> bool {
    let twins = form(card.title.slug).map_or(&[][..], |form| form.twins);
    let told = [
        card.title.slug,
        card.title.title,
        card.title.question,
        card.title.group,
        card.without,
        card.summary,
    ];
    let told = told.into_iter().chain(twins.iter().map(|twin| twin.title));
    let told = told.collect::<Vec<_>>().join(" ").to_lowercase();
    sought.to_lowercase().split_whitespace().all(|word| told.contains(word))
}

fn draw_card(card: &'static Card, ask: &Callback<Ask>) -> Html {
    let title = &card.title;
    let on_press = Ask::press(ask, Ask::Browse(Browsing::Open(title.slug)));
    let played = dom::remembered(&played(title.slug)).map(|_| words("small", "✓ played"));
    let name = tag("small").text(title.title);
    let item: Tag = button("card", on_press)
        .put(draw_glimpse(card.glimpse))
        .put(words("b", title.question))
        .put(words("span", without(card)))
        .put(div("span", "card-foot").put(name).put_if(played));
    tag("li").put(item).done()
}

/// `Without it: two servers take orders at once`. The example for authors helps nobody out.
fn without(card: &Card) -> String {
    let mut text = card.without.to_owned();
    if card.has_tale
        && let Some(first) = text.get_mut(..1)
    {
        first.make_ascii_lowercase();
        text.insert_str(0, "Without it: ");
    }
    text
}

/// A moment of a run. It is drawn by the browser's own clock, which rests until somebody looks.
fn draw_glimpse(glimpse: &Glimpse) -> Html {
    let places = places(glimpse.members);
    let mut parts: Vec<Html> = vec![];
    let radius = if glimpse.members.len() > 10 { 3.5 } else { 7.0 };
    for (kind, place) in glimpse.members.chars().zip(&places) {
        parts.push(if kind == 's' {
            svg!("circle", "class" = "node", "cx" = place.x, "cy" = place.y, "r" = radius)
        } else {
            svg!(
                "rect",
                "class" = "node",
                "x" = place.x - 5.0,
                "y" = place.y - 5.0,
                "width" = 10.0,
                "height" = 10.0,
                "rx" = 2.0
            )
        });
    }
    for [node, since] in glimpse.leads {
        let place = places[usize::from(*node)];
        let shows = appears(*since, 100);
        parts
            .push(svg!("circle", "class" = "leads", "cx" = place.x, "cy" = place.y, "r" = 10.0; vec![shows]));
    }
    for flight in glimpse.flights {
        parts.push(draw_flight(flight, &places));
    }
    // Where messages are furthest from where they leave and land.
    let apart = |at: u8| {
        let flights = glimpse.flights.iter();
        flights
            .map(|[.., leaves, ends]| at.saturating_sub(*leaves).min(ends.saturating_sub(at)))
            .map(u32::from)
            .sum::<u32>()
    };
    let busiest = (1..100).max_by_key(|at| (apart(*at), 100 - at)).unwrap_or(0);
    let at = (f64::from(busiest) * SECONDS / 100.0).to_string();
    let view = format!("0 0 {} {}", SIZE.0, SIZE.1);
    svg!("svg", "class" = "glimpse", "viewBox" = &view, "data-at" = &at, "aria-hidden" = "true"; parts)
}

fn draw_flight(flight: &[u8; 6], places: &[Point]) -> Html {
    const TONES: [&str; 5] = ["flies tone-a", "flies tone-b", "flies tone-c", "flies tone-d", "flies tone-e"];
    let [from, to, tone, is_lost, leaves, ends] = *flight;
    let (from, to) = (places[usize::from(from)], places[usize::from(to)]);
    // A lost message gets half of the way.
    let to = if is_lost == 1 { from.mix(to, 0.5) } else { to };
    let way = format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y);
    let times = format!("0;{};{};1", part(leaves), part(ends));
    let duration = format!("{SECONDS}s");
    let moves = svg!(
        "animateMotion",
        "path" = &way,
        "dur" = &duration,
        "repeatCount" = "indefinite",
        "calcMode" = "linear",
        "keyPoints" = "0;0;1;1",
        "keyTimes" = &times
    );
    svg!("circle", "class" = TONES[usize::from(tone) % 5], "r" = 3.5; vec![moves, appears(leaves, ends)])
}

/// Shows a thing from one hundredth of the whole to another.
fn appears(from: u8, to: u8) -> Html {
    let (values, times) = if to < 100 {
        ("0;1;0", format!("0;{};{}", part(from), part(to)))
    } else {
        ("0;1", format!("0;{}", part(from)))
    };
    let duration = format!("{SECONDS}s");
    svg!(
        "animate",
        "attributeName" = "opacity",
        "calcMode" = "discrete",
        "values" = values,
        "dur" = &duration,
        "repeatCount" = "indefinite",
        "keyTimes" = &times
    )
}

/// Hundredths as a part. The first is for what was before.
fn part(hundredths: u8) -> String {
    format!("0.{:02}", hundredths.clamp(1, 99))
}

/// Servers around a ring, clients to its left, and to its right if there are many.
fn places(members: &str) -> Vec<Point> {
    let clients = members.matches('c').count();
    let servers = members.len() - clients;
    let middle = Point::new(if (1..4).contains(&clients) { 74.0 } else { 64.0 }, 40.0);
    let ring = |at: usize| {
        if servers == 1 {
            return middle;
        }
        let turn = TAU * at as f64 / servers as f64 - if servers == 2 { 0.0 } else { FRAC_PI_2 };
        Point::new(middle.x + 34.0 * turn.cos(), middle.y + 27.0 * turn.sin())
    };
    let column = |at: usize| {
        let (x, row, rows) = match clients {
            0..4 => (14.0, at, clients),
            _ if at.is_multiple_of(2) => (14.0, at / 2, clients.div_ceil(2)),
            _ => (114.0, at / 2, clients / 2),
        };
        Point::new(x, 80.0 * (row as f64 + 0.5) / rows as f64)
    };
    let nth = |at: usize, kind: char| members[..at].matches(kind).count();
    let place = |(at, kind)| if kind == 's' { ring(nth(at, kind)) } else { column(nth(at, kind)) };
    members.char_indices().map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_system_is_found_by_what_one_knows_of_it() {
        let found = |sought: &str| {
            cards()
                .iter()
                .filter(|card| is_about(card, sought))
                .map(|card| card.title.slug)
                .collect::<Vec<_>>()
        };
        assert_eq!(found("").len(), cards().len());
        assert!(found("Raft").contains(&"raft"));
        assert!(found("who leads").contains(&"raft"));
        assert!(found("lies").contains(&"pbft"), "{:?}", found("lies"));
        assert_eq!(found("no such thing"), [""; 0]);
    }

    #[test]
    fn everybody_has_a_place_in_the_picture() {
        for card in cards() {
            let places = places(card.glimpse.members);
            for (at, place) in places.iter().enumerate() {
                assert!(
                    place.x >= 10.0 && place.x <= 118.0 && place.y >= 5.0 && place.y <= 75.0,
                    "{}",
                    card.title.slug
                );
                let is_apart = |other: &Point| other.distance(*place) > 9.0;
                assert!(places[..at].iter().all(is_apart), "{}: two stand in one place", card.title.slug);
            }
        }
    }
}
