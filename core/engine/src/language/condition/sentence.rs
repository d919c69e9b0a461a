//! A program's sentences as actions: `n1 confirms n2 as failed`.
//!
//! A program has no rules with typed values, but builds each sentence as a text. Typed words are accepted if they begin a clause of a
//! template in its source. The words are then compared with the sentences of each step, whichever code has built the sentences.

use super::lexicon::{PREPOSITIONS, clauses};
use super::literal::{Literal, Quantity};
use super::stems::{BE, HAVE, significant_words, stem};
use crate::language::selector::Cast;
use crate::stored::reworded::Rewording;

/// The stems of negating words. Matching a condition against a program's `node.why` text never skips these words.
const NEGATIONS: [&str; 5] = ["no", "not", "noth", "never", "nobody"];
/// Words that join or modify conditions, and so never match a placeholder in a program's `node.why` text.
const CONNECTIVES: [&str; 9] = ["and", "or", "but", "then", "before", "after", "while", "again", "twice"];

/// A word of a condition, or of the `node.why` text that the condition is matched against.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Token {
    /// The stem of a word.
    Word(String),
    /// A word with a digit, such as a node's name.
    Name(String),
    Number(Quantity),
    /// A wildcard: an interpolated expression in a `node.why` text, or a word in a condition that matches any value.
    Any,
}

/// A `node.why` text from a program's source, tokenised from the verb of one of its clauses to the end.
pub(super) struct Template(Vec<Token>);

/// A verb phrase in a condition, such as `suspects n2`, to match against the start of each clause that a program passes to `node.why`.
#[derive(Debug, Clone)]
pub(super) struct Sentence {
    /// The words as they were typed.
    pub(super) text: String,
    /// The words in the user's phrase that could be argument values of an operation.
    pub(super) values: Vec<Literal>,
    typed: Vec<Token>,
    /// The literal words of all `node.why` templates with this verb. Matching treats other words as interpolated values, which it may skip.
    fixed: Vec<Token>,
    rewordings: Vec<Rewording>,
}

impl Template {
    pub(super) fn new(clause: &str) -> Self {
        Self(tokens(clause))
    }

    /// Returns whether a text produced by this template can start with `typed`. A placeholder matches any number of tokens that pass `is_value`.
    fn admits(&self, typed: &[Token], is_value: &dyn Fn(&Token) -> bool) -> bool {
        let ends = follow(typed, &|start, index, next| {
            for (at, own) in self.0.iter().enumerate().skip(start) {
                if *own != Token::Any {
                    let is_numbered =
                        self.0.get(at + 1) == Some(&Token::Any) && typed[index].is_numbered(own);
                    next.extend((*own == typed[index] || is_numbered).then_some(at + 1));
                    break;
                }
                next.extend(is_value(&typed[index]).then_some(at));
            }
        });
        ends.iter().any(|end| !is_negated(typed, &self.0[*end..]))
    }
}

impl Sentence {
    /// Parses the verb phrase `text`, such as `suspects n2`. Returns `None` unless it matches the start of one of `templates`.
    pub(super) fn read(cast: &Cast, templates: &[Template], text: &str) -> Option<Self> {
        let as_written = Self::read_spelling(cast, templates, text, text);
        if as_written.is_some() || cast.story.is_empty() {
            return as_written;
        }
        Self::read_spelling(cast, templates, text, &cast.story.with_original_names(text))
    }

    /// Parses `text` as `spelling`, which may have original names in place of story names.
    fn read_spelling(cast: &Cast, templates: &[Template], text: &str, spelling: &str) -> Option<Self> {
        // Tokens would lose these symbols, and the unit of `for 2 s`.
        let is_plain = !text.contains(['(', ')', '<', '>', '!']) && text.split(' ').all(|word| word != "s");
        let typed = (is_plain && !templates.is_empty()).then(|| tokens(spelling))?;
        // `has suspected n2` asks for the same as `suspects n2`.
        let is_perfect = typed.first()?.is_among(&[HAVE])
            && text.split_whitespace().nth(1).is_some_and(|verb| verb.ends_with("ed"));
        Self::new(cast, templates, text, &typed)
            .or_else(|| Self::new(cast, templates, text, &typed[1..]).filter(|_| is_perfect))
    }

    fn new(cast: &Cast, templates: &[Template], text: &str, typed: &[Token]) -> Option<Self> {
        let (verb, last) = (typed.first()?, typed.last()?);
        let alike = || templates.iter().filter(|own| own.0.first() == Some(verb));
        let is_value = |token: &Token| match token {
            Token::Number(_) | Token::Any => true,
            Token::Name(name) if cast.node(name).is_some() => true,
            _ if token.is_among(&CONNECTIVES) => false,
            _ => {
                let (words, kinds) = (cast.vocabulary.program.words.iter(), cast.meta.messages.iter());
                let mut known = words.map(String::as_str).chain(kinds.map(|kind| kind.name));
                known.any(|word| tokens(word).contains(token))
            }
        };
        let is_unfinished = last.is_among(&[BE, HAVE, "already"]) || last.is_among(&PREPOSITIONS);
        let is_admitted = |own: &Template| own.0 == typed || !is_unfinished && own.admits(typed, &is_value);
        alike().any(is_admitted).then(|| Self {
            text: text.into(),
            values: significant_words(text)
                .filter(|own| cast.is_value(own))
                .map(|own| Literal::in_cast(cast, own))
                .collect(),
            typed: typed.to_vec(),
            fixed: alike()
                .flat_map(|own| &own.0)
                .filter(|own| matches!(own, Token::Word(_)))
                .cloned()
                .collect(),
            rewordings: Rewording::all_of(cast.meta.slug),
        })
    }

    /// Returns whether this phrase starts a clause of `sentence`, a text passed to `node.why`, or of its earlier wording.
    pub(super) fn is_in(&self, sentence: &str) -> bool {
        let mut earlier: Option<String> = None;
        let mut has_required_words = true;
        for row in &self.rewordings {
            if let Some(text) = row.apply(earlier.as_deref().unwrap_or(sentence)) {
                has_required_words &= tokens(row.required_word).iter().all(|word| self.typed.contains(word));
                earlier = Some(text);
            }
        }
        has_required_words && self.begins_clause(sentence)
            || earlier.is_some_and(|text| self.begins_clause(&text))
    }

    fn begins_clause(&self, sentence: &str) -> bool {
        clauses(sentence).into_iter().any(|clause| self.begins(&tokens(clause)))
    }

    fn begins(&self, said: &[Token]) -> bool {
        let is_computed = |token: &Token| !self.fixed.contains(token) && !token.is_among(&NEGATIONS);
        let ends = follow(&self.typed, &|start, index, next| {
            let wanted = &self.typed[index];
            // In `tells g2 attack, g3 retreat`, a value belongs to the preceding value. In `keys 3, 7`, each value belongs to `keys`.
            let is_attached = index > 0 && is_computed(&self.typed[index - 1]) && is_computed(wanted);
            for (at, own) in said.iter().enumerate().skip(start) {
                next.extend((own == wanted || *wanted == Token::Any && is_computed(own)).then_some(at + 1));
                let is_listed = said.get(at + 1).is_some_and(|other| own.is_like(other))
                    || at > 0 && own.is_like(&said[at - 1]);
                if index == 0 || !is_computed(own) || is_attached && !is_listed {
                    break;
                }
            }
        });
        ends.iter().any(|end| !is_negated(&self.typed, &said[*end..]))
    }
}

impl Token {
    fn new(word: &str) -> Option<Self> {
        Some(match Quantity::parse(word) {
            Some(number) => Self::Number(number),
            None if word.contains(|letter: char| letter.is_ascii_digit()) => Self::Name(word.into()),
            None if ["…", "somebody", "someone", "something"].contains(&word) => Self::Any,
            // `already has update 1` is another step than the one in which a node gets it.
            None if word == "already" => Self::Word(word.into()),
            None => Self::Word(stem(&significant_words(word).next()?)),
        })
    }

    fn is_among(&self, words: &[&str]) -> bool {
        matches!(self, Self::Word(own) if words.iter().any(|word| word == own || stem(word) == *own))
    }

    /// Returns whether this token is `word` followed by digits, as `T1` is for `T`.
    fn is_numbered(&self, word: &Self) -> bool {
        matches!((self, word), (Self::Name(name), Self::Word(prefix))
            if name.trim_end_matches(|own: char| own.is_ascii_digit()) == prefix)
    }

    /// Returns whether both tokens are names or both are numbers, so that they could be items of the same list.
    const fn is_like(&self, other: &Self) -> bool {
        matches!((self, other), (Self::Name(_), Self::Name(_)) | (Self::Number(_), Self::Number(_)))
    }
}

/// Returns whether `typed` is a lone verb that `rest`, the remainder of the clause, negates. So `learns` does not match `learns nothing`.
fn is_negated(typed: &[Token], rest: &[Token]) -> bool {
    typed.len() == 1
        && rest
            .first()
            .is_some_and(|next| next.is_among(&NEGATIONS) && (rest.len() > 1 || !next.is_among(&["no"])))
}

/// Matches `typed` against a clause, and returns every position in the clause at which the match can end.
/// `advance(start, i, next)` must push onto `next` each position reachable by matching `typed[i]` from `start`.
fn follow(typed: &[Token], advance: &dyn Fn(usize, usize, &mut Vec<usize>)) -> Vec<usize> {
    (0..typed.len()).fold(vec![0], |starts, index| {
        let mut next = vec![];
        for start in starts {
            advance(start, index, &mut next);
        }
        next.sort_unstable();
        next.dedup();
        next
    })
}

/// Splits `text` into lower-case tokens. A number such as `-1.5` stays one token.
fn tokens(text: &str) -> Vec<Token> {
    let (text, mut all) = (text.to_lowercase().replace('…', " … "), vec![]);
    for piece in text.split(|letter: char| !letter.is_alphanumeric() && !"-−.…".contains(letter)) {
        match Quantity::parse(piece.trim_end_matches('.')) {
            Some(number) => all.push(Token::Number(number)),
            None => all.extend(piece.split(['-', '−', '.']).filter_map(Token::new)),
        }
    }
    all
}
