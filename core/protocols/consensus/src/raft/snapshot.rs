//! Snapshots, log compaction and InstallSnapshot (§7, Figure 13; thesis chapter 5).
//!
//! A log must not grow for ever. A server writes its state machine to disk as it was after its last applied entry, and
//! discards the entries that led there. Each server does so by itself: what a snapshot covers is committed, so no
//! decision is changed by it. A follower that lacks entries its leader has discarded is sent the snapshot instead, in
//! chunks.
//!
//! When to take a snapshot is left to the servers (§7). If a leader took a new snapshot while sending the previous one, a follower
//! might restart the transfer for ever. So the leader postpones the new snapshot, and keeps the entries that the follower will need
//! next. It stops waiting for a follower that makes no progress for the maximum election timeout. A transfer therefore delays
//! compaction by at most one such timeout per chunk, plus one at the start.

use super::config::Config;
use super::machine::{Machine, PIECES};
use super::message::{InstallSnapshot, Msg};
use super::state::{Index, Progress, Role, Server, ServerDisk, Term, Timer};
use super::{Raft, rules, stale_log};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Operation, Outcome};
use playground_engine::time::MS;
use playground_engine::toolkit::log::Log;
use playground_engine::trace::MarkKind;
use std::sync::Arc;

/// How long a snapshot takes to write, in microseconds.
const WRITE_US: u64 = 2 * MS;

/// A snapshot: it stands for the entries that a server has discarded (Figure 12).
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The snapshot replaces all entries up to and including this index.
    pub last_included_index: Index,
    /// Term of that entry.
    pub last_included_term: Term,
    /// Digest of the log up to there: two logs can be compared although entries are gone. No rule depends on it.
    pub digest: u64,
    /// The latest configuration up to there.
    pub config: Config,
    /// Index of the entry that holds `config`; 0 for the first configuration.
    pub config_index: Index,
    /// The state machine after applying the entry at `last_included_index`.
    pub machine: Machine,
}

/// A snapshot that is being received in chunks. It is kept in memory, so a crash restarts the transfer.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Partial {
    /// Index of the last entry the snapshot covers.
    pub last_included_index: Index,
    /// The term of the last entry that the snapshot covers.
    pub last_included_term: Term,
    /// The number of snapshot pieces received so far.
    pub pieces: u8,
    /// The partial state machine assembled from the snapshot pieces received so far.
    pub machine: Machine,
}

/// How far a leader has come with sending its snapshot to a follower.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Sending {
    /// The time at which the transfer began or last made progress, in microseconds on the leader's clock.
    pub got_on_us: u64,
    /// The highest number of pieces that the follower has acknowledged. Resending pieces after a restart does not count as progress.
    pub most: u8,
}

impl Raft {
    /// Handles the operation that takes a snapshot. The operation fails if no snapshot can be taken.
    pub(super) fn on_snapshot_operation(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        operation: &Operation,
    ) {
        let is_taken = self.take_snapshot(ctx, s);
        ctx.returned(
            operation.id,
            if is_taken { Outcome::Ok(vec![s.disk.log.base()]) } else { Outcome::Fail },
        );
    }

    /// Starts the timer that simulates writing a snapshot, once `snapshot_after` entries have been applied since the last snapshot.
    pub(super) fn may_snapshot(&self, ctx: &mut Ctx<'_, Self>, s: &Server) {
        let is_due = self.snapshot_after > 0 && s.last_applied - s.disk.log.base() >= self.snapshot_after;
        if is_due && !ctx.is_set(Timer::Snapshot) {
            ctx.set_timer(Timer::Snapshot, WRITE_US, WRITE_US);
        }
    }

    /// Returns a follower whose snapshot transfer has recently made progress, and the number of pieces that it has.
    fn sending_to(&self, ctx: &mut Ctx<'_, Self>, s: &Server) -> Option<(NodeId, u8)> {
        let Role::Leader(leader) = &s.role else { return None };
        let until = |at: u64| at.saturating_add(self.election_timeout_max_us);
        let gets_on = |to: Sending| (to.got_on_us..until(to.got_on_us)).contains(&ctx.clock().0);
        let mut all = (0..).map(NodeId).zip(&leader.progress);
        all.find(|(_, to)| to.sending.is_some_and(gets_on)).map(|(id, to)| (id, to.pieces))
    }

    /// Replaces what is applied by a snapshot (§7). `false` if nothing was applied since the last one, or while that one is
    /// being sent.
    pub(super) fn take_snapshot(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) -> bool {
        let (base, last) = (s.disk.log.base(), s.last_applied);
        if last <= base {
            ctx.why(&rules::NO_SNAPSHOT, [false], (base, last));
            return false;
        }
        if let Some((to, pieces)) = self.sending_to(ctx, s) {
            let values = (to, base, pieces, PIECES);
            ctx.why(&rules::PUT_OFF_SNAPSHOT, [false], values);
            return false;
        }
        let disk = &mut s.disk;
        let (Some(last_included_term), Some(digest)) = (disk.term_at(last), disk.log.digest_at(last)) else {
            return false;
        };
        ctx.why(&rules::SNAPSHOT, [true], (last, base + 1));
        let (config, config_index) = disk.config_at(last, self.first_config());
        let machine = s.machine;
        let snapshot =
            Snapshot { last_included_index: last, last_included_term, digest, config, config_index, machine };
        disk.snapshot = Some(Arc::new(snapshot));
        disk.stale_entry = None;
        disk.log.compact(last);
        if let Role::Leader(leader) = &mut s.role {
            // Any stalled transfer of the old snapshot restarts with the new snapshot.
            leader.progress.iter_mut().for_each(Progress::forget_sending);
        }
        true
    }

    /// Sends the next snapshot chunk if `peer` needs entries that the leader has discarded (Figure 13). Returns whether a chunk was sent.
    pub(super) fn send_chunk(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, peer: NodeId) -> bool {
        let (Role::Leader(leader), Some(snapshot)) = (&mut s.role, &s.disk.snapshot) else { return false };
        let progress = &mut leader.progress[peer.index()];
        let last = snapshot.last_included_index;
        if progress.next_index > last {
            return false;
        }
        let offset = progress.pieces;
        progress.sending.get_or_insert(Sending { got_on_us: ctx.clock().0, most: 0 });
        let end = PIECES.min(usize::from(offset) + self.snapshot_pieces as usize) as u8;
        progress.sent_index = last;
        let values = (peer, progress.next_index, last, offset + 1, end, PIECES);
        ctx.why(&rules::SEND_SNAPSHOT, [false], values);
        let (term, snapshot) = (s.disk.current_term, stale_log::as_sent(snapshot, s.disk.stale_entry));
        ctx.send(peer, Msg::InstallSnapshot(InstallSnapshot { term, snapshot, offset, end }));
        true
    }

    /// InstallSnapshot, receiver (Figure 13).
    pub(super) fn on_install_snapshot(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        msg: &InstallSnapshot,
    ) {
        let (mine, last) = (s.disk.current_term, msg.snapshot.last_included_index);
        if msg.term < mine {
            ctx.why(&rules::REFUSE_LEADER, [false], (from, msg.term, mine));
            return answer(ctx, s, from, last, 0);
        }
        if msg.term > mine {
            self.on_later_term(ctx, s, from, msg.term);
        }
        if !self.on_leader_of_term(ctx, s, from) {
            return;
        }
        let reinstalls = last == s.commit_index && self.stale_term(&s.disk, &msg.snapshot).is_some();
        if last <= s.commit_index && !reinstalls {
            ctx.why(&rules::HAS_SNAPSHOT, [false], (last, s.commit_index));
            return answer(ctx, s, from, last, PIECES as u8);
        }
        let pieces = write_chunk(s, msg);
        if usize::from(pieces) < PIECES {
            ctx.why(&rules::CHUNK, [pieces >= msg.end, false], (pieces, PIECES, last));
        } else {
            self.install(ctx, s, from, &msg.snapshot);
        }
        answer(ctx, s, from, last, pieces);
    }

    /// Installs a snapshot whose chunks have all arrived (Figure 13, steps 5 to 8).
    fn install(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, sent: &Snapshot) {
        let Some(partial) = s.partial.take() else { return };
        let (last, term) = (sent.last_included_index, sent.last_included_term);
        let fits = s.disk.term_at(last) == Some(term);
        let stale = self.stale_term(&s.disk, sent);
        if fits {
            ctx.why(&rules::INSTALL_RETAIN, [true], (from, term, last));
            s.disk.log.compact(last);
        } else if let Some(own) = stale {
            let rule = if last == s.disk.log.base() { &rules::INSTALL_AGAIN } else { &rules::INSTALL_STALE };
            ctx.why(rule, [false], (from, term, last, own));
            s.disk.log = Log::after(last, sent.digest);
        } else {
            ctx.why(&rules::INSTALL_DISCARD, [false], (from, term, last, s.disk.log.last_index()));
            if s.disk.log.last_index() > s.disk.log.base() {
                ctx.mark(MarkKind::Lost);
            }
            s.disk.log = Log::after(last, sent.digest);
        }
        s.disk.stale_entry = stale;
        s.disk.snapshot = Some(Arc::new(Snapshot { machine: partial.machine, ..*sent }));
        s.machine = partial.machine;
        (s.commit_index, s.last_applied) = (last, last);
        self.note_config(ctx, s);
        Self::answer_followed(ctx, s);
    }

    /// Handles the reply to an InstallSnapshot: sends the next chunk, or resumes replication if the follower has the whole snapshot.
    pub(super) fn on_install_snapshot_reply(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        term: Term,
        last: Index,
        pieces: u8,
    ) {
        if term > s.disk.current_term {
            return self.on_later_term(ctx, s, from, term);
        }
        if term < s.disk.current_term {
            return self.ignore_stale(ctx, s, from, term);
        }
        let mine = s.disk.log.base();
        let Role::Leader(leader) = &mut s.role else {
            return ctx.why(&rules::IGNORE_NOT_LEADING, [false], (from, term));
        };
        leader.heard.insert(from);
        let progress = &mut leader.progress[from.index()];
        if usize::from(pieces) >= PIECES {
            progress.forget_sending();
            self.on_match(ctx, s, from, last);
            // A snapshot may be due that was put off during the transfer.
            return self.may_snapshot(ctx, s);
        }
        let guards = [last == mine, pieces != progress.pieces];
        if guards != [true, true] {
            return ctx.why(&rules::IGNORE_CHUNK, guards, (from, last, mine, pieces, progress.pieces));
        }
        if progress.sending.is_some_and(|sending| pieces > sending.most) {
            progress.sending = Some(Sending { got_on_us: ctx.clock().0, most: pieces });
        }
        progress.pieces = pieces;
        self.send_chunk(ctx, s, from);
    }
}

/// Writes a chunk at its place, if what comes before it is there (Figure 13, 2 and 3). Returns how many pieces of this
/// snapshot are there.
///
/// SUBTLE: a term has one leader, whose snapshots only grow. So within a term, a chunk of an older snapshot is a stale message.
fn write_chunk(s: &mut Server, msg: &InstallSnapshot) -> u8 {
    let sent = &msg.snapshot;
    let name = (sent.last_included_index, sent.last_included_term);
    let is_same = |partial: &Partial| (partial.last_included_index, partial.last_included_term) == name;
    if !s.partial.as_deref().is_some_and(is_same) {
        // SUBTLE: an older snapshot that comes late must not take the place of a newer one (Figure 13, 5).
        let is_older = s.partial.as_ref().is_some_and(|partial| partial.last_included_index > name.0);
        if msg.offset > 0 || is_older {
            return 0;
        }
        let (last_included_index, last_included_term) = name;
        s.partial = Some(Box::new(Partial { last_included_index, last_included_term, ..Partial::default() }));
    }
    let Some(partial) = &mut s.partial else { return 0 };
    if msg.offset <= partial.pieces && msg.end > partial.pieces {
        partial.machine.take_pieces(&sent.machine, msg.offset.into()..msg.end.into());
        partial.pieces = msg.end;
    }
    partial.pieces
}

fn answer(ctx: &mut Ctx<'_, Raft>, s: &Server, to: NodeId, last: Index, pieces: u8) {
    ctx.send(to, Msg::InstallSnapshotReply { term: s.disk.current_term, last, pieces });
}

/// Returns the last applied index and the state machine with which a server starts: those of its snapshot, if any (§7).
pub(super) fn start_of(disk: &ServerDisk) -> (Index, Machine) {
    disk.snapshot.as_ref().map_or_else(Default::default, |s| (s.last_included_index, s.machine))
}
