//! The low diagram of the time around now, to scale.

use super::message::{dashes, short_share};
use super::{Diagram, End, Event, Lane, Message, Sign, Span, SpanKind};
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::time_scale::TimeScale;
use crate::{Color, Story};
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::time::Time;
use playground_engine::view::{
    Cone, Frame, MessageLook, SpaceTime, SpaceTimeEvent, Status, Stroke, StrokeEnd,
};

/// The least room for the names of the lanes.
const GUTTER: f64 = 44.0;
/// Up to this many messages can be clicked.
const SEPARATE_MESSAGES_MAX: usize = 240;
/// A click hits an event within this distance.
const HIT_RADIUS: f64 = 9.0;

/// Maps times and nodes to positions.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Strip {
    /// Maps times to x coordinates.
    pub scale: TimeScale,
    /// The distance between two lanes.
    pitch: f64,
}

impl Strip {
    /// Creates the strip of a window of time, whose lanes are `pitch` apart.
    pub fn new(frame: &Frame, window: (Time, Time), width: f64, pitch: f64) -> Self {
        let left = Lane::gutter_from(GUTTER, frame.nodes.iter().map(|node| &node.name));
        Self { scale: TimeScale::new(window, left, (width - 12.0).max(left + 1.0)), pitch }
    }

    /// Returns the position of an event, if it is in the window.
    pub fn place(&self, event: &SpaceTimeEvent) -> Option<Point> {
        Some(self.position(event.at, event.node))
            .filter(|at| (self.scale.left - 1.0..self.scale.right + 1.0).contains(&at.x))
    }

    /// Returns the step that a click means: the nearest event in reach, or else the last one before that time.
    pub fn step_at(&self, dots: &[SpaceTimeEvent], point: Point) -> Option<u64> {
        let distances = dots.iter().filter_map(|dot| Some((self.place(dot)?.distance(point), dot.step)));
        let nearest =
            distances.filter(|(distance, _)| *distance < HIT_RADIUS).min_by(|a, b| a.0.total_cmp(&b.0));
        let time = self.scale.time(point.x + 3.0);
        nearest
            .map(|(_, step)| step)
            .or_else(|| dots.iter().filter(|dot| dot.at <= time).map(|dot| dot.step).max())
    }

    /// Lays out the window. At rest, dots show their causal relation to the current step. In play, later steps are left out.
    /// `looks` has the look of each stroke of `content`.
    pub fn diagram(
        &self,
        meta: &Meta,
        frame: &Frame,
        story: &Story,
        content: &SpaceTime,
        looks: &[Option<MessageLook>],
        is_playing: bool,
    ) -> Diagram {
        let TimeScale { left, right, .. } = self.scale;
        let lanes = frame.nodes.iter().map(|node| Lane {
            node: Some(node.id),
            ..Lane::new(&node.name, self.position(frame.now, node.id).y)
        });
        let spans = content.spans.iter().filter(|span| span.status != Status::Up).map(|span| {
            let [from, until] =
                [span.from, span.until.unwrap_or(frame.now)].map(|at| self.position(at, span.node));
            Span::new(
                SpanKind::Down(span.status),
                (from.x, until.x),
                from.y,
                (self.pitch - 2.0).clamp(2.0, 12.0),
            )
        });
        let cone = if is_playing { None } else { Cone::of(content, frame.step) };
        // A mark replaces its dot. A large dot that shows a relation stays, and has its mark above it if there is room.
        let is_related = meta.has_large_diagram && cone.is_some();
        let mut events = vec![];
        for dot in content.dots.iter().filter(|dot| !is_playing || dot.step <= frame.step) {
            let Some(mut at) = self.place(dot) else { continue };
            if dot.mark.is_none() || is_related {
                let radius = if meta.has_large_diagram { 6.0 } else { 2.0 };
                events.push(Event::new(at, Sign::Dot(radius, cone.as_ref().map(|cone| cone.relation(dot)))));
                at.y -= 15.0;
            }
            if let Some(kind) = dot.mark.filter(|_| !is_related || self.pitch >= 44.0) {
                events.push(Event::new(
                    at,
                    Sign::Mark(kind, format!("step {}: {}", dot.step, meta.mark_words(kind)[0])),
                ));
            }
        }
        let messages =
            content.strokes.iter().zip(looks).map(|(stroke, look)| {
                self.message(meta, stroke, story.message_color(meta, stroke.kind, *look))
            });
        // The right end stays free for the page's zoom buttons.
        let times = self.scale.labels(90.0).into_iter().filter(|(x, _)| *x < right - 64.0);
        let remark = content.cut_short.then(|| (left + 70.0, "older messages left out".into()));
        Diagram {
            area: Rect { x: left, y: self.top(), w: right - left, h: self.pitch * frame.nodes.len() as f64 },
            lanes: lanes.collect(),
            spans: spans.collect(),
            messages: messages.collect(),
            events,
            axis: vec![remark.into_iter().chain(times).collect()],
            is_dense: content.strokes.len() > SEPARATE_MESSAGES_MAX,
        }
        .with_clear_senders()
    }

    /// A message in flight is drawn up to its arrival.
    fn message(&self, meta: &Meta, stroke: &Stroke, color: Color) -> Message {
        let (at, end, share) = match stroke.end {
            StrokeEnd::InFlight { arrives_at: at } | StrokeEnd::Delivered { at, .. } => (at, End::Bare, 1.0),
            StrokeEnd::Lost { at, .. } => {
                (at, End::Lost, short_share(stroke.from.index(), stroke.to.index()))
            }
        };
        let (from, to) = (self.position(stroke.sent_at, stroke.from), self.position(at, stroke.to));
        let arrow = Arrow::straight(from, Point::new(to.x, from.lerp(to, share).y));
        let is_reply = meta.messages.get(usize::from(stroke.kind)).is_some_and(|kind| kind.reply);
        Message {
            id: Some(stroke.message),
            dashes: dashes(is_reply.into()),
            ..Message::new(arrow, end, color)
        }
    }

    fn position(&self, time: Time, node: NodeId) -> Point {
        Point::new(self.scale.x(time.us() as f64), self.top() + self.pitch * (node.index() as f64 + 0.5))
    }

    /// Returns the margin over the first lane, which its name needs if lanes are thin.
    fn top(&self) -> f64 {
        (9.0 - self.pitch / 2.0).max(0.0)
    }
}
