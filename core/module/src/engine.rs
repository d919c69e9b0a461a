//! What a front end supplies to execute a module.

use crate::prepare::Prepared;
use crate::wasi::Host;

/// A WebAssembly runtime that has compiled one [prepared](crate::prepare()) module, and can run instances of it.
pub trait Engine: Sized {
    /// An instance of the module, which acts as one node's process. Dropping it terminates the process.
    type Instance;

    /// Validates and compiles `module`. If it is invalid, returns the reason as a sentence fragment.
    fn new(module: &Prepared) -> Result<Self, String>;

    /// Creates an instance whose imported functions call [`Host::call`]. An error, such as lack of memory, ends the test without a verdict.
    fn instantiate(&self, host: Host) -> Result<Self::Instance, String>;

    /// Runs `instance` until it is suspended or terminates. The first call enters `_start`; later calls retry the suspended host call.
    fn resume(&self, instance: &mut Self::Instance) -> impl Future<Output = Yield>;
}

/// Why an instance has stopped running.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Yield {
    /// The instance is suspended in a host call, because [`Host::call`] returned `None`.
    Suspended,
    /// `_start` has returned.
    Returned,
    /// The instance overflowed its call stack.
    StackOverflow,
    /// A trap other than a stack overflow. It carries no message, because messages differ between engines and recordings must not.
    Trapped,
}
