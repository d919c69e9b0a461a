//! Typed values that protocols report for display, so that no consumer has to parse text.

use super::digits;
use super::id::{NodeId, OperationId};
use super::member::Member;
use super::register::Call;
use super::sentence::{Sentence, SentenceBuilder};
use super::time::{LocalTime, Time};
use std::borrow::Cow;
use std::time::Duration;

/// A value in a reason, a fact or a table cell. It takes 16 bytes, because a trace stores many, and is formatted only for
/// display.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Value {
    /// No value, displayed as `none`.
    None,
    /// A number.
    Number(i64),
    /// A number in thousandths: 8.25 is `Decimal(8_250)`.
    Decimal(i64),
    /// A number with more than three decimals. It is displayed rounded, but conditions compare its exact value.
    Real(Real),
    /// A duration in microseconds, which may be negative.
    Time(i64),
    /// A node, displayed as a link with its name.
    Node(NodeId),
    /// A set of nodes among the first 64, in which bit `i` is node `i`. The empty set is displayed as `nobody`.
    Nodes(u64),
    /// A ballot: a round and its owner, displayed as `2.p1`, or as the round alone if it has no owner.
    Ballot(u32, Option<NodeId>),
    /// The first four hexadecimal digits of a digest: `digest 9688`. 0 is the digest of a null request.
    Digest(u16),
    /// A static word. The double reference is a thin pointer, which keeps the enum small.
    Word(&'static &'static str),
    /// A client's command: `x ← 7`.
    Call(Call),
}

/// A float that is compared by its bits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Real(u64);

impl Real {
    /// Returns the number.
    pub const fn to_f64(self) -> f64 {
        f64::from_bits(self.0)
    }
}

impl Value {
    /// Returns the value as a `u64` if it is a non-negative integer.
    pub fn natural(self) -> Option<u64> {
        match self {
            Self::Number(number) => number.try_into().ok(),
            _ => None,
        }
    }
}

impl From<NodeId> for Value {
    fn from(node: NodeId) -> Self {
        Self::Node(node)
    }
}

impl From<&'static &'static str> for Value {
    fn from(word: &'static &'static str) -> Self {
        Self::Word(word)
    }
}

impl From<Call> for Value {
    fn from(call: Call) -> Self {
        Self::Call(call)
    }
}

impl From<Duration> for Value {
    fn from(time: Duration) -> Self {
        Self::Time(i64::try_from(time.as_micros()).unwrap_or(i64::MAX))
    }
}

impl From<OperationId> for Value {
    fn from(operation: OperationId) -> Self {
        operation.0.into()
    }
}

impl From<bool> for Value {
    fn from(is_so: bool) -> Self {
        Self::Word(if is_so { &"yes" } else { &"no" })
    }
}

impl From<LocalTime> for Value {
    fn from(time: LocalTime) -> Self {
        Time(time.0).into()
    }
}

impl From<Time> for Value {
    fn from(time: Time) -> Self {
        Self::Time(i64::try_from(time.0).unwrap_or(i64::MAX))
    }
}

impl<T: Into<Self>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::None, Into::into)
    }
}

/// Implements `From` for integer types, saturating at `i64::MAX`.
macro_rules! impl_from_integers {
    ($($number:ty)*) => {$(
        impl From<$number> for Value {
            fn from(number: $number) -> Self {
                Self::Number(i64::try_from(number).unwrap_or(i64::MAX))
            }
        }
    )*};
}

impl_from_integers!(u8 u16 u32 u64 usize i64);

/// Displayable content made of values and text. Node names are resolved later, by [`Phrase::sentence`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Phrase {
    /// A single value.
    Value(Value),
    /// Literal text.
    Text(Cow<'static, str>),
    /// A concatenation of phrases.
    Parts(Vec<Self>),
}

impl Phrase {
    /// Creates a phrase for `number`: a [`Value::Decimal`] if thousandths hold it, and otherwise a [`Value::Real`].
    pub fn real(number: f64) -> Self {
        Self::Value(
            digits::whole_thousandths(number).map_or(Value::Real(Real(number.to_bits())), Value::Decimal),
        )
    }

    /// Formats the phrase as a sentence, taking node names from `roster`.
    pub fn sentence(&self, roster: &[Member]) -> Sentence {
        SentenceBuilder::default().phrase(roster, self).done()
    }

    /// Returns the phrase's numbers in order. A ballot gives its round and its owner's index: 12 and 2 for `12.n3`. Times are
    /// in microseconds, decimals in thousandths.
    pub fn numbers(&self) -> Vec<i64> {
        match self {
            Self::Value(Value::Number(number) | Value::Decimal(number) | Value::Time(number)) => {
                vec![*number]
            }
            Self::Value(Value::Real(real)) => vec![(real.to_f64() * 1e3).round() as i64],
            Self::Value(Value::Ballot(round, owner)) => {
                [i64::from(*round)].into_iter().chain(owner.map(|owner| owner.0.into())).collect()
            }
            Self::Value(_) | Self::Text(_) => vec![],
            Self::Parts(parts) => parts.iter().flat_map(Self::numbers).collect(),
        }
    }

    /// Returns whether the phrase contains `value`.
    pub fn has(&self, value: impl Into<Value>) -> bool {
        self.has_value(value.into())
    }

    fn has_value(&self, value: Value) -> bool {
        match self {
            Self::Value(own) => *own == value,
            Self::Text(_) => false,
            Self::Parts(parts) => parts.iter().any(|part| part.has_value(value)),
        }
    }

    /// Returns whether the phrase is a single number or time, which can be aligned in a column.
    pub const fn is_number(&self) -> bool {
        matches!(self, Self::Value(Value::Number(_) | Value::Decimal(_) | Value::Real(_) | Value::Time(_)))
    }

    /// Joins `parts` with the separator `between`.
    pub fn joined(parts: impl IntoIterator<Item = Self>, between: &'static str) -> Self {
        let mut all = vec![];
        for part in parts {
            if !all.is_empty() {
                all.push(between.phrase());
            }
            all.push(part);
        }
        if all.len() < 2 { all.pop().unwrap_or_else(|| "".phrase()) } else { Self::Parts(all) }
    }
}

/// Conversion to a [`Phrase`]. Implemented for strings, types that convert into a [`Value`], and tuples and vectors of these.
///
/// ```
/// use playground_core::{id::NodeId, protocol::Member, value::Say};
///
/// let roster = ["n1", "n2"].map(Member::server);
/// assert_eq!((NodeId(1), " has ", 3_u64, " of ", 5_u64).say(&roster), "n2 has 3 of 5");
/// ```
pub trait Say {
    /// Converts `self` to a phrase.
    fn phrase(&self) -> Phrase;

    /// Formats `self` as plain text, taking node names from `roster`.
    fn say(&self, roster: &[Member]) -> String {
        self.phrase().sentence(roster).plain()
    }
}

impl<T: Copy + Into<Value>> Say for T {
    fn phrase(&self) -> Phrase {
        Phrase::Value((*self).into())
    }
}

impl Say for Phrase {
    fn phrase(&self) -> Phrase {
        self.clone()
    }
}

impl Say for &'static str {
    fn phrase(&self) -> Phrase {
        Phrase::Text(Cow::Borrowed(self))
    }
}

impl Say for String {
    fn phrase(&self) -> Phrase {
        Phrase::Text(Cow::Owned(self.clone()))
    }
}

/// Joins the elements with commas.
impl<T: Say> Say for Vec<T> {
    fn phrase(&self) -> Phrase {
        Phrase::joined(self.iter().map(Say::phrase), ", ")
    }
}

/// Implements [`Say`] for tuples, whose elements are concatenated.
macro_rules! impl_say_for_tuples {
    ($($($part:ident)*;)*) => {$(
        #[expect(non_snake_case, reason = "each binding is named after its type parameter")]
        impl<$($part: Say),*> Say for ($($part),*) {
            fn phrase(&self) -> Phrase {
                let ($($part),*) = self;
                Phrase::Parts(vec![$($part.phrase()),*])
            }
        }
    )*};
}

impl_say_for_tuples! {
    A B;
    A B C;
    A B C D;
    A B C D E;
    A B C D E F;
    A B C D E F G;
}

/// Returns the phrase of `value`, or `word` if it is `None`: `or(lease.owner, "nobody")`.
pub fn or(value: Option<impl Say>, word: &'static str) -> Phrase {
    value.map_or_else(|| word.phrase(), |value| value.phrase())
}

/// Returns `values` joined with commas, or `none` if there are none: `listed(waiting, "nobody")`.
pub fn listed(values: Vec<impl Say>, none: &'static str) -> Phrase {
    if values.is_empty() { none.phrase() } else { values.phrase() }
}

/// Returns `template` with each `{name}` replaced by the value of that name.
#[doc(hidden)]
pub fn fill(template: &str, names: &[&str], values: &[String]) -> String {
    let (mut out, mut rest) = (String::new(), template);
    while let Some((before, after)) = rest.split_once('{') {
        out += before;
        let Some((name, after)) = after.split_once('}') else { break };
        out += names.iter().position(|known| *known == name).map_or("", |at| &values[at]);
        rest = after;
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ballot_is_compared_by_its_numbers() {
        let ballot = |round, owner: u16| Value::Ballot(round, Some(NodeId(owner))).phrase();
        let phrase = ("ballot ", ballot(12, 2)).phrase();
        assert_eq!(phrase.numbers(), [12, 2]);
        assert!(phrase.has(Value::Ballot(12, Some(NodeId(2)))) && !phrase.has(12_u64));
        assert!(ballot(9, 0).numbers() < ballot(10, 0).numbers(), "as text it would be more");
        assert!(ballot(10, 0).numbers() < ballot(10, 1).numbers());
        assert_eq!("none".phrase().numbers(), [0; 0]);
    }

    #[test]
    fn tuples_and_lists_format_with_their_separators() {
        let roster = ["n1", "n2", "n3"].map(Member::server);
        let (some, none) = (vec![NodeId(2), NodeId(0)], Vec::<NodeId>::new());
        assert_eq!((2_u8, " wait: ", some.clone()).say(&roster), "2 wait: n3, n1");
        assert_eq!(
            [listed(some, "nobody"), listed(none, "nobody")].map(|phrase| phrase.say(&roster)),
            ["n3, n1", "nobody"]
        );
        assert_eq!(or(None::<NodeId>, "–").say(&roster), "–");
        assert!(vec![7_u64].phrase().is_number() && !vec![7_u64, 8].phrase().is_number());
    }
}
