//! The keyboard: one function that says what a key asks for, and one that says whose it is.
//!
//! A key does the same wherever the focus is. Only a text being edited, a list, a slider and a window over the page keep
//! keys of their own ([`keeps`]). Enter is none of them: it presses what has the focus, as browsers do. Single letters
//! and digits can be switched off.

use crate::ask::{Ask, Dialog};
use crate::dom;
use crate::late::desk_wire::{HISTORY, MEASURES, SEARCH};
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent};
use yew::Callback;

/// Letters that do the verb of the marked thing that goes by them: see [`crate::stage::verbs::letter`].
pub const VERBS: [&str; 10] = ["c", "z", "i", "r", "f", "o", "d", "g", "u", "y"];

/// The request that a key stands for, with or without shift. Letters and digits come wrapped, so that the caller, who
/// knows the setting, can refuse them. The help, which is loaded on demand, tells what each is for.
pub fn ask_of(key: &str, shift: bool) -> Option<Ask> {
    let letter = match (key, shift) {
        (" ", false) => return Some(Ask::Toggle),
        ("ArrowRight", false) => return Some(Ask::Step),
        ("ArrowLeft", false) => return Some(Ask::Back),
        ("ArrowRight", true) => return Some(Ask::NextMark),
        ("ArrowLeft", true) => return Some(Ask::PreviousMark),
        ("Home", false) => return Some(Ask::Start),
        ("Escape", _) => return Some(Ask::Escape),
        ("+" | "=", _) => Ask::Zoom(false),
        ("-", _) => Ask::Zoom(true),
        ("k", false) => Ask::Links,
        ("p", false) => Ask::Partition,
        ("x", false) => Ask::Panel(SEARCH),
        ("h", false) => Ask::Panel(HISTORY),
        ("m", false) => Ask::Panel(MEASURES),
        ("l", false) => Ask::CopyLink,
        ("?", _) => Ask::Dialog(Some(Dialog::Help)),
        (_, true) => return None,
        (key, false) => match key.as_bytes() {
            [digit @ b'1'..=b'9'] => Ask::Nth(usize::from(digit - b'1')),
            _ => Ask::Verb(VERBS.iter().find(|letter| **letter == key)?),
        },
    };
    Some(Ask::Letter(Box::new(letter)))
}

/// The kind of element that has the focus, as far as keys care.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Holder {
    /// A text that is being edited, or a number.
    Text,
    /// A list of which one is chosen.
    List,
    /// A slider.
    Slider,
    /// Something in a window over the page.
    Window,
    /// Anything else: a button, a check box, a node, nothing.
    Other,
}

/// Whether what has the focus keeps a key for itself. Space and Escape are kept by texts and windows only.
pub fn keeps(holder: Holder, key: &str) -> bool {
    let moves = key.starts_with("Arrow") || matches!(key, "Home" | "End" | "PageUp" | "PageDown");
    match holder {
        Holder::Window => true,
        Holder::Text => key != "Escape",
        // A letter goes to the next choice that begins with it.
        Holder::List => moves || (key != " " && key.chars().count() == 1),
        Holder::Slider => moves,
        Holder::Other => false,
    }
}

fn holder(element: &Element) -> Holder {
    let within = |selector: &str| element.closest(selector).ok().flatten().is_some();
    const PRESSED: &str = "[type=checkbox], [type=radio], [type=file], [type=button]";
    match element.tag_name().as_str() {
        _ if within("dialog") => Holder::Window,
        "SELECT" => Holder::List,
        "INPUT" if within("[type=range]") => Holder::Slider,
        "INPUT" if !within(PRESSED) => Holder::Text,
        _ if within("textarea, [contenteditable]") => Holder::Text,
        _ if within("[role=slider], [role=grid]") => Holder::Slider,
        _ => Holder::Other,
    }
}

/// Hears a key: the event, what has the focus, and the key's name.
type Hear = Box<dyn Fn(&KeyboardEvent, &Element, &str)>;

/// Listens to the keyboard until the listeners are dropped.
pub fn listen(ask: &Callback<Ask>) -> [EventListener; 2] {
    let ask = ask.clone();
    let ear = |name: &'static str, hear: Hear| {
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&dom::document(), name, options, move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            let is_chord = event.ctrl_key() || event.alt_key() || event.meta_key() || event.is_composing();
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let key = event.key();
            if let Some(target) = target.or_else(|| dom::document().document_element())
                && !is_chord
                && !event.default_prevented()
                && !keeps(holder(&target), &key)
            {
                hear(event, &target, &key);
            }
        })
    };
    let down = move |event: &KeyboardEvent, target: &Element, key: &str| {
        if key == "Escape" && holder(target) == Holder::Text {
            // The panel around is closed by the next one: what was typed is not lost by the way.
            return dom::leave_text(target);
        }
        if key == "Enter" && target.matches("[type=checkbox]").unwrap_or(false) {
            // Browsers leave that to Space, which plays.
            event.prevent_default();
            return target.unchecked_ref::<HtmlElement>().click();
        }
        if let Some(asked) = ask_of(key, event.shift_key()) {
            event.prevent_default();
            // A key that is held down steps on, but crashes a node once.
            if !event.repeat() || key.starts_with("Arrow") {
                ask.emit(asked);
            }
        }
    };
    // SUBTLE: some browsers press a button when Space comes up, whatever became of its going down.
    let up = |event: &KeyboardEvent, _: &Element, key: &str| {
        if key == " " {
            event.prevent_default();
        }
    };
    [ear("keydown", Box::new(down)), ear("keyup", Box::new(up))]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_come_wrapped_and_others_do_not() {
        assert_eq!(ask_of("l", false), Some(Ask::Letter(Box::new(Ask::CopyLink))));
        assert_eq!(ask_of("ArrowRight", false), Some(Ask::Step));
        assert_eq!(ask_of("0", false), None);
    }

    /// The rule as the help tells it: which of the keys act though something has the focus.
    #[test]
    fn a_key_does_the_same_wherever_the_focus_is_but_for_these() {
        use Holder::{List, Other, Slider, Text, Window};
        let free = |holder| {
            let keys = [" ", "ArrowRight", "Home", "1", "c", "?", "Escape"];
            keys.into_iter().filter(|key| !keeps(holder, key)).collect::<Vec<_>>()
        };
        assert_eq!(free(Other), [" ", "ArrowRight", "Home", "1", "c", "?", "Escape"]);
        assert_eq!(free(Slider), [" ", "1", "c", "?", "Escape"]);
        assert_eq!(free(List), [" ", "Escape"]);
        assert_eq!(free(Text), ["Escape"]);
        assert_eq!(free(Window), [""; 0]);
    }
}
