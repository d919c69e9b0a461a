//! The likelihood tool.
