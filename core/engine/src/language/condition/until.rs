//! Parses a whole condition, with one grammar after another, and words the error if none accepts it.

use super::grammar::{Grammar, Parsed, WORDS_MAX};
use super::lexicon::Lexicon;
use super::{Condition, ConditionErrorKind, Until, letters, names, question, remarks, suggestion};
use crate::language::error::{ParseError, Suggestion};
use crate::language::selector::Cast;
use crate::language::words::{Place, Words};
use std::cell::OnceCell;

/// A longer condition is read only word for word. With a lexicon, the parser backtracks much more.
const LEXICON_WORDS_MAX: usize = 40;

/// An unknown name with at least this many words is reported as a sentence that was not understood, rather than as an unknown name.
const PROSE_WORDS_MIN: usize = 3;

impl Until {
    /// Returns whether the condition contains `again`.
    pub(in crate::language) fn has_again(&self) -> bool {
        self.condition.contains(&|part| matches!(part, Condition::Repeats(own) if own.times.is_none()))
    }

    /// Parses the rest of a line. `is_line` says that the line belongs to a run text.
    pub(in crate::language) fn read(cast: &Cast, words: &mut Words<'_>, is_line: bool) -> Parsed<Self> {
        if let Some(place) = words.comment_in_word() {
            return Err(
                place.error("“#” starts a comment: put the value in quotes, or a space before the comment")
            );
        }
        words.split_punctuation();
        let place = words.place();
        letters::read(cast, words, &|cast, words| {
            let typed = words.look_ahead(|words| words.take_until(&[]));
            let condition = read_condition(Grammar::new(cast, is_line), words, place)?;
            Ok(Self { place, remarks: remarks::about(cast, &typed, &condition), condition })
        })
        .map_err(|error| error.with_story_names(&cast.story))
    }

    /// Parses a condition that is phrased as a statement, reusing `lexicon`. Skips the search for suggestions, so many texts can be tried quickly.
    pub(super) fn of_statement(cast: &Cast, lexicon: &Lexicon, text: &str) -> Parsed<Self> {
        let exact = Grammar::new(cast, false);
        let by_stems = |error: ParseError| {
            if error.is_ambiguous() { Err(error) } else { exact.with_lexicon(lexicon).parse(text) }
        };
        let condition = exact.parse(text).or_else(by_stems)?;
        Ok(Self { place: Place { line: 1, column: 1 }, remarks: vec![], condition })
    }
}

fn read_condition(exact: Grammar<'_>, words: &mut Words<'_>, place: Place) -> Parsed<Condition> {
    if words.remaining() > WORDS_MAX {
        return exact.with_only_and().whole(words);
    }
    match words.try_parse(|words| exact.whole(words)) {
        Ok(condition) => return Ok(condition),
        Err(error) if error.is_ambiguous() => return Err(error),
        Err(error) if words.remaining() > LEXICON_WORDS_MAX => {
            return exact.with_only_and().whole(words).or(Err(error));
        }
        Err(_) => {}
    }
    let lexicon = Lexicon::new(exact.cast);
    let grammar = exact.with_lexicon(&lexicon);
    let inexact = OnceCell::new();
    let mut error = match words.try_parse(|words| grammar.keeping_inexact(&inexact).whole(words)) {
        Ok(condition) => return Ok(condition),
        Err(error) if error.is_ambiguous() => return Err(error),
        Err(error) => inexact.into_inner().unwrap_or(error),
    };
    if let Ok(condition) = words.try_parse(|words| exact.with_only_and().whole(words)) {
        return Ok(condition);
    }
    let typed = words.take_until(&[]).replace(char::is_whitespace, " ");
    let mut text = typed.clone();
    for (index, statement) in question::statements(&typed).into_iter().enumerate() {
        match exact
            .parse(&statement)
            .or_else(|own| if own.is_ambiguous() { Err(own) } else { grammar.parse(&statement) })
        {
            Ok(condition) => return Ok(condition),
            Err(own) if index == 0 && !error.is_inexact() => {
                // The statement may have other words than the question.
                let own = if own.typed == statement.trim() { own.suggesting("", None) } else { own };
                let place = Place { column: place.column + own.place.column - 1, ..place };
                (error, text) = (ParseError { place, ..own }, statement);
            }
            Err(_) => {}
        }
    }
    if error.kind == ConditionErrorKind::UnknownName && error.typed.split(' ').count() >= PROSE_WORDS_MIN {
        error = names::not_understood(exact.cast, place, &typed);
    }
    // A sentence about a node that does not exist, such as n9, needs another node and no other sentence.
    let is_node = error.typed.starts_with(char::is_alphabetic)
        && error.typed.trim_start_matches(char::is_alphabetic).parse::<u64>().is_ok();
    let is_vague = error.kind == ConditionErrorKind::NotUnderstood
        || error.kind == ConditionErrorKind::UnknownName && !is_node;
    let error = suggestion::with_left_out(error, &text);
    // Suggesting one name in place of several words, as `leader` for `leader forever`, is the last resort.
    let is_shortening = |own: &Suggestion| error.typed.contains(' ') && !own.left_out.is_empty();
    if is_vague && error.suggestions.iter().all(is_shortening) {
        let suggestions = suggestion::nearest(grammar, &lexicon, &text);
        if !suggestions.is_empty() {
            return Err(ParseError { typed: String::new(), suggestions, ..error });
        }
    }
    Err(error)
}
