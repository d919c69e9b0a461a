//! Gives the same questions to `quorum`, the npm package and the page, and requires the same verdicts.

pub(crate) mod cli;
mod homework;
mod npm;
mod page;
mod questions;

use questions::Question;

/// What a front end answered.
struct Answer {
    /// The verdict: its name in the npm package, or what its [`Question`] describes.
    verdict: String,
    /// What a reader is told.
    text: String,
}

impl Answer {
    fn require(self, question: Question, verdict: &str, words: &str) {
        assert_eq!(self.verdict, verdict, "{question:?}: {}", self.text);
        let text = self.text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains(words), "{question:?}: wanted “{words}” in: {text}");
    }
}
