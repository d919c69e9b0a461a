//! The rules that explain a step: each has a sentence, its guards worded for true and for false, and its source.
//!
//! A guard is a condition from the source, even if a faulty variant ignores it. In that case, the text of the failed guard ends in
//! “the node acts anyway”.

mod clients;
mod elections;
mod members;
mod replication;
mod snapshots;

pub(super) use clients::*;
pub(super) use elections::*;
pub(super) use members::*;
pub(super) use replication::*;
pub(super) use snapshots::*;

use playground_engine::rule::Wording;

/// All rules, for the protocol's description.
pub(super) const ALL: &[&[&Wording]] = &[ELECTIONS, REPLICATION, SNAPSHOTS, MEMBERS, CLIENTS, &CLIENT.all()];
