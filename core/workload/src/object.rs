//! JSON objects that are parsed one level deep.

use serde::Deserialize;
use serde_json::value::RawValue;
use std::collections::BTreeMap;

/// A JSON object whose values stay text. So large values are cheap, and long numbers keep every digit.
#[derive(Debug, Default)]
pub struct Object<'a> {
    text: &'a str,
    fields: BTreeMap<String, &'a RawValue>,
}

impl<'a> Object<'a> {
    /// Parses a text. Of two fields with one name, the last counts.
    pub fn parse(text: &'a str) -> Result<Self, serde_json::Error> {
        Ok(Self { text, fields: serde_json::from_str(text)? })
    }

    /// Returns the text that was parsed.
    pub fn text(&self) -> &'a str {
        self.text
    }

    /// Returns the JSON of a field.
    pub fn json(&self, name: &str) -> Option<&'a str> {
        self.fields.get(name).map(|value| value.get())
    }

    /// Returns a field, if it has the type `T`.
    pub fn get<T: Deserialize<'a>>(&self, name: &str) -> Option<T> {
        serde_json::from_str(self.json(name)?).ok()
    }

    /// Returns the names of the fields, in alphabetical order.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.fields.keys().map(String::as_str)
    }
}
