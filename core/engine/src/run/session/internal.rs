//! What the tools of `playground-core` read after every step, without the cost of a frame. It is not part of the public API.

use super::Session;
use crate::base::action::Command;
use crate::base::id::{MessageId, NodeId};
use crate::base::member::Member;
use crate::kernel::trace::Why;
use crate::run::any_world::Next;
use crate::run::coverage::ProgramCoverage;
use crate::view::{Lens, MarkKind, NodeView, Status};

#[doc(hidden)]
impl Session {
    /// Returns the members, ordered by id, with their original names.
    pub fn members(&self) -> &[Member] {
        self.any_world().roster()
    }

    /// Returns `text` with story names in place of original names.
    pub fn with_story_names(&self, text: String) -> String {
        self.names.with_story_names(text)
    }

    /// Returns whether messages wait for the user to deliver them.
    pub fn holds_messages(&self) -> bool {
        self.any_world().kernel().is_manual()
    }

    /// Returns each message in flight with its sender, receiver and kind, oldest first.
    pub fn messages_in_flight(&self) -> Vec<(MessageId, (NodeId, NodeId, u8))> {
        let flights = self.any_world().kernel().flights();
        let mut flights: Vec<_> = flights.map(|(_, own)| (own.id, (own.from, own.to, own.kind))).collect();
        flights.sort_unstable_by_key(|(id, _)| id.0);
        flights
    }

    /// Returns a separate session that is being opened from this run up to its current step. It stands at step 0.
    pub fn replay(&self) -> Self {
        let mut session =
            Self::new(&self.recipe_here(), self.revision, self.params.clone(), self.before(0).snapshot());
        session.names = self.names.clone();
        session
    }

    /// Returns whether the link from `from` to `to` delivers messages in the order they were sent (FIFO).
    pub fn keeps_order(&self, from: NodeId, to: NodeId) -> bool {
        self.any_world().kernel().keeps_order(from, to)
    }

    /// Returns `(sender, receiver)` if the current step delivered a message out of order on a link that should be FIFO.
    pub fn reordered_link(&self) -> Option<(NodeId, NodeId)> {
        self.any_world().kernel().overtaken_link().filter(|(from, to)| self.keeps_order(*from, *to))
    }

    /// Returns the command that would cause the next event at once, if that event is a delivery or a timeout.
    pub fn next_event(&self) -> Option<Command> {
        Some(match self.any_world().next()? {
            Next::Message(message) => Command::Deliver(message),
            Next::Timer(node, timer) => Command::Fire { node, timer },
        })
    }

    /// Returns the groups of nodes that are interchangeable from step 0. In a given state or in regions, no nodes are.
    pub fn symmetric_nodes(&self) -> Vec<Vec<NodeId>> {
        if self.given.is_empty() && self.regions().is_none() { self.any_world().symmetric() } else { vec![] }
    }

    /// Returns the node whose state the current step may have changed.
    pub fn actor(&self) -> Option<NodeId> {
        self.any_world().actor()
    }

    /// Returns the indices of the operations that a search may invoke, with or without those that change a setting.
    pub fn search_operations(&self, with_settings: bool) -> Vec<u8> {
        self.any_world().search_operations(with_settings)
    }

    /// Returns the rules that fired in the current step.
    pub fn fired_rules(&self) -> &[Why] {
        &self.any_world().log().whys
    }

    /// Returns a node's status, and its view without panels.
    pub fn summary(&self, node: NodeId) -> (Status, NodeView) {
        (self.any_world().kernel().status(node), self.any_world().node_view(node, &Lens::BARE))
    }

    /// Returns a hash of a node's state, as the model checker tells states apart.
    pub fn node_fingerprint(&self, node: NodeId) -> u64 {
        self.any_world().node_fingerprint(node)
    }

    /// Returns coverage data for the most recent handler call at `node`; `None` unless the protocol is a JavaScript program.
    pub fn program_coverage(&self, node: NodeId) -> Option<ProgramCoverage> {
        self.any_world().program_coverage(node)
    }

    /// Returns whether any property failed at or before the current step.
    pub fn has_failed(&self) -> bool {
        self.current_branch().broken.iter().flatten().any(|broken| broken.step <= self.present())
    }

    /// Returns the number of messages that have been sent.
    pub fn messages_sent(&self) -> u64 {
        self.any_world().kernel().sent().iter().map(|sent| u64::from(*sent)).sum()
    }

    /// Returns whether the current step has a mark of this kind.
    pub fn is_marked(&self, kind: MarkKind) -> bool {
        self.any_world().log().marks.iter().any(|(own, ..)| *own == kind)
    }
}
