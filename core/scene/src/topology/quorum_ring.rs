//! The quorum ring: a notch for each voter around the node that collects their answers, and a mark at the threshold.
//!
//! Notches are sorted by answer: yes, awaited, unreachable, no. The ring therefore fills like a gauge, and a mark among the last
//! two kinds shows that the quorum cannot be reached. A quorum of two majorities has no single threshold, and so no mark.

use super::curve::sector;
use super::symbols::paint_answer;
use super::{ORIGIN, View};
use crate::{Color, Shape};
use playground_core::view::{Answer, Notch, QuorumView, Threshold};
use std::f64::consts::{FRAC_PI_2, TAU};

/// Draws the ring between two radii, around the origin.
pub(super) fn quorum_ring(quorum: &QuorumView, inner: f64, outer: f64, view: &View<'_>) -> Shape {
    let notches = in_order(&quorum.notches);
    let step = TAU / notches.len().max(1) as f64;
    let gap = (3.0 / outer).min(step * 0.3);
    let mut parts = Vec::with_capacity(notches.len() + 3);
    for (position, notch) in notches.iter().enumerate() {
        let from = step * position as f64 + gap / 2.0;
        parts.push(one_notch(
            quorum,
            notch,
            inner,
            outer,
            (from, from + step - gap),
            view.node_name(notch.node),
        ));
    }
    if let Threshold::Of(needed) = quorum.threshold {
        threshold_mark(needed as f64 * step, inner, outer, &mut parts);
    }
    if !quorum.is_reached() {
        return Shape::group(parts).class("quorum");
    }
    parts
        .push(Shape::circle(ORIGIN, outer + 3.0).stroke(Color::Ink, 2.0).opacity(0.0).class("quorum-closed"));
    Shape::group(parts).class("quorum is-reached")
}

/// Returns the word for a voter without an answer. Once the quorum is reached, a node may ignore answers that do arrive.
pub fn unanswered_word(quorum: &QuorumView) -> &'static str {
    if quorum.is_reached() { "not counted" } else { "awaited" }
}

fn one_notch(
    quorum: &QuorumView,
    notch: &Notch,
    inner: f64,
    outer: f64,
    (from, to): (f64, f64),
    name: &str,
) -> Shape {
    let (class, word) = match notch.answer {
        Answer::Yes => ("notch is-yes", "yes"),
        Answer::No => ("notch is-no", "no"),
        Answer::Awaited => ("notch is-awaited", unanswered_word(quorum)),
        Answer::Unreachable => ("notch is-unreachable", "unreachable"),
    };
    let mut parts = vec![
        Shape::tooltip(format!("{name}: {word}")),
        paint_answer(Shape::path(sector(inner, outer, from, to)), notch.answer),
    ];
    if notch.answer == Answer::No {
        let middle = ORIGIN.towards((from + to) / 2.0 - FRAC_PI_2, (inner + outer) / 2.0);
        parts.push(Shape::path("M-4-4L4 4M4-4L-4 4").stroke(Color::Ink, 1.75).translate(middle));
    }
    Shape::group(parts).class(class)
}

fn threshold_mark(angle: f64, inner: f64, outer: f64, parts: &mut Vec<Shape>) {
    let at = |radius| ORIGIN.towards(angle - FRAC_PI_2, radius);
    let mark = Shape::line(at(inner - 2.0), at(outer + 5.0));
    parts.extend([mark.clone().stroke(Color::Page, 6.0), mark.stroke(Color::Ink, 2.5).class("threshold")]);
}

/// Returns the notches sorted by answer, and otherwise in their given order.
fn in_order(notches: &[Notch]) -> Vec<Notch> {
    let kinds = [Answer::Yes, Answer::Awaited, Answer::Unreachable, Answer::No];
    kinds.iter().flat_map(|kind| notches.iter().filter(move |notch| notch.answer == *kind)).cloned().collect()
}
