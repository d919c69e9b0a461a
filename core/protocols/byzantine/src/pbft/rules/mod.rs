//! The rules that explain a step: each has a sentence, its guards worded for true and for false, and its source. Sections are those
//! of the OSDI '99 paper.

mod clients;
mod lies;
mod normal;
mod recovery;

pub(super) use clients::*;
pub(super) use lies::*;
pub(super) use normal::*;
pub(super) use recovery::*;

use playground_engine::rule::Wording;

/// All rules, for the protocol's description.
pub(super) const ALL: &[&[&Wording]] = &[NORMAL, RECOVERY, CLIENTS, LIES];
