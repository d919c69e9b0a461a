//! Input as a user names it: files, runs, and parameters over those of a run.

pub(crate) mod file;
pub(crate) mod history;
pub(crate) mod program;
pub(crate) mod run;
pub(crate) mod setup;
