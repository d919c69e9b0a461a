//! Tests of the stage components.
