//! Judges a recording.

mod report;

pub use report::{Finding, Quantiles, Report, Statistics, Verdict};
