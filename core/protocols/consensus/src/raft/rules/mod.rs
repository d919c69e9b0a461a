//! The rules that explain a step: each has a sentence, its guards worded for true and for false, and its source.
//!
//! A guard is a condition from the source, even if a faulty variant ignores it. In that case, the text of the failed guard ends in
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

/// All rules, for the protocol's description.
pub const ALL: &[&[&Wording]] = &[ELECTIONS, REPLICATION, SNAPSHOTS, MEMBERS, CLIENTS, &CLIENT.all()];
