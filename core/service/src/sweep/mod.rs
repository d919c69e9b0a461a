//! The sweep tool.
