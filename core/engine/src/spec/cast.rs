//! The roles of a protocol's nodes, which determine their names, ids and layout.

use crate::base::id::NodeId;
use crate::base::member::{Member, MemberKind};

/// A role that nodes can have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Role {
    /// The prefix of the nodes' names: `a` for the acceptors `a1`, `a2` …
    pub letter: &'static str,
    /// Server or client. This determines the node's shape and the operations that it accepts.
    pub kind: MemberKind,
    /// The layout group: servers of different bands are drawn apart.
    pub band: u8,
}

impl Role {
    /// Creates a server role.
    pub const fn server(letter: &'static str) -> Self {
        Self { letter, kind: MemberKind::Server, band: 0 }
    }

    /// Creates a client role.
    pub const fn client(letter: &'static str) -> Self {
        Self { letter, kind: MemberKind::Client, band: 0 }
    }

    /// Sets the layout group.
    #[must_use]
    pub const fn in_band(self, band: u8) -> Self {
        Self { band, ..self }
    }
}

/// Maximum number of roles in a protocol.
pub const ROLES_MAX: usize = 4;

/// The roles of a cluster and the number of nodes in each. Node ids are assigned in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cast {
    groups: [(Role, usize); ROLES_MAX],
}

impl Cast {
    /// Creates a cast from `(role, node count)` pairs.
    ///
    /// # Panics
    /// If there are more than [`ROLES_MAX`] roles.
    pub fn new<const ROLES: usize>(roles: [(Role, usize); ROLES]) -> Self {
        assert!(ROLES <= ROLES_MAX, "a protocol has at most {ROLES_MAX} roles");
        let mut groups = [(Role::server(""), 0); ROLES_MAX];
        groups[..ROLES].copy_from_slice(&roles);
        Self { groups }
    }

    /// Creates a cast of servers `n1`, `n2` … followed by clients `c1`, `c2` …
    pub fn servers_and_clients(servers: usize, clients: usize) -> Self {
        Self::new([(Role::server("n"), servers), (Role::client("c"), clients)])
    }

    /// Returns the nodes that have `role`, in id order.
    pub fn of(&self, role: Role) -> impl Iterator<Item = NodeId> + Clone + use<> {
        let at = self.groups.iter().position(|(known, _)| *known == role).unwrap_or(ROLES_MAX);
        let before: usize = self.groups[..at].iter().map(|(_, count)| count).sum();
        (before..before + self.groups.get(at).map_or(0, |(_, count)| *count)).map(NodeId::at)
    }

    /// Returns a node's role and its index within that role, or `None` if there is no such node.
    pub fn role(&self, id: NodeId) -> Option<(Role, usize)> {
        let mut at = id.index();
        for (role, count) in self.groups {
            if at < count {
                return Some((role, at));
            }
            at -= count;
        }
        None
    }

    /// Returns a node's name: its role's prefix and its number within the role, from 1.
    pub fn name(&self, id: NodeId) -> String {
        self.role(id).map_or_else(|| id.to_string(), |(role, at)| format!("{}{}", role.letter, at + 1))
    }

    /// Returns whether a node has `role`.
    pub fn is(&self, id: NodeId, role: Role) -> bool {
        self.role(id).is_some_and(|(own, _)| own == role)
    }

    /// Returns the members in id order, named as by [`Cast::name`].
    pub fn roster(&self) -> Vec<Member> {
        let mut members = Vec::with_capacity(self.groups.iter().map(|(_, count)| count).sum());
        for (role, count) in &self.groups {
            for at in 1..=*count {
                let name = format!("{}{at}", role.letter);
                members.push(Member { name, kind: role.kind, band: role.band });
            }
        }
        members
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_sets_follow_from_roles() {
        let (proposer, acceptor, nobody) =
            (Role::server("p"), Role::server("a").in_band(1), Role::client("c"));
        let cast = Cast::new([(proposer, 2), (acceptor, 3)]);
        assert_eq!(cast.of(acceptor).collect::<Vec<_>>(), [2, 3, 4].map(NodeId));
        assert_eq!(cast.of(nobody).count(), 0);
        assert_eq!(cast.role(NodeId(3)), Some((acceptor, 1)));
        assert_eq!(cast.role(NodeId(5)), None);
        assert!(cast.is(NodeId(1), proposer) && !cast.is(NodeId(2), proposer));
        let names: Vec<_> = cast.roster().into_iter().map(|member| member.name).collect();
        assert_eq!(names, ["p1", "p2", "a1", "a2", "a3"]);
    }
}
