//! The legend under a large strip.

use super::grid::GUTTER;
use playground_scene::path::px;
use playground_scene::words::estimated_width;
use yew::prelude::*;

/// The width of an entry without its label, in pixels.
const ENTRY_PADDING: f64 = 36.0;

/// Renders the legend of the dots: how each is causally related to the current step.
pub(super) fn causality(y: f64) -> Html {
    let relations = [
        ("spacetime-dot is-before", "happened before this step"),
        ("spacetime-dot is-after", "happened after it"),
        ("spacetime-dot is-apart", "concurrent with it"),
    ];
    let (mut x, mut entries) = (GUTTER, Vec::new());
    for (class, label) in relations {
        entries.push(html! {
            <>
                <circle {class} r="6" cx={px(x)} cy={px(y)} />
                <text x={px(x + 12.0)} y={px(y + 4.5)}>{ label }</text>
            </>
        });
        x += ENTRY_PADDING + estimated_width(label);
    }
    html! { <g class="spacetime-key">{ for entries }</g> }
}
