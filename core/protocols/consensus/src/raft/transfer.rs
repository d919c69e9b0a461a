//! Handing over (thesis §3.10): a leader brings another server's log up to date and tells it to stand for election at
//! once, before anybody else's timeout runs out.

use super::message::Msg;
use super::state::{Role, Server, Term, Timer};
use super::{Raft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Operation, Outcome};

impl Raft {
    /// Handles the operation that transfers leadership. Success means that the transfer has begun, not that it has completed.
    pub(super) fn on_transfer_operation(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        operation: &Operation,
    ) {
        let target = NodeId::at(operation.args.first().map_or(0, |to| *to as usize));
        let is_voter = s.config.electorate().has(target) && target != ctx.me();
        let Role::Leader(leader) = &mut s.role else {
            ctx.why(&rules::REFUSE_TRANSFER, [false, is_voter, true], target);
            return ctx.returned(operation.id, Outcome::Fail);
        };
        let is_free = leader.transfer.is_none();
        if !is_voter || !is_free {
            ctx.why(&rules::REFUSE_TRANSFER, [true, is_voter, is_free], target);
            return ctx.returned(operation.id, Outcome::Fail);
        }
        leader.transfer = Some(target);
        // End the lease: from now on, an election can happen before the lease would expire.
        leader.reads.lease_until_us = 0;
        leader.reads.sent_at_us = None;
        ctx.why(&rules::TRANSFER, [true, true, true], target);
        ctx.set_timer(Timer::Transfer, self.election_timeout_min_us, self.election_timeout_min_us);
        ctx.returned(operation.id, Outcome::Ok(Vec::new()));
        self.go_on_handing_over(ctx, s, target);
    }

    /// If `from` is the transfer's target, sends it the entries that it lacks, or TimeoutNow if its log is up to date.
    pub(super) fn go_on_handing_over(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId) {
        let Role::Leader(leader) = &s.role else { return };
        if leader.transfer != Some(from) {
            return;
        }
        let (matches, last) = (leader.progress[from.index()].match_index, s.disk.log.last_index());
        let values = (from, matches, last);
        if matches >= last {
            ctx.why(&rules::SEND_TIMEOUT_NOW, [true], values);
            ctx.send(from, Msg::TimeoutNow { term: s.disk.current_term });
        } else {
            ctx.why(&rules::CATCH_UP, [false], values);
            self.send_to(ctx, s, from);
        }
    }

    /// Aborts a leadership transfer that has not completed within the minimum election timeout. The server remains leader.
    pub(super) fn on_transfer_timeout(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Leader(leader) = &mut s.role else { return };
        if let Some(target) = leader.transfer.take() {
            ctx.why(&rules::TRANSFER_ABORTED, [!ctx.is_early()], target);
        }
    }

    /// TimeoutNow, receiver: as if its election timeout had run out, and without asking for pre-votes.
    pub(super) fn on_timeout_now(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, term: Term) {
        if term > s.disk.current_term {
            self.on_later_term(ctx, s, from, term);
        }
        let mine = s.disk.current_term;
        let stands = self.stands(s, ctx.me());
        let (is_current, follows) = (term == mine, !matches!(s.role, Role::Leader(_)));
        let values = (from, term, mine, mine.next());
        if !is_current || !follows || !stands {
            return ctx.why(&rules::IGNORE_TIMEOUT_NOW, [is_current, follows && stands], values);
        }
        ctx.why(&rules::TIMEOUT_NOW, [true, true], values);
        self.forget_leader_heard(ctx, s);
        self.become_candidate(ctx, s, true);
    }
}
