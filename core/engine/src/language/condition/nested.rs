//! Paths into a program's fields: `view.number`, `log[0].term`, `members.n2.status`.
//!
//! A view keeps the structure of an object or a list, and the type of each value in it. So a path is followed without formatting.

use crate::base::member::Member;
use crate::base::suggest::did_you_mean;
use crate::base::value::{Phrase, Say, Value};
use crate::language::selector::Cast;
use crate::language::words::quoted;

const SEPARATORS: [char; 3] = ['.', '[', ']'];
/// Maximum number of members of one object or list that [`paths`] lists.
const LISTED_MAX: usize = 16;

/// Splits a path such as `votes.n1` into the field name and the keys. Returns `None` if `label` is not a path or the system is not a program.
pub(super) fn split<'t>(cast: &Cast, label: &'t str) -> Option<(&'t str, Vec<String>)> {
    let (field, rest) = label.split_once(SEPARATORS).filter(|_| cast.meta.is_program())?;
    let keys = rest.split(SEPARATORS).map(|key| key.trim_matches(['"', '\''])).filter(|key| !key.is_empty());
    Some((field, keys.map(String::from).collect()))
}

/// Returns an error message if one of `keys` cannot be an object key in the program's state, judging by the program's source.
pub(super) fn unknown_key(cast: &Cast, keys: &[String]) -> Option<String> {
    let program = cast.vocabulary.program;
    let known = || program.identifiers.iter().chain(program.words).map(String::as_str);
    let is_known = |word: &str| cast.is_value(word) || known().any(|own| own == word);
    if keys.iter().any(|key| key == "length") {
        return Some("a path cannot have “length”: to count, write a “sometimes” property".into());
    }
    // A key may be joined from several names, as `g1,g3` is.
    let key = keys.iter().find(|key| !is_known(key) && !key.split([',', ':', '-', '/']).all(is_known))?;
    Some(format!("the program has no key {}{}", quoted(key), did_you_mean(key, known())))
}

/// Returns the nested value reached by following `keys`, which are object keys or list indices, from `value`.
pub(super) fn at<'v>(value: &'v Phrase, keys: &[String], roster: &[Member]) -> Option<&'v Phrase> {
    keys.iter().try_fold(value, |value, key| {
        let by_index = || items(value, "[").get(key.parse::<usize>().ok()?).copied();
        by_index().or_else(|| {
            Some(members(value, roster).into_iter().find(|(own, _)| own.eq_ignore_ascii_case(key))?.1)
        })
    })
}

/// Recursively lists the values nested in `value`, each with its dotted path starting from `label`.
pub(super) fn paths<'v>(label: &str, value: &'v Phrase, roster: &[Member]) -> Vec<(String, &'v Phrase)> {
    let mut all = vec![];
    for (key, member) in members(value, roster).into_iter().take(LISTED_MAX) {
        let path = format!("{label}.{key}");
        all.extend(paths(&path, member, roster));
        all.push((path, member));
    }
    all
}

/// Returns the key-value pairs of an object. For a list, returns the objects in it, keyed by `id` if that is a node, and otherwise by index.
fn members<'v>(value: &'v Phrase, roster: &[Member]) -> Vec<(String, &'v Phrase)> {
    let mut all: Vec<_> = fields(value).map(|(key, own)| (key.to_owned(), own)).collect();
    for (index, item) in
        items(value, "[").into_iter().enumerate().filter(|(_, own)| fields(own).next().is_some())
    {
        let id = fields(item).find(|own| matches!(own, ("id", Phrase::Value(Value::Node(_)))));
        all.push((id.map_or_else(|| index.to_string(), |(_, node)| node.say(roster)), item));
    }
    all
}

fn fields(object: &Phrase) -> impl Iterator<Item = (&str, &Phrase)> {
    items(object, "{").into_iter().filter_map(|field| match parts(field) {
        [Phrase::Text(key), _, value] => Some((&**key, value)),
        _ => None,
    })
}

/// Returns the comma-separated items of `value`, if the value opens with `bracket`.
fn items<'v>(value: &'v Phrase, bracket: &'static str) -> Vec<&'v Phrase> {
    match parts(value) {
        [open, inner, _] if *open == bracket.phrase() && *inner != "".phrase() => match parts(inner) {
            all @ [_, comma, ..] if *comma == ", ".phrase() => all.iter().step_by(2).collect(),
            _ => vec![inner],
        },
        _ => vec![],
    }
}

fn parts(value: &Phrase) -> &[Phrase] {
    if let Phrase::Parts(parts) = value { parts } else { &[] }
}
