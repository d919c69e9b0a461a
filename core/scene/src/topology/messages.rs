//! Draws the messages in flight as arrows that grow from the sender towards the receiver.

use super::drawing::Flight;
use super::label_placement::HEAD;
use super::markup::{button, decoration, subject_group};
use super::message_look::{DATA_HEAD, DATA_WIDTH};
use super::symbols::arrowhead;
use super::{ORIGIN, Pose, View, labels};
use crate::{Color, Shape, Subject};

/// Maximum number of message arrows for which all dotted paths are drawn. Above it, only newly sent or selected messages show their path.
const LANES_MAX: usize = 12;

/// Draws the paths of the messages in flight as dotted lines from sender to receiver.
pub(super) fn draw_lanes(view: &View<'_>) -> Shape {
    let flights = &view.drawing.flights;
    let shown = flights.iter().filter(|flight| {
        flights.len() <= LANES_MAX || flight.is_new || view.is_selected(Subject::Message(flight.route.id))
    });
    let lane = |flight: &Flight| {
        Shape::path(flight.route.lane.shaft())
            .stroke(flight.label.color, 1.5)
            .dashes(&[2.0, 5.0])
            .opacity(if flight.is_new { 0.9 } else { 0.4 })
            .key(flight.route.id.0)
    };
    decoration("message-lanes", shown.map(lane))
}

/// Draws the lines of the message arrows, without their heads. If `poses` is empty, the SVG paths are left empty for the page to animate.
pub(super) fn draw_shafts(view: &View<'_>, poses: &[Pose]) -> Shape {
    let shafts = view.drawing.flights.iter().enumerate().map(|(index, flight)| {
        let width = if flight.is_data {
            DATA_WIDTH
        } else if flight.is_new {
            3.0
        } else {
            2.0
        };
        Shape::path(poses.get(index).map_or("", |pose| &pose.shaft))
            .stroke(flight.label.color, width)
            .opacity(opacity(view, flight))
            .key(flight.route.id.0)
    });
    decoration("shafts", shafts)
}

/// Draws the messages' arrowheads and labels. The Tab key stops at the selected message, or else at the first message.
pub(super) fn draw_flights(view: &View<'_>, poses: &[Pose]) -> Shape {
    let tab_stop = view.drawing.flight_index(view.interaction.selected).unwrap_or(0);
    let draw = |(index, flight)| draw_flight(view, flight, poses.get(index), index == tab_stop);
    Shape::group(view.drawing.flights.iter().enumerate().map(draw)).class("flights")
}

/// Draws one message as a group. The page's animation relies on the order of the children: the arrowhead is first, the line
/// to the label is second, and the label is last.
fn draw_flight(view: &View<'_>, flight: &Flight, pose: Option<&Pose>, is_tab_stop: bool) -> Shape {
    let subject = Subject::Message(flight.route.id);
    let (is_selected, ring) = (view.is_selected(subject), Shape::circle(ORIGIN, 12.0).class("focus-ring"));
    // An arrowhead may touch a node, but must not capture clicks on the node's centre.
    let reach =
        (view.drawing.geometry.spots[view.frame.flights[flight.index].to.index()].size.h / 2.0).min(13.0);
    let target = Shape::group([
        Shape::circle(ORIGIN, reach).class("hit"),
        if is_selected { ring.stroke(Color::Accent, 2.5) } else { ring },
    ]);
    let mut parts = vec![
        arrowhead(if flight.is_data { DATA_HEAD } else { HEAD }, flight.label.color)
            .opacity(opacity(view, flight).sqrt())
            .rotate(pose.map_or(0.0, |pose| pose.angle)),
        Shape::path(pose.map_or_else(String::new, Pose::leader_line))
            .stroke(flight.label.color, 1.0)
            .attribute("pointer-events", "none"),
        button(target, labels::describe_flight(view, flight.index), is_tab_stop, is_selected),
    ];
    parts.extend(
        pose.map_or(Some(ORIGIN), |pose| pose.label)
            .map(|at| flight.label.shape().translate(at).attribute("aria-hidden", "true")),
    );
    subject_group(subject, parts)
        .key(flight.route.id.0)
        .class(if is_selected { "flight is-selected" } else { "flight" })
        .translate(pose.map_or(ORIGIN, |pose| pose.at))
}

/// Returns the opacity of a message's arrow. Messages sent in earlier steps are fainter, especially when many are in flight.
fn opacity(view: &View<'_>, flight: &Flight) -> f64 {
    match view.drawing.flights.len() {
        _ if flight.is_new => 1.0,
        0..=LANES_MAX => 0.55,
        _ => 0.25,
    }
}
