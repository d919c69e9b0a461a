//! The host's access to the memory of an instance.

/// An instance's linear memory. The host checks the bounds before each access.
pub trait Memory {
    /// Returns the memory's size in bytes.
    fn size(&self) -> usize;
    /// Fills `bytes` from the memory, starting at `address`.
    fn read(&self, address: usize, bytes: &mut [u8]);
    /// Copies `bytes` into the memory, starting at `address`.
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
