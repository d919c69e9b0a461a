//! The subject of a condition: some nodes, and how many of them must satisfy it.

use super::grammar::{Grammar, Parsed};
use super::stems::stems;
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::language::resolve::{Resolver, singular};
use crate::language::selector::{Cast, Pick, Selector, SelectorItem, name_prefix};
use crate::language::words::{Words, is_among};
use crate::view::Status;

const NUMBERS: [&str; 11] =
    ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
/// The words after which `a majority` stands without a noun.
const VERBS: [&str; 8] = ["", "is", "are", "has", "have", "crashes", "becomes", "stops"];
/// In a larger cluster, a subject is not split into its [`Subject::alternatives`].
const ALTERNATIVES_MAX: usize = 64;

#[derive(Debug, Clone)]
pub(super) struct Subject {
    pub(super) selector: Selector,
    pub(super) count: Count,
    /// The one node to which the selection is narrowed.
    pub(super) only: Option<NodeId>,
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
    pub(super) const fn new(selector: Selector, count: Count) -> Self {
        Self { selector, count, only: None }
    }

    /// Parses `n2`, `a follower`, `one of n1, n2`, `n1 or n2` or `at least 3 servers`.
    pub(super) fn read(grammar: Grammar<'_>, words: &mut Words<'_>) -> Parsed<Self> {
        let cast = grammar.cast;
        if let Some(subject) = words.attempt(|words| Self::read_noun(grammar, words)) {
            return Ok(subject);
        }
        if cast.node(words.peek_at(1)).is_some() {
            words.takes("both");
        }
        let is_one = words.takes_any(&["one of", "any of"]) || words.is_at(0, &["somebody", "anybody"]);
        if let Some(count) = Count::read(cast, words) {
            let selector = if count == Count::Majority && words.is_at(0, &VERBS) {
                servers(cast, words)?
            } else {
                words.takes("of");
                read_selector(cast, words)?.every()
            };
            return Ok(Self::new(selector, count));
        }
        let (mut selector, mut count) = read_selector(cast, words)?.quantified();
        let is_named = |item: &SelectorItem| matches!(item, SelectorItem::Node(_));
        while words.is_next("or") && selector.items.iter().all(is_named) && selector.but.is_empty() {
            let Some(node) = cast.node(words.peek_at(1)) else { break };
            words.take();
            words.take();
            selector.items.push(SelectorItem::Node(node));
            count = Some(1);
        }
        Ok(Self::new(selector, count.or(is_one.then_some(1)).map_or(Count::All, Count::AtLeast)))
    }

    /// Parses `someone`, `a participant` or `all five nodes`. Unlike a role, such a noun means the same nodes at every step.
    ///
    /// Word for word, this applies only to a noun that is also a role: a crashed acceptor shows no role, and is still an acceptor.
    fn read_noun(grammar: Grammar<'_>, words: &mut Words<'_>) -> Option<Self> {
        let (cast, everybody, is_exact) =
            (grammar.cast, Selector::everybody(words.place()), grammar.lexicon.is_none());
        if cast.called(words.peek()).is_some() {
            return None;
        }
        if words.takes_any(&["someone", "anyone"]) {
            return Some(Self::new(everybody, Count::AtLeast(1)));
        }
        if words.takes("no one") {
            return Some(Self::new(everybody, Count::AtMost(0)));
        }
        let is_all = words.takes_any(&["all", "every", "each", "both"]);
        let is_any = words.is_at(0, &["a", "an", "any"]);
        let count = Count::read(cast, words).or_else(|| number(words).map(Count::AtLeast));
        words.takes_any(&["of the", "of", "the", "a", "an", "any"]);
        let (nodes, is_plural) = words.take_span(2, |text, next| {
            // `node 2` and `servers but n1` are selectors.
            (!is_exact || cast.is_role(text)).then_some(())?;
            let goes_on = next.ends_with(|letter: char| letter.is_ascii_digit())
                || ["but", "except", ","].contains(&next);
            let is_noun = !goes_on
                && cast.called(text).is_none()
                && stems(text).len() == text.split_whitespace().count();
            Some((
                nodes_called(cast, text).filter(|_| is_noun)?,
                singular(text).is_some() && !text.ends_with("ss"),
            ))
        })?;
        // So is `a proposer and a1`.
        if is_exact && words.is_next("and") {
            return None;
        }
        let count = match count {
            Some(count) if is_all => (count == Count::AtLeast(nodes.len())).then_some(count)?,
            Some(count) => count,
            None if is_all || is_plural && !is_any => (!grammar.is_until_line).then_some(Count::All)?,
            None => (is_any || !is_exact).then_some(Count::AtLeast(1))?,
        };
        Some(Self::new(
            Selector { items: nodes.into_iter().map(SelectorItem::Node).collect(), ..everybody },
            count,
        ))
    }

    /// Returns whether this is all of some nodes that do not depend on the step.
    pub(super) fn is_fixed(&self) -> bool {
        let items = &self.selector.items;
        let is_fixed = |item: &SelectorItem| {
            matches!(item, SelectorItem::Node(_) | SelectorItem::Called(_) | SelectorItem::All(_))
        };
        let is_all = self.count == Count::All || items.len() > 1 && self.count == Count::AtLeast(items.len());
        is_all && items.iter().chain(&self.selector.but).all(is_fixed)
    }

    pub(super) fn is_everybody(&self) -> bool {
        self.count == Count::All && matches!(self.selector.items[..], [SelectorItem::All(None)])
    }

    /// Returns whether one node is enough.
    pub(super) fn is_one_node(&self) -> bool {
        let is_name = matches!(self.selector.items[..], [SelectorItem::Node(_) | SelectorItem::Called(_)]);
        is_name && self.count == Count::All || self.clone().any_in_role().count == Count::AtLeast(1)
    }

    /// Returns `a server` for `no server`, and `somebody` for `nobody`.
    pub(super) fn negated(&self) -> Option<Self> {
        if self.selector.is_nobody() {
            return Some(Self::new(Selector::everybody(self.selector.place), Count::AtLeast(1)));
        }
        (self.count == Count::AtMost(0)).then(|| Self { count: Count::AtLeast(1), ..self.clone() })
    }

    /// Splits `a follower` into one subject for each node: that node, while it is a follower.
    pub(super) fn alternatives(&self, cast: &Cast) -> Option<Vec<Self>> {
        let nodes = (0..cast.members.len()).map(NodeId::at);
        // An action of a node that the subject cannot select must not count as a witness: see `vacuity.rs`.
        let can_select = |node: &NodeId| {
            self.selector.items.iter().any(|item| match item {
                SelectorItem::Node(own) => own == node,
                SelectorItem::All(Some(kind)) => cast.members[node.index()].kind == *kind,
                _ => true,
            })
        };
        (self.count == Count::AtLeast(1) && self.only.is_none() && nodes.len() <= ALTERNATIVES_MAX)
            .then(|| nodes.filter(can_select).map(|node| Self { only: Some(node), ..self.clone() }).collect())
    }

    /// Returns the node of one of the [`Subject::alternatives`], whatever its role.
    pub(super) fn in_any_role(&self) -> Self {
        if self.is_list_of_nodes() {
            return self.clone();
        }
        Self { selector: Selector::everybody(self.selector.place), ..self.clone() }
    }

    /// Returns whether this noun phrase refers to a fixed list of nodes, rather than to nodes selected during the run, as by role.
    pub(super) fn is_list_of_nodes(&self) -> bool {
        self.selector.but.is_empty()
            && self.selector.items.iter().all(|item| matches!(item, SelectorItem::Node(_)))
    }

    /// Returns the subject `somebody`.
    pub(super) fn somebody(words: &Words<'_>) -> Self {
        Self::new(Selector::everybody(words.place()), Count::AtLeast(1))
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
                Self { selector: self.selector.every(), count: Count::AtLeast(1), ..self }
            }
            _ => self,
        }
    }

    fn is_plural(&self) -> bool {
        self.role().is_some_and(|role| role.ends_with('s') && !role.ends_with("ss"))
    }

    /// Returns the nodes; none if the selector matches none.
    pub(super) fn nodes(&self, resolver: &Resolver<'_>) -> Vec<NodeId> {
        let mut nodes = resolver.matching(&self.selector);
        nodes.retain(|node| self.only.is_none_or(|only| only == *node));
        nodes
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

    /// Returns how many crashed nodes are named like `nodes`. They show no role, but still count towards a majority of followers.
    fn crashed_peers(&self, resolver: &Resolver<'_>, nodes: &[NodeId]) -> usize {
        let prefix = |node: NodeId| name_prefix(&resolver.roster()[node.index()].name);
        let is_peer = |node: &NodeId| {
            resolver.status(*node) == Status::Crashed
                && !nodes.contains(node)
                && nodes.iter().any(|own| prefix(*own) == prefix(*node))
        };
        self.role().map_or(0, |_| resolver.nodes().filter(is_peer).count())
    }
}

/// Parses a phrase that selects nodes. A role that a program declares takes precedence over a built-in word such as `servers`.
fn read_selector(cast: &Cast, words: &mut Words<'_>) -> Parsed<Selector> {
    let place = words.place();
    let own = words.attempt(|words| {
        words.takes("the");
        let role = words.take().to_ascii_lowercase();
        let is_built_in = (cast.knows(&role) || role == "rest")
            && cast.called(&role).is_none()
            && cast.node(&role).is_none();
        (is_built_in && cast.is_own_role(&role)).then_some(SelectorItem::Role(role, Pick::One))
    });
    own.map_or_else(|| cast.selector(words), |item| Ok(Selector { place, items: vec![item], but: vec![] }))
}

/// Returns whether two words stand for any one node: `a server`, `one follower`.
pub(super) fn is_any_one(cast: &Cast, article: &str, noun: &str) -> bool {
    is_among(article, &["a", "an", "one", "any", "some"])
        && (cast.is_role(noun) || nodes_called(cast, noun).is_some())
        || is_among(article, &["somebody", "someone"])
}

/// Returns the nodes that a noun stands for: one that the protocol declares, or a general one.
fn nodes_called(cast: &Cast, noun: &str) -> Option<Vec<NodeId>> {
    if cast.is_own_role(noun) {
        return None;
    }
    let (typed, nouns) = (stems(noun), || cast.vocabulary.nouns.iter());
    // A protocol may tell synonyms apart, such as its nodes and its servers.
    let declared = nouns().find(|(own, _)| noun.trim_end_matches('s').eq_ignore_ascii_case(own));
    let prefix = declared.or_else(|| nouns().find(|(own, _)| stems(own) == typed)).map(|(_, prefix)| *prefix);
    let kinds = [("server", MemberKind::Server), ("client", MemberKind::Client)];
    let kind = kinds.into_iter().find(|(own, _)| stems(own) == typed).map(|(_, kind)| kind);
    let members = (0..).map(NodeId).zip(cast.members.iter());
    let named = members
        .filter(|(_, own)| prefix.map_or(kind == Some(own.kind), |prefix| name_prefix(&own.name) == prefix));
    Some(named.map(|(node, _)| node).collect()).filter(|nodes: &Vec<_>| !nodes.is_empty())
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
        return Err(words.missing(&format!("“of” and a role, or some of {}", cast.names())));
    }
    Ok(Selector {
        items: vec![SelectorItem::All(Some(MemberKind::Server))],
        ..Selector::everybody(words.place())
    })
}
