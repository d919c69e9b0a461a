//! A whole diagram: its layers, its axis and the places of its labels.

use super::{End, Event, Lane, Message, Span, event, message};
use crate::arrows::{Arrow, Labels, places_around};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::{Anchor, Color, Font, Picture, Shape};
use playground_engine::self_check;

/// The height of a line of the axis.
pub(super) const AXIS_LINE: f64 = 17.0;
/// The height that labels leave free for a lane's name.
const NAME_HEIGHT: f64 = 20.0;
/// Among more messages than this there is no room for their labels.
pub(super) const LABELLED_MESSAGES_MAX: usize = 300;
/// Among more messages than this, a broadcast is labelled only once.
const ALL_LABELLED_MAX: usize = 12;
/// Side length of the square around a lost message's cross. Another label in this square would seem to name the lost
/// message.
const CROSS_ROOM: f64 = 44.0;

/// The parts of a space-time diagram, at their positions.
#[derive(Debug, Clone, Default)]
pub struct Diagram {
    /// The area of the lanes, right of their names. Messages and spans are cut at its left and right edge.
    pub area: Rect,
    /// The lanes, from the top.
    pub lanes: Vec<Lane>,
    /// The intervals, from back to front.
    pub spans: Vec<Span>,
    /// The messages.
    pub messages: Vec<Message>,
    /// The events.
    pub events: Vec<Event>,
    /// The lines of text under the area, each text with its x. The first line has grid lines.
    pub axis: Vec<Vec<(f64, String)>>,
    /// Whether messages that look alike are one path, which is fast but cannot be clicked.
    pub is_dense: bool,
}

impl Diagram {
    /// Returns the y below the axis.
    pub fn bottom(&self) -> f64 {
        self.area.y + self.area.h + AXIS_LINE * self.axis.len() as f64
    }

    /// Restarts on its sender's lane each arrow that would enter at the left edge on another lane, and so seem to come from there.
    #[must_use]
    pub(crate) fn with_clear_senders(mut self) -> Self {
        for index in 0..self.messages.len() {
            let arrow = self.messages[index].arrow;
            if self.enters_on_other_lane(&arrow) {
                self.messages[index].arrow = Arrow::straight(Point::new(self.area.x, arrow.from.y), arrow.to);
            }
        }
        self
    }

    /// Returns whether the left edge clips `arrow` near a lane that is not its sender's.
    fn enters_on_other_lane(&self, arrow: &Arrow) -> bool {
        let reach = self.area.h / self.lanes.len().max(1) as f64 / 3.0;
        let is_near = |lane: &Lane, point: Point| (lane.y - point.y).abs() < reach;
        arrow.from.x < self.area.x
            && arrow.between(self.area.x, self.area.right()).is_some_and(|visible| {
                self.lanes.iter().any(|lane| is_near(lane, visible.from) && !is_near(lane, arrow.from))
            })
    }

    /// Draws the diagram.
    pub fn picture(&self, width: f64) -> Picture {
        Picture::new(width, self.bottom(), self.layers())
    }

    /// Draws the backdrop, the messages and the events.
    pub fn layers(&self) -> [Shape; 3] {
        let messages = if self.is_dense {
            message::merged(&self.messages, self.area)
        } else {
            let arrows = self.messages.iter().map(|message| message.shape(self.area));
            Shape::group(arrows.chain(self.spans.iter().filter_map(Span::label_shape)))
        };
        [self.backdrop(), messages, event::merged(&self.events).class("spacetime-dots")]
    }

    /// Draws the axis, the lanes and the spans.
    pub fn backdrop(&self) -> Shape {
        self_check!(
            !self.messages.iter().any(|message| self.enters_on_other_lane(&message.arrow)),
            "a clipped arrow begins on the lane of another process"
        );
        let pitch = self.area.h / self.lanes.len().max(1) as f64;
        // The names of thin lanes would overlap, so only some are written.
        let interval = (11.0 / pitch).ceil().max(1.0) as usize;
        let lanes = self
            .lanes
            .iter()
            .enumerate()
            .map(|(row, lane)| lane.shape(self.area, pitch, row % interval == 0));
        let spans = self.spans.iter().filter_map(|span| span.shape(self.area));
        Shape::group([self.axis(), Shape::group(lanes), Shape::group(spans)])
    }

    /// Leaves out a text that would touch the one before it, or pass the right edge.
    fn axis(&self) -> Shape {
        let (mut grid, mut shapes) = (PathData::default(), vec![]);
        let bottom = self.area.y + self.area.h;
        for (line, texts) in self.axis.iter().enumerate() {
            let mut free_from = 0.0;
            for (x, text) in texts {
                let half = Font::SMALL.width(text) / 2.0;
                if line == 0 {
                    grid.push('M', Point::new(*x, bottom + 2.0)).push('L', Point::new(*x, self.area.y));
                }
                if x - half >= free_from && x + half <= self.area.right() {
                    free_from = x + half + 5.0;
                    let at = Point::new(*x, bottom + AXIS_LINE * line as f64 + 14.0);
                    shapes.push(Shape::text(at, Anchor::Middle, Font::SMALL, text).fill(Color::Ink3));
                }
            }
        }
        let grid = (!grid.0.is_empty())
            .then(|| Shape::path(grid.0).stroke(Color::Hairline, 1.0).dashes(&[2.0, 3.0]));
        Shape::group(grid.into_iter().chain(shapes))
    }

    /// Finds room for the labels. Those of events choose first, because they matter most.
    pub(crate) fn place_labels(&mut self) {
        self.place_labels_with(Labels::place_clear, &[]);
    }

    /// Like [`Self::place_labels`], but `choose` picks one of the possible places for a message's label.
    /// An event's label may also keep each of `gaps` to the side of its event. Returns how often a line crosses a label.
    pub(crate) fn place_labels_with(
        &mut self,
        choose: fn(&mut Labels, &[Rect]) -> Option<Rect>,
        gaps: &[f64],
    ) -> usize {
        // The label of a first event may stand between the names of the lanes.
        let (area, mut labels) = (self.area, Labels::new(Rect { x: 0.0, w: self.area.right(), ..self.area }));
        for lane in &self.lanes {
            labels.avoid(Rect { x: 0.0, y: lane.y - NAME_HEIGHT / 2.0, w: area.x, h: NAME_HEIGHT });
            labels.avoid_line(&[area.x, area.right()].map(|x| Point::new(x, lane.y)));
        }
        self.messages.iter().for_each(|message| labels.avoid_line(&message.arrow.points()));
        for event in &self.events {
            labels.avoid(Rect::around(event.at, 0.0, 0.0).grown(event.radius()));
        }
        let lowest = self.lanes.iter().skip(1).next_back().map(|lane| lane.y);
        for event in self.events.iter_mut().filter(|event| !event.label.lines.is_empty()) {
            let (at, radius) = (event.at, event.radius());
            event.label.place_among(&mut labels, |size| {
                let around = places_around(at, radius, size, Some(at.y) != lowest);
                let shifts = gaps.iter().flat_map(|gap| [-1.0, 1.0].map(|side| side * (size.0 / 2.0 + gap)));
                // The first two places are centred on the event.
                let centred = [around[0], around[1]];
                let beside =
                    shifts.flat_map(|shift| centred.map(|place| Rect { x: place.x + shift, ..place }));
                around.into_iter().chain(beside).map(|place| Rect { x: place.x.max(0.0), ..place }).collect()
            });
        }
        self.spans.iter_mut().for_each(|span| span.place_label(area, &mut labels));
        if self.messages.len() > LABELLED_MESSAGES_MAX {
            return labels.crossings;
        }
        for at in self.messages.iter().flat_map(|it| it.signs().map(|(at, _)| at).chain([it.arrow.to])) {
            labels.avoid(Rect::around(at, 13.0, 13.0));
        }
        let (mut labelled, has_room) = (vec![], self.messages.len() <= ALL_LABELLED_MAX);
        let lost = self.messages.iter().filter(|message| message.end == End::Lost);
        let crosses = Vec::from_iter(lost.map(|message| {
            (Rect::around(message.arrow.to, CROSS_ROOM, CROSS_ROOM), message.label.lines.clone())
        }));
        // Thick arrows matter more, so their labels choose first.
        let mut messages = Vec::from_iter(&mut self.messages);
        messages.sort_by(|one, other| other.width.total_cmp(&one.width));
        for Message { arrow, label, .. } in messages {
            let broadcast = (arrow.from, label.lines.clone());
            if !label.lines.is_empty()
                && (has_room || !labelled.contains(&broadcast))
                && let Some(visible) = arrow.between(area.x, area.right())
            {
                let (width, height) = label.size();
                let mut places = visible.label_places(width, height);
                places.retain(|place| {
                    crosses.iter().all(|(room, lines)| *lines == label.lines || !room.overlaps(place))
                });
                label.place = choose(&mut labels, &places);
                labelled.extend(label.place.map(|_| broadcast));
            }
        }
        labels.crossings
    }
}

/// Lines of text beside a part of a diagram.
#[derive(Debug, Clone)]
pub struct Label {
    lines: Vec<String>,
    font: Font,
    /// `None` if it has no room.
    pub(super) place: Option<Rect>,
    /// The place of the second line, if the two lines stand apart.
    second_place: Option<Rect>,
}

impl Label {
    /// No text.
    pub const NONE: Self = Self { lines: vec![], font: Font::SMALL, place: None, second_place: None };

    /// Creates a label without a place. Empty lines are left out.
    pub fn new(lines: &[impl AsRef<str>], font: Font) -> Self {
        let lines = lines.iter().map(|line| line.as_ref().to_owned()).filter(|line| !line.is_empty());
        Self { lines: lines.collect(), font, ..Self::NONE }
    }

    /// Centres the label on a point.
    #[must_use]
    pub fn at(self, center: Point) -> Self {
        let (width, height) = self.size();
        Self { place: Some(Rect::around(center, width, height)), ..self }
    }

    pub(super) fn size(&self) -> (f64, f64) {
        self.size_of(&self.lines)
    }

    fn size_of(&self, lines: &[String]) -> (f64, f64) {
        let width = lines.iter().map(|line| self.font.width(line) + 3.0).fold(0.0, f64::max);
        (width, lines.len() as f64 * (self.font.size + 2.0))
    }

    /// Takes the best of the `places` for a size. Two lines stand apart if they find no clear place together.
    fn place_among(&mut self, labels: &mut Labels, places: impl Fn((f64, f64)) -> Vec<Rect>) {
        if self.lines.len() != 2 {
            self.place = labels.place_best(&places(self.size()));
        } else if let Some(place) = labels.place_clear(&places(self.size())) {
            self.place = Some(place);
        } else {
            // The second line is the longer one, and so has fewer clear places.
            self.second_place = labels.place_best(&places(self.size_of(&self.lines[1..])));
            self.place = labels.place_best(&places(self.size_of(&self.lines[..1])));
        }
    }

    pub(super) fn shapes(&self) -> impl Iterator<Item = Shape> {
        self.lines.iter().enumerate().filter_map(|(index, line)| {
            let (place, row) = match (self.place?, self.second_place) {
                (_, Some(own)) if index == 1 => (own, 0),
                (shared, _) => (shared, index),
            };
            let at = Point::new(place.center().x, place.y + (self.font.size + 2.0) * (row as f64 + 0.5));
            Some(Shape::label(at, Anchor::Middle, self.font, line).fill(if index == 0 {
                Color::Ink
            } else {
                Color::Ink2
            }))
        })
    }

    /// Draws the text on a background that fades the lines under it, so that an arrow can still be followed.
    pub(crate) fn backed(&self) -> impl Iterator<Item = Shape> {
        let places = self.place.into_iter().chain(self.second_place);
        places.map(|place| Shape::rect(place, 3.0).tint(Color::Page, 0.7)).chain(self.shapes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clipped_arrow_does_not_begin_on_the_lane_of_a_bystander() {
        let start = |sent_x| {
            let arrow = Arrow::straight(Point::new(sent_x, 50.0), Point::new(100.0, 250.0));
            let diagram = Diagram {
                area: Rect { x: 0.0, y: 0.0, w: 300.0, h: 300.0 },
                lanes: [50.0, 150.0, 250.0].map(|y| Lane::new("", y)).into(),
                messages: vec![Message::new(arrow, End::Delivered, Color::Ink)],
                ..Diagram::default()
            };
            diagram.with_clear_senders().messages[0].arrow.between(0.0, 300.0).unwrap().from.y.round()
        };
        assert_eq!([-100.0, -25.0, 20.0].map(start), [50.0, 90.0, 50.0]);
    }

    #[test]
    fn a_label_keeps_away_from_the_cross_of_another_message() {
        let arrow = Arrow::straight(Point::new(0.0, 100.0), Point::new(300.0, 100.0));
        let alive = Message {
            label: Label::new(&["alive"], Font::SMALL),
            ..Message::new(arrow, End::Delivered, Color::Ink)
        };
        let area = Rect { x: 0.0, y: 0.0, w: 300.0, h: 200.0 };
        let mut diagram = Diagram { area, messages: vec![alive], ..Diagram::default() };
        diagram.place_labels();
        let before = diagram.messages[0].label.place.unwrap();
        let cross = Point::new(before.center().x, before.y - 12.0);
        diagram.messages.push(Message::new(Arrow::straight(Point::default(), cross), End::Lost, Color::Ink));
        diagram.place_labels();
        assert!(
            !diagram.messages[0].label.place.unwrap().overlaps(&Rect::around(cross, CROSS_ROOM, CROSS_ROOM))
        );
    }
}
