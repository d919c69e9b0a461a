//! A lesson that was checked in advance, so that a player can open it without the checker.

use super::Lesson;
use playground_engine::fingerprint::Fingerprint;
use serde::{Deserialize, Serialize};

/// A cached result of checking a lesson's Markdown. Valid only with the version of the protocols that produced it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prechecked {
    markdown_fingerprint: u64,
    lesson: Lesson,
}

impl Prechecked {
    /// Pairs a Markdown text with the lesson that [`check`](super::check) has returned for it.
    pub fn new(markdown: &str, lesson: Lesson) -> Self {
        Self { markdown_fingerprint: Fingerprint::of(markdown), lesson }
    }

    /// Returns the lesson; `None` if `markdown` is not the text that was checked, or if the lesson varies by student.
    pub fn into_lesson(self, markdown: &str) -> Option<Lesson> {
        let is_valid = self.markdown_fingerprint == Fingerprint::of(markdown) && !self.lesson.is_varied();
        is_valid.then_some(self.lesson)
    }
}
