//! Adds the attributes that the page and screen readers need to shapes.

use crate::{Shape, Subject};

/// Returns a group that screen readers skip.
pub(crate) fn decoration(class: &'static str, shapes: impl IntoIterator<Item = Shape>) -> Shape {
    Shape::group(shapes).class(class).attribute("aria-hidden", "true")
}

/// Makes a shape a toggle button with an accessible name.
pub(crate) fn button(shape: Shape, label: String, is_tab_stop: bool, is_pressed: bool) -> Shape {
    shape
        .attribute("role", "button")
        .attribute("tabindex", if is_tab_stop { "0" } else { "-1" })
        .attribute("aria-label", label)
        .attribute("aria-pressed", if is_pressed { "true" } else { "false" })
}

/// Returns a group that shows a subject.
pub(crate) fn subject_group(subject: Subject, shapes: impl IntoIterator<Item = Shape>) -> Shape {
    Shape::group(shapes).attribute("data-lit", subject.attribute())
}
