//! Draws the messages on the topology. Most tests have no latency, so the latest messages stay as fading arrows.

use super::cluster::Cluster;
use super::{Moment, Transfer, cuts};
use crate::arrows::{Arrow, Labels};
use crate::geometry::Rect;
use crate::space_time::{End, Message};
use crate::topology::symbols::{CAPSULE_HALF_HEIGHT, MessageLook, capsule_box};
use crate::topology::{FONT, Fences, decoration, subject_group};
use crate::{Color, Shape, Subject};
use playground_recording::timeline::Item;
use playground_recording::{Delivery, LossCause};

/// The most messages in flight that are drawn.
pub(super) const FLIGHTS_MAX: usize = 100;
/// The most messages in flight that have an arrow and a capsule. More are dots.
const CAPSULES_MAX: usize = 6;
/// The number of steps for which a message stays after it has ended.
const RECENT_STEPS: usize = 10;
/// The fractions of its way between which a message flies.
const FLIGHT: (f64, f64) = (0.15, 0.85);
/// The distance from a cut to the cross of a message that it has stopped.
const CROSS_GAP: f64 = 12.0;
const NAME_WIDTH_MAX: f64 = 170.0;
/// An area that cuts no arrow.
pub(super) const UNBOUNDED: Rect = Rect { x: f64::MIN / 2.0, y: 0.0, w: f64::MAX, h: 0.0 };

/// Returns the arrows, which lie under the nodes, and the capsules, which lie over them.
pub(super) fn draw_traffic(moment: &Moment<'_>, cluster: &Cluster, fences: &Fences) -> [Shape; 2] {
    let mut traffic = Traffic {
        moment,
        cluster,
        fences,
        room: Labels::new(cluster.stage),
        arrows: vec![],
        capsules: vec![],
    };
    cluster.areas.iter().for_each(|area| traffic.room.avoid(area.grown(4.0)));
    let flights = moment.timeline.in_flight(moment.step, FLIGHTS_MAX);
    // An arrow from before a fault would seem to pass a partition, or to reach a crashed node.
    let recent = moment.timeline.events()[..=moment.step].iter().rev().take(RECENT_STEPS);
    for (age, event) in recent.take_while(|event| !matches!(event.item, Item::Fault(_))).enumerate() {
        let has_ended = match event.item {
            Item::Message(index) => {
                event.is_end
                    || !flights.contains(&index) && event.item.events(moment.recording())[1].is_none()
            }
            _ => age == 0,
        };
        if let Some(transfer) = moment.transfer(*event).filter(|_| has_ended) {
            traffic.add_ended(&transfer, age);
        }
    }
    for index in &flights {
        traffic.add_flight(*index, flights.len() <= CAPSULES_MAX);
    }
    // The newest has chosen its place first, and lies on top.
    [
        decoration("ways", traffic.arrows.into_iter().rev()),
        decoration("capsules", traffic.capsules.into_iter().rev()),
    ]
}

struct Traffic<'a> {
    moment: &'a Moment<'a>,
    cluster: &'a Cluster,
    fences: &'a Fences,
    /// What a capsule must not cover.
    room: Labels,
    arrows: Vec<Shape>,
    capsules: Vec<Shape>,
}

impl Traffic<'_> {
    fn add_ended(&mut self, transfer: &Transfer<'_>, age: usize) {
        let way = self.cluster.arrow(transfer.from, transfer.to);
        let (way, end) = match transfer.delivery {
            Delivery::Delivered { .. } => (way, End::Delivered),
            Delivery::Lost { .. } => (way.part(0.0, self.reach(transfer, way)), End::Lost),
            Delivery::Pending => (way, End::InFlight),
        };
        let opacity = if age == 0 { 1.0 } else { 0.55 - 0.35 * age as f64 / RECENT_STEPS as f64 };
        self.arrows.push(self.arrow(transfer, way, end, age == 0).opacity(opacity));
        if age == 0 {
            self.room.avoid(Rect::around(way.to, 24.0, 24.0));
            self.add_capsule(transfer, way, 0.7, true);
        }
    }

    fn add_flight(&mut self, index: u32, has_room: bool) {
        let (moment, transfer) = (self.moment, self.moment.message(index));
        let sent_us = moment.recording().messages[index as usize].sent_us;
        let end_us = Item::Message(index).events(moment.recording())[1].map_or(u64::MAX, |end| end.time_us);
        let progress = moment.now_us.saturating_sub(sent_us) as f64 / (end_us - sent_us).max(1) as f64;
        let way = self.cluster.arrow(transfer.from, transfer.to);
        let fraction = FLIGHT.0 + (self.reach(&transfer, way) - FLIGHT.0) * progress;
        let is_prominent = moment.event().item == Item::Message(index) || self.is_selected(&transfer);
        if has_room || is_prominent {
            self.arrows.push(self.arrow(&transfer, way, End::InFlight, is_prominent));
            if self.add_capsule(&transfer, way, fraction, is_prominent) {
                return;
            }
        }
        let dot = self.look(&transfer, "").paint(Shape::circle(way.at(fraction), 4.0)).class("hit");
        self.arrows.push(selectable(&transfer, vec![dot]));
    }

    /// Returns the fraction of its way at which a message's flight ends.
    fn reach(&self, transfer: &Transfer<'_>, way: Arrow) -> f64 {
        let nodes = self.moment.places.node(transfer.from).zip(self.moment.places.node(transfer.to));
        match (transfer.delivery, nodes) {
            (Delivery::Lost { cause: LossCause::Partition, .. }, Some((from, to)))
                if self.fences.is_cut(from, to) =>
            {
                let stop = cuts::stop(self.fences, from, to, way);
                (stop - CROSS_GAP / way.from.distance(way.to)).max(stop * 0.8)
            }
            _ => FLIGHT.1,
        }
    }

    /// Adds a capsule near a fraction of its way, and returns whether it had room. A prominent one may stand beside the way.
    fn add_capsule(
        &mut self,
        transfer: &Transfer<'_>,
        way: Arrow,
        fraction: f64,
        is_prominent: bool,
    ) -> bool {
        let name = FONT.bold().shorten(transfer.name, NAME_WIDTH_MAX);
        let look = self.look(transfer, &name);
        let (width, height) = (2.0 * look.half_width() + 4.0, 2.0 * CAPSULE_HALF_HEIGHT + 4.0);
        let mut places =
            [0.0, 0.3, 0.6, 1.0].map(|shift| way.at(fraction + (0.5 - fraction) * shift)).to_vec();
        if is_prominent {
            let inwards = way.at(0.5).angle_to(self.cluster.nodes.center);
            places.extend([20.0, 40.0, 60.0, 80.0].map(|distance| way.at(0.5).towards(inwards, distance)));
        }
        let places: Vec<Rect> = places.into_iter().map(|at| Rect::around(at, width, height)).collect();
        let Some(place) = self.room.place_clear(&places) else { return false };
        let mut shapes = vec![look.paint(capsule_box(look.half_width(), 0.0)).class("hit"), look.text()];
        shapes.extend(
            self.is_selected(transfer)
                .then(|| capsule_box(look.half_width(), 3.5).stroke(Color::Accent, 2.5)),
        );
        self.capsules.push(selectable(transfer, shapes).translate(place.center()));
        true
    }

    fn arrow(&self, transfer: &Transfer<'_>, way: Arrow, end: End, is_prominent: bool) -> Shape {
        let message = Message {
            dashes: if end == End::InFlight { &[5.0, 4.0] } else { &[] },
            width: if is_prominent { 2.5 } else { 1.5 },
            ..self.moment.arrow(transfer, way, end)
        };
        // Dots have no keys, and the page needs them on all siblings or on none.
        Shape { key: None, ..message.shape(UNBOUNDED) }
    }

    fn look<'a>(&self, transfer: &Transfer<'_>, code: &'a str) -> MessageLook<'a> {
        MessageLook {
            code,
            color: self.moment.places.tone(transfer.from, transfer.to),
            is_reply: transfer.is_reply,
        }
    }

    fn is_selected(&self, transfer: &Transfer<'_>) -> bool {
        transfer.id.is_some_and(|id| self.moment.selected == Some(Subject::Message(id)))
    }
}

fn selectable(transfer: &Transfer<'_>, shapes: Vec<Shape>) -> Shape {
    match transfer.id {
        Some(id) => subject_group(Subject::Message(id), shapes),
        None => Shape::group(shapes),
    }
}
