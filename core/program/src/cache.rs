//! This thread's cache of the results of calls. A call is a pure function of its input, and heartbeats, seeking and shortening
//! repeat most calls.
//!
//! The cache is never borrowed while the interpreter runs: WebAssembly does not unwind, so a host fault would leave it borrowed.

use crate::catalogue::is_built_in_program;
use crate::error::ProgramError;
use crate::seen::Reads;
use foldhash::HashMap;
use playground_engine::fingerprint::Fingerprint;
use std::any::Any;
use std::cell::RefCell;
use std::hash::{DefaultHasher, Hasher as _};
use std::sync::Arc;

/// The cache is emptied when its inputs and outputs reach this size.
const BYTES_MAX: usize = 16 << 20;
/// The approximate size of an entry, without its input and output.
const ENTRY_BYTES: usize = 128;
/// The cache keeps only a hash of a longer input of a built-in program. Otherwise a long run would push its own steps out of the cache,
/// and drawing a figure would evaluate the properties of many steps again.
const WHOLE_INPUT_BYTES_MAX: usize = 4 << 10;

thread_local!(static CACHE: RefCell<Cache> = RefCell::default());

/// A program's slug, and an input or its hash.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Key(&'static str, Box<str>);

impl Key {
    pub(crate) fn new(slug: &'static str, input: &str) -> Self {
        let is_hashed = input.len() > WHOLE_INPUT_BYTES_MAX && is_built_in_program(slug);
        Self(slug, if is_hashed { digest(input).into() } else { input.into() })
    }
}

/// Identifies one property, detector or assumption of a program. See [`crate::observers`].
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct ObserverKey {
    pub(crate) slug: &'static str,
    pub(crate) request: &'static str,
    pub(crate) key: String,
}

#[derive(Default)]
struct Cache {
    results: HashMap<Key, Result<Arc<dyn Any + Send + Sync>, ProgramError>>,
    /// For each observer, the parts of the input that any of its calls has read.
    reads: HashMap<ObserverKey, Reads>,
    /// An id for each distinct content of those parts. A result's key has the id, so that observers share one copy of the content.
    parts: HashMap<Key, u64>,
    /// The last of those ids. It is not reset when the cache is emptied, because a caller may still hold an id.
    last_id: u64,
    bytes: usize,
}

impl Cache {
    fn make_room(&mut self, key: &Key, output_bytes: usize) {
        if self.bytes > BYTES_MAX {
            *self = Self { last_id: self.last_id, ..Self::default() };
        }
        self.bytes += ENTRY_BYTES + key.1.len() + output_bytes;
    }
}

/// Returns the result that has been stored under `key`, if any.
pub(crate) fn get<T: Any + Send + Sync>(key: &Key) -> Option<Result<Arc<T>, ProgramError>> {
    let result = CACHE.with_borrow(|cache| cache.results.get(key).cloned())?;
    Some(result.map(|own| own.downcast().expect("an input is always read as the same type")))
}

/// Stores a result, which was read from an output of `output_bytes`.
pub(crate) fn insert<T: Any + Send + Sync>(
    key: Key,
    output_bytes: usize,
    result: &Result<Arc<T>, ProgramError>,
) {
    CACHE.with_borrow_mut(|cache| {
        cache.make_room(&key, output_bytes);
        cache.results.insert(key, result.clone().map(|own| own as _));
    });
}

/// Adds `reads` to the parts of the input that `observer` has read so far, and returns the union.
pub(crate) fn add_reads(observer: ObserverKey, reads: Reads) -> Reads {
    CACHE.with_borrow_mut(|cache| {
        let all = cache.reads.entry(observer).or_insert(reads);
        all.0 |= reads.0;
        *all
    })
}

/// Returns the id of a part of an input. Two parts with different contents never get the same id.
pub(crate) fn id_of_part(part: Key) -> u64 {
    CACHE.with_borrow_mut(|cache| {
        cache.parts.get(&part).copied().unwrap_or_else(|| {
            cache.make_room(&part, 0);
            cache.last_id += 1;
            cache.parts.insert(part, cache.last_id);
            cache.last_id
        })
    })
}

/// Returns two independent hashes of `input`, of 64 bits each, as a text that is no input of a call.
fn digest(input: &str) -> String {
    let mut hasher = DefaultHasher::new();
    hasher.write(input.as_bytes());
    format!("{:x} {:x}", hasher.finish(), Fingerprint::of(input))
}
