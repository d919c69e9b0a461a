//! Reads that do not go through the log (§8; thesis §6.4).
//!
//! A read changes nothing, so it needs no entry. But a leader that was deposed without noticing would answer with what
//! is old. So it notes its commit index, the *read index*, asks its followers whether it still leads, and once a majority
//! has answered and all up to the read index is applied, it reads its own state machine.
//!
//! Followers and learners can also serve reads. Such a server asks its leader for the read index, and answers once it has applied
//! the log up to that index. If it can't reach the leader, it can't answer.
//!
//! A *lease* lets the leader skip the round of heartbeats. It assumes that a follower that answered a heartbeat will not vote for
//! another server within the minimum election timeout. That requires check-quorum, and a follower's clock that runs no faster than
//! the leader's, which nothing guarantees. Even then the lease is unsafe: a voter that restarts forgets that it heard a leader, and
//! the target of a leadership transfer gets votes at once, although the next round begins another lease. So lease reads are a
//! faulty variant here.

use super::machine::{CLIENTS_MAX, Call, Machine};
use super::message::{ClientRequest, Msg, ReplyOutcome};
use super::meta::Reads;
use super::state::{Index, Leader, Role, Server, ServerSet};
use super::{Raft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use std::time::Duration;

/// A leader's reads, and the rounds that confirm them.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct ReadState {
    /// The latest round of heartbeats.
    pub round: u32,
    /// Reads that wait, one for each client at most.
    pub asked: Vec<ReadAsked>,
    /// The start of the latest round, in microseconds on the leader's clock; `None` once a majority has answered, or without leases.
    pub sent_at_us: Option<u64>,
    /// The end of the lease, in microseconds on the leader's clock; 0 without a lease.
    pub lease_until_us: u64,
}

/// A read that waits, at a leader or a follower, or on its way between them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ReadAsked {
    /// The client that asks.
    pub client: NodeId,
    /// The client's serial number for this read.
    pub sequence: u32,
    /// The read.
    pub call: Call,
    /// The read index: the log must be applied up to this index before the read is answered. 0 until the leader sets it.
    pub read_index: Index,
    /// The round of heartbeats that a majority must answer first.
    pub round: u32,
    /// The follower that answers it; `None` if the leader does.
    pub via: Option<NodeId>,
}

impl ReadAsked {
    /// A read as a client asks for it.
    pub(super) const fn new(client: NodeId, ask: ClientRequest) -> Self {
        Self { client, sequence: ask.sequence, call: ask.call, read_index: 0, round: 0, via: None }
    }
}

impl Leader {
    /// Returns the servers that have acknowledged heartbeat round `round` or a later round, including the leader `me`.
    pub(super) fn acked(&self, me: NodeId, round: u32) -> ServerSet {
        let acked = (0..).map(NodeId).zip(&self.progress).filter(|(_, progress)| progress.round >= round);
        acked.fold(ServerSet::only(me), |set, (id, _)| set.with(id))
    }
}

impl Raft {
    /// Whether reads wait for rounds of heartbeats rather than for entries.
    pub(super) const fn counts_rounds(&self) -> bool {
        !matches!(self.reads, Reads::Log) || self.reads_by_lease
    }

    /// Handles a client's read at a follower: asks the leader for the read index. A faulty variant answers at once instead.
    pub(super) fn on_read_at_follower(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &Server,
        leader: NodeId,
        read: ReadAsked,
    ) {
        if self.reads_locally {
            ctx.why(&rules::FOLLOWER_LOCAL_READ, [false], (read.client, s.last_applied));
            return answer(ctx, &s.machine, &read);
        }
        ctx.why(&rules::ASK_READ_INDEX, [], (read.client, leader));
        ctx.send(leader, Msg::ReadIndex(read));
    }

    /// A follower asks for the read index.
    pub(super) fn on_read_index(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        read: ReadAsked,
    ) {
        if !s.leads() {
            return ctx.why(&rules::IGNORE_NOT_LEADING, [false], (from, s.disk.current_term));
        }
        self.on_read(ctx, s, ReadAsked { via: Some(from), ..read });
    }

    /// Handles the leader's reply with the read index: holds the read until the log is applied up to that index.
    pub(super) fn on_read_index_reply(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, read: ReadAsked) {
        if s.last_applied < read.read_index {
            ctx.why(&rules::AWAIT_INDEX, [false], (read.client, s.last_applied, read.read_index));
        }
        s.reads.retain(|other| other.client != read.client);
        s.reads.push(read);
        Self::answer_followed(ctx, s);
    }

    /// Answers the reads held at a follower whose read index is now applied, even if the leader has changed (thesis §6.4).
    pub(super) fn answer_followed(ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let applied = s.last_applied;
        while let Some(at) = s.reads.iter().position(|read| read.read_index <= applied) {
            let read = s.reads.remove(at);
            ctx.why(&rules::FOLLOWER_READ, [true], (read.client, applied, read.read_index));
            answer(ctx, &s.machine, &read);
        }
    }

    /// Handles a read at the leader: records its read index and starts a round of heartbeats. With a valid lease, answers at once.
    pub(super) fn on_read(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, read: ReadAsked) {
        let committed_own = s.has_committed_own();
        let is_alone = s.config.has_majority(ServerSet::only(ctx.me()));
        let own = s.disk.first_index_of(s.disk.current_term);
        let Role::Leader(leader) = &mut s.role else { return };
        let ReadAsked { client, via, .. } = read;
        if self.reads_by_lease
            && committed_own
            && via.is_none()
            && ctx.clock().0 < leader.reads.lease_until_us
        {
            let left = Duration::from_micros(leader.reads.lease_until_us - ctx.clock().0);
            ctx.why(&rules::LEASE_READ, [is_alone, true, true], (client, left));
            return answer(ctx, &s.machine, &read);
        }
        // SUBTLE: a new leader does not know what is committed until an entry of its own term is (§8). Its no-op will do.
        let read_index = if committed_own || self.reads_early { s.commit_index } else { own };
        leader.reads.asked.retain(|other| other.client != client);
        let round = self.begin_round(ctx, leader);
        if leader.reads.asked.len() < CLIENTS_MAX {
            leader.reads.asked.push(ReadAsked { read_index, round, ..read });
        }
        let values = (via.unwrap_or(client), read_index, round, s.disk.current_term);
        let rule = if self.reads_early && !committed_own { &rules::READ_EARLY } else { &rules::READ_ASKED };
        ctx.why(rule, [committed_own], values);
        self.send_to_all(ctx, s);
        self.answer_reads(ctx, s);
    }

    /// Starts a new heartbeat round, and returns its number.
    pub(super) fn begin_round(&self, ctx: &mut Ctx<'_, Self>, leader: &mut Leader) -> u32 {
        leader.reads.round = leader.reads.round.wrapping_add(1);
        if self.reads_by_lease {
            leader.reads.sent_at_us = Some(ctx.clock().0);
        }
        leader.reads.round
    }

    /// Records that `from` has acknowledged heartbeat round `round`, renews the lease if there is one, and answers reads that are ready.
    pub(super) fn on_round(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, round: u32) {
        let me = ctx.me();
        let Role::Leader(leader) = &mut s.role else { return };
        let progress = &mut leader.progress[from.index()];
        if round <= progress.round {
            return;
        }
        progress.round = round;
        let latest = leader.reads.round;
        let sent_at = leader.reads.sent_at_us.filter(|_| s.config.has_majority(leader.acked(me, latest)));
        if let Some(sent_at) = sent_at {
            leader.reads.sent_at_us = None;
            leader.reads.lease_until_us = sent_at + self.election_timeout_min_us;
            ctx.why(&rules::LEASE, [true], (latest, Duration::from_micros(self.election_timeout_min_us)));
        }
        self.answer_reads(ctx, s);
    }

    /// Answers the reads that need wait no longer (thesis §6.4, steps 3 to 5).
    pub(super) fn answer_reads(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let (me, applied, config) = (ctx.me(), s.last_applied, s.config);
        let Role::Leader(leader) = &mut s.role else { return };
        if leader.reads.asked.is_empty() {
            return;
        }
        let may_answer = |leader: &Leader, read: &ReadAsked| {
            // For a forwarded read, the follower checks that it has applied the log up to the read index.
            (read.via.is_some() || read.read_index <= applied)
                && config.has_majority(leader.acked(me, read.round))
        };
        let ready: Vec<_> =
            leader.reads.asked.iter().filter(|read| may_answer(leader, read)).copied().collect();
        for read in ready {
            leader.reads.asked.retain(|other| *other != read);
            if let Some(follower) = read.via {
                ctx.why(&rules::TELL_READ_INDEX, [true], (follower, read.read_index, read.round));
                ctx.send(follower, Msg::ReadIndexReply(read));
                continue;
            }
            let values = (read.client, read.round, read.read_index, applied);
            ctx.why(&rules::READ_INDEX, [true, true], values);
            answer(ctx, &s.machine, &read);
        }
    }
}

/// Answers a read from the server's own state machine.
fn answer(ctx: &mut Ctx<'_, Raft>, machine: &Machine, read: &ReadAsked) {
    Raft::reply(ctx, read.client, read.sequence, ReplyOutcome::Applied(machine.read(read.call)));
}
