//! Tests of the search components.
