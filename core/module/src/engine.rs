//! What a front end supplies to execute a module.

use crate::Host;

/// A [prepared](crate::prepare()) module, compiled.
pub trait Engine {
    /// One process of the module. Dropping it ends the process.
    type Instance;

    /// Creates an instance whose imports go to [`Host::call`]. An error, such as a lack of memory, ends the test without a verdict.
    fn instantiate(&self, host: Host) -> Result<Self::Instance, String>;

    /// Calls `_start` the first time. Later it repeats the call that has suspended the instance, and goes on from there.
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

/// An instance's linear memory. It is accessed only within its size.
pub trait Memory {
    /// Returns its size in bytes.
    fn size(&self) -> usize;
    /// Copies bytes out of it.
    fn read(&self, address: usize, bytes: &mut [u8]);
    /// Copies bytes into it.
    fn write(&mut self, address: usize, bytes: &[u8]);
}

impl Memory for &mut [u8] {
    fn size(&self) -> usize {
        self.len()
    }

    fn read(&self, address: usize, bytes: &mut [u8]) {
        bytes.copy_from_slice(&self[address..][..bytes.len()]);
    }

    fn write(&mut self, address: usize, bytes: &[u8]) {
        self[address..][..bytes.len()].copy_from_slice(bytes);
    }
}
