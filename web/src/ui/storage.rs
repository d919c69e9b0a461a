//! The browser's storage, with every key under `quorum-playground.`.
//!
//! Storage can be forbidden, as in a sandboxed frame, or full. Then reads find nothing and writes are lost.

use super::dom;
use serde::de::DeserializeOwned;

/// One of the browser's two stores.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Storage {
    /// `localStorage`: lasts from one visit to the next.
    Local,
    /// `sessionStorage`: lasts as long as the tab.
    Session,
}

impl Storage {
    /// Returns whether the page may use this store.
    pub fn is_available(self) -> bool {
        self.open().is_some()
    }

    /// Returns the value stored under a name.
    pub fn get(self, name: &str) -> Option<String> {
        self.open()?.get_item(&key(name)).ok().flatten()
    }

    /// Returns the JSON array stored under a name; empty if the array is missing or invalid.
    pub fn list<T: DeserializeOwned>(self, name: &str) -> Vec<T> {
        self.get(name).and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
    }

    /// Stores a value, and returns whether that succeeded.
    pub fn set(self, name: &str, value: &str) -> bool {
        self.open().is_some_and(|storage| storage.set_item(&key(name), value).is_ok())
    }

    /// Returns the names of all stored values.
    pub fn names(self) -> Vec<String> {
        let Some(storage) = self.open() else { return vec![] };
        let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?);
        keys.filter_map(|own| own.strip_prefix(&key("")).map(String::from)).collect()
    }

    /// Removes a value.
    pub fn remove(self, name: &str) {
        if let Some(storage) = self.open() {
            let _ = storage.remove_item(&key(name));
        }
    }

    fn open(self) -> Option<web_sys::Storage> {
        match self {
            Self::Local => dom::window().local_storage().ok()?,
            Self::Session => dom::window().session_storage().ok()?,
        }
    }
}

fn key(name: &str) -> String {
    format!("quorum-playground.{name}")
}
