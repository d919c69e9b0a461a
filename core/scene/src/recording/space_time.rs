//! The steps around the current one as a space-time diagram. Each step has a column, since most follow within microseconds.

use super::topology::{NODES_MAX, too_large};
use super::{Moment, Transfer, UNRESPONSIVE};
use crate::arrows::{Arrow, Labels};
use crate::geometry::{Point, Rect};
use crate::space_time::{self, Diagram, Label, Lane, Message, Sign, Span, SpanKind, ring, short_share};
use crate::{Color, Font, Picture, Shape};
use playground_engine::view::{MarkKind, Status};
use playground_recording::timeline::{Event, Item};
use playground_recording::{Delivery, FaultKind, text};
use std::ops::Range;

const COLUMN_WIDTH_MIN: f64 = 36.0;
/// Maximum number of columns. A wide picture has wider columns, which leaves room for the names of messages.
const COLUMNS_MAX: usize = 18;
/// The extra room left of the lanes for the note on an unresponsive node.
const NOTE_WIDTH: f64 = 70.0;
const LANE_PITCH_MAX: f64 = 110.0;
/// The room beside the lanes, and for the axis under them.
const MARGIN: f64 = 12.0;
const AXIS_HEIGHT: f64 = 26.0;
/// The most columns by which a message begins or ends outside the picture. Further out, it would seem to be for another lane.
const OVERHANG_COLUMNS: f64 = 0.2;
/// The number of columns from one time on the axis to the next.
const AXIS_COLUMNS: usize = 3;

/// Draws the steps around the current one. A column has its step in the attribute `data-step`.
pub fn space_time(moment: &Moment<'_>, width: f64, height: f64) -> Picture {
    if moment.places.names.len() > NODES_MAX {
        return too_large(width, height);
    }
    let grid = Grid::new(moment, width, height);
    let columns = grid.steps.clone().map(|step| {
        let column = Shape::rect(
            Rect::around(Point::new(grid.x(step), grid.area.center().y), grid.pitch, grid.area.h),
            4.0,
        );
        if step == moment.step { column.fill(Color::AccentSoft) } else { column }
            .class("hit")
            .attribute("data-step", step.to_string())
    });
    let future_x = grid.x(moment.step) + grid.pitch / 2.0;
    let future = Shape::rect(Rect { x: future_x, w: grid.area.right() - future_x, ..grid.area }, 0.0)
        .tint(Color::Page, 0.5);
    let mut shapes = vec![Shape::group(columns)];
    // A label may cross other arrows, so the labels lie over all arrows, on a background.
    let mut diagram = grid.diagram();
    let mut labels = vec![];
    for message in &mut diagram.messages {
        labels.extend(message.label.backed());
        message.label = Label::NONE;
    }
    shapes.extend(diagram.layers());
    shapes.push(Shape::group(labels));
    shapes.push(future);
    shapes.extend(grid.point(moment.step).map(|at| ring(at, 9.0)));
    Picture::new(width, height, shapes)
}

/// The columns and the lanes.
struct Grid<'a> {
    moment: &'a Moment<'a>,
    area: Rect,
    steps: Range<usize>,
    /// The width of a column.
    pitch: f64,
}

impl<'a> Grid<'a> {
    fn new(moment: &'a Moment<'a>, width: f64, height: f64) -> Self {
        let left = if moment.marks_unresponsive { MARGIN + NOTE_WIDTH } else { MARGIN };
        let (x, room) = ((Lane::gutter(&moment.places.names) + left).min(width / 3.0), height - AXIS_HEIGHT);
        let h = room.min(LANE_PITCH_MAX * moment.places.names.len() as f64);
        let area = Rect { x, y: (room - h) / 2.0, w: width - x - MARGIN, h };
        let total = moment.timeline.events().len();
        let count = ((area.w / COLUMN_WIDTH_MIN) as usize).clamp(2, total.min(COLUMNS_MAX));
        // The picture moves by half its width at a time, so that it stands still for most steps.
        let first = (moment.step - moment.step % (count / 2)).saturating_sub(count / 3).min(total - count);
        Self { moment, area, steps: first..first + count, pitch: area.w / count as f64 }
    }

    fn x(&self, step: usize) -> f64 {
        let column = step as f64 - self.steps.start as f64 + 0.5;
        self.area.x + self.pitch * column.clamp(-OVERHANG_COLUMNS, self.steps.len() as f64 + OVERHANG_COLUMNS)
    }

    fn y(&self, place: usize) -> f64 {
        self.area.y + self.area.h * (place as f64 + 0.5) / self.moment.places.names.len() as f64
    }

    /// Returns the x of an item's beginning and end, as far as they are steps.
    fn ends(&self, item: Item) -> [Option<f64>; 2] {
        item.events(self.moment.recording()).map(|event| Some(self.x(self.moment.timeline.step_of(event?))))
    }

    /// Returns where a step happens. A lost message never reaches its receiver's lane.
    fn point(&self, step: usize) -> Option<Point> {
        let (moment, event) = (self.moment, self.moment.timeline.events()[step]);
        let place = match (event.item, moment.transfer(event)) {
            (Item::Operation(_), _) => moment.places.clients(),
            (_, Some(lost @ Transfer { delivery: Delivery::Lost { .. }, .. })) if event.is_end => {
                return Some(Point::new(self.x(step), self.tip_y(&lost)));
            }
            _ => moment.places.of(event.place(moment.recording())?),
        };
        Some(Point::new(self.x(step), self.y(place)))
    }

    fn tip_y(&self, &Transfer { from, to, delivery, .. }: &Transfer<'_>) -> f64 {
        let share = if matches!(delivery, Delivery::Delivered { .. }) { 1.0 } else { short_share(from, to) };
        self.y(from) + (self.y(to) - self.y(from)) * share
    }

    fn diagram(&self) -> Diagram {
        let (moment, events) = (self.moment, self.moment.timeline.events());
        let lanes = moment.places.names.iter().enumerate().map(|(place, name)| {
            let mut lane = Lane::new(name, self.y(place));
            if moment.is_unresponsive(place) {
                lane.row.role = UNRESPONSIVE;
            }
            Lane { node: moment.places.node(place), is_selected: moment.is_selected(place), ..lane }
        });
        let times = self
            .steps
            .clone()
            .step_by(AXIS_COLUMNS)
            .map(|step| (self.x(step), text::time(events[step].time_us)));
        let mut times: Vec<_> = times.collect();
        times.dedup_by(|later, earlier| later.1 == earlier.1);
        let mut diagram = Diagram {
            area: self.area,
            lanes: lanes.collect(),
            spans: (0..moment.recording().faults.len() as u32).filter_map(|index| self.span(index)).collect(),
            messages: self.steps.clone().filter_map(|step| self.message(step, events[step])).collect(),
            events: self.steps.clone().filter_map(|step| self.sign(step, events[step])).collect(),
            axis: vec![times],
            is_dense: false,
        }
        .with_clear_senders();
        // No legend names these messages, so a label may cross an arrow.
        diagram.place_labels_with(Labels::place_best, &[]);
        diagram
    }

    fn span(&self, fault: u32) -> Option<Span> {
        let [start, end] = self.ends(Item::Fault(fault));
        let ends = (start?, end.unwrap_or(self.area.right()));
        let down =
            |status, node| Span::new(SpanKind::Down(status), ends, self.y(self.moment.places.of(node)), 10.0);
        match self.moment.recording().faults[fault as usize].kind {
            FaultKind::Partition(_) | FaultKind::OneWay(_) => {
                Some(Span::across(SpanKind::Partition, ends, self.area))
            }
            FaultKind::Crash(node) => Some(down(Status::Crashed, node)),
            FaultKind::Pause(node) => Some(down(Status::Paused, node)),
            FaultKind::Loss(_) | FaultKind::Duplicate(_) => None,
        }
    }

    /// Returns the arrow of a step, unless an earlier column has it.
    fn message(&self, step: usize, event: Event) -> Option<Message> {
        let (transfer, x, slant) = (self.moment.transfer(event)?, self.x(step), self.pitch * 0.45);
        let (start, end) = match (event.item, self.ends(event.item)) {
            (Item::Operation(_), _) if !self.moment.recording().messages.is_empty() => return None,
            (Item::Message(_), [Some(start), _]) if event.is_end && start > self.area.x => return None,
            (Item::Message(_), [Some(start), Some(end)]) => (start, end),
            _ if event.is_end => (x - slant, x),
            _ => (x, x + slant),
        };
        let gap = if matches!(transfer.delivery, Delivery::Delivered { .. }) { 3.0 } else { 0.0 };
        let bend = if transfer.from == transfer.to { 14.0 } else { 0.0 };
        let way = Arrow::new(
            Point::new(start, self.y(transfer.from)),
            Point::new(end, self.tip_y(&transfer)),
            bend,
            gap,
        );
        Some(Message {
            label: Label::new(&[transfer.name], Font::SMALL),
            width: if event.item == self.moment.event().item { 2.5 } else { 1.5 },
            ..self.moment.arrow(&transfer, way)
        })
    }

    fn sign(&self, step: usize, event: Event) -> Option<space_time::Event> {
        let is_evidence = self.moment.evidence.is_some_and(|evidence| match event.item {
            Item::Message(index) => evidence.messages.contains(&index),
            Item::Operation(index) => evidence.operations.contains(&index),
            _ => false,
        });
        let mark = |kind| Sign::Mark(kind, self.moment.timeline.sentence(event));
        let sign = match event.item {
            Item::Fault(_) => {
                return Some(space_time::Event::new(
                    Point::new(self.x(step), self.area.y + 7.0),
                    mark(MarkKind::Fault),
                ));
            }
            Item::Message(index)
                if event.is_end && matches!(self.moment.message(index).delivery, Delivery::Lost { .. }) =>
            {
                return None;
            }
            _ if is_evidence => mark(MarkKind::Violation),
            Item::Operation(_) if event.is_end => mark(MarkKind::Operation),
            _ => Sign::Dot(2.5, None),
        };
        Some(space_time::Event::new(self.point(step)?, sign))
    }
}
