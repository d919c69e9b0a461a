//! The rules that explain a step: each has a sentence, its guards worded for true and for false, and its source. Sections are those
//! of the OSDI '99 paper.

mod clients;
mod lies;
mod normal;
mod recovery;

pub use clients::*;
pub use lies::*;
pub use normal::*;
pub use recovery::*;

use playground_engine::rule::Wording;

/// All rules, for the protocol's description.
pub const ALL: &[&[&Wording]] = &[NORMAL, RECOVERY, CLIENTS, LIES];
