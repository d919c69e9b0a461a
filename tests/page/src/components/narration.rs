//! Tests of the narration components.
