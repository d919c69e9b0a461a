//! A program's roles, properties, fields and messages may be named like words of the language. The program's name comes first, and
//! no synonym replaces it. Words that fit two of the program's names are an error that offers both.

use super::anomalies::{AnomalyCondition, phrases};
use super::atom::{Atom, situation};
use super::grammar::{Grammar, Parsed, is_over};
use super::names::{NAME_WORDS_MAX, ends_leaf, is_usable, significant};
use super::stems::{significant_words, stems, uninflected};
use super::{Condition, ConditionErrorKind, transfer, value};
use crate::base::suggest::folded;
use crate::language::ParseError;
use crate::language::resolve::singular;
use crate::language::selector::Cast;
use crate::language::words::{Place, Words, is_among, quoted};

impl Cast {
    /// Returns whether `words` continues with a name that the program defines: a field followed by `of`, a property or an anomaly.
    pub(in crate::language) fn begins_own_name(&self, words: &Words<'_>) -> bool {
        let situations = self.vocabulary.situations.iter().flat_map(|own| own.names).copied();
        let mut names =
            situations.chain(self.anomalies_of_all_modes().flat_map(|spec| spec.declared_names()));
        self.has_field(words.peek()) && words.is_at(1, &["of"])
            || self.meta.is_program()
                && words.peek_at(1).parse::<u64>().is_err()
                && names.any(|name| words.is_next(name))
    }

    /// Returns whether the system is a program with a field named `word`.
    pub(super) fn has_field(&self, word: &str) -> bool {
        self.meta.is_program()
            && self.vocabulary.values.iter().any(|spec| spec.label.eq_ignore_ascii_case(word))
    }

    /// Returns whether the system is a program with a type of message named `word`.
    pub(super) fn has_message(&self, word: &str) -> bool {
        self.meta.is_program() && self.meta.messages.iter().any(|kind| kind.name.eq_ignore_ascii_case(word))
    }

    /// Returns whether the next word is a role that the program declares and also ends the clause, like `done` in `n1 is done`.
    pub(super) fn is_own_role_next(&self, words: &Words<'_>) -> bool {
        self.meta.own_role(words.peek()).is_some() && words.is_at(1, &["", "and", "or"])
    }

    /// Returns whether the program declares several roles, and `word` names one of them in the singular or plural.
    pub(super) fn is_own_role(&self, word: &str) -> bool {
        let is_own = |word: &str| self.meta.own_role(word).is_some();
        self.meta.roles.len() > 1 && (is_own(word) || singular(word).is_some_and(|one| is_own(&one)))
    }
}

/// Parses a simple condition on a property, field or message that a program defines, so that its name is not mistaken for a built-in phrase.
pub(super) fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Option<Condition>> {
    let (cast, place) = (grammar.cast, words.place());
    if !cast.meta.is_program() {
        return Ok(None);
    }
    let find = |text: &str, next: &str| ends_leaf(next).then(|| find_name(grammar, place, text))?;
    match words.take_span(NAME_WORDS_MAX, find).transpose()? {
        Some(OwnName::Situation(index)) => return situation(grammar, index, words).map(Some),
        Some(OwnName::Anomaly(anomaly)) => return Ok(Some(Condition::Atom(Atom::Anomaly(anomaly)))),
        None => {}
    }
    if cast.has_field(words.peek()) && words.is_at(1, &["of"]) {
        return value::read(grammar, words).map(Some);
    }
    let text = words.look_ahead(|words| words.take_until(&["and"]));
    if let Some(readings) = readings_of_role(grammar, &text) {
        return Err(ambiguous(place, &text, &readings));
    }
    let Some(event) =
        words.attempt(|words| transfer::read_message_event(grammar, words).filter(|_| is_over(words)))
    else {
        return Ok(None);
    };
    // `a write is lost`, where `write` is a message.
    let typed = stems(&text);
    match (
        cast.anomalies.iter().find(|kind| phrases(**kind).any(|own| stems(own) == typed)),
        &significant(&text)[..],
    ) {
        (Some(kind), [name, ..]) => {
            Err(ambiguous(place, &text, &[format!("the {name} message is lost"), kind.id().into()]))
        }
        _ => Ok(Some(event)),
    }
}

/// Returns whether each of a program's role, field or message names in the user's text `typed` also occurs in the candidate `phrase`.
/// An inflected form of a name matches, but a synonym does not.
pub(super) fn are_kept(cast: &Cast, typed: &str, phrase: &str) -> bool {
    let is_own = |word: &String| cast.is_own_role(word) || cast.has_field(word) || cast.has_message(word);
    let is_kept = |word: String| significant_words(phrase).any(|own| uninflected(&own) == uninflected(&word));
    significant_words(typed).filter(is_own).all(is_kept)
}

/// Returns whether the value name `label` is also the name of a role. For a program, only the roles that it declares count.
pub(super) fn is_role_too(cast: &Cast, label: &str) -> bool {
    if cast.meta.is_program() { cast.is_own_role(label) } else { cast.is_role(label) }
}

/// Returns an ambiguity error if the next words resemble several of a program's field names without matching any exactly.
pub(super) fn require_one_field(cast: &Cast, words: &mut Words<'_>) -> Parsed<()> {
    const FIELD_WORDS_MAX: usize = 4;
    if !cast.meta.is_program() {
        return Ok(());
    }
    let place = words.place();
    let check = |text: &str, _: &str| {
        if cast.has_field(text.trim_start_matches("the ")) {
            return Some(Ok(()));
        }
        let (letters, typed) = (folded(text), stems(text));
        let is_like = |label: &&str| folded(label) == letters || !typed.is_empty() && stems(label) == typed;
        let fields = Vec::from_iter(
            cast.vocabulary.values.iter().map(|spec| spec.label).filter(is_like).map(String::from),
        );
        (fields.len() > 1).then(|| Err(ambiguous(place, text, &fields)))
    };
    words.look_ahead(|words| words.take_span(FIELD_WORDS_MAX, check)).unwrap_or(Ok(()))
}

/// What a name of the program stands for.
enum OwnName {
    Situation(usize),
    Anomaly(AnomalyCondition),
}

/// Returns the situation or anomaly named `text`. A situation takes precedence, unless `text` is exactly an anomaly's condition.
fn find_name(grammar: Grammar<'_>, place: Place, text: &str) -> Option<Parsed<OwnName>> {
    let anomalies = AnomalyCondition::named(grammar.cast, text);
    let readings = Vec::from_iter(anomalies.iter().filter_map(|own| Some(own.spec?.condition().to_owned())));
    if !readings.iter().any(|condition| condition.eq_ignore_ascii_case(text))
        && let Some(index) = find_situation(grammar, place, text)
    {
        return Some(index.map(OwnName::Situation));
    }
    match anomalies[..] {
        [] => None,
        [anomaly] => Some(Ok(OwnName::Anomaly(anomaly))),
        _ => Some(Err(ambiguous(place, text, &readings))),
    }
}

/// Returns the index of the `Situation` named `text`, trying an exact match and then ignoring articles.
/// Returns an error if the name is ambiguous, which includes matching several names by word stems.
fn find_situation(grammar: Grammar<'_>, place: Place, text: &str) -> Option<Parsed<usize>> {
    let (cast, situations) = (grammar.cast, &grammar.cast.vocabulary.situations);
    let matching = |is_name: &dyn Fn(&str) -> bool| -> Vec<usize> {
        let is_named = |at: &usize| {
            is_usable(grammar, &situations[*at]) && situations[*at].names.iter().any(|name| is_name(name))
        };
        (0..situations.len()).filter(is_named).collect()
    };
    if let [index] = matching(&|name| name.eq_ignore_ascii_case(text))[..] {
        return Some(Ok(index));
    }
    let typed = Some(significant(text)).filter(|typed| !typed.is_empty() && !text.contains(['(', ')']))?;
    let mut found = matching(&|name| significant(name) == typed);
    if found.is_empty() {
        // `names::take_by_stems` takes a single match.
        let typed = grammar.lexicon.map(|_| stems(text))?;
        found = Some(matching(&|name| stems(name) == typed && are_kept(cast, text, name)))
            .filter(|all| all.len() > 1)?;
    }
    let mut readings = Vec::from_iter(found.iter().map(|at| situations[*at].names[0].to_owned()));
    if let [role] = &typed[..]
        && cast.is_own_role(role)
        && !grammar.is_until_line
    {
        readings.push(format!("somebody is {role}"));
    }
    Some(if readings.len() == 1 { Ok(found[0]) } else { Err(ambiguous(place, text, &readings)) })
}

/// Returns two unambiguous rewordings of `text` if it is ambiguous: `leader changes` where `leader` is both a role and a field,
/// or `leader fails` where it is both a role and a property.
fn readings_of_role(grammar: Grammar<'_>, text: &str) -> Option<[String; 2]> {
    let cast = grammar.cast;
    let [role, verb] = &significant(text)[..] else { return None };
    match verb.as_str() {
        _ if !cast.is_own_role(role) || grammar.is_until_line => None,
        "changes" | "change" if cast.has_field(role) => {
            Some([format!("the {role} is replaced"), format!("{role} of somebody changes")])
        }
        "fails" | "fail" if is_among(role, &cast.properties) => {
            Some([format!("the {role} crashes"), format!("{role} is violated")])
        }
        _ => None,
    }
}

fn ambiguous(place: Place, typed: &str, readings: &[String]) -> ParseError {
    let error = place.error(format!("{} has more than one meaning in this system", quoted(typed)));
    readings.iter().fold(error.of_kind(ConditionErrorKind::Ambiguous), |error, reading| {
        error.suggesting(typed, Some(reading))
    })
}
