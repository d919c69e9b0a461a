//! The plain objects that describe a run.
//!
//! They are separate from the core's views so that the package's names stay fixed when the views change. Nodes appear by name, and
//! times as microseconds.

pub(crate) mod findings;
pub(crate) mod frame;
pub(crate) mod panels;
pub(crate) mod step;

use crate::error::{Error, Result};
use playground_core::time::Time;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::JsValue;

/// Converts a value to JavaScript, with `None` as `null`, so that it survives `JSON.stringify`.
pub(crate) fn to_value(value: &impl Serialize) -> Result<JsValue> {
    let converted = value.serialize(&serde_wasm_bindgen::Serializer::json_compatible());
    converted.map_err(|error| Error::new(error.to_string()))
}

/// Like [`to_value`], but wraps the result in `Ts<T>`, so that it has a TypeScript type.
pub(crate) fn to_js<T: Tsify + Serialize>(value: &T) -> Result<Ts<T>> {
    to_value(value).map(Ts::new_unchecked)
}

/// Converts each value with [`to_js`].
pub(crate) fn all_to_js<T: Tsify + Serialize>(values: impl IntoIterator<Item = T>) -> Result<Vec<Ts<T>>> {
    values.into_iter().map(|value| to_js(&value)).collect()
}

/// Returns a time in microseconds.
pub(crate) fn micros(time: Time) -> f64 {
    time.us() as f64
}

/// Declares a union of strings, and its conversion from an enum of the core: `CoreVariant => "the-string"`.
macro_rules! string_union {
    ($(#[$doc:meta])* $name:ident from $source:ty { $($variant:ident => $word:literal,)* $(_ => $other:expr,)? }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, serde::Serialize, serde::Deserialize, tsify::Tsify)]
        pub(crate) enum $name {
            $(#[serde(rename = $word)] $variant,)*
        }

        impl From<$source> for $name {
            fn from(source: $source) -> Self {
                type Source = $source;
                match source {
                    $(Source::$variant { .. } => Self::$variant,)*
                    $(_ => $other,)?
                }
            }
        }
    };
}
pub(crate) use string_union;
