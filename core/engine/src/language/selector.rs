//! Node selectors, which choose nodes by name, role, kind or a name from `call`, and the names that a script can use.

use super::resolve::singular;
use super::words::{Place, Words, is_among, quoted};
use super::{ConditionErrorKind, ParseError};
use crate::base::id::NodeId;
use crate::base::member::{Member, MemberKind};
use crate::base::regions::RegionMap;
use crate::base::story_names::StoryNames;
use crate::base::suggest::{folded, nearest};
use crate::run::meta::Meta;
use crate::run::session::Session;
use crate::run::vocabulary::Vocabulary;
use crate::spec::operation::OperationSpec;
use crate::view::AnomalySpec;
use std::sync::Arc;

/// The members of a run, and the names that its script has given so far.
#[derive(Clone)]
pub(crate) struct Cast {
    pub(super) meta: &'static Meta,
    pub(super) operations: &'static [OperationSpec],
    pub(super) members: Arc<[Member]>,
    pub(crate) story: StoryNames,
    pub(super) regions: Option<Arc<RegionMap>>,
    pub(super) called: Vec<String>,
    /// The ids of the protocol's liveness goals.
    pub(super) goals: Vec<&'static str>,
    /// The ids of the protocol's safety properties.
    pub(super) properties: Vec<&'static str>,
    pub(super) anomalies: Vec<AnomalySpec>,
    pub(super) vocabulary: Vocabulary,
}

/// An expression that selects nodes: `items` minus `but`. It is resolved when its line is played.
#[derive(Debug, Clone)]
pub(crate) struct Selector {
    pub(super) place: Place,
    pub(super) items: Vec<SelectorItem>,
    pub(super) but: Vec<SelectorItem>,
}

impl Selector {
    pub(super) fn everybody(place: Place) -> Self {
        Self { place, items: vec![SelectorItem::All(None)], but: vec![] }
    }

    /// Returns whether this is the word `nobody`.
    pub(super) fn is_nobody(&self) -> bool {
        matches!(&self.items[..], [SelectorItem::Role(role, _)] if role.is_empty())
    }

    /// Returns whether this selects all nodes of a kind, or all others, rather than particular ones.
    pub(super) fn is_group(&self) -> bool {
        self.items.iter().all(|item| matches!(item, SelectorItem::All(_) | SelectorItem::Others(_)))
    }

    /// Treats the roles `server` and `client` as kinds of nodes, so that `server` also matches the role `slow server`.
    pub(super) fn by_kind(mut self) -> Self {
        for item in &mut self.items {
            if let SelectorItem::Role(role, pick) = item
                && let Some((_, kind)) = KINDS.iter().find(|(name, _)| name.strip_suffix('s') == Some(role))
            {
                *item = SelectorItem::OfKind(Some(*kind), *pick);
            }
        }
        self
    }

    /// Turns `a follower` or `two servers` into all of them and the number wanted, for a line that any of them can satisfy.
    pub(super) fn quantified(mut self) -> (Self, Option<usize>) {
        if let [SelectorItem::Role(_, pick) | SelectorItem::OfKind(_, pick)] = &mut self.items[..]
            && let Pick::Any(count) = *pick
        {
            *pick = Pick::Every;
            return (self, Some(count));
        }
        (self, None)
    }

    /// Turns `follower` or `server` into all of them, after a word that counts.
    pub(super) fn every(mut self) -> Self {
        for item in &mut self.items {
            if let SelectorItem::Role(_, pick @ Pick::One) | SelectorItem::OfKind(_, pick @ Pick::One) = item
            {
                *pick = Pick::Every;
            }
        }
        self
    }

    /// Returns whether this is a single node, given by its name.
    pub(super) fn is_one_name(&self) -> bool {
        matches!(self.items[..], [SelectorItem::Node(_)])
    }
}

#[derive(Debug, Clone)]
pub(super) enum SelectorItem {
    Node(NodeId),
    /// The nodes with a name defined by `call`.
    Called(String),
    /// Every node of a kind, or every node.
    All(Option<MemberKind>),
    /// Like `All`, without the nodes that the line names elsewhere.
    Others(Option<MemberKind>),
    /// Nodes that currently have a role. An empty role is `nobody`.
    Role(String, Pick),
    /// The nodes with this role, except those named elsewhere on the same line of the script.
    OthersInRole(String),
    /// Some of the nodes of a kind, or of all nodes.
    OfKind(Option<MemberKind>, Pick),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Pick {
    /// A single node: the leader if it is among them, otherwise the first.
    One,
    /// The node at this index.
    Nth(usize),
    /// Any this many nodes. Resolves to the first ones.
    Any(usize),
    Last,
    Every,
}

pub(super) const KINDS: [(&str, MemberKind); 2] =
    [("servers", MemberKind::Server), ("clients", MemberKind::Client)];
/// Words for every node.
pub(super) const EVERYBODY: [&str; 4] = ["everybody", "everyone", "anybody", "somebody"];
/// Words that start a selector, and that `call` therefore cannot define.
const OPENINGS: [&str; 7] = ["the", "first", "last", "every", "others", "other", "nobody"];
/// Roles that different protocols call by different names.
const SIMILAR_ROLES: [&[&str]; 2] = [
    &["leader", "primary", "master", "coordinator"],
    &["follower", "backup", "slave", "secondary", "participant", "manager"],
];

impl Cast {
    pub(crate) fn new(session: &Session) -> Self {
        Self {
            meta: session.meta(),
            operations: session.meta().operations,
            members: session.any_world().shared_roster(),
            story: session.names.clone(),
            regions: session.regions().cloned(),
            anomalies: session.anomaly_specs(),
            vocabulary: session.vocabulary(),
            called: vec![],
            goals: session.goals().iter().map(|goal| goal.id).collect(),
            properties: session.any_world().properties().into_iter().map(|(id, _)| id).collect(),
        }
    }

    /// Checks that a word names a role, or several nodes in one, or is one of `others`.
    pub(super) fn role(&self, place: Place, word: &str, others: &[&str]) -> Result<(), ParseError> {
        if self.is_role(word) || is_among(word, others) {
            return Ok(());
        }
        let known = [self.meta.roles, others].concat();
        let similar = self.similar_role(word);
        let general =
            self.called.iter().map(String::as_str).chain(["servers", "clients", "everybody", "others"]);
        let hint = similar.or_else(|| nearest(word, known.iter().copied().chain(general)));
        let names = if others.is_empty() { format!("; or a node: {}", self.names()) } else { String::new() };
        let text = format!("there is no role {}: use one of {}{names}", quoted(word), known.join(", "));
        Err(place.error(text).of_kind(ConditionErrorKind::UnknownName).suggesting(word, hint))
    }

    /// Returns this protocol's name for a role that other protocols call `word`.
    pub(super) fn similar_role(&self, word: &str) -> Option<&'static str> {
        let one = singular(word).unwrap_or_default();
        let similar = SIMILAR_ROLES.iter().find(|roles| is_among(word, roles) || is_among(&one, roles))?;
        self.meta.roles.iter().copied().find(|role| similar.contains(role))
    }

    /// Returns the role that equals `text` apart from spaces and hyphens: `half-open` for `half open`.
    pub(super) fn respelled_role(&self, text: &str) -> Option<&'static str> {
        self.meta
            .own_role(text)
            .or_else(|| self.meta.roles.iter().copied().find(|role| folded(role) == folded(text)))
    }

    /// Returns whether a word names a role, in the singular or the plural.
    pub(super) fn is_role(&self, word: &str) -> bool {
        let is_role =
            |word: &str| self.meta.has_role(word) || is_among(word, &["leader", "crashed", "paused"]);
        is_role(word) || singular(word).is_some_and(|one| is_role(&one))
    }

    /// Returns the name defined by `call` that matches `word`: exactly, or else ignoring case if `word` is not a role.
    pub(super) fn called(&self, word: &str) -> Option<&String> {
        let exact = self.called.iter().find(|name| *name == word);
        exact.or_else(|| {
            self.called.iter().find(|name| name.eq_ignore_ascii_case(word) && !self.is_role(word))
        })
    }

    /// Returns the node with this story name or original name, ignoring case.
    pub(super) fn node(&self, name: &str) -> Option<NodeId> {
        let named = self.story.pairs.iter().find(|[_, own]| own.eq_ignore_ascii_case(name));
        self.node_with_original_name(named.map_or(name, |[original, _]| original))
    }

    pub(crate) fn node_with_original_name(&self, name: &str) -> Option<NodeId> {
        self.members.iter().position(|own| own.name.eq_ignore_ascii_case(name)).map(NodeId::at)
    }

    /// Returns whether a word is a node's name, a whole number, or a word that an operation takes.
    pub(super) fn is_value(&self, word: &str) -> bool {
        let mut args = self.operations.iter().flat_map(|spec| spec.args);
        self.node(word).is_some() || word.parse::<u64>().is_ok() || args.any(|arg| arg.read(word).is_some())
    }

    /// Returns whether all nodes are named alike.
    pub(super) fn has_one_sort_of_node(&self) -> bool {
        self.members.windows(2).all(|pair| name_prefix(&pair[0].name) == name_prefix(&pair[1].name))
    }

    pub(super) fn name(&self, node: NodeId) -> &str {
        self.story.roster.get(node.index()).map_or("", |own| &own.name)
    }

    /// Returns whether a word is a node's name, a name from `call`, or a reserved word for nodes.
    pub(super) fn knows(&self, word: &str) -> bool {
        self.is_reserved(&word.to_ascii_lowercase()) || self.called(word).is_some()
    }

    fn is_reserved(&self, word: &str) -> bool {
        let is_kind = KINDS.iter().any(|(kind, _)| *kind == word);
        is_kind
            || EVERYBODY.contains(&word)
            || OPENINGS.contains(&word)
            || self.node(word).is_some()
            || self.nodes_in(word).is_some()
    }

    /// Parses and registers the new name in a `call` line.
    pub(super) fn call(&mut self, words: &mut Words<'_>) -> Result<String, ParseError> {
        let name = words.peek();
        let is_word = name.starts_with(|letter: char| letter.is_ascii_alphabetic())
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '-');
        if !is_word || self.is_reserved(name) {
            return Err(words.wanted("a name of your own, such as “old”"));
        }
        words.take();
        self.called.push(name.into());
        Ok(name.into())
    }

    /// Lists the node names for an error message: `n1 to n5, c1`.
    pub(super) fn names(&self) -> String {
        let number = |name: &str| name[name_prefix(name).len()..].parse::<u64>().ok();
        let groups = self.story.roster.chunk_by(|one, other| {
            name_prefix(&one.name) == name_prefix(&other.name)
                && number(&one.name) == number(&other.name).and_then(|next| next.checked_sub(1))
        });
        let text = groups.map(|group| match group {
            [one] => one.name.clone(),
            [first, .., last] => format!("{} to {}", first.name, last.name),
            [] => String::new(),
        });
        text.collect::<Vec<_>>().join(", ")
    }
}

/// Returns a node's name without its number, which nodes of one sort share.
pub(super) fn name_prefix(name: &str) -> &str {
    name.trim_end_matches(|letter: char| letter.is_ascii_digit())
}
