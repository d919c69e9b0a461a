//! The symbols that the topology shares with its legend, recordings and the help. Each symbol is centred on the origin.

use super::ORIGIN;
use crate::geometry::{Point, Rect};
use crate::path::{PathData, px};
use crate::{Anchor, Color, Font, Picture, Shape};
use playground_engine::protocol::Meta;

/// The path of a bundle's mark. It is no arrowhead, because the messages go in several directions.
pub(super) const BUNDLE: &str = "M-6 0L0-6L6 0L0 6Z";
/// Maximum width of a message's label, as a multiple of its font size.
const LABEL_WIDTH_MAX: f64 = 15.0;

/// Returns the colour of one of a protocol's message kinds.
pub(crate) fn kind_color(meta: &Meta, kind: u8) -> Color {
    meta.messages.get(usize::from(kind)).map_or(Color::ToneE, |kind| kind.tone.into())
}

/// The label on a message's arrow.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct MessageLabel {
    pub text: String,
    pub color: Color,
    font: Font,
}

impl MessageLabel {
    /// Creates a label with font size `size`. The label of the current step (`is_of_step`) is larger, bold and filled with `color`.
    pub(crate) fn new(text: &str, color: Color, size: f64, is_of_step: bool) -> Self {
        let font = if is_of_step { Font::new(size + 1.0).bold() } else { Font::new(size) };
        Self::within(LABEL_WIDTH_MAX * font.size, text, color, font)
    }

    /// Creates a label with `text` truncated to `width` pixels. If `font` is bold, the label's background is filled with `color`.
    pub(super) fn within(width: f64, text: &str, color: Color, font: Font) -> Self {
        Self { text: font.shorten(text, width), color, font }
    }

    pub(crate) fn area(&self, center: Point) -> Rect {
        Rect::around(center, self.font.width(&self.text) + self.font.size, self.font.size * 1.5)
    }

    /// Draws the label. A label without text, whose word a tour has not named yet, is invisible.
    pub(crate) fn shape(&self) -> Shape {
        let (background, ink) =
            if self.font.is_bold { (self.color, Color::OnTone) } else { (Color::Surface, Color::Ink) };
        let plate = Shape::rect(self.area(ORIGIN), f64::MAX)
            .fill(background)
            .stroke(self.color, 1.5)
            .class("label-plate");
        Shape::group([plate, Shape::label(ORIGIN, Anchor::Middle, self.font, &self.text).fill(ink)])
            .class("message-label")
            .opacity(if self.text.is_empty() { 0.0 } else { 1.0 })
    }
}

/// Returns a picture with a symbol at its centre.
pub fn sample(symbol: Shape, width: f64, height: f64) -> Picture {
    Picture::new(width, height, [symbol.translate(Point::new(width / 2.0, height / 2.0))])
}

/// Returns a short arrow in `color`, which is the legend's symbol for a message.
pub fn message(color: Color) -> Shape {
    Shape::path("M-9 0H2V-3.5L9 0L2 3.5V0").fill(color).stroke(color, 2.0)
}

/// Returns a closed polygon through `points`, scaled by `size / 20`.
fn polygon(points: &[(i8, i8)], size: f64) -> Shape {
    let points: Vec<Point> = points
        .iter()
        .map(|(x, y)| Point::new(f64::from(*x) * size / 20.0, f64::from(*y) * size / 20.0))
        .collect();
    Shape::path(PathData::polyline(&points).0 + "Z")
}

/// Returns an arrowhead that points right.
pub(crate) fn arrowhead(size: f64, color: Color) -> Shape {
    polygon(&[(10, 0), (-10, 9), (-6, 0), (-10, -9)], size).fill(color)
}

/// Returns the crown icon that marks a leader, without a fill or a stroke.
pub fn crown(size: f64) -> Shape {
    polygon(&[(-8, 7), (-10, -6), (-4, 0), (0, -8), (4, 0), (10, -6), (8, 7)], size).class("crown")
}

/// Returns the head and shoulders that mark a client, without a fill or a stroke.
pub(super) fn person(size: f64) -> Shape {
    let [head, shoulders] = [0.2, 0.38].map(|share| px(share * size));
    let [top, neck, left, right, bottom] = [-0.44, -0.04, -0.38, 0.38, 0.42].map(|share| px(share * size));
    Shape::path(format!(
        "M0 {top}A{head} {head} 0 0 0 0 {neck}A{head} {head} 0 0 0 0 {top}M{left} {bottom}A{shoulders} {shoulders} 0 0 1 {right} {bottom}Z"
    ))
}

/// Returns the raised-hand icon that marks a candidate for leadership.
pub fn raised_hand(size: f64) -> Shape {
    let (unit, mut fingers) = (size / 20.0, PathData::default());
    for (root, x, y) in
        [(-2.0, -8.0, 1.0), (-3.0, -3.6, -6.0), (0.0, 0.0, -8.0), (3.0, 3.6, -7.0), (5.5, 7.2, -4.0)]
    {
        fingers.push('M', Point::new(root * unit, 6.0 * unit)).push('L', Point::new(x * unit, y * unit));
    }
    let palm = polygon(&[(-4, 1), (7, 1), (6, 7), (4, 9), (-1, 9), (-4, 6)], size).fill(Color::Ink);
    Shape::group([Shape::path(fingers.0).stroke(Color::Ink, 2.5 * unit).round_caps(), palm])
}

/// Returns the face-mask icon that marks a Byzantine node.
pub fn mask() -> Shape {
    let mask = Shape::path("M-13-7Q0-3 13-7Q15 8 5 7L0 3L-5 7Q-15 8-13-7Z")
        .fill(Color::Ink)
        .stroke(Color::Page, 1.5);
    Shape::group([mask, Shape::path("M-10-2L-2.5 0Q-8 6-10-2M10-2L2.5 0Q8 6 10-2").fill(Color::Page)])
}

/// Returns the icon that marks a paused node.
pub fn pause_sign() -> Shape {
    let circle = Shape::circle(ORIGIN, 11.0).fill(Color::Ink).stroke(Color::Page, 1.5);
    Shape::group([circle, Shape::path("M-3.2-5.5V5.5M3.2-5.5V5.5").stroke(Color::Page, 3.5)])
}

/// Returns the × icon that marks a lost message or a cut link.
pub fn cross() -> Shape {
    let cross = Shape::path("M-6-6L6 6M6-6L-6 6").round_caps();
    Shape::group([cross.clone().stroke(Color::Page, 9.0), cross.stroke(Color::Ink, 3.0)])
}

/// Returns the warning icon for a node that is involved in a violation or a harmful anomaly.
pub fn warning() -> Shape {
    const TRIANGLE: &str = "M0-7L8 7H-8Z";
    Shape::group([
        Shape::path(TRIANGLE).stroke(Color::Page, 6.0),
        Shape::path(TRIANGLE).fill(Color::Danger).stroke(Color::Danger, 2.0),
        Shape::path("M0-3V2.5M0 4V6").stroke(Color::OnDanger, 2.0),
    ])
    .class("finding-mark")
}

/// Returns diagonal hatching that fills `area`, used to mark a crashed node.
pub fn hatching(area: Rect) -> Shape {
    const PITCH: f64 = 8.0;
    let mut data = PathData::default();
    for along in (1..=((area.w + area.h) / PITCH) as u32).map(|line| f64::from(line) * PITCH) {
        let [from, to] = [(along - area.h).max(0.0), along.min(area.w)]
            .map(|x| Point::new(area.x + x, area.y + along - x));
        data.push('M', from).push('L', to);
    }
    Shape::path(data.0).stroke(Color::Edge, 0.8)
}

/// Returns the jagged outline that marks a Byzantine node, without a fill or a stroke.
pub(super) fn jagged(area: Rect) -> Shape {
    let (corners, mut points) = (area.corners(), vec![]);
    for (index, from) in corners.into_iter().enumerate() {
        let to = corners[(index + 1) % 4];
        let (count, outwards) =
            (2 * (from.distance(to) / 12.0).ceil() as u32, from.angle_to(to) - std::f64::consts::FRAC_PI_2);
        points.extend((0..count).map(|point| {
            from.lerp(to, f64::from(point) / f64::from(count)).towards(outwards, f64::from(point % 2) * 4.5)
        }));
    }
    Shape::path(PathData::polyline(&points).0 + "Z")
}
