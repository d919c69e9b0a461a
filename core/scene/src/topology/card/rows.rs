//! The rows of a card: its role and value under the name, and its counters, timer or failure at the bottom.

use super::Card;
use crate::geometry::{Point, Rect};
use crate::{Anchor, Color, Font, Shape};
use playground_engine::view::{Rank, Status};

/// The padding between a row's text and the edge of the node's box, in pixels.
const PADDING: f64 = 3.0;

/// The kind of content in one row of text in a node's box.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Role,
    Belief,
    Value,
    Failure,
    /// A counter, such as the votes received, given by its index in `NodeCard::counters`.
    Counter(usize),
    /// The caption that names the term, ballot or other round that the node's counters refer to.
    CountedFor,
    Timer,
}

/// Decides which rows of text are kept when a node's box cannot fit them all. Variants are listed from highest to lowest priority.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Priority {
    Failure,
    Role,
    Counter,
    Value,
    /// The lowest priority: a role that the node's shape or icon already shows, or a counter for a round other than the current step's.
    Detail,
    Timer,
}

impl Priority {
    const ALL: [Self; 6] = [Self::Failure, Self::Role, Self::Counter, Self::Value, Self::Detail, Self::Timer];
}

/// Consecutive rows of text in a node's box that share a priority, such as the lines of one wrapped text.
type Group = Vec<(Kind, String)>;

impl Card<'_> {
    /// Draws the node's name and the rows of text below it.
    pub(super) fn rows(&self) -> Vec<Shape> {
        let (rows, height, size) = (self.chosen_rows(), self.size.row_height(), self.size.font.size);
        let upper = rows
            .iter()
            .take_while(|(kind, _)| matches!(kind, Kind::Role | Kind::Belief | Kind::Value))
            .count();
        // The last row is kept free, so that the name does not move when a counter comes or goes.
        let reserved = (rows.len() - upper).max(usize::from(upper < self.size.rows && self.size.rows > 1));
        let spare = (self.size.rows - upper - reserved) as f64 * height;
        let name_y = self.area().y + 1.35 * size + spare * 0.55;
        let mut shapes = self.heading(name_y, size * if spare > 0.0 { 1.7 } else { 1.4 });
        for (index, (kind, text)) in rows.iter().enumerate() {
            let y = if index < upper {
                name_y + 0.7 * size + spare * 0.15 + (index as f64 + 0.5) * height
            } else {
                self.size.h / 2.0 - 0.3 * size - ((rows.len() - index) as f64 - 0.5) * height
            };
            shapes.extend((!text.is_empty()).then(|| self.row(*kind, text, Point::new(0.0, y))));
        }
        shapes
    }

    /// Returns the rectangle of the timer's countdown bar at full length. Without the timer's name, the bar is thin enough to lie under any row.
    pub(crate) fn timer_bar(&self) -> Rect {
        let size = self.size.font.size;
        let (height, margin) = if self.names_timer() { (0.25 * size, 0.3 * size) } else { (2.5, 2.25) };
        Rect::around(Point::new(0.0, self.size.h / 2.0 - margin), self.size.w * 0.76, height)
    }

    /// Returns whether the card has a row for the name of its timer.
    pub(crate) fn names_timer(&self) -> bool {
        self.chosen_rows().iter().any(|(kind, _)| *kind == Kind::Timer)
    }

    /// Returns the colour of the timer's bar.
    pub(crate) fn timer_color(&self) -> Color {
        self.epoch_color().filter(|_| self.ink() == Color::Ink).unwrap_or(self.ink())
    }

    fn text_width(&self) -> f64 {
        self.size.w - 2.0 * PADDING
    }

    /// Returns the rows of text that fit in the node's box, from top to bottom. Space is allocated in order of `Priority`.
    fn chosen_rows(&self) -> Group {
        let mut groups = self.groups();
        let mut left = self.size.rows;
        for priority in Priority::ALL {
            for (_, group) in groups.iter_mut().filter(|(own, _)| *own == priority) {
                // A text may be shortened, but a count may not.
                let is_text =
                    group.iter().all(|(kind, _)| matches!(kind, Kind::Role | Kind::Belief | Kind::Value));
                if group.len() > left && left > 0 && is_text {
                    let rest: Vec<String> = group.drain(left..).map(|(_, text)| text).collect();
                    group[left - 1].1 += &format!(" {}", rest.join(" "));
                } else if group.len() > left {
                    group.clear();
                }
                left -= group.len();
            }
        }
        groups.into_iter().flat_map(|(_, group)| group).collect()
    }

    /// Returns all rows of text that the node's box would show given unlimited space, from top to bottom, in groups with a `Priority` each.
    fn groups(&self) -> [(Priority, Group); 6] {
        let (content, width) = (self.content, self.text_width());
        let wrapped = |kind, text: &str| -> Group {
            Font::SMALL.wrap(text, width).into_iter().map(|line| (kind, line)).collect()
        };
        let queued = format!("paused, {} queued", self.waiting);
        let failure = match self.status {
            Status::Crashed => "crashed",
            Status::Paused if self.waiting > 0 && Font::SMALL.width(&queued) < width => &queued,
            Status::Paused => "paused",
            Status::Up if content.is_byzantine => "Byzantine",
            Status::Up => "",
        };
        let belief = self
            .belief
            .as_ref()
            .filter(|_| self.status != Status::Crashed)
            .map(|belief| format!("“{belief}”"));
        let counters = content.counters.iter().enumerate().flat_map(|(index, counter)| {
            wrapped(Kind::Counter(index), &counter.to_string().replace(" of ", "\u{a0}of\u{a0}"))
        });
        let timer = self.timer.filter(|_| content.counters.is_empty()).map(|label| match label {
            // The empty row keeps the bar as thick as the named bar.
            "" => vec![(Kind::Timer, String::new())],
            label => wrapped(Kind::Timer, label),
        });
        // A crown or a client's shape already shows the role. Some protocols give a crashed node the role “crashed”.
        let role = if content.role == failure { "" } else { &content.role };
        [
            (
                if self.is_client || self.size.rows < 3 { Priority::Detail } else { Priority::Role },
                wrapped(Kind::Role, role),
            ),
            (Priority::Role, wrapped(Kind::Belief, &belief.unwrap_or_default())),
            (Priority::Value, wrapped(Kind::Value, &content.value)),
            // The mask and the jagged edge already show that a running node is Byzantine.
            (
                if self.status == Status::Up { Priority::Detail } else { Priority::Failure },
                wrapped(Kind::Failure, failure),
            ),
            (
                if self.counted_for.is_empty() { Priority::Counter } else { Priority::Detail },
                wrapped(Kind::CountedFor, &self.counted_for).into_iter().chain(counters).collect(),
            ),
            (Priority::Timer, timer.filter(|lines| lines.len() == 1).unwrap_or_default()),
        ]
    }

    fn row(&self, kind: Kind, text: &str, at: Point) -> Shape {
        let width = self.text_width();
        let is_bold = match kind {
            Kind::Role => self.content.rank != Rank::Plain,
            Kind::CountedFor | Kind::Timer => false,
            _ => true,
        };
        let size = self.size.font.size * if kind == Kind::Timer { 0.8 } else { 1.0 };
        let font = Font::new(size)
            .bold_if(is_bold && Font::SMALL.bold().width(text) <= width - 4.0)
            .fitted(text, width - 6.0);
        let text = &font.shorten(text, width);
        let plate = Rect::around(at, width + 1.0, self.size.row_height() - 0.5);
        let background =
            |area, color| Shape::rect(area, if self.is_client { plate.h } else { 4.0 }).fill(color);
        let label = Shape::label(at, Anchor::Middle, font, text);
        match kind {
            Kind::Role => self.text(at, font, text).class("role"),
            Kind::Value => self.text(at, font, text).class("node-value"),
            Kind::CountedFor => self.text(at, font, text).class("counted-for"),
            Kind::Timer => {
                const CLOCK: &str = "M-4 0A4 4 0 1 0 4 0A4 4 0 1 0-4 0M0-2.5V0H2";
                let (has_clock, y) = (font.width(text) + 13.0 < width, at.y - 1.5);
                let clock = Shape::path(CLOCK)
                    .stroke(self.ink(), 1.2)
                    .translate(Point::new(-font.width(text) / 2.0 - 2.0, y));
                let name = self.text(Point::new(if has_clock { 6.0 } else { 0.0 }, y), font, text);
                Shape::group(has_clock.then_some(clock).into_iter().chain([name]))
                    .opacity(0.8)
                    .class("timer-name")
            }
            Kind::Belief if self.is_marked => {
                Shape::group([background(plate, Color::Danger), label.fill(Color::OnDanger)])
                    .class("node-belief")
            }
            Kind::Belief => Shape::group([background(plate, Color::Changed), label]).class("node-belief"),
            Kind::Failure => {
                let stamp = Rect::around(at, (font.width(text) + 14.0).min(plate.w), plate.h - 1.0);
                Shape::group([background(stamp, Color::Surface).stroke(Color::Ink, 1.5), label])
                    .class("node-failure")
            }
            Kind::Counter(index) => {
                let counter = &self.content.counters[index];
                let color = counter.tone.map_or(Color::Edge, Color::from);
                let share = (counter.count as f64 / counter.needed.max(1) as f64).min(1.0);
                let is_full = share == 1.0 && counter.tone.is_some();
                Shape::group([
                    background(plate, Color::Surface).stroke(color, 1.0),
                    background(Rect { w: plate.w * share, ..plate }, color)
                        .tint(color, if is_full { 1.0 } else { 0.3 }),
                    if is_full { label.fill(Color::OnTone) } else { label },
                ])
                .class("node-counter")
            }
        }
    }
}
