//! Values as they are written in a condition, and when values are equal.
//!
//! Numbers, times, nodes and words are compared by their types. Only a value that is made of several parts is formatted.

use crate::base::duration::{decimal, duration_us};
use crate::base::member::Member;
use crate::base::value::{Phrase, Say, Value};
use crate::spec::value::signed;

pub(super) const QUOTES: [char; 2] = ['“', '”'];

/// A value as it is written in a condition.
#[derive(Debug, Clone)]
pub(super) struct Literal {
    pub(super) text: String,
    pub(super) quantity: Option<Quantity>,
}

/// A number in thousandths, or a time in microseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Quantity {
    Number(i128),
    Time(i128),
}

impl Literal {
    pub(super) fn new(text: String) -> Self {
        Self { quantity: Quantity::parse(&text), text: text.trim_matches(QUOTES).into() }
    }

    pub(super) fn equals(&self, value: &Phrase, roster: &[Member]) -> bool {
        let is_text = |text: &str| text.trim_matches(QUOTES).eq_ignore_ascii_case(&self.text);
        match value {
            Phrase::Value(Value::Number(_) | Value::Decimal(_)) => {
                self.quantity == Quantity::of(value, roster)
            }
            Phrase::Value(Value::Node(node)) => {
                roster.get(node.index()).is_some_and(|member| is_text(&member.name))
            }
            Phrase::Value(Value::Word(word)) => is_text(word),
            // A number alone means the round, whoever owns the ballot.
            Phrase::Value(Value::Ballot(round, _)) if self.quantity.is_some() => {
                self.quantity == Some(Quantity::Number(i128::from(*round) * 1_000))
            }
            Phrase::Text(text) if self.quantity.is_none() => is_text(text),
            // A time is displayed rounded, and matches as it is displayed too.
            _ => {
                (self.quantity.is_some() && self.quantity == Quantity::of(value, roster))
                    || is_text(&value.say(roster))
            }
        }
    }

    /// Returns whether the literal stands in a value, as whole words.
    pub(super) fn is_in(&self, value: &Phrase, roster: &[Member]) -> bool {
        // Among typed numbers in brackets, 4 is neither −4 nor 1.4.
        let is_bracketed = matches!(value, Phrase::Parts(parts) if parts.starts_with(&["[".phrase()]) || parts.starts_with(&["{".phrase()]));
        if is_bracketed && matches!(self.quantity, Some(Quantity::Number(_))) && !value.numbers().is_empty() {
            return self.is_part_of(value, roster);
        }
        let (text, part) = (value.say(roster).to_lowercase(), self.text.to_lowercase());
        text.match_indices(&part).any(|(at, _)| {
            !text[..at].ends_with(char::is_alphanumeric)
                && !text[at + part.len()..].starts_with(char::is_alphanumeric)
        })
    }

    fn is_part_of(&self, value: &Phrase, roster: &[Member]) -> bool {
        match value {
            Phrase::Parts(parts) => parts.iter().any(|part| self.is_part_of(part, roster)),
            _ => self.equals(value, roster),
        }
    }
}

impl Quantity {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let whole = |digits: &str| digits.parse().ok().filter(|_| !digits.starts_with('+'));
        (signed(text, whole).map(|number| Self::Number(number * 1_000)))
            .or_else(|| signed(text, |digits| decimal(digits, 1_000)).map(Self::Number))
            .or_else(|| signed(text, duration_us).map(Self::Time))
    }

    /// Returns the quantity that a value is, if it is one and nothing else.
    fn of(value: &Phrase, roster: &[Member]) -> Option<Self> {
        match value {
            Phrase::Value(Value::Number(number)) => Some(Self::Number(i128::from(*number) * 1_000)),
            Phrase::Value(Value::Decimal(number)) => Some(Self::Number((*number).into())),
            Phrase::Value(Value::Time(us)) => Some(Self::Time((*us).into())),
            Phrase::Value(Value::Ballot(round, None)) => Some(Self::Number(i128::from(*round) * 1_000)),
            Phrase::Value(_) => None,
            // A time with its sign, as in `+400 ms`.
            Phrase::Text(_) | Phrase::Parts(_) => Self::parse(&value.say(roster)),
        }
    }
}

pub(super) fn are_equal(one: &Phrase, other: &Phrase, roster: &[Member]) -> bool {
    match (one, other) {
        (Phrase::Value(own), Phrase::Value(others))
            if std::mem::discriminant(own) == std::mem::discriminant(others) =>
        {
            own == others
        }
        _ => one == other || one.say(roster) == other.say(roster),
    }
}
