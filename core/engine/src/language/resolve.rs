//! Resolves node selectors at the step at which their line is played.

use super::ScriptError;
use super::selector::{Pick, Selector, SelectorItem};
use super::words::{Place, quoted};
use crate::base::id::NodeId;
use crate::base::member::MemberKind;
use crate::run::session::Session;
use crate::view::{Frame, Lens, MarkKind, NodeFrame, Rank, Status};

/// The state of a run that selectors are resolved against.
pub(super) struct Resolver<'a> {
    pub(super) frame: &'a Frame,
    pub(super) called: &'a [(String, Vec<NodeId>)],
    /// For each name of the roster, the node that has it in the script. Empty until names are swapped.
    pub(super) name_owners: &'a [NodeId],
    /// The leading server; if there are several, the one elected last.
    pub(super) leader: Option<NodeId>,
}

/// Returns the node that the script calls by the roster name of `name`.
fn name_owner(name_owners: &[NodeId], name: NodeId) -> NodeId {
    name_owners.get(name.index()).copied().unwrap_or(name)
}

impl Resolver<'_> {
    /// Resolves the selectors of a line together, since “others” are the nodes that none of them names.
    pub(super) fn all<const N: usize>(&self, parts: [&Selector; N]) -> Result<[Vec<NodeId>; N], ScriptError> {
        let mut found = self.each(&parts)?.into_iter();
        Ok(parts.map(|_| found.next().unwrap_or_default()))
    }

    /// Like [`Self::all`], for a slice.
    pub(super) fn each(&self, parts: &[&Selector]) -> Result<Vec<Vec<NodeId>>, ScriptError> {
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

    pub(super) fn one(&self, selector: &Selector) -> Result<Vec<NodeId>, ScriptError> {
        self.all([selector]).map(|[found]| found)
    }

    fn item(&self, place: Place, item: &SelectorItem, named: &[NodeId]) -> Result<Vec<NodeId>, ScriptError> {
        let of_kind = |kind: Option<MemberKind>| {
            let nodes = self.frame.nodes.iter().filter(move |node| kind.is_none_or(|kind| node.kind == kind));
            nodes.map(|node| node.id)
        };
        Ok(match item {
            SelectorItem::Node(node) => vec![name_owner(self.name_owners, *node)],
            SelectorItem::Called(name) => {
                let called = self.called.iter().rev().find(|(known, _)| known == name);
                called.map(|(_, nodes)| nodes.clone()).unwrap_or_default()
            }
            SelectorItem::All(kind) => of_kind(*kind).collect(),
            SelectorItem::Others(kind) => of_kind(*kind).filter(|node| !named.contains(node)).collect(),
            SelectorItem::OthersInRole(role) => self
                .in_role(place, role, Pick::Every)?
                .into_iter()
                .filter(|node| !named.contains(node))
                .collect(),
            SelectorItem::OfKind(kind, pick) => {
                let found: Vec<_> = of_kind(*kind).collect();
                self.picked(&found, *pick)
                    .ok_or_else(|| place.error(format!("there are only {} of them", found.len())))?
            }
            SelectorItem::Role(role, _) if role.is_empty() => vec![],
            SelectorItem::Role(role, pick) => self.in_role(place, role, *pick)?,
        })
    }

    fn in_role(&self, place: Place, role: &str, pick: Pick) -> Result<Vec<NodeId>, ScriptError> {
        let find = |role: &str| -> Vec<NodeId> {
            self.frame.nodes.iter().filter(|node| plays(node, role)).map(|node| node.id).collect()
        };
        let found = find(role);
        // A plural such as `followers` selects every node with the singular role.
        let (found, pick) = match (singular(role), pick) {
            (Some(one), Pick::Any(_)) if found.is_empty() => (find(&one), pick),
            (Some(one), _) if found.is_empty() => (find(&one), Pick::Every),
            _ => (found, pick),
        };
        self.picked(&found, pick).ok_or_else(|| {
            if !found.is_empty() {
                return place.error(format!("only {} of the nodes are {} now", found.len(), quoted(role)));
            }
            let mut roles: Vec<_> = self.frame.nodes.iter().map(super::describe::role).collect();
            roles.dedup();
            let has_crashed = self.frame.nodes.iter().any(|node| node.status == Status::Crashed);
            let hint = match role {
                _ if has_crashed => {
                    ". A node that has crashed is “crashed”, or has the name that “call” gave it"
                }
                "leader" if self.frame.step == 0 => {
                    ". To wait for one, write “until there is a leader” first"
                }
                _ => "",
            };
            place.error(format!("nobody is {} now: there are {}{hint}", quoted(role), roles.join(", ")))
        })
    }

    /// Picks from nodes; `None` if there are too few.
    fn picked(&self, found: &[NodeId], pick: Pick) -> Option<Vec<NodeId>> {
        let one = match pick {
            Pick::Every => return (!found.is_empty()).then(|| found.to_vec()),
            Pick::Any(count) => return found.get(..count).map(<[_]>::to_vec),
            Pick::One => found.iter().find(|node| self.leader == Some(**node)).or(found.first()),
            Pick::Nth(at) => found.get(at),
            Pick::Last => found.last(),
        };
        one.map(|node| vec![*node])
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

/// Returns whether a node has a role now. `leader` matches any leading node, whatever the protocol calls the role.
pub(super) fn plays(node: &NodeFrame, role: &str) -> bool {
    let leads = node.view.rank == Rank::Leads && node.status != Status::Crashed;
    let is_stopped = match node.status {
        Status::Crashed => role.eq_ignore_ascii_case("crashed"),
        Status::Paused => role.eq_ignore_ascii_case("paused"),
        Status::Up => false,
    };
    is_stopped || node.view.role.eq_ignore_ascii_case(role) || (leads && role.eq_ignore_ascii_case("leader"))
}

/// Returns the leading server; if there are several, the one elected last.
pub(super) fn leader(session: &dyn Session, frame: &Frame) -> Option<NodeId> {
    let leads = |node: &&NodeFrame| node.kind == MemberKind::Server && plays(node, "leader");
    let leading: Vec<NodeId> = frame.nodes.iter().filter(leads).map(|node| node.id).collect();
    if leading.len() < 2 {
        return leading.first().copied();
    }
    let elected =
        session.marks().iter().rev().filter(|mark| mark.step <= frame.step && mark.kind == MarkKind::Elected);
    let mut elected = elected.filter_map(|mark| mark.node);
    elected.find(|node| leading.contains(node)).or_else(|| leading.first().copied())
}

/// Returns the current frame with [`Lens::BARE`], which is enough for roles and statuses.
pub(super) fn bare_frame(session: &dyn Session) -> Frame {
    session.frame(&Lens::BARE)
}
