//! The grade tool.
