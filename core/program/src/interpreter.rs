//! What a front end supplies to run programs.

use std::fmt;

/// Maximum memory of an interpreter, in bytes.
pub const MEMORY_BYTES_MAX: usize = 64 << 20;
/// How often QuickJS may ask whether to stop one call. It asks after every 10,000 jumps and function calls.
pub const POLLS_MAX: u32 = 100;

/// A script that evaluates to a factory. Called with [`math`], the factory returns the function behind an [`Interpreter`].
///
/// The page and the npm package get the same text with their interpreter, from `xtask/src/bundle.rs`.
pub const RUNTIME: &str = concat!(
    "(() => { 'use strict';",
    include_str!("../runtime/console.js"),
    include_str!("../runtime/data.js"),
    include_str!("../runtime/ids.js"),
    include_str!("../runtime/limits.js"),
    include_str!("../runtime/load.js"),
    include_str!("../runtime/main.js"),
    include_str!("../runtime/module.js"),
    include_str!("../runtime/node.js"),
    include_str!("../runtime/properties.js"),
    include_str!("../runtime/sandbox.js"),
    include_str!("../runtime/source.js"),
    include_str!("../runtime/statements.js"),
    include_str!("../runtime/trace.js"),
    "return start; })()",
);

/// Passes a text to the runtime, and returns its answer.
///
/// Behind this function is an instance of QuickJS for each thread, which has evaluated [`RUNTIME`] and has no access to its host but
/// [`math`]. A call fails if it throws, or exceeds [`POLLS_MAX`] or [`MEMORY_BYTES_MAX`]. The instance may then forget its program.
pub type Interpreter = fn(&str) -> Result<String, CallError>;

/// Why a call has no result.
#[derive(Debug, Clone)]
pub enum CallError {
    /// The program has thrown an error, or has exceeded one of its limits.
    Thrown(Exception),
    /// The host could not finish the call.
    Host(HostFault),
}

/// A failure of the browser, the machine or the interpreter. It says nothing about the program, and may not happen again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HostFault {
    /// The front end has supplied no interpreter, for example because its download has failed.
    NoInterpreter,
    /// The interpreter has stopped, for example because the host has too little memory. The reason is a clause.
    Stopped(String),
}

impl HostFault {
    /// Ends the current work with a panic.
    ///
    /// A handler cannot return this fault: whatever it returns becomes the node's state, which is cached and judged. Each front end
    /// reports a panic as work that it could not do, and gives no verdict.
    pub(crate) fn abandon_work(self) -> ! {
        panic!("{self}")
    }
}

impl fmt::Display for HostFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoInterpreter => f.write_str("the JavaScript interpreter could not be loaded"),
            Self::Stopped(reason) => write!(f, "the JavaScript interpreter has stopped: {reason}"),
        }
    }
}

/// An error that a call has thrown.
#[derive(Debug, Clone, serde::Deserialize)]
pub struct Exception {
    /// The JavaScript error's `message`.
    pub message: String,
    /// The JavaScript error's `stack`.
    pub stack: String,
}

/// Computes JavaScript's `Math[name]`, with the same result on every target.
pub fn math(name: &str, x: f64, y: f64) -> f64 {
    match name {
        "acos" => libm::acos(x),
        "acosh" => libm::acosh(x),
        "asin" => libm::asin(x),
        "asinh" => libm::asinh(x),
        "atan" => libm::atan(x),
        "atan2" => libm::atan2(x, y),
        "atanh" => libm::atanh(x),
        "cbrt" => libm::cbrt(x),
        "cos" => libm::cos(x),
        "cosh" => libm::cosh(x),
        "exp" => libm::exp(x),
        "expm1" => libm::expm1(x),
        "hypot" => libm::hypot(x, y),
        "log" => libm::log(x),
        "log10" => libm::log10(x),
        "log1p" => libm::log1p(x),
        "log2" => libm::log2(x),
        // In the remaining case C gives 1, and JavaScript NaN.
        "pow" if y.is_finite() || x.abs() != 1.0 => libm::pow(x, y),
        "sin" => libm::sin(x),
        "sinh" => libm::sinh(x),
        "tan" => libm::tan(x),
        "tanh" => libm::tanh(x),
        _ => f64::NAN,
    }
}
