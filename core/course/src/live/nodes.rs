//! Chooses the nodes on which a main action acts.

use playground_engine::session::Session;
use playground_engine::view::{Frame, MarkKind, MemberKind, NodeFrame, Status};

/// The nodes that a main action names by a role, a prefix or a name.
pub(crate) struct Group<'a> {
    pub(crate) session: &'a Session,
    pub(crate) frame: &'a Frame,
    /// Empty for any node.
    name: &'static str,
}

impl<'a> Group<'a> {
    pub(crate) fn new(session: &'a Session, frame: &'a Frame, name: &'static str) -> Self {
        let named = Self { session, frame, name };
        let exists = named.is_role() || frame.nodes.iter().any(|node| named.contains(node));
        Self { name: if exists { name } else { "" }, ..named }
    }

    pub(crate) fn is_any(&self) -> bool {
        self.name.is_empty()
    }

    pub(crate) fn is_role(&self) -> bool {
        self.session.meta().roles.contains(&self.name)
    }

    fn contains(&self, node: &NodeFrame) -> bool {
        let name = original_name(self.session, node);
        self.is_any() || [&node.view.role, name, prefix(name)].contains(&self.name)
    }

    /// Returns the group's running nodes.
    pub(crate) fn running(&self) -> Vec<&'a NodeFrame> {
        self.frame.nodes.iter().filter(|node| node.status == Status::Up && self.contains(node)).collect()
    }

    /// Returns the reason why an action is not possible if the group has no running node.
    pub(crate) fn why_none(&self) -> String {
        if self.is_role() {
            format!("there was no {} at that moment", self.name)
        } else {
            "no such node is running".into()
        }
    }

    /// Returns the running node that a fault hits. Of several leaders, this is the leader that was elected last.
    pub(crate) fn target(&self) -> Result<&'a NodeFrame, String> {
        let mut nodes = if self.is_any() { replicas(self.session, self.frame) } else { self.running() };
        nodes.retain(|node| node.status == Status::Up);
        let marks = self.session.marks().iter().rev();
        let mut elections =
            marks.filter(|mark| mark.kind == MarkKind::Elected && mark.step <= self.frame.step);
        let elected = elections.find_map(|mark| nodes.iter().find(|node| mark.node == Some(node.id)));
        elected.or(nodes.first()).copied().ok_or_else(|| self.why_none())
    }
}

/// Returns the largest group of servers whose names have one prefix, such as the acceptors of Paxos.
pub(crate) fn replicas<'a>(session: &Session, frame: &'a Frame) -> Vec<&'a NodeFrame> {
    let servers = Vec::from_iter(frame.nodes.iter().filter(|node| node.kind == MemberKind::Server));
    let prefix_of = |node| prefix(original_name(session, node));
    let groups = servers.chunk_by(|one, other| prefix_of(one) == prefix_of(other));
    groups.max_by_key(|group| group.len()).unwrap_or_default().to_vec()
}

/// Returns a name such as `n1`, even if the node has a story name.
pub(crate) fn original_name<'a>(session: &'a Session, node: &NodeFrame) -> &'a str {
    &session.members()[node.id.index()].name
}

fn prefix(name: &str) -> &str {
    name.trim_end_matches(char::is_numeric)
}
