//! The stems of all phrases that a protocol has: the names of its situations and anomalies, its labels, and what its rules say that
//! a node does. They are computed only for a condition that does not parse word for word.

use super::anomalies;
use super::literal::Literal;
use super::stems::{BE, significant_words, stem, stemmed_words, stems};
use crate::language::selector::Cast;
use crate::spec::rule::Wording;
use crate::view::AnomalyKind;

/// A verb phrase is complete before one of these stems.
const PREPOSITIONS: [&str; 17] = [
    "for", "to", "from", "on", "in", "into", "with", "without", "by", "at", "of", "among", "again", "and",
    "becaus", "although", "so",
];
/// Stands for a placeholder while a rule's summary is split into words.
const PLACEHOLDER: &str = "placeholder0";

pub(super) struct Lexicon {
    pub(super) names: Vec<(Vec<String>, Named)>,
    pub(super) labels: Vec<(Vec<String>, &'static str)>,
    pub(super) verb_phrases: Vec<VerbPhrase>,
}

/// What a name stands for.
#[derive(Clone, Copy)]
pub(super) enum Named {
    /// The situation with this index.
    Situation(usize),
    Anomaly(AnomalyKind),
}

/// A part of a rule's summary that says what the node does: `votes for {candidate}`.
pub(super) struct VerbPhrase {
    pub(super) rule: &'static Wording,
    /// The phrase with `…` for each placeholder.
    pub(super) text: String,
    tokens: Vec<Token>,
}

enum Token {
    Stem(String),
    /// The rule's value with this index.
    Value(usize),
}

/// How typed words match the beginning of a [`VerbPhrase`].
pub(super) struct Match {
    /// The values that were typed, by their index in the rule.
    pub(super) values: Vec<(usize, Literal)>,
    /// Whether the words make sense without the rest, as `votes` does, and `gives` of `gives up` does not.
    pub(super) is_complete: bool,
}

impl Lexicon {
    pub(super) fn new(cast: &Cast) -> Self {
        let mut names = vec![];
        for (index, situation) in cast.vocabulary.situations.iter().enumerate() {
            names.extend(situation.names.iter().map(|name| (stems(name), Named::Situation(index))));
        }
        for kind in &cast.anomalies {
            names.extend(anomalies::phrases(*kind).map(|name| (stems(name), Named::Anomaly(*kind))));
        }
        let labels = cast.vocabulary.values.iter().map(|spec| (stems(spec.label), spec.label)).collect();
        let rules = cast.meta.rules.iter().copied().flatten();
        Self { names, labels, verb_phrases: rules.flat_map(|rule| VerbPhrase::all_of(rule)).collect() }
    }
}

impl VerbPhrase {
    /// Returns the main clause of a rule's summary from each of its verbs on. What a node has, or has done earlier, is no action.
    fn all_of(rule: &'static Wording) -> Vec<Self> {
        let Some(summary) = rule.thought.strip_prefix("{me} ") else { return vec![] };
        let clause = summary.split(": ").next().unwrap_or(summary);
        let later = clause.match_indices(" and ").map(|(at, and)| &clause[at + and.len()..]);
        let has_verb = |rest: &&str| rest.split([' ', ',']).next().is_some_and(|word| word.ends_with('s'));
        let is_action = |own: &&str| {
            !["has ", "already ", "still ", "and ", "{"].iter().any(|start| own.starts_with(start))
        };
        std::iter::once(clause)
            .chain(later.filter(has_verb))
            .filter(is_action)
            .map(|own| Self::new(rule, own))
            .collect()
    }

    fn new(rule: &'static Wording, template: &str) -> Self {
        let pieces = || template.split(['{', '}']);
        let text = pieces().step_by(2).collect::<Vec<_>>().join("…");
        let mut values = pieces()
            .skip(1)
            .step_by(2)
            .map(|own| rule.values.iter().position(|name| own.split(':').next() == Some(name)));
        let tokens = stems(&text.replace('…', PLACEHOLDER)).into_iter().filter_map(|stem| {
            if stem == PLACEHOLDER { values.next()?.map(Token::Value) } else { Some(Token::Stem(stem)) }
        });
        Self { rule, tokens: tokens.collect(), text: text.replace("…’s", "the") }
    }

    /// Matches the result of [`stemmed_words`]. A placeholder takes a value, or a noun for any value, or is left out.
    pub(super) fn matches(&self, cast: &Cast, typed: &[(String, String)]) -> Option<Match> {
        let (mut values, mut tokens) = (vec![], self.tokens.iter());
        for (word, own) in typed {
            loop {
                match tokens.next()? {
                    Token::Stem(wanted) if wanted == own => {}
                    Token::Stem(_) => return None,
                    Token::Value(index) if cast.is_value(word) => {
                        values.push((*index, Literal::new(word.clone())))
                    }
                    Token::Value(index) if self.is_noun_for(*index, own) => {}
                    Token::Value(_) => continue,
                }
                break;
            }
        }
        let is_complete = match tokens.as_slice() {
            [] => true,
            // `learns` is not `learns nothing`, and `finds` is not `finds no majority`.
            [Token::Stem(next), rest @ ..]
                if next == "noth" || next == "not" || next == "no" && !rest.is_empty() =>
            {
                return None;
            }
            _ if typed.first()?.1 == BE => return None,
            [Token::Value(_), ..] => true,
            [Token::Stem(next), ..] => {
                !values.is_empty() || next == "no" || PREPOSITIONS.contains(&next.as_str())
            }
        };
        Some(Match { values, is_complete })
    }

    fn is_noun_for(&self, value: usize, noun: &str) -> bool {
        ["somebody", "something", self.rule.values[value]].iter().any(|own| stem(own) == noun)
    }
}

/// Returns a text's [`stemmed_words`], unless they would lose a unit, a sign, a decimal point or another symbol.
pub(super) fn plain_words(text: &str) -> Option<Vec<(String, String)>> {
    let is_plain =
        |letter: char| letter.is_alphanumeric() || letter.is_whitespace() || ",-'’“”…".contains(letter);
    (text.chars().all(is_plain)
        && !text.split_whitespace().any(|word| word == "s" || word.starts_with(['-', '\'', '’']))
        && significant_words(text).next().is_some())
    .then(|| stemmed_words(text))
}
