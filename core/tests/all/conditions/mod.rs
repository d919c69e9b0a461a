//! Conditions: their grammar, their meaning over time, their errors, and what protocols declare for them.

mod declarations;
mod english;
mod grammar;
mod questions;
