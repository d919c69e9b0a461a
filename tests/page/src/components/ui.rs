//! Tests of the ui components.
