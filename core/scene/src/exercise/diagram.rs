//! A typed space-time diagram, with its cuts and the evidence for one answer.

use super::columns::Columns;
use super::labels::{self, BROADCAST_TONES, FONT, is_alike};
use crate::arrows::{Arrow, Labels};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::space_time::{self, Label, Lane, Sign, ring, short_share};
use crate::{Anchor, Color, Font, Picture, Shape};
use playground_engine::view::Relation;
use playground_exercise::Evidence;
use playground_exercise::diagram::{Diagram, End, Message, Spot};

const LANE_PITCH: f64 = 96.0;
/// The room above the first line and under the last.
const MARGIN: f64 = 52.0;
/// The room for the names of the cuts, above the margin.
const CUT_NAME_HEIGHT: f64 = 18.0;
/// The radius of a cut's corners. A wider curve could cross an arrow twice.
const CUT_RADIUS: f64 = 18.0;
const COLUMN_WIDTH_MAX: f64 = 130.0;
/// The factors by which a diagram's width and height grow, until no line crosses a label.
const GROWTHS: [(f64, f64); 8] =
    [(1.0, 1.0), (1.2, 1.0), (1.0, 1.3), (1.2, 1.3), (1.5, 1.3), (1.2, 1.7), (1.6, 1.7), (2.0, 2.0)];
/// A diagram with more events is too large to grow.
const GROWING_EVENTS_MAX: usize = 40;
const DOT_RADIUS: f64 = 5.0;
/// The distance from an event within which the pointer means that event.
const REACH: f64 = 16.0;

/// A diagram at its positions.
pub struct DiagramLayout<'a> {
    diagram: &'a Diagram,
    evidence: &'a Evidence,
    /// The lines of each event's label.
    labels: Vec<[String; 2]>,
    /// The first arrow of each broadcast that has a colour.
    broadcasts: Vec<&'a Message>,
    /// The centre of each event.
    points: Vec<Point>,
    columns: Columns<'a>,
    column_width: f64,
    lane_pitch: f64,
    /// The area of the lines, right of their names.
    area: Rect,
}

impl<'a> DiagramLayout<'a> {
    /// Lays out a diagram. It is wider than `width`, or higher than usual, only if its labels need that.
    pub fn new(diagram: &'a Diagram, evidence: &'a Evidence, width: f64) -> Self {
        let clocks = match evidence {
            Evidence::Clocks(clocks) => *clocks,
            Evidence::Concurrent(..) => diagram.vector_clocks(),
            _ => diagram.shown_clocks,
        };
        let broadcasts = labels::broadcasts(diagram);
        let labels = labels::of_events(diagram, clocks, &broadcasts);
        let (rooms, least_width) = labels::rooms(diagram, &labels, &broadcasts);
        let columns = Columns::new(diagram, rooms);
        let (left, count) = (Lane::gutter(&diagram.processes), columns.count());
        let column_width = ((width - left - 1.0) / count).clamp(least_width, COLUMN_WIDTH_MAX);
        let top = if diagram.cuts.is_empty() { 0.0 } else { CUT_NAME_HEIGHT };
        let mut layout = Self {
            diagram,
            evidence,
            labels,
            broadcasts,
            points: vec![],
            columns,
            column_width,
            lane_pitch: LANE_PITCH,
            area: Rect { x: left, y: top, w: 0.0, h: 0.0 },
        };
        let mut best = (usize::MAX, GROWTHS[0]);
        for growth in GROWTHS.into_iter().filter(|_| diagram.events.len() <= GROWING_EVENTS_MAX) {
            layout.resize(column_width, growth);
            match layout.labelled_parts().1 {
                0 => return layout,
                crossings if crossings < best.0 => best = (crossings, growth),
                _ => {}
            }
        }
        layout.resize(column_width, best.1);
        layout
    }

    fn resize(&mut self, column_width: f64, (wider, higher): (f64, f64)) {
        (self.column_width, self.lane_pitch) = (wider * column_width, higher * LANE_PITCH);
        self.area.w = self.columns.count() * self.column_width;
        self.area.h = 2.0 * MARGIN + self.lane_pitch * (self.diagram.processes.len() - 1) as f64;
        let events = self.diagram.events.iter().enumerate();
        self.points = events.map(|(index, own)| self.at(self.columns.of_event(index), own.process)).collect();
    }

    /// Returns what the pointer means at a point of the picture; `None` away from the lines.
    pub fn spot_at(&self, at: Point) -> Option<Spot> {
        let process =
            (0..self.diagram.processes.len()).find(|own| (self.y(*own) - at.y).abs() < LANE_PITCH / 4.0)?;
        let events = || self.diagram.events_of(process);
        let gap =
            Spot::Gap { process, position: events().filter(|event| self.points[*event].x < at.x).count() };
        let event = events().find(|event| (self.points[*event].x - at.x).abs() < REACH);
        (at.x >= self.area.x).then(|| event.map_or(gap, Spot::Event))
    }

    /// Returns the centre of the event at `index`.
    pub fn point(&self, index: usize) -> Point {
        self.points[index]
    }

    /// Returns where the cut at `index` crosses the line of a process.
    pub fn cut_point(&self, index: usize, process: usize) -> Point {
        self.cut_corners(index)[process + 1]
    }

    /// Returns the events and messages with their labels, and how often a line crosses a label.
    fn labelled_parts(&self) -> (space_time::Diagram, usize) {
        let Self { diagram, area, .. } = self;
        let events =
            self.points.iter().zip(&self.labels).enumerate().map(|(index, (at, lines))| space_time::Event {
                at: *at,
                sign: Sign::Dot(
                    if diagram.events[index].is_crash() { 0.0 } else { DOT_RADIUS },
                    self.relation(index),
                ),
                label: Label::new(lines, FONT),
            });
        let mut parts = space_time::Diagram {
            area: *area,
            lanes: diagram
                .processes
                .iter()
                .enumerate()
                .map(|(row, name)| Lane::new(name, self.y(row)))
                .collect(),
            messages: self.messages(),
            events: events.collect(),
            ..space_time::Diagram::default()
        };
        // Labels avoid the lines of messages, so the pieces of the cuts are among those while the labels are placed.
        let corners = Vec::from_iter((0..diagram.cuts.len()).map(|index| self.cut_corners(index)));
        let pieces =
            corners.iter().flat_map(|own| own.windows(2)).map(|ends| Arrow::straight(ends[0], ends[1]));
        // The head of an arrow counts as a further line.
        let heads = Vec::from_iter(parts.messages.iter().map(|own| own.arrow.part(0.85, 1.0)));
        parts.messages.extend(
            pieces
                .chain(heads)
                .map(|piece| space_time::Message::new(piece, space_time::End::Bare, Color::Ink)),
        );
        let crossings = parts.place_labels_with(Labels::place_best, &[6.0, 18.0]);
        parts.messages.truncate(diagram.messages.len());
        (parts, crossings)
    }

    /// Draws the diagram.
    pub fn picture(&self) -> Picture {
        let Self { diagram, area, .. } = self;
        let [_, messages, events] = self.labelled_parts().0.layers();
        let lines = (0..diagram.processes.len()).map(|process| self.line(process));
        let cuts = (0..diagram.cuts.len()).map(|index| self.cut(index));
        let under = [Shape::group(lines), Shape::group(cuts), self.chain_along_lines()];
        let rings = self.ringed().into_iter().map(|event| ring(self.points[event], DOT_RADIUS + 3.5));
        // An arrow's own small cross is easily missed on paper.
        let lost = diagram.messages.iter().filter(|own| own.end == End::Lost);
        let crosses = lost.map(|own| cross(self.arrow(own).to, Color::Ink));
        let shapes = under.into_iter().chain([messages, events]).chain(crosses).chain(rings);
        Picture::new(area.right() + 1.0, area.y + area.h, shapes)
    }

    fn y(&self, process: usize) -> f64 {
        self.area.y + MARGIN + self.lane_pitch * process as f64
    }

    fn at(&self, column: f64, process: usize) -> Point {
        Point::new(self.area.x + column * self.column_width, self.y(process))
    }

    /// Returns how an event is related to the event that the evidence is about.
    fn relation(&self, event: usize) -> Option<Relation> {
        let Evidence::Around(subject) = *self.evidence else { return None };
        Some(
            match (self.diagram.happened_before(event, subject), self.diagram.happened_before(subject, event))
            {
                (true, _) => Relation::Before,
                (_, true) => Relation::After,
                _ if event == subject => Relation::Equal,
                _ => Relation::Concurrent,
            },
        )
    }

    fn ringed(&self) -> Vec<usize> {
        match self.evidence {
            Evidence::Around(event) => vec![*event],
            Evidence::Concurrent(one, other) => vec![*one, *other],
            Evidence::Chain(chain) => chain.first().into_iter().chain(chain.last()).copied().collect(),
            _ => vec![],
        }
    }

    /// Draws the name and the line of a process. After a crash, which is a cross, the line is dotted until the restart.
    fn line(&self, process: usize) -> Shape {
        let (start, end) = (self.at(0.0, process), Point::new(self.area.right(), self.y(process)));
        let name = &self.diagram.processes[process];
        let mut shapes =
            vec![Shape::label(Point::new(start.x - 8.0, start.y), Anchor::End, Font::new(13.0).bold(), name)];
        let (mut from, mut is_down) = (start, false);
        let stops = self
            .diagram
            .events_of(process)
            .map(|event| (self.points[event], self.diagram.events[event].is_crash()));
        for (to, is_crash) in stops.chain([(end, false)]) {
            shapes.push(Shape::line(from, to).stroke(Color::Edge, 1.0).dashes(if is_down {
                &[1.5, 5.0]
            } else {
                &[]
            }));
            shapes.extend(is_crash.then(|| cross(to, Color::Danger)));
            shapes.extend(
                (to == end && !is_down)
                    .then(|| Shape::path(Arrow::straight(from, to).head(8.0)).stroke(Color::Edge, 1.0)),
            );
            (from, is_down) = (to, is_crash);
        }
        Shape::group(shapes)
    }

    fn messages(&self) -> Vec<space_time::Message> {
        let diagram = self.diagram;
        let (marked, color) = match self.evidence {
            Evidence::Overtaken(earlier, later) => (vec![*earlier, *later], Color::Danger),
            Evidence::Cut(index) => match diagram.cut(&diagram.cuts[*index]) {
                cut if cut.orphans.is_empty() => (cut.in_flight, Color::Accent),
                cut => (cut.orphans, Color::Danger),
            },
            Evidence::Chain(chain) => {
                let is_link = |own: &Message| {
                    chain.windows(2).any(|link| (own.sent, own.end) == (link[0], End::Received(link[1])))
                };
                (
                    (0..diagram.messages.len()).filter(|own| is_link(&diagram.messages[*own])).collect(),
                    Color::Accent,
                )
            }
            _ => (vec![], Color::Ink),
        };
        let message = |(index, message): (usize, &Message)| {
            let end = match message.end {
                End::Received(_) => space_time::End::Delivered,
                End::Lost => space_time::End::Lost,
                _ => space_time::End::InFlight,
            };
            let tone = self.broadcast_tone(message);
            let (color, width) =
                if marked.contains(&index) { (color, 3.0) } else { (tone.unwrap_or(Color::Ink), 1.5) };
            let label = if tone.is_some() { Label::NONE } else { Label::new(&[&message.label], FONT) };
            let dashes: &[f64] = if message.is_holding() { &[5.0, 3.0] } else { &[] };
            space_time::Message {
                width,
                label,
                dashes,
                ..space_time::Message::new(self.arrow(message), end, color)
            }
        };
        diagram.messages.iter().enumerate().map(message).collect()
    }

    fn broadcast_tone(&self, message: &Message) -> Option<Color> {
        let rank = self.broadcasts.iter().position(|own| is_alike(own, message))?;
        Some(BROADCAST_TONES[rank])
    }

    /// Returns the arrow of one of the diagram's messages.
    pub fn arrow(&self, message: &Message) -> Arrow {
        let (from, sender) = (self.points[message.sent], self.diagram.events[message.sent].process);
        let gap = DOT_RADIUS + 1.5;
        match message.received() {
            Some(event) if self.points[event].y == from.y => Arrow::new(from, self.points[event], 14.0, gap),
            Some(event) => Arrow::avoiding(from, self.points[event], gap, &self.points, 9.0),
            None => {
                let neighbour = if sender > 0 && sender + 1 == self.diagram.processes.len() {
                    sender - 1
                } else {
                    sender + 1
                };
                let receiver = message.addressee.filter(|own| *own != sender).unwrap_or(neighbour);
                let y = from.y + (self.y(receiver) - from.y) * short_share(sender, receiver);
                let x = self.at(self.columns.of_tip(message), sender).x;
                let tip = Point::new(x, y.min(self.area.y + self.area.h - 8.0));
                Arrow::avoiding(from, tip, 0.0, &self.points, 9.0)
            }
        }
    }

    /// Draws the links of a chain that stay in one process.
    fn chain_along_lines(&self) -> Shape {
        let chain = if let Evidence::Chain(chain) = self.evidence { &chain[..] } else { &[] };
        let links = chain.windows(2).map(|link| (self.points[link[0]], self.points[link[1]]));
        Shape::group(
            links
                .filter(|(from, to)| from.y == to.y)
                .map(|(from, to)| Shape::line(from, to).stroke(Color::Accent, 3.0)),
        )
    }

    /// Returns the corners of a cut, from the top. A straight piece crosses an arrow between the same two lines at most once.
    /// Cuts in one gap are drawn a little apart.
    fn cut_corners(&self, index: usize) -> Vec<Point> {
        let shift = 0.06 * (index % 3) as f64;
        let lines = 0..self.diagram.processes.len();
        let mut corners = Vec::from_iter(
            lines.map(|process| self.at(self.columns.of_cut(index, process) + shift, process)),
        );
        corners.push(Point::new(corners[corners.len() - 1].x, self.area.y + self.area.h - 8.0));
        corners.insert(0, Point::new(corners[0].x, self.area.y));
        corners
    }

    fn cut(&self, index: usize) -> Shape {
        let corners = self.cut_corners(index);
        let is_marked = *self.evidence == Evidence::Cut(index);
        let (color, width) = if is_marked { (Color::ToneA, 2.5) } else { (Color::Ink3, 1.5) };
        let name = self.diagram.cut_name(index);
        // The names of two near cuts stand on their outer sides.
        let is_left = |other: usize| self.cut_corners(other)[0].x < corners[0].x;
        let anchor = [Anchor::End, Anchor::Start]
            [(0..self.diagram.cuts.len()).filter(|other| is_left(*other)).count() % 2];
        let at = Point::new(
            corners[0].x.max(FONT.width(&name) + 4.0).min(self.area.right() - anchor_room(anchor, &name)),
            CUT_NAME_HEIGHT / 2.0,
        );
        Shape::group([
            Shape::path(PathData::rounded(&corners, CUT_RADIUS).0).stroke(color, width).dashes(&[6.0, 4.0]),
            Shape::label(at, anchor, FONT, &name).fill(color),
        ])
    }
}

/// Draws the mark of a crash or a loss.
fn cross(center: Point, color: Color) -> Shape {
    Shape::path("M-6-6l12 12m0-12l-12 12").stroke(color, 3.0).round_caps().translate(center)
}

/// Returns the room that a text needs right of its anchor.
fn anchor_room(anchor: Anchor, text: &str) -> f64 {
    FONT.width(text) * (1.0 - anchor.share())
}
