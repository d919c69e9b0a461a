//! A thumbnail: a short clip of a real run, animated by the browser (SMIL) while its card is hovered or focused.
//!
//! Times in a clip are percentages of its duration.

use crate::ui::{ByAddress, dom};
use gloo_events::EventListener;
use playground_core::registry;
use playground_scene::Color;
use playground_scene::geometry::Point;
use playground_scene::path::px;
use std::f64::consts::{FRAC_PI_2, TAU};
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgsvgElement};
use yew::prelude::*;

/// The size of a thumbnail, in SVG units.
const WIDTH: f64 = 128.0;
const HEIGHT: f64 = 80.0;
/// The duration of a clip, in seconds.
const DURATION_S: f64 = 6.0;

/// The media query for a touch screen. Nothing can be hovered there, so all thumbnails play.
const TOUCH_SCREEN: &str = "(pointer: coarse)";

/// Properties of [`Thumbnail`].
#[derive(Properties, PartialEq)]
pub(super) struct ThumbnailProps {
    /// The nodes, leaders and messages to show.
    pub clip: ByAddress<registry::Thumbnail>,
}

/// An animated picture of a run. It starts at its busiest moment.
#[component]
pub(super) fn Thumbnail(&ThumbnailProps { clip }: &ThumbnailProps) -> Html {
    let svg = use_node_ref();
    let start_s = f64::from(busiest_percent(&clip)) * DURATION_S / 100.0;
    use_effect_with((svg.clone(), start_s), |(svg, start_s)| {
        if let Some(svg) = svg.cast::<SvgsvgElement>() {
            svg.set_current_time(*start_s as f32);
            update_playback(&svg, false);
        }
    });
    let positions = node_positions(clip.members);
    let server_radius = if positions.len() > 10 { "3.5" } else { "7" };
    html! {
        <svg ref={svg} class="thumbnail" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} data-at={start_s.to_string()} aria-hidden="true">
            for (kind, center) in clip.members.chars().zip(&positions) {
                if kind == 's' {
                    <circle class="node" cx={px(center.x)} cy={px(center.y)} r={server_radius} />
                } else {
                    <rect class="node" x={px(center.x - 5.0)} y={px(center.y - 5.0)} width="10" height="10" rx="2" />
                }
            }
            { for clip.leads.iter().map(|&[node, since]| leader_ring(positions[usize::from(node)], since)) }
            { for clip.flights.iter().map(|flight| message_dot(*flight, &positions)) }
        </svg>
    }
}

/// Plays the thumbnail of the card that was last hovered or focused in the element with this id, and pauses the others.
#[hook]
pub(super) fn use_thumbnail_playback(container_id: &'static str) {
    use_effect_with(container_id, |id| {
        let listeners = dom::by_id(id).map(|container| {
            ["pointerover", "pointerleave", "focusin"].map(|event_type| {
                let thumbnails_root = container.clone();
                EventListener::new(&container, event_type, move |event| play_target(&thumbnails_root, event))
            })
        });
        move || drop(listeners)
    });
}

/// Plays the thumbnail of the card around an event's target, and pauses the others in `container`.
fn play_target(container: &Element, event: &Event) {
    let card = event.target_dyn_into::<Element>().and_then(|target| target.closest(".card").ok()?);
    let Ok(thumbnails) = container.query_selector_all(".thumbnail") else { return };
    for thumbnail in (0..thumbnails.length()).filter_map(|index| thumbnails.get(index)) {
        let is_active = card.as_ref().is_some_and(|card| card.contains(Some(&thumbnail)));
        update_playback(thumbnail.unchecked_ref(), is_active);
    }
}

fn update_playback(thumbnail: &SvgsvgElement, is_active: bool) {
    if (is_active || dom::matches_media(TOUCH_SCREEN)) && !dom::matches_media(dom::REDUCED_MOTION) {
        thumbnail.unpause_animations();
    } else {
        thumbnail.pause_animations();
    }
}

/// Returns the earliest time at which the messages are furthest from their senders and receivers.
fn busiest_percent(clip: &registry::Thumbnail) -> u8 {
    let total_distance = |now: u8| -> u32 {
        let distance = |&[.., start, end]: &[u8; 6]| now.saturating_sub(start).min(end.saturating_sub(now));
        clip.flights.iter().map(distance).map(u32::from).sum()
    };
    (1..100).max_by_key(|&now| (total_distance(now), 100 - now)).unwrap_or(0)
}

fn leader_ring(center: Point, since: u8) -> Html {
    html! { <circle class="leads" cx={px(center.x)} cy={px(center.y)} r="10">{ visible_between(since, 100) }</circle> }
}

fn message_dot([from, to, tone, is_lost, start, end]: [u8; 6], positions: &[Point]) -> Html {
    let color = Color::TONES[usize::from(tone) % Color::TONES.len()];
    let (from, to) = (positions[usize::from(from)], positions[usize::from(to)]);
    // A lost message gets halfway.
    let to = if is_lost == 1 { from.lerp(to, 0.5) } else { to };
    html! {
        <circle class="flies" fill={color.css()} r="3.5">
            <animateMotion
                path={format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y)}
                dur={format!("{DURATION_S}s")}
                repeatCount="indefinite"
                calcMode="linear"
                keyPoints="0;0;1;1"
                keyTimes={format!("0;{};{};1", key_time(start), key_time(end))}
            />
            { visible_between(start, end) }
        </circle>
    }
}

/// Returns the animation that shows its parent element from `start` to `end`.
fn visible_between(start: u8, end: u8) -> Html {
    let (values, key_times) = if end < 100 {
        ("0;1;0", format!("0;{};{}", key_time(start), key_time(end)))
    } else {
        ("0;1", format!("0;{}", key_time(start)))
    };
    html! {
        <animate
            attributeName="opacity"
            calcMode="discrete"
            {values}
            dur={format!("{DURATION_S}s")}
            repeatCount="indefinite"
            keyTimes={key_times}
        />
    }
}

/// Formats a percentage as a fraction strictly between 0 and 1, which are the first and last of the `keyTimes`.
fn key_time(percent: u8) -> String {
    format!("0.{:02}", percent.clamp(1, 99))
}

/// Returns the centre of each member (`s` for a server, `c` for a client) in a picture of 128 by 80.
///
/// Servers form a ring. Clients form a column on its left, and from four clients on a second column on its right.
pub(crate) fn node_positions(members: &str) -> Vec<Point> {
    let clients = members.matches('c').count();
    let servers = members.len() - clients;
    let center = Point::new(if (1..4).contains(&clients) { 74.0 } else { 64.0 }, HEIGHT / 2.0);
    let server_position = |index: usize| {
        if servers == 1 {
            return center;
        }
        let angle = TAU * index as f64 / servers as f64 - if servers == 2 { 0.0 } else { FRAC_PI_2 };
        Point::new(center.x + 34.0 * angle.cos(), center.y + 27.0 * angle.sin())
    };
    let client_position = |index: usize| {
        let (x, row, rows) = match clients {
            0..4 => (14.0, index, clients),
            _ if index.is_multiple_of(2) => (14.0, index / 2, clients.div_ceil(2)),
            _ => (WIDTH - 14.0, index / 2, clients / 2),
        };
        Point::new(x, HEIGHT * (row as f64 + 0.5) / rows as f64)
    };
    let position = |(offset, kind): (usize, char)| {
        let index = members[..offset].matches(kind).count();
        if kind == 's' { server_position(index) } else { client_position(index) }
    };
    members.char_indices().map(position).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::cards;

    #[test]
    fn nodes_are_inside_the_thumbnail_and_do_not_overlap() {
        for card in cards() {
            let (slug, positions) = (card.title.slug, node_positions(card.thumbnail().members));
            for (index, position) in positions.iter().enumerate() {
                assert!((10.0..=118.0).contains(&position.x) && (5.0..=75.0).contains(&position.y), "{slug}");
                let is_apart = |other: &Point| other.distance(*position) > 9.0;
                assert!(positions[..index].iter().all(is_apart), "{slug}: two nodes overlap");
            }
        }
    }
}
