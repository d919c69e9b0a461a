//! The layout of one frame: the routes and labels of its messages, and its timers.

use super::fill::is_redundant;
use super::label_placement::{SampledPath, head_area, nearest_free};
use super::node::{dot_name, named_dot};
use super::routes::routes;
use super::step_arrow::StepArrow;
use super::symbols::{BUNDLE, MessageLabel};
use super::{Fences, Geometry, Route, Spot, TimerBar};
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::{Color, Shape, Story, Subject};
use playground_engine::protocol::Meta;
use playground_engine::view::{FlightFrame, Frame, MessageLook};
use std::rc::Rc;

/// Maximum number of in-flight messages for which each broadcast gets its own label. Above it, older messages with equal text share a label.
const UNCROWDED_MAX: usize = 6;
/// Maximum number of messages of one kind on one link that are labelled separately.
const LINK_LABELS_MAX: usize = 6;
/// How far the label of a step's cause may move from its node to avoid the paths of messages, in pixels.
const CAUSE_GAP_MAX: f64 = 40.0;

/// The positions of everything in one frame.
pub struct Drawing {
    /// The positions of the nodes.
    pub geometry: Rc<Geometry>,
    /// The shapes of the network cuts.
    pub fences: Rc<Fences>,
    /// The routes of the messages that are in no bundle.
    pub routes: Vec<Route>,
    /// The messages, or groups of messages, that are drawn as dots because there are too many to draw as arrows.
    pub dots: Vec<Dot>,
    /// The countdown bar of each node's next timer.
    pub timers: Vec<TimerBar>,
    pub(super) flights: Vec<Flight>,
    pub(super) step_arrow: Option<StepArrow>,
    /// The label that says what caused the current step, such as a message or a timer.
    pub(super) step_label: Option<Shape>,
    /// The areas that message labels must not cover, in addition to the nodes.
    pub(super) obstacles: Vec<Rect>,
}

impl Drawing {
    /// Lays out a frame. `unfolded[i]` says whether message `i` of the frame is drawn as an arrow rather than a dot.
    /// The message or cause of the last step is drawn only if `tells_step` is set.
    pub fn new(
        meta: &Meta,
        frame: &Frame,
        tells_step: bool,
        geometry: Rc<Geometry>,
        fences: Rc<Fences>,
        unfolded: &[bool],
    ) -> Self {
        let (routes, bundles) = routes(frame, &geometry, &fences, unfolded);
        let (mut flights, mut dots) = (Vec::<Flight>::new(), vec![]);
        let story = Story::of(frame);
        let look_of = |index: usize| frame.flights[index].look;
        let color_of = |index: usize| story.message_color(meta, frame.flights[index].kind, look_of(index));
        for &route in &routes {
            let Ok(index) = frame.flights.binary_search_by_key(&route.id, |flight| flight.id) else {
                continue;
            };
            let flight = &frame.flights[index];
            if !unfolded[index] {
                dots.push(Dot { route, color: color_of(index), count: 1 });
                continue;
            }
            let color = if is_redundant(meta, frame, flight) { Color::Edge } else { color_of(index) };
            let name = meta.message_name(flight.kind);
            let text = qualified(flight.label.as_ref().unwrap_or(&name), flight);
            let alike = frame.flights.iter().filter(|other| is_alike(flight, other)).count();
            // The loop of a node's messages to itself has room for one label.
            let is_piled = alike > if flight.from == flight.to { 1 } else { LINK_LABELS_MAX };
            let text = if is_piled { format!("{text} and {} more", alike - 1) } else { text };
            let label = MessageLabel::new(&text, color, geometry.text_size(), false);
            let is_new = flight.sent_step == frame.step;
            // In a crowded frame, older messages with the same text share a label, even if their senders differ.
            let is_crowded = frame.flights.len() > UNCROWDED_MAX && !is_new;
            let is_sibling = |other: &Flight| {
                if is_piled {
                    return is_alike(flight, &frame.flights[other.index]);
                }
                other.label == label && (is_crowded || frame.flights[other.index].from == flight.from)
            };
            let broadcast = flights.iter().position(is_sibling).unwrap_or(flights.len());
            flights.push(Flight {
                index,
                route,
                path: SampledPath::of(&route.lane),
                label,
                broadcast,
                is_new,
                is_forged: flight.forged,
                is_data: look_of(index).is_some_and(|look| look.is_data),
            });
        }
        dots.extend(bundles.iter().map(|bundle| Dot {
            route: bundle.route(frame.flights[bundle.first].from, &geometry),
            // The messages of a bundle may carry different values.
            color: story.message_color(
                meta,
                bundle.kind,
                look_of(bundle.first).map(|_| MessageLook::default()),
            ),
            count: bundle.count,
        }));
        let mut obstacles: Vec<Rect> = fences.lines.iter().filter_map(|fence| fence.sign).collect();
        obstacles.extend(fences.cut_marks.iter().map(|mark| Rect::around(mark.line.at(mark.at), 16.0, 16.0)));
        obstacles.extend(
            named_dot(frame, &geometry).map(|id| dot_name(&frame.nodes[id.index()], &geometry).bounds()),
        );
        // The step's label avoids the positions that the arrowheads have at the time of the step.
        let step_us = frame.last.as_ref().map_or(frame.now, |step| step.at).us() as f64;
        let heads = flights.iter().map(|flight| head_area(flight.route.at(step_us)));
        let mut taken: Vec<Rect> = heads.chain(obstacles).collect();
        let step_arrow = frame.annotations.step_message.as_ref().filter(|_| tells_step).map(|message| {
            let color = story.message_color(meta, message.kind, message.look);
            StepArrow::new(color, frame, message, &geometry, &fences, &mut taken)
        });
        let cause = frame.annotations.step_cause.as_ref().filter(|_| tells_step);
        let step_label = step_arrow
            .as_ref()
            .map(StepArrow::label)
            .or_else(|| cause_label(frame, cause?, &geometry, &routes, &mut taken));
        let obstacles = taken.split_off(flights.len());
        let timers = TimerBar::all(meta, frame, &geometry);
        Self { geometry, fences, routes, dots, timers, flights, step_arrow, step_label, obstacles }
    }

    pub(super) fn flight_index(&self, subject: Option<Subject>) -> Option<usize> {
        self.flights.iter().position(|flight| subject == Some(Subject::Message(flight.route.id)))
    }
}

/// Returns whether two messages have the same link and kind, and are both lies or both honest.
fn is_alike(a: &FlightFrame, b: &FlightFrame) -> bool {
    (a.from, a.to, a.kind, a.forged) == (b.from, b.to, b.kind, b.forged)
}

/// Draws `cause` as a label near the step's node, or else near the centre, and adds its area to `taken`. `None` if there is no room.
fn cause_label(
    frame: &Frame,
    cause: &str,
    geometry: &Geometry,
    routes: &[Route],
    taken: &mut Vec<Rect>,
) -> Option<Shape> {
    let spot = frame.last.as_ref()?.node.and_then(|node| geometry.spot(node));
    let label = MessageLabel::new(cause, Color::Ink2, geometry.text_size() - 1.0, true);
    let tails = routes.iter().map(|route| head_area(route.lane.from));
    let wanted = label.area(spot.map_or(geometry.center(), |spot| spot.center));
    let avoided: Vec<Rect> = tails.chain(taken.iter().copied()).collect();
    let paths = Vec::from_iter(routes.iter().map(|route| SampledPath::of(&route.lane)));
    let is_free = |area: &Rect| {
        geometry.has_room(area, &avoided)
            && spot.is_none_or(|spot| !is_behind_a_card(area.center(), spot, geometry))
    };
    // On a message's path, the label would seem to name the message.
    let is_clear = |area: &Rect| {
        spot.is_some_and(|spot| spot.outer().gap(area) <= CAUSE_GAP_MAX)
            && is_free(area)
            && !paths.iter().any(|path| path.crosses(area))
    };
    let at =
        nearest_free(wanted, geometry, &is_clear).or_else(|| nearest_free(wanted, geometry, &is_free))?;
    taken.push(label.area(at));
    let leader_line = spot.map(|spot| Shape::line(nearest_edge(spot, at), at).stroke(Color::Ink2, 2.0));
    Some(Shape::group(leader_line.into_iter().chain([label.shape().translate(at)])))
}

/// Returns whether the line from `own` to a label at `at` crosses another card, to which the label would then seem to belong.
fn is_behind_a_card(at: Point, own: &Spot, geometry: &Geometry) -> bool {
    let line = SampledPath::of(&Arrow::straight(nearest_edge(own, at), at));
    let mut cards = geometry.spots.iter().filter(|other| other.center != own.center && !other.size.is_dot());
    cards.any(|other| line.crosses(&other.outer()))
}

/// Returns the point of a node's card that is nearest to `at`.
fn nearest_edge(spot: &Spot, at: Point) -> Point {
    let card = spot.outer();
    Point::new(at.x.clamp(card.x, card.right()), at.y.clamp(card.y, card.y + card.h))
}

/// Returns `label`, prefixed with “lie: ” if the message is forged and suffixed with “ (copy)” if it is a duplicate.
fn qualified(label: &str, flight: &FlightFrame) -> String {
    [if flight.forged { "lie: " } else { "" }, label, if flight.copy_of.is_some() { " (copy)" } else { "" }]
        .concat()
}

/// A message among many, or a bundle of them.
#[derive(Debug, Clone, Copy)]
pub struct Dot {
    /// The path and timing of the dot's movement.
    pub route: Route,
    /// The colour of the messages.
    pub color: Color,
    /// The number of messages.
    pub count: usize,
}

impl Dot {
    /// Returns the dot's shape, centred on the origin. It depends only on the colour and on whether the dot represents several messages.
    pub fn shape(&self) -> Shape {
        const DOT: &str = "M-5 0A5 5 0 1 0 5 0A5 5 0 1 0 -5 0Z";
        Shape::path(if self.count > 1 { BUNDLE } else { DOT }).fill(self.color)
    }
}

/// A message in flight that is drawn as an arrow.
pub(super) struct Flight {
    /// The message's index in the frame.
    pub index: usize,
    pub route: Route,
    pub path: SampledPath,
    pub label: MessageLabel,
    /// The index in `Drawing::flights` of the first message in the same broadcast. All messages of a broadcast share one label.
    pub broadcast: usize,
    /// Whether the current step sent the message.
    pub is_new: bool,
    pub is_forged: bool,
    pub is_data: bool,
}
