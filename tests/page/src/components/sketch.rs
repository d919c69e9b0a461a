//! Tests of the sketch components.
