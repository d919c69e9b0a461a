//! Reads an operation of the protocol and its arguments: `puts x 3 via n2`.

use super::ParseError;
use super::parse::NODE_EVENTS;
use super::selector::Cast;
use super::statement::Arg;
use super::words::{Words, is_among};
use crate::base::suggest::did_you_mean;
use crate::base::time::S;
use crate::spec::operation::{AT, ArgSpec, OperationSpec, PRESUMED_LEADER};
use crate::spec::verb::third_person;
use crate::stored::renamed_labels::earlier_names;

/// Synonyms for operations, each with the operation's id without a final `s`. The protocol's own names take precedence.
const SYNONYMS: [(&str, &str); 12] = [
    ("increment", "count"),
    ("decrement", "uncount"),
    ("send", "tell"),
    ("write", "put"),
    ("set", "put"),
    ("put", "write"),
    ("set", "write"),
    ("read", "get"),
    ("remove", "delete"),
    ("delete", "remove"),
    ("acquire", "lock"),
    ("release", "unlock"),
];
/// Words that are ignored before an argument.
const FILLERS: [&str; 9] = ["=", ":=", "←", "<-", ",", "to", "with", "for", "of"];

/// Returns the word that introduces an argument, as in `via n3` or `to n2`: `via` or the argument's id.
pub(super) fn preposition(arg: &ArgSpec) -> &'static str {
    if arg.id == AT { "via" } else { arg.id }
}

/// Returns the verb of an operation, such as `puts`.
pub(super) fn verb(spec: &'static OperationSpec) -> String {
    match spec.verb {
        Some(verb) => third_person(verb),
        // The id is in the third person already, or is an abbreviation such as `cas`.
        None if spec.id.ends_with('s') && !spec.id.ends_with("ss") => spec.id.into(),
        None => third_person(spec.id),
    }
}

/// Returns whether `phrase` has a meaning of its own after the name of a node, or starts a phrase that has.
pub fn is_reserved_verb(phrase: &str) -> bool {
    const KEYWORDS: [&str; 7] = ["is", "are", "now", "will", "and", "but", "except"];
    let mut events = NODE_EVENTS.iter().flat_map(|(phrases, _)| phrases.iter());
    is_among(phrase.split(' ').next().unwrap_or_default(), &KEYWORDS)
        || events.any(|event| is_among(phrase, &[*event, event.split(' ').next().unwrap_or_default()]))
}

/// Parses the longest verb that a program has declared, and returns the index of its operation.
fn declared_verb(specs: &'static [OperationSpec], words: &mut Words<'_>) -> Option<usize> {
    let mut forms = vec![];
    for (index, spec) in specs.iter().enumerate() {
        if let Some(verb) = spec.verb {
            forms.extend([(index, verb.to_owned()), (index, third_person(verb))]);
        }
    }
    words.take_longest(forms.iter().map(|(_, form)| form.as_str())).map(|at| forms[at].0)
}

/// Parses an operation by its title, its verb, the first words of its title or a synonym, and returns its index.
pub(super) fn operation(cast: &Cast, words: &mut Words<'_>) -> Option<usize> {
    let specs = cast.meta.operations;
    let stem = |spec: &OperationSpec| spec.id.strip_suffix('s').unwrap_or(spec.id);
    let whole_title = |words: &mut Words<'_>| {
        specs
            .iter()
            .position(|spec| titles(spec).any(|title| title.contains(' ') && takes_verb(words, title)))
    };
    let part_of_title = |words: &mut Words<'_>| {
        specs.iter().position(|spec| {
            titles(spec).any(|title| {
                let ends: Vec<_> = title.match_indices(' ').skip(1).map(|(at, _)| at).collect();
                ends.into_iter().rev().any(|end| takes_verb(words, &title[..end]))
            })
        })
    };
    let by_id = |words: &mut Words<'_>| {
        specs.iter().position(|spec| words.takes(spec.id) || words.takes(&format!("{}s", stem(spec))))
    };
    declared_verb(cast.operations, words)
        .or_else(|| whole_title(words))
        .or_else(|| by_id(words))
        .or_else(|| {
            specs.iter().position(|spec| {
                words.takes(stem(spec)) || titles(spec).any(|title| takes_verb(words, title))
            })
        })
        .or_else(|| specs.iter().position(|spec| takes_verb(words, spec.id)))
        .or_else(|| part_of_title(words))
        .or_else(|| {
            SYNONYMS.iter().find_map(|(synonym, id)| {
                specs.iter().position(|spec| stem(spec) == *id).filter(|_| takes_verb(words, synonym))
            })
        })
}

/// Returns an operation's title and its earlier titles, each up to its first comma.
fn titles(spec: &OperationSpec) -> impl Iterator<Item = &'static str> {
    earlier_names(spec.title).chain([spec.title]).map(|title| title.split(',').next().unwrap_or_default())
}

/// Consumes a phrase that starts with a verb, in its base form or in the third person.
fn takes_verb(words: &mut Words<'_>, phrase: &str) -> bool {
    let (verb, rest) = phrase.split_once(' ').unwrap_or((phrase, ""));
    ["", "s", "es"].iter().any(|ending| words.takes(format!("{verb}{ending} {rest}").trim_end()))
        || words.takes(&third_person(phrase))
}

/// Parses the arguments in order. Naming an argument leaves the skipped ones at their defaults.
pub(super) fn args(
    cast: &Cast,
    spec: &'static OperationSpec,
    words: &mut Words<'_>,
) -> Result<Vec<Arg>, ParseError> {
    let mut args = vec![];
    while !words.is_at_end() && !words.has_moment() {
        let left = &spec.args[args.len()..];
        // `the lock` means the default value.
        if let [arg, ..] = left
            && words.peek_at(2).is_empty()
            && !arg.words.iter().any(|word| words.is_next(word))
            && words.takes(&format!("the {}", arg.id))
        {
            break;
        }
        let named = left.iter().position(|arg| words.takes(preposition(arg)) || words.takes(arg.id));
        let skipped = left.iter().take(named.unwrap_or(0));
        args.extend(skipped.map(|arg| Arg::Value(arg.default)));
        let Some(next) = spec.args.get(args.len()) else {
            let names: Vec<_> = spec.args.iter().map(preposition).collect();
            let takes = if names.is_empty() { "no arguments".into() } else { names.join(", ") };
            let hint = format!(": “{}” takes {takes}", verb(spec));
            return Err(words.wanted("the end of the line").with_hint(&hint));
        };
        if !next.words.iter().chain(next.declared_words).any(|word| words.is_next(word)) {
            // The only key may be left out: `puts 5`.
            if next.max == 0 && next.words.len() == 1 && words.peek().parse::<u64>().is_ok() && left.len() > 1
            {
                args.push(Arg::Value(0));
                continue;
            }
            let _ =
                words.takes_any(&FILLERS) || (next.id == AT && words.takes_any(&["on", "from", "through"]));
        }
        args.push(arg(cast, next, words)?);
    }
    Ok(args)
}

fn arg(cast: &Cast, arg: &'static ArgSpec, words: &mut Words<'_>) -> Result<Arg, ParseError> {
    if let Some(value) = arg.read(PRESUMED_LEADER).filter(|_| words.takes(PRESUMED_LEADER)) {
        return Ok(Arg::Value(value));
    }
    let declared = arg.declared_words;
    if let Some(at) = words.take_longest(declared.iter().copied()) {
        return Ok(Arg::Value(at as u64));
    }
    let is_named = words.is_at(0, arg.words);
    if is_named && cast.node_with_original_name(words.peek()).is_some() {
        return Ok(Arg::Member { selector: cast.actor_before_name(words)?, words: arg.words });
    }
    if let Some(at) = words.take_longest(arg.words.iter().copied()) {
        return Ok(Arg::Value(arg.words_from + at as u64));
    }
    // A word that views replace, such as Paxos's `apple`, can be typed as it is shown.
    let shown = |word: &&str| cast.story.rename_text(word);
    let is_shown_next =
        |word: &&str| cast.node_with_original_name(word).is_none() && words.takes(&shown(word));
    if let Some(at) = arg.words.iter().position(is_shown_next) {
        return Ok(Arg::Value(arg.words_from + at as u64));
    }
    if arg.id == "seconds" && words.has_time() {
        let error = words.wanted(&format!("a whole number of seconds up to {}", arg.max));
        let us = words.time()?;
        return if us.is_multiple_of(S) && us / S <= arg.max { Ok(Arg::Value(us / S)) } else { Err(error) };
    }
    // An argument may have more values than words. The rest are written as numbers.
    let least = if arg.is_written() { 0 } else { arg.words.len() as u64 };
    let is_number = words.peek().starts_with(|letter: char| letter.is_ascii_digit());
    if arg.words.is_empty() || (least <= arg.max && is_number) {
        return Ok(Arg::Value(words.number(arg.id, least, arg.max)?));
    }
    if arg.words.iter().any(|word| cast.node_with_original_name(word).is_some()) && !words.is_at_end() {
        return Ok(Arg::Member { selector: cast.actor_before_name(words)?, words: arg.words });
    }
    let numbers =
        if arg.is_written() { format!("a whole number up to {}, ", arg.max) } else { String::new() };
    let choices = Vec::from_iter(if declared.is_empty() { arg.words } else { declared }.iter().map(shown));
    let hint = did_you_mean(words.peek(), choices.iter().map(String::as_str));
    Err(words.wanted(&format!("{}: {numbers}{}", arg.id, choices.join(", "))).with_hint(&hint))
}
