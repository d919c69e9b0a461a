//! The two kinds of comparison: of two runs, event by event, and of several protocols under one script.

pub mod difference;
pub mod protocols;
