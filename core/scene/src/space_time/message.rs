//! The arrow of a message. Everything that its colour says, its dashes or its outline say too.

use super::Label;
use crate::arrows::Arrow;
use crate::geometry::{Point, Rect};
use crate::{Color, Shape, Subject};
use playground_engine::id::MessageId;

/// How far before its receiver's lane a message ends that has not arrived, in lanes. Further back, it would seem to be for
/// another lane.
const SHORT_BY: f64 = 0.4;
/// A pause sign.
pub(super) const HELD: &str = "M-6.5 0a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M-2-3v6M2-3v6";
/// Two sheets.
pub(super) const DUPLICATE: &str = "M-2-2v-3h7v7h-3M-5-2h7v7h-7Z";

/// A message at its position.
#[derive(Debug, Clone)]
pub struct Message {
    /// The arrow's path, before clipping to the diagram.
    pub arrow: Arrow,
    /// What has become of it.
    pub end: End,
    /// The arrow's colour.
    pub color: Color,
    /// The dash pattern of the arrow's line; empty for a solid line.
    pub dashes: &'static [f64],
    /// The stroke width of the arrow's line, in pixels.
    pub width: f64,
    /// Whether the message is a reply, which is drawn with a hollow arrowhead.
    pub is_reply: bool,
    /// Whether a Byzantine node sent it in place of the correct one. Its second half then zigzags.
    pub is_forged: bool,
    /// Whether delivery was held back at some step, for example at a cut link or a paused receiver.
    pub was_held: bool,
    /// Whether the message is a duplicate of another message.
    pub is_duplicate: bool,
    /// The text beside it.
    pub label: Label,
    /// The message that a click selects.
    pub id: Option<MessageId>,
}

/// The tip of a [`Message`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// A closed head.
    Delivered,
    /// An open head.
    InFlight,
    /// A cross.
    Lost,
    /// Nothing, where there is no room for heads.
    Bare,
}

impl Message {
    /// Creates a plain message.
    pub const fn new(arrow: Arrow, end: End, color: Color) -> Self {
        Self {
            arrow,
            end,
            color,
            dashes: &[],
            width: 1.5,
            is_reply: false,
            is_forged: false,
            was_held: false,
            is_duplicate: false,
            label: Label::NONE,
            id: None,
        }
    }

    /// Draws the part between the left and the right edge of an area.
    pub fn shape(&self, within: Rect) -> Shape {
        let mut shapes = vec![];
        if let Some(visible) = self.arrow.between(within.x, within.right()) {
            let color = if self.is_forged { Color::Ink } else { self.color };
            let line = |data| Shape::path(data).stroke(color, self.width).class("stroke-line");
            let shaft = if self.is_forged { visible.part(0.0, 0.5) } else { visible }.shaft();
            shapes.extend(self.id.map(|_| Shape::path(shaft.clone()).class("stroke-hit")));
            let opacity = if matches!(self.end, End::InFlight | End::Lost) { 0.65 } else { 1.0 };
            shapes.push(line(shaft).dashes(self.dashes).opacity(opacity));
            shapes.extend(self.is_forged.then(|| line(visible.part(0.5, 1.0).zigzag()).opacity(opacity)));
            shapes.extend(self.tip(color).filter(|_| self.arrow.to.x <= within.right()));
            let signs = self.signs().filter(|(at, _)| (within.x..within.right()).contains(&at.x));
            shapes.extend(signs.map(|(at, data)| sign(data).translate(at)).chain(self.label.shapes()));
        }
        match self.id {
            Some(id) => Shape::group(shapes)
                .key(id.0)
                .class("stroke")
                .attribute("data-lit", Subject::Message(id).attribute()),
            None => Shape::group(shapes),
        }
    }

    fn tip(&self, color: Color) -> Option<Shape> {
        let head = || self.arrow.head(5.0 + 2.0 * self.width);
        let tip = match self.end {
            End::Delivered => Shape::path(head() + "Z")
                .fill(if self.is_reply { Color::Surface } else { color })
                .stroke(color, 1.2),
            End::InFlight => Shape::path(head()).stroke(color, 1.3),
            End::Lost => cross(self.arrow.cross()),
            End::Bare => return None,
        };
        Some(tip.class("stroke-tip"))
    }

    /// Returns the centre and the outline of each sign on the shaft.
    pub(super) fn signs(&self) -> impl Iterator<Item = (Point, &'static str)> {
        let signs = [(self.is_duplicate, 0.5, DUPLICATE), (self.was_held, 0.7, HELD)];
        signs.into_iter().filter(|sign| sign.0).map(|(_, fraction, data)| (self.arrow.at(fraction), data))
    }
}

/// Draws one path for all shafts that look alike, and one for all crosses.
pub(super) fn merged(messages: &[Message], within: Rect) -> Shape {
    let (mut paths, mut crosses) = (Vec::<(_, String)>::new(), String::new());
    for message in messages {
        let Some(visible) = message.arrow.between(within.x, within.right()) else { continue };
        let look = (message.color, message.width, message.dashes);
        match paths.iter_mut().find(|(other, _)| *other == look) {
            Some((_, data)) => data.push_str(&visible.shaft()),
            None => paths.push((look, visible.shaft())),
        }
        if message.end == End::Lost && message.arrow.to.x <= within.right() {
            crosses.push_str(&visible.cross());
        }
    }
    let shafts = paths
        .into_iter()
        .map(|((color, width, dashes), data)| Shape::path(data).stroke(color, width).dashes(dashes));
    Shape::group(shafts.chain([cross(crosses)]))
}

fn cross(data: String) -> Shape {
    Shape::path(data).stroke(Color::Ink, 2.0)
}

/// Draws [`HELD`] or [`DUPLICATE`] around the origin.
pub(super) fn sign(data: &str) -> Shape {
    Shape::path(data).fill(Color::Surface).stroke(Color::Ink, 1.25)
}

/// Returns the dashes of the kind or value that comes `rank`-th in a diagram. The first is solid.
pub(super) fn dashes(rank: usize) -> &'static [f64] {
    const DASHES: [&[f64]; 10] = [
        &[],
        &[6.0, 3.0],
        &[1.5, 2.5],
        &[9.0, 2.5, 1.5, 2.5],
        &[3.5, 3.5],
        &[7.0, 2.0, 1.5, 2.0, 1.5, 2.0],
        &[14.0, 3.0],
        &[1.5, 6.0],
        &[1.5, 2.0, 1.5, 7.0],
        &[6.0, 8.0],
    ];
    DASHES[rank % DASHES.len()]
}

/// Returns the fraction of an undelivered message's arrow to draw, so that it stops short of the receiver. `from` and `to` are row indices.
pub(crate) fn short_share(from: usize, to: usize) -> f64 {
    1.0 - SHORT_BY / from.abs_diff(to).max(1) as f64
}
