//! Resolves node selectors at the step at which their line is played.

use super::selector::{Pick, Selector, SelectorItem};
use super::views::Views;
use super::words::{Place, quoted};
use super::{Aliases, ParseError};
use crate::base::id::NodeId;
use crate::base::member::{Member, MemberKind};
use crate::run::any_world::AnyWorld;
use crate::run::session::{Answers, Session};
use crate::view::{Frame, Lens, MarkKind, NodeView, Rank, Status};

/// The state of a run that selectors are resolved against, and that conditions read.
pub(super) struct Resolver<'a> {
    pub(super) world: &'a dyn AnyWorld,
    /// The run that has led to `world`; `None` for a state of the model checker.
    pub(super) session: Option<&'a Session>,
    pub(super) aliases: &'a Aliases,
    pub(super) views: Views,
}

/// Why an item of a selector matches no node.
struct Shortage<'s> {
    item: &'s SelectorItem,
    /// The number of nodes that it could pick from.
    found: usize,
}

impl<'a> Resolver<'a> {
    /// Returns the resolver of a session's current step.
    pub(super) fn of(session: &'a Session, aliases: &'a Aliases) -> Self {
        let world = session.any_world();
        Self { world, session: Some(session), aliases, views: Views::new(world) }
    }

    pub(super) fn roster(&self) -> &'a [Member] {
        self.world.roster()
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.roster().len()).map(NodeId::at)
    }

    pub(super) fn name(&self, node: NodeId) -> &'a str {
        &self.session.map_or(self.roster(), |session| &session.names.roster)[node.index()].name
    }

    /// Returns `text` with story names in place of original names.
    pub(super) fn with_story_names(&self, text: String) -> String {
        match self.session {
            Some(session) => session.with_story_names(text),
            None => text,
        }
    }

    pub(super) fn status(&self, node: NodeId) -> Status {
        self.world.kernel().status(node)
    }

    /// Returns a node's view, with its panels but without log entries.
    pub(super) fn view(&self, node: NodeId) -> &NodeView {
        self.views.details(self.world, node)
    }

    pub(super) fn answers(&self) -> Option<&Answers> {
        self.session.map(|session| self.views.answers(session))
    }

    /// Returns whether a node has a role now. `leader` matches any leading node, whatever the protocol calls the role.
    pub(super) fn plays(&self, node: NodeId, role: &str) -> bool {
        let (status, (own, rank)) = (self.status(node), self.views.role(self.world, node));
        if self.world.meta().own_role(role).is_some() {
            return status != Status::Crashed && own.eq_ignore_ascii_case(role);
        }
        let is_stopped = match status {
            Status::Crashed => role.eq_ignore_ascii_case("crashed"),
            Status::Paused => role.eq_ignore_ascii_case("paused"),
            Status::Up => false,
        };
        let leads = rank == Rank::Leads && status != Status::Crashed;
        is_stopped || own.eq_ignore_ascii_case(role) || (leads && role.eq_ignore_ascii_case("leader"))
    }

    /// Returns the leading server; if there are several, the one elected last.
    pub(super) fn leader(&self) -> Option<NodeId> {
        let leads = |node: &NodeId| {
            self.roster()[node.index()].kind == MemberKind::Server && self.plays(*node, "leader")
        };
        let leading: Vec<NodeId> = self.nodes().filter(leads).collect();
        let marks = self.session.filter(|_| leading.len() > 1).map_or(&[][..], Session::marks);
        let elected = marks
            .iter()
            .rev()
            .filter(|mark| mark.step <= self.world.step() && mark.kind == MarkKind::Elected);
        elected
            .filter_map(|mark| mark.node)
            .find(|node| leading.contains(node))
            .or_else(|| leading.first().copied())
    }

    /// Resolves the selectors of a line together, since “others” are the nodes that none of them names.
    pub(super) fn all<const N: usize>(&self, parts: [&Selector; N]) -> Result<[Vec<NodeId>; N], ParseError> {
        let mut found = self.each(&parts)?.into_iter();
        Ok(parts.map(|_| found.next().unwrap_or_default()))
    }

    /// Like [`Self::all`], for a slice.
    pub(super) fn each(&self, parts: &[&Selector]) -> Result<Vec<Vec<NodeId>>, ParseError> {
        let mut named = vec![];
        for selector in parts {
            for item in selector.items.iter().chain(&selector.but) {
                if !matches!(item, SelectorItem::Others(_) | SelectorItem::OthersInRole(_)) {
                    named.extend(self.item(selector.place, item, &[])?);
                }
            }
        }
        let mut found = vec![vec![]; parts.len()];
        for (found, selector) in found.iter_mut().zip(parts) {
            let mut but = vec![];
            for item in &selector.but {
                but.extend(self.item(selector.place, item, &named)?);
            }
            for item in &selector.items {
                // `two servers but n1` picks two of the remaining servers.
                if let (all, Some(count)) =
                    (Selector { place: selector.place, items: vec![item.clone()], but: vec![] }).quantified()
                    && !but.is_empty()
                {
                    let all = self.item(selector.place, &all.items[0], &named)?;
                    found.extend(all.into_iter().filter(|node| !but.contains(node)).take(count));
                    continue;
                }
                found.extend(self.item(selector.place, item, &named)?);
            }
            found.retain(|node| !but.contains(node));
        }
        Ok(found)
    }

    pub(super) fn one(&self, selector: &Selector) -> Result<Vec<NodeId>, ParseError> {
        self.all([selector]).map(|[found]| found)
    }

    /// Like [`Self::one`], but returns no nodes in place of an error. Conditions call it at every step.
    pub(super) fn matching(&self, selector: &Selector) -> Vec<NodeId> {
        match (&selector.items[..], &selector.but[..]) {
            ([item], []) => self.select(item, &[]).unwrap_or_default(),
            _ => self.one(selector).unwrap_or_default(),
        }
    }

    fn item(&self, place: Place, item: &SelectorItem, named: &[NodeId]) -> Result<Vec<NodeId>, ParseError> {
        self.select(item, named).map_err(|shortage| place.error(self.describe(&shortage)))
    }

    fn select<'s>(&self, item: &'s SelectorItem, named: &[NodeId]) -> Result<Vec<NodeId>, Shortage<'s>> {
        let of_kind = |kind: Option<MemberKind>| {
            self.nodes().filter(move |node| kind.is_none_or(|kind| self.roster()[node.index()].kind == kind))
        };
        let pick_from = |(nodes, pick): (Vec<NodeId>, Pick)| {
            let found = nodes.len();
            self.picked(nodes, pick).ok_or(Shortage { item, found })
        };
        Ok(match item {
            SelectorItem::Node(node) => {
                vec![self.aliases.name_owners.get(node.index()).copied().unwrap_or(*node)]
            }
            SelectorItem::Called(name) => self.aliases.nodes(name).unwrap_or_default().to_vec(),
            SelectorItem::All(kind) => of_kind(*kind).collect(),
            SelectorItem::Others(kind) => of_kind(*kind).filter(|node| !named.contains(node)).collect(),
            SelectorItem::OthersInRole(role) => pick_from(self.in_role(role, Pick::Every))?
                .into_iter()
                .filter(|node| !named.contains(node))
                .collect(),
            SelectorItem::OfKind(kind, pick) => pick_from((of_kind(*kind).collect(), *pick))?,
            SelectorItem::Role(role, _) if role.is_empty() => vec![],
            SelectorItem::Role(role, pick) => pick_from(self.in_role(role, *pick))?,
        })
    }

    /// Returns the nodes in a role, and how to pick from them. A plural such as `followers` selects every node with the singular role.
    fn in_role(&self, role: &str, pick: Pick) -> (Vec<NodeId>, Pick) {
        let find =
            |role: &str| -> Vec<NodeId> { self.nodes().filter(|node| self.plays(*node, role)).collect() };
        let found = find(role);
        let may_be_plural = found.is_empty() && self.world.meta().own_role(role).is_none();
        match (may_be_plural.then(|| singular(role)).flatten(), pick) {
            (Some(one), Pick::Any(_)) => (find(&one), pick),
            (Some(one), _) => (find(&one), Pick::Every),
            (None, _) => (found, pick),
        }
    }

    fn describe(&self, Shortage { item, found }: &Shortage<'_>) -> String {
        let (SelectorItem::Role(role, _) | SelectorItem::OthersInRole(role)) = item else {
            return format!("there are only {found} of them");
        };
        if *found > 0 {
            return format!("only {found} of the nodes are {} now", quoted(role));
        }
        let mut roles: Vec<_> = self
            .nodes()
            .map(|node| super::describe::role_text(self.views.role(self.world, node).0, self.status(node)))
            .collect();
        roles.dedup();
        let hint = match role.as_str() {
            _ if self.nodes().any(|node| self.status(node) == Status::Crashed) => {
                ". A node that has crashed is “crashed”, or has the name that “call” gave it"
            }
            "leader" if self.world.step() == 0 => ". To wait for one, write “until there is a leader” first",
            _ => "",
        };
        format!("nobody is {} now: there are {}{hint}", quoted(role), roles.join(", "))
    }

    /// Picks from nodes; `None` if there are too few.
    fn picked(&self, found: Vec<NodeId>, pick: Pick) -> Option<Vec<NodeId>> {
        let one = match pick {
            Pick::One | Pick::Every if found.len() == 1 => return Some(found),
            Pick::Every => return (!found.is_empty()).then_some(found),
            Pick::Any(count) => return found.get(..count).map(<[_]>::to_vec),
            Pick::One => found
                .first()
                .map(|first| self.leader().filter(|leader| found.contains(leader)).unwrap_or(*first)),
            Pick::Nth(at) => found.get(at).copied(),
            Pick::Last => found.last().copied(),
        };
        one.map(|node| vec![node])
    }
}

/// Returns the singular of a word that may be a plural: `followers`, `processes`, `primaries`.
pub(super) fn singular(word: &str) -> Option<String> {
    let word = word.to_ascii_lowercase();
    let irregular = word.strip_suffix("sses").map(|stem| format!("{stem}ss"));
    irregular
        .or_else(|| word.strip_suffix("ies").map(|stem| format!("{stem}y")))
        .or_else(|| word.strip_suffix('s').map(String::from))
}

/// Returns the current frame with [`Lens::BARE`], which is enough for roles and statuses.
pub(super) fn bare_frame(session: &Session) -> Frame {
    session.frame(&Lens::BARE)
}
