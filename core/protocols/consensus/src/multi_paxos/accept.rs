//! Phase 2, once for each command: slots, the window, gaps, and counting acceptances (Lamport 2001 §2.2, §3).

use super::message::{Command, Heartbeat, Msg, Vote};
use super::state::{
    Accepted, Ballot, Leader, Open, Role, Server, ServerSet, Slot, Timer, may_open, pop_front_if,
};
use super::{MultiPaxos, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::trace::MarkKind;

/// A leader's next proposal.
enum Next {
    /// A command that a promise reported for the slot, with its ballot. No other command may be proposed in that slot.
    Adopted(Ballot, Command),
    /// No promise reported a command for the slot, but a promise reported a command for a later slot.
    Gap,
    /// A client's command.
    New(Command),
}

impl Leader {
    /// The next slot's proposal, if there is one.
    fn next(&mut self) -> Option<Next> {
        let slot = self.next_slot;
        if let Some(vote) = pop_front_if(&mut self.adopted, |vote| vote.slot <= slot) {
            return Some(Next::Adopted(vote.ballot, vote.command));
        }
        if self.adopted.is_empty() { self.waiting.pop_front().map(Next::New) } else { Some(Next::Gap) }
    }

    /// Moves past the next slot without a proposal, because `command` is known to be chosen there (§3).
    fn skip_chosen(&mut self, command: Command) {
        let slot = self.next_slot;
        self.next_slot += 1;
        pop_front_if(&mut self.adopted, |vote| vote.slot == slot);
        self.open.push_back(Open { slot, command, votes: ServerSet::default(), is_overdue: false });
    }
}

impl MultiPaxos {
    /// Proposes adopted commands, no-ops for gaps, and waiting client commands, as far as the window allows (§3).
    pub(super) fn propose_all(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        while let Role::Leader(leader) = &mut s.role {
            let slot = leader.next_slot;
            if !may_open(slot, s.chosen, self.window) {
                if !leader.waiting.is_empty() || !leader.adopted.is_empty() {
                    ctx.why(&rules::WINDOW_FULL, [false], (slot, self.window));
                }
                return;
            }
            if let Some(Accepted { command, .. }) =
                s.disk.accepted(slot).filter(|_| s.beyond_gap.contains(&slot))
            {
                ctx.why(&rules::SKIP_CHOSEN, [], slot);
                leader.skip_chosen(*command);
                continue;
            }
            let ballot = leader.ballot;
            let command = match leader.next() {
                None => return,
                Some(Next::Adopted(at, command)) => {
                    ctx.why(&rules::PROPOSE_ADOPTED, [true], (slot, at, ballot));
                    command
                }
                Some(Next::Gap) => {
                    ctx.why(&rules::PROPOSE_NO_OP, [true], (slot, ballot));
                    Command::NoOp
                }
                Some(Next::New(command)) => {
                    let client =
                        if let Command::Client { client, .. } = command { Some(client) } else { None };
                    let values = (slot, ballot, client, s.chosen + 1, self.window);
                    ctx.why(&rules::PROPOSE, [true], values);
                    command
                }
            };
            self.propose(ctx, s, command);
        }
    }

    /// Phase 2a: proposes `command` in the leader's next slot. The leader accepts its own proposal without a message.
    fn propose(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, command: Command) {
        let me = ctx.me();
        let Role::Leader(leader) = &mut s.role else { return };
        let (slot, ballot) = (leader.next_slot, leader.ballot);
        leader.next_slot += 1;
        let votes = ServerSet::only(me);
        leader.open.push_back(Open { slot, command, votes, is_overdue: false });
        if command != Command::NoOp {
            ctx.proposed(slot, &command);
        }
        s.disk.accept(slot, ballot, command);
        for peer in self.peers(me) {
            ctx.send(peer, Msg::Accept { ballot, slot, command, chosen: s.chosen });
        }
        self.count_votes(ctx, s, slot);
    }

    /// Handles Accept (phase 2a): the server accepts the command, unless it has promised a higher ballot (§2.2).
    pub(super) fn on_accept(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ask: Vote,
        chosen: Slot,
    ) {
        let Vote { slot, ballot, command } = ask;
        let values = (from, ballot, s.disk.promised, slot);
        if !self.follow(ctx, s, from, ballot) {
            ctx.why(&rules::REFUSE_ACCEPT, [false], values);
            return Self::refuse(ctx, s, from, ballot);
        }
        ctx.why(&rules::ACCEPT, [true], values);
        s.disk.accept(slot, ballot, command);
        ctx.send(from, Msg::Accepted { ballot, slot });
        self.learn(ctx, s, ballot, chosen, &[]);
    }

    /// Handles Accepted (phase 2b): the leader, as the distinguished learner, counts the acceptance (§2.3).
    pub(super) fn on_accepted(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ballot: Ballot,
        slot: Slot,
    ) {
        let said = (from, ballot, slot);
        let leader = match &mut s.role {
            Role::Leader(leader) if leader.ballot == ballot => leader,
            _ => return ctx.why(&rules::IGNORE_LATE_ACCEPTED, [false], said),
        };
        let open = leader.open.iter_mut().find(|open| open.slot == slot);
        let Some(open) = open.filter(|_| !s.beyond_gap.contains(&slot)) else {
            return ctx.why(&rules::IGNORE_ACCEPTED, [true, false], said);
        };
        open.votes.insert(from);
        self.count_votes(ctx, s, slot);
        self.propose_all(ctx, s);
    }

    /// Marks the command in `slot` as chosen once a majority has accepted it at the leader's ballot (§2.2), and applies what it can.
    fn count_votes(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, slot: u64) {
        let Role::Leader(leader) = &mut s.role else { return };
        let ballot = leader.ballot;
        let Some(open) = leader.open.iter_mut().find(|open| open.slot == slot) else { return };
        let (count, majority) = (open.votes.count(), self.majority());
        let values = (slot, count, self.n, majority, ballot);
        leader.reached.0 = (count >= majority).then_some((Some(slot), open.votes));
        if count < majority {
            if count > 1 {
                ctx.why(&rules::COUNT_ACCEPTED, [], values);
            }
            return;
        }
        let note = match open.command {
            Command::NoOp => (&"a no-op").into(),
            Command::Client { call, .. } => call.into(),
            Command::Given(_) => (&"a given command").into(),
        };
        ctx.why(&rules::CHOSEN, [true], (slot, count, self.n, majority, ballot, note));
        ctx.mark_of(MarkKind::Decided, slot);
        ctx.decided(slot, &open.command);
        s.mark_chosen(slot);
        if let Role::Leader(leader) = &mut s.role {
            leader.close_up_to(s.chosen);
        }
        let is_first = slot <= s.chosen;
        if self.applies_over_gaps && !is_first {
            self.apply_early(ctx, s, slot);
        } else if !is_first {
            ctx.why(&rules::WAITS_FOR_GAP, [false], (slot, s.chosen + 1));
        }
        self.apply_chosen(ctx, s);
    }

    /// Sends heartbeats, and resends each unchosen proposal made before the previous heartbeat to the servers that have not accepted it.
    pub(super) fn on_heartbeat_due(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let Role::Leader(leader) = &mut s.role else { return };
        ctx.why(&rules::HEARTBEAT_DUE, [], (leader.ballot, s.chosen));
        ctx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
        let (ballot, chosen, me) = (leader.ballot, s.chosen, ctx.me());
        let mut again = None;
        for open in &mut leader.open {
            let is_overdue = std::mem::replace(&mut open.is_overdue, true);
            if s.beyond_gap.contains(&open.slot) || !is_overdue {
                continue;
            }
            again = again.or(Some(open.slot));
            for peer in (0..self.n).map(NodeId::at).filter(|id| *id != me && !open.votes.has(*id)) {
                ctx.send(peer, Msg::Accept { ballot, slot: open.slot, command: open.command, chosen });
            }
        }
        if let Some(slot) = again {
            ctx.why(&rules::PROPOSE_AGAIN, [], slot);
        }
        self.send_heartbeats(ctx, s);
    }

    pub(super) fn send_heartbeats(&self, ctx: &mut Ctx<'_, Self>, s: &Server) {
        let Role::Leader(leader) = &s.role else { return };
        let beyond_gap = s.beyond_gap.iter().copied().filter(|_| self.learns_beyond_gaps).collect();
        let heartbeat = Heartbeat { ballot: leader.ballot, chosen: s.chosen, beyond_gap };
        for peer in self.peers(ctx.me()) {
            ctx.send(peer, Msg::Heartbeat(heartbeat.clone()));
        }
    }
}
