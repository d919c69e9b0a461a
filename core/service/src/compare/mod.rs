//! The compare tool.
