//! The shorten tool.
