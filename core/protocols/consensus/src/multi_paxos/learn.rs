//! Learning what is chosen, catching up, and applying (Lamport 2001 §2.3, §3; Chandra et al. 2007 §4.2).

use super::machine::CLIENTS_MAX;
use super::message::{Command, Decision, Msg};
use super::state::{Ballot, Role, Server, Slot};
use super::{MultiPaxos, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;

impl MultiPaxos {
    /// Handles Heartbeat: follows the leader unless its ballot is too low, learns which slots are chosen, and asks for missing commands.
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

    /// Advances the server's chosen prefix towards `told`, up to which the leader of `ballot` says that all slots are chosen. The
    /// server's own command in a slot is the chosen command if it was accepted at that same ballot: a leader proposes only one
    /// command per slot, and if a command is already chosen there, the leader proposes that command.
    ///
    /// SUBTLE: a command accepted at another ballot proves nothing, because a different command may have been chosen since. A
    /// faulty variant treats it as chosen anyway.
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

    /// Handles CatchUp: the leader sends the chosen commands from slot `first` on, as many as fit in one message.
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

    /// Handles Decision: stores and applies the chosen commands that the leader sent.
    ///
    /// SUBTLE: the commands are stored as accepted at the leader's ballot, as if the leader had proposed them again. This is safe:
    /// at that ballot, no other command can be proposed in a slot that is already chosen.
    pub(super) fn on_decision(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, from: NodeId, msg: &Decision) {
        let promised = s.disk.promised;
        if !self.follow(ctx, s, from, msg.ballot) {
            return ctx.why(&rules::IGNORE_DECISION, [false], (from, msg.ballot, promised));
        }
        let before = s.chosen;
        let last = (msg.first + msg.commands.len() as u64).saturating_sub(1);
        ctx.why(&rules::TAKE_DECISIONS, [true], (from, last, msg.ballot, promised));
        for (slot, command) in (msg.first..).zip(msg.commands.iter()) {
            // Take only the next slot. A later slot would leave a gap, and answers a different CatchUp request.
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

    /// Applies chosen commands in slot order (§3). A leader replies to each client for that client's last applied command.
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

    /// Applies a chosen command before the commands of earlier slots. Only a faulty variant does this.
    pub(super) fn apply_early(&self, ctx: &mut Ctx<'_, Self>, s: &mut Server, slot: Slot) {
        if slot <= s.last_applied || s.early.contains(&slot) {
            return;
        }
        ctx.why(&rules::APPLY_OVER_GAP, [false], (slot, s.chosen + 1));
        s.early.push(slot);
        let answer = self.apply(s, slot).map(|(_, answer)| answer);
        self.answer_all(ctx, s, &[answer]);
    }

    /// Applies the command in `slot`. Returns the client's index and the reply; `None` if there is nothing to reply, as for a no-op.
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
