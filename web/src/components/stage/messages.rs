//! Draws the messages in flight as capsules, once for each step. [`super::animation`] moves them and draws the folded ones.

use super::fill::{Fill, is_redundant};
use super::labels;
use super::routes::Route;
use super::shapes::{path, rect, text};
use crate::components::highlight::Subject;
use crate::components::symbols::{CAPSULE_HALF_HEIGHT, capsule_half_width, message_class};
use crate::state::{Scene, Selection};
use playground_core::id::{MessageId, NodeId};
use playground_core::view::{FlightFrame, Frame, NodeFrame, Rank};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::PathData;
use yew::prelude::*;

/// The most messages whose paths are drawn. With reduced motion there is no limit.
const PATHS_MAX: usize = 12;

/// The most messages that all show their content.
const ANNOTATED_MAX: usize = 2;
/// The most messages among which a forged one shows how it differs.
const ANNOTATED_FORGERIES_MAX: usize = 7;
/// The line height of the text beside a capsule, in pixels.
pub(super) const ANNOTATION_LINE_HEIGHT: f64 = 15.0;

/// Returns the text beside a message, with a line for each field, because a single line would cover the nodes.
///
/// Among many messages only those of a lying sender have text: the first field in which the forged and the honest one differ.
pub(super) fn annotation_lines<'a>(frame: &'a Frame, flight: &'a FlightFrame) -> Vec<&'a str> {
    // A short summary, such as a list of numbers, is not split.
    let parts = |flight: &'a FlightFrame| {
        flight.summary.splitn(if flight.summary.len() <= 16 { 1 } else { usize::MAX }, ", ")
    };
    if frame.flights.len() <= ANNOTATED_MAX {
        return parts(flight).collect();
    }
    let is_rival = |other: &&FlightFrame| {
        (other.sent_step, other.kind) == (flight.sent_step, flight.kind) && other.forged != flight.forged
    };
    let rival =
        frame.flights.iter().take_while(|_| frame.flights.len() <= ANNOTATED_FORGERIES_MAX).find(is_rival);
    let differs = rival.and_then(|rival| parts(flight).zip(parts(rival)).find(|(own, other)| own != other));
    differs.map_or(vec![], |(own, _)| vec![own])
}

/// Draws the messages that are marked in `unfolded`. The animation fills the `threads` group.
pub(super) fn draw_flights(scene: &Scene, routes: &[Route], unfolded: &[bool]) -> Html {
    let selected = match scene.selection {
        Selection::Message(id) => Some(id),
        _ => None,
    };
    let shown = scene.frame.flights.iter().zip(unfolded).filter(|(_, on)| **on);
    let (mut paths, mut capsules) = (Vec::new(), Vec::new());
    let mut tab_stop = selected;
    let rivals = rivals(scene);
    let has_paths = scene.reduced_motion || routes.len() <= PATHS_MAX;
    for (flight, _) in shown {
        let route = routes.iter().find(|route| route.id == flight.id);
        if let Some(route) = route.filter(|_| has_paths || Some(flight.id) == selected) {
            paths.push(path("", &route.lane.path()));
        }
        let stop = *tab_stop.get_or_insert(flight.id);
        let requester = rivals.iter().find(|rival| rival.id == requester(scene, flight));
        capsules.push(capsule(scene, flight, selected, stop, requester.copied()));
    }
    html! {
        <g class="flights">
            <g class="ways" aria-hidden="true">{ for paths }</g>
            <g class="threads" aria-hidden="true" />
            <g class="capsules">{ for capsules }</g>
        </g>
    }
}

/// Returns the leaders and candidates if a candidate competes with another of them. Messages then show whose they are.
fn rivals(scene: &Scene) -> Vec<&NodeFrame> {
    let is_rival = |node: &&NodeFrame| node.view.rank != Rank::Plain && Fill::of(scene.meta, node).is_none();
    let mut rivals: Vec<_> = scene.frame.nodes.iter().filter(is_rival).collect();
    if rivals.len() < 2 || rivals.iter().all(|node| node.view.rank == Rank::Leads) {
        rivals.clear();
    }
    rivals
}

/// Returns the sender of a request, or the receiver of a reply.
fn requester(scene: &Scene, flight: &FlightFrame) -> NodeId {
    let kind = scene.meta.messages.get(usize::from(flight.kind));
    if kind.is_some_and(|kind| kind.reply) { flight.to } else { flight.from }
}

/// Returns the short code of a message kind, such as `AE`.
pub(super) fn kind_code(scene: &Scene, kind: u8) -> &'static str {
    scene.meta.messages.get(usize::from(kind)).map_or("?", |kind| kind.code)
}

/// Draws a capsule's outline around the origin, with a margin of `grow` pixels.
pub(super) fn capsule_box(class: &'static str, half: f64, grow: f64) -> Html {
    rect(
        class,
        Rect::around(Point::default(), (half + grow) * 2.0, (CAPSULE_HALF_HEIGHT + grow) * 2.0),
        CAPSULE_HALF_HEIGHT + grow,
    )
}

/// Returns the jagged outline of a forged message.
pub(super) fn forged_outline(half: f64) -> String {
    let teeth = (half / 2.5).max(4.0) as u8;
    let mut data = PathData::default();
    for side in [-1.0, 1.0] {
        for tooth in 0..=teeth {
            let x = half * (2.0 * f64::from(tooth) / f64::from(teeth) - 1.0);
            let y = if tooth % 2 == 0 { 8.0 } else { CAPSULE_HALF_HEIGHT + 2.0 };
            data.push(if data.0.is_empty() { 'M' } else { 'L' }, Point::new(-x * side, y * side));
        }
        data.push('L', Point::new((3.0 - half) * side, 0.0));
    }
    data.0 + "Z"
}

fn capsule(
    scene: &Scene,
    flight: &FlightFrame,
    selected: Option<MessageId>,
    tab_stop: MessageId,
    requester: Option<&NodeFrame>,
) -> Html {
    let is_selected = selected == Some(flight.id);
    let code = kind_code(scene, flight.kind);
    let half = capsule_half_width(code);
    let redundant = is_redundant(scene.meta, &scene.frame, flight).then_some("is-redundant");
    let lines = annotation_lines(&scene.frame, flight);
    let line_at =
        |index: usize| Point::new(0.0, CAPSULE_HALF_HEIGHT + ANNOTATION_LINE_HEIGHT * (index + 1) as f64);
    html! {
        <g
            key={flight.id.0}
            class={classes!("flight", message_class(scene.meta, flight.kind), is_selected.then_some("is-selected"), redundant)}
            data-lit={Subject::Message(flight.id).attribute()}
        >
            <path class="beak" d="M-5-5.5L7 0L-5 5.5Z" />
            <g
                role="button"
                tabindex={if flight.id == tab_stop { "0" } else { "-1" }}
                aria-label={labels::describe_flight(scene, flight)}
                aria-pressed={is_selected.to_string()}
            >
                { capsule_box("hit", half, 10.0) }
                { capsule_box("focus-ring", half, 3.5) }
                if flight.forged {
                    { path("body", &forged_outline(half)) }
                } else {
                    { capsule_box("body", half, 0.0) }
                }
            </g>
            { text("", Point::new(0.0, 4.5), None, code) }
            if let Some(rival) = requester {
                { text("rival", line_at(0), None, &rival.name) }
            }
            if !lines.is_empty() {
                <g class={classes!("flight-label", (scene.frame.flights.len() > ANNOTATED_MAX).then_some("is-lie"))}>
                    { for lines.iter().enumerate().map(|(index, line)| text("", line_at(index), None, line)) }
                </g>
            }
        </g>
    }
}

/// Returns the distance from a capsule's centre to its edge, in a direction given in radians.
pub(super) fn edge_distance(half: f64, angle: f64) -> f64 {
    let straight = half - CAPSULE_HALF_HEIGHT;
    let (y, x) = f64::sin_cos(angle);
    let (along, up) = (x.abs(), y.abs());
    if up > 0.0 && CAPSULE_HALF_HEIGHT / up * along <= straight {
        return CAPSULE_HALF_HEIGHT / up;
    }
    straight * along
        + (CAPSULE_HALF_HEIGHT * CAPSULE_HALF_HEIGHT - straight * straight * up * up).max(0.0).sqrt()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_arrow_sits_on_the_edge_of_its_capsule() {
        assert_eq!(edge_distance(12.0, 0.3), 12.0);
        assert_eq!(edge_distance(25.0, 0.0), 25.0);
        assert_eq!(edge_distance(25.0, std::f64::consts::FRAC_PI_2).round(), 12.0);
    }

    #[test]
    fn a_capsule_is_at_least_24_pixels_wide_and_grows_with_its_code() {
        assert_eq!(capsule_half_width("V"), 12.0);
        assert!(
            capsule_half_width("AE") < capsule_half_width("AER")
                && capsule_half_width("AER") < capsule_half_width("PREP")
        );
    }
}
