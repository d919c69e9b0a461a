//! The history tool.
