//! Parses node selectors: `n1, n2`, `the last follower`, `servers but n3`.

use super::resolve::singular;
use super::selector::{Cast, EVERYBODY, KINDS, Pick, Selector, SelectorItem};
use super::words::{ARROWS, Words, is_among};
use super::{ConditionErrorKind, ParseError};
use crate::base::id::NodeId;
use crate::base::member::{Member, MemberKind};
use crate::base::suggest::nearest;

/// Words that choose among several nodes.
const PICKS: [(&str, Pick); 15] = [
    ("first", Pick::Nth(0)),
    ("second", Pick::Nth(1)),
    ("third", Pick::Nth(2)),
    ("last", Pick::Last),
    ("every", Pick::Every),
    ("each", Pick::Every),
    ("both", Pick::Every),
    ("a", Pick::Any(1)),
    ("an", Pick::Any(1)),
    ("any", Pick::Any(1)),
    ("one", Pick::Any(1)),
    ("two", Pick::Any(2)),
    ("three", Pick::Any(3)),
    ("four", Pick::Any(4)),
    ("five", Pick::Any(5)),
];
/// Nouns for nodes, where the protocol has no role of that name.
const NOUNS: [(&str, Option<MemberKind>); 4] = [
    ("server", Some(MemberKind::Server)),
    ("replica", Some(MemberKind::Server)),
    ("client", Some(MemberKind::Client)),
    ("node", None),
];
/// Roles that never change, and whose first letter starts the node's name.
const FIXED_ROLES: [&str; 4] = ["proposer", "acceptor", "learner", "process"];

/// The context of a list of nodes, which decides where the list ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Context {
    Plain,
    /// No other node follows, so spaces may separate names.
    Spaced,
    /// A name that follows is not part of it.
    BeforeName,
    /// “And” may begin the next condition.
    EndOfCondition,
}

impl Cast {
    /// Reads one or more nodes: `leader, n2 and c1`, `servers but n3`.
    pub(super) fn selector(&self, words: &mut Words<'_>) -> Result<Selector, ParseError> {
        self.read(words, Context::Plain)
    }

    /// Like [`Self::actor`], where a name that follows is not part of the selector: `call the client c2`.
    pub(super) fn actor_before_name(&self, words: &mut Words<'_>) -> Result<Selector, ParseError> {
        refuse_somebody(words)?;
        self.read(words, Context::BeforeName)
    }

    /// Parses the subject or target of a command. Rejects `somebody`, which is valid only in conditions.
    pub(super) fn actor(&self, words: &mut Words<'_>) -> Result<Selector, ParseError> {
        refuse_somebody(words)?;
        self.selector(words)
    }

    /// Like [`Self::actor`], where no other selector follows, so that spaces may separate names: `crash n1 n2`.
    pub(super) fn actors(&self, words: &mut Words<'_>) -> Result<Selector, ParseError> {
        refuse_somebody(words)?;
        self.read(words, Context::Spaced)
    }

    /// Reads nodes at the end of a condition, where “and” may begin the next condition.
    pub(super) fn last_selector(&self, words: &mut Words<'_>) -> Result<Selector, ParseError> {
        self.read(words, Context::EndOfCondition)
    }

    /// Consumes the separator after the item `last`, and returns whether the list continues.
    fn list_continues(&self, words: &mut Words<'_>, context: Context, last: Option<&SelectorItem>) -> bool {
        let and_node = |words: &mut Words<'_>| {
            words.takes_any(&[", and", "and"]).then_some(())?;
            let predicates = [&["is", "are", "everywhere"][..], &ARROWS].concat();
            let is_condition =
                context == Context::EndOfCondition && words.has_before(&predicates, &["and", "saying"], 64);
            (!is_condition
                && (self.nodes_in(words.peek()).is_some()
                    || words.look_ahead(|words| self.item(words).is_ok())))
            .then_some(())
        };
        let is_spaced = context == Context::Spaced
            && matches!(last, Some(SelectorItem::Node(_)))
            && self.node(words.peek()).is_some();
        is_spaced || words.attempt(and_node).is_some() || words.takes(",")
    }

    /// Takes a noun and a name or a number, such as `node n2` or `acceptor 1`, if that is exactly one node.
    fn numbered(&self, words: &mut Words<'_>) -> Option<NodeId> {
        let noun = words.take().to_ascii_lowercase();
        let kind = NOUNS
            .iter()
            .find(|(known, _)| *known == noun)
            .map(|(_, kind)| kind.unwrap_or(MemberKind::Server));
        let is_fixed_role = FIXED_ROLES.contains(&noun.as_str());
        if (kind.is_none() && !is_fixed_role) || self.called(&noun).is_some() {
            return None;
        }
        let name = words.take();
        let fits = |own: &&Member| {
            own.name.trim_start_matches(char::is_alphabetic) == name
                && kind.map_or_else(|| own.name.starts_with(&noun[..1]), |kind| kind == own.kind)
        };
        match self.members.iter().filter(fits).collect::<Vec<_>>()[..] {
            [own] => self.node(&own.name),
            _ => self.node(name),
        }
    }

    fn read(&self, words: &mut Words<'_>, context: Context) -> Result<Selector, ParseError> {
        let place = words.place();
        let list = |words: &mut Words<'_>| {
            let mut items = vec![];
            loop {
                if let Some(nodes) = self.range(words.peek()).or_else(|| self.nodes_in(words.peek())) {
                    words.take();
                    items.extend(nodes.into_iter().map(SelectorItem::Node));
                } else {
                    let numbered = words
                        .attempt(|words| self.numbered(words).filter(|_| context != Context::BeforeName));
                    items.push(
                        numbered.map_or_else(|| self.item(words), |node| Ok(SelectorItem::Node(node)))?,
                    );
                }
                if !self.list_continues(words, context, items.last()) {
                    return Ok(items);
                }
            }
        };
        let has_bracket = words.takes_any(&["{", "["]);
        let items = list(words)?;
        let has_exception = words.takes_any(&["but", "except for", "except"]);
        let but = if has_exception { list(words)? } else { vec![] };
        if has_bracket && !words.takes_any(&["}", "]"]) {
            return Err(words.wanted("a closing bracket"));
        }
        Ok(Selector { place, items, but })
    }

    /// Returns the nodes in `n1-n3` or `n1..n3`.
    pub(super) fn range(&self, word: &str) -> Option<Vec<NodeId>> {
        let (first, last) = ["..", "-", "–"].iter().find_map(|between| word.split_once(between))?;
        let (first, last) = (self.node(first)?.index(), self.node(last)?.index());
        (first <= last && self.called(word).is_none()).then(|| (first..=last).map(NodeId::at).collect())
    }

    fn item(&self, words: &mut Words<'_>) -> Result<SelectorItem, ParseError> {
        words.takes("the");
        let kind =
            |words: &mut Words<'_>| KINDS.iter().find(|(name, _)| words.takes(name)).map(|(_, kind)| *kind);
        if words.takes("nobody") {
            return Ok(SelectorItem::Role(String::new(), Pick::Every));
        }
        if words.takes_any(&["everybody else", "everyone else", "others"]) {
            return Ok(SelectorItem::Others(None));
        }
        if words.takes_any(&EVERYBODY) {
            return Ok(SelectorItem::All(None));
        }
        if words.takes("other") {
            return Ok(match kind(words).map(Some).or_else(|| self.noun(words)) {
                Some(kind) => SelectorItem::Others(kind),
                None => SelectorItem::OthersInRole(self.role_name(words)?),
            });
        }
        if let Some(kind) = kind(words) {
            return Ok(SelectorItem::All(Some(kind)));
        }
        if let Some(node) = self.node(words.peek()).filter(|_| !self.is_article_next(words)) {
            words.take();
            return Ok(SelectorItem::Node(node));
        }
        if let Some(name) = self.called(words.peek()) {
            words.take();
            return Ok(SelectorItem::Called(name.clone()));
        }
        self.described(words)
    }

    /// Returns whether the next word is the article of a role or a noun, as in `a leader`. A node may be named `A` too.
    pub(super) fn is_article_next(&self, words: &mut Words<'_>) -> bool {
        // In `fire A leader check` and `n1 -> A coordinator`, a timer or a kind of message follows the name.
        let is_before_label = words.peek() == "A"
            && (is_among(words.previous(), &ARROWS)
                || is_among(words.previous(), &["fire", "trigger", "to"]));
        !is_before_label
            && words.look_ahead(|words| {
                let nouns = NOUNS.iter().map(|(noun, _)| *noun).chain(["leader", "crashed", "paused"]);
                words.takes("a") && words.take_longest(self.meta.roles.iter().copied().chain(nouns)).is_some()
            })
    }

    /// Parses nodes given by role or kind: `last follower`, `all servers`, `two nodes`.
    fn described(&self, words: &mut Words<'_>) -> Result<SelectorItem, ParseError> {
        if words.takes("rest") {
            return Ok(SelectorItem::Others(None));
        }
        // `all ready` is a role.
        let is_role = self.meta.roles.iter().any(|role| words.is_next(role));
        let is_all = !is_role && words.takes_any(&["all of the", "all the", "all"]);
        if is_all && words.is_at(0, &["other", "others"]) {
            return self.item(words);
        }
        let count = words.peek().parse().ok().filter(|count| *count > 0 && !words.peek_at(1).is_empty());
        let pick = match count {
            _ if is_all => Some(Pick::Every),
            _ if is_role => None,
            Some(count) => {
                words.take();
                Some(Pick::Any(count))
            }
            None => PICKS.iter().find(|(word, _)| words.takes(word)).map(|(_, pick)| *pick),
        };
        if matches!(pick, Some(Pick::Any(_))) {
            words.takes("of the");
        }
        let is_plural = singular(words.peek()).is_some();
        if let Some(kind) = self.noun(words) {
            return Ok(match pick.unwrap_or(if is_plural { Pick::Every } else { Pick::One }) {
                Pick::Every => SelectorItem::All(kind),
                // In `crash a node` or `cut a node`, the node is a server.
                pick => SelectorItem::OfKind(kind.or(Some(MemberKind::Server)), pick),
            });
        }
        if is_all && !self.is_role(words.peek()) && !self.meta.roles.iter().any(|role| words.is_next(role)) {
            return Ok(SelectorItem::All(None));
        }
        let role = self.role_name(words)?;
        let has_noun =
            is_among(&role, &["crashed", "paused"]) && words.takes_any(&["nodes", "servers", "ones"]);
        Ok(SelectorItem::Role(role, pick.unwrap_or(if has_noun { Pick::Every } else { Pick::One })))
    }

    /// Takes a noun for nodes that is no role of the protocol, and returns their kind.
    fn noun(&self, words: &mut Words<'_>) -> Option<Option<MemberKind>> {
        let one = singular(words.peek()).unwrap_or_else(|| words.peek().to_ascii_lowercase());
        let (_, kind) = NOUNS.iter().find(|(noun, _)| *noun == one && !self.meta.has_role(noun))?;
        words.take();
        Some(*kind)
    }

    fn role_name(&self, words: &mut Words<'_>) -> Result<String, ParseError> {
        let (place, word) = (words.place(), words.peek());
        let is_word =
            word.starts_with(char::is_alphabetic) && !word.ends_with(|letter: char| letter.is_ascii_digit());
        if !is_word {
            let role = self.meta.roles.first().unwrap_or(&"leader");
            let error = words.wanted(&format!("somebody: {}, or a role such as {role}", self.names()));
            return Err(error
                .of_kind(ConditionErrorKind::UnknownName)
                .suggesting(word, self.similar_name(word)));
        }
        // A role may have several words: `lock service`.
        let known = words.take_longest(self.meta.roles.iter().copied());
        let role = known.map_or_else(|| words.take(), |at| self.meta.roles[at]);
        self.role(place, role, &[])?;
        Ok(role.to_ascii_lowercase())
    }

    /// For an unknown name, suggests the node with the same number: `r1` for `n1`, `c2` for `client2`.
    pub(super) fn similar_name(&self, word: &str) -> Option<&str> {
        let number =
            |name: &str| name.trim_start_matches(|letter: char| !letter.is_ascii_digit()).parse::<u64>().ok();
        let Some(wanted) = number(word) else {
            return nearest(word, self.called.iter().map(String::as_str));
        };
        let initial = word.chars().next().unwrap_or_default().to_ascii_lowercase();
        let names = || self.members.iter().map(|own| &own.name);
        // If names with this letter exist, only the number is wrong.
        let has_initial = names().any(|name| name.starts_with(initial));
        let found =
            names().find(|name| number(name) == Some(wanted) && (!has_initial || name.starts_with(initial)));
        found.map(String::as_str)
    }
}

fn refuse_somebody(words: &Words<'_>) -> Result<(), ParseError> {
    if words.is_at(0, &["somebody", "anybody"]) {
        return Err(words.wanted("a name, a role or everybody: “somebody” stands only after “until”"));
    }
    Ok(())
}
