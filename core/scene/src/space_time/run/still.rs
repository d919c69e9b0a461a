//! A whole range of steps for a handout or a slide. Each step has a numbered column, and a long range wraps like a score.

use super::order::end_step;
use super::page::column_times;
use super::{CLEARANCE, Columns, Grid, LANE_PITCH_MIN, Ordered, Run, titled_lane};
use crate::geometry::Point;
use crate::space_time::lane::HEADING_PADDING;
use crate::space_time::legend::sample;
use crate::space_time::{Diagram, End, Label, Message, Sign, Span, SpanKind};
use crate::{Anchor, Color, Font, Picture, Shape, Story, flow};
use playground_engine::id::{MessageId, NodeId};
use playground_engine::protocol::Meta;
use playground_engine::view::{Mark, MarkKind, RunExcerpt};
use std::collections::{BTreeMap, BTreeSet};

/// The radius of the circle around a Lamport time.
const BADGE_RADIUS: f64 = 11.0;
/// The picture grows wider than asked once its diagrams would be this many times as high as wide.
const ASPECT_MAX: f64 = 4.0;
/// The least width of a column of notes.
const NOTES_WIDTH: f64 = 400.0;

/// A range of steps to draw.
#[derive(Clone, Copy)]
pub struct Still<'a> {
    /// The system.
    pub meta: &'a Meta,
    /// The steps.
    pub excerpt: &'a RunExcerpt,
    /// The nodes with their names, in ascending order. Every node that takes part must be among them.
    pub lanes: &'a [(NodeId, String)],
    /// The width. A very long range exceeds it.
    pub width: f64,
    /// What the excerpt does not say.
    pub annotations: &'a Annotations,
}

/// What a reader who cannot step through the run needs to be told.
#[derive(Debug, Clone, Default)]
pub struct Annotations {
    /// Sentences under the diagram, in the order of their steps.
    pub notes: Vec<Note>,
    /// The steps from and until which some links are cut.
    pub partitions: Vec<(u64, Option<u64>)>,
    /// The messages that Byzantine nodes forged.
    pub forged: BTreeSet<MessageId>,
    /// The clocks of steps: the text in the event's circle, and the lines beside it.
    pub stamps: BTreeMap<u64, (String, Vec<String>)>,
    /// How to read the clocks.
    pub stamp_key: String,
    /// The names and colours of the topology at the last step.
    pub story: Story,
    /// The run's marks.
    pub marks: Vec<Mark>,
}

/// A sentence about a step.
#[derive(Debug, Clone)]
pub struct Note {
    /// The step.
    pub step: u64,
    /// The sentence.
    pub text: String,
    /// Whether the note describes a key step of the run, and so is drawn in bold.
    pub is_key: bool,
    /// Whether the note describes a violation, and so is drawn in bold and in the danger colour.
    pub is_harmful: bool,
}

/// Draws a range of steps as far as step `up_to`. Sizes and positions do not depend on `up_to`, so overlays line up.
pub fn still(still: &Still<'_>, up_to: u64) -> Picture {
    let Still { meta, excerpt, lanes, annotations, .. } = *still;
    let ordered = Ordered::by_step(excerpt.clone(), lanes.last().map_or(0, |(node, _)| node.index() + 1))
        .labelled(&annotations.marks);
    let story = &annotations.story;
    let lanes = Vec::from_iter(lanes.iter().map(|(node, name)| titled_lane(story, *node, name, still.width)));
    let run = Run::new(meta, story, &ordered, &lanes, 3);
    let number_width = Font::SMALL.width(&excerpt.last_step().to_string());
    let least = (number_width.max(12.0) + 6.0, (300.0 / lanes.len() as f64).clamp(LANE_PITCH_MIN, 64.0));
    let stamps = annotations.stamps.values().map(|(_, lines)| Label::new(lines, Font::SMALL).size());
    let (pitch, lane_pitch) =
        stamps.fold(least, |(x, y), (w, h)| (x.max(w + 4.0), y.max(2.0 * (h + BADGE_RADIUS + 2.0))));
    let (all, asked) = (ordered.column_count(), run.area(still.width, lane_pitch));
    let width = still.width.max((all as f64 * pitch * (asked.y + asked.h) / ASPECT_MAX).sqrt().ceil());
    let area = run.area(width, lane_pitch);
    let count = all.div_ceil(all.div_ceil(((area.w / pitch) as usize).max(2)));

    let parts = (0..all).step_by(count).map(|first| {
        let grid = Grid::new(&run, Columns { first, count }, area, false);
        let mut diagram = annotated(&grid, annotations);
        if up_to < excerpt.last_step() {
            cut(&mut diagram, &grid, up_to);
        }
        let own = annotations.notes.iter().filter(|note| grid.shows(note.step, Some(note.step)));
        let mut own: Vec<_> = own.cloned().chain(short_phases(&grid)).collect();
        own.sort_by_key(|note| note.step);
        flow::column([diagram.picture(width), notes(&own, width, number_width, up_to)], 6.0, Anchor::Start)
    });

    let mut legend = run.legend(width, |step| !annotations.stamps.contains_key(&step));
    legend.explain(&[Message { is_forged: !annotations.forged.is_empty(), ..sample() }]);
    if !annotations.partitions.is_empty() {
        legend.span(SpanKind::Partition, "partition: some links are cut");
    }
    legend.note(&annotations.stamp_key);
    legend.note("Numbers on the axis are steps. Time is not to scale.");
    if excerpt.messages.iter().any(|message| message.sent_step < excerpt.since) {
        legend.note(&format!("Arrows from step {} were sent then or earlier.", excerpt.since));
    }
    if run.phases.iter().flatten().count() < excerpt.phases.len() {
        legend.note("At most three phases at a time are shown.");
    }
    flow::column(parts.chain([legend.picture()]), 14.0, Anchor::Start)
}

/// Returns the diagram of some columns with step numbers, partitions, clocks and forgeries.
fn annotated(grid: &Grid<'_>, annotations: &Annotations) -> Diagram {
    let mut diagram =
        grid.diagram(if annotations.stamps.is_empty() { CLEARANCE } else { BADGE_RADIUS + 3.0 });
    let numbers = (grid.steps.0..=grid.steps.1).map(|step| (grid.x(step), step.to_string()));
    diagram.axis = vec![numbers.collect(), column_times(grid)];
    for (from, until) in &annotations.partitions {
        diagram.spans.push(Span::across(
            SpanKind::Partition,
            grid.interval(*from, *until),
            grid.area.grown(-1.0),
        ));
    }
    for (event, drawn) in grid.events().zip(&mut diagram.events) {
        if let Some((text, lines)) = annotations.stamps.get(&event.step) {
            let is_harmful = event.mark == Some(MarkKind::Violation);
            drawn.sign = Sign::Badge { text: text.clone(), radius: BADGE_RADIUS, relation: None, is_harmful };
            drawn.label = Label::new(lines, Font::SMALL);
        }
    }
    for (message, drawn) in grid.messages().zip(&mut diagram.messages) {
        drawn.is_forged = annotations.forged.contains(&message.id);
    }
    diagram.place_labels();
    diagram
}

/// Returns a note for each phase that begins in these columns and has no room for its name.
fn short_phases(grid: &Grid<'_>) -> impl Iterator<Item = Note> {
    grid.run.phases.iter().flatten().filter(|it| grid.shows(it.from, Some(it.from))).filter_map(|phase| {
        let (left, right) = grid.interval(phase.from, phase.until);
        let text = format!("Phase “{}” of {}", phase.phase, phase.instance);
        (Font::SMALL.width(&phase.phase) + HEADING_PADDING > right.min(grid.area.right()) - left)
            .then_some(Note { step: phase.from, text, is_key: false, is_harmful: false })
    })
}

/// Removes what happens after a step. A message that is in flight then does not show its end.
fn cut(diagram: &mut Diagram, grid: &Grid<'_>, step: u64) {
    let now = grid.x(step) + 0.45 * grid.area.w / grid.columns.count as f64;
    diagram.events.retain(|event| event.at.x < now);
    diagram.spans.retain(|span| span.area.x < now);
    diagram.spans.iter_mut().for_each(|span| span.area.w = span.area.w.min(now - span.area.x));
    for (message, drawn) in grid.messages().zip(&mut diagram.messages) {
        if end_step(message).is_none_or(|end| end > step)
            && let Some(part) = drawn.arrow.between(f64::MIN, now)
        {
            (drawn.arrow, drawn.end, drawn.was_held) = (part, End::InFlight, false);
            drawn.label.place.take_if(|place| place.center().x > now);
        }
    }
    diagram.messages.retain(|message| message.arrow.from.x < now);
}

/// Draws notes after their step numbers, in columns. Notes after step `up_to` are hidden, but keep their space.
fn notes(notes: &[Note], width: f64, number_width: f64, up_to: u64) -> Picture {
    let columns = (width / NOTES_WIDTH).floor().max(1.0);
    let (mut shapes, mut height) = (vec![], 0.0_f64);
    for (column, notes) in notes.chunks(notes.len().div_ceil(columns as usize).max(1)).enumerate() {
        let mut at = Point::new(width / columns * column as f64 + number_width, 12.0);
        for note in notes {
            let font = Font::SMALL.bold_if(note.is_key || note.is_harmful);
            let color = if note.is_harmful { Color::Danger } else { Color::Ink };
            let mut lines =
                vec![Shape::text(at, Anchor::End, Font::SMALL, &note.step.to_string()).fill(Color::Ink3)];
            for line in font.wrap(&note.text, width / columns - number_width - 24.0) {
                lines.push(Shape::text(Point::new(at.x + 8.0, at.y), Anchor::Start, font, &line).fill(color));
                at.y += font.line_height();
            }
            shapes.extend(lines.into_iter().filter(|_| note.step <= up_to));
        }
        height = height.max(at.y - 12.0);
    }
    Picture::new(width, height, shapes)
}
