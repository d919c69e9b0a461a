//! Parses the words that join conditions. From the loosest to the tightest: `then`; `before` and `after`; `or`; `and` and `while`;
//! `for`, `within`, `again` and `twice`; `not`.

use super::atom::{Atom, takes_whole};
use super::lexicon::{Lexicon, plain_words};
use super::names::{NAME_WORDS_MAX, ends_leaf};
use super::order::Timing;
use super::stems::stems;
use super::subject::Subject;
use super::temporal::{Lasting, Repetition, TimeLimit};
use super::{Condition, ConditionErrorKind, clause, own_names, state, subject};
use crate::language::ParseError;
use crate::language::selector::Cast;
use crate::language::words::{Words, quoted};
use std::cell::OnceCell;

/// A longer condition can use only `and`. This bounds the parser's recursion and backtracking.
pub(super) const WORDS_MAX: usize = 200;
/// Maximum number of end positions that the parser tries for one simple (not compound) condition.
const ENDS_MAX: usize = 8;

pub(super) const THEN: [&str; 9] = [
    ", and then",
    "and then",
    ", then",
    "then",
    "and later",
    "but later",
    "but then",
    "and afterwards",
    "followed by",
];
pub(super) const BEFORE: [&str; 4] = ["but before", "and before", "before", "without"];
pub(super) const AFTER: [&str; 3] = ["but after", "even after", "after"];
pub(super) const WHILE: [&str; 8] =
    ["while", "when", "during", "although", "even though", "even if", "if", "despite"];
pub(super) const WITH: &str = "with";
const OR: [&str; 2] = [", or", "or"];
const AND: [&str; 4] = [", and", "and", ", but", "but"];

pub(super) type Parsed<T> = Result<T, ParseError>;

/// The context in which a condition is parsed.
#[derive(Clone, Copy)]
pub(super) struct Grammar<'a> {
    pub(super) cast: &'a Cast,
    /// `None` while the text is read word for word.
    pub(super) lexicon: Option<&'a Lexicon>,
    /// Whether `and` is the only connective, so that free text may contain the others.
    only_and: bool,
    /// Whether this is an `until` line that is read word for word. There `all acceptors` leaves out the crashed ones, and a role of a
    /// program is never refused as ambiguous, because stored run texts rely on both.
    pub(super) is_until_line: bool,
    /// Whether this is the definition of a situation.
    pub(super) is_definition: bool,
    /// The first error about an ambiguous word or an ordering comparison of an unordered value, saved so that backtracking does not lose it.
    inexact: Option<&'a OnceCell<ParseError>>,
}

impl<'a> Grammar<'a> {
    /// Returns the grammar that reads word for word. `is_line` says that the condition belongs to a run text.
    pub(super) const fn new(cast: &'a Cast, is_line: bool) -> Self {
        Self {
            cast,
            lexicon: None,
            only_and: false,
            is_until_line: is_line,
            is_definition: false,
            inexact: None,
        }
    }

    pub(super) const fn with_lexicon(self, lexicon: &'a Lexicon) -> Self {
        Self { lexicon: Some(lexicon), is_until_line: false, ..self }
    }

    pub(super) const fn keeping_inexact(self, error: &'a OnceCell<ParseError>) -> Self {
        Self { inexact: Some(error), ..self }
    }

    pub(super) const fn word_for_word(self) -> Self {
        Self { lexicon: None, ..self }
    }

    pub(super) const fn with_only_and(self) -> Self {
        Self { only_and: true, ..self }
    }

    /// Parses a text that is not part of a line.
    pub(super) fn parse(self, text: &str) -> Parsed<Condition> {
        let mut words = Words::new(text, 1)?;
        words.split_punctuation();
        self.whole(&mut words)
    }

    /// Parses all remaining words.
    pub(super) fn whole(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let condition = if self.only_and { self.conjunction(words)? } else { self.sequence(words)? };
        if !words.is_at_end() {
            return Err(left_over(words));
        }
        Ok(condition)
    }

    fn sequence(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let mut condition = self.ordering(words)?;
        while words.takes_any(&THEN) {
            condition = self.then(condition, Self { is_until_line: false, ..self }.ordering(words)?);
        }
        Ok(condition)
    }

    fn ordering(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let mut condition = self.disjunction(words)?;
        loop {
            condition = match () {
                () if words.takes_any(&BEFORE) => self.before(condition, self.disjunction(words)?),
                () if words.takes_any(&AFTER) => self.then(self.disjunction(words)?, condition),
                () => return Ok(condition),
            };
        }
    }

    fn disjunction(self, words: &mut Words<'_>) -> Parsed<Condition> {
        if !self.cast.begins_own_name(words) {
            words.takes("either");
        }
        let mut parts = vec![self.conjunction(words)?];
        while words.takes_any(&OR) {
            parts.push(self.conjunction(words)?);
        }
        Ok(if parts.len() == 1 { parts.remove(0) } else { Condition::Any(parts) })
    }

    fn conjunction(self, words: &mut Words<'_>) -> Parsed<Condition> {
        let mut parts = vec![self.with_suffixes(words)?];
        while !THEN.iter().chain(&BEFORE).chain(&AFTER).any(|looser| words.is_next(looser))
            && words.takes_any(&AND)
        {
            parts.push(self.with_suffixes(words)?);
        }
        let all = if parts.len() == 1 { parts.remove(0) } else { Condition::All(parts) };
        let (place, needs_state) = (words.place(), words.is_at(0, &["while", "during"]));
        if !self.only_and && words.takes_any(&WHILE) {
            let guard = self.conjunction(words)?;
            if needs_state && guard.stays_true() {
                return Err(place.error(
                    "a state must follow, such as “n1 is crashed”; for an event, write “before” or “after”",
                ));
            }
            return Ok(self.during(all, guard, Timing::While));
        }
        // `with two nodes down`.
        let read_state = |words: &mut Words<'_>| {
            (self.lexicon.is_some() && words.takes(WITH)).then_some(())?;
            state::read_role(self, &Subject::read(self, words).ok()?, words)
        };
        if let Some(guard) = words.attempt(read_state) {
            return Ok(self.during(all, guard, Timing::While));
        }
        Ok(all)
    }

    fn with_suffixes(self, words: &mut Words<'_>) -> Parsed<Condition> {
        if self.only_and {
            return Atom::read(self, words);
        }
        let single = |words: &mut Words<'_>| {
            let (article, noun, leaf) = (words.peek(), words.peek_at(1), self.negation(words)?);
            if words.look_ahead(Suffix::read).is_some() && subject::is_any_one(self.cast, article, noun) {
                return clause::read_suffixes_of_one_node(self, leaf, words);
            }
            self.suffixes(leaf, words)
        };
        // A clause must be longer than a name with the same words, such as “a participant crashes while in doubt”.
        let clause = self
            .lexicon
            .and_then(|_| words.look_ahead(|words| Some((clause::read(self, words)?, words.remaining()))));
        match clause {
            Some((clause, left))
                if words.look_ahead(|words| single(words).is_err() || words.remaining() > left) =>
            {
                words.skip(words.remaining() - left);
                Ok(clause)
            }
            _ => single(words),
        }
    }

    /// Parses the suffixes that follow a condition.
    pub(super) fn suffixes(self, mut condition: Condition, words: &mut Words<'_>) -> Parsed<Condition> {
        loop {
            let place = words.place();
            condition = match words.attempt(Suffix::read) {
                None => return Ok(condition),
                Some(Suffix::For(us)) if condition.is_anomaly() => {
                    return Err(condition.lacks_duration(place, us));
                }
                Some(Suffix::For(_)) if condition.stays_true() => {
                    return Err(
                        place.error("“for” needs a state, such as “is crashed”; this happens in one step")
                    );
                }
                Some(Suffix::For(us)) => Condition::Lasts(Box::new(Lasting::new(condition, us))),
                Some(Suffix::Within(us)) => Condition::Within(Box::new(TimeLimit::new(condition, us))),
                Some(Suffix::Again) => Condition::Repeats(Box::new(Repetition::new(condition, None))),
                Some(Suffix::Times(times)) => {
                    Condition::Repeats(Box::new(Repetition::new(condition, Some(times))))
                }
                Some(Suffix::AtOnce) if condition.stays_true() && !condition.is_anomaly() => {
                    return Err(place.error("only one node acts in a step: write “A then B within 10 ms”"));
                }
                Some(Suffix::AtOnce) => condition,
            };
        }
    }

    fn negation(self, words: &mut Words<'_>) -> Parsed<Condition> {
        if words.takes("(") {
            let inner = Self { is_until_line: false, ..self }.sequence(words)?;
            return if words.takes(")") { Ok(inner) } else { Err(words.missing("a closing parenthesis")) };
        }
        // A leaf may begin with “not” too, as a name does: “not all replicas agree”.
        self.leaf(words).or_else(|error| {
            if words.takes("not") { Ok(Condition::Not(Box::new(self.negation(words)?))) } else { Err(error) }
        })
    }

    /// Parses the longest leaf that ends before a connective. So `n1 is candidate or leader` is one, and `servers but n3` too.
    pub(super) fn leaf(self, words: &mut Words<'_>) -> Parsed<Condition> {
        self.longest(words, if self.lexicon.is_some() { &[WITH] } else { &[] }, &|words| {
            Atom::read(self, words)
        })
    }

    /// Parses the most words that `read` accepts and that end before a connective, or before one of `stops`.
    pub(super) fn longest(
        self,
        words: &mut Words<'_>,
        stops: &[&str],
        read: &dyn Fn(&mut Words<'_>) -> Parsed<Condition>,
    ) -> Parsed<Condition> {
        let mut error = None;
        for length in ends(words, stops).into_iter().rev() {
            let leaf = words.try_parse(|words| words.within(length, |words| ended(read(words)?, words)));
            if let (Err(own), Some(first)) = (&leaf, self.inexact)
                && own.is_inexact()
            {
                first.get_or_init(|| own.clone());
            }
            match leaf {
                Ok(leaf) => return Ok(leaf),
                Err(own) if own.is_ambiguous() => return Err(own),
                Err(own) => error = Some(own),
            }
        }
        Err(error.unwrap_or_else(|| words.missing("something to test")))
    }

    /// Consumes one of the phrases if the leaf ends after it. With a lexicon, it need only have the same stems.
    pub(super) fn takes_phrase(self, words: &mut Words<'_>, phrases: &[&str]) -> bool {
        let is_phrase = |text: &str, next: &str| {
            let typed = ends_leaf(next).then(|| plain_words(text))?.map(|_| stems(text))?;
            phrases
                .iter()
                .any(|phrase| stems(phrase) == typed && own_names::are_kept(self.cast, text, phrase))
                .then_some(())
        };
        takes_whole(words, phrases)
            || self.lexicon.is_some() && words.take_span(NAME_WORDS_MAX, is_phrase).is_some()
    }

    /// Consumes free text up to one of `stops`. Unless it is quoted, it must not contain a connective.
    pub(super) fn free_text(self, words: &mut Words<'_>, stops: &[&str]) -> Parsed<String> {
        let (before, first_end) = (words.remaining(), ends(words, &[]).first().copied());
        let (place, text) = (words.place(), words.take_until(stops));
        if !self.only_and && first_end.is_some_and(|end| end < before - words.remaining()) {
            return Err(place.error("put this text in quotes"));
        }
        Ok(text)
    }

    /// Returns the context of a situation's definition.
    pub(super) const fn of_definition(self) -> Self {
        Self { only_and: false, is_until_line: false, is_definition: true, ..self }
    }

    /// Returns whether `and` is the only connective.
    pub(super) const fn has_only_and(self) -> bool {
        self.only_and
    }
}

/// Returns a leaf if it can end here.
pub(super) fn ended(leaf: Condition, words: &Words<'_>) -> Parsed<Condition> {
    if is_over(words) { Ok(leaf) } else { Err(left_over(words)) }
}

/// Returns the error for unexpected words after a complete condition.
fn left_over(words: &Words<'_>) -> ParseError {
    let text = format!(
        "the words from {} on are not understood. Join conditions with “and”, “or” or “then”",
        quoted(words.peek())
    );
    words.place().error(text).of_kind(ConditionErrorKind::NotUnderstood)
}

/// What can follow a condition.
enum Suffix {
    /// A duration, in microseconds.
    For(u64),
    Within(u64),
    /// `at the same time`, which a state implies.
    AtOnce,
    Again,
    Times(usize),
}

impl Suffix {
    fn read(words: &mut Words<'_>) -> Option<Self> {
        if words.takes_any(&["for at least", "for more than", "for longer than", "for over", "for"])
            || words.takes_any(&[
                "lasts at least",
                "lasts more than",
                "lasts longer than",
                "lasts for",
                "lasts",
            ])
        {
            return duration_us(words).map(Self::For);
        }
        if words.takes_any(&["within", "in less than", "in under"]) {
            return duration_us(words).map(Self::Within);
        }
        if words.takes_any(&["at once", "at the same time", "simultaneously"]) {
            return Some(Self::AtOnce);
        }
        if words.takes_any(&["again", "once more"]) {
            return Some(Self::Again);
        }
        if words.takes_any(&["twice", "more than once", "at least twice", "a second time"]) {
            return Some(Self::Times(2));
        }
        words.takes("at least");
        let more = usize::from(words.takes("more than"));
        let times = subject::number(words)?.saturating_add(more);
        (times > 0 && words.takes("times")).then_some(Self::Times(times))
    }
}

/// Parses `1.5 s`, `two seconds` or `a second`.
pub(super) fn duration_us(words: &mut Words<'_>) -> Option<u64> {
    if words.has_time() {
        return words.time().ok();
    }
    let seconds = if words.takes_any(&["a whole", "a full", "a"]) { 1 } else { subject::number(words)? };
    words.takes_any(&["seconds", "second"]).then(|| (seconds as u64).checked_mul(1_000_000))?
}

/// Returns whether a leaf can end here.
pub(super) fn is_over(words: &Words<'_>) -> bool {
    words.is_at_end() || words.is_next("and")
}

/// Returns the numbers of words after which a leaf may end, in ascending order: before a connective or one of `stops`, or at the
/// end of the line.
///
/// A plain `and` is left to the leaf's own parser, since it also joins nodes.
fn ends(words: &mut Words<'_>, stops: &[&str]) -> Vec<usize> {
    words.look_ahead(|words| {
        let (mut ends, mut depth, all) = (vec![], 0_usize, words.remaining());
        while !words.is_at_end() && ends.len() < ENDS_MAX && all - words.remaining() <= WORDS_MAX {
            let length = all - words.remaining();
            if words.is_next(")") && depth == 0 {
                break;
            }
            let mut connectives = [&THEN[..], &BEFORE, &AFTER, &WHILE, &OR, &AND, stops]
                .into_iter()
                .flatten()
                .filter(|word| **word != "and");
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
