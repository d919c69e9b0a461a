//! Compares a labelled value with a literal, or with another node's value.
//!
//! Numbers, times, nodes and words are compared by their types. Only a value that is made of several parts is formatted.

use super::grammar::{Grammar, Parsed, is_over};
use super::subject::Subject;
use super::value::{Label, ValueOf};
use crate::base::duration::{decimal, duration_us};
use crate::base::member::Member;
use crate::base::suggest::{nearest, suggestion};
use crate::base::value::{Phrase, Say, Value};
use crate::language::resolve::Resolver;
use crate::language::words::{Words, quoted};
use crate::spec::value::{Fit, fit, signed};
use std::cmp::Ordering;

/// The words with which a relation can begin.
pub(super) const RELATION_WORDS: [&str; 16] = [
    "is", "are", "=", "==", "!=", ">=", "<=", ">", "<", "equals", "becomes", "reaches", "exceeds", "differs",
    "contains", "includes",
];
/// The words for each relation, after “is” or in its place.
const RELATIONS: [(&[&str], Relation); 7] = [
    (&["at least", "greater than or equal to", ">=", "≥", "reaches"], Relation::AtLeast),
    (&["at most", "less than or equal to", "<=", "≤"], Relation::AtMost),
    (
        &["more than", "greater than", "higher than", "larger than", "above", ">", "exceeds"],
        Relation::Greater,
    ),
    (&["less than", "lower than", "smaller than", "below", "<"], Relation::Less),
    (&["not equal to", "not", "different from", "differs from", "!=", "≠"], Relation::NotEqual),
    (&["equal to", "the same as", "equals", "becomes", "==", "="], Relation::Equal),
    (&["contains", "includes"], Relation::Contains),
];
const QUOTES: [char; 2] = ['“', '”'];

#[derive(Debug, Clone)]
pub(super) struct Comparison {
    pub(super) value: ValueOf,
    pub(super) relation: Relation,
    pub(super) operand: Operand,
    /// Whether every literal is a value that the protocol declares, rather than free text.
    is_declared: bool,
    /// Whether a node without the value differs from every literal, as it does in `LABEL of NODE is not …`.
    pub(super) counts_missing: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Relation {
    Equal,
    NotEqual,
    Less,
    AtMost,
    AtLeast,
    Greater,
    /// The literal is among the words of the value.
    Contains,
}

#[derive(Debug, Clone)]
pub(super) enum Operand {
    /// Alternatives: `committed or aborted`.
    Literals(Vec<Literal>),
    Value(ValueOf),
}

/// A value as it is written in a condition.
#[derive(Debug, Clone)]
pub(super) struct Literal {
    pub(super) text: String,
    quantity: Option<Quantity>,
}

/// A number in thousandths, or a time in microseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Quantity {
    Number(i128),
    Time(i128),
}

impl Comparison {
    /// Creates a comparison whose operand needs no check against the declarations.
    const fn new(value: ValueOf, relation: Relation, operand: Operand) -> Self {
        Self { value, relation, operand, is_declared: true, counts_missing: false }
    }

    /// Parses a relation and an operand. Without `needs_verb`, an operand alone means equality.
    pub(super) fn read(
        grammar: Grammar<'_>,
        value: ValueOf,
        words: &mut Words<'_>,
        needs_verb: bool,
    ) -> Parsed<Self> {
        let has_verb = words.takes_any(&["is", "are"]);
        if has_verb && super::atom::takes_whole(words, &["negative"]) {
            let operand = Operand::Literals(vec![Literal::new("0".into())]);
            return Ok(Self::new(value, Relation::Less, operand));
        }
        // A value may begin like a relation, as `not known to be committed` does.
        let rest = |words: &mut Words<'_>| words.look_ahead(|words| words.take_until(&["and"]));
        let is_literal = has_verb && fit_of(grammar, &value.label, &rest(words)) == Fit::Exactly;
        let relation = RELATIONS.iter().find(|(phrases, _)| !is_literal && words.takes_any(phrases));
        let relation = match relation {
            Some((_, relation)) => *relation,
            None if has_verb => Relation::Equal,
            // `a1 has accepted apple`, where the value is `apple in 1.p1`.
            None if !needs_verb && is_part_of(grammar, &value.label, &rest(words)) => Relation::Contains,
            None if !needs_verb => Relation::Equal,
            None => return Err(words.wanted("“is” and a value, a comparison, or “decreases”")),
        };
        let place = words.place();
        if relation.is_order() {
            value.label.require_number(place)?;
        }
        // What follows `and` is the next condition, not a further node.
        let length = words.look_ahead(|words| {
            let before = words.remaining();
            words.take_until(&["and"]);
            before - words.remaining()
        });
        words.within(length, |words| {
            let is_other = |words: &mut Words<'_>| {
                ValueOf::read_other(grammar, &value.label, words)
                    .filter(|other| other.is_err() || is_over(words))
            };
            match words.attempt(is_other).filter(|_| relation != Relation::Contains) {
                Some(other) => Ok(Self::new(value, relation, Operand::Value(other?))),
                None => Self::read_literals(grammar, value, relation, words),
            }
        })
    }

    /// Parses the comparative in `has a higher term than`.
    pub(super) fn read_comparative(words: &mut Words<'_>) -> Option<Relation> {
        match () {
            () if words.takes_any(&["higher", "greater", "larger", "later", "newer"]) => {
                Some(Relation::Greater)
            }
            () if words.takes_any(&["lower", "smaller", "earlier", "older"]) => Some(Relation::Less),
            () if words.takes("same") => Some(Relation::Equal),
            () if words.takes("different") => Some(Relation::NotEqual),
            () => None,
        }
    }

    /// Parses `than the leader`, after a comparative and a label.
    pub(super) fn read_than(
        grammar: Grammar<'_>,
        value: ValueOf,
        relation: Relation,
        words: &mut Words<'_>,
    ) -> Parsed<Self> {
        if !words.takes_any(&["than", "as", "from"]) {
            return Err(words.wanted("“than” or “as”, and a node"));
        }
        let other = ValueOf { label: value.label.clone(), subject: Subject::read(grammar.cast, words)? };
        Ok(Self::new(value, relation, Operand::Value(other)))
    }

    fn read_literals(
        grammar: Grammar<'_>,
        value: ValueOf,
        relation: Relation,
        words: &mut Words<'_>,
    ) -> Parsed<Self> {
        let (place, label) = (words.place(), &value.label);
        let whole = words.look_ahead(|words| words.take_until(&[]));
        let is_exact = |text: &str| fit_of(grammar, label, text) == Fit::Exactly;
        let is_time = |text: &str| matches!(Quantity::parse(text), Some(Quantity::Time(_)));
        let alternatives: Vec<&str> = whole.split(" or ").collect();
        let texts = match relation {
            _ if whole.is_empty() => return Err(words.wanted("a value")),
            _ if relation.is_order() && Literal::new(whole.clone()).quantity.is_none() => {
                return Err(words.wanted(&format!("a number, a time or “{} of NODE”", label.text)));
            }
            _ if relation.is_order() && is_time(&whole) && !label.can_be_time() => {
                return Err(place.error(format!("“{}” is no time: it is {}", label.text, label.forms())));
            }
            _ if relation.is_order() || is_exact(&whole) => vec![whole.as_str()],
            _ if !grammar.has_only_and() && alternatives.iter().all(|text| is_exact(text)) => alternatives,
            _ => {
                words.look_ahead(|words| grammar.free_text(words, &[]))?;
                if relation != Relation::Contains && fit_of(grammar, label, &whole) == Fit::No {
                    return Err(place.error(never(grammar, label, relation, &whole)));
                }
                vec![whole.as_str()]
            }
        };
        words.take_until(&[]);
        let is_declared = relation.is_order() || texts.iter().all(|text| is_exact(text));
        let operand = Operand::Literals(texts.into_iter().map(|text| Literal::new(text.into())).collect());
        Ok(Self { is_declared, ..Self::new(value, relation, operand) })
    }

    /// Returns the labels that are compared.
    pub(super) fn labels(&self) -> impl Iterator<Item = &ValueOf> {
        let other = if let Operand::Value(other) = &self.operand { Some(other) } else { None };
        std::iter::once(&self.value).chain(other)
    }

    /// Returns whether the comparison names only what the protocol declares, so that it has no typing error.
    pub(super) fn is_declared(&self) -> bool {
        self.is_declared && self.labels().all(|own| own.label.is_known)
    }

    pub(super) fn holds(&self, resolver: &Resolver<'_>) -> bool {
        let (ValueOf { label, subject }, roster) = (&self.value, resolver.roster());
        subject.holds(resolver, &|node| match (label.at(resolver, node), &self.operand) {
            (None, _) => self.counts_missing,
            (Some(value), Operand::Literals(literals)) => match self.relation {
                Relation::Equal => literals.iter().any(|literal| literal.equals(value, roster)),
                Relation::NotEqual => !literals.iter().any(|literal| literal.equals(value, roster)),
                Relation::Contains => literals.iter().any(|literal| literal.is_in(value, roster)),
                order => literals.iter().any(|literal| order.accepts(literal.order_of(value, roster))),
            },
            (Some(value), Operand::Value(other)) => other.subject.holds(resolver, &|node| {
                other.label.at(resolver, node).is_some_and(|other| match self.relation {
                    Relation::Equal | Relation::Contains => are_equal(value, other, roster),
                    Relation::NotEqual => !are_equal(value, other, roster),
                    order => order.accepts(compare(value, other, roster)),
                })
            }),
        })
    }
}

impl Relation {
    const fn is_order(self) -> bool {
        matches!(self, Self::Less | Self::AtMost | Self::AtLeast | Self::Greater)
    }

    fn accepts(self, order: Option<Ordering>) -> bool {
        order.is_some_and(|order| match self {
            Self::Less => order.is_lt(),
            Self::AtMost => order.is_le(),
            Self::AtLeast => order.is_ge(),
            Self::Greater => order.is_gt(),
            Self::Equal | Self::Contains => order.is_eq(),
            Self::NotEqual => order.is_ne(),
        })
    }
}

/// Matches a literal against the forms of a value. Any text fits a value that is not declared.
fn fit_of(grammar: Grammar<'_>, label: &Label, text: &str) -> Fit {
    let fits = |forms: &str| {
        let unquoted = forms.replace(QUOTES, "");
        fit(forms, text, &grammar.cast.members).max(fit(
            &unquoted,
            text.trim_matches(QUOTES),
            &grammar.cast.members,
        ))
    };
    label.specs.iter().map(|spec| fits(spec.forms)).max().unwrap_or(Fit::AsText)
}

/// Returns whether a text is no whole value, but can be a part of one, as `apple` is of `apple in 1.p1`.
fn is_part_of(grammar: Grammar<'_>, label: &Label, text: &str) -> bool {
    let mut forms = label.specs.iter().flat_map(|spec| spec.forms.split('|'));
    let mut args = grammar.cast.meta.operations.iter().flat_map(|spec| spec.args);
    let is_value = grammar.cast.node(text).is_some()
        || Quantity::parse(text).is_some()
        || args.any(|arg| arg.read(text).is_some());
    is_value
        && fit_of(grammar, label, text) == Fit::No
        && forms.any(|form| form.contains(' ') && form.contains('{'))
}

/// Says that a label never has a value, and what it can be.
fn never(grammar: Grammar<'_>, label: &Label, relation: Relation, text: &str) -> String {
    let forms = || label.specs.iter().flat_map(|spec| spec.forms.split('|'));
    let is_part = relation == Relation::Equal && is_part_of(grammar, label, text);
    let hint = match nearest(text, forms().filter(|form| !form.contains('{'))) {
        Some(word) => suggestion(word),
        None if is_part => suggestion(&format!("contains {text}")),
        None => String::new(),
    };
    format!("“{}” is never {}: it is {}{hint}", label.text, quoted(text), label.forms())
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
    fn is_in(&self, value: &Phrase, roster: &[Member]) -> bool {
        let (text, part) = (value.say(roster).to_lowercase(), self.text.to_lowercase());
        text.match_indices(&part).any(|(at, _)| {
            !text[..at].ends_with(char::is_alphanumeric)
                && !text[at + part.len()..].starts_with(char::is_alphanumeric)
        })
    }

    /// Compares a value with this literal. A number without a unit is compared with the first whole number that a time or a
    /// longer value displays.
    fn order_of(&self, value: &Phrase, roster: &[Member]) -> Option<Ordering> {
        match (Quantity::of(value, roster), self.quantity?) {
            (Some(Quantity::Number(own)), Quantity::Number(bound))
            | (Some(Quantity::Time(own)), Quantity::Time(bound)) => Some(own.cmp(&bound)),
            (_, Quantity::Number(bound)) => Some((first_number(&value.say(roster))? * 1_000).cmp(&bound)),
            (_, Quantity::Time(_)) => None,
        }
    }
}

impl Quantity {
    fn parse(text: &str) -> Option<Self> {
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

/// Orders two values: as quantities, or else by the numbers in them, as ballots are.
pub(super) fn compare(one: &Phrase, other: &Phrase, roster: &[Member]) -> Option<Ordering> {
    match (Quantity::of(one, roster), Quantity::of(other, roster)) {
        (Some(Quantity::Number(one)), Some(Quantity::Number(other)))
        | (Some(Quantity::Time(one)), Some(Quantity::Time(other))) => Some(one.cmp(&other)),
        (Some(_), Some(_)) => None,
        _ => {
            let (one, other) = (one.numbers(), other.numbers());
            (!one.is_empty() && !other.is_empty()).then(|| one.cmp(&other))
        }
    }
}

/// Returns the first whole number in a text, with its sign: −40 for `−40 ms`.
fn first_number(text: &str) -> Option<i128> {
    let (before, rest) = text.split_at(text.find(|letter: char| letter.is_ascii_digit())?);
    let number = i128::from(rest.split(|letter: char| !letter.is_ascii_digit()).next()?.parse::<u64>().ok()?);
    Some(if before == "-" || before.ends_with('−') { -number } else { number })
}
