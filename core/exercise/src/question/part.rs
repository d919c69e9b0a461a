//! One answer that a student gives, and its accepted spellings.

use super::Topic;
use crate::text::is_among;
use crate::{Evidence, Row};
use std::collections::BTreeSet;

/// The characters that may stand around and between the items of a vector or a set.
const SEPARATORS: &str = ",;.|()[]<>⟨⟩{}（），、";
/// The words for an empty set.
const EMPTY_WORDS: &str = "none nothing no event events empty ∅ ø - –";

/// One answer of a [`Question`](super::Question).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Part {
    /// What is asked. No other part of the question has this title.
    pub title: String,
    /// How the student answers.
    pub form: Form,
    /// The right answer.
    pub answer: String,
    /// Why that answer is right, in sentences.
    pub reason: String,
    /// What the picture marks for the reason.
    pub evidence: Evidence,
    /// The topic.
    pub topic: Topic,
    /// The events, servers or acceptors that the part is about.
    pub(super) names: Vec<String>,
    /// For a vector, the process of each of its numbers.
    components: Vec<String>,
}

/// How a student answers a [`Part`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Form {
    /// The student chooses one of these options.
    Choice(Vec<String>),
    /// The student types a number or a vector.
    Numbers,
    /// The student types a set of names.
    Names,
}

impl Part {
    /// Creates the part whose answer is the verdict of `row`.
    pub(crate) fn new(topic: Topic, form: Form, row: Row) -> Self {
        let Row { title, verdict: answer, reason, evidence, .. } = row;
        Self { title, form, answer, reason, evidence, topic, names: vec![], components: vec![] }
    }

    /// Creates the part that asks whether `row` holds; `None` if the row does not say.
    pub(crate) fn yes_or_no(topic: Topic, row: Row) -> Option<Self> {
        let verdict = if row.holds? { "yes" } else { "no" }.into();
        Some(Self::new(topic, Form::Choice(vec!["yes".into(), "no".into()]), Row { verdict, ..row }))
    }

    /// Sets the names by which an `ask:` line can select the part.
    pub(crate) fn about(self, names: impl IntoIterator<Item = String>) -> Self {
        Self { names: names.into_iter().collect(), ..self }
    }

    /// Sets the names with which a student may label the numbers of a vector.
    pub(crate) fn with_components(self, components: Vec<String>) -> Self {
        Self { components, ..self }
    }

    /// Returns whether a student's answer is right.
    pub fn accepts(&self, typed: &str) -> bool {
        match self.form {
            Form::Choice(_) => typed == self.answer,
            Form::Numbers => self.typed_numbers(typed).is_some_and(|own| numbers(&self.answer) == Some(own)),
            Form::Names => !typed.trim().is_empty() && names(typed) == names(&self.answer),
        }
    }

    /// Returns how to write the answer, if `typed` cannot be read as one. That sentence says nothing about the right answer.
    pub fn spelling_help(&self, typed: &str) -> Option<String> {
        let is_unread =
            self.form == Form::Numbers && !typed.is_empty() && self.typed_numbers(typed).is_none();
        is_unread.then(|| match items(&self.answer).count() {
            1 => "Write one number.".into(),
            count => format!("Write only {count} numbers, with commas."),
        })
    }

    /// Reads as many numbers as the answer has, perhaps after a name and `=`. A vector of single digits needs no separators.
    fn typed_numbers(&self, typed: &str) -> Option<Vec<u64>> {
        let (value, count) =
            (typed.split_once('=').map_or(typed, |(_, value)| value), items(&self.answer).count());
        let read = match Vec::from_iter(items(value))[..] {
            [word] if word.contains(['-', '/']) => {
                word.split(['-', '/']).map(|own| own.parse().ok()).collect()
            }
            [digits] if count > 1 => digits.chars().map(|digit| digit.to_digit(10).map(u64::from)).collect(),
            _ => numbers(value),
        };
        let labelled = || self.labelled_numbers(typed).or_else(|| self.labelled_numbers(value));
        read.filter(|own| own.len() == count).or_else(labelled)
    }

    /// Reads a vector such as `Q: 1, P: 0`, which names each process once, in any order.
    fn labelled_numbers(&self, typed: &str) -> Option<Vec<u64>> {
        let spaced = typed.replace([':', '='], " ");
        let words = Vec::from_iter(items(&spaced));
        let number_of = |process: &String| {
            words.as_chunks().0.iter().find(|[name, _]| name.eq_ignore_ascii_case(process))?[1].parse().ok()
        };
        let is_complete = !words.is_empty() && words.len() == 2 * self.components.len();
        is_complete.then(|| self.components.iter().map(number_of).collect())?
    }
}

fn items(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_whitespace() || SEPARATORS.contains(letter))
        .filter(|item| !item.is_empty())
}

fn numbers(text: &str) -> Option<Vec<u64>> {
    items(text).map(|item| item.parse().ok()).collect()
}

fn names(text: &str) -> BTreeSet<String> {
    let words = items(text).map(str::to_lowercase);
    words.filter(|word| !is_among(word, "and &") && !is_among(word, EMPTY_WORDS)).collect()
}
