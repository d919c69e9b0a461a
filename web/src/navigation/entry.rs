//! What the page stores in an entry of the browser's history, besides its address: the id of its run, and its [`Screen`].

use crate::ui::dom;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};

/// What a browser history entry showed: a run, a lesson or a lab.
/// The URL alone does not tell, because it still names a lesson after the student has left that lesson.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Screen {
    /// A run, without a lesson or lab.
    Run,
    /// A page of a lesson.
    Lesson,
    /// A lab.
    Lab,
}

impl Screen {
    const ALL: [Self; 3] = [Self::Run, Self::Lesson, Self::Lab];

    /// Returns the `Screen` stored in the current browser history entry, if any.
    pub fn of_entry() -> Option<Self> {
        Self::ALL.get(state().get(SCREEN).as_f64()? as usize).copied()
    }

    /// Stores `self` in the current browser history entry. `markdown` is the lesson's source, given only if it has no URL to reload it from.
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

/// Returns the lesson source stored in the current browser history entry. It is stored only for lessons that have no URL.
pub fn stored_markdown() -> Option<String> {
    state().get(MARKDOWN).as_string()
}

/// Returns the run id stored in the current browser history entry, if any.
pub fn id() -> Option<u32> {
    state().get(ID).as_f64().map(|id| id as u32)
}

/// Stores a run's id in the current browser history entry, without changing the URL.
pub(super) fn set_id(id: u32) {
    replace(&state_with_id(id));
}

/// If the current browser history entry is for a dialog such as the catalogue, returns the id and URL fragment of the run behind the dialog.
pub(super) fn run_behind() -> Option<(u32, String)> {
    Some((state().get(BEHIND_ID).as_f64()? as u32, state().get(BEHIND_FRAGMENT).as_string()?))
}

/// Records in the current browser history entry which run is behind the newly opened dialog, such as the catalogue.
pub(super) fn set_run_behind(id: u32, fragment: &str) {
    let state = state();
    state.set(BEHIND_ID, id.into());
    state.set(BEHIND_FRAGMENT, fragment.into());
    replace(&state);
}

/// Returns a `history.state` value with the run id `id`, and the `Screen` and lesson source of the current browser history entry.
pub(super) fn state_with_id(id: u32) -> JsValue {
    let state = state();
    Array::of3(&id.into(), &state.get(SCREEN), &state.get(MARKDOWN)).into()
}

/// Returns `history.state` as an array. Other values are wrapped in one: older versions stored a bare id, and a typed URL has `null`.
fn state() -> Array {
    let state = dom::window().history().and_then(|history| history.state()).unwrap_or_default();
    state.dyn_into().unwrap_or_else(|id| Array::of1(&id))
}

/// Replaces `history.state`. Errors are ignored, because a sandboxed iframe may forbid this.
fn replace(state: &JsValue) {
    if let Ok(history) = dom::window().history() {
        let _ = history.replace_state(state, "");
    }
}
