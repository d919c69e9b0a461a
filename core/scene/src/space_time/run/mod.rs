//! The diagram of a range of steps, for the page and for export.
//!
//! Events are spaced by their order, because most runs are short bursts of messages between long timeouts.

mod keys;
mod order;
mod page;
mod still;

pub use order::{Ordered, Stamps};
pub use page::RunPage;
pub use still::{Annotations, Note, Still, still};

use super::diagram::LABELLED_MESSAGES_MAX;
use super::legend::{Legend, sample};
use super::message::{dashes, short_share};
use super::{Diagram, End, Event, Label, Lane, Message, Sign, Span, SpanKind};
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::{Color, Font, Story};
use order::end_step;
use playground_engine::id::NodeId;
use playground_engine::protocol::Meta;
use playground_engine::view::{ExcerptMessage, MarkLabel, MessageLook, PhaseInterval, Status, StrokeEnd};
use std::collections::BTreeSet;

/// The height of a line of phases.
const PHASE_HEIGHT: f64 = 21.0;
/// The least distance between two lanes.
const LANE_PITCH_MIN: f64 = 18.0;
/// The distance that arrows keep from the centre of a dot or a mark.
const CLEARANCE: f64 = 6.0;
/// The margin right of the lanes, which keeps the last event whole.
const MARGIN: f64 = 7.0;

/// A range of columns of an [`Ordered`] excerpt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Columns {
    first: usize,
    count: usize,
}

/// Returns `node` and the label of its lane. The label takes at most about a third of `width`.
fn titled_lane(story: &Story, node: NodeId, name: &str, width: f64) -> (NodeId, String) {
    (node, Font::SMALL.shorten(&story.title(node, name), (width / 3.0).max(Font::SMALL.width(name))))
}

/// What all diagrams of one excerpt share.
struct Run<'a> {
    meta: &'a Meta,
    story: &'a Story,
    ordered: &'a Ordered,
    /// The nodes that have a lane, in ascending order, with their names.
    lanes: &'a [(NodeId, String)],
    /// The kinds of message in the order of their first use, which gives each its dashes.
    kinds: Vec<u8>,
    /// The distinct labels of marks, sorted.
    marks: Vec<MarkLabel>,
    /// The lines of phases. An instance stays in its line.
    phases: Vec<Vec<&'a PhaseInterval>>,
}

impl<'a> Run<'a> {
    /// Phases that would need more than `lines_max` lines are left out.
    fn new(
        meta: &'a Meta,
        story: &'a Story,
        ordered: &'a Ordered,
        lanes: &'a [(NodeId, String)],
        lines_max: usize,
    ) -> Self {
        let mut seen = BTreeSet::new();
        let kinds =
            ordered.excerpt.messages.iter().map(|it| it.kind).filter(|kind| seen.insert(*kind)).collect();
        let mut phases: Vec<Vec<&PhaseInterval>> = vec![];
        for phase in &ordered.excerpt.phases {
            let lasts = phases.iter().filter_map(|line| line.last()).enumerate();
            let free = lasts.filter(|(_, last)| last.until.is_some_and(|end| end <= phase.from));
            match free.min_by_key(|(_, last)| last.instance != phase.instance) {
                Some((line, _)) => phases[line].push(phase),
                None if phases.len() < lines_max => phases.push(vec![phase]),
                None => {}
            }
        }
        let marks: BTreeSet<_> =
            ordered.events.iter().filter_map(|event| ordered.label(meta, event)).collect();
        Self { meta, story, ordered, lanes, kinds, marks: Vec::from_iter(marks), phases }
    }

    fn row(&self, node: NodeId) -> usize {
        self.lanes.partition_point(|(id, _)| *id < node)
    }

    /// Returns the area of lanes that are `pitch` apart.
    fn area(&self, width: f64, pitch: f64) -> Rect {
        let x = Lane::gutter(self.lanes.iter().map(|(_, name)| name));
        Rect {
            x,
            y: PHASE_HEIGHT * self.phases.len() as f64,
            w: width - x - MARGIN,
            h: pitch * self.lanes.len() as f64,
        }
    }

    fn kind_look(&self, kind: u8, look: Option<MessageLook>) -> Message {
        let is_reply = self.meta.messages.get(usize::from(kind)).is_some_and(|kind| kind.reply);
        let rank = self.kinds.iter().position(|other| *other == kind).unwrap_or(0);
        Message {
            color: self.story.message_color(self.meta, kind, look),
            dashes: dashes(rank),
            is_reply,
            ..sample()
        }
    }

    /// Returns a message without its position.
    fn look(&self, message: &ExcerptMessage) -> Message {
        let end = match message.end {
            StrokeEnd::Delivered { .. } => End::Delivered,
            StrokeEnd::InFlight { .. } => End::InFlight,
            StrokeEnd::Lost { .. } => End::Lost,
        };
        Message {
            end,
            was_held: message.was_held,
            is_duplicate: message.is_duplicate,
            ..self.kind_look(message.kind, message.look)
        }
    }

    /// Returns the labels of the messages that pass a test.
    fn labels(&self, test: &dyn Fn(&ExcerptMessage) -> bool) -> Vec<&str> {
        self.ordered
            .excerpt
            .messages
            .iter()
            .filter(|message| test(message))
            .map(|message| message.label.as_str())
            .collect()
    }

    /// Returns the colour of a kind of message, if all messages of the kind have the same colour.
    fn sole_color(&self, kind: u8) -> Option<Color> {
        let messages = self.ordered.excerpt.messages.iter().filter(|message| message.kind == kind);
        let mut colors = messages.map(|message| self.look(message).color);
        let first = colors.next()?;
        colors.all(|color| color == first).then_some(first)
    }

    /// Adds a legend entry for each kind of message. If a kind's arrows show the message content, the entry uses the
    /// words on those arrows.
    fn explain_kinds(&self, legend: &mut Legend) {
        let words = Vec::from_iter(self.kinds.iter().map(|&kind| {
            let name = self.meta.message_name(kind);
            let labels = self.labels(&|message| {
                message.kind == kind && (message.look.is_some() || self.look(message).color == Color::Ink2)
            });
            keys::kind_words(&name, &labels)
        }));
        for (&kind, own) in self.kinds.iter().zip(&words) {
            let name = self.meta.message_name(kind);
            let is_ambiguous = *own != name && words.iter().filter(|other| *other == own).count() > 1;
            let meaning = if is_ambiguous { format!("{own} ({name})") } else { own.clone() };
            let color = self.sole_color(kind).unwrap_or(Color::Ink2);
            legend.add(None, Some(Message { color, ..self.kind_look(kind, None) }), &meaning);
        }
    }

    /// Adds legend entries for the colours of each kind of message that has several colours.
    fn explain_colors(&self, legend: &mut Legend) {
        let tone_of = |message: &ExcerptMessage| message.look.and_then(|look| look.tone);
        let mixed =
            Vec::from_iter(self.kinds.iter().copied().filter(|kind| self.sole_color(*kind).is_none()));
        let messages = self.ordered.excerpt.messages.iter().filter(|message| mixed.contains(&message.kind));
        let mut explained = vec![];
        for tone in messages.filter_map(tone_of) {
            if !explained.contains(&tone) {
                explained.push(tone);
                let own = self.labels(&|message| tone_of(message) == Some(tone));
                let others = self.labels(&|message| tone_of(message).is_some_and(|other| other != tone));
                let looks = self.ordered.excerpt.messages.iter().filter_map(|message| message.look);
                let epochs = looks.filter(|look| look.tone == Some(tone)).filter_map(|look| look.epoch);
                let words =
                    keys::epoch_words(&epochs.collect()).unwrap_or_else(|| keys::color_words(&own, &others));
                legend.span(SpanKind::Shade(Color::from(tone), 1.0), &words);
            }
        }
    }

    /// Explains the messages, downtimes and marks that occur.
    fn legend(&self, width: f64, has_mark: impl Fn(u64) -> bool) -> Legend {
        let (mut legend, excerpt) = (Legend::new(width), &self.ordered.excerpt);
        self.explain_kinds(&mut legend);
        self.explain_colors(&mut legend);
        legend.explain(&excerpt.messages.iter().map(|message| self.look(message)).collect::<Vec<_>>());
        for (status, text) in [(Status::Crashed, "crashed"), (Status::Paused, "paused")] {
            if excerpt.downtimes.iter().any(|down| down.status == status) {
                legend.span(SpanKind::Down(status), text);
            }
        }
        let marks = self
            .ordered
            .events
            .iter()
            .filter(|event| has_mark(event.step))
            .filter_map(|event| self.ordered.label(self.meta, event));
        for label in marks.collect::<BTreeSet<_>>() {
            let sign = keys::mark_sign(&self.marks, &label, label.name.to_string());
            legend.add(Some(Event::new(Point::default(), sign).shape()), None, &label.name);
        }
        legend
    }
}

/// Maps the steps of some columns to positions.
struct Grid<'a> {
    run: &'a Run<'a>,
    columns: Columns,
    /// The first and the last step in the columns.
    steps: (u64, u64),
    area: Rect,
    /// Whether distances are proportional to time. Otherwise columns are evenly spaced.
    is_to_scale: bool,
}

impl<'a> Grid<'a> {
    fn new(run: &'a Run<'a>, columns: Columns, area: Rect, is_to_scale: bool) -> Self {
        Self { run, columns, steps: run.ordered.steps_in(columns.first, columns.count), area, is_to_scale }
    }

    fn column_x(&self, column: usize) -> f64 {
        self.area.x
            + self.area.w * (column as f64 - self.columns.first as f64 + 0.5) / self.columns.count as f64
    }

    /// Returns the x of the first and the last column.
    fn ends(&self) -> [f64; 2] {
        [0, self.columns.count - 1].map(|offset| self.column_x(self.columns.first + offset))
    }

    fn x(&self, step: u64) -> f64 {
        if !self.is_to_scale {
            return self.column_x(self.run.ordered.column(step));
        }
        let [first, last, at] =
            [self.steps.0, self.steps.1, step].map(|step| self.run.ordered.time(step).us() as f64);
        let [left, right] = self.ends();
        left + (right - left) * (at - first) / (last - first).max(1.0)
    }

    /// Returns the x of both ends of an interval of steps, which may outlast the excerpt.
    fn interval(&self, from: u64, until: Option<u64>) -> (f64, f64) {
        let right = match until.filter(|until| *until <= self.run.ordered.excerpt.last_step()) {
            Some(until) => self.x(until),
            None if self.is_to_scale => self.area.right(),
            None => self.column_x(self.run.ordered.column_times.len()),
        };
        (self.x(from), right)
    }

    fn y(&self, node: NodeId) -> f64 {
        self.area.y + self.area.h * (self.run.row(node) as f64 + 0.5) / self.run.lanes.len() as f64
    }

    fn shows(&self, from: u64, until: Option<u64>) -> bool {
        from <= self.steps.1 && until.is_none_or(|until| until >= self.steps.0)
    }

    /// Returns the messages in the order of [`Diagram::messages`].
    fn messages(&self) -> impl Iterator<Item = &'a ExcerptMessage> {
        self.run.ordered.excerpt.messages.iter().filter(|it| self.shows(it.sent_step, end_step(it)))
    }

    /// Returns the events in the order of [`Diagram::events`].
    fn events(&self) -> impl Iterator<Item = &'a order::Event> {
        self.run.ordered.events.iter().filter(|it| self.shows(it.step, Some(it.step)))
    }

    /// Returns the diagram, without an axis and before its labels are placed. Arrows keep `clearance` from events.
    fn diagram(&self, clearance: f64) -> Diagram {
        let events = self.events().map(|event| {
            let mark = |label: MarkLabel| {
                keys::mark_sign(&self.run.marks, &label, format!("Step {}: {}", event.step, label.name))
            };
            let at = Point::new(self.x(event.step), self.y(NodeId::at(event.row)));
            Event {
                at,
                sign: self.run.ordered.label(self.run.meta, event).map_or(Sign::Dot(3.0, None), mark),
                label: Label::new(&[&event.stamp], Font::SMALL),
            }
        });
        let events: Vec<_> = events.collect();
        let has_room = self.messages().count() <= LABELLED_MESSAGES_MAX;
        let centers: Vec<_> = events.iter().filter(|_| has_room).map(|event| event.at).collect();
        Diagram {
            area: self.area,
            lanes: self.run.lanes.iter().map(|(node, name)| Lane::new(name, self.y(*node))).collect(),
            spans: self.spans(),
            messages: self.messages().map(|message| self.message(message, &centers, clearance)).collect(),
            events,
            ..Diagram::default()
        }
        .with_clear_senders()
    }

    fn message(&self, message: &ExcerptMessage, events: &[Point], clearance: f64) -> Message {
        let (look, (left, right)) =
            (self.run.look(message), self.interval(message.sent_step, end_step(message)));
        let (from, to) = (Point::new(left, self.y(message.from)), Point::new(right, self.y(message.to)));
        let short = from.lerp(to, short_share(self.run.row(message.from), self.run.row(message.to)));
        let (to, gap) = if look.end == End::Delivered {
            (to, clearance - 1.0)
        } else {
            (Point::new(right, short.y), 0.0)
        };
        let arrow = if message.from == message.to {
            Arrow::new(from, to, (self.area.h / self.run.lanes.len() as f64).min(40.0) / 3.0, gap)
        } else if left < self.area.x || right > self.area.right() {
            // It goes on in another diagram, and stays straight so that its parts meet.
            Arrow::new(from, to, 0.0, gap)
        } else {
            Arrow::avoiding(from, to, gap, events, clearance)
        };
        Message { arrow, label: Label::new(&[&message.label], Font::SMALL.bold()), ..look }
    }

    /// Returns the phases and downtimes. A single line of phases also shades the lanes.
    fn spans(&self) -> Vec<Span> {
        let mut spans = vec![];
        for (line, phases) in self.run.phases.iter().enumerate() {
            for (index, phase) in phases.iter().enumerate().filter(|(_, it)| self.shows(it.from, it.until)) {
                let ends = self.interval(phase.from, phase.until);
                let heading = SpanKind::Heading(
                    format!("{}: {}", phase.instance, phase.phase),
                    phase.phase.to_string(),
                );
                spans.push(Span::new(heading, ends, PHASE_HEIGHT * (line as f64 + 0.5), PHASE_HEIGHT));
                if self.run.phases.len() == 1 && index % 2 == 0 {
                    spans.push(Span::across(SpanKind::Shade(Color::Ink3, 0.06), ends, self.area));
                }
            }
        }
        for down in self.run.ordered.excerpt.downtimes.iter().filter(|it| self.shows(it.from, it.until)) {
            if self.run.lanes.iter().any(|(node, _)| *node == down.node) {
                spans.push(Span::new(
                    SpanKind::Down(down.status),
                    self.interval(down.from, down.until),
                    self.y(down.node),
                    12.0,
                ));
            }
        }
        spans
    }
}
