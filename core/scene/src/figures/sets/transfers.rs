//! Draws transfers under the row of nodes. Each sender has a labelled horizontal lane, with an arrow up to each receiver.

use super::Layout;
use crate::arrows::Arrow;
use crate::flow::text;
use crate::geometry::Point;
use crate::{BoxStyle, Color, Shape};
use playground_engine::view::figure::sets::{Delivery, SetTransfer};

/// The height of the horizontal lane that holds one sender's arrows, in pixels.
pub(super) const LANE: f64 = 28.0;

/// Groups `transfers` by label. Each group is drawn in its own horizontal lane.
pub(super) fn lanes(transfers: &[SetTransfer]) -> Vec<Vec<&SetTransfer>> {
    let mut lanes: Vec<Vec<&SetTransfer>> = vec![];
    for transfer in transfers {
        match lanes.iter_mut().find(|lane| lane[0].label == transfer.label) {
            Some(lane) => lane.push(transfer),
            None => lanes.push(vec![transfer]),
        }
    }
    lanes
}

/// Draws each group of transfers as labelled arrows. An undelivered transfer is dashed and stops short of its receiver.
pub(super) fn draw(lanes: &[Vec<&SetTransfer>], layout: &Layout) -> Shape {
    let (mut arrows, mut labels) = (vec![], vec![]);
    let cards = layout.card_top() + layout.card;
    // Arrows pass to the right of the members' notes.
    let x = |element: usize| layout.centre(element) + layout.card_width() / 2.0 - 5.0;
    for (index, lane) in lanes.iter().enumerate() {
        let (first, last) = (lane[0], lane[lane.len() - 1]);
        let (tone, y) =
            (Color::from(first.tone), layout.y(1, layout.stem) + 3.0 + (index as f64 + 0.5) * LANE);
        let mut words = first.label.clone();
        if lane.iter().all(|transfer| transfer.delivery == first.delivery) {
            words = format!("{words}, {}", first.delivery.words());
        }
        let font = layout.font.bold();
        let label = text(&font.shorten(&words, layout.width - 16.0), font, Color::Ink).padded(8.0, 3.0);
        let middle = (x(first.from.unwrap_or(first.to)) + x(last.to)) / 2.0;
        let left = (middle - label.width / 2.0).min(layout.width - label.width).max(0.0);
        for transfer in lane {
            let is_delivered = transfer.delivery == Delivery::Delivered;
            let tip =
                Point::new(x(transfer.to), cards + if is_delivered { 1.0 } else { layout.margin + 3.0 });
            let (from_x, from_y) = transfer.from.map_or((middle, y), |from| (x(from), cards));
            let shaft = Shape::path(format!("M{from_x:.1} {from_y:.1}V{y:.1}H{:.1}V{:.1}", tip.x, tip.y))
                .stroke(tone, 3.0);
            let arrow = Arrow::straight(Point::new(tip.x, y), tip);
            let end = if transfer.delivery == Delivery::Lost { arrow.cross() } else { arrow.head(10.0) };
            arrows.push(if is_delivered { shaft } else { shaft.dashes(&[5.0, 4.0]) });
            arrows.push(Shape::path(end).stroke(tone, 3.0));
        }
        let corner = Point::new(left, y - label.height / 2.0);
        labels.push(label.boxed(BoxStyle::tinted(tone, 2.0), 6.0).at(corner));
    }
    arrows.append(&mut labels);
    Shape::group(arrows)
}
