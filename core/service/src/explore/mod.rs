//! The explore tool.
