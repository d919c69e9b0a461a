//! Tests of the history components.
