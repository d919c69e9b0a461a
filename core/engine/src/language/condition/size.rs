//! Comparisons by size. Only typed numbers, times and ballots have a size: lists, names and text do not, whatever digits they display.

use super::ConditionErrorKind;
use super::grammar::Parsed;
use super::literal::{Literal, Quantity};
use super::value::Label;
use crate::base::value::{Phrase, Say, Value};
use crate::language::ParseError;
use crate::language::resolve::Resolver;
use crate::language::words::{Place, quoted};
use std::cmp::Ordering;

#[derive(Debug, Clone, Copy)]
struct Size {
    quantity: Quantity,
    /// The secondary sort key: a ballot's node id, or a hybrid timestamp's logical counter.
    tie_break: Option<i64>,
}

impl Size {
    fn of_value(value: Value) -> Option<Self> {
        let whole = |number: i64| Quantity::Number(i128::from(number) * 1_000);
        let (quantity, tie_break) = match value {
            Value::Number(number) => (whole(number), None),
            Value::Decimal(thousandths) => (Quantity::Number(thousandths.into()), None),
            Value::Real(real) => (Quantity::Real(real.to_f64()), None),
            Value::Time(us) => (Quantity::Time(us.into()), Some(0)),
            Value::Ballot(round, owner) => (whole(round.into()), owner.map(|owner| owner.0.into())),
            _ => return None,
        };
        Some(Self { quantity, tie_break })
    }

    /// Returns the sort key of the number, time or ballot at the start of `phrase`: 3 for `3 of 5`. Returns `None` for a list.
    fn leading(phrase: &Phrase) -> Option<Self> {
        let parts = if let Phrase::Parts(parts) = phrase { &parts[..] } else { std::slice::from_ref(phrase) };
        match parts {
            [Phrase::Text(sign), Phrase::Value(Value::Time(us))] => {
                Self::of_value(Value::Time(if sign == "−" { -us } else { *us }))
            }
            [Phrase::Value(Value::Time(us)), _, Phrase::Value(Value::Number(counter))] => {
                Some(Self { quantity: Quantity::Time((*us).into()), tie_break: Some(*counter) })
            }
            // The separators of a list.
            [_, Phrase::Text(between), ..] if between == ", " || between == " and " => None,
            [Phrase::Value(value), ..] => Self::of_value(*value),
            _ => None,
        }
    }

    /// Returns the sort key of the first number, time or ballot anywhere in `phrase`: the ballot `2.p1` in `apple in 2.p1`.
    fn first(phrase: &Phrase) -> Option<Self> {
        if let Phrase::Parts(parts) = phrase
            && !phrase.is_number()
        {
            parts.iter().find_map(Self::first)
        } else {
            Self::leading(phrase)
        }
    }
}

/// Which strings, besides `null`, are taken to mean “no number yet” in a program's field.
#[derive(Clone, Copy)]
pub(super) enum Placeholders {
    /// Texts without a letter or a digit, such as `?` and the empty text.
    Signs,
    /// Texts without a digit, such as `none`.
    Words,
}

impl Placeholders {
    fn include(self, value: &Phrase) -> bool {
        let text: &str = match value {
            Phrase::Text(text) => text,
            Phrase::Value(Value::Word(word)) => word,
            _ => return false,
        };
        match self {
            Self::Signs => text == "null" || !text.contains(char::is_alphanumeric),
            Self::Words => !text.contains(|letter: char| letter.is_ascii_digit()),
        }
    }
}

impl Label {
    /// Compares `value`, which belongs to this label, with `other_value`, which belongs to `other`.
    /// Returns `None` if either is unordered, or if only one is a time.
    pub(super) fn compare(&self, value: &Phrase, other: &Self, other_value: &Phrase) -> Option<Ordering> {
        let (one, other) = (self.size(value)?, other.size(other_value)?);
        let tie_break =
            one.tie_break.zip(other.tie_break).map_or(Ordering::Equal, |(own, others)| own.cmp(&others));
        (one.quantity.is_time() == other.quantity.is_time())
            .then(|| one.quantity.compare(other.quantity).then(tie_break))
    }

    /// Compares `value` with the literal `bound`, if they are comparable. If `value` is a time, a `bound` without a unit is in milliseconds.
    pub(super) fn compare_with_bound(&self, value: &Phrase, bound: &Literal) -> Option<Ordering> {
        let (own, bound) = (self.size(value)?.quantity, bound.quantity?);
        (own.is_time() || !bound.is_time()).then(|| own.compare(bound))
    }

    /// Returns an error if the value's declaration does not allow ordering comparisons such as `is at least`.
    pub(super) fn require_order(&self, place: Place) -> Parsed<()> {
        if self.specs.is_empty() || self.is_ordered() || self.is_time() || self.can_begin_with("{number}") {
            return Ok(());
        }
        Err(self.no_order(place, &self.forms()))
    }

    /// Checks that this value can be ordered against `other`: `other` must be ordered, and both or neither must be times.
    pub(super) fn require_order_with(&self, other: &Self, place: Place) -> Parsed<()> {
        other.require_order(place)?;
        if self.is_time() == other.is_time() {
            return Ok(());
        }
        let text =
            format!("only one of “{}” and “{}” is a time, so neither is larger", self.text, other.text);
        Err(place.error(text).of_kind(ConditionErrorKind::NoOrder))
    }

    /// Checks an untyped value, such as a program's field, for ordering comparisons: fails if no node currently holds a number, time or
    /// ballot in it. Values that match `placeholders` are ignored, because they may become numbers later.
    pub(super) fn require_order_now(
        &self,
        resolver: &Resolver<'_>,
        placeholders: Option<Placeholders>,
        place: Place,
    ) -> Parsed<()> {
        if !self.specs.iter().any(|spec| spec.forms.split('|').any(|form| form == "{text}")) {
            return Ok(());
        }
        let values = || resolver.nodes().filter_map(|node| self.at(resolver, node));
        match values().find(|value| !placeholders.is_some_and(|own| own.include(value))) {
            Some(example) if values().all(|value| self.size(value).is_none()) => {
                Err(self
                    .no_order(place, &format!("a value such as {}", quoted(&example.say(resolver.roster())))))
            }
            _ => Ok(()),
        }
    }

    /// Returns whether the value is declared as a time.
    pub(super) fn is_time(&self) -> bool {
        self.can_begin_with("{time}")
    }

    fn is_ordered(&self) -> bool {
        self.specs.iter().any(|spec| spec.is_ordered)
    }

    fn can_begin_with(&self, placeholder: &str) -> bool {
        self.specs.iter().flat_map(|spec| spec.forms.split('|')).any(|form| form.starts_with(placeholder))
    }

    fn size(&self, value: &Phrase) -> Option<Size> {
        if self.is_ordered() { Size::first(value) } else { Size::leading(value) }
    }

    fn no_order(&self, place: Place, what: &str) -> ParseError {
        let text = format!(
            "“{}” is not a number, so it cannot be larger or smaller: it is {what}. Ask with “is”, “contains” or “changes”",
            self.text
        );
        place.error(text).of_kind(ConditionErrorKind::NoOrder)
    }
}
