//! The find tool.
