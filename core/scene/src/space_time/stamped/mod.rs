//! The figure of events with their clocks. If not all fit the width, it shows the latest.

mod annotations;
mod spacing;

use super::legend::Legend;
use super::message::{dashes, short_share};
use super::{Diagram, End, Event, Label, Lane, Message, Sign, Span, SpanKind};
use crate::arrows::Arrow;
use crate::figures::Canvas;
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::topology::symbols::kind_color;
use crate::{Anchor, Color, Font, Picture, Shape, flow};
use playground_engine::view::Relation;
use playground_engine::view::figure::stamped::{Arrival, Stamped, StampedEvent, StampedMessage};
use spacing::Spacing;

/// A narrower or lower figure has the small font.
const LARGE_SIZE: (f64, f64) = (520.0, 170.0);
/// The greatest distance between two lanes.
const LANE_PITCH_MAX: f64 = 300.0;
/// How far the line of a cut (a global snapshot) extends above its first process and below its last process, in pixels.
const CUT_OVERHANG: f64 = 24.0;

/// Draws events with their clocks, over the key and the formulas.
pub fn stamped(figure: &Stamped, canvas: &Canvas<'_>) -> Picture {
    let is_large = canvas.width >= LARGE_SIZE.0 && canvas.height >= LARGE_SIZE.1;
    let left = Lane::gutter(&figure.rows);
    let columns =
        if figure.columns.len() == figure.events.len() { figure.columns.clone() } else { columns(figure) };
    let Spacing { font, radius, stamp_height, first, pitch, used, hidden } =
        Spacing::fit(figure, &columns, canvas.width - left, is_large);
    let x = |column: usize| left + first + pitch * (column as f64 - hidden as f64);
    let heading = annotations::heading(figure, &x, left, canvas.width);

    let notes = notes(figure, canvas.width, font, figure.has_earlier || hidden > 0);
    let (margin, gaps) = (radius + stamp_height + 2.0, figure.rows.len().saturating_sub(1) as f64);
    let room = (canvas.height - heading.height - notes.height - 2.0 * margin) / gaps.max(1.0);
    let lane_pitch = room.min(LANE_PITCH_MAX).max(2.0 * radius + stamp_height + 8.0).floor();
    let y = |row: usize| margin + lane_pitch * row as f64;
    let centers: Vec<_> =
        figure.events.iter().zip(columns).map(|(it, column)| Point::new(x(column), y(it.row))).collect();

    let messages = figure.messages.iter().filter_map(|message| {
        let from = *centers.get(message.sent)?;
        let short_y =
            from.y + (y(message.to) - from.y) * short_share(figure.events[message.sent].row, message.to);
        let (to, end, gap) = match message.arrival {
            Arrival::Received(event) => (*centers.get(event)?, End::Delivered, radius + 2.0),
            Arrival::InFlight => (Point::new(x(used), short_y), End::InFlight, 0.0),
            Arrival::Lost => (Point::new(from.x + pitch * 0.6, short_y), End::Lost, 0.0),
        };
        let plain = Message::new(
            Arrow::avoiding(from, to, gap, &centers, radius + 4.0),
            end,
            message.tone.map_or_else(|| kind_color(canvas.meta, message.kind), Color::from),
        );
        let label = Label::new(&[&message.label], font);
        let width = if message.is_minor { 0.8 } else { 2.0 };
        Some(Message { width, dashes: dashes((end == End::InFlight).into()), label, ..plain })
    });
    let buffers = figure.buffers.iter().filter_map(|buffer| {
        let from = centers.get(buffer.from)?;
        let until = buffer.until.and_then(|event| centers.get(event)).map_or(canvas.width, |center| center.x);
        Some(Span::new(
            SpanKind::Buffer(Label::new(&[&buffer.label], Font::SMALL)),
            (from.x, until),
            from.y,
            18.0,
        ))
    });
    let events = figure.events.iter().zip(&centers).filter(|(_, at)| at.x > left).map(|(event, at)| {
        let StampedEvent { relation, is_harmful, is_on_cut, .. } = *event;
        let relation = relation.or(is_on_cut.then_some(Relation::Equal));
        let label = Label::new(&event.stamp, font.bold_if(relation == Some(Relation::Equal)));
        Event {
            at: *at,
            sign: Sign::Badge { text: event.badge.clone(), radius, relation, is_harmful },
            label,
        }
    });
    let mut diagram = Diagram {
        area: Rect { x: left, y: 0.0, w: canvas.width - left, h: 2.0 * margin + lane_pitch * gaps },
        lanes: figure.rows.iter().enumerate().map(|(row, name)| Lane::new(name, y(row))).collect(),
        spans: buffers.collect(),
        messages: messages.collect(),
        events: events.collect(),
        ..Diagram::default()
    }
    .with_clear_senders();
    diagram.place_labels();
    let mut picture = diagram.picture(canvas.width);
    picture.shapes.splice(..0, cut(figure, &diagram, &centers, (3.0 * radius).min(pitch / 2.0)));
    picture.shapes.insert(0, annotations::backdrop(figure, &diagram, &x, radius));
    picture.shapes.push(annotations::tones(figure, &centers, left, radius));
    flow::column([heading, picture, notes], 0.0, Anchor::Start)
}

/// Draws the line of the cut (a global snapshot), and shades its past. The line is translucent, so that overlapping arrows stay visible.
fn cut(figure: &Stamped, diagram: &Diagram, centers: &[Point], distance: f64) -> Vec<Shape> {
    let parts = cut_parts(figure, diagram, centers, distance).into_iter().map(|mut points| {
        let line = Shape::path(PathData::polyline(&points).0).stroke(Color::Accent, 8.0).opacity(0.35);
        points.extend([points[points.len() - 1], points[0]].map(|end| Point::new(diagram.area.x, end.y)));
        Shape::group([Shape::path(PathData::polyline(&points).0).fill(Color::AccentSoft), line])
    });
    parts.collect()
}

/// Returns the line of the cut (a global snapshot), as one polyline for each group of adjacent process rows that it includes.
/// In each row, the line passes through the event marked `is_on_cut`, or else `distance` pixels left of the first event after the cut.
fn cut_parts(figure: &Stamped, diagram: &Diagram, centers: &[Point], distance: f64) -> Vec<Vec<Point>> {
    let (area, mut parts, mut points) = (diagram.area, vec![], vec![]);
    let is_cut = |row: usize| row < figure.cut.len() && !figure.uncut_rows.contains(&row);
    for (row, lane) in diagram.lanes.iter().enumerate().filter(|(row, _)| is_cut(*row)) {
        let next =
            figure.events.iter().zip(centers).filter(|(event, _)| event.row == row).nth(figure.cut[row]);
        let x = next
            .map_or(area.right() - 4.0, |(event, at)| if event.is_on_cut { at.x } else { at.x - distance });
        let at = |below: f64| Point::new(x.max(area.x), lane.y + below);
        points.extend(points.is_empty().then(|| at(-CUT_OVERHANG)));
        points.push(at(0.0));
        if !is_cut(row + 1) {
            points.push(at(CUT_OVERHANG));
            parts.push(std::mem::take(&mut points));
        }
    }
    parts
}

/// Returns the column index of each event. Consecutive events share a column where possible, but an event is always to the right of
/// its process's earlier events, and of the earlier send event of any message that it receives or that was lost on the way to its process.
fn columns(figure: &Stamped) -> Vec<usize> {
    let (mut column, mut first, mut columns) = (0, 0, vec![]);
    for (index, event) in figure.events.iter().enumerate() {
        let is_awaited = |message: &StampedMessage| match message.arrival {
            Arrival::Lost => message.to == event.row,
            arrival => arrival == Arrival::Received(index),
        };
        if figure.events[first..index].iter().any(|other| other.row == event.row)
            || figure.messages.iter().any(|own| (first..index).contains(&own.sent) && is_awaited(own))
        {
            (column, first) = (column + 1, index);
        }
        // An arrow through an unrelated event looks like two arrows, one of which may seem to cross the cut backwards.
        if !figure.cut.is_empty() && passes_through_event(figure, &columns, column) {
            (column, first) = (column + 1, index);
        }
        columns.push(column);
    }
    columns
}

/// Returns whether the arrow to the next event, if that is in `column`, passes through the centre of an earlier one.
fn passes_through_event(figure: &Stamped, columns: &[usize], column: usize) -> bool {
    let index = columns.len();
    figure.messages.iter().filter(|message| message.arrival == Arrival::Received(index)).any(|message| {
        let (from, to, start) =
            (figure.events[message.sent].row, figure.events[index].row, columns[message.sent]);
        figure.events.iter().zip(columns).skip(message.sent).any(|(other, at)| {
            (from.min(to) + 1..from.max(to)).contains(&other.row)
                && (at - start) * to.abs_diff(from) == (column - start) * other.row.abs_diff(from)
        })
    })
}

/// Draws the key and the formulas.
fn notes(figure: &Stamped, width: f64, font: Font, is_cut: bool) -> Picture {
    let mut legend = Legend::new(width);
    let has_relations = figure.events.iter().any(|event| event.relation.is_some());
    if has_relations && !figure.key.is_empty() && figure.cut.is_empty() {
        for (relation, meaning) in [
            (Relation::Equal, "latest"),
            (Relation::Before, "happened before it"),
            (Relation::Concurrent, "concurrent"),
        ] {
            let sign =
                Sign::Badge { text: String::new(), radius: 6.0, relation: Some(relation), is_harmful: false };
            legend.add(Some(Event::new(Point::default(), sign).shape()), None, meaning);
        }
    }
    if is_cut || !figure.key.is_empty() {
        legend.note(if is_cut { "older events not shown" } else { "" });
    }
    let words = |text: &str, font| flow::paragraph(text, font, Color::Ink2, width, Anchor::Middle);
    let formulas = figure.formulas.iter().flat_map(|(expression, result)| {
        let parts = [words(&format!("{expression} ="), font), flow::text(result, font.bold(), Color::Ink)];
        flow::rows(parts, 4.0, Anchor::End, width)
    });
    let key = [annotations::legend(figure, width), words(&figure.key, Font::new(13.0)), legend.picture()];
    flow::column(key.into_iter().chain(formulas), 1.0, Anchor::Middle).centered_in(width)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cut_passes_through_its_events_and_leaves_out_the_rows_that_it_has_not_reached() {
        let mut figure = Stamped::new(["a", "b", "c"].map(String::from).into(), 1);
        figure.events = [0, 2].map(|row| StampedEvent::new(row, "", vec![])).into();
        (figure.events[0].is_on_cut, figure.cut, figure.uncut_rows) = (true, vec![0; 3], vec![1]);
        let diagram =
            Diagram { lanes: [100.0, 200.0, 300.0].map(|y| Lane::new("", y)).into(), ..Diagram::default() };
        assert_eq!(
            cut_parts(&figure, &diagram, &[Point::new(50.0, 100.0), Point::new(90.0, 300.0)], 10.0),
            [
                [76.0, 100.0, 124.0].map(|y| Point::new(50.0, y)),
                [276.0, 300.0, 324.0].map(|y| Point::new(80.0, y))
            ]
        );
    }

    #[test]
    fn the_legend_explains_relations_only_if_an_event_has_a_relation() {
        let mut figure = Stamped::new(vec!["a".into()], 1);
        figure.key = "a key".into();
        figure.events = vec![StampedEvent::new(0, "", vec![])];
        let is_explained = [None, Some(Relation::Equal)].map(|relation| {
            figure.events[0].relation = relation;
            format!("{:?}", notes(&figure, 600.0, Font::SMALL, false)).contains("concurrent")
        });
        assert_eq!(is_explained, [false, true]);
    }

    #[test]
    fn a_node_that_waits_in_vain_acts_after_the_loss() {
        let mut figure = Stamped::new(["a", "b"].map(String::from).into(), 1);
        figure.events = [1, 0, 1].map(|row| StampedEvent::new(row, "", vec![])).into();
        figure.messages = vec![StampedMessage::new(0, 0, Arrival::Lost, 0, "")];
        assert_eq!(columns(&figure), [0, 1, 1]);
    }

    #[test]
    fn an_arrow_beside_a_cut_avoids_the_event_between_its_ends() {
        let mut figure = Stamped::new(["a", "b", "c"].map(String::from).into(), 1);
        figure.events = [0, 1, 1, 1, 2].map(|row| StampedEvent::new(row, "", vec![])).into();
        figure.messages = vec![StampedMessage::new(0, 2, Arrival::Received(4), 0, "")];
        assert_eq!(columns(&figure), [0, 0, 1, 2, 2]);
        figure.cut = vec![0; 3];
        assert_eq!(columns(&figure), [0, 0, 1, 2, 3]);
    }
}
