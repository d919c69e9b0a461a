//! Tests of the large_cluster components.
