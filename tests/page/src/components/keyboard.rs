//! Tests of the keyboard components.
