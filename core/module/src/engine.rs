//! What a front end supplies to execute a module.

use crate::prepare::Prepared;
use crate::wasi::Host;

/// A [prepared](crate::prepare()) module, compiled.
pub trait Engine: Sized {
    /// One process of the module. Dropping it ends the process.
    type Instance;

    /// Validates and compiles a module. The error is a clause that says why the module is invalid.
    fn new(module: &Prepared) -> Result<Self, String>;

    /// Creates an instance whose imports go to [`Host::call`]. An error, such as a lack of memory, ends the test without a verdict.
    fn instantiate(&self, host: Host) -> Result<Self::Instance, String>;

    /// Calls `_start` the first time. Later calls repeat the call that has suspended the instance, and go on from there.
    fn resume(&self, instance: &mut Self::Instance) -> impl Future<Output = Yield>;
}

/// Why an instance has stopped running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Yield {
    /// [`Host::call`] has returned `None`.
    Suspended,
    /// `_start` has returned.
    Returned,
    /// The engine's stack is full.
    StackOverflow,
    /// Any other trap. Engines describe those differently, and a recording must not depend on that.
    Trapped,
}
