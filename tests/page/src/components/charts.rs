//! Tests of the charts components.
