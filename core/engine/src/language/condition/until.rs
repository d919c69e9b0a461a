//! Parses a whole condition, with one grammar after another, and words the error if none accepts it.

use super::grammar::{Grammar, Parsed, WORDS_MAX};
use super::lexicon::Lexicon;
use super::{Condition, Until, names, question, suggestion};
use crate::base::suggest;
use crate::language::ScriptError;
use crate::language::selector::Cast;
use crate::language::words::{Place, Words};

/// A longer condition is read only word for word. With a lexicon, the parser backtracks much more.
const LEXICON_WORDS_MAX: usize = 40;

impl Until {
    /// Parses the rest of a line. `is_line` says that the line belongs to a run text.
    pub(in crate::language) fn read(cast: &Cast, words: &mut Words<'_>, is_line: bool) -> Parsed<Self> {
        words.split_punctuation();
        let place = words.place();
        Ok(Self { place, condition: read_condition(Grammar::new(cast, is_line), words, place)? })
    }
}

fn read_condition(exact: Grammar<'_>, words: &mut Words<'_>, place: Place) -> Parsed<Condition> {
    if words.remaining() > WORDS_MAX {
        return exact.with_only_and().whole(words);
    }
    match words.try_parse(|words| exact.whole(words)) {
        Ok(condition) => return Ok(condition),
        Err(error) if words.remaining() > LEXICON_WORDS_MAX => {
            return exact.with_only_and().whole(words).or(Err(error));
        }
        Err(_) => {}
    }
    let lexicon = Lexicon::new(exact.cast);
    let grammar = exact.with_lexicon(&lexicon);
    let mut error = match words.try_parse(|words| grammar.whole(words)) {
        Ok(condition) => return Ok(condition),
        Err(error) => error,
    };
    if let Ok(condition) = words.try_parse(|words| exact.with_only_and().whole(words)) {
        return Ok(condition);
    }
    let typed = words.take_until(&[]).replace(char::is_whitespace, " ");
    let mut text = typed.clone();
    for (index, statement) in question::statements(&typed).into_iter().enumerate() {
        match exact.parse(&statement).or_else(|_| grammar.parse(&statement)) {
            Ok(condition) => return Ok(condition),
            Err(own) if index == 0 => {
                (error, text) =
                    (Place { column: place.column + own.column - 1, ..place }.error(own.text), statement);
            }
            Err(_) => {}
        }
    }
    if mistakes_prose_for_a_name(&error) {
        error = place.error(names::wanted_condition(exact.cast, &typed));
    }
    Err(match is_vague(&error).then(|| suggestion::nearest(grammar, &lexicon, &text)).flatten() {
        Some(nearest) => error.with_hint(&suggest::suggestion(&nearest)),
        None => error,
    })
}

/// Returns whether an error is about an unknown role or label of three words or more.
fn mistakes_prose_for_a_name(error: &ScriptError) -> bool {
    let rest =
        ["there is no role “", "no node has a value “"].iter().find_map(|own| error.text.strip_prefix(own));
    rest.and_then(|rest| rest.split('”').next()).is_some_and(|name| name.split(' ').count() >= 3)
}

/// Returns whether an error says only that the words are not understood, so that another condition may have been meant.
fn is_vague(error: &ScriptError) -> bool {
    let beginnings =
        ["wanted “is”", "wanted “and”", "wanted a condition such", "there is no role", "no node has a value"];
    beginnings.iter().any(|beginning| error.text.starts_with(beginning)) && !error.text.ends_with("?)")
}
