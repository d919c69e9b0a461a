//! The exception that JavaScript receives.

use playground_core::recipe::LinkError;
use playground_core::registry::OpenError;
use playground_core::script::ScriptError;
use playground_core::search::SearchError;
use playground_service::address::AddressError;
use playground_service::history;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(raw_module = "../error.js")]
extern "C" {
    type EngineError;

    #[wasm_bindgen(constructor)]
    fn new(message: &str, line: Option<u32>, column: Option<u32>) -> EngineError;
}

pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

/// A value to throw: an `EngineError`, or whatever a callback threw.
pub struct Error(JsValue);

impl Error {
    pub(crate) fn new(message: impl AsRef<str>) -> Self {
        Self::at(message.as_ref(), None, None)
    }

    pub(crate) fn at(message: &str, line: Option<u32>, column: Option<u32>) -> Self {
        Self(EngineError::new(message, line, column).into())
    }
}

impl From<Error> for JsValue {
    fn from(error: Error) -> Self {
        error.0
    }
}

impl From<JsValue> for Error {
    fn from(thrown: JsValue) -> Self {
        Self(thrown)
    }
}

impl From<ScriptError> for Error {
    fn from(error: ScriptError) -> Self {
        Self::at(&error.to_string(), Some(error.line), Some(error.column))
    }
}

impl From<SearchError> for Error {
    fn from(error: SearchError) -> Self {
        if let SearchError::Condition(error) = error { error.into() } else { Self::new(error.to_string()) }
    }
}

impl From<history::Error> for Error {
    fn from(error: history::Error) -> Self {
        match error {
            history::Error::Run(error) => error.into(),
            history::Error::Text(error) => Self::at(&error.to_string(), Some(error.line), Some(error.column)),
            history::Error::Initial(error) => Self::new(format!("option initial: {error}")),
            history::Error::Misfit(misfit) => {
                Self::at(&misfit.to_string(), misfit.operation.and(misfit.source.try_into().ok()), None)
            }
        }
    }
}

impl From<AddressError> for Error {
    fn from(error: AddressError) -> Self {
        Self::new(error.to_string())
    }
}

impl From<playground_export::Error> for Error {
    fn from(error: playground_export::Error) -> Self {
        Self::new(error.to_string())
    }
}

impl From<OpenError> for Error {
    fn from(error: OpenError) -> Self {
        Self::new(error.to_string())
    }
}

impl From<LinkError> for Error {
    fn from(error: LinkError) -> Self {
        Self::new(error.to_string())
    }
}
