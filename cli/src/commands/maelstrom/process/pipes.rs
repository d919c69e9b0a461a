//! A node's standard streams. Each has a thread, so that no node can block the test.

use super::system;
use std::io::{self, BufRead, BufReader, PipeReader, Read, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Sender, channel};

/// The longest line of standard output.
const MESSAGE_BYTES_MAX: usize = 16 << 20;
/// A longer line of standard error is cut.
const LOG_BYTES_MAX: usize = 4 << 10;

/// What was read from a process.
pub(crate) enum Printed {
    /// A line of standard output.
    Line(String),
    /// Standard output is not lines of text. The reason continues a sentence that begins with the node's name.
    Unreadable(String),
    /// The end of standard output.
    OutputEnd { is_within_line: bool },
    /// A line of standard error.
    Log(String),
    /// Another piece of a line that was cut.
    LogRest,
    /// The end of standard error.
    LogEnd,
}

/// Reads standard output until it ends, or until `report` returns `None`.
pub(super) fn read_output(pipe: impl Read, report: impl Fn(Printed) -> Option<()>) -> Option<()> {
    let mut reader = BufReader::new(pipe);
    loop {
        let (bytes, is_whole) = read_line(&mut reader, MESSAGE_BYTES_MAX);
        if !is_whole && bytes.len() < MESSAGE_BYTES_MAX {
            return report(Printed::OutputEnd { is_within_line: !bytes.is_empty() });
        }
        report(match String::from_utf8(bytes) {
            _ if !is_whole => Printed::Unreadable(format!(
                "printed {} MiB to standard output without a line end",
                MESSAGE_BYTES_MAX >> 20
            )),
            Ok(line) => Printed::Line(line),
            Err(error) => Printed::Unreadable(format!(
                "printed a line to standard output that is not UTF-8 at byte {}",
                error.utf8_error().valid_up_to() + 1
            )),
        })?;
    }
}

/// Reads standard error until it ends, or until `report` returns `None`.
pub(super) fn read_log(pipe: impl Read, report: impl Fn(Printed) -> Option<()>) -> Option<()> {
    let (mut reader, mut is_line_start) = (BufReader::new(pipe), true);
    loop {
        let (bytes, is_whole) = read_line(&mut reader, LOG_BYTES_MAX);
        if bytes.is_empty() && !is_whole {
            return report(Printed::LogEnd);
        }
        if is_line_start {
            let mark = if bytes.len() == LOG_BYTES_MAX { "…" } else { "" };
            report(Printed::Log(String::from_utf8_lossy(&bytes).into_owned() + mark))?;
        } else {
            report(Printed::LogRest)?;
        }
        is_line_start = is_whole;
    }
}

/// Reads a line of at most `bytes_max` bytes. Returns it without the line ending, and whether a newline was found.
/// An I/O error is treated as the end of the stream.
fn read_line(reader: &mut impl BufRead, bytes_max: usize) -> (Vec<u8>, bool) {
    let mut bytes = vec![];
    _ = reader.take(bytes_max as u64).read_until(b'\n', &mut bytes);
    let is_whole = bytes.pop_if(|byte| *byte == b'\n').is_some();
    bytes.pop_if(|byte| is_whole && *byte == b'\r');
    (bytes, is_whole)
}

/// The lines that wait for a process to read them.
pub(super) struct InputQueue {
    lines: Sender<String>,
    /// A copy of the process's end of the pipe, for counting what it has not read.
    pipe: PipeReader,
    queued_bytes: u64,
    written_bytes: Arc<AtomicU64>,
}

impl InputQueue {
    /// Returns a queue, and the standard input that it feeds.
    pub(super) fn new() -> io::Result<(Self, PipeReader)> {
        let (pipe, mut writer) = io::pipe()?;
        let (lines, receiver) = channel::<String>();
        let queue = Self { lines, pipe: pipe.try_clone()?, queued_bytes: 0, written_bytes: Arc::default() };
        let written_bytes = Arc::clone(&queue.written_bytes);
        std::thread::Builder::new().spawn(move || {
            for line in receiver {
                writer.write_all(line.as_bytes())?;
                written_bytes.fetch_add(line.len() as u64, Ordering::Relaxed);
            }
            io::Result::Ok(())
        })?;
        Ok((queue, pipe))
    }

    /// Adds a line, which includes its end.
    pub(super) fn push(&mut self, line: String) {
        self.queued_bytes += line.len() as u64;
        // The thread runs for as long as `self.pipe` is open.
        _ = self.lines.send(line);
    }

    /// Returns the number of bytes that the process has read, and the number that it has not. They may be off by one line.
    pub(super) fn progress(&self) -> (u64, u64) {
        let written = self.written_bytes.load(Ordering::Relaxed);
        let read = written.saturating_sub(system::unread_bytes(&self.pipe));
        (read, self.queued_bytes - read)
    }
}
