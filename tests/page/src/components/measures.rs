//! Tests of the measures components.
