//! Finding a run, shortening it, the likelihood of its outcome, and comparing two. Each blocks until it ends, and changes no run.

mod compare;
mod find;
mod likelihood;
mod questions;
mod shorten;

pub use questions::{ask, questions};

use crate::arguments::Callback;
use crate::error::{Error, Result};
use playground_core::search::Outcome;
use serde::Serialize;

/// Reports progress if there is a callback, and returns whether that cancels the work.
fn is_cancelled<T: Serialize>(callback: Option<&Callback>, progress: impl FnOnce() -> T) -> Result<bool> {
    callback.map_or(Ok(false), |callback| callback.cancels(&progress()))
}

/// Returns the outcome that the options `until` and `atEnd` name.
fn outcome(until: Option<String>, at_end: Option<bool>) -> Result<Option<Outcome>> {
    match (until, at_end.unwrap_or_default()) {
        (None, true) => Err(Error::new("the option atEnd needs the option until")),
        (until, at_end) => Ok(until.map(|condition| Outcome { condition, at_end })),
    }
}
