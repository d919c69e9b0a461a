//! Reads and writes, of the standard streams and of files.

use super::call::{AGAIN, Answer, Call};
use super::descriptors::{APPEND, Descriptor, NONBLOCK, Target};
use super::process::{Printed, Process, Wait};

/// The maximum number of bytes that one call writes. The program must write the rest with another call.
const WRITE_BYTES_MAX: usize = 1 << 20;
const LINE_BYTES_MAX: usize = 16 << 20;
/// The cost of printing one line, in work units. This bounds the number of lines that can queue up for the harness.
const LINE_WORK: u64 = 1_000;

impl Process {
    pub(super) fn fd_read(&mut self, call: &mut Call<'_>) -> Answer {
        let [number, _, _, result] = call.arguments();
        let count = match *self.descriptors.get(number)? {
            Descriptor { target: Target::Input, flags, .. } => {
                self.read_input(call, flags & NONBLOCK == 0)?
            }
            Descriptor { position, .. } => self.read_file(call, number, position)?,
        };
        self.descriptors.get(number)?.position += count as u64;
        call.write_size(result, count)
    }

    pub(super) fn fd_pread(&mut self, call: &mut Call<'_>) -> Answer {
        let [number, _, _, _, result] = call.arguments();
        let count = self.read_file(call, number, call.long(3))?;
        call.write_size(result, count)
    }

    pub(super) fn fd_write(&mut self, call: &mut Call<'_>) -> Answer {
        let ([number, _, _, result], bytes) = (call.arguments(), gather(call)?);
        self.last_file_write.clear();
        match *self.descriptors.get(number)? {
            Descriptor { target: Target::Output { is_error }, .. } => self.print(is_error, &bytes)?,
            Descriptor { flags, position, .. } => {
                let inode = self.descriptors.file(number, true)?;
                let offset =
                    if flags & APPEND == 0 { position } else { self.disk.content(inode).len() as u64 };
                self.disk.write(inode, offset, &bytes)?;
                self.descriptors.get(number)?.position = offset + bytes.len() as u64;
                self.last_file_write.clone_from(&bytes);
            }
        }
        call.write_size(result, bytes.len())
    }

    pub(super) fn fd_pwrite(&mut self, call: &mut Call<'_>) -> Answer {
        let ([number, _, _, _, result], bytes) = (call.arguments(), gather(call)?);
        self.disk.write(self.descriptors.file(number, true)?, call.long(3), &bytes)?;
        call.write_size(result, bytes.len())
    }

    /// Flushes an unterminated last line of standard error, since it may explain why the process stopped.
    pub(crate) fn flush_errors(&mut self) {
        if !self.partial_lines[1].is_empty() {
            self.end_line(true);
        }
    }

    fn read_input(&mut self, call: &mut Call<'_>, blocks: bool) -> Answer<usize> {
        if self.input.is_empty() {
            if blocks { self.suspend(Wait { until_us: None, for_input: true }) } else { self.tick() }?;
            return Err(AGAIN);
        }
        self.end_burst();
        let count = scatter(call, self.input.make_contiguous())?;
        self.input.drain(..count);
        Ok(count)
    }

    fn read_file(&mut self, call: &mut Call<'_>, number: usize, offset: u64) -> Answer<usize> {
        let content = self.disk.content(self.descriptors.file(number, false)?);
        scatter(call, &content[offset.min(content.len() as u64) as usize..])
    }

    fn print(&mut self, is_error: bool, bytes: &[u8]) -> Answer {
        if !is_error {
            self.clock.on_progress();
        }
        for part in bytes.split_inclusive(|byte| *byte == b'\n') {
            let line = &mut self.partial_lines[usize::from(is_error)];
            line.extend_from_slice(part);
            if line.len() > LINE_BYTES_MAX {
                return self.stop(format!("printed a line of more than {} MiB.", LINE_BYTES_MAX >> 20));
            }
            if part.ends_with(b"\n") {
                self.end_line(is_error);
                self.add_work(LINE_WORK)?;
            }
        }
        Ok(())
    }

    fn end_line(&mut self, is_error: bool) {
        let bytes = std::mem::take(&mut self.partial_lines[usize::from(is_error)]);
        self.printed.push(Printed { is_error, line: String::from_utf8_lossy(&bytes).into() });
    }
}

/// Reads the iovec array of a read or write call, and returns each buffer's address and length.
fn buffers(call: &mut Call<'_>) -> Answer<impl Iterator<Item = (usize, usize)> + use<>> {
    let [_, address, count] = call.arguments();
    Ok(call
        .read_records(address, count)?
        .into_iter()
        .map(|[both]| (both as u32 as usize, (both >> 32) as usize)))
}

fn gather(call: &mut Call<'_>) -> Answer<Vec<u8>> {
    let mut bytes = vec![];
    for (address, length) in buffers(call)? {
        bytes.extend(call.read(address, length.min(WRITE_BYTES_MAX - bytes.len()))?);
    }
    Ok(bytes)
}

/// Copies as much of `bytes` as fits into the call's buffers (iovecs), and returns the number of bytes copied.
fn scatter(call: &mut Call<'_>, bytes: &[u8]) -> Answer<usize> {
    let mut count = 0;
    for (address, length) in buffers(call)? {
        let part = &bytes[count..][..length.min(bytes.len() - count)];
        call.write(address, part)?;
        count += part.len();
    }
    Ok(count)
}
