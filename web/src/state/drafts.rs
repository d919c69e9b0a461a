//! Drafts: what the user has typed or drawn in a tool, kept when the tool closes and when the page is reloaded.
//!
//! Each draft is a named text. It is held in memory and copied to session storage as `quorum-playground.draft.NAME`. Where storage
//! is forbidden or full, a draft lasts until the page is reloaded, and the user is told so once.

use crate::ui::storage::Storage;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use yew::Callback;

/// The largest draft in storage. A tab's storage holds about five million characters, and the run's branches need some.
const STORED_BYTES_MAX: usize = 1 << 20;

/// The store of drafts. Changing a draft renders nothing: a component keeps its own state and copies it here.
#[derive(Clone)]
pub struct Drafts(Rc<Store>);

struct Store {
    texts: RefCell<BTreeMap<String, String>>,
    /// Called the first time that a draft cannot be stored.
    on_not_stored: Cell<Option<Callback<()>>>,
}

impl Drafts {
    pub(super) fn new(on_not_stored: Callback<()>) -> Self {
        Self(Rc::new(Store { texts: RefCell::default(), on_not_stored: Cell::new(Some(on_not_stored)) }))
    }

    /// Returns a draft; empty if there is none.
    pub fn get(&self, name: &str) -> String {
        let in_memory = self.0.texts.borrow().get(name).cloned();
        in_memory.or_else(|| Self::stored(name)).unwrap_or_default()
    }

    /// Returns a draft as it is in storage.
    pub fn stored(name: &str) -> Option<String> {
        Storage::Session.get(&key(name))
    }

    /// Replaces a draft. An empty text discards it.
    pub fn set(&self, name: &str, text: &str) {
        if !self.store(name, text)
            && !text.is_empty()
            && let Some(on_not_stored) = self.0.on_not_stored.take()
        {
            on_not_stored.emit(());
        }
    }

    /// Saves a value as a draft, in JSON.
    pub fn save(&self, name: &str, value: &impl Serialize) {
        self.set(name, &serde_json::to_string(value).unwrap_or_default());
    }

    /// Like [`Drafts::save`], but without a warning where storage is forbidden: a setting is quickly chosen again.
    pub fn save_setting(&self, name: &str, value: &impl Serialize) {
        self.store(name, &serde_json::to_string(value).unwrap_or_default());
    }

    /// Returns a value that was saved as JSON; `None` if there is none or it is damaged.
    pub fn load<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        serde_json::from_str(&self.get(name)).ok()
    }

    /// Keeps a draft, and returns whether it is in storage too. If it is not, an older version is removed from there.
    fn store(&self, name: &str, text: &str) -> bool {
        self.0.texts.borrow_mut().insert(name.into(), text.into());
        let is_stored =
            (1..=STORED_BYTES_MAX).contains(&text.len()) && Storage::Session.set(&key(name), text);
        if !is_stored {
            Storage::Session.remove(&key(name));
        }
        is_stored
    }
}

impl PartialEq for Drafts {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

fn key(name: &str) -> String {
    format!("draft.{name}")
}
