//! Drafts: what the reader has typed or drawn in a panel, kept when the panel closes and when the page is reloaded.
//!
//! Each draft is a text with a name. It is held in memory and copied to the tab's session storage, under
//! `quorum-playground.draft.NAME`. Where storage is forbidden or full, a draft lasts until the page is reloaded, and the reader is
//! told so once.
//!
//! A text field gets a draft by carrying the name in [`ATTRIBUTE`]. Other state uses [`save`] and [`load`].

use super::wish;
use crate::dom;
use crate::late::desk_wire::Wish;
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Reflect;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// The attribute by which an `input` or a `textarea` names its draft.
pub(super) const ATTRIBUTE: &str = "data-draft";
/// Marks a field that has been filled from its draft.
const FILLED: &str = "data-filled";
/// Maximum size of a draft in storage, in bytes. A tab has about five million characters, and the run's branches need some.
const STORED_BYTES_MAX: usize = 1 << 20;

const NOT_STORED: &str = "The browser cannot store what you have entered: a reload will lose it.";

thread_local! {
    static DRAFTS: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
    /// Whether the reader was told that a draft could not be stored.
    static HAS_WARNED: Cell<bool> = const { Cell::new(false) };
}

/// Returns a draft; empty if there is none.
pub(super) fn get(name: &str) -> String {
    with_draft(name, |text| text.clone())
}

/// Returns whether a draft has any text.
pub(super) fn exists(name: &str) -> bool {
    with_draft(name, |text| !text.is_empty())
}

/// Replaces a draft. An empty text discards it.
pub(super) fn set(name: &str, text: &str) {
    with_draft(name, |draft| text.clone_into(draft));
    if !store(name, text) && !text.is_empty() && !HAS_WARNED.replace(true) {
        wish(Wish::Say(NOT_STORED.into()));
    }
}

/// Saves a value as a draft, in JSON.
pub(super) fn save(name: &str, value: &impl Serialize) {
    set(name, &serde_json::to_string(value).unwrap_or_default());
}

/// Like [`save`], but without a warning where storage is forbidden: a setting is quickly chosen again.
pub(super) fn save_setting(name: &str, value: &impl Serialize) {
    let text = serde_json::to_string(value).unwrap_or_default();
    store(name, &text);
    with_draft(name, |draft| *draft = text);
}

/// Returns the value saved by [`save`] or [`save_setting`]; `None` if there is none or it is damaged.
pub(super) fn load<T: DeserializeOwned>(name: &str) -> Option<T> {
    serde_json::from_str(&get(name)).ok()
}

/// Saves the text of every field with a draft as it is typed, before the field's own handlers run.
pub(super) fn save_on_input() -> EventListener {
    let capture = EventListenerOptions::run_in_capture_phase();
    EventListener::new_with_options(&dom::document(), "input", capture, |event| {
        let Some(field) = event.target().and_then(|field| field.dyn_into::<Element>().ok()) else { return };
        let Some(name) = field.get_attribute(ATTRIBUTE) else { return };
        let text = Reflect::get(&field, &"value".into()).ok().and_then(|text| text.as_string());
        set(&name, &text.unwrap_or_default());
    })
}

/// Fills the fields that have appeared since the last call from their drafts.
pub(super) fn fill_new_fields() {
    let Ok(fields) = dom::document().query_selector_all(&format!("[{ATTRIBUTE}]:not([{FILLED}])")) else {
        return;
    };
    for field in (0..fields.length()).filter_map(|at| fields.get(at)?.dyn_into::<Element>().ok()) {
        let text = get(&field.get_attribute(ATTRIBUTE).unwrap_or_default());
        let _ = Reflect::set(&field, &"value".into(), &text.into());
        let _ = field.set_attribute(FILLED, "");
    }
}

/// Calls `access` with the draft in memory, which is read from storage the first time.
fn with_draft<T>(name: &str, access: impl FnOnce(&mut String) -> T) -> T {
    DRAFTS.with_borrow_mut(|drafts| {
        access(drafts.entry(name.into()).or_insert_with(|| dom::noted(&key(name)).unwrap_or_default()))
    })
}

/// Writes a draft to storage and returns whether it is there. If not, an older version is removed: it must not come back.
fn store(name: &str, text: &str) -> bool {
    let Ok(Some(storage)) = dom::window().session_storage() else { return false };
    let key = key(name);
    let is_stored = (1..=STORED_BYTES_MAX).contains(&text.len()) && storage.set_item(&key, text).is_ok();
    if !is_stored {
        let _ = storage.remove_item(&key);
    }
    is_stored
}

fn key(name: &str) -> String {
    format!("quorum-playground.draft.{name}")
}
