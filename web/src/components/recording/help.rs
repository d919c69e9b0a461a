//! The viewer's help: what a recording cannot do, and the keyboard shortcuts.

use crate::components::help::shortcut_table;
use crate::components::manual;
use yew::prelude::*;

pub(super) const NO_FORK: &str = "A recording can't be changed, forked or searched: real processes can't be copied. \
    For that, write the protocol in the simulator, under “Your program”.";
pub(super) const NO_LINK: &str = "A recording can't be shared as a link. Send its file.";

const SHORTCUTS: &[(&str, &str, bool)] = &[
    ("Space", "Play or pause", false),
    ("→", "Take one step", false),
    ("←", "Go one step back", false),
    ("Shift →", "Go to the next fault or evidence", false),
    ("Shift ←", "Go to the previous fault or evidence", false),
    ("Home", "Go to the beginning", false),
    ("Esc", "Clear the selection, or stop following a value", false),
];

pub(super) fn help() -> Html {
    html! {
        <section class="help">
            { manual::link_row(&[manual::MAELSTROM]) }
            <h3>{ "Keyboard shortcuts" }</h3>
            { shortcut_table(SHORTCUTS, true) }
            <h3>{ "Limits" }</h3>
            <p>{ NO_FORK }</p>
            <p>{ NO_LINK }</p>
        </section>
    }
}
