//! The stems of all phrases that a protocol has: the names of its situations and anomalies, its labels, and what its rules say that
//! a node does. They are computed only for a condition that does not parse word for word.

use super::anomalies;
use super::literal::Literal;
use super::sentence::Template;
use super::stems::{BE, significant_words, stem, stemmed_words, stems};
use crate::base::id::NodeId;
use crate::language::selector::Cast;
use crate::spec::action::ActionSpec;
use crate::spec::rule::Wording;
use crate::stored::reworded::{Rewording, earlier_wordings};
use crate::view::AnomalySpec;

/// A verb phrase is complete before one of these stems.
pub(super) const PREPOSITIONS: [&str; 17] = [
    "for", "to", "from", "on", "in", "into", "with", "without", "by", "at", "of", "among", "again", "and",
    "becaus", "although", "so",
];
/// Stands for a placeholder while a rule's summary is split into words.
const PLACEHOLDER: &str = "placeholder0";

pub(super) struct Lexicon {
    pub(super) names: Vec<(Vec<String>, Named)>,
    pub(super) labels: Vec<(Vec<String>, &'static str)>,
    /// The verb phrases, such as `votes for …`, that can be suggested after a node's name.
    pub(super) verb_phrases: Vec<VerbPhrase>,
    pub(super) rule_phrases: Vec<RulePhrase>,
    /// The clauses of the texts that a JavaScript program passes to `node.why`.
    pub(super) templates: Vec<Template>,
}

/// What a name stands for.
#[derive(Clone, Copy)]
pub(super) enum Named {
    /// The situation with this index.
    Situation(usize),
    Anomaly(AnomalySpec),
}

/// A part of a sentence that says what the node does.
pub(super) struct VerbPhrase {
    /// The phrase with `…` for each placeholder.
    pub(super) text: String,
}

/// A verb phrase that describes a rule: `votes for {candidate}`.
pub(super) struct RulePhrase {
    pub(super) rule: &'static Wording,
    pub(super) origin: Origin,
    /// The phrase with `…` for each placeholder.
    pub(super) text: String,
    tokens: Vec<Token>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Summary,
    /// The phrase comes from the rule's full explanation, `Wording::says`. It can add matching rules to an action, but cannot define one alone.
    Explanation,
    /// The phrase is declared in an [`ActionSpec`].
    Declaration,
}

enum Token {
    Stem(String),
    /// The rule's value with this index.
    Value(usize),
    /// The placeholder `{me}`: the node at which the rule fires.
    Actor,
    /// A placeholder for the index of a log entry that reaches the given status, such as `committed`.
    Entry(&'static str),
}

/// The result of matching the user's words against the start of a [`RulePhrase`].
#[derive(Debug, Clone, Default)]
pub(super) struct Match {
    /// The id of the rule.
    pub(super) rule: &'static str,
    /// The node that the user named in place of `{me}`, if any. The rule must fire at that node.
    pub(super) actor: Option<NodeId>,
    /// The log index that the user named, if any, and the status that its entry must reach, such as `committed`.
    pub(super) entry: Option<(u64, &'static str)>,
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
        for spec in cast.anomalies_of_all_modes() {
            names.extend(anomalies::phrases(spec).map(|name| (stems(name), Named::Anomaly(spec))));
        }
        let labels = cast.vocabulary.values.iter().map(|spec| (stems(spec.label), spec.label)).collect();
        let rules = cast.meta.rules.iter().copied().flatten();
        let rule_phrases: Vec<_> = rules.flat_map(|rule| RulePhrase::all_of(cast, rule)).collect();
        let of_program = cast.vocabulary.program.sentences.iter().flat_map(|own| clauses(own));
        let of_program: Vec<_> = of_program.filter(|own| own.starts_with(char::is_alphabetic)).collect();
        let of_rules = rule_phrases.iter().filter(|own| own.origin != Origin::Explanation);
        let texts = of_rules.map(|own| own.text.as_str()).chain(of_program.iter().copied().map(main_clause));
        let verb_phrases = texts.map(|text| VerbPhrase { text: text.into() }).collect();
        let mut templates: Vec<_> = of_program.into_iter().map(Template::new).collect();
        // Earlier wordings are accepted, but never suggested.
        for text in Rewording::all_of(cast.meta.slug).into_iter().flat_map(Rewording::templates) {
            if text.starts_with(char::is_alphabetic) {
                templates.extend(clauses(&text).into_iter().map(Template::new));
            }
        }
        Self { names, labels, verb_phrases, rule_phrases, templates }
    }
}

impl RulePhrase {
    /// Returns the verb phrases that describe what `rule` does, in its current, earlier and declared wordings.
    fn all_of(cast: &Cast, rule: &'static Wording) -> Vec<Self> {
        let mut all = Self::of_sentences(rule, [rule.summary, rule.text]);
        let current_text = all.first().map(|own| own.text.clone());
        for earlier in earlier_wordings(cast.meta.slug, rule.id) {
            // An earlier wording is accepted, but answers and suggestions show the current wording.
            let phrases = Self::of_sentences(rule, earlier).into_iter();
            all.extend(phrases.map(|own| Self { text: current_text.clone().unwrap_or(own.text), ..own }));
        }
        for spec in cast.vocabulary.actions {
            let (phrase, rules, stage) = match *spec {
                ActionSpec::Implied { phrase, rules } => (phrase, rules, ""),
                ActionSpec::Advances { phrase, rules, stage } => (phrase, rules, stage),
                ActionSpec::Route { .. } | ActionSpec::Subkind { .. } => continue,
            };
            all.extend(rules.contains(&rule.id).then(|| Self::new(rule, Origin::Declaration, phrase, stage)));
        }
        all
    }

    /// Returns the verb phrases of a summary and an explanation, skipping clauses about a state or the past, such as `has …` or `voted yes`.
    fn of_sentences(rule: &'static Wording, [summary, explanation]: [&str; 2]) -> Vec<Self> {
        let is_action = |own: &&str| {
            !["has ", "already ", "still ", "and ", "{"].iter().any(|start| own.starts_with(start))
        };
        let mut all = vec![];
        for (sentence, origin) in [(summary, Origin::Summary), (explanation, Origin::Explanation)] {
            let predicate = main_clause(sentence.strip_prefix("{me} ").unwrap_or(sentence));
            let actions = clauses(predicate).into_iter().filter(is_action);
            // An explanation may begin with an earlier step: `voted yes`.
            let actions = actions
                .filter(|own| sentence.starts_with("{me}") && (origin == Origin::Summary || has_verb(own)));
            all.extend(actions.map(|own| Self::new(rule, origin, own, "")));
        }
        all
    }

    fn new(rule: &'static Wording, origin: Origin, template: &str, stage: &'static str) -> Self {
        let pieces = || template.split(['{', '}']);
        let text = pieces().step_by(2).collect::<Vec<_>>().join("…");
        let mut placeholders = pieces().skip(1).step_by(2).map(|own| match own {
            "" => Some(Token::Entry(stage)),
            "me" => Some(Token::Actor),
            _ => rule.values.iter().position(|name| own.split(':').next() == Some(name)).map(Token::Value),
        });
        let tokens = stems(&text.replace('…', PLACEHOLDER)).into_iter().filter_map(|stem| {
            if stem == PLACEHOLDER { placeholders.next()? } else { Some(Token::Stem(stem)) }
        });
        Self { rule, origin, tokens: tokens.collect(), text: text.replace("…’s", "the") }
    }

    /// Matches the result of [`stemmed_words`]. A placeholder takes a value, or a noun for any value, or is left out.
    pub(super) fn matches(&self, cast: &Cast, typed: &[(String, String)]) -> Option<Match> {
        let (mut found, mut tokens) = (Match { rule: self.rule.id, ..Match::default() }, self.tokens.iter());
        for (word, own) in typed {
            loop {
                match tokens.next()? {
                    Token::Stem(wanted) if wanted == own => {}
                    Token::Stem(_) => return None,
                    Token::Value(index) if cast.is_value(word) => {
                        found.values.push((*index, Literal::in_cast(cast, word.clone())));
                    }
                    Token::Value(index) if self.is_noun_for(*index, own) => {}
                    Token::Value(_) => continue,
                    Token::Actor => found.actor = Some(cast.node(word)?),
                    Token::Entry(stage) => found.entry = Some((word.parse().ok()?, *stage)),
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
            [Token::Value(_) | Token::Actor | Token::Entry(_), ..] => true,
            [Token::Stem(next), ..] => {
                !found.values.is_empty() || next == "no" || PREPOSITIONS.contains(&next.as_str())
            }
        };
        Some(Match { is_complete, ..found })
    }

    fn is_noun_for(&self, value: usize, noun: &str) -> bool {
        ["somebody", "something", self.rule.values[value]].iter().any(|own| stem(own) == noun)
    }
}

/// Returns the verb phrase `predicate`, and each suffix that starts at a later clause's verb: `times out, so it retries` also gives `retries`.
pub(super) fn clauses(predicate: &str) -> Vec<&str> {
    let mut all = vec![predicate];
    for (at, _) in predicate.match_indices(' ') {
        let (before, rest) = (&predicate[..at], &predicate[at + 1..]);
        let is_joint = [" and", " but", " so", " then", ",", ";"].iter().any(|own| before.ends_with(own));
        let clause = match rest.strip_prefix("it ") {
            Some(clause) if is_joint || before.ends_with(':') => clause,
            _ if is_joint => rest,
            _ => continue,
        };
        all.extend(Some(clause.trim_start_matches("now ")).filter(|own| has_verb(own)));
    }
    all
}

/// Returns whether the first word looks like a verb in the third person.
fn has_verb(clause: &str) -> bool {
    let first = clause.split([' ', ',', ':', '.']).next().unwrap_or(clause);
    first.ends_with('s') && !["as", "its", "this"].contains(&first)
}

/// Returns the part of `sentence` before the first `: `, which drops the reason that follows.
fn main_clause(sentence: &str) -> &str {
    sentence.split(": ").next().unwrap_or(sentence)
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
