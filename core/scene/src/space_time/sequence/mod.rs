//! The figure of messages in labelled phases. Phases that do not fit the width go on in another diagram below.

mod columns;
mod tally;

use super::lane::TWO_LINES;
use super::legend::{Legend, sample};
use super::message::{dashes, short_share};
use super::{Diagram, End, Lane, Message, Span, SpanKind};
use crate::arrows::Arrow;
use crate::figures::Canvas;
use crate::geometry::{Point, Rect};
use crate::topology::symbols::kind_color;
use crate::{Anchor, Color, Font, Picture, Shape, flow};
use columns::{Column, SCALES, Scale, threshold_text};
use playground_engine::view::figure::sequence::{self as view, Band, Fate, Sequence, Tally};

/// The least and the greatest distance between two lanes.
const PITCH: (f64, f64) = (22.0, 84.0);
/// The room for a role, a fault or the state in an outcome.
const WORD_WIDTH: f64 = 66.0;
/// The least room for the detail of an outcome.
const DETAIL_WIDTH: f64 = 76.0;
/// The height of the stages' headings, and of the thresholds.
const HEADING_HEIGHT: f64 = 20.0;
/// The least height of a figure with large text and a full legend.
const TALL: f64 = 280.0;
/// The least width at which roles may stand beside the names.
const WIDE: f64 = 400.0;

/// Draws a sequence diagram of messages grouped into protocol phases, with a legend. If it is too tall, the first phases may be omitted.
pub fn sequence(figure: &Sequence, canvas: &Canvas<'_>) -> Picture {
    let (whole, lines) = draw(figure, canvas);
    if lines > 1
        && whole.height > canvas.height
        && let Some((shorter, 1)) = without_opening(figure).map(|rest| draw(&rest, canvas))
    {
        return shorter;
    }
    whole
}

/// Returns a copy of `figure` without the leading phases that have neither a quorum count nor the current message.
/// Returns `None` if no phase can be omitted.
fn without_opening(figure: &Sequence) -> Option<Sequence> {
    let mut rest = figure.clone();
    let [first, _, ..] = &mut rest.stages[..] else { return None };
    let is_needed =
        |band: &Band| !band.tallies.is_empty() || band.arrows.iter().any(|arrow| arrow.is_current);
    let count = first.bands.iter().position(is_needed).filter(|count| *count > 0)?;
    let names = Vec::from_iter(first.bands.drain(..count).map(|band| band.label));
    rest.note = format!("Not shown: {}. {}", names.join(", "), figure.note).trim_end().to_owned();
    Some(rest)
}

/// Draws all phases, wrapping them onto several rows of diagrams if necessary. Returns the picture and the number of rows.
fn draw(figure: &Sequence, canvas: &Canvas<'_>) -> (Picture, usize) {
    let legend = legend(figure, canvas);
    // Room for a second line keeps the lanes still when the legend grows.
    let height = canvas.height - 6.0 - legend.height.max(if canvas.height >= TALL { 38.0 } else { 18.0 });
    let mut layout = Layout::new(figure, canvas, height, false);
    if layout.height() > height && canvas.width >= WIDE {
        let low = Layout::new(figure, canvas, height, true);
        if low.height() < layout.height() {
            layout = low;
        }
    }
    let diagrams = (0..layout.lines.len()).map(|line| layout.picture(line));
    (flow::column(diagrams.chain([legend]), 6.0, Anchor::Start), layout.lines.len())
}

struct Layout<'a> {
    figure: &'a Sequence,
    canvas: &'a Canvas<'a>,
    scale: Scale,
    /// The phases of each diagram.
    lines: Vec<Vec<Column<'a>>>,
    /// The area of the lanes in each diagram.
    area: Rect,
    pitch: f64,
}

impl<'a> Layout<'a> {
    /// In a low layout, the texts at both ends of a lane take one line each.
    fn new(figure: &'a Sequence, canvas: &'a Canvas<'a>, height: f64, is_low: bool) -> Self {
        let beside = if is_low { WORD_WIDTH } else { 0.0 };
        let names = figure.rows.iter().filter(|row| !(is_low && row.is_group)).map(|row| &row.name);
        let x = (Lane::gutter(names) + beside).max(WORD_WIDTH);
        let outcomes = figure.rows.iter().filter_map(|row| row.outcome.as_ref());
        let detail = outcomes.map(|it| Font::new(13.0).bold().width(&it.detail)).fold(DETAIL_WIDTH, f64::max);
        let room =
            |scale: &Scale| canvas.width - x - if scale.has_outcomes { 8.0 + beside + detail } else { 1.0 };
        let count = |scale: &Scale| scale.lines(figure, x, room(scale)).len();
        let scale = SCALES
            .into_iter()
            .skip((is_low || canvas.height < TALL).into())
            .min_by_key(count)
            .unwrap_or(SCALES[3]);
        let lines = scale.lines(figure, x, room(&scale));
        let name_lines =
            lines.iter().flatten().map(|column| scale.name_lines(column).len()).max().unwrap_or(1);
        let y = 2.0 * HEADING_HEIGHT + name_lines as f64 * (scale.font + 3.0) + 3.0;
        let rows = figure.rows.len().max(1) as f64;
        let (least, most) = if is_low { (PITCH.0, TWO_LINES - 1.0) } else { (TWO_LINES, PITCH.1) };
        let pitch = (((height + 6.0) / lines.len() as f64 - y - 6.0) / rows).floor().clamp(least, most);
        Self { figure, canvas, scale, lines, area: Rect { x, y, w: room(&scale), h: pitch * rows }, pitch }
    }

    fn height(&self) -> f64 {
        (self.area.y + self.area.h) * self.lines.len() as f64
    }

    fn y(&self, row: usize) -> f64 {
        (self.area.y + self.pitch * (row as f64 + 0.5)).round()
    }

    fn picture(&self, line: usize) -> Picture {
        let Self { figure, scale, area, .. } = *self;
        let lanes = figure.rows.iter().enumerate().map(|(index, row)| Lane {
            y: self.y(index),
            row: row.clone(),
            ..Lane::default()
        });
        let (mut diagram, mut front) =
            (Diagram { area, lanes: lanes.collect(), ..Diagram::default() }, vec![]);
        // Roles are those of the latest stage. Beside earlier stages alone they would be wrong.
        if self.lines[line].last().map(|column| column.stage) != figure.stages.last() {
            diagram.lanes.iter_mut().for_each(|lane| (lane.row.role, lane.row.is_leader) = ("", false));
        }
        for columns in self.lines[line].chunk_by(|a, b| std::ptr::eq(a.stage, b.stage)) {
            let Column { stage: view::Stage { title, detail, .. }, x, .. } = columns[0];
            let long = if detail.is_empty() { title.clone() } else { format!("{title}: {detail}") };
            let area = Rect { x, y: 0.0, w: columns.iter().map(|it| it.width).sum(), h: HEADING_HEIGHT };
            diagram.spans.push(Span { area, kind: SpanKind::Heading(long, title.clone()) });
        }
        let reached =
            self.lines.iter().flatten().rfind(|column| has_begun(column.band)).map(|column| column.index);
        for column in &self.lines[line] {
            let Column { band, x, width, index, .. } = *column;
            let (tone, ends) = (kind_color(self.canvas.meta, band.kind), (x + 1.0, x + width - 1.0));
            // Only the phase strip marks the current phase, since one step can begin several phases.
            let (shade, rule) = if Some(index) <= reached { (0.08, 1.0) } else { (0.025, 0.35) };
            diagram.spans.push(Span::across(SpanKind::Shade(tone, shade), ends, area));
            diagram.spans.push(Span::new(SpanKind::Shade(tone, rule), ends, area.y - 1.5, 3.0));
            let tally_x = ends.1 - scale.tally_width(band);
            for arrow in &band.arrows {
                let message = self.message(arrow, (x, tally_x - 1.0), tone);
                if arrow.is_current {
                    // The current message is highlighted and drawn on top, so that it can be followed through a crowded phase.
                    let highlight =
                        Shape::path(message.arrow.shaft()).stroke(Color::Changed, 11.0).round_caps();
                    front.insert(0, Shape::group([highlight, message.shape(area)]));
                } else {
                    diagram.messages.push(message);
                }
            }
            front.push(self.heading(column, Some(index) <= reached));
            front.push(Shape::group(band.tallies.iter().map(|(row, it)| {
                tally::tally(figure, band, *it, scale, tone)
                    .translate(Point::new(tally_x.midpoint(ends.1), self.y(*row)))
            })));
        }
        if scale.has_outcomes && line + 1 == self.lines.len() {
            front.extend(diagram.lanes.iter().filter_map(|lane| self.outcome(lane)));
        }
        Picture::new(self.canvas.width, diagram.bottom(), diagram.layers().into_iter().chain(front))
    }

    fn message(&self, arrow: &view::Arrow, (left, right): (f64, f64), tone: Color) -> Message {
        // Arrows that meet at a lane end a little apart, so that their heads can be counted.
        let apart = (arrow.from as f64 - arrow.to as f64).clamp(-3.0, 3.0) * (self.pitch / 24.0).min(2.5);
        let whole = Arrow::straight(
            Point::new(left, self.y(arrow.from)),
            Point::new(right, self.y(arrow.to) + apart),
        );
        let share = if arrow.fate == Fate::Delivered { 1.0 } else { short_share(arrow.from, arrow.to) };
        let width = if arrow.is_current { 2.8 } else { self.scale.font / 10.0 };
        Message { arrow: whole.part(0.0, share), color: tone, width, ..look(arrow) }
    }

    /// Draws a phase's name and threshold.
    fn heading(&self, column: &Column<'_>, is_reached: bool) -> Shape {
        let (x, bottom) = (column.x + column.width / 2.0, self.area.y - HEADING_HEIGHT);
        let font = Font::new(self.scale.font).bold_if(is_reached);
        let name = self.scale.name_lines(column).into_iter().rev().enumerate().map(|(index, line)| {
            let at = Point::new(x, bottom - (index as f64 + 0.6) * (font.size + 3.0));
            Shape::label(at, Anchor::Middle, font, line).fill(if is_reached {
                Color::Ink
            } else {
                Color::Ink3
            })
        });
        let threshold = column.band.threshold.map(|threshold| {
            let text = threshold_text(threshold, column.width);
            Shape::label(Point::new(x, bottom + 8.0), Anchor::Middle, Font::SMALL, &text).fill(Color::Ink2)
        });
        Shape::group(name.chain(threshold))
    }

    /// Draws how far a node has got, at the end of its lane.
    fn outcome(&self, lane: &Lane) -> Option<Shape> {
        let view::Outcome { state, detail, is_harmful } = lane.row.outcome.as_ref()?;
        let (indent, half) = if self.pitch < TWO_LINES { (WORD_WIDTH, 0.0) } else { (0.0, 8.0) };
        let text = |dx: f64, dy: f64, is_bold: bool, text: &str| {
            let font = Font::new((self.scale.font - 2.0).max(12.0)).bold_if(is_bold);
            let at = Point::new(self.area.right() + 8.0 + dx, lane.y + dy);
            Shape::label(at, Anchor::Start, font, text).fill(if *is_harmful {
                Color::Danger
            } else {
                Color::Ink
            })
        };
        Some(Shape::group([text(0.0, -half, *is_harmful, state), text(indent, half, true, detail)]))
    }
}

/// Returns whether anything has been sent or counted in a phase.
fn has_begun(band: &Band) -> bool {
    !band.arrows.is_empty() || band.tallies.iter().any(|(_, tally)| matches!(tally, Tally::Count(1..)))
}

/// Returns an arrow's message without its position and colour.
fn look(arrow: &view::Arrow) -> Message {
    let end = match arrow.fate {
        Fate::Delivered => End::Delivered,
        Fate::InFlight => End::InFlight,
        Fate::Lost => End::Lost,
    };
    Message { end, dashes: dashes(arrow.value.unwrap_or(0)), is_forged: arrow.is_forged, ..sample() }
}

fn legend(figure: &Sequence, canvas: &Canvas<'_>) -> Picture {
    let mut legend = Legend::new(canvas.width);
    for (index, value) in figure.values.iter().enumerate() {
        let meaning =
            value.meaning.split(',').next().filter(|_| canvas.height < TALL).unwrap_or(&value.meaning);
        let arrow = (figure.values.len() > 1).then(|| Message { dashes: dashes(index), ..sample() });
        legend.add(Some(tally::tag(figure, index, 12.0, 14.0)), arrow, meaning);
    }
    legend.explain(&figure.bands().flat_map(|band| &band.arrows).map(look).collect::<Vec<_>>());
    if figure.rows.iter().any(|row| row.is_group) {
        legend.note("%: share of the group at the threshold.");
    }
    legend.note(&figure.note);
    legend.picture()
}
