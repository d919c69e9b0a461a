//! Reads files of bounded size.

use crate::error::{Result, error};
pub(crate) use playground_course::text::Encoding;
use playground_course::text::{decode, decode_program, refuse_binary};
use playground_program::SOURCE_BYTES_MAX;
use std::io::Read;
use std::path::Path;

/// Returns the bytes of a file, or of `input` for `-`. Stops one byte after `bytes_max`, so that the caller can refuse it.
pub(crate) fn read_bytes(path: &Path, input: &mut dyn Read, bytes_max: usize) -> std::io::Result<Vec<u8>> {
    let (mut bytes, limit) = (vec![], bytes_max as u64 + 1);
    if path == Path::new("-") {
        input.take(limit).read_to_end(&mut bytes)?;
    } else {
        std::fs::File::open(path)?.take(limit).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

/// Reads and decodes a text file, keeping any byte order mark. `kind` describes the expected contents in error messages, such as `a run`.
pub(crate) fn read_text(
    path: &Path,
    input: &mut dyn Read,
    bytes_max: usize,
    kind: &str,
) -> Result<(String, Encoding)> {
    let bytes = read_whole(path, input, bytes_max, kind)?;
    require_text(path, &bytes, kind)?;
    decode(bytes).map_err(|why| error!("“{}” {why}: save it as UTF-8", path.display()))
}

/// Reads a JavaScript source file, accepting the same text encodings as `quorum grade`.
pub(crate) fn read_program(path: &Path, input: &mut dyn Read) -> Result<String> {
    let bytes = read_whole(path, input, SOURCE_BYTES_MAX, "a program")?;
    decode_program(bytes).map_err(|why| error!("“{}” {why}: wanted JavaScript in UTF-8", path.display()))
}

/// Returns an error if `bytes` is in a recognised binary format. `path` and `kind` are used only in the error message.
pub(crate) fn require_text(path: &Path, bytes: &[u8], kind: &str) -> Result<()> {
    refuse_binary(bytes).map_err(|why| error!("“{}” {why}: wanted {kind}", path.display()))
}

/// Like [`read_bytes`], with an error that names the file.
pub(crate) fn read_up_to(path: &Path, input: &mut dyn Read, bytes_max: usize) -> Result<Vec<u8>> {
    let name = path.display();
    read_bytes(path, input, bytes_max).map_err(|error| match error.kind() {
        std::io::ErrorKind::NotFound => error!("there is no file “{name}”"),
        _ => error!("“{name}” can't be read: {error}"),
    })
}

/// Reads all bytes of a file, or of `input` if `path` is `-`. Fails if there are more than `bytes_max`.
pub(crate) fn read_whole(path: &Path, input: &mut dyn Read, bytes_max: usize, kind: &str) -> Result<Vec<u8>> {
    let name = path.display();
    let bytes = read_up_to(path, input, bytes_max)?;
    if bytes.len() > bytes_max {
        return Err(error!("“{name}” has more than {bytes_max} bytes, the most that {kind} may have"));
    }
    Ok(bytes)
}
