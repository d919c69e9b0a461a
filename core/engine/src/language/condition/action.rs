//! What a node does in one step: `n2 votes for n1`, `the leader sends a snapshot`, `a heartbeat to n3 is lost`.
//!
//! The phrases are those of a protocol's rules, its situations and its kinds of message, or of a program's sentences. A phrase covers
//! every rule whose summary or explanation contains the phrase, and the rules for which the protocol declares the phrase
//! (`ActionSpec`).

use super::atom::Atom;
use super::change::{Change, ChangeKind};
use super::comparison::Operand;
use super::grammar::{Grammar, Parsed};
use super::lexicon::{Lexicon, Match, Named, Origin, plain_words};
use super::literal::Literal;
use super::logs::has_entry;
use super::names::{NAME_WORDS_MAX, ends_leaf};
use super::sentence::Sentence;
use super::stems::{BE, stem, stems};
use super::subject::Subject;
use super::transfer::{self, Alias};
use super::{Condition, ConditionErrorKind, state, value};
use crate::base::id::NodeId;
use crate::base::member::Member;
use crate::base::value::Phrase;
use crate::kernel::OperationEvent;
use crate::kernel::trace::{Effect, Trigger, Why};
use crate::language::resolve::Resolver;
use crate::language::selector::{Cast, SelectorItem, name_prefix};
use crate::language::words::Words;
use crate::run::vocabulary::{SituationKind, SituationSpec};
use crate::spec::action::SENTENCE_RULE;

/// Maximum number of matching verb phrases that are listed when an action is explained to the user.
const LISTED_MAX: usize = 4;
/// Verbs that say too little without an object.
const VAGUE_VERBS: &str = "send receive keep start take give let tell ask find hear hold bring use";

#[derive(Debug, Clone)]
pub(super) enum Action {
    /// A rule fires that passes a situation's test.
    Situation(fn(&Why) -> bool),
    /// The node fires a protocol rule whose description matches the condition's verb phrase.
    Rules(Rules),
    /// A JavaScript program calls `node.why` with a text that matches this pattern.
    Says(Sentence),
    /// Something happens to a message of a kind, or of any. `peer` is the receiver of one that is sent, and else the sender.
    Message { event: MessageEvent, kind: Option<u8>, alias: Option<Alias>, peer: Subject },
}

/// The protocol rules whose descriptions match a verb phrase in a condition, such as `votes for n2`.
#[derive(Debug, Clone)]
pub(super) struct Rules {
    /// The user's verb phrase, with the verb inflected as in the rules' descriptions: `committing` becomes `commits`.
    pub(super) text: String,
    /// If `text` is the name of one of the protocol's `Situation`s, the function that tests a fired rule for it.
    situation: Option<fn(&Why) -> bool>,
    matches: Vec<Match>,
    /// For a phrase about one log entry, whether each node's copy already had the required status, such as committed, at the previous step.
    reached: Vec<bool>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MessageEvent {
    Sent,
    Delivered,
    Lost,
}

impl Action {
    /// Returns the node that performed this action in the current step, if any. Must be called at every step, because it tracks state.
    pub(super) fn actor(&mut self, resolver: &Resolver<'_>) -> Option<NodeId> {
        let log = resolver.world.log();
        let actor = log.record.and_then(|record| record.node.or_else(|| resolver.world.actor()));
        let is_done = match self {
            Self::Situation(test) => log.whys.iter().any(*test),
            Self::Rules(rules) => rules.observe(resolver, actor),
            Self::Says(sentence) => log
                .texts
                .iter()
                .any(|own| log.whys[own.index].rule.id == SENTENCE_RULE && sentence.is_in(&own.text)),
            Self::Message { event, kind: wanted, alias, peer } => {
                let fits = |node, kind| {
                    (wanted.is_none_or(|own| own == kind) || *alias == Some(Alias::Kind(kind)))
                        && peer.nodes(resolver).contains(&node)
                };
                match (*event, log.record?.trigger) {
                    (MessageEvent::Sent, _) => log
                        .effects
                        .iter()
                        .any(|own| matches!(*own, Effect::Sent { to, kind, .. } if fits(to, kind))),
                    (MessageEvent::Delivered, Trigger::Delivered { from, kind, .. })
                    | (MessageEvent::Lost, Trigger::Dropped { from, kind, .. }) => fits(from, kind),
                    (MessageEvent::Delivered, _) => log.operations.iter().any(|own| {
                        let OperationEvent::Invoked { operation, .. } = own else { return false };
                        *alias == Some(Alias::Request(operation.operation))
                    }),
                    _ => false,
                }
            }
        };
        actor.filter(|_| is_done)
    }

    /// Returns the literal values that the user wrote in the action's phrase.
    pub(super) fn literals(&self) -> Vec<&Literal> {
        match self {
            Self::Rules(rules) => {
                rules.matches.iter().take(1).flat_map(|own| &own.values).map(|(_, own)| own).collect()
            }
            Self::Says(sentence) => sentence.values.iter().collect(),
            Self::Situation(_) | Self::Message { .. } => vec![],
        }
    }

    /// Returns whether the node has the subject's role after the step: a follower becomes a candidate, and then sends.
    pub(super) const fn is_in_new_role(&self) -> bool {
        matches!(self, Self::Message { event: MessageEvent::Sent, .. })
    }

    /// Returns the condition that a subject does this.
    pub(super) fn by(self, subject: &Subject) -> Condition {
        Condition::Change(Change::new(subject.clone().any_in_role(), ChangeKind::Does(self)))
    }
}

impl Rules {
    /// Observes a step, and returns whether one of the rules has fired in that step.
    fn observe(&mut self, resolver: &Resolver<'_>, actor: Option<NodeId>) -> bool {
        let before = std::mem::take(&mut self.reached);
        if let Some((index, stage)) = self.matches.iter().find_map(|own| own.entry) {
            self.reached.extend(resolver.nodes().map(|node| has_entry(resolver.world, node, index, stage)));
        }
        let has_advanced =
            actor.is_some_and(|node| before.get(node.index()) == Some(&false) && self.reached[node.index()]);
        resolver.world.log().whys.iter().any(|why| {
            let fits = |(at, literal): &(usize, Literal)| {
                literal.is_in(&Phrase::Value(why.values[*at]), resolver.roster())
            };
            self.situation.is_some_and(|test| test(why))
                || self.matches.iter().any(|own| {
                    own.rule == why.rule.id
                        && own.values.iter().all(fits)
                        && (own.actor.is_none() || own.actor == actor)
                        && (own.entry.is_none() || has_advanced)
                })
        })
    }
}

/// Parses what follows the subject in `n2 votes for n1` or `r1 receives a commit from t1`.
pub(super) fn read(
    grammar: Grammar<'_>,
    subject: &Subject,
    words: &mut Words<'_>,
) -> Option<Parsed<Condition>> {
    let (cast, lexicon, place) = (grammar.cast, grammar.lexicon?, words.place());
    // `everyone votes yes` cannot mean the coordinator too.
    if subject.is_everybody() && !cast.has_one_sort_of_node() {
        return None;
    }
    let text = words.look_ahead(|words| words.take_until(&["and"]));
    let declared = declared_wording(cast, lexicon, &text);
    let message = words.attempt(|words| {
        transfer::read(grammar, words).filter(|(action, _)| {
            of_situation(cast, lexicon, subject, &text).is_none()
                && (declared.is_none() || transfer::wrong_route(cast, subject, action).is_none())
        })
    });
    if let (Some((Action::Message { kind: Some(kind), .. }, _)), Some(step)) = (&message, declared) {
        let receipt = format!("receives a {} message", cast.meta.messages[usize::from(*kind)].name);
        let error = place
            .error(format!("“{text}” can mean a step or a message"))
            .of_kind(ConditionErrorKind::Ambiguous);
        return Some(Err(error.suggesting(&text, Some(step)).suggesting(&text, Some(&receipt))));
    }
    let (action, meaning) = message.or_else(|| {
        words.take_span(NAME_WORDS_MAX, |text, next| {
            ends_leaf(next)
                .then(|| of_rules(cast, lexicon, subject, text).or_else(|| of_program(cast, lexicon, text)))?
        })
    })?;
    Some(Ok(match subject.negated() {
        Some(somebody) => Condition::Not(Box::new(action.by(&somebody).explained(meaning))),
        None if subject.is_one_node() => action.by(subject).explained(meaning),
        None => action.by(subject).explained(meaning + " The nodes may do so at different times."),
    }))
}

/// Returns whether to parse the next words as a program's `node.why` text rather than as a built-in node state. That is so if
/// both match but the state is impossible in this system, such as `steps down` in a system without leaders.
pub(super) fn replaces_state(grammar: Grammar<'_>, subject: &Subject, words: &mut Words<'_>) -> bool {
    let cast = grammar.cast;
    !cast.vocabulary.program.sentences.is_empty()
        && words
            .look_ahead(|words| state::read(grammar, subject.clone(), words))
            .is_ok_and(|own| own.check_declared(cast).is_err())
        && of_program(cast, &Lexicon::new(cast), &words.look_ahead(|words| words.take_until(&["and"])))
            .is_some()
}

/// Returns whether to parse the next words as a program's `node.why` text rather than as the value of a field. That is so if both match,
/// but the field's name is inexact and the program has no such value: `holds the write back` does not compare `writes` with `back`.
pub(super) fn replaces_value(grammar: Grammar<'_>, subject: &Subject, words: &mut Words<'_>) -> bool {
    let cast = grammar.cast;
    let Some(lexicon) = grammar.lexicon.filter(|_| cast.meta.is_program()) else { return false };
    let text = words.look_ahead(|words| words.take_until(&["and"]));
    let mut read = |grammar: Grammar<'_>| {
        words.look_ahead(|words| value::read_after_subject(grammar, subject.clone(), words))?.ok()
    };
    let Some(Condition::Atom(Atom::Value(comparison))) = read(grammar) else { return false };
    let is_unknown = |literal: &Literal| {
        let word = literal.text.split(' ').next().unwrap_or_default();
        let mut known =
            cast.vocabulary.program.words.iter().map(String::as_str).chain(["true", "false", "null"]);
        word.chars().all(char::is_alphabetic) && !known.any(|own| own.eq_ignore_ascii_case(word))
    };
    matches!(&comparison.operand, Operand::Literals(all) if all.iter().all(is_unknown))
        && read(grammar.word_for_word()).is_none()
        && of_program(cast, lexicon, &text).is_some()
}

/// If `text` is a declared synonym for a rule, returns the rule's own verb phrase: `gets the lock` gives `acquires lock`.
fn declared_wording<'l>(cast: &Cast, lexicon: &'l Lexicon, text: &str) -> Option<&'l str> {
    let (typed, phrases) = (plain_words(text)?, || lexicon.rule_phrases.iter());
    let found = phrases()
        .filter(|own| own.origin == Origin::Declaration)
        .find_map(|own| own.matches(cast, &typed))?;
    phrases().find(|own| own.rule.id == found.rule).map(|own| own.text.trim_end_matches(" …"))
}

/// Finds the situation `a candidate loses an election` for `loses an election`. In a passive name, another node may be the actor.
fn of_situation<'c>(
    cast: &'c Cast,
    lexicon: &Lexicon,
    subject: &Subject,
    text: &str,
) -> Option<&'c SituationSpec> {
    let typed = plain_words(text).map(|_| stems(text)).filter(|typed| typed[0] != BE)?;
    // `r1 decides` is not `the coordinator decides`.
    let may_be_subject = |noun: &String| {
        let mut declared = cast.vocabulary.nouns.iter().filter(|(own, _)| stem(own) == *noun).peekable();
        if declared.peek().is_none() {
            return cast.meta.roles.iter().chain(&["node"]).any(|own| stem(own) == *noun);
        }
        declared
            .any(|(_, prefix)| subject.candidates(cast).iter().any(|own| name_prefix(&own.name) == *prefix))
    };
    lexicon.names.iter().find_map(|(name, named)| {
        let (Named::Situation(index), [noun, rest @ ..]) = (named, &name[..]) else { return None };
        let situation = &cast.vocabulary.situations[*index];
        (matches!(situation.kind, SituationKind::Rule(_)) && rest == typed && may_be_subject(noun))
            .then_some(situation)
    })
}

/// Builds an action from the `Situation` named `text` and the rules whose verb phrase starts with `text`.
/// Returns it with an explanation for the user, or `None` if `text` matches nothing or is too vague.
fn of_rules(cast: &Cast, lexicon: &Lexicon, subject: &Subject, text: &str) -> Option<(Action, String)> {
    let (typed, named) = (plain_words(text)?, of_situation(cast, lexicon, subject, text));
    let (mut matches, mut listed, mut is_complete) = (vec![], vec![], false);
    for phrase in &lexicon.rule_phrases {
        let is_addition = named.is_some() || phrase.origin == Origin::Explanation;
        let Some(found) = phrase.matches(cast, &typed).filter(|own| own.is_complete || !is_addition) else {
            continue;
        };
        is_complete |= found.is_complete && !is_addition;
        let is_known = matches.iter().any(|own: &Match| own.rule == found.rule);
        if !is_known && !listed.iter().any(|own: &&str| phrase.text.starts_with(own)) {
            listed.push(&phrase.text);
        }
        matches.push(found);
    }
    let is_vague = || matches!(&typed[..], [(_, verb)] if stems(VAGUE_VERBS).contains(verb));
    if named.is_none() && (!is_complete || is_vague()) {
        return None;
    }
    let more = if listed.len() > LISTED_MAX { ", or the like" } else { "" };
    listed.truncate(LISTED_MAX);
    let steps = format!("steps in which the node “{}”{more}.", listed.join("” or “"));
    let meaning = match named {
        Some(own) if listed.is_empty() => own.definition(),
        Some(own) => format!("{} This includes all {steps}", own.definition()),
        None => format!("“{text}”: This counts only {steps}"),
    };
    let situation =
        named.and_then(|own| if let SituationKind::Rule(test) = own.kind { Some(test) } else { None });
    let (verb, rest) = text.split_at(text.find(' ').unwrap_or(text.len()));
    let own_verb =
        listed.iter().filter_map(|own| own.split([' ', ',']).next()).find(|own| stem(own) == stem(verb));
    let text = [own_verb.unwrap_or(verb), rest].concat();
    Some((Action::Rules(Rules { text, situation, matches, reached: vec![] }), meaning))
}

fn of_program(cast: &Cast, lexicon: &Lexicon, text: &str) -> Option<(Action, String)> {
    let sentence = Sentence::read(cast, &lexicon.templates, text)?;
    Some((
        Action::Says(sentence),
        format!("“{text}”: This counts only steps that the program explains with these words."),
    ))
}

impl Subject {
    /// Returns every node that this noun phrase could refer to at some step of a run.
    pub(super) fn candidates<'c>(&self, cast: &'c Cast) -> Vec<&'c Member> {
        let may_be = |at: usize, member: &Member| {
            self.selector.items.iter().any(|item| match item {
                SelectorItem::Node(node) => node.index() == at,
                SelectorItem::All(Some(kind)) | SelectorItem::OfKind(Some(kind), _) => *kind == member.kind,
                _ => true,
            })
        };
        cast.members.iter().enumerate().filter(|(at, own)| may_be(*at, own)).map(|(_, own)| own).collect()
    }
}
