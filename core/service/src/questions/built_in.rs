//! The files with the questions of the systems that are written in Rust.

/// The slug and the text of each file in `questions/`, from `build.rs`.
const FILES: &[(&str, &str)] = &include!(concat!(env!("OUT_DIR"), "/questions.rs"));

/// Returns the predefined questions about the system `slug` as JSON text, or `None` if there is no such file.
pub(super) fn json(slug: &str) -> Option<&'static str> {
    FILES.iter().find(|(own, _)| *own == slug).map(|(_, text)| *text)
}
