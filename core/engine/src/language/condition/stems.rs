//! Reduces a phrase to *stems*, so that phrases can be compared whatever their articles, inflections and synonyms.
//!
//! A general stemmer would remove too much: “proposer” and “proposal” must differ, and so must “suspects” and “is suspected”.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The stem of “is”, “gets” and “becomes”.
pub(super) const BE: &str = "be";
/// The stem of “has”.
pub(super) const HAVE: &str = "hav";

/// Words that never change what a phrase asks for.
const IGNORED: [&str; 17] = [
    "",
    "a",
    "an",
    "the",
    "s",
    "its",
    "their",
    "that",
    "some",
    "ever",
    "eventually",
    "actually",
    "finally",
    "still",
    "now",
    "already",
    "also",
];
/// Pairs of stems that are ignored at the start of a phrase.
const OPENINGS: [[&str; 2]; 3] = [["ther", BE], ["decid", "to"], [HAVE, "to"]];

/// The stem that stands for each synonym's stem.
static SYNONYMS: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let lines = include_str!("synonyms.txt").lines().filter(|line| !line.starts_with('#'));
    let classes = lines.filter_map(|line| line.split_once(' '));
    classes
        .flat_map(|(first, others)| {
            others.split(' ').map(move |word| (uninflected(word), uninflected(first)))
        })
        .collect()
});

/// Returns the words of a text that matter, in lower case.
pub(super) fn significant_words(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).map(str::to_lowercase);
    words.filter(|word| !IGNORED.contains(&word.as_str()))
}

/// Returns the stem of a word in lower case.
pub fn stem(word: &str) -> String {
    let own = uninflected(word);
    SYNONYMS.get(&own).cloned().unwrap_or(own)
}

/// Returns the words of a phrase that matter, each with its stem.
pub(super) fn stemmed_words(text: &str) -> Vec<(String, String)> {
    let (mut words, mut all) = (vec![], significant_words(text).peekable());
    while let Some(word) = all.next() {
        let own = stem(&word);
        // `has voted` asks for the same as `votes`, and `has been lost` as `is lost`.
        let is_auxiliary =
            own == HAVE && all.peek().is_some_and(|next| next == "been" || next.ends_with("ed"));
        let is_closing = own == "happen" && all.peek().is_none() && !words.is_empty();
        if !is_auxiliary && !is_closing {
            words.push((word, own));
        }
    }
    if matches!(&words[..], [(_, first), (_, second), _, ..] if OPENINGS.contains(&[first, second])) {
        words.drain(..2);
    }
    words
}

/// Returns the stems of a phrase.
pub(super) fn stems(text: &str) -> Vec<String> {
    stemmed_words(text).into_iter().map(|(_, stem)| stem).collect()
}

/// Removes a regular ending, and what the ending changes: `votes`, `voted` and `voting` all give `vot`.
pub(super) fn uninflected(word: &str) -> String {
    if !word.bytes().all(|letter| letter.is_ascii_lowercase()) {
        return word.into();
    }
    let without = |ending| word.strip_suffix(ending).filter(|rest| rest.len() >= 3);
    let mut stem = match ["ies", "ied"].into_iter().find_map(without) {
        Some(rest) => format!("{rest}y"),
        None => ["ing", "ed", "s"].into_iter().find_map(without).unwrap_or(word).into(),
    };
    if stem.len() > 3 && stem.ends_with('e') {
        stem.pop();
    }
    if matches!(stem.as_bytes(), [_, _, .., one, other] if one == other) {
        stem.pop();
    }
    stem
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn articles_inflections_and_synonyms_make_no_difference() {
        for (one, other) in [
            ("a server refuses its vote", "the replicas denied votes"),
            ("committing", "has committed"),
            ("the process retries", "processes retrying"),
            ("there is a hole", "a gap occurs"),
            ("an entry has been overwritten", "entries get overwritten"),
        ] {
            assert_eq!(stems(one), stems(other));
        }
    }

    #[test]
    fn voice_negation_numbers_and_derived_words_do() {
        for (one, other) in [
            ("a node suspects", "a node is suspected"),
            ("a value is chosen", "no value is chosen"),
            ("1100", "110"),
            ("a proposer", "a proposal"),
        ] {
            assert_ne!(stems(one), stems(other));
        }
    }
}
