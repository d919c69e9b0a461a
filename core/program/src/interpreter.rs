//! What a front end supplies to run programs.

use std::fmt;

/// Maximum memory of an interpreter, in bytes.
pub const MEMORY_BYTES_MAX: usize = 64 << 20;
/// How often QuickJS may ask whether to stop one call. It asks after every 10,000 jumps and function calls.
pub const POLLS_MAX: u32 = 100;

/// The source of the JavaScript runtime that loads and runs programs.
///
/// It evaluates to a function that takes a flag and [`math`], and returns the entry point that an [`Interpreter`] calls. The flag says
/// whether the runtime checks the program's data and work. It may be false only if the first request is `load-built-in`.
/// `xtask/src/bundle.rs` bundles the same source with the interpreter of the page and the npm package.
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
    include_str!("../runtime/observers.js"),
    include_str!("../runtime/operations.js"),
    include_str!("../runtime/properties.js"),
    include_str!("../runtime/sandbox.js"),
    include_str!("../runtime/seen.js"),
    include_str!("../runtime/source.js"),
    include_str!("../runtime/statements.js"),
    include_str!("../runtime/trace.js"),
    "return start; })()",
);

/// A function that passes a request string to the JavaScript runtime, and returns the response.
///
/// Each thread has its own QuickJS instance, which has evaluated [`RUNTIME`] and can call no host function except [`math`].
/// A call fails if it throws, or exceeds [`POLLS_MAX`] or [`MEMORY_BYTES_MAX`]. The program may then have to be loaded again.
///
/// Architecture invariant: the result of a call is the result that it has as the first call after a load.
///
/// - A request that starts with `load` gets a new instance, so no program sees what another has left behind.
/// - An instance keeps garbage and its count of jumps from call to call. So the calls after the first get one poll fewer and half of
///   the memory. A call that succeeds within these limits would also succeed as the first. The caller repeats any other after a load.
pub type Interpreter = fn(&str) -> Result<String, CallError>;

/// An error from a call into the JavaScript interpreter.
#[derive(Debug, Clone)]
pub enum CallError {
    /// The program has thrown an error, or has exceeded one of its limits.
    Thrown(Exception),
    /// The browser, the machine or the interpreter failed, through no fault of the program.
    Host(HostFault),
}

/// A failure of the browser, the machine or the interpreter. It says nothing about the program, and may not happen again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HostFault {
    /// The front end has supplied no interpreter, for example because its download has failed.
    NoInterpreter,
    /// The interpreter has aborted, for example because the host ran out of memory. Holds the reason, as a sentence fragment.
    Stopped(String),
}

impl HostFault {
    /// Panics with this fault's message, to abort the current task.
    ///
    /// The fault cannot be returned as a handler's error, because that would be stored in the node's state, cached, and counted against
    /// the program. Front ends report a panic as a task that could not be run, and give no verdict.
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
