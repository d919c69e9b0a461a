//! Tests of the controls components.
