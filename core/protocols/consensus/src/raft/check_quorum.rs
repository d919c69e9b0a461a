//! Check-quorum: a leader that does not hear from a majority steps down (thesis §6.2), and a server that has recently heard from a
//! leader ignores candidates (thesis §4.2.3).

use super::state::{Role, Server, ServerSet, Timer};
use super::{Raft, rules};
use playground_engine::protocol::Ctx;

impl Raft {
    /// The minimum election timeout has passed since a leader was heard (thesis §4.2.3).
    pub(super) fn on_leader_silent(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        ctx.why(&rules::LEADER_SILENT, [!ctx.is_early()], ());
        s.hears_leader = false;
    }

    /// Clears `hears_leader` and its timer, because the leader has gone silent or its term has ended.
    pub(super) fn forget_leader_heard(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        if s.hears_leader {
            s.hears_leader = false;
            ctx.cancel_timer(Timer::LeaderHeard);
        }
    }

    /// Makes a leader step down if it has not heard from a majority since the last check, so that clients try other servers (thesis
    /// §6.2). Under C_old,new it needs a majority of both C_old and C_new (§6).
    pub(super) fn on_quorum_check(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Leader(leader) = &mut s.role else { return };
        let heard = std::mem::replace(&mut leader.heard, ServerSet::only(ctx.me()));
        let is_kept = s.config.has_majority(heard);
        let tally = |voters: ServerSet| [heard.and(voters).count(), voters.count(), voters.majority()];
        let [new, old] = [s.config.voters, s.config.old].map(tally);
        let is_due = !ctx.is_early();
        if s.config.is_joint() {
            let rule = if is_kept { &rules::KEPT_QUORUM_JOINT } else { &rules::LOST_QUORUM_JOINT };
            let values = (old[0], old[1], old[2], new[0], new[1], new[2]);
            ctx.why(rule, [old[0] >= old[2], new[0] >= new[2], is_due], values);
        } else {
            let rule = if is_kept { &rules::KEPT_QUORUM } else { &rules::LOST_QUORUM };
            ctx.why(rule, [is_kept, is_due], (new[0], new[1], new[2]));
        }
        if is_kept {
            self.set_quorum_timer(ctx);
        } else {
            self.become_follower(ctx, s, s.disk.current_term);
        }
    }

    pub(super) fn set_quorum_timer(&self, ctx: &mut Ctx<'_, Self>) {
        ctx.set_timer(Timer::QuorumCheck, self.election_timeout_max_us, self.election_timeout_max_us);
    }
}
