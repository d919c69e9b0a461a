//! Parses the words that join conditions. From the loosest to the tightest: `then`; `or`; `and`; `for`, `again` and `twice`; `not`.

use super::atom::Atom;
use super::temporal::{Lasting, Repetition, Sequence};
use super::{Condition, Until, names, subject};
use crate::base::suggest::suggestion;
use crate::language::ScriptError;
use crate::language::selector::Cast;
use crate::language::words::Words;

/// A longer condition can use only `and`. This bounds the parser's recursion and backtracking.
const WORDS_MAX: usize = 200;
/// The most places at which one leaf is tried to end.
const ENDS_MAX: usize = 8;

const THEN: [&str; 7] =
    [", and then", "and then", ", then", "then", "and later", "and afterwards", "followed by"];
const OR: [&str; 2] = [", or", "or"];
const AND: [&str; 5] = [", and", "and", ", but", "but", "while"];

pub(super) type Parsed<T> = Result<T, ScriptError>;

/// The context in which a condition is parsed.
#[derive(Clone, Copy)]
pub(super) struct Grammar<'a> {
    pub(super) cast: &'a Cast,
    /// Whether `and` is the only connective, so that free text may contain the others.
    only_and: bool,
    /// Whether `again` after a role means nothing, as in the `until` lines of released run texts.
    pub(super) ignores_again: bool,
    /// Whether this is the definition of a situation.
    pub(super) is_definition: bool,
}

impl Until {
    /// Parses the rest of a line. `is_line` says that the line belongs to a run text.
    pub(in crate::language) fn read(cast: &Cast, words: &mut Words<'_>, is_line: bool) -> Parsed<Self> {
        words.split_punctuation();
        let (place, text) = (words.place(), words.look_ahead(|words| words.take_until(&[])));
        let grammar = Grammar { cast, only_and: false, ignores_again: is_line, is_definition: false };
        let simple = |words: &mut Words<'_>| Grammar { only_and: true, ..grammar }.whole(words);
        let condition = if words.remaining() > WORDS_MAX {
            simple(words)?
        } else {
            words.try_parse(|words| grammar.whole(words)).or_else(|error| {
                simple(words).map_err(|_| match names::nearest_condition(cast, &text) {
                    // No named condition is about a particular node.
                    Some(name)
                        if is_vague(&error) && !text.contains(|letter: char| letter.is_ascii_digit()) =>
                    {
                        error.with_hint(&suggestion(&name))
                    }
                    _ => error,
                })
            })?
        };
        Ok(Self { place, condition })
    }
}

impl Grammar<'_> {
    /// Parses all remaining words.
    pub(super) fn whole(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let condition = if self.only_and { self.conjunction(words)? } else { self.sequence(words)? };
        if !words.is_at_end() {
            return Err(words.wanted("“and”, “or”, “then” or the end of the line"));
        }
        Ok(condition)
    }

    fn sequence(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let mut condition = self.disjunction(words)?;
        while words.takes_any(&THEN) {
            let next = Self { ignores_again: false, ..self }.disjunction(words)?;
            condition = Condition::Then(Box::new(Sequence::new(condition, next)));
        }
        Ok(condition)
    }

    fn disjunction(self, words: &mut Words<'_>) -> Parsed<Condition> {
        words.takes("either");
        let mut parts = vec![self.conjunction(words)?];
        while words.takes_any(&OR) {
            parts.push(self.conjunction(words)?);
        }
        Ok(if parts.len() == 1 { parts.remove(0) } else { Condition::Any(parts) })
    }

    fn conjunction(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let mut parts = vec![self.with_suffixes(words)?];
        while !THEN.iter().any(|then| words.is_next(then)) && words.takes_any(&AND) {
            parts.push(self.with_suffixes(words)?);
        }
        Ok(if parts.len() == 1 { parts.remove(0) } else { Condition::All(parts) })
    }

    fn with_suffixes(self, words: &mut Words<'_>) -> Parsed<Condition> {
        if self.only_and {
            return Atom::read(self, words);
        }
        let mut condition = self.negation(words)?;
        while let Some(suffix) = words.attempt(Suffix::read) {
            condition = match suffix {
                Suffix::For(us) => Condition::Lasts(Box::new(Lasting::new(condition, us))),
                Suffix::Again => Condition::Repeats(Box::new(Repetition::new(condition, None))),
                Suffix::Times(times) => Condition::Repeats(Box::new(Repetition::new(condition, Some(times)))),
            };
        }
        Ok(condition)
    }

    fn negation(self, words: &mut Words<'_>) -> Parsed<Condition> {
        if words.takes("(") {
            let inner = Self { ignores_again: false, ..self }.sequence(words)?;
            return if words.takes(")") { Ok(inner) } else { Err(words.wanted("a closing parenthesis")) };
        }
        // A leaf may begin with “not” too, as a name does: “not all replicas agree”.
        self.leaf(words).or_else(|error| {
            if words.takes("not") { Ok(Condition::Not(Box::new(self.negation(words)?))) } else { Err(error) }
        })
    }

    /// Parses the longest leaf that ends before a connective. So `n1 is candidate or leader` is one, and `servers but n3` too.
    fn leaf(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let read = |words: &mut Words<'_>| {
            let leaf = Atom::read(self, words)?;
            if is_over(words) {
                Ok(leaf)
            } else {
                Err(words.wanted("“and”, “or”, “then” or the end of the line"))
            }
        };
        let mut error = None;
        for length in ends(words).into_iter().rev() {
            match words.try_parse(|words| words.within(length, read)) {
                Ok(leaf) => return Ok(leaf),
                Err(own) => error = Some(own),
            }
        }
        Err(error.unwrap_or_else(|| words.wanted("a condition")))
    }

    /// Consumes free text up to one of `stops`. Unless it is quoted, it must not contain a connective.
    pub(super) fn free_text(self, words: &mut Words<'_>, stops: &[&str]) -> Parsed<String> {
        let (before, first_end) = (words.remaining(), ends(words).first().copied());
        let (place, text) = (words.place(), words.take_until(stops));
        if !self.only_and && first_end.is_some_and(|end| end < before - words.remaining()) {
            return Err(place.error("put this text in quotes"));
        }
        Ok(text)
    }

    /// Returns the context of a situation's definition.
    pub(super) const fn of_definition(self) -> Self {
        Self { only_and: false, ignores_again: false, is_definition: true, ..self }
    }

    /// Returns whether `and` is the only connective.
    pub(super) const fn has_only_and(self) -> bool {
        self.only_and
    }
}

/// Returns whether an error says only that the words are not understood, so that a named condition may have been meant.
fn is_vague(error: &ScriptError) -> bool {
    let beginnings =
        ["wanted “is”", "wanted “and”", "wanted a condition such", "there is no role", "no node has a value"];
    beginnings.iter().any(|beginning| error.text.starts_with(beginning)) && !error.text.ends_with("?)")
}

/// What can follow a condition.
enum Suffix {
    /// A duration, in microseconds.
    For(u64),
    Again,
    Times(usize),
}

impl Suffix {
    fn read(words: &mut Words<'_>) -> Option<Self> {
        if words.takes_any(&["for at least", "for more than", "for longer than", "for"]) {
            return words.has_time().then(|| words.time().ok().map(Self::For))?;
        }
        if words.takes_any(&["again", "once more"]) {
            return Some(Self::Again);
        }
        if words.takes("twice") {
            return Some(Self::Times(2));
        }
        subject::number(words).filter(|times| *times > 0 && words.takes("times")).map(Self::Times)
    }
}

/// Returns whether a leaf can end here.
pub(super) fn is_over(words: &Words<'_>) -> bool {
    words.is_at_end() || words.is_next("and")
}

/// Returns the numbers of words after which a leaf may end, in ascending order: before a connective, or at the end of the line.
///
/// A plain `and` is left to the leaf's own parser, since it also joins nodes.
fn ends(words: &mut Words<'_>) -> Vec<usize> {
    words.look_ahead(|words| {
        let (mut ends, mut depth, all) = (vec![], 0_usize, words.remaining());
        while !words.is_at_end() && ends.len() < ENDS_MAX && all - words.remaining() <= WORDS_MAX {
            let length = all - words.remaining();
            if words.is_next(")") && depth == 0 {
                break;
            }
            let mut connectives = THEN.iter().chain(&OR).chain(&AND).filter(|word| **word != "and");
            let is_connective = connectives.any(|word| words.is_next(word));
            if length > 0 && depth == 0 && (is_connective || words.look_ahead(Suffix::read).is_some()) {
                ends.push(length);
            }
            depth = depth + usize::from(words.is_next("(")) - usize::from(words.is_next(")"));
            words.take();
        }
        ends.extend(Some(all - words.remaining()).filter(|length| *length > 0));
        ends
    })
}
