//! The shapes of marks. Each kind has its own, so none depends on colour.

use playground_core::trace::MarkKind;
use playground_scene::geometry::Point;
use playground_scene::path::translate;
use yew::prelude::*;

/// Renders a mark around `center`, with a tooltip.
pub(crate) fn mark_shape(kind: MarkKind, center: Point, tooltip: String) -> Html {
    let (class, path) = match kind {
        // A double ring, like a leader on the stage.
        MarkKind::Elected => {
            ("mark is-line", "M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0M-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0")
        }
        // A solid square, like a committed log entry.
        MarkKind::Decided => ("mark is-solid", "M-3.5-3.5H3.5V3.5H-3.5Z"),
        MarkKind::NewTerm => ("mark is-line", "M0-5V5"),
        // In a box, because a bare cross is a dropped message.
        MarkKind::Lost => ("mark is-line", "M-4.5-4.5h9v9h-9Zl9 9m0-9l-9 9"),
        MarkKind::Operation => ("mark is-line", "M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0"),
        MarkKind::Turn => ("mark is-line", "M0-3L3 0L0 3L-3 0Z"),
        MarkKind::Fault => ("mark is-solid", "M0-5.5L5.5 4.5H-5.5Z"),
        MarkKind::Violation => ("mark is-danger", "M0-6.5L6.5 0L0 6.5L-6.5 0Z"),
    };
    html! {
        <g transform={translate(center)}>
            <title>{ tooltip }</title>
            <path {class} d={path} />
        </g>
    }
}
