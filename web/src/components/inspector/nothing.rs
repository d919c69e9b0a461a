//! Nothing selected: what to watch for, and how to begin.

use super::Inspected;
use crate::overview;
use crate::tag::{div, words};
use yew::prelude::*;

/// The story, and one sentence: what can be done to a thing stands beside it. Where there is no room beside the stage, its panels stand here.
pub(super) fn draw(props: &Inspected) -> Html {
    div("div", "inspected nothing")
        .put(div("p", "story").text(props.story))
        .put(words(
            "p",
            "Select a node or a message on the stage to see what it holds. Draw a line across the stage to cut the network.",
        ))
        .all(overview::others(&props.scene))
        .done()
}
