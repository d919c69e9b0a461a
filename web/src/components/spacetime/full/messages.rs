//! The messages of the full diagram: their arrows, styles, labels and text equivalents.

use super::order::end_step;
use super::page::Page;
use crate::components::symbols::message_class;
use crate::state::Scene;
use playground_core::protocol::Meta;
use playground_core::view::{ExcerptMessage, RunExcerpt, StrokeEnd};
use playground_scene::arrows::{Arrow, Labels};
use playground_scene::geometry::{Point, Rect};
use playground_scene::path::{px, translate};
use std::collections::BTreeSet;
use yew::prelude::*;

/// The classes of the dash patterns.
const DASHES: [&str; 6] = ["dash-0", "dash-1", "dash-2", "dash-3", "dash-4", "dash-5"];
/// The fraction of the way to the receiver's row at which a message ends that does not arrive.
const SHORT_FRACTION: f64 = 0.62;
/// With more messages than this on a page there is no room for labels.
const LABELLED_MESSAGES_MAX: usize = 300;
/// The size of a label's character, in pixels. Codes are in capitals.
const LABEL_CHARACTER: (f64, f64) = (8.6, 13.0);

/// The message kinds of an excerpt in the order of their first use, which gives each its dash pattern.
#[derive(Debug)]
pub(super) struct Styles(Vec<u8>);

impl Styles {
    /// Collects the kinds.
    pub(super) fn new(excerpt: &RunExcerpt) -> Self {
        let mut seen = BTreeSet::new();
        Self(excerpt.messages.iter().map(|message| message.kind).filter(|kind| seen.insert(*kind)).collect())
    }

    /// Returns the kinds.
    pub(super) fn kinds(&self) -> &[u8] {
        &self.0
    }

    /// Returns the classes of an arrow of a kind.
    pub(super) fn class(&self, meta: &Meta, kind: u8) -> String {
        let rank = self.0.iter().position(|other| *other == kind).unwrap_or(0);
        format!("full-message {} {}", message_class(meta, kind), DASHES[rank % DASHES.len()])
    }
}

/// Returns the messages on a page, with their arrows.
pub(super) fn arrows<'a>(page: &Page<'a>) -> Vec<(&'a ExcerptMessage, Arrow)> {
    let shown = page
        .ordered
        .excerpt
        .messages
        .iter()
        .filter(|message| page.shows(message.sent_step, end_step(message)));
    let arrows = shown.map(|message| {
        let from = page.position(message.sent_step, message.from.index());
        let to = Point::new(
            end_step(message).map_or(page.end_x(), |step| page.x(step)),
            page.y(message.to.index()),
        );
        let bend = if message.from == message.to { page.row_height.min(40.0) / 3.0 } else { 0.0 };
        let arrow = match message.end {
            StrokeEnd::Delivered { .. } => Arrow::new(from, to, bend, 4.0),
            _ => Arrow::new(from, Point::new(to.x, from.lerp(to, SHORT_FRACTION).y), bend, 0.0),
        };
        (message, arrow)
    });
    arrows.collect()
}

/// Renders the parts of each arrow. Of the messages of one kind that a step sends, the first with room gets a label.
pub(super) fn parts(scene: &Scene, arrows: &[(&ExcerptMessage, Arrow)], labels: &mut Labels) -> Vec<Html> {
    for (message, arrow) in arrows {
        labels.avoid(Rect::around(arrow.to, 12.0, 12.0));
        if message.was_held || message.is_duplicate {
            labels.avoid(Rect::around(arrow.at(0.5), 14.0, 14.0).union(&Rect::around(
                arrow.at(0.7),
                14.0,
                14.0,
            )));
        }
    }
    let mut labelled = BTreeSet::new();
    let parts = arrows.iter().map(|(message, arrow)| {
        let code = scene.meta.messages.get(usize::from(message.kind)).map_or("", |kind| kind.code);
        let group = (message.sent_step, message.from, message.kind);
        let mut place = None;
        if arrows.len() <= LABELLED_MESSAGES_MAX && !labelled.contains(&group) {
            let (width, height) = LABEL_CHARACTER;
            place = labels.place_clear(&arrow.label_places(width * code.chars().count() as f64, height));
            labelled.extend(place.map(|_| group));
        }
        let shaft = AttrValue::from(arrow.shaft());
        html! {
            <>
                <title>{ describe(scene, message) }</title>
                <path class="stroke-hit" d={&shaft} />
                <path class="full-shaft" d={&shaft} />
                if let StrokeEnd::Delivered { .. } = message.end {
                    <path class="full-head" d={arrow.head(8.0)} />
                } else if let StrokeEnd::Lost { .. } = message.end {
                    <path class="full-cross" d={arrow.cross()} />
                }
                if message.was_held {
                    { held_sign(arrow.at(0.7)) }
                }
                if message.is_duplicate {
                    { duplicate_sign(arrow.at(0.5)) }
                }
                if let Some(place) = place {
                    <text class="full-code" x={px(place.x + place.w / 2.0)} y={px(place.y + 11.0)}>{ code }</text>
                }
            </>
        }
    });
    parts.collect()
}

/// Renders the sign of a message that was held: a pause sign.
pub(super) fn held_sign(center: Point) -> Html {
    html! { <path class="full-sign" transform={translate(center)} d="M-6.5 0a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M-2-3v6M2-3v6" /> }
}

/// Renders the sign of a duplicate: two sheets.
pub(super) fn duplicate_sign(center: Point) -> Html {
    html! { <path class="full-sign" transform={translate(center)} d="M-2-2v-3h7v7h-3M-5-2h7v7h-7Z" /> }
}

/// Returns a sentence about a message and its end.
pub(super) fn describe(scene: &Scene, message: &ExcerptMessage) -> String {
    let name = scene.meta.messages.get(usize::from(message.kind)).map_or("message", |kind| kind.name);
    let content = if message.summary.is_empty() { String::new() } else { format!(" ({})", message.summary) };
    let duplicate = if message.is_duplicate { "duplicate of " } else { "" };
    let held = if message.was_held { "held, " } else { "" };
    let end = match message.end {
        StrokeEnd::InFlight { .. } => "not delivered yet".into(),
        StrokeEnd::Delivered { step, .. } => format!("delivered in step {step}"),
        StrokeEnd::Lost { step, .. } => format!("dropped in step {step}"),
    };
    let (from, to) = (scene.node_name(message.from), scene.node_name(message.to));
    format!("{duplicate}{name}{content} from {from} to {to}: sent in step {}, {held}{end}", message.sent_step)
}
