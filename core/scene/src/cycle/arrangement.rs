//! Where the boxes of a cycle stand, and how the arrows run between them. No arrow crosses a box or another arrow.

use super::card::Card;
use crate::Picture;
use crate::geometry::{Point, Rect};

/// The space between two rows of boxes.
const ROW_GAP: f64 = 48.0;
/// The space left of a single column, for the arrow that closes the cycle.
const RETURN_LANE: f64 = 30.0;
/// The space between an arrow's end and its box.
const CLEARANCE: f64 = 3.0;
/// The space between an arrow and its label.
const LABEL_GAP: f64 = 6.0;
const BOX_WIDTH_MIN: f64 = 130.0;
const BOX_WIDTH_MAX: f64 = 320.0;
/// The narrowest box whose text is wrapped for the sake of a second column.
const WRAPPED_WIDTH_MIN: f64 = 210.0;
/// The height that two arrows and their labels need between two boxes.
const PAIR_HEIGHT_MIN: f64 = 76.0;

/// The places of the boxes.
pub(super) struct Arrangement {
    /// In the cycle's order.
    pub(super) boxes: Vec<Rect>,
    is_ring: bool,
}

/// The way of an arrow.
pub(super) struct Route {
    pub(super) points: Vec<Point>,
    /// The top left corner of its label.
    pub(super) label_corner: Point,
}

impl Arrangement {
    /// Arranges the boxes within `width`, and leaves room for the arrows' labels.
    pub(super) fn new(cards: &[Card<'_>], labels: &[Picture], width: f64) -> Self {
        let natural = cards.iter().map(Card::natural_width).fold(BOX_WIDTH_MIN, f64::max).min(BOX_WIDTH_MAX);
        let gap = labels.iter().map(|label| label.width + 28.0).fold(84.0, f64::max).ceil();
        let half = ((width - gap) / 2.0).floor();
        let is_ring = half >= natural.min(WRAPPED_WIDTH_MIN);
        let boxes = if is_ring {
            ring(cards, natural.min(half), gap)
        } else {
            column(cards, natural.min(width - RETURN_LANE))
        };
        Self { boxes, is_ring }
    }

    /// Returns the way of the arrow that leaves the box at `index`.
    pub(super) fn route(&self, index: usize, label: &Picture) -> Route {
        let next = (index + 1) % self.boxes.len();
        let [from, to] = [index, next].map(|own| self.boxes[own].grown(CLEARANCE));
        if from.y == to.y {
            return across(from, to, if self.boxes.len() == 2 { 10.0 } else { 0.0 }, label);
        }
        if !self.is_ring && next == 0 {
            return around(from, to, label);
        }
        let is_down = from.y < to.y;
        let mut points = if is_down { descent(from, to) } else { descent(to, from) };
        // In a ring, labels are on the inside.
        let label_corner = beside(points[0], label, self.is_ring && is_down);
        if !is_down {
            points.reverse();
        }
        Route { points, label_corner }
    }
}

/// Places boxes clockwise from the top left. Of an odd number, the lowest is centred.
fn ring(cards: &[Card<'_>], w: f64, gap: f64) -> Vec<Rect> {
    let count = cards.len();
    let height_min = if count == 2 { PAIR_HEIGHT_MIN } else { 0.0 };
    let (mut boxes, mut y) = (vec![Rect::default(); count], 0.0);
    for row in 0..count.div_ceil(2) {
        let (left, right) = ((count - row) % count, (row + 1) % count);
        let h = cards[left].draw(w, height_min).height.max(cards[right].draw(w, height_min).height);
        boxes[left] = Rect { x: 0.0, y, w, h };
        boxes[right] = Rect { x: if left == right { (w + gap) / 2.0 } else { w + gap }, y, w, h };
        y += h + ROW_GAP;
    }
    boxes
}

fn column(cards: &[Card<'_>], w: f64) -> Vec<Rect> {
    let mut y = 0.0;
    let place = |card: &Card<'_>| {
        let area = Rect { x: RETURN_LANE, y, w, h: card.draw(w, 0.0).height };
        y += area.h + ROW_GAP;
        area
    };
    cards.iter().map(place).collect()
}

/// Joins the boxes of one row. An arrow to the right is `offset` above their middle, and one to the left as far below.
fn across(from: Rect, to: Rect, offset: f64, label: &Picture) -> Route {
    let (start, end, y, label_offset) = if from.x < to.x {
        (from.right(), to.x, from.center().y - offset, -LABEL_GAP - label.height)
    } else {
        (from.x, to.right(), from.center().y + offset, LABEL_GAP)
    };
    Route {
        points: vec![Point::new(start, y), Point::new(end, y)],
        label_corner: Point::new((start + end - label.width) / 2.0, y + label_offset),
    }
}

/// Returns the points from a box's bottom to the top of the box under it, or to the side of a centred one.
fn descent(upper: Rect, lower: Rect) -> Vec<Point> {
    let start = Point::new(upper.center().x, upper.y + upper.h);
    if upper.x == lower.x {
        return vec![start, Point::new(start.x, lower.y)];
    }
    let end = Point::new(if upper.x < lower.x { lower.x } else { lower.right() }, lower.center().y);
    vec![start, Point::new(start.x, end.y), end]
}

/// Leads from the bottom of a column, along its left side, back to its first box.
fn around(last: Rect, first: Rect, label: &Picture) -> Route {
    let start = Point::new(last.center().x, last.y + last.h);
    let (left, bottom, top) = (2.0, start.y + ROW_GAP * 0.75, first.center().y);
    let turns =
        [(start.x, bottom), (left, bottom), (left, top), (first.x, top)].map(|(x, y)| Point::new(x, y));
    Route { points: [start].into_iter().chain(turns).collect(), label_corner: beside(start, label, false) }
}

/// Returns the corner of a label beside the line that runs down from `top` between two rows.
fn beside(top: Point, label: &Picture, is_left: bool) -> Point {
    let x = if is_left { top.x - LABEL_GAP - label.width } else { top.x + LABEL_GAP };
    Point::new(x, top.y - CLEARANCE + (ROW_GAP - label.height) / 2.0)
}
