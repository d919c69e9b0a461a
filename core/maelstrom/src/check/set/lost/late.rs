//! What happened to a lost value after the final read, and whether it only needed more time.

use super::{Case, Explanation, Indexed};
use crate::check::operations::end_us;
use playground_recording::follow::{delivered_us, is_between_servers};
use playground_recording::{Delivery, text};

impl<'a> Case<'a> {
    /// Returns the server messages that were sent after the final read ended.
    pub(super) fn later_traffic(&self) -> impl Iterator<Item = Indexed<'a>> {
        (0..)
            .zip(&self.recording.messages)
            .filter(|(_, own)| own.sent_us > end_us(self.read) && is_between_servers(self.recording, own))
    }

    /// Returns whether a message that was sent after the final read may contain the lost value.
    pub(super) fn may_be_sent_later(&self) -> bool {
        self.later_traffic().any(|(index, own)| {
            own.is_truncated
                || self.is_carrier(index)
                || self.trail.uncertain_messages.binary_search(&index).is_ok()
        })
    }

    /// Explains why the final read lacks the value, if the value was sent to the reading node after that read had ended.
    /// `earlier` holds the previous messages that tried to deliver the value to that node.
    pub(super) fn sent_late(&self, earlier: &[Indexed<'a>]) -> Option<Explanation> {
        let late @ (_, message) =
            self.later_traffic().find(|(index, own)| own.to == self.read.node && self.is_carrier(*index))?;
        let (name, sender, time) =
            (self.name(), self.recording.name(message.from), text::time(message.sent_us));
        let cause = if earlier.is_empty() {
            let since = text::time(self.trail.first_us[message.from.index()]?);
            format!("{sender} got it at {since}, and sent it to {name} only at {time}")
        } else {
            format!("until then, {}; {sender} sent it at {time}", self.fates(earlier, &format!("to {name}")))
        };
        Some(self.shown_by(format!("{name}'s {}; {cause}", self.lacks()), &[earlier, &[late]].concat()))
    }

    /// Returns whether the missing value may still have been propagating when the final read began.
    /// That is assumed if a message that was not lost carries it, then or later, to a node that lacked it, or if the time since it last
    /// reached a new node is less than 1.5 times the duration of an earlier hop that began outside a fault.
    pub(super) fn may_be_spreading(&self) -> bool {
        let Self { recording, trail, read, .. } = *self;
        if !trail.has_known_fields || trail.has_value(read.node, read.invoked_us) {
            return false;
        }
        let later = self.later_traffic().filter(|(index, _)| self.is_carrier(*index));
        let is_under_way = self.carriers().chain(later).any(|(_, own)| {
            !trail.has_value(own.to, read.invoked_us) && !matches!(own.delivery, Delivery::Lost { .. })
        });
        let receipts_us = self.carriers().filter_map(|(_, own)| {
            delivered_us(own).filter(|time_us| trail.first_us[own.to.index()] == Some(*time_us))
        });
        let mut arrivals_us = Vec::from_iter(receipts_us.chain([self.add.invoked_us]));
        arrivals_us.sort_unstable();
        let idle_us = read.invoked_us.saturating_sub(arrivals_us.last().copied().unwrap_or(0));
        let is_slow_hop = |hop: &[u64]| {
            idle_us < (hop[1] - hop[0]) * 3 / 2
                && !recording.faults.iter().any(|fault| fault.is_active(hop[0]))
        };
        is_under_way || arrivals_us.windows(2).any(is_slow_hop)
    }

    fn is_carrier(&self, index: u32) -> bool {
        self.trail.messages.binary_search(&index).is_ok()
    }
}
