//! Computes where each message is, as a function of simulated time.

use super::bundles::{Bundle, UNBUNDLED_MAX, bundles};
use super::label_placement::HEAD;
use super::layout::fences::Fences;
use super::layout::geometry::Geometry;
use crate::Subject;
use crate::arrows::Arrow;
use crate::geometry::Point;
use playground_engine::id::{MessageId, NodeId};
use playground_engine::view::{FlightFate, FlightFrame, Frame};

/// The path and the timing of one message.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Route {
    /// The message.
    pub id: MessageId,
    /// The message's path from the sender to the receiver.
    pub lane: Arrow,
    sent_us: f64,
    /// When the message arrives or is lost, in microseconds.
    end_us: f64,
    /// The fraction of the path that it would cover by then; less than 1 if it is lost on the way.
    covers: f64,
    /// How far the message moves before it is held or blocked by a cut link, as a fraction of its path.
    pub stop: f64,
    /// The fraction of the path that the message can travel before a network cut blocks it.
    pub(super) open: f64,
}

impl Route {
    /// Creates a route that covers a whole lane between two times, for a mark that is no message.
    pub(super) fn plain(lane: Arrow, sent_us: f64, end_us: f64) -> Self {
        Self { id: MessageId(0), lane, sent_us, end_us, covers: 1.0, stop: 1.0, open: 1.0 }
    }

    /// Returns the fraction of the path that the message has covered at a time.
    pub(super) fn part(&self, now_us: f64) -> f64 {
        let total = self.end_us - self.sent_us;
        let part = if total <= 0.0 { 1.0 } else { ((now_us - self.sent_us) / total).clamp(0.0, 1.0) };
        let length = self.lane.length().max(HEAD);
        let end = self.covers.min(1.0 - HEAD / 2.0 / length);
        let start = (START_LENGTH / length).min(end / 2.0);
        (start + part * (end - start)).min(self.stop)
    }

    /// Returns the message's position at a time.
    pub fn at(&self, now_us: f64) -> Point {
        self.lane.at(self.part(now_us))
    }
}

/// Returns the routes of the messages that are drawn one by one, in order of id, and the bundles of the others. Messages that are
/// marked in `unfolded` are never bundled.
pub(super) fn routes(
    frame: &Frame,
    geometry: &Geometry,
    fences: &Fences,
    unfolded: &[bool],
) -> (Vec<Route>, Vec<Bundle>) {
    let mut queues = Vec::new();
    if frame.flights.len() > UNBUNDLED_MAX {
        let mut bundles = bundles(&frame.flights, unfolded, (geometry, fences));
        let mut alone = unfolded.to_vec();
        bundles.iter().filter(|bundle| bundle.count == 1).for_each(|bundle| alone[bundle.first] = true);
        bundles.retain(|bundle| bundle.count > 1);
        let flights = frame.flights.iter().zip(alone).filter(|(_, is_alone)| *is_alone);
        let lane = |flight: &FlightFrame| geometry.lane(flight.from, flight.to);
        let routes = flights.map(|(flight, _)| route(flight, lane(flight), fences, &mut queues)).collect();
        return (routes, bundles);
    }
    let route = |(index, flight): (usize, &FlightFrame)| {
        let lane = geometry.lane(flight.from, flight.to);
        // Messages that would overlap fly side by side.
        let before = if frame.flights.len() > ARROWS_PAUSED_MAX { &[] } else { &frame.flights[..index] };
        let beside = before.iter().filter(|other| is_near(other, flight, lane.length())).count();
        route(
            flight,
            geometry.lane_beside(flight.from, flight.to, beside as f64 * PITCH),
            fences,
            &mut queues,
        )
    };
    (frame.flights.iter().enumerate().map(route).collect(), Vec::new())
}

/// The spacing between messages on the same link, whether they are drawn side by side or queued, in pixels.
pub(super) const PITCH: f64 = 18.0;
/// The initial length of a message's arrow at the moment of sending, in pixels.
const START_LENGTH: f64 = 30.0;

/// Returns whether a message ever overlaps an earlier one on the same link.
fn is_near(earlier: &FlightFrame, flight: &FlightFrame, length: f64) -> bool {
    let is_moving =
        |flight: &FlightFrame| matches!(flight.fate, FlightFate::Arrives | FlightFate::Dies { .. });
    let (sent, lands) = (flight.sent_at.us(), flight.arrives_at.us().min(earlier.arrives_at.us()));
    let ahead = |at: u64| {
        let part = |flight: &FlightFrame| {
            let (sent, lands) = (flight.sent_at.us() as f64, flight.arrives_at.us() as f64);
            (at as f64 - sent) / (lands - sent).max(1.0)
        };
        (part(earlier) - part(flight)) * length
    };
    (earlier.from, earlier.to) == (flight.from, flight.to)
        && is_moving(earlier)
        && is_moving(flight)
        && sent <= lands
        && ahead(sent).min(ahead(lands)) < PITCH
}

fn route(flight: &FlightFrame, lane: Arrow, fences: &Fences, queues: &mut Vec<(NodeId, NodeId)>) -> Route {
    let (from, to) = (flight.from, flight.to);
    let (sent_us, arrives_us) = (flight.sent_at.us() as f64, flight.arrives_at.us() as f64);
    // A message that was sent before the link was cut also stops at the cut, and waits there until it is lost.
    let open = fences.open_fraction(from, to, &lane);
    let mut stop = open;
    let (mut end_us, mut covers) = (arrives_us, 1.0);
    match flight.fate {
        FlightFate::Arrives => {}
        FlightFate::Dies { at, at_cut } => {
            end_us = at.us() as f64;
            if at_cut {
                stop = fences.stop(from, to, &lane);
            }
            if end_us < arrives_us {
                let part = (end_us - sent_us) / (arrives_us - sent_us).max(1.0);
                covers = if at_cut { stop } else { part.clamp(0.05, 0.95) };
            }
        }
        FlightFate::HeldAtDisk => stop = 0.1,
        FlightFate::HeldByHand | FlightFate::HeldAtCut | FlightFate::HeldAtDoor => {
            let place = queues.iter().filter(|link| **link == (from, to)).count();
            queues.push((from, to));
            stop = (stop - place as f64 * PITCH / lane.length().max(1.0)).max(0.0);
        }
    }
    Route { id: flight.id, lane, sent_us, end_us, covers, stop, open }
}

/// Maximum number of messages in flight that are all drawn as arrows during playback. With more messages, dots are used.
const ARROWS_PLAYING_MAX: usize = 12;
/// Maximum number of messages in flight that are all drawn as arrows while playback is paused.
const ARROWS_PAUSED_MAX: usize = 40;
/// The most messages that are unfolded because their node is hovered, focused or selected.
const ARROWS_ATTENDED_MAX: usize = 16;

/// A node or message that is hovered, focused or selected. That message, or that node's messages, stay arrows when others become dots.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Attention {
    /// The node, if it is one.
    pub node: Option<NodeId>,
    /// The message, if it is one.
    pub message: Option<MessageId>,
}

impl Attention {
    /// Returns the node or message of a subject.
    pub fn of(subject: Option<Subject>) -> Self {
        match subject {
            Some(Subject::Node(id)) => Self { node: Some(id), message: None },
            Some(Subject::Message(id)) => Self { node: None, message: Some(id) },
            _ => Self::default(),
        }
    }
}

/// Returns, for each in-flight message, `true` to draw it as an arrow, or `false` to draw it as a dot because there are too many messages.
pub fn unfolded(frame: &Frame, playing: bool, attended: &[Attention]) -> Vec<bool> {
    let flights = &frame.flights;
    let most = if playing { ARROWS_PLAYING_MAX } else { ARROWS_PAUSED_MAX };
    if flights.len() <= most {
        return vec![true; flights.len()];
    }
    let mut left = ARROWS_ATTENDED_MAX;
    flights
        .iter()
        .enumerate()
        .map(|(index, flight)| {
            let named = attended.iter().any(|attention| attention.message == Some(flight.id));
            let touches = |id| flight.from == id || flight.to == id;
            let near = left > 0 && attended.iter().any(|attention| attention.node.is_some_and(touches));
            left -= usize::from(near);
            named || near || !playing && flight.sent_step == frame.step && index + most >= flights.len()
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::time::Time;

    fn flight(id: u64, fate: FlightFate) -> FlightFrame {
        FlightFrame {
            id: MessageId(id),
            from: NodeId(0),
            to: NodeId(1),
            kind: 0,
            summary: String::new(),
            label: None,
            look: None,
            sent_at: Time(1_000),
            arrives_at: Time(11_000),
            fate,
            copy_of: None,
            forged: false,
            sent_step: 1,
        }
    }

    fn xs(route: Route, times: [f64; 4]) -> [f64; 4] {
        times.map(|now| route.at(now).x.round())
    }

    const LANE: Arrow = Arrow::straight(Point::new(0.0, 0.0), Point::new(137.0, 0.0));

    #[test]
    fn a_message_moves_at_constant_speed_and_stops_at_its_receiver() {
        assert_eq!(xs(Route::plain(LANE, 0.0, 10.0), [-5.0, 2.5, 5.0, 90.0]), [30.0, 55.0, 80.0, 130.0]);
    }

    #[test]
    fn a_lost_message_stops_where_it_was_lost() {
        let route = Route { covers: 80.0 / 137.0, ..Route::plain(LANE, 0.0, 4.0) };
        assert_eq!(xs(route, [0.0, 2.0, 4.0, 10.0]), [30.0, 55.0, 80.0, 80.0]);
    }

    #[test]
    fn messages_that_would_overlap_fly_side_by_side() {
        let first = flight(1, FlightFate::Arrives);
        let at =
            |sent, arrives| FlightFrame { sent_at: Time(sent), arrives_at: Time(arrives), ..first.clone() };
        assert!(is_near(&first, &at(1_000, 11_000), 200.0), "at the same time");
        assert!(is_near(&first, &at(5_000, 10_000), 200.0), "overtaken");
        assert!(!is_near(&first, &at(5_000, 15_000), 200.0), "well behind");
        assert!(!is_near(&first, &at(20_000, 25_000), 200.0), "later");
        assert!(!is_near(&first, &FlightFrame { to: NodeId(2), ..first.clone() }, 200.0), "another way");
    }

    #[test]
    fn more_than_a_dozen_messages_fold_during_playback_unless_attended() {
        let flights: Vec<_> = (1..=13).map(|id| flight(id, FlightFate::Arrives)).collect();
        let count = |playing, attended: &[Attention]| {
            unfolded(&Frame { flights: flights.clone(), ..Frame::default() }, playing, attended)
                .into_iter()
                .filter(|shown| *shown)
                .count()
        };
        assert_eq!(count(true, &[]), 0);
        assert_eq!(count(false, &[]), 13);
        assert_eq!(count(true, &[Attention { message: Some(MessageId(3)), node: None }]), 1);
        assert_eq!(count(true, &[Attention { message: None, node: Some(NodeId(1)) }]), 13);
        assert_eq!(count(true, &[Attention { message: None, node: Some(NodeId(2)) }]), 0);
    }
}
