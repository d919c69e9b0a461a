//! The address, the browser's history, saved branches, and messages to and from a host page.
//!
//! The query of an address says how the page looks ([`query`]), and the fragment which run it shows ([`fragment`]).

mod downloads;
pub mod embed;
pub mod entry;
pub mod fragment;
pub mod front;
mod history;
pub mod homework;
mod index;
pub mod lesson;
pub mod location;
mod opening;
pub mod presentation;
pub mod preview;
pub mod query;
mod rate_limit;
mod saved_branches;
mod saved_position;
mod text_error;

pub use downloads::Downloads;
pub use history::{AddressChange, BrowserHistory, EarlierRun};
pub use index::Index;
pub use opening::{AddressError, Opening, default_run, open_fragment, protocol_of};
pub use text_error::{Place, TextError};
