//! Phase 1, once for all slots: ballots, promises, taking over, and being pre-empted (Lamport 2001 §2.2, §3).

use super::message::{List, Msg, Promise};
use super::state::{
    Ballot, Candidate, Leader, Role, Server, ServerDisk, ServerSet, Slot, Timer, pop_front_if,
};
use super::{MultiPaxos, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::log::Tally;
use playground_engine::toolkit::shown::Shown;
use playground_engine::trace::MarkKind;
use std::collections::{BTreeSet, VecDeque};

impl MultiPaxos {
    /// Starts a server as a follower, from its disk. It knows of no chosen slot until a leader tells it, or it chooses the slots again.
    pub(super) fn start_server(&self, ctx: &mut Ctx<'_, Self>, disk: ServerDisk) -> Server {
        let is_bound = disk.promised > Ballot::default();
        match is_bound {
            true => ctx.why(&rules::START, [], disk.promised),
            false => ctx.why(&rules::START_WITHOUT_PROMISE, [], ()),
        }
        self.set_election_timer(ctx);
        Server {
            disk,
            chosen: 0,
            beyond_gap: BTreeSet::new(),
            last_applied: 0,
            early: Vec::new(),
            applied: Tally::default(),
            leader: None,
            told: 0,
            role: Role::Follower,
            machine: super::machine::Machine::default(),
        }
    }

    /// Begins phase 1 with a ballot above every ballot the server has seen. Called when no leader was heard, or phase 1 timed out.
    pub(super) fn on_election_timeout(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let me = ctx.me();
        let before = s.disk.promised.max(s.disk.used);
        let ballot = before.next_of(me, self.n);
        ctx.why(&rules::BEGIN_BALLOT, [true, !ctx.is_early()], (ballot, before, s.chosen + 1));
        ctx.mark(MarkKind::NewTerm);
        let from = s.chosen + 1;
        s.disk.used = ballot;
        s.disk.promised = ballot;
        s.leader = None;
        let mut candidate =
            Candidate { ballot, promises: ServerSet::only(me), adopted: Vec::new(), chosen: s.chosen };
        // Its own promise needs no message.
        candidate.take_in(s.disk.votes_from(from));
        s.role = Role::Candidate(candidate);
        self.set_election_timer(ctx);
        if self.skips_phase_1 {
            ctx.why(&rules::SKIP_PHASE_1, [false], (ballot, 1, self.majority()));
            return self.become_leader(ctx, s);
        }
        for peer in self.peers(me) {
            ctx.send(peer, Msg::Prepare { ballot, from });
        }
        self.count_promises(ctx, s);
    }

    /// Handles Prepare (phase 1a): the server promises, unless it has promised a higher ballot (§2.2). A single promise reports the
    /// commands accepted in all slots from `first` on (§3).
    pub(super) fn on_prepare(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ballot: Ballot,
        first: Slot,
    ) {
        let before = s.disk.promised;
        if !s.disk.may_answer(ballot) {
            let values = (from, ballot, before);
            ctx.why(&rules::REFUSE_PREPARE, [false], values);
            return Self::refuse(ctx, s, from, ballot);
        }
        if ballot > before {
            self.give_way(ctx, s, from, ballot);
            s.leader = None;
        }
        let votes: List<_> = s.disk.votes_from(first).collect();
        let values = (from, ballot, before, first);
        let rule = if votes.is_empty() { &rules::PROMISE_NOTHING } else { &rules::PROMISE };
        ctx.why(rule, [true], values);
        if !matches!(s.role, Role::Leader(_)) {
            self.set_election_timer(ctx);
        }
        ctx.send(from, Msg::Promise(Promise { ballot, chosen: s.chosen, votes }));
    }

    /// Handles Promise (phase 1b): the candidate merges the reported votes, and becomes leader once a majority has promised.
    pub(super) fn on_promise(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, msg: &Promise) {
        let said = (from, msg.ballot);
        let candidate = match &mut s.role {
            Role::Candidate(candidate) if candidate.ballot == msg.ballot => candidate,
            _ => return ctx.why(&rules::IGNORE_LATE_PROMISE, [false], said),
        };
        if candidate.promises.has(from) {
            return ctx.why(&rules::IGNORE_PROMISE, [true, false], said);
        }
        candidate.promises.insert(from);
        candidate.chosen = candidate.chosen.max(msg.chosen);
        candidate.take_in(msg.votes.iter().copied());
        self.count_promises(ctx, s);
    }

    fn count_promises(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Candidate(candidate) = &s.role else { return };
        let (count, majority) = (candidate.promises.count(), self.majority());
        let values = (count, self.n, candidate.ballot, majority, candidate.promises);
        if count >= majority {
            ctx.why(&rules::ELECTED, [true], values);
            self.become_leader(ctx, s);
        } else if count > 1 {
            ctx.why(&rules::COUNT_PROMISE, [], values);
        }
    }

    /// Makes the candidate the leader. A majority has promised, so a lower ballot can no longer choose any command except those
    /// that the promises report (§2.2). The leader proposes the reported commands in their slots, and fills the gaps with no-ops
    /// (§3).
    fn become_leader(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let role = std::mem::replace(&mut s.role, Role::Follower);
        let Role::Candidate(Candidate { ballot, adopted, chosen, promises, .. }) = role else { return };
        ctx.mark(MarkKind::Elected);
        ctx.cancel_timer(Timer::Election);
        ctx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
        s.leader = Some(ctx.me());
        let mut adopted = VecDeque::from(adopted);
        let before = s.chosen;
        while let Some(vote) = pop_front_if(&mut adopted, |vote| vote.slot <= chosen) {
            // SUBTLE: in a slot that a promiser knows to be chosen, the command of the highest ballot is the chosen one.
            // This server may take it as accepted at its own ballot: nothing else can be proposed there at that ballot.
            s.disk.accept(vote.slot, ballot, vote.command);
            s.mark_chosen_up_to(vote.slot);
        }
        if s.chosen > before {
            ctx.why(&rules::LEARN_FROM_PROMISES, [], s.chosen.min(chosen));
        }
        let mut leader = Leader {
            ballot,
            adopted,
            next_slot: s.chosen + 1,
            open: VecDeque::new(),
            waiting: VecDeque::new(),
            reached: Shown(None),
        };
        leader.close_up_to(s.chosen);
        s.role = Role::Leader(leader);
        self.apply_chosen(ctx, s);
        self.propose_all(ctx, s);
        if let Role::Leader(leader) = &mut s.role {
            leader.reached.0 = Some((None, promises));
        }
        self.send_heartbeats(ctx, s);
    }

    /// Promises `ballot`, which is above the server's current promise. A leader or candidate becomes a follower.
    pub(super) fn give_way(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, ballot: Ballot) {
        let was = s.disk.promised;
        s.disk.promised = ballot;
        s.told = 0;
        let values = (from, ballot, was);
        match std::mem::replace(&mut s.role, Role::Follower) {
            Role::Follower => {}
            Role::Candidate(_) => {
                ctx.why(&rules::CANDIDATE_GIVES_WAY, [true], values);
                self.set_election_timer(ctx);
            }
            Role::Leader(_) => {
                ctx.why(&rules::LEADER_GIVES_WAY, [true], values);
                ctx.mark(MarkKind::Lost);
                ctx.cancel_timer(Timer::Heartbeat);
                if !self.learns_beyond_gaps {
                    s.beyond_gap.clear();
                }
                s.leader = None;
                self.set_election_timer(ctx);
            }
        }
    }

    /// Tells a proposer that a higher ballot was promised, so that it need not wait for an answer (§2.2).
    pub(super) fn refuse(ctx: &mut Ctx<'_, Self>, s: &Server, to: NodeId, ballot: Ballot) {
        ctx.send(to, Msg::Refused { ballot, promised: s.disk.promised });
    }

    /// Handles Refused: a leader or candidate steps down if the refusal names a ballot above its own promise.
    pub(super) fn on_refused(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ballot: Ballot,
        promised: Ballot,
    ) {
        let holds = [!matches!(s.role, Role::Follower), promised > s.disk.promised];
        if holds != [true, true] {
            return ctx.why(&rules::IGNORE_REFUSAL, holds, (from, ballot, promised, s.disk.promised));
        }
        self.give_way(ctx, s, from, promised);
    }

    /// Follows `from` as the leader of `ballot`, and returns `true`. Returns `false` if the ballot is below the server's promise.
    pub(super) fn follow(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ballot: Ballot,
    ) -> bool {
        if !s.disk.may_answer(ballot) {
            return false;
        }
        if ballot > s.disk.promised {
            self.give_way(ctx, s, from, ballot);
        }
        if s.leader != Some(from) {
            s.leader = Some(from);
            s.told = 0;
        }
        self.set_election_timer(ctx);
        true
    }

    fn set_election_timer(&self, ctx: &mut Ctx<'_, Self>) {
        ctx.set_timer(Timer::Election, self.election_timeout_min_us, self.election_timeout_max_us);
    }
}
