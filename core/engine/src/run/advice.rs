//! Warnings about parameter values that are valid but unwise.

use super::measure::Setting;

/// A warning that is shown beside a parameter while its condition holds.
#[derive(Debug, Clone, Copy)]
pub struct Advice {
    /// The parameter's id.
    pub param: &'static str,
    /// Returns whether the warning applies, given all parameters and the link latency.
    pub is_so: fn(&Setting<'_>) -> bool,
    /// One sentence on the consequence of the value.
    pub text: &'static str,
}
