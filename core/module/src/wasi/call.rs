//! One call's arguments, its access to memory, and the ways in which it fails.

use crate::memory::Memory;

/// Maximum number of buffers (iovecs) in one read or write, and of subscriptions in one `poll_oneoff`.
const ITEMS_MAX: usize = 1_024;

pub(super) type Answer<T = ()> = Result<T, Failure>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Failure {
    Errno(u16),
    /// The process must be suspended, because it is blocked or has terminated. The call is retried if the process resumes.
    Suspend,
}

pub(super) const AGAIN: Failure = Failure::Errno(6);
pub(super) const BADF: Failure = Failure::Errno(8);
pub(super) const EXIST: Failure = Failure::Errno(20);
pub(super) const FAULT: Failure = Failure::Errno(21);
pub(super) const INVAL: Failure = Failure::Errno(28);
pub(super) const ISDIR: Failure = Failure::Errno(31);
pub(super) const MFILE: Failure = Failure::Errno(33);
pub(super) const NAMETOOLONG: Failure = Failure::Errno(37);
pub(super) const NOENT: Failure = Failure::Errno(44);
pub(super) const NOSPC: Failure = Failure::Errno(51);
pub(super) const NOTDIR: Failure = Failure::Errno(54);
pub(super) const NOTEMPTY: Failure = Failure::Errno(55);
pub(super) const NOTSUP: Failure = Failure::Errno(58);
pub(super) const SPIPE: Failure = Failure::Errno(70);

pub(super) struct Call<'a> {
    arguments: &'a [u64],
    memory: &'a mut dyn Memory,
    /// The call's return value on success. This is 0 for all WASI functions; only the metering hooks set another value.
    pub(super) result: i32,
    pub(super) moved_bytes: u64,
}

impl<'a> Call<'a> {
    pub(super) fn new(arguments: &'a [u64], memory: &'a mut dyn Memory) -> Self {
        Self { arguments, memory, result: 0, moved_bytes: 0 }
    }

    /// Returns the first `N` arguments, each interpreted as an unsigned 32-bit integer.
    pub(super) fn arguments<const N: usize>(&self) -> [usize; N] {
        std::array::from_fn(|index| self.arguments[index] as u32 as usize)
    }

    /// Returns the argument at `index` as a 64-bit integer.
    pub(super) fn long(&self, index: usize) -> u64 {
        self.arguments[index]
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        self.memory.size() as u64
    }

    pub(super) fn check_range(&self, address: usize, length: usize) -> Answer {
        if address as u64 + length as u64 <= self.memory_bytes() { Ok(()) } else { Err(FAULT) }
    }

    pub(super) fn read(&mut self, address: usize, length: usize) -> Answer<Vec<u8>> {
        self.check_range(address, length)?;
        self.moved_bytes += length as u64;
        let mut bytes = vec![0; length];
        self.memory.read(address, &mut bytes);
        Ok(bytes)
    }

    /// Reads `count` records from the instance's memory at `address`. Each record consists of `N` little-endian 64-bit words.
    pub(super) fn read_records<const N: usize>(
        &mut self,
        address: usize,
        count: usize,
    ) -> Answer<Vec<[u64; N]>> {
        if count > ITEMS_MAX {
            return Err(INVAL);
        }
        let bytes = self.read(address, 8 * N * count)?;
        Ok(bytes.as_chunks().0.as_chunks().0.iter().map(|record| record.map(u64::from_le_bytes)).collect())
    }

    pub(super) fn write(&mut self, address: usize, bytes: &[u8]) -> Answer {
        self.check_range(address, bytes.len())?;
        self.moved_bytes += bytes.len() as u64;
        self.memory.write(address, bytes);
        Ok(())
    }

    pub(super) fn write_size(&mut self, address: usize, size: usize) -> Answer {
        self.write(address, &(size as u32).to_le_bytes())
    }

    pub(super) fn write_words(&mut self, address: usize, words: &[u64]) -> Answer {
        self.write(address, &Vec::from_iter(words.iter().flat_map(|word| word.to_le_bytes())))
    }
}
