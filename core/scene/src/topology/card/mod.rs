//! Draws a node as a card, for runs, large clusters and recordings alike.
//!
//! The term is in a tab on the upper left, status icons are on the upper right, and the icon of a leader, candidate or client is
//! beside the name. Everything else is in rows under the name.
//!
//! All of a node's text is inside its card, so no message crosses a label.

mod rows;

use super::ORIGIN;
use super::fill::Fill;
use super::layout::card_size::CardSize;
use super::markup::button;
use super::symbols::{crown, hatching, jagged, mask, pause_sign, person, raised_hand, warning};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::{Anchor, Color, Font, Shape, node_name};
use playground_engine::view::{Epoch, NodeCard, Rank, Status};

/// Maximum number of sheets in the stack of a replicated group, including the card.
const SHEETS_MAX: usize = 3;

/// The contents of a card, which is the box that represents a node. The card is drawn centred on the origin.
pub(crate) struct Card<'a> {
    pub name: &'a str,
    pub content: &'a NodeCard,
    pub size: CardSize,
    pub is_client: bool,
    pub status: Status,
    /// The number of messages queued for the node while the node is paused.
    pub waiting: usize,
    /// Something that the node wrongly believes, worded in the first person and displayed as a quotation.
    pub belief: Option<String>,
    /// A caption that names the term, ballot or other round that the node's counters refer to. Empty if the current step concerns that round.
    pub counted_for: String,
    /// The name of the node's next timer, if that timer has a countdown bar. Empty if another card names the same timer.
    pub timer: Option<&'a str>,
    pub fill: Option<Fill>,
    /// Whether the node is involved in a violation or a harmful anomaly, and so gets a warning icon.
    pub is_marked: bool,
}

impl<'a> Card<'a> {
    /// Creates the card (the box that represents a node) for a running server, without a timer, fill or warning icon.
    pub(crate) fn new(name: &'a str, content: &'a NodeCard, size: CardSize) -> Self {
        Self {
            name,
            content,
            size,
            is_client: false,
            status: Status::Up,
            waiting: 0,
            belief: None,
            counted_for: String::new(),
            timer: None,
            fill: None,
            is_marked: false,
        }
    }

    fn area(&self) -> Rect {
        Rect::around(ORIGIN, self.size.w, self.size.h)
    }

    fn outline(&self, margin: f64) -> Shape {
        let share = if self.size.is_dot() {
            0.5
        } else if self.is_client {
            0.38
        } else {
            0.1
        };
        Shape::rect(self.area().grown(margin), self.size.h * share + margin)
    }

    /// Returns whether to draw the node as the current leader; `false` for a leader that has crashed or been replaced.
    fn is_leader(&self) -> bool {
        let is_replaced = self.content.epoch.as_ref().map_or(self.belief.is_some(), |epoch| epoch.is_old);
        self.content.rank == Rank::Leads
            && !is_replaced
            && self.status != Status::Crashed
            && self.fill != Some(Fill::Reached)
    }

    /// Returns the colour of the node's term, unless that term is outdated or has no colour.
    fn epoch_color(&self) -> Option<Color> {
        self.content.epoch.as_ref().filter(|epoch| !epoch.is_old)?.tone.map(Color::from)
    }

    /// Returns the colour of the text.
    pub(crate) fn ink(&self) -> Color {
        match self.fill {
            _ if self.status == Status::Crashed => Color::Ink2,
            _ if self.is_leader() => self.epoch_color().map_or(Color::Surface, |_| Color::OnTone),
            Some(Fill::Reached) => Color::OnTone,
            _ => Color::Ink,
        }
    }

    /// Draws the node's box, without its text, as a focusable button whose screen reader name is `label`.
    pub(crate) fn button(&self, label: String, is_tab_stop: bool, is_selected: bool) -> Shape {
        let mut shapes = vec![self.outline(2.0).class("hit"), self.outline(7.0).class("focus-ring")];
        shapes.extend(is_selected.then(|| self.outline(4.5).stroke(Color::Accent, 3.0).class("selection")));
        shapes.extend(self.body());
        shapes.extend(
            (self.size.rows < 2 || !self.content.counters.is_empty()).then(|| Shape::tooltip(label.clone())),
        );
        button(Shape::group(shapes), label, is_tab_stop, is_selected)
    }

    /// Draws the outline and background of the node's box, crossed out if the node has crashed.
    pub(crate) fn body(&self) -> Vec<Shape> {
        let width = (self.size.h / 8.0).min(2.0);
        let plain = if self.content.is_byzantine {
            jagged(self.area()).stroke(Color::Ink, width).fill(Color::Surface)
        } else if self.is_client {
            self.outline(0.0).stroke(Color::Edge, width / 2.0).fill(Color::Page)
        } else {
            self.outline(0.0).stroke(Color::Edge, width).fill(Color::Surface)
        };
        let mut shapes = vec![];
        for sheet in (1..self.content.replicas.min(SHEETS_MAX)).rev() {
            let offset = 2.0 * width * sheet as f64;
            shapes.push(plain.clone().translate(Point::new(offset, offset)).class("replica"));
        }
        let body = match self.fill {
            _ if self.status == Status::Crashed => plain.fill(Color::Inset),
            _ if self.is_leader() => {
                let color = self.epoch_color().unwrap_or(Color::Ink);
                plain.fill(color).stroke(color, width)
            }
            Some(fill) => {
                // A tint needs an opaque card under it.
                shapes.push(plain.clone());
                fill.paint(plain)
            }
            None => match self.epoch_color().filter(|_| !self.content.is_byzantine) {
                Some(color) => plain.stroke(color, width),
                None => plain,
            },
        };
        shapes.push(
            if self.is_marked { body.stroke(Color::Danger, 2.0 * width) } else { body }.class("node-card"),
        );
        if self.status == Status::Crashed {
            let inner = self.area().grown(-self.size.h * if self.is_client { 0.1 } else { 0.04 });
            let [a, b, c, d] = inner.corners();
            let cross = PathData::polyline(&[a, c]).0 + &PathData::polyline(&[b, d]).0;
            shapes
                .extend([hatching(inner), Shape::path(cross).stroke(Color::Edge, 1.5 * width).round_caps()]);
        }
        shapes
    }

    /// Draws the contents of the node's box: its name, rows of text, term label and status icons.
    pub(crate) fn face(&self) -> Vec<Shape> {
        let mut shapes = match self.size.rows {
            _ if self.size.is_dot() => vec![],
            0 => self.heading(0.0, (self.size.h / 2.0).clamp(12.0, 20.0)),
            _ => self.rows(),
        };
        shapes
            .extend(self.content.epoch.as_ref().filter(|_| self.size.rows > 0).map(|epoch| self.tab(epoch)));
        let signs = [
            self.is_marked.then(warning),
            (self.status == Status::Paused).then(pause_sign),
            (self.content.is_byzantine && self.size.rows > 0).then(mask),
        ];
        let x = self.area().right() - if self.size.rows > 0 { 8.0 } else { 2.0 };
        for (index, sign) in signs.into_iter().flatten().enumerate() {
            // A nickname fills the first row, so the signs then stand side by side on the top edge.
            let is_short = self.content.nickname.is_empty() && !node_name::is_word(self.name);
            let (left, down) = if is_short { (0.0, 21.0) } else { (28.0, 0.0) };
            let place = Point::new(x - left * index as f64, self.area().y + 1.0 + down * index as f64);
            shapes.push(sign.translate(place));
        }
        shapes
    }

    /// Returns the node's name, followed by its nickname if both fit, and the width that the text may take.
    fn title(&self, size: f64) -> (String, f64) {
        let width = self.size.w - 4.0;
        let beside_icon = width - if self.content.rank == Rank::Plain { 8.0 } else { size * 1.25 };
        let both = node_name::title(self.name, &self.content.nickname);
        if self.content.nickname.is_empty() || Font::SMALL.bold().width(&both) > beside_icon {
            let yields_to_icon = self.size.rows > 0 && node_name::is_word(self.name);
            (self.name.to_owned(), if yields_to_icon { beside_icon } else { width })
        } else {
            (both, beside_icon)
        }
    }

    /// Draws the node's name, preceded by the icon of a leader, candidate or client if there is room.
    fn heading(&self, y: f64, size: f64) -> Vec<Shape> {
        let (title, width) = self.title(size.round());
        let font = Font::new(size.round()).bold().fitted(&title, width);
        let (name, indent) = (font.shorten(&title, self.size.w + 2.0), font.size * 1.25);
        let sign = match self.content.rank {
            _ if self.status == Status::Crashed || self.fill == Some(Fill::Reached) => None,
            _ if font.width(&name) + indent > self.size.w - 4.0 => None,
            Rank::Leads if self.is_leader() => Some(crown(font.size).fill(self.ink())),
            Rank::Leads => Some(crown(font.size).stroke(self.ink(), 1.5)),
            Rank::Tries => Some(raised_hand(font.size)),
            Rank::Plain => self.is_client.then(|| person(font.size).fill(Color::Ink3)),
        };
        let x = if sign.is_some() { indent / 2.0 } else { 0.0 };
        let sign =
            sign.map(|sign| sign.translate(Point::new(-(font.width(&name) + indent - font.size) / 2.0, y)));
        sign.into_iter().chain([self.text(Point::new(x, y), font, &name).class("node-name")]).collect()
    }

    fn text(&self, at: Point, font: Font, content: &str) -> Shape {
        let text = Shape::label(at, Anchor::Middle, font, content).fill(self.ink());
        if self.status == Status::Crashed { text.stroke(Color::Inset, 7.0) } else { text }
    }

    /// Draws the node's term (or other epoch) as a label on the top edge of its box. An outdated term is outlined instead of filled.
    fn tab(&self, epoch: &Epoch) -> Shape {
        let (card, color) = (self.area(), epoch.tone.map_or(Color::Ink2, Color::from));
        let old = Some(format!("old {}", epoch.text))
            .filter(|old| epoch.is_old && Font::SMALL.width(old) < card.w - 14.0);
        let text = old.as_ref().unwrap_or(&epoch.text);
        let font = Font::new(self.size.font.size * 0.9).bold_if(!epoch.is_old).fitted(text, card.w - 30.0);
        let text = font.shorten(text, card.w - 8.0);
        let area = Rect {
            x: card.x + 4.0,
            y: card.y - self.size.tab_rise(),
            w: font.width(&text) + 10.0,
            h: font.size * 1.3,
        };
        let (background, ink) =
            if epoch.is_old { (Color::Surface, Color::Ink2) } else { (color, Color::OnTone) };
        Shape::group([
            Shape::rect(area, 4.0)
                .fill(background)
                .stroke(if self.is_leader() { Color::Surface } else { color }, 1.5),
            Shape::label(area.center(), Anchor::Middle, font, &text).fill(ink),
        ])
        .class("epoch")
    }
}
