//! The pictures of the front page. They are laid out for a fixed room and then scaled, so the recording and the live page agree in any window.

use crate::figures::{self, Canvas};
use crate::geometry::Point;
use crate::{Anchor, Color, Font, Picture, flow};
use playground_engine::protocol::Meta;
use playground_engine::view::Frame;
use playground_engine::view::figure::Figure;

/// The width and height of the topology in a wide window. `static/styles/front.css` has the same proportions.
pub const WIDE_TOPOLOGY: (f64, f64) = (600.0, 440.0);
/// The width and height of the topology on a phone, which shows no logs.
pub const NARROW_TOPOLOGY: (f64, f64) = (366.0, 290.0);
const LOGS: (f64, f64) = (240.0, 440.0);

/// Draws the servers' logs, which stand beside the topology.
pub fn logs(figure: &Figure, meta: &Meta, frame: &Frame) -> Picture {
    let (width, height) = LOGS;
    let title = flow::text(&figure.title, Font::new(14.0).bold(), Color::Ink2);
    let drawn = figures::draw(figure, &Canvas { width, height: 0.8 * height, meta, frame });
    Picture::new(
        width,
        height,
        [flow::column([title, drawn], 10.0, Anchor::Start).at(Point::new(0.0, 0.14 * height))],
    )
}
