//! Learning what is chosen, catching up, and applying (Lamport 2001 §2.3, §3; Chandra et al. 2007 §4.2).

use super::machine::CLIENTS_MAX;
use super::message::{Command, Decision, Msg};
use super::state::{Ballot, Role, Server, Slot};
use super::{MultiPaxos, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;

impl MultiPaxos {
    /// A leader is still there, and tells up to where all is chosen.
    pub(super) fn on_heartbeat(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ballot: Ballot,
        chosen: Slot,
    ) {
        let values = (from, ballot, s.disk.promised);
        if !self.follow(ctx, s, from, ballot) {
            ctx.why(&rules::REFUSE_LEADER, [false], values);
            return Self::refuse(ctx, s, from, ballot);
        }
        ctx.why(&rules::HEARTBEAT, [true], values);
        self.learn_up_to(ctx, s, ballot, chosen);
        // Slots chosen by the last heartbeat should be known here by now; later ones may still be under way.
        let told = std::mem::replace(&mut s.told, chosen);
        if s.chosen < told {
            self.ask_for_decisions(ctx, s, from, told);
        }
    }

    /// Every slot up to `told` is chosen, says the leader of a ballot. Which command? The one this server accepted, if it
    /// accepted it at that very ballot: a leader proposes one command in a slot, and what is chosen there already is all
    /// that it proposes.
    ///
    /// SUBTLE: what was accepted at another ballot proves nothing: another command may have been chosen since. The twin
    /// takes it all the same.
    pub(super) fn learn_up_to(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, ballot: Ballot, told: Slot) {
        let (before, mut is_sure) = (s.chosen, true);
        while s.chosen < told {
            match s.disk.accepted(s.chosen + 1) {
                Some(accepted) if accepted.ballot == ballot => {}
                Some(_) if self.learns_any_ballot => is_sure = false,
                _ => break,
            }
            s.chosen += 1;
        }
        let at = |slot| s.disk.accepted(slot).map_or(Ballot::default(), |accepted| accepted.ballot);
        if s.chosen > before {
            ctx.why(&rules::LEARN, [is_sure], (s.chosen, ballot));
        }
        if s.chosen < told {
            let missing = s.chosen + 1;
            let rule = if at(missing) == Ballot::default() { &rules::LACKS } else { &rules::UNSURE };
            ctx.why(rule, [false], (missing, at(missing), ballot));
        }
        self.apply_chosen(ctx, s);
    }

    fn ask_for_decisions(&self, ctx: &mut Ctx<'_, Self>, s: &Server, leader: NodeId, told: Slot) {
        let from = s.chosen + 1;
        ctx.why(&rules::CATCH_UP, [true], (leader, from, told));
        ctx.send(leader, Msg::CatchUp { from });
    }

    /// A follower lacks chosen commands: send them, as many as a message takes.
    pub(super) fn on_catch_up(&self, ctx: &mut Ctx<'_, Self>, s: &Server, from: NodeId, first: Slot) {
        let Role::Leader(leader) = &s.role else {
            return ctx.why(&rules::IGNORE_CATCH_UP, [false], from);
        };
        let first = first.max(1);
        let last = s.chosen.min(first.saturating_add(self.entries_max - 1));
        let commands =
            (first..=last).map_while(|slot| s.disk.accepted(slot)).map(|accepted| accepted.command);
        let msg = Decision { ballot: leader.ballot, first, commands: commands.collect(), chosen: s.chosen };
        ctx.why(&rules::SEND_DECISIONS, [], (from, last));
        ctx.send(from, Msg::Decision(msg));
    }

    /// Chosen commands arrive.
    ///
    /// SUBTLE: they are taken as accepted at the leader's ballot, as if it had proposed them once more: at that ballot
    /// nothing else can be proposed in a slot where a command was chosen before.
    pub(super) fn on_decision(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, msg: &Decision) {
        let promised = s.disk.promised;
        if !self.follow(ctx, s, from, msg.ballot) {
            return ctx.why(&rules::IGNORE_DECISION, [false], (from, msg.ballot, promised));
        }
        let before = s.chosen;
        let last = (msg.first + msg.commands.len() as u64).saturating_sub(1);
        ctx.why(&rules::TAKE_DECISIONS, [true], (from, last, msg.ballot, promised));
        for (slot, command) in (msg.first..).zip(msg.commands.iter()) {
            // A slot beyond the next one would leave a gap: that answer belongs to another question.
            if slot == s.chosen + 1 {
                s.disk.accept(slot, msg.ballot, *command);
                s.chosen = slot;
            }
        }
        self.apply_chosen(ctx, s);
        self.learn_up_to(ctx, s, msg.ballot, msg.chosen);
        if before < s.chosen && s.chosen < msg.chosen {
            self.ask_for_decisions(ctx, s, from, msg.chosen);
        }
    }

    /// Applies chosen commands in the order of their slots; a command waits for all before it (§3). A leader answers the
    /// clients whose commands these are, each for its last one.
    pub(super) fn apply_chosen(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server) {
        let (first, last) = (s.last_applied + 1, s.chosen);
        if first > last {
            return;
        }
        ctx.why(&rules::APPLY, [true], last);
        let mut answers = [None; CLIENTS_MAX];
        for slot in first..=last {
            s.last_applied = slot;
            if let Some(at) = s.early.iter().position(|early| *early == slot) {
                s.early.remove(at);
                continue;
            }
            if let Some((position, answer)) = self.apply(s, slot)
                && let Some(place) = answers.get_mut(position)
            {
                *place = Some(answer);
            }
        }
        self.answer_all(ctx, s, &answers);
    }

    /// The broken twin: applies a command that is chosen, before those of earlier slots are.
    pub(super) fn apply_early(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, slot: Slot) {
        if slot <= s.last_applied || s.early.contains(&slot) {
            return;
        }
        ctx.why(&rules::APPLY_OVER_GAP, [false], (slot, s.chosen + 1));
        s.early.push(slot);
        let answer = self.apply(s, slot).map(|(_, answer)| answer);
        self.answer_all(ctx, s, &[answer]);
    }

    /// Applies the command of one slot. Whose it was, by position, and what to answer.
    fn apply(&self, s: &mut Server, slot: Slot) -> Option<(usize, Applied)> {
        let command = s.disk.accepted(slot)?.command;
        s.applied.append(&(slot, command));
        let Command::Client { client, sequence, call } = command else { return None };
        let position = self.client_position(client);
        let answer = s.machine.apply(position, sequence, call)?;
        Some((position, Applied { client, sequence, answer }))
    }

    fn answer_all(&self, ctx: &mut Ctx<'_, Self>, s: &Server, answers: &[Option<Applied>]) {
        if let Role::Leader(_) = s.role {
            for answered in answers.iter().flatten() {
                self.reply_applied(ctx, *answered);
            }
        }
    }
}

/// A client's command that was applied.
#[derive(Debug, Clone, Copy)]
pub(super) struct Applied {
    pub(super) client: NodeId,
    pub(super) sequence: u32,
    pub(super) answer: super::machine::Answer,
}
