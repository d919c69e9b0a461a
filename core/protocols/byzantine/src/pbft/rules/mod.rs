//! The rules a step can be explained with: a sentence, its guards said both ways, and where the source says so.
//! Sections are those of the OSDI '99 paper.

mod clients;
mod lies;
mod normal;
mod recovery;

pub use clients::*;
pub use lies::*;
pub use normal::*;
pub use recovery::*;

use playground_engine::rule::Wording;

/// All of them, for the protocol's description.
pub const ALL: &[&[&Wording]] = &[NORMAL, RECOVERY, CLIENTS, LIES];
