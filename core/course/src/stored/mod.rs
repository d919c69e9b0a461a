//! Students' stored work: how progress and hand-ins from an earlier version keep their meaning.
//!
//! The tables of corrections, and everything that concerns a link alone, are in the engine's `stored/`.

mod older_rules;
mod page_key;

pub(crate) use older_rules::{have_same_steps, with_newer_rule};
pub(crate) use page_key::page_key;
