//! The subject of a condition: some nodes, and how many of them must satisfy it.

use super::grammar::Parsed;
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::language::resolve::Resolver;
use crate::language::selector::{Cast, Pick, Selector, SelectorItem, name_prefix};
use crate::language::words::Words;
use crate::view::Status;

const NUMBERS: [&str; 10] = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
/// The words after which `a majority` stands without a noun.
const VERBS: [&str; 8] = ["", "is", "are", "has", "have", "crashes", "becomes", "stops"];

#[derive(Debug, Clone)]
pub(super) struct Subject {
    pub(super) selector: Selector,
    pub(super) count: Count,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Count {
    /// All, and at least one.
    All,
    AtLeast(usize),
    AtMost(usize),
    Exactly(usize),
    /// At least half.
    Half,
    /// More than half.
    Majority,
}

impl Count {
    /// Parses `at least 3`, `a majority`, `no` and the like.
    pub(super) fn read(cast: &Cast, words: &mut Words<'_>) -> Option<Self> {
        // `majority` may be a name from `call`, and `no member` is a role.
        let is_taken = |ahead| cast.called(words.peek_at(ahead)).is_some();
        if is_taken(0)
            || is_taken(1) && words.is_next("the")
            || cast.meta.roles.iter().any(|role| words.is_next(role))
        {
            return None;
        }
        words.attempt(|words| match () {
            () if words.takes_any(&["a majority", "the majority", "more than half", "most"]) => {
                Some(Self::Majority)
            }
            () if words.takes_any(&["at least half", "half"]) => Some(Self::Half),
            () if words.takes("at least") => number(words).map(Self::AtLeast),
            () if words.takes("more than") => {
                number(words).map(|count| Self::AtLeast(count.saturating_add(1)))
            }
            () if words.takes("at most") => number(words).map(Self::AtMost),
            () if words.takes_any(&["fewer than", "less than"]) => {
                number(words)?.checked_sub(1).map(Self::AtMost)
            }
            () if words.takes_any(&["exactly", "only"]) => number(words).map(Self::Exactly),
            () if words.takes_any(&["none", "no"]) => Some(Self::AtMost(0)),
            () if words.takes("some") => Some(Self::AtLeast(1)),
            () => {
                number(words).filter(|_| words.is_next("of") && !words.is_at(1, &["the"])).map(Self::AtLeast)
            }
        })
    }

    /// Returns whether the count stays met when more nodes match.
    pub(super) const fn only_grows(self) -> bool {
        !matches!(self, Self::AtMost(_) | Self::Exactly(_))
    }

    /// Returns whether `matching` out of `all` nodes are enough.
    pub(super) const fn is_met(self, matching: usize, all: usize) -> bool {
        match self {
            Self::All => all > 0 && matching == all,
            Self::AtLeast(least) => matching >= least,
            Self::AtMost(most) => matching <= most,
            Self::Exactly(count) => matching == count,
            Self::Half => matching > 0 && 2 * matching >= all,
            Self::Majority => 2 * matching > all,
        }
    }
}

/// Parses a small number, in digits or as a word.
pub(super) fn number(words: &mut Words<'_>) -> Option<usize> {
    let number = NUMBERS.iter().position(|word| words.is_next(word)).or_else(|| words.peek().parse().ok())?;
    words.take();
    Some(number)
}

impl Subject {
    /// Parses `n2`, `a follower`, `one of n1, n2`, `n1 or n2` or `at least 3 servers`.
    pub(super) fn read(cast: &Cast, words: &mut Words<'_>) -> Parsed<Self> {
        let is_one = words.takes_any(&["one of", "any of"]) || words.is_at(0, &["somebody", "anybody"]);
        if let Some(count) = Count::read(cast, words) {
            let selector = if count == Count::Majority && words.is_at(0, &VERBS) {
                servers(cast, words)?
            } else {
                words.takes("of");
                cast.selector(words)?.every()
            };
            return Ok(Self { selector, count });
        }
        let (mut selector, mut count) = cast.selector(words)?.quantified();
        let is_named = |item: &SelectorItem| matches!(item, SelectorItem::Node(_));
        while words.is_next("or") && selector.items.iter().all(is_named) && selector.but.is_empty() {
            let Some(node) = cast.node(words.peek_at(1)) else { break };
            words.take();
            words.take();
            selector.items.push(SelectorItem::Node(node));
            count = Some(1);
        }
        Ok(Self { selector, count: count.or(is_one.then_some(1)).map_or(Count::All, Count::AtLeast) })
    }

    /// Returns the subject `somebody`.
    pub(super) fn somebody(words: &Words<'_>) -> Self {
        Self { selector: Selector::everybody(words.place()), count: Count::AtLeast(1) }
    }

    /// Returns the role, if the nodes are given by one role that they can lose.
    pub(super) fn role(&self) -> Option<&str> {
        match &self.selector.items[..] {
            [SelectorItem::Role(role, _)] if !["", "crashed", "paused"].contains(&role.as_str()) => {
                Some(role)
            }
            _ => None,
        }
    }

    /// Turns `the leader` into `a leader`, for a condition about a node that loses its role.
    pub(super) fn any_in_role(self) -> Self {
        match self.selector.items[..] {
            [SelectorItem::Role(_, Pick::One)] if self.count == Count::All && !self.is_plural() => {
                Self { selector: self.selector.every(), count: Count::AtLeast(1) }
            }
            _ => self,
        }
    }

    fn is_plural(&self) -> bool {
        self.role().is_some_and(|role| role.ends_with('s') && !role.ends_with("ss"))
    }

    /// Returns the nodes; none if the selector matches none.
    pub(super) fn nodes(&self, resolver: &Resolver<'_>) -> Vec<NodeId> {
        resolver.matching(&self.selector)
    }

    /// Returns whether enough of the nodes pass a test.
    pub(super) fn holds(&self, resolver: &Resolver<'_>, test: &dyn Fn(NodeId) -> bool) -> bool {
        self.holds_among(resolver, &self.nodes(resolver), test)
    }

    /// Returns whether enough of some nodes pass a test.
    pub(super) fn holds_among(
        &self,
        resolver: &Resolver<'_>,
        nodes: &[NodeId],
        test: &dyn Fn(NodeId) -> bool,
    ) -> bool {
        let mut matching = nodes.iter().filter(|node| test(**node));
        match self.count {
            Count::All => !nodes.is_empty() && nodes.iter().all(|node| test(*node)),
            Count::AtLeast(least @ 1..) => matching.nth(least - 1).is_some(),
            count => count.is_met(matching.count(), nodes.len() + self.crashed_peers(resolver, nodes)),
        }
    }

    /// Returns how many crashed nodes are named like `nodes`. They show no role, but still count towards a majority of acceptors.
    fn crashed_peers(&self, resolver: &Resolver<'_>, nodes: &[NodeId]) -> usize {
        let prefix = |node: NodeId| name_prefix(resolver.name(node));
        let is_peer = |node: &NodeId| {
            resolver.status(*node) == Status::Crashed
                && !nodes.contains(node)
                && nodes.iter().any(|own| prefix(*own) == prefix(*node))
        };
        self.role().map_or(0, |_| resolver.nodes().filter(is_peer).count())
    }
}

/// Returns the nodes that `a majority` means: the servers, if they are all of one sort.
fn servers(cast: &Cast, words: &Words<'_>) -> Parsed<Selector> {
    let mut prefixes: Vec<_> = cast
        .members
        .iter()
        .filter(|own| own.kind == MemberKind::Server)
        .map(|own| name_prefix(&own.name))
        .collect();
    prefixes.dedup();
    if prefixes.len() > 1 {
        return Err(words.wanted(&format!("“of” and a role, or some of {}", cast.names())));
    }
    Ok(Selector {
        items: vec![SelectorItem::All(Some(MemberKind::Server))],
        ..Selector::everybody(words.place())
    })
}
