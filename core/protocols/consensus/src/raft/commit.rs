//! Committing and applying (§5.3, §5.4.2).

use super::machine::CLIENTS_MAX;
use super::message::Command;
use super::state::{Config, Index, Progress, Role, Server, ServerSet};
use super::{Raft, rules};
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::servers::SERVERS_MAX;
use playground_engine::trace::MarkKind;

impl Raft {
    /// If there is an N above commitIndex on a majority, and entry N is of the current term: set commitIndex to N
    /// (Figure 2, Leaders; §5.3, §5.4.2).
    ///
    /// SUBTLE: "of the current term" is what Figure 8 is about. An old entry on a majority may still be overwritten by
    /// a server whose last entry is of a later term; once an entry of the current term is on a majority, no such server
    /// can be elected. The twin leaves the condition out.
    pub(super) fn advance_commit_index(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Leader(leader) = &s.role else { return };
        let matches = |voters| majority_match(&leader.progress, voters);
        let Config { voters, old, .. } = s.config;
        let index = if s.config.is_joint() { matches(voters).min(matches(old)) } else { matches(voters) };
        if index <= s.commit_index {
            return;
        }
        let holders = |voters: ServerSet| {
            voters.iter().filter(|id| leader.progress[id.index()].match_index >= index).count()
        };
        let term = s.disk.term_at(index).unwrap_or_default();
        let own = term == s.disk.current_term;
        let is_held = !own && !self.commits_old_terms;
        if s.config.is_joint() {
            let values = (index, holders(old), old.count(), holders(voters), voters.count(), term);
            let rule = match () {
                () if is_held => &rules::HOLD_COMMIT_JOINT,
                () if own => &rules::COMMIT_JOINT,
                () => &rules::COMMIT_OLD_JOINT,
            };
            ctx.why(rule, [true, true, own], values);
        } else if own {
            let entry = s.disk.log.get(index).map(|entry| entry.command);
            ctx.why(
                &rules::COMMIT,
                [true, true],
                (index, holders(voters), voters.count(), voters.majority(), term, entry),
            );
        } else {
            let (count, majority) = (voters.count(), voters.majority());
            let values = (index, holders(voters), count, majority, term, s.disk.current_term);
            let rule = if is_held { &rules::HOLD_COMMIT } else { &rules::COMMIT_OLD };
            ctx.why(rule, [true, own], values);
        }
        if is_held {
            return;
        }
        ctx.mark(MarkKind::Decided);
        // An index and a term identify an entry uniquely (§5.3, Log Matching).
        let committed = s.disk.log.iter_from(s.commit_index + 1).take_while(|(at, _)| *at <= index);
        committed.for_each(|(at, entry)| ctx.decided(at, &entry.term));
        s.commit_index = index;
        if let Role::Leader(leader) = &mut s.role {
            leader.heartbeats_waited = 0;
        }
        self.apply_committed(ctx, s);
        self.answer_reads(ctx, s);
        self.go_on_changing(ctx, s);
    }

    /// Records a reason, once, when an entry has lacked a majority from one heartbeat to the next.
    ///
    /// The entry is from the leader's own term. An older entry may be committed already, and a majority would not commit it.
    pub(super) fn tell_if_stuck(ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let (first, voters) = (s.commit_index + 1, s.config.voters);
        let (Role::Leader(leader), true) = (&mut s.role, first <= s.disk.log.last_index()) else { return };
        leader.heartbeats_waited = leader.heartbeats_waited.saturating_add(1);
        if leader.heartbeats_waited != 2 {
            return;
        }
        let own = s.disk.log.iter_from(first).find(|(_, entry)| entry.term == s.disk.current_term);
        let Some((index, entry)) = own else { return };
        let holders = voters.iter().filter(|id| leader.progress[id.index()].match_index >= index).count();
        if holders < voters.majority() {
            ctx.why(
                &rules::STUCK,
                [],
                (index, holders, voters.count(), voters.majority(), Some(entry.command)),
            );
        }
    }

    /// If leaderCommit is above commitIndex: set commitIndex to it, but not beyond the last entry that the message
    /// vouches for (Figure 2, AppendEntries 5).
    pub(super) fn learn_commit(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        leader_commit: Index,
        last_new: Index,
    ) {
        let commit = leader_commit.min(last_new);
        if commit <= s.commit_index {
            return;
        }
        ctx.why(&rules::LEARN_COMMIT, [true], (leader_commit, commit, s.commit_index));
        s.commit_index = commit;
        self.apply_committed(ctx, s);
    }

    /// While commitIndex is above lastApplied: applies the next entry (Figure 2, All Servers). A leader replies to each client for
    /// that client's last applied command, even if the client sent the command to another server.
    fn apply_committed(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let first = s.last_applied + 1;
        let last = s.commit_index.min(s.disk.log.last_index());
        if first > last {
            return;
        }
        ctx.why(&rules::APPLY, [true], (first, last));
        let mut answers = [None; CLIENTS_MAX];
        for (index, entry) in s.disk.log.iter_from(first).take_while(|(index, _)| *index <= last) {
            s.last_applied = index;
            if let Command::Client { client, sequence, call } = entry.command {
                let position = self.client_position(client);
                let answer = s.machine.apply(position, sequence, call);
                if let (Some(answer), Some(slot)) = (answer, answers.get_mut(position)) {
                    *slot = Some((client, sequence, answer, index));
                }
            }
        }
        if let Role::Leader(_) = s.role {
            for (client, sequence, answer, index) in answers.into_iter().flatten() {
                self.reply_applied(ctx, client, sequence, answer, index);
            }
        }
        Self::answer_followed(ctx, s);
        self.may_snapshot(ctx, s);
    }
}

/// The highest index that a majority of these servers have.
pub fn majority_match(progress: &[Progress], voters: ServerSet) -> Index {
    let mut sorted = [0; SERVERS_MAX];
    let mut count = 0;
    for (slot, id) in sorted.iter_mut().zip(voters.iter()) {
        *slot = progress.get(id.index()).map_or(0, |progress| progress.match_index);
        count += 1;
    }
    sorted[..count].sort_unstable();
    count.checked_sub(voters.majority()).map_or(0, |at| sorted[at])
}
