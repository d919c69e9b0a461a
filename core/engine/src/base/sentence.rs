//! Sentences in which nodes and messages can be rendered as links.

use super::digits;
use super::id::{MessageId, NodeId};
use super::member::Member;
use super::time::{Decimal, Time};
use super::value::{Phrase, Value};

/// A piece of a sentence: plain text, or a reference that can be rendered as a link.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Span {
    /// Plain text.
    Text(String),
    /// A node and its display name.
    Node(NodeId, String),
    /// A message, displayed as its id.
    Message(MessageId),
}

/// A sentence to display.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Sentence(pub Vec<Span>);

impl Sentence {
    /// Returns the sentence as plain text.
    pub fn plain(&self) -> String {
        self.0
            .iter()
            .map(|span| match span {
                Span::Text(text) | Span::Node(_, text) => text.clone(),
                Span::Message(id) => id.to_string(),
            })
            .collect()
    }
}

/// Builds a sentence piece by piece.
#[derive(Default)]
pub(crate) struct SentenceBuilder(Vec<Span>);

impl SentenceBuilder {
    pub(crate) fn text(mut self, text: impl AsRef<str>) -> Self {
        match self.0.last_mut() {
            Some(Span::Text(last)) => last.push_str(text.as_ref()),
            _ => self.0.push(Span::Text(text.as_ref().into())),
        }
        self
    }

    pub(crate) fn node(mut self, roster: &[Member], node: NodeId) -> Self {
        self.0.push(Span::Node(node, name(roster, node)));
        self
    }

    pub(crate) fn done(self) -> Sentence {
        Sentence(self.0)
    }

    /// Finishes the sentence, capitalising its first letter unless it begins with a node or a message.
    pub(crate) fn capital(mut self) -> Sentence {
        if let Some(Span::Text(first)) = self.0.first_mut()
            && let Some(letter) = first.get_mut(..1)
        {
            letter.make_ascii_uppercase();
        }
        self.done()
    }

    pub(crate) fn phrase(self, roster: &[Member], phrase: &Phrase) -> Self {
        match phrase {
            Phrase::Value(value) => self.value(roster, *value),
            Phrase::Text(text) => self.text(text),
            Phrase::Parts(parts) => parts.iter().fold(self, |words, part| words.phrase(roster, part)),
        }
    }

    /// Appends `value`, formatted according to its type.
    pub(crate) fn value(self, roster: &[Member], value: Value) -> Self {
        let sign = |number: i64| if number < 0 { "−" } else { "" };
        match value {
            Value::None => self.text("none"),
            Value::Number(number) => self.text(sign(number)).text(number.unsigned_abs().to_string()),
            Value::Decimal(number) => {
                self.text(sign(number)).text(Decimal(number.unsigned_abs(), 1_000).to_string())
            }
            Value::Real(real) => {
                let size = digits::round(real.to_f64().abs(), digits::DECIMALS);
                self.text(if real.to_f64() < 0.0 { "−" } else { "" }).text(digits::text(size))
            }
            Value::Time(us) => self.text(sign(us)).text(Time(us.unsigned_abs()).to_string()),
            Value::Node(node) => self.node(roster, node),
            Value::Nodes(0) => self.text("nobody"),
            Value::Nodes(set) => {
                let nodes = (0..64).filter(|bit| set >> bit & 1 == 1).map(NodeId);
                nodes.enumerate().fold(self, |words, (at, node)| {
                    words.text(if at > 0 { ", " } else { "" }).node(roster, node)
                })
            }
            Value::Ballot(round, None) => self.text(round.to_string()),
            Value::Ballot(round, Some(owner)) => self.text(format!("{round}.")).node(roster, owner),
            Value::Digest(0) => self.text("the null request"),
            Value::Digest(digits) => self.text(format!("digest {digits:04x}")),
            Value::Word(word) => self.text(word),
            Value::Call(call) => self.text(call.to_string()),
        }
    }
}

/// Returns a node's name, or its formatted id if it is not in the roster.
pub(crate) fn name(roster: &[Member], node: NodeId) -> String {
    roster.get(node.index()).map_or_else(|| node.to_string(), |member| member.name.clone())
}
