//! File descriptors, and the calls that inspect or change one.

use super::call::{Answer, BADF, Call, INVAL, MFILE, SPIPE};
use super::disk::{Disk, Entry};
use super::process::Process;
use std::collections::BTreeMap;

/// The file descriptor of the root directory, which is the only preopened directory.
const ROOT: usize = 3;
const DESCRIPTORS_MAX: usize = 1_024;
/// The bit in WASI's `fdflags` that makes writes append to the file.
pub(super) const APPEND: usize = 1;
pub(super) const NONBLOCK: usize = 4;
const ALL_RIGHTS: u64 = (1 << 30) - 1;

pub(super) struct Descriptors(BTreeMap<usize, Descriptor>);

pub(super) struct Descriptor {
    pub(super) target: Target,
    pub(super) flags: usize,
    pub(super) position: u64,
}

pub(super) enum Target {
    Input,
    Output { is_error: bool },
    Directory(String),
    File { inode: u64, is_writable: bool },
}

impl Descriptors {
    pub(super) fn standard() -> Self {
        let [output, error] = [false, true].map(|is_error| Target::Output { is_error });
        let targets = [Target::Input, output, error, Target::Directory(String::new())];
        Self(
            targets
                .into_iter()
                .map(|target| Descriptor { target, flags: 0, position: 0 })
                .enumerate()
                .collect(),
        )
    }

    pub(super) fn get(&mut self, number: usize) -> Answer<&mut Descriptor> {
        self.0.get_mut(&number).ok_or(BADF)
    }

    pub(super) fn add(&mut self, target: Target, flags: usize) -> Answer<usize> {
        let number = (ROOT + 1..DESCRIPTORS_MAX).find(|own| !self.0.contains_key(own)).ok_or(MFILE)?;
        self.0.insert(number, Descriptor { target, flags, position: 0 });
        Ok(number)
    }

    /// Returns the inode of the regular file that is open as descriptor `number`. Fails for a read-only descriptor if `must_be_writable`.
    pub(super) fn file(&mut self, number: usize, must_be_writable: bool) -> Answer<u64> {
        match self.get(number)?.target {
            Target::File { inode, is_writable } if is_writable || !must_be_writable => Ok(inode),
            Target::Input | Target::Output { .. } => Err(SPIPE),
            _ => Err(BADF),
        }
    }
}

/// Returns the WASI `filetype` code of a file or directory. Pass `None` for a pipe, whose type is reported as unknown.
pub(super) fn file_type(entry: Option<Entry>) -> u64 {
    entry.map_or(0, |entry| if entry.is_directory { 3 } else { 4 })
}

impl Process {
    /// Closes all descriptors and moves the file system out of this process, so that the node keeps its files across a restart.
    pub(crate) fn take_disk(&mut self) -> Disk {
        while let Some((_, descriptor)) = self.descriptors.0.pop_first() {
            self.close(&descriptor);
        }
        std::mem::take(&mut self.disk)
    }

    fn close(&mut self, descriptor: &Descriptor) {
        if let Target::File { inode, .. } = descriptor.target {
            self.disk.release(inode);
        }
    }

    fn entry(&mut self, number: usize) -> Answer<Option<Entry>> {
        match &self.descriptors.get(number)?.target {
            Target::Directory(path) => self.disk.find(path).map(Some),
            Target::File { inode, .. } => Ok(Some(Entry { inode: *inode, is_directory: false })),
            _ => Ok(None),
        }
    }

    /// Returns the WASI `filestat` of a file or directory: device, inode, type, link count, size and three timestamps. Pass `None` for a pipe.
    pub(super) fn status(&self, entry: Option<Entry>) -> [u64; 8] {
        let inode = entry.map_or(0, |entry| entry.inode);
        [1, inode, file_type(entry), 1, self.disk.content(inode).len() as u64, 0, 0, 0]
    }

    /// Implements calls such as `fd_sync` as no-ops that only validate the descriptor.
    /// A simulated crash kills only the process, so every write is durable without a sync.
    pub(super) fn check_descriptor(&mut self, call: &mut Call<'_>) -> Answer {
        let [number] = call.arguments();
        self.descriptors.get(number).map(drop)
    }

    pub(super) fn fd_close(&mut self, call: &mut Call<'_>) -> Answer {
        let [number] = call.arguments();
        let descriptor = self.descriptors.0.remove(&number).ok_or(BADF)?;
        self.close(&descriptor);
        Ok(())
    }

    pub(super) fn fd_fdstat_get(&mut self, call: &mut Call<'_>) -> Answer {
        let [number, result] = call.arguments();
        let flags = self.descriptors.get(number)?.flags as u64;
        call.write_words(result, &[file_type(self.entry(number)?) | flags << 16, ALL_RIGHTS, ALL_RIGHTS])
    }

    pub(super) fn fd_fdstat_set_flags(&mut self, call: &mut Call<'_>) -> Answer {
        let [number, flags] = call.arguments();
        self.descriptors.get(number)?.flags = flags;
        Ok(())
    }

    pub(super) fn fd_filestat_get(&mut self, call: &mut Call<'_>) -> Answer {
        let [number, result] = call.arguments();
        let entry = self.entry(number)?;
        call.write_words(result, &self.status(entry))
    }

    pub(super) fn fd_filestat_set_size(&mut self, call: &mut Call<'_>) -> Answer {
        let ([number], size) = (call.arguments(), call.long(1));
        self.disk.resize(self.descriptors.file(number, true)?, size)?;
        self.add_work(size / 64)
    }

    pub(super) fn fd_prestat_get(&mut self, call: &mut Call<'_>) -> Answer {
        let [ROOT, result] = call.arguments() else { return Err(BADF) };
        // A directory, whose name has one byte.
        call.write_words(result, &[1 << 32])
    }

    pub(super) fn fd_prestat_dir_name(&mut self, call: &mut Call<'_>) -> Answer {
        let [ROOT, result] = call.arguments() else { return Err(BADF) };
        call.write(result, b"/")
    }

    pub(super) fn fd_seek(&mut self, call: &mut Call<'_>) -> Answer {
        let [number, _, whence, result] = call.arguments();
        let size = self.disk.content(self.descriptors.file(number, false)?).len() as u64;
        let position = &mut self.descriptors.get(number)?.position;
        let base = *[0, *position, size].get(whence).ok_or(INVAL)?;
        *position = base.checked_add_signed(call.long(1).cast_signed()).ok_or(INVAL)?;
        call.write_words(result, &[*position])
    }

    pub(super) fn fd_tell(&mut self, call: &mut Call<'_>) -> Answer {
        let [number, result] = call.arguments();
        call.write_words(result, &[self.descriptors.get(number)?.position])
    }
}
