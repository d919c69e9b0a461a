//! Calls the functions that observe each step: properties, detectors and assumptions. `runtime/observers.js` has the other side.
//!
//! Most such *observers* read few state fields, and most steps change other fields. So the runtime reports what an observer reads, and the
//! result is cached under only that part of the input. An observer is pure, so it gives the same result whenever that part is the same.

use crate::cache::{self, ObserverKey};
use crate::call::send_with_seen;
use crate::error::ProgramError;
use crate::program::Program;
use crate::seen::{Reads, Seen, Split};
use std::any::Any;
use std::sync::Arc;

/// A call of one property, detector or assumption.
pub(crate) struct Observer<'a> {
    /// The JSON of the property's index, the anomaly's id or the assumption's text.
    pub(crate) key: String,
    /// The JSON of the input that only this function gets, such as a property's memory.
    pub(crate) argument: &'a str,
}

/// The result of one function.
pub(crate) type Observed<T> = Result<Arc<T>, ProgramError>;

/// Returns the result of each of `observers` on `seen`. `request` is the runtime's name for their kind: `check`, `detect` or `assume`.
///
/// `read` parses the output of the observer at an index. The result is cached, so `read` must be a pure function.
pub(crate) fn call_each<T: Any + Send + Sync>(
    program: &'static Program,
    request: &'static str,
    observers: &[Observer<'_>],
    seen: &Seen,
    read: impl Fn(usize, &str) -> Result<T, String>,
) -> Vec<Observed<T>> {
    let mut keys = Keys { slug: program.entry.meta.slug, request, seen: Split::new(seen), parts: vec![] };
    let mut results = Vec::from_iter(observers.iter().map(|own| cache::get(&keys.of(own, Reads::NOTHING))));
    let missing = Vec::from_iter((0..observers.len()).filter(|index| results[*index].is_none()));
    let outputs =
        outputs(program, request, &Vec::from_iter(missing.iter().map(|index| &observers[*index])), seen);
    for (index, (reads, output)) in missing.into_iter().zip(outputs) {
        let output_bytes = output.as_ref().map_or(0, String::len);
        let result = output.and_then(|output| read(index, &output).map_err(ProgramError::new)).map(Arc::new);
        cache::insert(keys.of(&observers[index], reads), output_bytes, &result);
        results[index] = Some(result);
    }
    results.into_iter().map(|own| own.expect("each missing result has an output")).collect()
}

/// Calls `observers` without the cache. Returns what each one has read, and its output.
fn outputs(
    program: &'static Program,
    request: &str,
    observers: &[&Observer<'_>],
    seen: &Seen,
) -> Vec<(Reads, Result<String, ProgramError>)> {
    if observers.is_empty() {
        return vec![];
    }
    let list =
        Vec::from_iter(observers.iter().map(|own| format!("[{},{}]", own.key, own.argument))).join(",");
    let read_line = |line: &str| {
        let (bits, output) = line.split_once(' ')?;
        Some((Reads(bits.parse().ok()?), Ok(output.into())))
    };
    let read_lines = |output: String| {
        let lines = Vec::from_iter(output.lines().filter_map(read_line));
        (lines.len() == observers.len())
            .then_some(lines)
            .ok_or_else(|| ProgramError::new("its result is unreadable"))
    };
    match send_with_seen(program, &format!("{request} [{list}]"), seen).and_then(read_lines) {
        Ok(lines) => lines,
        Err(error) if observers.len() == 1 => vec![(Reads::EVERYTHING, Err(error))],
        // An error ends the whole call, so each function now gets a call of its own.
        Err(_) => observers.chunks(1).flat_map(|one| outputs(program, request, one, seen)).collect(),
    }
}

/// Makes the cache's keys for one input.
struct Keys<'a> {
    slug: &'static str,
    request: &'static str,
    seen: Split<'a>,
    /// The ids of the parts of `seen` that have been needed so far. Many functions read the same part.
    parts: Vec<(Reads, u64)>,
}

impl Keys<'_> {
    /// Returns the key of `observer`'s result. The key contains the parts of the input in `reads`, and those that the observer has read before.
    fn of(&mut self, observer: &Observer<'_>, reads: Reads) -> cache::Key {
        let function = ObserverKey { slug: self.slug, request: self.request, key: observer.key.clone() };
        let reads = cache::add_reads(function, reads);
        let known = self.parts.iter().find(|(own, _)| *own == reads).map(|(_, id)| *id);
        let id = known.unwrap_or_else(|| {
            let part = self.seen.part(reads);
            crate::meter::begin_call(&part);
            let id = cache::id_of_part(cache::Key::new(self.slug, &part));
            self.parts.push((reads, id));
            id
        });
        cache::Key::new(
            self.slug,
            &[self.request, &observer.key, observer.argument, &id.to_string()].join("\n"),
        )
    }
}
