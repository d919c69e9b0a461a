//! Specs: what a lab requires of a program, whatever the program itself declares.
//!
//! A spec is a module with a program's keys, but without handlers. Specs are appended to the source, each after a marker. So a link
//! carries the specs, and every tool judges a run by them. `runtime/load.js` evaluates each spec apart from the program.

const MARKER: &str = "\n//# spec\n";

/// Returns a source's program, and its specs with their markers.
pub fn split(source: &str) -> (&str, &str) {
    source.split_at(source.find(MARKER).unwrap_or(source.len()))
}

/// Splits concatenated [marked] specs (a lab's requirements), and returns the JavaScript source of each.
pub fn modules(specs: &str) -> impl Iterator<Item = &str> {
    specs.split(MARKER).skip(1)
}

/// Returns a module as a spec, with its marker.
pub fn marked(module: &str) -> String {
    [MARKER, module.trim_end()].concat()
}

/// Replaces the lab requirements appended to `source` with `specs`, which must already be [marked].
pub fn apply(source: &str, specs: &str) -> String {
    let source = source.trim_end().replace("\r\n", "\n").replace('\r', "\n") + "\n";
    [split(&source).0.trim_end(), specs].concat()
}
