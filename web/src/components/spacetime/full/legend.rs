//! The legend of the full diagram: the message kinds, the ends of messages, downtimes and marks that occur.

use super::backdrop::downtime_class;
use super::messages::{Styles, duplicate_sign, held_sign};
use super::order::Ordered;
use crate::components::mark_shape::mark_shape;
use playground_core::protocol::Meta;
use playground_core::trace::MarkKind;
use playground_core::view::{ExcerptMessage, Status, StrokeEnd};
use playground_scene::arrows::Arrow;
use playground_scene::geometry::Point;
use playground_scene::path::translate;
use playground_scene::words::estimated_width;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The height of a line of the legend, the width of an arrow and of any other symbol, and the gap after a label, in pixels.
const LINE_HEIGHT: f64 = 19.0;
const ARROW_WIDTH: f64 = 34.0;
const SIGN_WIDTH: f64 = 18.0;
const GAP: f64 = 12.0;

/// A symbol with its width, and its label.
type Entry = (Html, f64, String);

/// Renders the legend from the origin downwards, wrapped to `width`, and returns it with its height.
pub(super) fn legend(meta: &Meta, ordered: &Ordered, styles: &Styles, width: f64) -> (Html, f64) {
    let (mut at, mut drawn) = (Point::new(0.0, LINE_HEIGHT / 2.0), vec![]);
    for (symbol, symbol_width, label) in entries(meta, ordered, styles) {
        let entry_width = symbol_width + estimated_width(&label);
        if at.x > 0.0 && at.x + entry_width > width {
            at = Point::new(0.0, at.y + LINE_HEIGHT);
        }
        drawn.push(html! {
            <g transform={translate(at)}>{ symbol }<text x={symbol_width.to_string()} y="4.5">{ label }</text></g>
        });
        at.x += entry_width + GAP;
    }
    (drawn.into_iter().collect(), at.y + LINE_HEIGHT / 2.0)
}

fn entries(meta: &Meta, ordered: &Ordered, styles: &Styles) -> Vec<Entry> {
    let arrow = Arrow::new(Point::new(1.0, 0.0), Point::new(ARROW_WIDTH - 5.0, 0.0), 0.0, 0.0);
    let kinds = styles.kinds().iter().filter_map(|kind| {
        let spec = meta.messages.get(usize::from(*kind))?;
        let symbol = html! {
            <g class={styles.class(meta, *kind)}>
                <path class="full-shaft" d={arrow.shaft()} />
                <path class="full-head" d={arrow.head(8.0)} />
            </g>
        };
        let is_obvious = spec.name.eq_ignore_ascii_case(spec.code);
        Some((
            symbol,
            ARROW_WIDTH,
            if is_obvious { spec.code.into() } else { format!("{} {}", spec.code, spec.name) },
        ))
    });
    let mut entries: Vec<Entry> = kinds.collect();
    let mut add = |symbol: Html, label: &str| entries.push((symbol, SIGN_WIDTH, label.into()));
    let center = Point::new(7.0, 0.0);
    let any = |is_it: fn(&ExcerptMessage) -> bool| ordered.excerpt.messages.iter().any(is_it);
    if any(|message| matches!(message.end, StrokeEnd::Lost { .. })) {
        add(
            html! { <path class="full-cross" d={Arrow::new(Point::default(), center, 0.0, 0.0).cross()} /> },
            "dropped",
        );
    }
    if any(|message| message.was_held) {
        add(held_sign(center), "held");
    }
    if any(|message| message.is_duplicate) {
        add(duplicate_sign(center), "duplicate");
    }
    for (status, label) in [(Status::Crashed, "crashed"), (Status::Paused, "paused")] {
        if ordered.excerpt.downtimes.iter().any(|down| down.status == status) {
            add(html! { <rect class={downtime_class(status)} y="-6" width="14" height="12" /> }, label);
        }
    }
    let marks: BTreeSet<MarkKind> = ordered.events.iter().filter_map(|event| event.mark).collect();
    for kind in marks {
        let label = meta.mark_words(kind)[0];
        add(mark_shape(kind, center, label.into()), label);
    }
    entries
}
