//! Words and places the label beside each node. A label may be wider than its block, as long as it covers nothing.

use super::disc::{fitted_headline, halves};
use super::layout::arrangement::PAD;
use super::layout::collisions::Outline;
use super::layout::geometry::{Detail, Geometry, Side, Spot};
use super::layout::node_size::LINE;
use super::{FONT, Fences, labels};
use crate::geometry::{Point, Rect, clamp_or_low};
use crate::{Anchor, Color, Font, Shape, Text};
use playground_core::view::{Frame, MemberKind, NodeFrame, Rank, Status};

/// The distance between the lines of a wrapped label, in pixels.
const LINE_PITCH: f64 = 14.0;

/// Returns the lines of each node's label, given the outline of each node.
pub(super) fn role_labels(
    frame: &Frame,
    geometry: &Geometry,
    outlines: &[Outline],
    fences: &Fences,
) -> Vec<Vec<Text>> {
    // A node reserves its whole block until its label is placed, and for good if it has a log.
    let mut taken: Vec<Rect> =
        geometry.spots.iter().map(|spot| spot.block).chain(fences.sign_areas()).collect();
    let labels = frame.nodes.iter().zip(&geometry.spots).map(|(node, spot)| {
        let is_plain =
            node.view.rank == Rank::Plain && node.status != Status::Crashed && node.view.belief.is_none();
        let is_common =
            is_plain && node.status == Status::Up && node.behaviour.is_none() && labels::log(node).is_none();
        if spot.block.h == 0.0 || (geometry.detail == Detail::SmallDisc && is_common && !geometry.is_banded())
        {
            return vec![];
        }
        taken[node.id.index()] = Rect::default();
        let lines =
            Label { node, spot, geometry, outlines, taken: &taken, font: FONT.bold_if(!is_plain) }.lines();
        taken.extend(lines.iter().map(Text::bounds).chain((spot.block.h > LINE).then_some(spot.block)));
        lines
    });
    labels.collect()
}

/// Draws the lines of a node's label.
pub(super) fn draw_label(node: &NodeFrame, lines: &[Text]) -> impl Iterator<Item = Shape> {
    let color = match node.view.rank {
        _ if node.view.belief.is_some() => Color::Danger,
        Rank::Plain => Color::Ink2,
        Rank::Leads | Rank::Tries => Color::Ink,
    };
    lines.iter().map(move |line| {
        Shape::text(line.at, line.anchor, line.font, &line.content).fill(color).halo().class("role")
    })
}

/// A label to be placed, and its surroundings.
struct Label<'a> {
    node: &'a NodeFrame,
    spot: &'a Spot,
    geometry: &'a Geometry,
    outlines: &'a [Outline],
    /// The areas of the other labels and logs, and of the signs on fences.
    taken: &'a [Rect],
    font: Font,
}

impl Label<'_> {
    /// Returns the label in one line if it fits. Otherwise it is rearranged, made smaller or, as a last resort, shortened.
    fn lines(&self) -> Vec<Text> {
        let (content, y, spot) = (self.content(), self.baseline(), self.spot);
        let line = self.line(&content, y);
        if self.is_clear(&line) {
            return vec![line];
        }
        let small = Label { font: Font::SMALL.bold_if(self.font.is_bold), ..*self };
        let found = self.rearranged(&content).or_else(|| small.rearranged(&content));
        found.unwrap_or_else(|| vec![small.line(&small.font.shorten(&content, spot.block.w), y)])
    }

    /// Looks for a free place by moving the label sideways or over a client, and by wrapping it.
    fn rearranged(&self, content: &str) -> Option<Vec<Text>> {
        let (y, spot) = (self.baseline(), self.spot);
        // Further lines go away from the node and its log.
        let grows_up = spot.side == Side::Above || spot.block.h > LINE;
        let over = (spot.kind == MemberKind::Client).then_some((spot.center.y - spot.reach - 12.0, true));
        let word_width = content.split(' ').map(|word| self.font.width(word)).fold(0.0, f64::max);
        for share in [1.0, 0.65, 0.4, 0.0] {
            let rows = self.font.wrap(content, (self.font.width(content) * share).max(word_width));
            for (y, grows_up) in std::iter::once((y, grows_up)).chain(over) {
                let first = if grows_up { y - LINE_PITCH * (rows.len() as f64 - 1.0) } else { y };
                for shift in [0.0, -6.0, 6.0, -14.0, 14.0, -22.0, 22.0] {
                    let lines = rows.iter().zip(0..).map(|(row, index)| {
                        let mut line = self.line(row, first + LINE_PITCH * f64::from(index));
                        line.at.x += shift;
                        line
                    });
                    if lines.clone().all(|line| self.is_clear(&line)) {
                        return Some(lines.collect());
                    }
                }
            }
        }
        None
    }

    /// Returns the role, followed by the headline or a summary of the log if they have no room elsewhere.
    fn content(&self) -> String {
        let Self { node, spot, .. } = *self;
        let fits_block = |text: &str| self.font.width(text) <= spot.block.w;
        let fits = |text: &str| fits_block(text) || self.is_clear(&self.line(text, self.baseline()));
        let (line, value) = (labels::role_line(node, &fits_block), node.headline());
        let (first, second) = halves(&value);
        // Clients are close together, so a belief that would overlap a neighbour is cut to the number that it ends with.
        if node.view.belief.is_some()
            && spot.kind == MemberKind::Client
            && first.bytes().any(|letter| letter.is_ascii_digit())
            && line.trim_end_matches('”').ends_with(first)
            && !fits(&line)
        {
            return format!("“{first}”");
        }
        let left = node.view.headline.as_ref().and_then(|_| match fitted_headline(node, spot.radius) {
            Some(_) => second,
            None => Some(&*value),
        });
        let is_shown = node.view.quorum.is_none()
            && (node.view.belief.is_none() || node.view.rank != Rank::Plain)
            && spot.radius >= 18.0;
        if let Some(left) = left.filter(|_| is_shown) {
            return role_with_value(node, line, left, &|text| {
                fits_block(text) || fits(text) && self.leaves_equal_room(text)
            });
        }
        // Beside a quorum ring, a bare number would be read as the count of answers.
        let is_counting = node.view.quorum.is_some() && !line.contains('·');
        match (self.geometry.detail, labels::log(node).filter(|_| node.status == Status::Up && !is_counting))
        {
            (Detail::Label | Detail::SmallDisc, Some(log)) => {
                role_with_value(node, line, &labels::log_summary(log), &fits_block)
            }
            _ => line,
        }
    }

    /// Returns whether the neighbours could have labels as wide as this text.
    fn leaves_equal_room(&self, text: &str) -> bool {
        let area = self.line(text, self.baseline()).bounds().grown(4.0);
        self.others().all(|spot| {
            let other = Label { spot, ..*self };
            !area.overlaps(&other.line(text, other.baseline()).bounds())
        })
    }

    fn baseline(&self) -> f64 {
        let is_under_ring = self.spot.kind == MemberKind::Client && self.node.view.quorum.is_some();
        self.spot.block.y + if is_under_ring { 16.0 } else { 13.0 }
    }

    /// Returns a line that is aligned with the block, and moved inside the stage's margin.
    fn line(&self, content: &str, y: f64) -> Text {
        let anchor = match self.spot.side {
            Side::Above | Side::Below => Anchor::Middle,
            Side::Left => Anchor::End,
            Side::Right => Anchor::Start,
        };
        let (block, share, width) = (self.spot.block, anchor.share(), self.font.width(content));
        let x = clamp_or_low(
            block.x + block.w * share,
            PAD + width * share,
            self.geometry.w - PAD - width * (1.0 - share),
        );
        Text { at: Point::new(x, y), anchor, font: self.font, content: content.to_owned() }
    }

    fn is_clear(&self, line: &Text) -> bool {
        let area = line.bounds();
        let block = self.spot.block;
        if area.x >= block.x && area.x + area.w <= block.x + block.w + 0.01 && line.at.y == self.baseline() {
            return true;
        }
        let spaced = Rect { x: area.x - 3.0, w: area.w + 6.0, ..area };
        area.grown(PAD).is_inside(self.geometry.w, self.geometry.h)
            && !self.outlines.iter().any(|outline| outline.is_within(&Outline::rect(area), 0.0))
            && !self.taken.iter().any(|other| other.h > 0.0 && spaced.overlaps(other))
    }

    /// Returns the other nodes that have a block.
    fn others(&self) -> impl Iterator<Item = &Spot> {
        self.geometry.spots.iter().filter(|other| *other != self.spot && other.block.h > 0.0)
    }
}

/// Returns the role and a value. If both do not fit, it is the value alone for a plain node, and else the role.
fn role_with_value(node: &NodeFrame, role: String, value: &str, fits: &dyn Fn(&str) -> bool) -> String {
    let both = [" · ", " "].map(|between| format!("{role}{between}{value}"));
    let is_plain = node.status == Status::Up && node.view.rank == Rank::Plain && node.view.quorum.is_none();
    both.into_iter().chain(is_plain.then(|| value.to_owned())).find(|text| fits(text)).unwrap_or(role)
}
