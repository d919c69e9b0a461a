//! Adds the attributes that the page and screen readers need to shapes.

use crate::{Shape, Subject};

/// Wraps `shapes` in an SVG group with the CSS class `class`, hidden from screen readers.
pub(crate) fn decoration(class: &'static str, shapes: impl IntoIterator<Item = Shape>) -> Shape {
    Shape::group(shapes).class(class).attribute("aria-hidden", "true")
}

/// Adds the ARIA attributes that make `shape` a toggle button named `label`.
pub(crate) fn button(shape: Shape, label: String, is_tab_stop: bool, is_pressed: bool) -> Shape {
    shape
        .attribute("role", "button")
        .attribute("tabindex", if is_tab_stop { "0" } else { "-1" })
        .attribute("aria-label", label)
        .attribute("aria-pressed", if is_pressed { "true" } else { "false" })
}

/// Wraps `shapes` in an SVG group whose `data-lit` attribute identifies what it depicts, such as a node, a message or a link.
pub(crate) fn subject_group(subject: Subject, shapes: impl IntoIterator<Item = Shape>) -> Shape {
    Shape::group(shapes).attribute("data-lit", subject.attribute())
}
