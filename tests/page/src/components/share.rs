//! Tests of the share components.
