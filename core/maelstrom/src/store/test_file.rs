//! Reads `test.jepsen`. It repeats the options and the history, which helps if `jepsen.log` or `history.edn` is missing.
//!
//! After the file's header come blocks, each with its length, a checksum, its type and its data.

use super::edn::{elements, entries, field};
use super::fressian::Reader;
use playground_engine::history::Value;

const MAGIC: &[u8] = b"JEPSEN\0\0\0\x01";
const FILE_HEADER_BYTES: usize = 18;
const BLOCK_HEADER_BYTES: usize = 14;
/// The type of a block with one value.
const VALUE_BLOCK: u8 = 2;
/// The type of a block with a part of the history.
const STREAM_BLOCK: u8 = 4;
/// The fields of an event's structure. A map of any others follows them.
const EVENT_FIELDS: [&str; 6] = ["index", "time", "type", "process", "f", "value"];

/// Returns the map of the test's options.
pub(super) fn options(bytes: &[u8]) -> Option<Value> {
    let mut values = blocks(bytes, VALUE_BLOCK).filter_map(|data| Reader::new(data).read());
    values.find(|value| *field(value, "nodes") != Value::Nil)
}

/// Returns the history's events as maps, and nil for one that cannot be read.
pub(super) fn events(bytes: &[u8]) -> impl Iterator<Item = Value> {
    blocks(bytes, STREAM_BLOCK).flat_map(|data| {
        let mut reader = Reader::new(data);
        std::iter::from_fn(move || (!reader.is_at_end()).then(|| reader.read().map_or(Value::Nil, event_map)))
    })
}

fn event_map(event: Value) -> Value {
    let Some((others, fields)) = elements(&event).split_last() else { return event };
    let named = EVENT_FIELDS.map(Value::text).into_iter().zip(fields.iter().cloned());
    Value::Map(named.chain(entries(others).iter().cloned()).collect())
}

/// Returns the data of the blocks of a type.
fn blocks(bytes: &[u8], wanted: u8) -> impl Iterator<Item = &[u8]> {
    let mut rest = bytes.get(FILE_HEADER_BYTES..).filter(|_| bytes.starts_with(MAGIC)).unwrap_or_default();
    let all = std::iter::from_fn(move || {
        let header: &[u8; BLOCK_HEADER_BYTES] = rest.first_chunk()?;
        let (length, kind) = match u64::from_be_bytes(*header.first_chunk()?) {
            // A header is written last, so an interrupted test's history has none.
            0 => (rest.len(), STREAM_BLOCK),
            length => (usize::try_from(length).ok()?.min(rest.len()), *header.last()?),
        };
        let data = rest.split_off(..length)?.get(BLOCK_HEADER_BYTES..)?;
        // Jepsen leaves room for the header twice.
        Some((kind, data.strip_prefix(&[0; BLOCK_HEADER_BYTES]).unwrap_or(data)))
    });
    all.filter(move |(kind, _)| *kind == wanted).map(|(_, data)| data)
}
