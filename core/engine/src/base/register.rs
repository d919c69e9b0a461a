//! Calls on named registers and their answers: the commands that the consensus protocols replicate.

use super::value::{Phrase, Say};
use std::fmt;

/// Names of the registers.
pub const KEYS: [&str; 3] = ["x", "y", "z"];

/// Words that a register can hold besides numbers. Append only: links store their encoded values.
pub const WORDS: [&str; 8] = ["cat", "dog", "fish", "bird", "fox", "owl", "bee", "ant"];

/// The value that encodes the first of [`WORDS`], far above any sum of numbers.
pub const WORDS_FROM: u32 = 4_000_000_000;

/// A client's command for the state machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Call {
    /// Write a value.
    Put {
        /// Index in [`KEYS`].
        key: u8,
        /// The new value.
        value: u32,
    },
    /// Read a value.
    Get {
        /// Index in [`KEYS`].
        key: u8,
    },
    /// Add to a value. This is not idempotent.
    Add {
        /// Index in [`KEYS`].
        key: u8,
        /// The amount to add.
        by: u32,
    },
    /// Write a value if the register holds the expected one.
    Cas {
        /// Index in [`KEYS`].
        key: u8,
        /// The value that the register must hold for the compare-and-swap to succeed.
        expected: u32,
        /// The new value.
        value: u32,
    },
}

impl Call {
    /// Returns the call's register, as an index in [`KEYS`].
    pub const fn key(self) -> u8 {
        let (Self::Put { key, .. } | Self::Get { key } | Self::Add { key, .. } | Self::Cas { key, .. }) =
            self;
        key
    }

    /// Returns the call as a verb phrase: `write x ← 7`, `read x`.
    pub fn verb_phrase(self) -> String {
        match self {
            Self::Put { .. } => format!("write {self}"),
            Self::Get { key } => format!("read {}", name(key)),
            Self::Add { key, by } => format!("add {by} to {}", name(key)),
            Self::Cas { .. } => format!("swap {self}"),
        }
    }

    /// Applies the call to a register that holds `value`. Returns the new value and the answer.
    pub const fn on(self, value: u32) -> (u32, Answer) {
        match self {
            Self::Put { value: new, .. } => (new, Answer::Done),
            Self::Get { .. } => (value, Answer::Value(value)),
            Self::Add { by, .. } => {
                // A word counts as 0.
                let sum = if value < WORDS_FROM { value.wrapping_add(by) } else { by };
                (sum, Answer::Value(sum))
            }
            Self::Cas { expected, value: new, .. } => {
                let holds = value == expected;
                (if holds { new } else { value }, Answer::Swapped(holds))
            }
        }
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Put { key, value } => write!(f, "{} ← {}", name(key), value_text(value)),
            Self::Get { key } => write!(f, "{} ?", name(key)),
            Self::Add { key, by } => write!(f, "{} + {by}", name(key)),
            Self::Cas { key, expected, value } => {
                write!(f, "{} {} → {}", name(key), value_text(expected), value_text(value))
            }
        }
    }
}

/// The answer to a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Answer {
    /// The value was written.
    #[default]
    Done,
    /// The value read, or the value after adding.
    Value(u32),
    /// Whether the compare-and-swap found what it expected.
    Swapped(bool),
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => write!(f, "ok"),
            Self::Value(value) => f.write_str(&value_text(*value)),
            Self::Swapped(true) => write!(f, "swapped"),
            Self::Swapped(false) => write!(f, "not swapped"),
        }
    }
}

impl Say for Answer {
    fn phrase(&self) -> Phrase {
        match self {
            Self::Value(value) => value_phrase(*value),
            _ => self.to_string().phrase(),
        }
    }
}

/// Returns a register's name.
fn name(key: u8) -> &'static str {
    KEYS.get(usize::from(key)).copied().unwrap_or("?")
}

/// Formats a register's value: `3`, `cat`.
pub fn value_text(value: u32) -> String {
    word_for(value).map_or_else(|| value.to_string(), str::to_owned)
}

/// Returns a value as a phrase, in which a number stays a number.
pub(crate) fn value_phrase(value: u32) -> Phrase {
    word_for(value).map_or_else(|| value.phrase(), |word| word.phrase())
}

/// Returns the word that a value stands for, or `None` if it is a number.
fn word_for(value: u32) -> Option<&'static str> {
    // With an index, the compiler folds `WORDS_FROM` into the table's address, and the site's module can then not be split.
    (WORDS_FROM..).zip(WORDS).find_map(|(own, word)| (own == value).then_some(word))
}
