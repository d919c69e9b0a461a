//! Values as they are written in a condition, and when values are equal.
//!
//! Numbers, times, nodes and words are compared by their types. Only a value that is made of several parts is formatted.

use crate::base::digits;
use crate::base::duration::{decimal, duration_us};
use crate::base::member::Member;
use crate::base::value::{Phrase, Say, Value};
use crate::language::Cast;
use crate::spec::value::signed;
use std::cmp::Ordering;

pub(super) const QUOTES: [char; 2] = ['“', '”'];

/// A value as it is written in a condition.
#[derive(Debug, Clone)]
pub(super) struct Literal {
    pub(super) text: String,
    /// The text with original names in place of story names, if it has any.
    /// Both texts match, because a name can also be a word in the data.
    with_original_names: Option<String>,
    pub(super) quantity: Option<Quantity>,
}

/// A number in thousandths, or a time in microseconds.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Quantity {
    Number(i128),
    Time(i128),
    /// A finite number that cannot be stored exactly in thousandths.
    Real(f64),
}

// A `Real` is never NaN.
impl Eq for Quantity {}

impl Literal {
    pub(super) fn new(text: String) -> Self {
        Self {
            quantity: Quantity::parse(&text),
            text: text.trim_matches(QUOTES).into(),
            with_original_names: None,
        }
    }

    /// Creates a literal that may mention nodes by their story names.
    pub(super) fn in_cast(cast: &Cast, text: String) -> Self {
        let plain = Self::new(text);
        Self {
            with_original_names: Some(cast.story.with_original_names(&plain.text))
                .filter(|own| *own != plain.text),
            ..plain
        }
    }

    fn texts(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.text).chain(&self.with_original_names)
    }

    pub(super) fn equals(&self, value: &Phrase, roster: &[Member]) -> bool {
        let is_text =
            |text: &str| self.texts().any(|own| text.trim_matches(QUOTES).eq_ignore_ascii_case(own));
        match value {
            // A third cannot be written exactly, so the displayed number counts too.
            Phrase::Value(Value::Real(real)) => {
                let real = real.to_f64();
                self.quantity.is_some_and(|own| {
                    !own.is_time() && [real, digits::round(real, digits::DECIMALS)].contains(&own.to_f64())
                })
            }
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
        if is_bracketed
            && matches!(self.quantity, Some(Quantity::Number(_) | Quantity::Real(_)))
            && !value.numbers().is_empty()
        {
            return self.is_part_of(value, roster);
        }
        let text = value.say(roster).to_lowercase();
        self.texts().any(|own| {
            text.match_indices(&own.to_lowercase()).any(|(at, part)| {
                !text[..at].ends_with(char::is_alphanumeric)
                    && !text[at + part.len()..].starts_with(char::is_alphanumeric)
            })
        })
    }

    fn is_part_of(&self, value: &Phrase, roster: &[Member]) -> bool {
        match value {
            Phrase::Parts(parts) if !value.is_number() => {
                parts.iter().any(|part| self.is_part_of(part, roster))
            }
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
            .or_else(|| Self::parse_real(text))
    }

    /// Parses a number such as `0.0002428` or `1e-9`. Without a decimal point the exponent must be signed, as `3e41` could be a hex digest.
    fn parse_real(text: &str) -> Option<Self> {
        let text = text.replace(['−', '–'], "-").to_lowercase();
        let is_real = !text.ends_with('.') && [".", "e-", "e+"].iter().any(|sign| text.contains(sign));
        let number = text.parse::<f64>().ok().filter(|number| is_real && number.is_finite())?;
        Some(digits::whole_thousandths(number).map_or(Self::Real(number), |whole| Self::Number(whole.into())))
    }

    pub(super) fn is_time(self) -> bool {
        matches!(self, Self::Time(_))
    }

    /// Compares two quantities. A time is compared with a plain number by its value in milliseconds.
    pub(super) fn compare(self, other: Self) -> Ordering {
        match (self, other) {
            (Self::Number(own) | Self::Time(own), Self::Number(other) | Self::Time(other)) => own.cmp(&other),
            _ => self.to_f64().total_cmp(&other.to_f64()),
        }
    }

    fn to_f64(self) -> f64 {
        match self {
            Self::Number(thousandths) | Self::Time(thousandths) => digits::shift(thousandths as f64, -3),
            Self::Real(number) => number,
        }
    }

    /// Returns the quantity that a value is, if it is one and nothing else.
    fn of(value: &Phrase, roster: &[Member]) -> Option<Self> {
        match value {
            Phrase::Value(Value::Number(number)) => Some(Self::Number(i128::from(*number) * 1_000)),
            Phrase::Value(Value::Decimal(number)) => Some(Self::Number((*number).into())),
            Phrase::Value(Value::Time(us)) => Some(Self::Time((*us).into())),
            Phrase::Value(Value::Ballot(round, None)) => Some(Self::Number(i128::from(*round) * 1_000)),
            Phrase::Value(Value::Real(_)) => Self::parse(&value.say(roster)),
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
        _ => one == other || (one.say(roster) == other.say(roster) && reals(one) == reals(other)),
    }
}

/// Returns the exact values of the numbers in `value` that are displayed rounded (see `Phrase::real`).
fn reals(value: &Phrase) -> Vec<f64> {
    match value {
        Phrase::Value(Value::Real(real)) => vec![real.to_f64()],
        Phrase::Parts(parts) => parts.iter().flat_map(reals).collect(),
        _ => vec![],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fractions_are_compared_with_their_significant_digits() {
        assert_eq!(
            [1.0004, -0.000_242_802, 1e-9].map(|own| Phrase::real(own).say(&[])),
            ["1", "−0.0002428", "1e-9"]
        );
        let is = |number, text: &str| Literal::new(text.into()).equals(&Phrase::real(number), &[]);
        assert!(is(1.0004, "1.0004") && is(1e-9, "0.000000001") && is(-1e-9, "−1e-9") && is(0.001, "1e-3"));
        assert!(is(1.0 / 3.0, "0.333") && is(0.000_242_802, "0.0002428"));
        assert!(!is(0.9996, "1") && !is(0.0014, "0.001") && !is(1e-9, "0"));
        assert!(!are_equal(&Phrase::real(1.0004), &Phrase::real(1.0003), &[]));
        let ascending = ["-1e-9", "0", "1e-300", "0.0002428", "0.001", "0.0014", "1e+30"];
        assert!(
            ascending.map(|text| Quantity::parse(text).unwrap()).is_sorted_by(|a, b| a.compare(*b).is_lt())
        );
    }
}
