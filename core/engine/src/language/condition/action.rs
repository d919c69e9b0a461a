//! What a node does in one step: `n2 votes for n1`, `the leader sends a snapshot`, `a heartbeat to n3 is lost`.
//!
//! A protocol declares nothing for this. The phrases are those of its rules, its situations and its kinds of message.

use super::Condition;
use super::change::{Change, ChangeKind};
use super::grammar::{Grammar, is_over};
use super::lexicon::{Lexicon, Named, plain_words};
use super::literal::Literal;
use super::names::{NAME_WORDS_MAX, ends_leaf};
use super::stems::{BE, stem, stems};
use super::subject::{self, Subject};
use super::temporal::Repetition;
use crate::base::id::NodeId;
use crate::base::suggest::folded;
use crate::base::value::Phrase;
use crate::kernel::trace::{Effect, Trigger, Why};
use crate::language::resolve::Resolver;
use crate::language::selector::Cast;
use crate::language::words::Words;
use crate::run::vocabulary::SituationKind;

/// The most phrases that an action's meaning lists.
const LISTED_MAX: usize = 4;
/// Verbs that say too little without an object.
const VAGUE_VERBS: &str = "send receive keep start take give let tell ask find hear hold bring use";

#[derive(Debug, Clone)]
pub(super) enum Action {
    /// A rule fires that passes a situation's test.
    Situation(fn(&Why) -> bool),
    /// One of these rules fires, given by their ids, with these values at these indices.
    Rules(Vec<(&'static str, Vec<(usize, Literal)>)>),
    /// Something happens to a message of a kind, or of any. `peer` is the receiver of one that is sent, and else the sender.
    Message { event: MessageEvent, kind: Option<u8>, peer: Subject },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MessageEvent {
    Sent,
    Delivered,
    Lost,
}

impl Action {
    /// Returns the node that has done this in the resolver's step.
    pub(super) fn actor(&self, resolver: &Resolver<'_>) -> Option<NodeId> {
        let log = resolver.world.log();
        let record = log.record?;
        let is_done = match self {
            Self::Situation(test) => log.whys.iter().any(*test),
            Self::Rules(rules) => log.whys.iter().any(|why| {
                let fits = |(at, literal): &(usize, Literal)| {
                    literal.is_in(&Phrase::Value(why.values[*at]), resolver.roster())
                };
                rules.iter().any(|(id, values)| *id == why.rule.id && values.iter().all(fits))
            }),
            Self::Message { event, kind: wanted, peer } => {
                let fits =
                    |node, kind| wanted.is_none_or(|own| own == kind) && peer.nodes(resolver).contains(&node);
                match (event, record.trigger) {
                    (MessageEvent::Sent, _) => log
                        .effects
                        .iter()
                        .any(|own| matches!(*own, Effect::Sent { to, kind, .. } if fits(to, kind))),
                    (MessageEvent::Delivered, Trigger::Delivered { from, kind, .. })
                    | (MessageEvent::Lost, Trigger::Dropped { from, kind, .. }) => fits(from, kind),
                    _ => false,
                }
            }
        };
        record.node.or_else(|| resolver.world.actor()).filter(|_| is_done)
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

/// Parses what follows the subject in `n2 votes for n1` or `r1 receives a commit from t1`.
pub(super) fn read(grammar: Grammar<'_>, subject: &Subject, words: &mut Words<'_>) -> Option<Condition> {
    let (cast, lexicon) = (grammar.cast, grammar.lexicon?);
    // `everyone votes yes` cannot mean the coordinator too.
    if subject.is_everybody() && !cast.has_one_sort_of_node() {
        return None;
    }
    let named = words.take_span(NAME_WORDS_MAX, |text, next| {
        ends_leaf(next).then(|| of_situation(cast, lexicon, text))?
    });
    let (action, meaning) =
        named.or_else(|| words.attempt(|words| read_transfer(grammar, words))).or_else(|| {
            words.take_span(NAME_WORDS_MAX, |text, next| {
                ends_leaf(next).then(|| of_rules(cast, lexicon, text))?
            })
        })?;
    Some(match subject.negated() {
        Some(somebody) => Condition::Not(Box::new(action.by(&somebody).explained(meaning))),
        None if subject.is_one_node() => action.by(subject).explained(meaning),
        None => action.by(subject).explained(meaning + " The nodes may do so at different times."),
    })
}

/// Finds the situation `a candidate loses an election` for `loses an election`. In a passive name, another node may be the actor.
fn of_situation(cast: &Cast, lexicon: &Lexicon, text: &str) -> Option<(Action, String)> {
    let typed = plain_words(text).map(|_| stems(text)).filter(|typed| typed[0] != BE)?;
    let nouns = cast.vocabulary.nouns.iter().map(|(noun, _)| noun).chain(cast.meta.roles).chain(&["node"]);
    lexicon.names.iter().find_map(|(name, named)| {
        let (Named::Situation(index), [noun, rest @ ..]) = (named, &name[..]) else { return None };
        let situation = &cast.vocabulary.situations[*index];
        let SituationKind::Rule(test) = situation.kind else { return None };
        (rest == typed && nouns.clone().any(|own| stem(own) == *noun))
            .then(|| (Action::Situation(test), situation.definition()))
    })
}

/// Finds the rules whose summaries have a verb phrase that begins with a text.
fn of_rules(cast: &Cast, lexicon: &Lexicon, text: &str) -> Option<(Action, String)> {
    let typed = plain_words(text)
        .filter(|typed| !matches!(&typed[..], [(_, verb)] if stems(VAGUE_VERBS).contains(verb)))?;
    let (mut rules, mut listed, mut is_complete) = (vec![], vec![], false);
    for phrase in &lexicon.verb_phrases {
        let Some(found) = phrase.matches(cast, &typed) else { continue };
        is_complete |= found.is_complete;
        rules.push((phrase.rule.id, found.values));
        if !listed.iter().any(|own: &&str| phrase.text.starts_with(own)) {
            listed.push(&phrase.text);
        }
    }
    let more = if listed.len() > LISTED_MAX { ", or the like" } else { "" };
    listed.truncate(LISTED_MAX);
    let meaning =
        format!("“{text}”: This counts only steps whose sentence has “{}”{more}.", listed.join("” or “"));
    is_complete.then_some((Action::Rules(rules), meaning))
}

/// Parses `sends a prepare to r1` or `receives a message`.
fn read_transfer(grammar: Grammar<'_>, words: &mut Words<'_>) -> Option<(Action, String)> {
    let (event, preposition) = match words.take().to_lowercase().as_str() {
        "sends" | "send" | "sending" => (MessageEvent::Sent, "to"),
        "receives" | "receive" | "receiving" | "gets" | "get" | "getting" => {
            (MessageEvent::Delivered, "from")
        }
        _ => return None,
    };
    let kind = read_kind(grammar.cast, words)?;
    let peer = read_peer(grammar, words, preposition)?;
    is_over(words)
        .then(|| (Action::Message { event, kind, peer }, message_meaning(grammar.cast, event, kind)))
}

/// Parses `a heartbeat from n1 to n2 is lost` or `three messages arrive`.
pub(super) fn read_message_event(grammar: Grammar<'_>, words: &mut Words<'_>) -> Option<Condition> {
    const VERBS: [(&[&str], MessageEvent); 3] = [
        (&["is sent"], MessageEvent::Sent),
        (&["arrives", "is delivered", "is received"], MessageEvent::Delivered),
        (&["is lost", "is dropped", "goes missing"], MessageEvent::Lost),
    ];
    let times = subject::number(words).unwrap_or(1);
    let kind = read_kind(grammar.cast, words)?;
    let (from, to) = (read_peer(grammar, words, "from")?, read_peer(grammar, words, "to")?);
    let &(_, event) = VERBS.iter().find(|(verbs, _)| grammar.takes_phrase(words, verbs))?;
    let (actor, peer) = if event == MessageEvent::Sent { (from, to) } else { (to, from) };
    let once = Action::Message { event, kind, peer }.by(&actor).explained(message_meaning(
        grammar.cast,
        event,
        kind,
    ));
    match times {
        1 => Some(once),
        // Steps are counted, and one step can send several messages.
        2.. if event != MessageEvent::Sent => {
            Some(Condition::Repeats(Box::new(Repetition::new(once, Some(times)))))
        }
        _ => None,
    }
}

/// Parses `a prepare message`, `AppendEntries`, or `a message`, which gives no kind.
fn read_kind(cast: &Cast, words: &mut Words<'_>) -> Option<Option<u8>> {
    words.takes_any(&["a", "an", "the", "its"]);
    let kind = words.take_span(4, |text, _| {
        let (typed, mut kinds) = (folded(text), cast.meta.messages.iter());
        kinds.position(|kind| {
            kind.code == text
                || typed.strip_prefix(&folded(kind.name)).is_some_and(|rest| ["", "s"].contains(&rest))
        })
    });
    // `no message` is not a message of the kind `no`.
    let has_noun = kind.is_none_or(|at| cast.meta.messages[at].name != "no")
        && words.takes_any(&["message", "messages"]);
    (has_noun || kind.is_some()).then_some(kind.map(|at| at as u8))
}

/// Parses `to a follower`. Without the preposition, any node will do.
fn read_peer(grammar: Grammar<'_>, words: &mut Words<'_>, preposition: &str) -> Option<Subject> {
    if !words.takes(preposition) {
        return Some(Subject::somebody(words));
    }
    Subject::read(grammar, words).ok().filter(Subject::is_one_node)
}

fn message_meaning(cast: &Cast, event: MessageEvent, kind: Option<u8>) -> String {
    let kind = kind
        .map_or("any kind".into(), |at| format!("the kind “{}”", cast.meta.messages[usize::from(at)].name));
    let event = match event {
        MessageEvent::Sent => "sent",
        MessageEvent::Delivered => "delivered",
        MessageEvent::Lost => "lost: it is dropped, its link is cut, or its receiver is down",
    };
    format!("A message of {kind} is {event}.")
}
