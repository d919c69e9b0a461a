//! A compact list of all events of a run, for analyses of the whole run.

use super::{Session, TRACED_STEPS_MAX};
use crate::kernel::trace::{Effect, Trigger};
use crate::view::{Event, Heard};

impl Session {
    /// Returns every step in which a node acted, in order, up to the head of the current branch.
    pub fn events(&mut self) -> Vec<Event> {
        let head = self.current_branch().head;
        let mut events = vec![];
        let many = TRACED_STEPS_MAX as u64 / 2;
        for first in (1..=head).step_by(many as usize) {
            let last = head.min(first + many - 1);
            self.record(first, last);
            events.extend((first..=last).filter_map(|step| self.event(step)));
        }
        events
    }

    fn event(&self, step: u64) -> Option<Event> {
        let (record, effects) = self.store.get(step)?;
        let heard = match record.trigger {
            Trigger::Delivered { from, kind, .. } => Some(Heard { from, sent: record.cause, kind }),
            // A lost message is not an event at any node.
            Trigger::Dropped { .. } => return None,
            Trigger::Fired { .. } | Trigger::Command { .. } => None,
        };
        let marks = effects.all.iter().filter_map(|effect| match effect {
            Effect::Marked(kind) => Some(*kind),
            _ => None,
        });
        Some(Event { step, at: record.at, node: record.node?, heard, mark: marks.min() })
    }
}
