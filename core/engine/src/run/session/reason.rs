//! Formats the reasons of a step, on demand.

use crate::base::id::NodeId;
use crate::base::member::Member;
use crate::base::sentence::{Sentence, SentenceBuilder};
use crate::base::value::Value;
use crate::kernel::trace::Why;
use crate::spec::rule::{Guard, Wording};
use crate::view::{GuardView, WhyView};

/// Formats a reason: the rule's summary, sentence and guards.
pub(super) fn why_view(why: &Why, me: NodeId, roster: &[Member]) -> WhyView {
    let Wording { id, weight, summary, text, guards, section, .. } = why.rule;
    let fill = |template| fill(template, why, me, roster);
    let guard_view = |(bit, guard): (usize, &Guard)| {
        let holds = why.holds & (1 << bit) != 0;
        GuardView { text: fill(if holds { guard.holds } else { guard.fails }).plain(), holds }
    };
    WhyView {
        rule: id,
        weight: *weight,
        summary: fill(summary),
        sentence: fill(text),
        guards: guards.iter().enumerate().map(guard_view).collect(),
        section: (*section).into(),
        is_main: false,
    }
}

/// Fills a rule's template with a reason's values. See [`Wording`] for the placeholders.
fn fill(template: &str, why: &Why, me: NodeId, roster: &[Member]) -> Sentence {
    let mut words = SentenceBuilder::default();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        words = words.text(before);
        let Some((hole, after)) = after.split_once('}') else { break };
        let (name, noun) = hole.split_once(':').unwrap_or((hole, ""));
        // A rule that names an undeclared value does not compile, so the only other name is `me`.
        let value = why.rule.values.iter().position(|known| *known == name).map(|at| why.values[at]);
        let value = value.unwrap_or(Value::Node(me));
        words = match (value, noun) {
            (Value::Call(call), "verb") => words.text(call.verb_phrase()),
            (_, "") => words.value(roster, value),
            _ => words.value(roster, value).text(" ").text(counted(noun, value)),
        };
        rest = after;
    }
    words.text(rest).done()
}

/// Returns the singular or plural for `count`. The plural of `vote` is `votes`; `reply|replies` gives both forms.
fn counted(noun: &str, count: Value) -> String {
    match noun.split_once('|') {
        Some((one, _)) if count == Value::Number(1) => one.into(),
        Some((_, many)) => many.into(),
        None if count == Value::Number(1) => noun.into(),
        None => format!("{noun}s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::sentence::Span;
    use crate::rules;

    rules! { list RULES;
        HEARS = "hears", Ordinary, (value: Value, count: u64),
            "{me} hears {value}",
            "{me} hears {value} from {count:server}, and {count:reply agrees|replies agree}",
            [], "none";
    }

    #[test]
    fn a_value_is_formatted_by_its_kind() {
        let roster: Vec<_> = ["n1", "n2", "n3"].map(Member::server).into();
        let formatted =
            |value: Value| why_view(&Why::new(&HEARS, [], (value, 2)), NodeId(0), &roster).summary;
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
            assert_eq!(formatted(value).plain(), expected);
        }
        let links =
            formatted(Value::Nodes(0b110)).0.into_iter().filter(|span| matches!(span, Span::Node(..)));
        assert_eq!(links.count(), 3, "every name is a link");
        assert_eq!(RULES[0].values, ["value", "count"]);
    }

    #[test]
    fn a_count_of_one_is_singular() {
        for (count, expected) in [
            (0, "0 servers, and 0 replies agree"),
            (1, "1 server, and 1 reply agrees"),
            (2, "2 servers, and 2 replies agree"),
        ] {
            let formatted =
                why_view(&Why::new(&HEARS, [], (Value::None, count)), NodeId(0), &[]).sentence.plain();
            assert!(formatted.ends_with(expected), "{formatted}");
        }
    }
}
