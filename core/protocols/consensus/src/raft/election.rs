//! Starting, elections, and changes of role (§5.1, §5.2, §5.4.1; pre-vote and check-quorum from the thesis).

use super::message::{Msg, PreVote, PreVoteReply, RequestVote, VoteReply};
use super::state::{
    Config, Index, Leader, Progress, ReadState, Role, Server, ServerDisk, ServerSet, Term, Timer,
    VoteVerdict, Votes,
};
use super::{Raft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::rule::Rule;
use playground_engine::self_check;
use playground_engine::trace::MarkKind;

/// A rule that explains a vote count. Its values are the votes granted, the number of voters, the term, and the votes needed.
type Count = Rule<1, (usize, usize, Term, usize)>;
/// Like `Count`, for a joint configuration: votes granted and needed in C_old, the term, and votes granted and needed in C_new.
type JointCount = Rule<2, (usize, usize, Term, usize, usize)>;

/// The rules that explain a count of votes: `[majority reached, not reached]`, for a simple and then for a joint configuration.
static VOTES: ([&Count; 2], [&JointCount; 2]) =
    ([&rules::ELECTED, &rules::COUNT_VOTE], [&rules::ELECTED_JOINT, &rules::COUNT_VOTE_JOINT]);
/// The rules that explain a count of pre-votes: `[majority reached, not reached]`, for a simple and then for a joint configuration.
static PRE_VOTES: ([&Count; 2], [&JointCount; 2]) = (
    [&rules::PRE_ELECTED, &rules::COUNT_PRE_VOTE],
    [&rules::PRE_ELECTED_JOINT, &rules::COUNT_PRE_VOTE_JOINT],
);

impl Raft {
    /// A server starts as a follower, with what is on its disk (§5.2).
    pub(super) fn start_server(&self, ctx: &mut Ctx<'_, Self>, disk: ServerDisk) -> Server {
        ctx.why(&rules::START, [], disk.current_term);
        let (applied, machine) = super::snapshot::start_of(&disk);
        let (config, config_index) = disk.config_at(disk.log.last_index(), self.first_config());
        let s = Server {
            disk,
            commit_index: applied,
            last_applied: applied,
            leader: None,
            hears_leader: false,
            role: Role::Follower,
            machine,
            config,
            config_index,
            partial: None,
            reads: Vec::new(),
        };
        self.set_election_timer(ctx, &s);
        s
    }

    /// Starts an election or a pre-vote, because no leader was heard for an election timeout or the last election had no winner (§5.2).
    pub(super) fn on_election_timeout(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        s.leader = None;
        self.forget_leader_heard(ctx, s);
        if self.pre_vote && !self.skips_pre_vote {
            self.become_pre_candidate(ctx, s);
        } else {
            let (term, is_due) = (s.disk.current_term.next(), !ctx.is_early());
            match self.pre_vote {
                true => ctx.why(&rules::STAND_UNASKED, [false, is_due], term),
                false => ctx.why(&rules::STAND, [is_due], term),
            }
            self.become_candidate(ctx, s, false);
        }
    }

    /// Asks whether it could win, without beginning a term (thesis §9.6).
    fn become_pre_candidate(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        self_check!(!matches!(s.role, Role::Leader(_)), "a leader does not stand for election");
        let term = s.disk.current_term.next();
        ctx.why(&rules::ASK_PRE_VOTES, [!ctx.is_early()], term);
        s.role = Role::PreCandidate(Votes::own(ctx.me(), false));
        self.set_election_timer(ctx, s);
        self.ask_for_votes(ctx, s, term, false, |ask| Msg::PreVote(PreVote(ask)));
        self.count_pre_votes(ctx, s);
    }

    /// Begins a term, votes for itself and asks the others (§5.2): because it hears no leader, or because the leader
    /// hands over to it.
    pub(super) fn become_candidate(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, is_handed_over: bool) {
        self_check!(!matches!(s.role, Role::Leader(_)), "a leader does not stand for election");
        let me = ctx.me();
        s.disk.current_term = s.disk.current_term.next();
        (s.disk.voted_for, s.disk.forgotten) = (Some(me), None);
        s.leader = None;
        s.partial = None;
        s.role = Role::Candidate(Votes::own(me, is_handed_over));
        ctx.mark_of(MarkKind::NewTerm, s.disk.current_term.0);
        self.set_election_timer(ctx, s);
        self.ask_for_votes(ctx, s, s.disk.current_term, is_handed_over, Msg::RequestVote);
        self.count_votes(ctx, s);
    }

    fn ask_for_votes(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &Server,
        term: Term,
        is_handed_over: bool,
        msg: fn(RequestVote) -> Msg,
    ) {
        let ask = RequestVote {
            term,
            candidate: ctx.me(),
            last_log_index: s.disk.log.last_index(),
            last_log_term: s.disk.last_term(),
            is_handed_over,
        };
        for peer in s.config.electorate().without(ctx.me()).iter() {
            ctx.send(peer, msg(ask));
        }
    }

    /// Takes the lead: a majority voted for it (§5.2).
    fn become_leader(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Candidate(votes) = s.role else { return };
        let me = ctx.me();
        let last = s.disk.log.last_index();
        let progress = Progress { next_index: last + 1, sent_index: last, ..Progress::default() };
        s.role = Role::Leader(Leader {
            votes,
            progress: vec![progress; self.n],
            heard: ServerSet::only(me),
            transfer: None,
            catching_up: None,
            reads: ReadState::default(),
            heartbeats_waited: 0,
        });
        s.leader = Some(me);
        s.hears_leader = self.notes_leader();
        ctx.mark_of(MarkKind::Elected, s.disk.current_term.0);
        ctx.cancel_timer(Timer::Election);
        ctx.cancel_timer(Timer::LeaderHeard);
        ctx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
        if self.check_quorum {
            self.set_quorum_timer(ctx);
        }
        // Upon election: send an empty AppendEntries to each server (Figure 2). Missing entries are sent when the servers reply.
        self.send_to_all(ctx, s);
        if self.appends_no_op {
            self.append_no_op(ctx, s);
        }
    }

    /// Makes the server a follower in `term`, from any role (§5.1).
    pub(super) fn become_follower(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, term: Term) {
        self_check!(term >= s.disk.current_term, "terms only rise");
        if term > s.disk.current_term {
            s.disk.current_term = term;
            (s.disk.voted_for, s.disk.forgotten) = (None, None);
            s.leader = None;
            // Discard the partial snapshot: it would block the next leader's snapshot, which may be older.
            s.partial = None;
            self.forget_leader_heard(ctx, s);
        }
        if let Role::Leader(_) = std::mem::replace(&mut s.role, Role::Follower) {
            s.leader = None;
            s.hears_leader = false;
            ctx.mark(MarkKind::Lost);
            ctx.cancel_timer(Timer::Heartbeat);
            ctx.cancel_timer(Timer::QuorumCheck);
            ctx.cancel_timer(Timer::Transfer);
            ctx.cancel_timer(Timer::CatchUp);
            self.set_election_timer(ctx, s);
        }
    }

    /// Handles a message from a later term: the server adopts that term and becomes a follower (§5.1).
    pub(super) fn on_later_term(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, term: Term) {
        let rule = match s.role {
            Role::Follower => &rules::ADOPT_TERM,
            Role::PreCandidate(_) => &rules::STOP_ASKING,
            Role::Candidate(_) => &rules::STAND_DOWN,
            Role::Leader(_) => &rules::STEP_DOWN,
        };
        ctx.why(rule, [true], (from, term, s.disk.current_term));
        self.become_follower(ctx, s, term);
    }

    /// Follows `leader`, which leads the server's current term (§5.2, Candidates). Returns `false` if this server also leads that term.
    pub(super) fn on_leader_of_term(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, leader: NodeId) -> bool {
        let term = s.disk.current_term;
        match s.role {
            Role::Follower => {}
            Role::PreCandidate(_) | Role::Candidate(_) => {
                let rule = if s.is_asking() { &rules::YIELD_ASKING } else { &rules::YIELD };
                ctx.why(rule, [true], (leader, term, term));
                self.become_follower(ctx, s, term);
            }
            Role::Leader(_) => {
                ctx.why(&rules::IGNORE_RIVAL, [false], (leader, term));
                return false;
            }
        }
        s.leader = Some(leader);
        self.set_election_timer(ctx, s);
        if self.notes_leader() {
            s.hears_leader = true;
            ctx.set_timer(Timer::LeaderHeard, self.election_timeout_min_us, self.election_timeout_min_us);
        }
        true
    }

    /// RequestVote, receiver (Figure 2; §5.2, §5.4.1).
    pub(super) fn on_request_vote(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ask: RequestVote,
    ) {
        if self.check_quorum && s.hears_leader && !ask.is_handed_over {
            return match s.leads() {
                true => ctx.why(&rules::IGNORE_LEADS, [false], (from, ask.term, s.disk.current_term)),
                false => ctx.why(&rules::IGNORE_HEARS_LEADER, [false], (from, ask.term)),
            };
        }
        if ask.term > s.disk.current_term {
            self.on_later_term(ctx, s, from, ask.term);
        }
        let verdict = s.disk.may_grant_vote(&ask, !self.ignores_logs);
        let up_to_date = s.disk.is_up_to_date(ask.last_log_term, ask.last_log_index);
        let remembers = !s.disk.has_forgotten(ask.term, from);
        let logs = vote_values(s, from, &ask);
        match verdict {
            VoteVerdict::Grant => {
                let rule = match (remembers, up_to_date) {
                    (true, true) => &rules::GRANT_VOTE,
                    (_, false) => &rules::GRANT_VOTE_UNCHECKED,
                    (false, true) => &rules::GRANT_VOTE_FORGOTTEN,
                };
                ctx.why(rule, [remembers, up_to_date], logs);
            }
            VoteVerdict::OutdatedLog => ctx.why(&rules::REFUSE_OUTDATED, [true, false], logs),
            VoteVerdict::VotedFor(other) => {
                ctx.why(&rules::REFUSE_VOTED, [false], (from, ask.term, other));
            }
            VoteVerdict::StaleTerm => {
                ctx.why(&rules::REFUSE_STALE, [false], (from, ask.term, s.disk.current_term));
            }
        }
        let granted = verdict == VoteVerdict::Grant;
        if granted {
            (s.disk.voted_for, s.disk.forgotten) = (Some(from), None);
            self.set_election_timer(ctx, s);
        }
        ctx.send(from, Msg::RequestVoteReply(VoteReply { term: s.disk.current_term, granted }));
    }

    /// Handles PreVote (thesis §9.6). The server's state does not change, and its reply does not commit it to a vote.
    pub(super) fn on_pre_vote(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ask: RequestVote,
    ) {
        let verdict = s.disk.may_grant_vote(&ask, !self.ignores_logs);
        let granted = verdict == VoteVerdict::Grant && !s.hears_leader;
        let mine = s.disk.current_term;
        if ask.term < mine || s.leads() {
            let rule =
                if ask.term < mine { &rules::REFUSE_PRE_VOTE_STALE } else { &rules::REFUSE_PRE_VOTE_LEADS };
            ctx.why(rule, [false], (from, ask.term, mine));
        } else {
            self.tell_pre_vote(ctx, s, from, &ask, verdict);
        }
        let reply = PreVoteReply { term: s.disk.current_term, asked: ask.term, granted };
        ctx.send(from, Msg::PreVoteReply(reply));
    }

    /// Records why the server grants or refuses a pre-vote, in terms of the conditions of Figure 2.
    fn tell_pre_vote(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &Server,
        from: NodeId,
        ask: &RequestVote,
        verdict: VoteVerdict,
    ) {
        let up_to_date = s.disk.is_up_to_date(ask.last_log_term, ask.last_log_index);
        let remembers = !s.disk.has_forgotten(ask.term, from);
        let is_free = remembers && !matches!(verdict, VoteVerdict::VotedFor(_));
        let values = vote_values(s, from, ask);
        // A faulty variant may grant the pre-vote although a guard fails.
        let is_heeded = remembers && (!self.ignores_logs || up_to_date);
        let rule = match (s.hears_leader, verdict) {
            (false, VoteVerdict::Grant) if is_heeded => &rules::GRANT_PRE_VOTE,
            (false, VoteVerdict::Grant) if up_to_date => &rules::GRANT_PRE_VOTE_FORGOTTEN,
            (false, VoteVerdict::Grant) => &rules::GRANT_PRE_VOTE_UNCHECKED,
            _ if is_heeded => &rules::REFUSE_PRE_VOTE,
            // Report only the guard that decides the outcome.
            (true, _) => return ctx.why(&rules::REFUSE_PRE_VOTE_HEARS, [false], (from, ask.term)),
            (_, VoteVerdict::VotedFor(_)) => {
                return ctx.why(&rules::REFUSE_PRE_VOTE_VOTED, [false], (from, ask.term));
            }
            _ => return ctx.why(&rules::REFUSE_PRE_VOTE_OUTDATED, [false], values),
        };
        ctx.why(rule, [!s.hears_leader, up_to_date, is_free], values);
    }

    /// Handles the reply to a RequestVote: counts the vote, and becomes leader with a majority (§5.2).
    pub(super) fn on_vote_reply(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        reply: VoteReply,
    ) {
        if reply.term > s.disk.current_term {
            return self.on_later_term(ctx, s, from, reply.term);
        }
        if reply.term < s.disk.current_term {
            return self.ignore_stale(ctx, s, from, reply.term);
        }
        let Role::Candidate(votes) = &mut s.role else {
            return ctx.why(&rules::IGNORE_VOTE, [false], (from, reply.term));
        };
        if reply.granted {
            votes.granted.insert(from);
            self.count_votes(ctx, s);
        } else {
            votes.refused.insert(from);
            ctx.why(&rules::COUNT_REFUSAL, [], (from, reply.term));
        }
    }

    /// Handles the reply to a PreVote: counts the pre-vote, and becomes a candidate with a majority (thesis §9.6).
    pub(super) fn on_pre_vote_reply(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        reply: PreVoteReply,
    ) {
        if reply.term > s.disk.current_term {
            return self.on_later_term(ctx, s, from, reply.term);
        }
        // The reply is stale if the server has since begun the term that it asked about, or a later term.
        let next = s.disk.current_term.next();
        let guards = [reply.asked == next, s.is_asking()];
        let (Role::PreCandidate(votes), [true, _]) = (&mut s.role, guards) else {
            return ctx.why(&rules::IGNORE_PRE_VOTE, guards, (from, reply.asked, next));
        };
        if reply.granted {
            votes.granted.insert(from);
            self.count_pre_votes(ctx, s);
        } else {
            votes.refused.insert(from);
            ctx.why(&rules::COUNT_PRE_REFUSAL, [], (from, reply.asked));
        }
    }

    fn count_votes(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Candidate(votes) = s.role else { return };
        if self.is_elected(ctx, s, votes, s.disk.current_term, &VOTES) {
            self.become_leader(ctx, s);
        }
    }

    fn count_pre_votes(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::PreCandidate(votes) = s.role else { return };
        let term = s.disk.current_term.next();
        if self.is_elected(ctx, s, votes, term, &PRE_VOTES) {
            self.become_candidate(ctx, s, false);
        }
    }

    /// Whether votes are a majority; of C_old and of C_new, while the configuration is both (§6).
    fn is_elected(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &Server,
        votes: Votes,
        term: Term,
        ([elected, count], [elected_joint, count_joint]): &([&'static Count; 2], [&'static JointCount; 2]),
    ) -> bool {
        let Config { voters, old, .. } = s.config;
        let of = |voters: ServerSet| votes.granted.and(voters).count();
        let needed = |voters: ServerSet| voters.majority();
        let is_elected = s.config.has_majority(votes.granted);
        if s.config.is_joint() {
            let values = (of(old), needed(old), term, of(voters), needed(voters));
            let holds = [of(old) >= needed(old), of(voters) >= needed(voters)];
            ctx.why(if is_elected { elected_joint } else { count_joint }, holds, values);
        } else if is_elected || votes.granted.count() > 1 {
            let values = (of(voters), voters.count(), term, needed(voters));
            ctx.why(if is_elected { elected } else { count }, [is_elected], values);
        }
        is_elected
    }

    /// Records that a reply from an earlier term is ignored (§5.1).
    pub(super) fn ignore_stale(&self, ctx: &mut Ctx<'_, Self>, s: &Server, from: NodeId, term: Term) {
        ctx.why(&rules::IGNORE_STALE, [false], (from, term, s.disk.current_term));
    }

    /// Restarts the election timer if the server may stand for election, and cancels the timer otherwise.
    pub(super) fn set_election_timer(&self, ctx: &mut Ctx<'_, Self>, s: &Server) {
        if self.stands(s, ctx.me()) {
            ctx.set_timer(Timer::Election, self.election_timeout_min_us, self.election_timeout_max_us);
        } else {
            ctx.cancel_timer(Timer::Election);
        }
    }
}

/// Returns the values that explain a vote: the candidate, its term, its last log term and index, and the voter's last term and index.
fn vote_values(s: &Server, from: NodeId, ask: &RequestVote) -> (NodeId, Term, Term, Index, Term, Index) {
    (from, ask.term, ask.last_log_term, ask.last_log_index, s.disk.last_term(), s.disk.log.last_index())
}
