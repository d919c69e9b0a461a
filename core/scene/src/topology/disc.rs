//! Draws a server's disc or a client's square, and the text in it.

use super::fill::{Fill, held_value};
use super::{FONT, ORIGIN, labels};
use crate::geometry::{Point, Rect};
use crate::path::PathData;
use crate::{Anchor, Color, Font, Shape};
use playground_core::protocol::{Activity, Meta};
use playground_core::view::{MemberKind, NodeFrame, Rank, Status};

/// The distance from the disc's edge to a leader's second ring, in pixels.
const INNER_GAP: f64 = 4.0;
/// The distance between the lines on a crashed node, in pixels.
const HATCH_PITCH: f64 = 7.0;
/// The opacity of a value's colour on the node that holds it.
pub(super) const VALUE_TINT: f64 = 0.28;

/// Draws the disc or the square around the origin.
pub(super) fn body(meta: &Meta, node: &NodeFrame, radius: f64) -> Vec<Shape> {
    let is_client = node.kind == MemberKind::Client;
    let outline = match node.behaviour {
        _ if is_client => Shape::rect(Rect::around(ORIGIN, radius * 2.0, radius * 2.0), radius / 3.0),
        Some(_) => Shape::path(byzantine_outline(radius)),
        None => Shape::circle(ORIGIN, radius),
    };
    if node.status == Status::Crashed {
        return vec![
            outline.fill(Color::Inset).stroke(Color::Edge, 1.5).class("disc"),
            hatching(radius, is_client),
        ];
    }
    let mut disc = match node.view.rank {
        Rank::Leads => outline.stroke(Color::Ink, 2.5),
        Rank::Tries => outline.stroke(Color::Ink, 2.0).dashes(&[6.0, 4.0]),
        Rank::Plain => outline.stroke(Color::Edge, 1.5),
    }
    .fill(Color::Surface);
    let (mut shapes, fill) = (vec![], Fill::of(meta, node));
    if let Some((_, activity)) = meta.activities.iter().find(|(role, _)| *role == node.view.role) {
        disc = paint_activity(disc, *activity);
    } else if let Some(fill) = fill {
        disc = fill.paint(disc);
    } else if let Some((_, color)) = held_value(meta, node) {
        // The opaque disc underneath keeps the colour the same on either side of a partition.
        shapes.push(disc.clone());
        disc = disc.tint(color, VALUE_TINT);
    }
    shapes.push(disc.class("disc"));
    if node.view.rank == Rank::Leads && !is_client && fill != Some(Fill::Reached) {
        shapes.push(
            Shape::circle(ORIGIN, radius - INNER_GAP.min(radius / 3.0))
                .stroke(Color::Ink, 1.5)
                .class("inner"),
        );
    }
    shapes
}

/// Repaints a node that waits, backs off or has given up. A small node has no label to say so.
pub(super) fn paint_activity(disc: Shape, activity: Activity) -> Shape {
    match activity {
        Activity::Waits => disc.fill(Color::Hairline).stroke(Color::Ink2, 3.0).dashes(&[]),
        Activity::BacksOff => disc.dashes(&[3.0, 3.0]),
        Activity::GaveUp => disc.fill(Color::DangerSoft).stroke(Color::Danger, 3.0),
    }
}

/// Draws diagonal lines that fill a disc or a square.
pub(crate) fn hatching(radius: f64, is_square: bool) -> Shape {
    let reach = if is_square { radius * 1.25 } else { radius };
    let (mut data, count) = (PathData::default(), (reach / HATCH_PITCH) as i32);
    for x in (-count..=count).map(|line| f64::from(line) * HATCH_PITCH) {
        let half = if is_square {
            (radius * std::f64::consts::SQRT_2 - x.abs()).min(reach)
        } else {
            (radius * radius - x * x).sqrt()
        };
        data.push('M', Point::new(x, -half)).push('L', Point::new(x, half));
    }
    Shape::path(data.0).stroke(Color::Edge, 0.8).rotate(45.0)
}

/// Returns the jagged outline of a Byzantine node.
fn byzantine_outline(radius: f64) -> String {
    let teeth: u8 = if radius < 20.0 { 14 } else { 26 };
    let mut data = PathData::default();
    for tooth in 0..teeth * 2 {
        let (y, x) = f64::sin_cos(std::f64::consts::PI * f64::from(tooth) / f64::from(teeth));
        let reach = if tooth % 2 == 0 { radius + 1.5 } else { radius - radius.min(12.0) / 4.0 };
        data.push(if tooth == 0 { 'M' } else { 'L' }, Point::new(x * reach, y * reach));
    }
    data.0 + "Z"
}

/// The least radius of a disc whose name is 20 px high.
const LARGE_NAME_RADIUS: f64 = 36.0;
/// The least radius of a disc whose headline is 15 px high.
const LARGE_HEADLINE_RADIUS: f64 = 42.0;

/// Draws the text in the disc, or a tooltip if the disc is too small.
pub(super) fn name_and_headline(meta: &Meta, node: &NodeFrame, radius: f64) -> Vec<Shape> {
    if radius < 12.0 {
        return vec![Shape::tooltip(labels::describe_node(node))];
    }
    let text = |y, font, content: &str, color| {
        let text = Shape::text(Point::new(0.0, y), Anchor::Middle, font, content);
        match Fill::of(meta, node) {
            _ if node.status == Status::Crashed => text.fill(Color::Ink2).stroke(Color::Inset, 5.0),
            Some(Fill::Reached) => text.fill(Color::OnTone),
            _ => text.fill(color),
        }
    };
    let (size, alone_y, over_y) = match radius {
        LARGE_NAME_RADIUS.. => (20.0, 7.0, 0.0),
        24.0.. => (15.0, 5.0, -3.0),
        _ => (13.0, 5.0, -2.0),
    };
    let headline = fitted_headline(node, radius).map(|headline| {
        text(headline_y(radius), headline_font(radius), &headline, Color::Ink2).class("headline")
    });
    let name_y = if headline.is_some() { over_y } else { alone_y };
    let name = text(name_y, Font::new(size).bold(), &node.name, Color::Ink).class("node-name");
    std::iter::once(name).chain(headline).collect()
}

fn headline_font(radius: f64) -> Font {
    if radius >= LARGE_HEADLINE_RADIUS { Font::new(15.0) } else { FONT }
}

/// Returns the headline's baseline, in pixels below the centre.
fn headline_y(radius: f64) -> f64 {
    match radius {
        _ if radius >= LARGE_HEADLINE_RADIUS => 20.0,
        _ if radius >= LARGE_NAME_RADIUS => 17.0,
        _ => 11.0,
    }
}

/// The width up to which a headline fits any disc, in pixels.
const HEADLINE_WIDTH_MIN: f64 = 36.0;

/// Returns the headline with its label, or its value alone in a small disc; `None` if neither fits.
///
/// The result is the same for all ranks, although only a leader's second ring takes room.
pub(super) fn fitted_headline(node: &NodeFrame, radius: f64) -> Option<String> {
    // Under a small client the count of answers takes the label's line, so the value goes inside.
    let is_counting = node.kind == MemberKind::Client && node.view.quorum.is_some();
    let fact = node.view.headline.as_ref().filter(|_| radius >= if is_counting { 18.0 } else { 20.0 })?;
    let value = node.headline();
    let (label, value) = (halves(fact.label).0, halves(&value).0);
    let both = format!("{label} {value}");
    let lowest = headline_y(radius);
    let inner = radius - INNER_GAP - 3.0;
    let chord = 2.0 * (inner * inner - lowest * lowest).max(0.0).sqrt();
    let font = headline_font(radius);
    if font.width(&both) <= chord {
        return Some(both);
    }
    // A short value may overflow a little.
    let fits = font.width(value) <= chord.max(HEADLINE_WIDTH_MIN);
    fits.then(|| value.to_owned())
}

/// Splits a headline's value at `·`.
pub(super) fn halves(value: &str) -> (&str, Option<&str>) {
    let parts = value.split_once('·');
    parts.map_or((value, None), |(first, second)| (first.trim_end_matches(' '), second.strip_prefix(' ')))
}
