//! The patterns that compare a node's values: declared labels, table cells, and a program's fields at any depth.

use super::pattern::{Pattern, Slot, slot};
use super::sentences::{NODES_MAX, NUMBERS, TIMES, known_words, node_names};
use crate::base::value::{Phrase, Value};
use crate::language::condition::nested;
use crate::language::resolve::Resolver;
use crate::language::selector::Cast;
use crate::view::Panel;

/// A named value, such as `term`, that at least one node displays at the current step.
struct Shown<'a> {
    label: String,
    /// A sample of the value, taken from the first node that displays it.
    value: &'a Phrase,
    nodes: Vec<&'a str>,
}

/// Returns the completion patterns for conditions on the values of nodes, such as `term of n1 is at least 2`.
pub(super) fn comparisons(cast: &Cast, resolver: &Resolver<'_>) -> Vec<Pattern> {
    let (shown, mut all) = (shown(resolver), vec![]);
    if cast.meta.is_program() {
        for Shown { label, value, nodes } in &shown {
            all.extend(about(cast, &[slot(&[&format!("{label} of")]), owners(nodes)], forms_of(value)));
        }
        return all;
    }
    for spec in cast.vocabulary.values {
        // A node may get the label with a later role, so all nodes whose names have the same first letter are offered.
        let sort = |name: &str| name.chars().next();
        let mut nodes = node_names(cast);
        if let Some(own) = shown.iter().find(|own| own.label == spec.label) {
            nodes.retain(|node| own.nodes.iter().any(|other| sort(other) == sort(node)));
        }
        let mut subject = vec![slot(&[&format!("{} of", spec.label)])];
        subject.extend(spec.rows.into_iter().flat_map(|rows| [examples(cast, rows), slot(&["at"])]));
        subject.push(owners(&nodes));
        all.extend(about(cast, &subject, spec.forms));
    }
    all
}

fn shown<'a>(resolver: &'a Resolver<'_>) -> Vec<Shown<'a>> {
    let mut all: Vec<Shown<'a>> = vec![];
    for node in resolver.nodes().take(NODES_MAX) {
        let (view, name) = (resolver.view(node), resolver.name(node));
        let facts = view.panels.iter().flat_map(|panel| match panel {
            Panel::Facts { facts, .. } => &facts[..],
            _ => &[],
        });
        for fact in facts.chain(&view.headline) {
            let nested = nested::paths(&fact.label, &fact.value, resolver.roster());
            for (label, value) in [(fact.label.to_string(), &fact.value)].into_iter().chain(nested) {
                match all.iter_mut().find(|own| own.label == label) {
                    Some(own) => own.nodes.push(name),
                    None => all.push(Shown { label, value, nodes: vec![name] }),
                }
            }
        }
    }
    all
}

fn owners(nodes: &[&str]) -> Slot {
    slot(&[nodes, &["somebody", "the leader"]].concat())
}

/// Guesses the formats of a program's field, such as `{node}|null`, from one sample `value`. A list or an object gives `{text}`.
fn forms_of(value: &Phrase) -> &'static str {
    match value {
        _ if value.is_number() => "{number}",
        Phrase::Value(Value::Node(_)) => "{node}|null",
        Phrase::Parts(_) => "{text}",
        _ => "{word}|{node}|{number}|true|false|null",
    }
}

/// Returns the completion patterns that test the value named by `subject`, whose formats are `forms`.
/// Ordering comparisons are always included; the parser later rejects them if the value is unordered.
fn about(cast: &Cast, subject: &[Slot], forms: &str) -> Vec<Pattern> {
    let sizes = if forms.contains("{time}") { slot(&TIMES) } else { slot(&NUMBERS) };
    let members = examples(cast, if forms.contains("{text}") { "{node}|{number}|{word}" } else { "" });
    let predicates = [
        vec![slot(&["changes", "increases", "decreases"])],
        vec![slot(&["is", "is not"]), examples(cast, forms)],
        vec![slot(&["is at least", "is at most"]), sizes],
        vec![slot(&["contains"]), members],
    ];
    let patterns = predicates.iter().map(|predicate| Pattern([subject, predicate].concat()));
    patterns.filter(|pattern| pattern.0.iter().all(|own| !own.is_empty())).collect()
}

/// Returns example values for the `|`-separated formats in `forms`, skipping any that mixes placeholders and text.
/// `{word}` gives the named arguments of operations and a program's one-word strings.
fn examples(cast: &Cast, forms: &str) -> Slot {
    let of = |form| match form {
        "{number}" => NUMBERS.to_vec(),
        "{time}" => TIMES.to_vec(),
        "{node}" => node_names(cast),
        "{word}" => known_words(cast, cast.vocabulary.program.words),
        _ if form.contains('{') => vec![],
        _ => vec![form],
    };
    slot(&forms.split_terminator('|').flat_map(of).collect::<Vec<_>>())
}
