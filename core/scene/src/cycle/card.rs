//! A transaction's box: its name, and its micro-operations in their order.

use super::{BADGE_SIZE, badge};
use crate::geometry::Point;
use crate::words::grouped;
use crate::{Anchor, BoxStyle, Color, Font, Picture, Shape, flow};
use playground_transactions::Cycle;

const NAME_FONT: Font = Font::new(15.0).bold();
const PADDING: f64 = 10.0;
/// The space between a micro-operation and its numbers.
const BADGE_GAP: f64 = 8.0;
/// The most consecutive micro-operations that are listed although they cause no arrow. More are only counted.
const UNMARKED_MAX: usize = 8;

/// The contents of a box.
pub(super) struct Card<'a> {
    name: &'a str,
    lines: Vec<Line>,
}

impl<'a> Card<'a> {
    /// Lists the transaction at `index`.
    pub(super) fn new(cycle: &'a Cycle, index: usize) -> Self {
        let previous = (index + cycle.steps.len() - 1) % cycle.steps.len();
        let step = &cycle.steps[index];
        let causes = [
            (previous, cycle.steps[previous].cause.map(|(_, to)| to)),
            (index, step.cause.map(|(from, _)| from)),
        ];
        let line = |(place, text): (usize, &String)| {
            let caused = causes.iter().filter(|(_, cause)| *cause == Some(place));
            let badges = caused.map(|&(arrow, _)| badge(arrow, cycle.steps[arrow].dependency));
            Line { text: text.clone(), badges: flow::row(badges, 0.0, Anchor::Start) }
        };
        let lines: Vec<_> = step.micro_operations.iter().enumerate().map(line).collect();
        let runs = lines.chunk_by(|first, second| !first.is_marked() && !second.is_marked());
        Self { name: &step.name, lines: runs.flat_map(listed_or_counted).collect() }
    }

    /// Returns the width at which nothing wraps.
    pub(super) fn natural_width(&self) -> f64 {
        let lines = self.lines.iter().map(|line| line.font().width(&line.text) + line.badge_room());
        lines.fold(NAME_FONT.width(self.name), f64::max).ceil() + 2.0 * PADDING
    }

    /// Draws the box.
    pub(super) fn draw(&self, width: f64, height_min: f64) -> Picture {
        let inner = width - 2.0 * PADDING;
        let name = flow::paragraph(self.name, NAME_FONT, Color::Ink, inner, Anchor::Start);
        let rule = Shape::line(Point::new(0.0, 1.5), Point::new(inner, 1.5)).stroke(Color::Hairline, 1.0);
        let head = [name, Picture::new(inner, 4.0, [rule])];
        let lines = self.lines.iter().map(|line| line.draw(inner));
        let contents = flow::column(head.into_iter().chain(lines), 2.0, Anchor::Start);
        contents
            .padded(PADDING, 8.0)
            .with_height_min(height_min)
            .boxed(BoxStyle::outlined(Color::Edge, 1.5), 8.0)
    }
}

/// A micro-operation, and the numbers of the arrows that it causes.
#[derive(Clone)]
struct Line {
    text: String,
    badges: Picture,
}

impl Line {
    fn is_marked(&self) -> bool {
        self.badges.width > 0.0
    }

    fn font(&self) -> Font {
        Font::new(13.0).bold_if(self.is_marked())
    }

    fn badge_room(&self) -> f64 {
        if self.is_marked() { BADGE_GAP + self.badges.width } else { 0.0 }
    }

    fn draw(&self, width: f64) -> Picture {
        let color = if self.is_marked() { Color::Ink } else { Color::Ink2 };
        let text = flow::paragraph(&self.text, self.font(), color, width - self.badge_room(), Anchor::Start);
        let mut line = text.padded(0.0, (BADGE_SIZE - self.font().line_height()) / 2.0);
        line.add(self.badges.clone(), Point::new(width - self.badges.width, 0.0));
        line
    }
}

fn listed_or_counted(run: &[Line]) -> Vec<Line> {
    if run.len() <= UNMARKED_MAX {
        return run.to_vec();
    }
    vec![Line {
        text: format!("({} other reads or writes)", grouped(run.len() as u64)),
        badges: Picture::default(),
    }]
}
