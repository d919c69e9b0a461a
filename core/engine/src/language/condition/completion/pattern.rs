//! Sentence patterns with alternative phrases, which propose the next words of a partly typed condition.

use std::rc::Rc;

/// The alternative phrases for one position in a sentence pattern. A number in a phrase matches any number.
pub(super) type Slot = Rc<[String]>;

pub(super) fn slot(phrases: &[&str]) -> Slot {
    phrases.iter().map(|own| (*own).to_owned()).collect()
}

/// A sentence pattern. It matches any sentence formed by choosing one phrase from each `Slot`, in order.
pub(super) struct Pattern(pub(super) Vec<Slot>);

/// The last words that the user has typed, which are matched against a pattern.
#[derive(Clone, Copy)]
pub(super) struct Typed<'a> {
    pub(super) words: &'a [&'a str],
    /// Whether the last word may be unfinished.
    pub(super) is_open: bool,
}

/// A candidate completion of the words typed so far.
pub(super) struct Proposal {
    /// How many words at the end of the input this completion replaces.
    pub(super) replaced: usize,
    pub(super) words: String,
    /// Example words that would make the sentence complete after this completion; empty if none are needed.
    pub(super) ending: String,
    pub(super) meaning: &'static str,
}

impl Pattern {
    /// Returns the phrases that can complete or follow `typed`; empty unless `typed` matches the start of this pattern.
    pub(super) fn propose(&self, typed: Typed<'_>) -> Vec<Proposal> {
        propose(&self.0, typed)
    }
}

fn propose(slots: &[Slot], typed: Typed<'_>) -> Vec<Proposal> {
    let Some((first, rest)) = slots.split_first() else { return vec![] };
    let mut all = vec![];
    for phrase in first.iter() {
        let mut words: Vec<&str> = phrase.split(' ').collect();
        let same = words.iter().zip(typed.words).take_while(|(own, typed)| is_same(own, typed)).count();
        if same == words.len() {
            all.extend(propose(rest, typed.skip(same)));
        } else if typed.skip(same).begins(words[same]) {
            // The user's own numbers stay.
            words[..same].copy_from_slice(&typed.words[..same]);
            let ending: Vec<&str> = rest.iter().filter_map(|own| own.first().map(String::as_str)).collect();
            all.push(Proposal {
                replaced: typed.words.len(),
                words: words.join(" "),
                ending: ending.join(" "),
                meaning: "",
            });
        }
    }
    all
}

impl Typed<'_> {
    pub(super) fn skip(self, count: usize) -> Self {
        Self { words: &self.words[count..], ..self }
    }

    /// Returns whether the input is empty, or is a single unfinished word that is a prefix of `word`.
    fn begins(self, word: &str) -> bool {
        match self.words {
            [] => true,
            [last] => self.is_open && has_prefix(word, last),
            _ => false,
        }
    }
}

pub(super) fn has_prefix(word: &str, prefix: &str) -> bool {
    word.get(..prefix.len()).is_some_and(|own| own.eq_ignore_ascii_case(prefix))
}

fn is_same(one: &str, other: &str) -> bool {
    let is_number =
        |word: &str| word.bytes().all(|letter| letter.is_ascii_digit() || b"-.".contains(&letter));
    one.eq_ignore_ascii_case(other) || is_number(one) && is_number(other)
}
