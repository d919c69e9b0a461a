//! Tests of the help components.
