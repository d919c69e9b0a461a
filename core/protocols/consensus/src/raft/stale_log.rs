//! The faulty variant `twin-stale-log`, modelled on <https://github.com/hashicorp/raft/issues/697>.
//!
//! A follower installs a snapshot, but keeps its conflicting entry at the snapshot's last index (against Figure 13, rule 7).
//! The next consistency check fails at that entry. The leader has discarded its own entry, so it sends the snapshot again.
//!
//! Only the stale entry's term matters to the check, so [`ServerDisk::stale_entry`] holds only that term. Stale entries at other
//! indices are discarded.

use super::message::AppendEntries;
use super::state::{Index, Progress, ServerDisk, Snapshot, Term};
use super::{Raft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use std::sync::Arc;

impl Raft {
    /// Returns the term of the conflicting entry that a server would keep if it installed `sent`.
    pub(super) fn stale_term(&self, disk: &ServerDisk, sent: &Snapshot) -> Option<Term> {
        disk.term_at(sent.last_included_index)
            .filter(|own| self.keeps_stale_log && *own != sent.last_included_term)
    }
}

/// Returns `snapshot` as a leader sends it. A leader with a stale entry names that entry's term, as it does in AppendEntries.
pub(super) fn as_sent(snapshot: &Arc<Snapshot>, stale_entry: Option<Term>) -> Arc<Snapshot> {
    match stale_entry {
        Some(last_included_term) => Arc::new(Snapshot { last_included_term, ..**snapshot }),
        None => snapshot.clone(),
    }
}

/// Overwrites the stale entry if `msg` carries an entry for its index, as from a leader that has not compacted its log.
pub(super) fn overwrite(disk: &mut ServerDisk, msg: &AppendEntries) {
    let base = disk.log.base();
    let sent = (msg.prev_log_index + 1..).zip(&msg.entries[..]).find(|(index, _)| *index == base);
    if let Some((_, entry)) = sent {
        disk.stale_entry = Some(entry.term).filter(|term| *term != disk.snapshot_term());
    }
}

/// Moves nextIndex back to a follower's stale entry, even if the follower has acknowledged a snapshot up to there.
///
/// SUBTLE: the next heartbeat does the sending. Otherwise each heartbeat would start one more endless exchange.
pub(super) fn back_up(ctx: &mut Ctx<'_, Raft>, progress: &mut Progress, follower: NodeId, index: Index) {
    ctx.why(&rules::BACK_UP_STALE, [], (follower, index));
    progress.next_index = index;
    progress.match_index = progress.match_index.min(index - 1);
}
