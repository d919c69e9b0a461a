//! Splits a file into records.

use super::builder::Builder;
use super::records::{Header, Record};
use super::{BYTES_MAX, Error, FORMAT, LINE_BYTES_MAX, RECORDS_MAX, VERSION};
use crate::Recording;
use flate2::bufread::MultiGzDecoder;
use std::io::{BufRead, BufReader, ErrorKind, Read};

const GZIP_MAGIC: &[u8] = &[0x1f, 0x8b];
const TRUNCATED: &str = "the file is truncated";

/// Reads a recording, compressed or not.
///
/// # Errors
/// Fails if the file is malformed, truncated, too large or of a newer version, or breaks an invariant of [`Recording`].
pub fn read(bytes: &[u8]) -> Result<Recording, Error> {
    let mut lines = Lines::new(bytes);
    read_lines(&mut lines).map_err(|message| Error { line: lines.number, message })
}

/// Returns whether a file begins like a recording of any version.
pub fn is_recording(bytes: &[u8]) -> bool {
    Lines::new(bytes).version().is_ok()
}

fn read_lines(lines: &mut Lines<'_>) -> Result<Recording, String> {
    let version = lines.version()?;
    if version > VERSION {
        return Err(format!(
            "the recording has version {version}, and this release reads up to version {VERSION}: use a newer release"
        ));
    }
    let Record::Test(test) = lines.record()? else { return Err("expected the `test` record".into()) };
    let mut builder = Builder::new(test)?;
    loop {
        let record = lines.record()?;
        let is_last = matches!(record, Record::End(_));
        builder.add(record)?;
        if is_last {
            break;
        }
    }
    // Reading to the end also verifies gzip's checksum.
    if lines.advance()? {
        return Err("expected nothing after the `end` record".into());
    }
    Ok(builder.finish())
}

/// The lines of a file. Only one is decompressed at a time.
struct Lines<'a> {
    input: Box<dyn BufRead + 'a>,
    line: Vec<u8>,
    number: usize,
    bytes_read: usize,
}

impl<'a> Lines<'a> {
    fn new(bytes: &'a [u8]) -> Self {
        let input: Box<dyn BufRead> = if bytes.starts_with(GZIP_MAGIC) {
            Box::new(BufReader::new(MultiGzDecoder::new(bytes)))
        } else {
            Box::new(bytes)
        };
        Self { input, line: vec![], number: 0, bytes_read: 0 }
    }

    fn version(&mut self) -> Result<u64, String> {
        self.advance()?;
        match serde_json::from_str::<Header>(self.text()?) {
            Ok(header) if header.format == FORMAT && header.version > 0 => Ok(header.version),
            _ => {
                Err(format!(r#"expected a recording, which begins with {{"format":"{FORMAT}","version":1}}"#))
            }
        }
    }

    fn record(&mut self) -> Result<Record<'_>, String> {
        if !self.advance()? {
            return Err(format!("{TRUNCATED}: it has no `end` record"));
        }
        serde_json::from_str(self.text()?).map_err(|error| {
            if error.is_eof() && !self.line.ends_with(b"\n") {
                TRUNCATED.into()
            } else {
                error.to_string().replace(" at line 1 column ", " at column ")
            }
        })
    }

    fn text(&self) -> Result<&str, String> {
        let text = str::from_utf8(&self.line).map_err(|_| "expected text in UTF-8")?;
        Ok(text.trim_start_matches('\u{feff}').trim_end())
    }

    /// Moves to the next line that is not blank, and returns whether there is one.
    fn advance(&mut self) -> Result<bool, String> {
        loop {
            self.number += 1;
            self.line.clear();
            let mut bounded = self.input.by_ref().take(LINE_BYTES_MAX as u64 + 1);
            let length = bounded.read_until(b'\n', &mut self.line).map_err(|error| match error.kind() {
                ErrorKind::UnexpectedEof => TRUNCATED,
                _ => "the compressed data is damaged",
            })?;
            if length == 0 {
                return Ok(false);
            }
            self.bytes_read += length;
            if length > LINE_BYTES_MAX {
                return Err(format!("a line may have at most {} MiB", LINE_BYTES_MAX >> 20));
            }
            if self.bytes_read > BYTES_MAX || self.number > RECORDS_MAX {
                return Err(format!(
                    "a recording may have at most {RECORDS_MAX} lines and {} MiB",
                    BYTES_MAX >> 20
                ));
            }
            if !self.line.trim_ascii().is_empty() {
                return Ok(true);
            }
        }
    }
}
