//! Story names, such as `East` for `n1`.
//!
//! `n1` is the node's *original name*. The node's *id* is its [`NodeId`].
//!
//! Architecture invariant: a world never sees a story name, so names cannot change a run. The session puts story names into
//! the views that it returns.
//!
//! A recipe stores a name with the original name, because the node's id changes with the size of the cluster.

use super::id::NodeId;
use super::member::Member;
use std::sync::Arc;

/// The story names of one run.
#[derive(Debug, Clone)]
pub(crate) struct StoryNames {
    /// The original name and the story name of each named node, and of each replaced label of the system's story, such as `flight`.
    pub(crate) pairs: Vec<[String; 2]>,
    /// The words that the run's given state replaces, each with its replacement. They follow from the rows, so no recipe has them.
    pub(crate) given_words: Vec<[String; 2]>,
    /// The members as they are shown: by story name if they have one, and otherwise by original name.
    pub(crate) roster: Arc<[Member]>,
}

impl StoryNames {
    pub(crate) fn none(roster: Arc<[Member]>) -> Self {
        Self { pairs: vec![], given_words: vec![], roster }
    }

    /// Names a node that has no name yet.
    pub(crate) fn add(&mut self, node: NodeId, name: &str) {
        let mut roster = self.roster.to_vec();
        let original = std::mem::replace(&mut roster[node.index()].name, name.into());
        self.pairs.push([original, name.into()]);
        self.roster = roster.into();
    }

    /// Returns whether nothing is renamed.
    pub(crate) const fn is_empty(&self) -> bool {
        self.pairs.is_empty() && self.given_words.is_empty()
    }

    /// Returns whether `word`, in any case, is a story name or has been replaced by one.
    pub(crate) fn has_word(&self, word: &str) -> bool {
        self.pairs.iter().flatten().any(|own| own.eq_ignore_ascii_case(word))
    }

    /// Returns the names as a recipe holds them.
    pub(crate) fn for_recipe(&self) -> Vec<(String, String)> {
        self.pairs.iter().cloned().map(Into::into).collect()
    }

    /// Replaces each original name in `text` by the node's story name.
    pub(crate) fn rename_text(&self, text: &str) -> String {
        self.replace(text, 0, str::eq)
    }

    /// Replaces each story name in `text`, in any case, by the node's original name.
    pub(crate) fn with_original_names(&self, text: &str) -> String {
        self.replace(text, 1, str::eq_ignore_ascii_case)
    }

    /// Replaces each whole word that equals element `from` of a pair by the pair's other element.
    fn replace(&self, mut rest: &str, from: usize, is_same: fn(&str, &str) -> bool) -> String {
        let is_in_word = |letter: char| letter.is_ascii_alphanumeric();
        let mut text = String::new();
        while let Some(letter) = rest.chars().next() {
            let is_next = |pair: &&[String; 2]| {
                rest.split_at_checked(pair[from].len())
                    .is_some_and(|(word, after)| is_same(word, &pair[from]) && !after.starts_with(is_in_word))
            };
            if !text.ends_with(is_in_word)
                && let Some(pair) = self.pairs.iter().chain(&self.given_words).find(is_next)
            {
                text += &pair[1 - from];
                rest = &rest[pair[from].len()..];
            } else {
                text.push(letter);
                rest = &rest[letter.len_utf8()..];
            }
        }
        text
    }
}
