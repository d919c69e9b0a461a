//! The rules a step can be explained with: a sentence, its guards said both ways, and where the source says so.
//!
//! A guard is a condition of the source, also where a broken twin does not heed it: then what it says when it fails ends in
//! “the node acts anyway”.

mod clients;
mod elections;
mod members;
mod replication;
mod snapshots;

pub use clients::*;
pub use elections::*;
pub use members::*;
pub use replication::*;
pub use snapshots::*;

use playground_engine::rule::Wording;

/// All of them, for the protocol's description.
pub const ALL: &[&[&Wording]] = &[ELECTIONS, REPLICATION, SNAPSHOTS, MEMBERS, CLIENTS, &CLIENT.all()];
