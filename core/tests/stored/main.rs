//! Stored links and run texts keep opening: see `docs/compatibility.md`.
//!
//! `scenarios/` holds the link and the texts of each scenario of commit `c3fcd83`. The folders `b4664921/`, `de95bc7f/` and `ac39e536/`
//! hold what those commits added. The data files are never edited.

mod b4664921;
mod de95bc7f;
mod labels;
mod rules;
mod scenarios;
