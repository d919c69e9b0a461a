//! The help: how to begin, the symbols of the stage, a glossary, and the keyboard shortcuts.

use crate::components::manual;
use crate::components::panel::ToolPanel;
use crate::state::{SettingsAction, Tool, use_dispatcher, use_layout, use_run, use_settings};
use crate::ui::Checkbox;
use crate::ui::paint;
use playground_engine::protocol::Term;
use playground_scene::geometry::{Point, Rect};
use playground_scene::topology::fence;
use playground_scene::topology::symbols::{
    cross, crown, hatching, mask, message, pause_sign, raised_hand, sample, warning,
};
use playground_scene::{Color, Shape};
use yew::prelude::*;

/// The first paragraph, for a new user.
const INTRODUCTION: &str = "Play runs the simulation and pauses at each explanation. Next event skips to the next key event, \
    Step takes one step, and Back undoes one. Then inject a fault yourself: select a server and choose Crash.";

/// Returns the symbols of the topology, each with its meaning.
fn symbols() -> [(Shape, &'static str); 10] {
    let card = Rect::around(Point::default(), 24.0, 18.0);
    [
        (
            Shape::rect(card, 3.0).stroke(Color::Edge, 2.0),
            "A card is a node, and glows if it took this step. Its tab is its term or view. “votes 2 of 3” means that it has two votes and needs three. A bar is the time left on its next timer.",
        ),
        (
            crown(20.0).fill(Color::Ink),
            "A leader has a crown and a filled card. A hollow crown marks a leader that has been replaced.",
        ),
        (raised_hand(20.0), "A raised hand marks a candidate."),
        (
            message(Color::ToneA),
            "An arrow is a message. The thickest one belongs to this step. Of a broadcast, only one arrow has a label.",
        ),
        (cross(), "A cross marks a lost message or a cut link."),
        (Shape::group(fence(Shape::path("M-13 0H13"))), "No message crosses the line of a partition."),
        (hatching(card), "A hatched node has crashed."),
        (pause_sign(), "A paused node handles no messages or timers until it resumes."),
        (mask(), "A mask and a jagged edge mark a Byzantine node. Its lies are zigzag arrows."),
        (warning(), "Red means that a property is violated or data is lost."),
    ]
}

/// Terms that all protocols share, with their definitions.
const COMMON_TERMS: &[(&str, &str)] = &[
    (
        "quorum",
        "A set of servers large enough that any two such sets overlap. It is usually a majority, such as three out of five.",
    ),
    (
        "term",
        "A numbered period with at most one leader. Other protocols call it a ballot, an epoch or a view.",
    ),
    (
        "log",
        "The ordered sequence of commands that each server stores. Each command is an entry, and its position is its index.",
    ),
    (
        "committed",
        "Decided permanently: every later leader will have the entry. Only then is it acknowledged to the client.",
    ),
    ("heartbeat", "A periodic message that shows that its sender is still alive."),
    ("partition", "A network failure that splits the nodes into groups that cannot reach each other."),
    (
        "property",
        "An invariant: a guarantee that must hold after every step. The page checks each property and reports any violation.",
    ),
    (
        "assumption",
        "A condition that a property depends on, such as disks that keep their data. A run that violates it makes the property “not guaranteed here”.",
    ),
    (
        "anomaly",
        "Harm that happened, such as a lost acknowledged write or a stale read. It is reported even where the design allows it.",
    ),
    ("faulty variant", "A protocol with one rule left out or changed. It shows why the rule is needed."),
    (
        "seed",
        "The number that determines every random choice in a run. The same seed and commands give the same run.",
    ),
];

/// The keyboard shortcuts: the label of the key, what it does, and whether it can be switched off.
const SHORTCUTS: &[(&str, &str, bool)] = &[
    ("Space", "Play or pause", false),
    ("→", "Take one step", false),
    ("←", "Go one step back", false),
    ("Shift →", "Go to the next key event", false),
    ("Shift ←", "Go to the previous key event", false),
    ("+", "Zoom in on the space-time diagram", true),
    ("−", "Zoom out of the space-time diagram", true),
    ("Home", "Go to the beginning", false),
    ("Esc", "Close the latest panel, or clear the selection", false),
    ("1 – 9", "Select a node", true),
    ("c", "Crash or restart the selected node", true),
    ("z", "Pause or resume it", true),
    ("i", "Isolate it, or cut the selected link", true),
    ("r", "Rejoin it, or heal the link", true),
    ("f", "Fire its first timer", true),
    ("o", "Request its first operation", true),
    ("k", "Cycle through the links of the selected node", true),
    ("p", "Explain how to partition the network", true),
    ("d", "Drop the selected message", true),
    ("g", "Deliver it now", true),
    ("u", "Duplicate it", true),
    ("y", "Delay it", true),
    ("x", "Search runs, with the model checker", true),
    ("h", "Open the client history", true),
    ("m", "Open the metrics", true),
    ("l", "Copy the link to this step", true),
    ("/", "Search the site", true),
    ("?", "Show this help", true),
];

const FOCUS_NOTE: &str = "Shortcuts work anywhere on the page, except in a text field, a menu or a dialog: press Esc to leave it. A \
    drop-down list keeps the arrow and letter keys, a slider the arrow keys, and a check box Space. Enter activates the focused control.";
const STAGE_NOTE: &str = "In the topology, Tab reaches the nodes, links and messages, and ↑ and ↓ move among them. Enter \
    selects one, and a second Enter moves to its actions. A letter acts on whatever has the focus ring; r heals a focused partition.";

/// The content of the help dialog.
#[component]
pub fn Help() -> Html {
    let (run, settings, dispatcher) = (use_run(), use_settings(), use_dispatcher());
    let is_editing = use_layout().shows(Tool::Program);
    let pages: &[_] = if run.shown_lab().is_some() {
        &[manual::LABS, manual::FIRST_PROGRAM, manual::PROGRAM_API]
    } else if run.shown_lesson().is_some() {
        &[manual::COURSE, manual::USING_THE_PAGE]
    } else if is_editing {
        &[manual::FIRST_PROGRAM, manual::PROGRAM_API]
    } else {
        &[manual::TUTORIAL, manual::USING_THE_PAGE]
    };
    html! {
        <ToolPanel id="tool-help" class="help" label="Help">
            { manual::link_row(pages) }
            <section>
                <h3>{ "Getting started" }</h3>
                <p>
                    { INTRODUCTION }
                    <span class="with-mouse">{ " You can also drag a line between the nodes to partition the network." }</span>
                </p>
            </section>
            <section>
                <h3>{ "Symbols" }</h3>
                { symbol_list() }
            </section>
            <section>
                <h3>{ "Glossary" }</h3>
                { glossary(run.entry.meta.terms) }
            </section>
            <h3>{ "Keyboard shortcuts" }</h3>
            <p class="fine">{ FOCUS_NOTE }</p>
            { shortcut_table(SHORTCUTS, settings.letter_keys) }
            <Checkbox
                label="Use letters and digits as shortcuts"
                checked={settings.letter_keys}
                on_change={dispatcher.reform(SettingsAction::SetLetterKeys)}
            />
            <p class="fine">{ STAGE_NOTE }</p>
        </ToolPanel>
    }
}

fn symbol_list() -> Html {
    html! {
        <ul class="signs">
            for (symbol, meaning) in symbols() {
                <li>
                    <span class="legend-mark" aria-hidden="true">
                        { paint::picture(&sample(symbol, 30.0, 24.0)) }
                    </span>
                    <span>{ meaning }</span>
                </li>
            }
        </ul>
    }
}

/// Lists the protocol's terms, and then the common ones that it does not define itself.
fn glossary(protocol_terms: &[Term]) -> Html {
    // The forms of a term are separated by `|`, and the first one is its heading.
    let is_redefined =
        |word: &str| protocol_terms.iter().any(|(forms, _)| forms.split('|').any(|form| form == word));
    let terms = protocol_terms.iter().chain(COMMON_TERMS.iter().filter(|(word, _)| !is_redefined(word)));
    html! {
        <dl class="glossary">
            for &(forms, definition) in terms {
                <div>
                    <dt>{ forms.split('|').next().unwrap_or(forms) }</dt>
                    <dd>{ definition }</dd>
                </div>
            }
        </dl>
    }
}

/// Renders a table of keyboard shortcuts, given in the format of [`SHORTCUTS`].
/// If `letter_keys` is false, single-character shortcuts are labelled as switched off.
pub(super) fn shortcut_table(shortcuts: &[(&str, &str, bool)], letter_keys: bool) -> Html {
    let rows = shortcuts.iter().map(|&(label, description, is_letter_key)| {
        let is_off = is_letter_key && !letter_keys;
        html! {
            <tr class={is_off.then_some("off")}>
                <th scope="row"><kbd>{ label }</kbd></th>
                <td>
                    { description }
                    if is_off {
                        { " (switched off)" }
                    }
                </td>
            </tr>
        }
    });
    html! { <table class="keys"><tbody>{ for rows }</tbody></table> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::components::keyboard::Shortcut;

    /// Returns the `KeyboardEvent.key` value for a label, and whether Shift is held.
    fn parse_label(label: &str) -> (&str, bool) {
        let (has_shift, name) = label.strip_prefix("Shift ").map_or((false, label), |name| (true, name));
        let key = match name {
            "Space" => " ",
            "→" => "ArrowRight",
            "←" => "ArrowLeft",
            "−" => "-",
            "Esc" => "Escape",
            "1 – 9" => "7",
            name => name,
        };
        (key, has_shift)
    }

    #[test]
    fn every_listed_key_is_a_shortcut() {
        for (label, _, is_letter_key) in SHORTCUTS {
            let (key, has_shift) = parse_label(label);
            let shortcut = Shortcut::from_key(key, has_shift).expect(label);
            assert_eq!(shortcut.is_letter_key(), *is_letter_key, "{label}");
        }
    }

    #[test]
    fn every_shortcut_is_listed() {
        let listed: Vec<(&str, bool)> = SHORTCUTS.iter().map(|(label, ..)| parse_label(label)).collect();
        let printable: Vec<String> = (' '..='~').map(String::from).collect();
        let named =
            ["ArrowRight", "ArrowLeft", "ArrowUp", "ArrowDown", "Home", "End", "Escape", "Enter", "Tab"];
        for key in printable.iter().map(String::as_str).chain(named) {
            for has_shift in [false, true] {
                let is_listed = listed.iter().any(|&(listed_key, needs_shift)| {
                    let is_same_key = listed_key == key
                        || (listed_key == "+" && key == "=")
                        || (listed_key == "7" && ("1"..="9").contains(&key));
                    let ignores_shift = ["+", "-", "?", "/", "Escape"].contains(&listed_key);
                    is_same_key && (needs_shift == has_shift || ignores_shift)
                });
                assert_eq!(Shortcut::from_key(key, has_shift).is_some(), is_listed, "{key:?} {has_shift}");
            }
        }
    }
}
