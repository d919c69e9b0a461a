//! Gives a program's computed texts the `'static` lifetime that the engine's views require.
//!
//! Architecture invariant: interning never fails and returns what it was given, so no result depends on what has been interned
//! before. The price is memory, because each distinct text is leaked once. So only views intern, and the runs of a search do not.

use crate::error::one_line;
use crate::reader::leaked;
use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// The texts that the views of one program have shown: labels, citations, and the names of marks and phases.
#[derive(Default)]
pub(crate) struct Interner {
    texts: Mutex<BTreeSet<&'static str>>,
    lists: Mutex<Vec<&'static [&'static str]>>,
}

impl Interner {
    /// Interns `text`.
    pub(crate) fn text(&self, text: &str) -> &'static str {
        let mut texts = self.texts.lock().unwrap_or_else(PoisonError::into_inner);
        texts.get(text).copied().unwrap_or_else(|| {
            let copy = &*text.to_owned().leak();
            texts.insert(copy);
            copy
        })
    }

    /// Interns `name` as one short line.
    pub(crate) fn label(&self, name: &str) -> &'static str {
        self.text(&one_line(name))
    }

    /// Interns a list of texts.
    pub(crate) fn list(&self, texts: &[String]) -> &'static [&'static str] {
        let texts = Vec::from_iter(texts.iter().map(|text| self.text(text)));
        let mut lists = self.lists.lock().unwrap_or_else(PoisonError::into_inner);
        let index = lists.binary_search_by(|list| (**list).cmp(&texts[..])).unwrap_or_else(|index| {
            lists.insert(index, leaked(texts.iter().copied()));
            index
        });
        lists[index]
    }
}
