//! Learning what is chosen, catching up, and applying (Lamport 2001 §2.3, §3; Chandra et al. 2007 §4.2).

use super::machine::CLIENTS_MAX;
use super::message::{Command, Decision, Heartbeat, Msg};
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
        msg: &Heartbeat,
    ) {
        let (ballot, chosen) = (msg.ballot, msg.chosen);
        let values = (from, ballot, s.disk.promised);
        if !self.follow(ctx, s, from, ballot) {
            ctx.why(&rules::REFUSE_LEADER, [false], values);
            return Self::refuse(ctx, s, from, ballot);
        }
        ctx.why(&rules::HEARTBEAT, [true], values);
        self.learn(ctx, s, ballot, chosen, &msg.beyond_gap);
        // Slots chosen by the last heartbeat should be known here by now; later ones may still be under way.
        let told = std::mem::replace(&mut s.told, chosen);
        if s.chosen < told {
            self.ask_for_decisions(ctx, s, from, told);
        }
    }

    /// Learns from the leader of `ballot` that all slots up to `told` are chosen, and also the slots in `beyond_gap`. Then applies
    /// what it can.
    ///
    /// The server's own command in such a slot is the chosen command if it was accepted at that same ballot: a leader proposes only
    /// one command per slot, and if a command is already chosen there, the leader proposes that command. No other slot matters to
    /// this argument, so a gap does not keep the server from learning later slots (§3).
    ///
    /// SUBTLE: a command accepted at another ballot proves nothing, because a different command may have been chosen since. A
    /// faulty variant treats it as chosen anyway.
    pub(super) fn learn(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        ballot: Ballot,
        told: Slot,
        beyond_gap: &[Slot],
    ) {
        let (mut in_order, mut out_of_order) = (Learned::default(), Learned::default());
        for slot in (s.chosen + 1..=told.min(s.disk.log.last_index())).chain(beyond_gap.iter().copied()) {
            let is_beyond_gap = slot > s.chosen + 1;
            if is_beyond_gap && !self.learns_beyond_gaps {
                break;
            }
            let Some(accepted) = s.disk.accepted(slot).filter(|_| !s.knows_chosen(slot)) else { continue };
            let is_sure = accepted.ballot == ballot;
            if is_sure || self.learns_any_ballot {
                s.mark_chosen(slot);
                let learned = if is_beyond_gap { &mut out_of_order } else { &mut in_order };
                learned.add(slot, is_sure);
            }
        }
        if in_order.count > 0 {
            ctx.why(&rules::LEARN, [!in_order.is_unsure], (in_order.last, ballot));
        }
        let Learned { count, first, last, is_unsure } = out_of_order;
        let gap = s.chosen + 1;
        match count {
            0 => {}
            1 => ctx.why(&rules::LEARN_BEYOND_GAP, [!is_unsure], (first, gap, ballot)),
            _ => ctx.why(&rules::LEARN_SEVERAL_BEYOND_GAP, [!is_unsure], (count, last, gap, ballot)),
        }
        if count > 0 {
            ctx.why(&rules::WAITS_FOR_GAP, [false], (first, gap));
        }
        let at = |slot| s.disk.accepted(slot).map_or(Ballot::default(), |accepted| accepted.ballot);
        if gap <= told {
            let rule = if at(gap) == Ballot::default() { &rules::LACKS } else { &rules::UNSURE };
            ctx.why(rule, [false], (gap, at(gap), ballot));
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
                s.mark_chosen(slot);
            }
        }
        self.apply_chosen(ctx, s);
        self.learn(ctx, s, msg.ballot, msg.chosen, &[]);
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

/// A summary of slots that a server has just learned to be chosen, for the step's explanation.
#[derive(Debug, Clone, Copy, Default)]
struct Learned {
    count: usize,
    first: Slot,
    last: Slot,
    /// Whether a command was accepted at another ballot than the leader's, which only a faulty variant allows.
    is_unsure: bool,
}

impl Learned {
    /// Adds a slot above all slots added so far.
    const fn add(&mut self, slot: Slot, is_sure: bool) {
        if self.count == 0 {
            self.first = slot;
        }
        self.count += 1;
        self.last = slot;
        self.is_unsure |= !is_sure;
    }
}

/// A client's command that was applied.
#[derive(Debug, Clone, Copy)]
pub(super) struct Applied {
    pub(super) client: NodeId,
    pub(super) sequence: u32,
    pub(super) answer: super::machine::Answer,
}
