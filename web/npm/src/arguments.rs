//! Checks arguments. wasm-bindgen would turn `NaN` into 0 and trap on a number in place of a string, so every exported function
//! takes `JsValue`s and converts them here.

use crate::data::to_value;
use crate::error::{Error, Result};
use js_sys::{Array, Function, JsString, Map};
use playground_core::history::INPUT_BYTES_MAX;
use serde::de::value::MapDeserializer;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize};
use std::cell::RefCell;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// `Object.entries`, which throws if a getter does.
    #[wasm_bindgen(js_namespace = Object, js_name = entries, catch)]
    fn object_entries(object: &JsValue) -> Result<Array, JsValue>;
}

/// Returns the end of a message about a wrong value: `wanted a string, found 3`.
pub(crate) fn wanted(what: &str, found: &JsValue) -> String {
    let found = if let Some(number) = found.as_f64() {
        number.to_string()
    } else if let Some(text) = found.as_string() {
        format!("“{}”", text.chars().take(40).collect::<String>())
    } else if found.is_null() {
        "null".into()
    } else if Array::is_array(found) {
        "an array".into()
    } else {
        match found.js_typeof().as_string().unwrap_or_default().as_str() {
            "undefined" => "undefined".into(),
            "object" => "an object".into(),
            other => format!("a {other}"),
        }
    };
    format!("wanted {what}, found {found}")
}

/// Returns the argument `name` as a string.
pub(crate) fn text(name: &str, value: &JsValue) -> Result<String> {
    let text = value.dyn_ref::<JsString>();
    let text = text.ok_or_else(|| Error::new(format!("{name}: {}", wanted("a string", value))))?;
    // No input may be longer than a history. Refusing here saves the copy.
    if text.length() as usize > INPUT_BYTES_MAX {
        return Err(Error::new(format!("{name}: wanted at most {INPUT_BYTES_MAX} characters, found more")));
    }
    Ok(text.into())
}

/// Returns the argument `name` as a whole number from 0 to `max`.
pub(crate) fn whole(name: &str, value: &JsValue, max: u64) -> Result<u64> {
    whole_within(value, 0, max).map_err(|message| Error::new(format!("{name}: {message}")))
}

pub(crate) fn whole_within(value: &JsValue, min: u64, max: u64) -> Result<u64, String> {
    let fits = |number: &f64| number.fract() == 0.0 && (min as f64..=max as f64).contains(number);
    let number = value.as_f64().filter(fits).map(|number| number as u64);
    number.ok_or_else(|| wanted(&format!("a whole number from {min} to {max}"), value))
}

/// Returns the argument `name` as a member of a string union.
pub(crate) fn choice<T: DeserializeOwned>(name: &str, value: &JsValue) -> Result<T> {
    let word = text(name, value)?;
    T::deserialize(serde::de::value::StrDeserializer::<serde::de::value::Error>::new(&word))
        .map_err(|error| Error::new(format!("{name}: {error}")))
}

/// Returns the properties of the object `name`, without those that are `undefined`.
pub(crate) fn entries(name: &str, object: &JsValue) -> Result<Vec<(String, JsValue)>> {
    let is_plain = object.is_object() && !Array::is_array(object) && !object.has_type::<Map>();
    if !is_plain {
        return Err(Error::new(format!("{name}: {}", wanted("a plain object", object))));
    }
    let pairs = object_entries(object)?.to_vec().into_iter().map(JsCast::unchecked_into::<Array>);
    let pairs = pairs.map(|pair| (pair.get(0).as_string().unwrap_or_default(), pair.get(1)));
    Ok(pairs.filter(|(_, value)| !value.is_undefined()).collect())
}

/// Reads an object of options. Unlike `serde_wasm_bindgen::from_value`, it refuses a misspelt option and names the one at fault.
pub(crate) fn options<T: Tsify + DeserializeOwned + Default>(given: Option<Ts<T>>) -> Result<T> {
    let Some(given) = given else { return Ok(T::default()) };
    let current = RefCell::new(String::new());
    let pairs = entries("options", &given.js_value())?.into_iter().map(|(key, value)| {
        current.replace(key.clone());
        (key, serde_wasm_bindgen::Deserializer::from(value))
    });
    T::deserialize(MapDeserializer::new(pairs)).map_err(|error: serde_wasm_bindgen::Error| {
        let message = JsValue::from(error).unchecked_into::<js_sys::Error>().message();
        Error::new(format!("option {}: {}", current.borrow(), String::from(message)))
    })
}

/// Deserializes an option with a function that checks the JavaScript value itself.
pub(crate) fn checked<'de, D: Deserializer<'de>, T>(
    deserializer: D,
    check: impl FnOnce(JsValue) -> Result<T, String>,
) -> Result<T, D::Error> {
    check(serde_wasm_bindgen::preserve::deserialize(deserializer)?).map_err(D::Error::custom)
}

/// An option that is a whole number from `MIN` to `MAX`.
#[derive(Clone, Copy)]
pub(crate) struct Whole<const MIN: u64, const MAX: u64>(pub(crate) u64);

impl<'de, const MIN: u64, const MAX: u64> Deserialize<'de> for Whole<MIN, MAX> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        checked(deserializer, |value| whole_within(&value, MIN, MAX).map(Self))
    }
}

/// An option that is a progress callback.
pub(crate) struct Callback(Function);

impl Callback {
    /// Calls the JavaScript callback with `progress`. Returns `true` if the callback returned `false`, which requests cancellation.
    pub(crate) fn cancels(&self, progress: &impl Serialize) -> Result<bool> {
        Ok(self.0.call1(&JsValue::UNDEFINED, &to_value(progress)?)?.as_bool() == Some(false))
    }
}

impl<'de> Deserialize<'de> for Callback {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        checked(deserializer, |value| {
            value.dyn_into().map(Self).map_err(|value| wanted("a function", &value))
        })
    }
}
