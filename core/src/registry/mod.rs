//! The catalogue of protocols: finds one by its slug, and opens its runs.

pub(crate) mod catalogue;
mod description;
pub(crate) mod script;
mod thumbnails;

#[allow(deprecated, reason = "the released paths")]
pub use crate::deprecated::{Glimpse, KeptRun, Shelf, engines, pages};
#[allow(deprecated, reason = "the released path")]
pub use catalogue::form;
pub use catalogue::{cards, catalogue, entries, entries_without_checker, find, measure, open, titles};
pub use description::{Card, Form, Thumbnail, Title};
pub use playground_engine::entry::{Entry, OpenError, Opened, find_among};
