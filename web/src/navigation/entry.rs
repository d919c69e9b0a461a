//! What the page stores in an entry of the browser's history, besides its address: the id of its run, and its [`Screen`].

use crate::ui::dom;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};

/// What a history entry showed. The entry's address is not enough,
/// because the address names a lesson even after the student has left the lesson.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Screen {
    /// Only the run.
    Run,
    /// A page of a lesson.
    Lesson,
    /// A lab.
    Lab,
}

impl Screen {
    const ALL: [Self; 3] = [Self::Run, Self::Lesson, Self::Lab];

    /// Returns the screen stored in the current history entry; `None` if the page has stored no screen.
    pub fn of_entry() -> Option<Self> {
        Self::ALL.get(state().get(SCREEN).as_f64()? as usize).copied()
    }

    /// Stores this screen in the current history entry. `markdown` is the text of a lesson without an address.
    pub fn store(self, markdown: Option<&str>) {
        if Self::of_entry() != Some(self) || stored_markdown().as_deref() != markdown {
            replace(&Array::of3(&state().get(ID), &(self as u8).into(), &markdown.into()));
        }
    }
}

// The indices of the values in a history entry's state, which is an array.
const ID: u32 = 0;
const SCREEN: u32 = 1;
const MARKDOWN: u32 = 2;
const BEHIND_ID: u32 = 3;
const BEHIND_FRAGMENT: u32 = 4;

/// Returns the Markdown of the current entry's lesson, if the lesson has no address.
pub fn stored_markdown() -> Option<String> {
    state().get(MARKDOWN).as_string()
}

/// Returns the id of the run that the current entry belongs to; `None` if the page has not written this entry.
pub(super) fn id() -> Option<u32> {
    state().get(ID).as_f64().map(|id| id as u32)
}

/// Stores a run's id in the current entry, and leaves the address as it is.
pub(super) fn set_id(id: u32) {
    replace(&state_with_id(id));
}

/// Returns the id and the fragment of the run over which this history entry's catalogue or course dialog was opened.
pub(super) fn run_behind() -> Option<(u32, String)> {
    Some((state().get(BEHIND_ID).as_f64()? as u32, state().get(BEHIND_FRAGMENT).as_string()?))
}

/// Stores a run's id and fragment in the history entry of a catalogue or course dialog that has just been opened.
pub(super) fn set_run_behind(id: u32, fragment: &str) {
    let state = state();
    state.set(BEHIND_ID, id.into());
    state.set(BEHIND_FRAGMENT, fragment.into());
    replace(&state);
}

/// Returns the state of an entry with this id and the current entry's screen.
pub(super) fn state_with_id(id: u32) -> JsValue {
    let state = state();
    Array::of3(&id.into(), &state.get(SCREEN), &state.get(MARKDOWN)).into()
}

/// Returns the current entry's state. An older version of the page stored only the id, and a typed address has `null`.
fn state() -> Array {
    let state = dom::window().history().and_then(|history| history.state()).unwrap_or_default();
    state.dyn_into().unwrap_or_else(|id| Array::of1(&id))
}

/// Replaces the current entry's state. A sandboxed frame may refuse.
fn replace(state: &JsValue) {
    if let Ok(history) = dom::window().history() {
        let _ = history.replace_state(state, "");
    }
}
