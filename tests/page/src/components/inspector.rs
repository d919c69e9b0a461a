//! Tests of the inspector components.
