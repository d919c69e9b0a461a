//! What the tools of `playground-core` read after every step, without the cost of a frame. It is not part of the public API.

use super::Timeline;
use crate::base::id::{MessageId, NodeId};
use crate::base::member::Member;
use crate::view::MarkKind;

#[doc(hidden)]
impl Timeline {
    /// Returns the members, ordered by id.
    pub fn members(&self) -> &[Member] {
        self.any_world().roster()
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

    /// Returns whether the current step has a mark of this kind.
    pub fn is_marked(&self, kind: MarkKind) -> bool {
        self.any_world().log().marks.iter().any(|(own, ..)| *own == kind)
    }
}
