//! Reasons in words, made only when somebody reads them.

use super::sentence::Words;
use crate::id::NodeId;
use crate::protocol::Member;
use crate::rule::{Guard, Wording};
use crate::time::{Decimal, Time};
use crate::trace::Why;
use crate::value::{Phrase, Value};
use crate::view::{GuardView, Sentence, WhyView};

/// A reason in words.
pub(super) fn why_view(why: &Why, me: NodeId, roster: &[Member]) -> WhyView {
    let Wording { id, weight, thought, says, guards, section, .. } = why.rule;
    let fill = |template| fill(template, why, me, roster);
    let guard_view = |(bit, guard): (usize, &Guard)| {
        let holds = why.holds & (1 << bit) != 0;
        GuardView { text: fill(if holds { guard.holds } else { guard.fails }).plain(), holds }
    };
    WhyView {
        rule: id,
        weight: *weight,
        thought: fill(thought),
        sentence: fill(says),
        guards: guards.iter().enumerate().map(guard_view).collect(),
        section,
        is_main: false,
    }
}

/// A phrase with the names of nodes.
pub(crate) fn phrase_told(phrase: &Phrase, roster: &[Member]) -> Sentence {
    Words::default().phrase(roster, phrase).done()
}

/// Fills a sentence of a rule with a reason's values. See [`Wording`] for the forms.
fn fill(template: &str, why: &Why, me: NodeId, roster: &[Member]) -> Sentence {
    let mut words = Words::default();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        words = words.text(before);
        let Some((hole, after)) = after.split_once('}') else { break };
        let (name, noun) = hole.split_once(':').unwrap_or((hole, ""));
        // A rule does not compile if it names a value that it has not.
        let value = why.rule.values.iter().position(|known| *known == name).map(|at| why.values[at]);
        let value = value.unwrap_or(Value::Node(me));
        words = words.value(roster, value);
        if !noun.is_empty() {
            words = words.text(" ").text(counted(noun, value));
        }
        rest = after;
    }
    words.text(rest).done()
}

/// The word for what is counted: of `vote` the plural is `votes`, of `reply|replies` what stands behind.
fn counted(noun: &str, count: Value) -> String {
    match noun.split_once('|') {
        Some((one, _)) if count == Value::Number(1) => one.into(),
        Some((_, many)) => many.into(),
        None if count == Value::Number(1) => noun.into(),
        None => format!("{noun}s"),
    }
}

impl Words {
    fn phrase(self, roster: &[Member], phrase: &Phrase) -> Self {
        match phrase {
            Phrase::Value(value) => self.value(roster, *value),
            Phrase::Text(text) => self.text(text),
            Phrase::Parts(parts) => parts.iter().fold(self, |words, part| words.phrase(roster, part)),
        }
    }

    /// A value as its kind is said.
    fn value(self, roster: &[Member], value: Value) -> Self {
        let sign = |number: i64| if number < 0 { "−" } else { "" };
        match value {
            Value::None => self.text("none"),
            Value::Number(number) => self.text(sign(number)).text(number.unsigned_abs().to_string()),
            Value::Decimal(number) => {
                self.text(sign(number)).text(Decimal(number.unsigned_abs(), 1_000).to_string())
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules;
    use crate::view::Span;

    rules! { list RULES;
        TOLD = "told", Ordinary, (value: Value, count: u64),
            "{me} hears {value}",
            "{me} hears {value} from {count:server}, and {count:reply agrees|replies agree}",
            [], "none";
    }

    #[test]
    fn a_value_is_said_as_its_kind() {
        let roster: Vec<_> = ["n1", "n2", "n3"].map(Member::server).into();
        let said = |value: Value| why_view(&Why::new(&TOLD, [], (value, 2)), NodeId(0), &roster).thought;
        for (value, expected) in [
            (Value::None, "n1 hears none"),
            (Value::Number(-3), "n1 hears −3"),
            (Value::Decimal(8_250), "n1 hears 8.25"),
            (Value::Time(-12_500), "n1 hears −12.5 ms"),
            (Value::Node(NodeId(1)), "n1 hears n2"),
            (Value::Nodes(0b101), "n1 hears n1, n3"),
            (Value::Nodes(0), "n1 hears nobody"),
            (Value::Ballot(2, Some(NodeId(1))), "n1 hears 2.n2"),
            (Value::Ballot(2, None), "n1 hears 2"),
            (Value::Digest(0x0af3), "n1 hears digest 0af3"),
            (Value::Digest(0), "n1 hears the null request"),
            (Value::Word(&"cat"), "n1 hears cat"),
        ] {
            assert_eq!(said(value).plain(), expected);
        }
        let links = said(Value::Nodes(0b110)).0.into_iter().filter(|span| matches!(span, Span::Node(..)));
        assert_eq!(links.count(), 3, "every name is a link");
        assert_eq!(RULES[0].values, ["value", "count"]);
    }

    #[test]
    fn one_is_not_told_as_many() {
        for (count, expected) in [
            (0, "0 servers, and 0 replies agree"),
            (1, "1 server, and 1 reply agrees"),
            (2, "2 servers, and 2 replies agree"),
        ] {
            let said = why_view(&Why::new(&TOLD, [], (Value::None, count)), NodeId(0), &[]).sentence.plain();
            assert!(said.ends_with(expected), "{said}");
        }
    }
}
