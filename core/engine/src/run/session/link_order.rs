//! Finds where the continuation of a run reorders a link that the run has set to keep order.

use super::Session;
use crate::base::action::Command;
use crate::base::id::NodeId;

#[doc(hidden)]
impl Session {
    /// The premise that [`Session::first_reordering`] checks. The text completes “It assumes that …”.
    pub const LINK_ORDER: &'static str = "links keep order";

    /// Returns whether a command up to `step` has set links to keep order, and no later command has reset all links.
    pub fn has_ordered_links(&self, step: u64) -> bool {
        let mut is_ordered = false;
        for (_, command) in self.current_branch().commands.iter().filter(|(at, _)| *at < step) {
            match command {
                Command::Link { from: None, to: None, profile } => is_ordered = profile.fifo,
                Command::Link { profile, .. } => is_ordered |= profile.fifo,
                _ => {}
            }
        }
        is_ordered
    }

    /// Returns the step, sender and receiver of the first message that overtakes another on a link that kept order at step `since`.
    ///
    /// A later change of the link's profile is no excuse. Steps before the first fault or manual delivery after `since` are
    /// ignored, because they result from the run up to `since`. Replays the run if it [has ordered links](Self::has_ordered_links).
    pub fn first_reordering(&self, since: u64) -> Option<(u64, NodeId, NodeId)> {
        if !self.has_ordered_links(since) {
            return None;
        }
        let (first_fault, _) = self.current_branch().commands.iter().find(|(at, own)| {
            *at >= since && (own.injects_fault() || matches!(own, Command::Deliver(_) | Command::Link { .. }))
        })?;
        let mut start = self.replay();
        start.seek(since);
        let mut replay = self.replay();
        replay.seek(since);
        while replay.present() < self.present() && replay.step() {
            let link =
                replay.any_world().kernel().overtaken_link().filter(|_| replay.present() > *first_fault);
            if let Some((from, to)) = link.filter(|(from, to)| start.keeps_order(*from, *to)) {
                return Some((replay.present(), from, to));
            }
        }
        None
    }
}
