//! Matches the names of situations, and suggests a named condition for words that are none.

use crate::base::suggest::{did_you_mean, suggestion};
use crate::language::ScriptError;
use crate::language::selector::Cast;
use crate::language::words::{Words, quoted};
use crate::run::vocabulary::SituationSpec;
use crate::view::MarkKind;

/// The most words in the name of a situation.
const NAME_WORDS_MAX: usize = 16;
/// Words that say nothing about which condition is meant.
const FILLERS: [&str; 18] = [
    "is", "are", "has", "have", "of", "in", "to", "at", "by", "for", "its", "it", "that", "with", "and",
    "be", "gets", "s",
];
/// Words count as equal if they share this many first letters: `commits` and `committed`.
const STEM_LENGTH: usize = 4;

/// Returns whether a leaf can end before this word.
pub(super) fn ends_leaf(next: &str) -> bool {
    next.is_empty() || next.eq_ignore_ascii_case("and")
}

/// Returns the words of a name in lower case, without articles and what may surround any name.
fn significant(text: &str) -> Vec<String> {
    let all = text.split(|letter: char| !letter.is_alphanumeric()).map(str::to_lowercase);
    let mut words: Vec<String> =
        all.filter(|word| !["", "a", "an", "the"].contains(&word.as_str())).collect();
    if matches!(&words[..], [there, verb, _, ..] if there == "there" && ["is", "are", "s"].contains(&verb.as_str()))
    {
        words.drain(..2);
    }
    if matches!(&words[..], [_, .., has, happened] if has == "has" && happened == "happened") {
        words.truncate(words.len() - 2);
    } else if matches!(&words[..], [_, .., verb] if verb == "happens" || verb == "occurs") {
        words.pop();
    }
    words
}

/// Consumes the name of one of the situations that `is_usable` accepts, and returns its index.
pub(super) fn take_situation(
    situations: &[SituationSpec],
    words: &mut Words<'_>,
    is_usable: impl Fn(&SituationSpec) -> bool,
) -> Option<usize> {
    words.take_span(NAME_WORDS_MAX, |text, next| {
        let typed = ends_leaf(next).then(|| significant(text)).filter(|_| !text.contains(['(', ')']))?;
        // Most conditions are no name, and differ from each in their first word.
        let may_match = |name: &str| {
            typed.first().is_some_and(|word| name.contains(word.as_str()) || name != name.to_lowercase())
        };
        let is_named = |name: &&str| may_match(name) && significant(name) == typed;
        situations.iter().position(|own| is_usable(own) && own.names.iter().any(is_named))
    })
}

/// Returns the named condition that shares the most words with a text, if that is a fair part of both.
pub(super) fn nearest_condition(cast: &Cast, text: &str) -> Option<String> {
    let stems = |text: &str| -> Vec<String> {
        let words = significant(text).into_iter().filter(|word| !FILLERS.contains(&word.as_str()));
        words.map(|word| word.chars().take(STEM_LENGTH).collect()).collect()
    };
    let typed = stems(text);
    // Dice's coefficient, in percent.
    let score = |name: &str| {
        let own = stems(name);
        200 * own.iter().filter(|stem| typed.contains(stem)).count() / (own.len() + typed.len()).max(1)
    };
    let situations = (cast.vocabulary.situations.iter())
        .map(|own| (own.names.iter().map(|name| score(name)).max().unwrap_or(0), own.names[0].to_owned()));
    let anomalies = cast.anomalies.iter().map(|kind| {
        (super::anomalies::phrases(*kind).map(score).max().unwrap_or(0), kind.condition().to_owned())
    });
    let properties = cast.properties.iter().map(|id| (score(id), format!("{id} has failed")));
    let goals = cast.goals.iter().map(|id| (score(id), (*id).to_owned()));
    // On a tie, the first wins.
    let best =
        situations.chain(anomalies).chain(properties).chain(goals).rev().max_by_key(|(score, _)| *score);
    let (_, condition) = best.filter(|(score, _)| *score >= 50)?;
    let is_negative =
        |text: &str| significant(text).iter().any(|word| ["no", "not", "never"].contains(&word.as_str()));
    Some(if is_negative(text) && !is_negative(&condition) { format!("not ({condition})") } else { condition })
}

/// Returns the error for words that start no known condition.
pub(super) fn no_condition(cast: &Cast, words: &mut Words<'_>) -> ScriptError {
    let text = words.look_ahead(|words| words.take_until(&["and"]));
    let events = MarkKind::ALL.iter().map(|kind| cast.meta.mark_words(*kind)[0]);
    let known = cast.goals.iter().copied().chain(events).chain([
        "committed everywhere",
        "nothing is in flight",
        "anomaly",
    ]);
    let hint = match nearest_condition(cast, &text) {
        Some(condition) => suggestion(&condition),
        None if words.is_at(1, &["", "and"]) => did_you_mean(&text, known),
        None => cast.similar_name(words.peek()),
    };
    let node = cast.members.first().map_or("NODE", |member| &member.name);
    let mut examples = vec![format!("“{node} is crashed”")];
    let number = cast.vocabulary.values.iter().find(|own| own.rows.is_none() && own.forms == "{number}");
    examples.push(
        number.map_or("“LABEL of NODE is VALUE”".into(), |own| format!("“{} is at least 2”", own.label)),
    );
    examples.extend(cast.vocabulary.situations.first().map(|own| format!("“{}”", own.names[0])));
    let found = if text.is_empty() { "the end of the line".into() } else { quoted(&text) };
    words.place().error(format!("wanted a condition such as {}, not {found}{hint}", examples.join(" or ")))
}
