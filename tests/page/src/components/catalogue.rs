//! Tests of the catalogue components.
