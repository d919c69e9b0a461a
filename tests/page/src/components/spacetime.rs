//! Tests of the spacetime components.
