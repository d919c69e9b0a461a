//! Tests of the question components.
