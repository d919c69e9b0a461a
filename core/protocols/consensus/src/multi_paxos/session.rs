//! Clients at a server: redirecting, taking a command once, answering (van Renesse and Altinbuken 2015 §2).

use super::learn::Applied;
use super::message::{ClientReply, ClientRequest, Command, Msg, ReplyOutcome};
use super::state::{Role, Server, ServerDisk, Slot};
use super::{MultiPaxos, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::client::acknowledged::Request;

/// Maximum number of commands queued for a slot at a leader. A client has one outstanding, but its abandoned ones may still be queued.
const WAITING_MAX: usize = 64;

impl MultiPaxos {
    /// Position of a client among the clients.
    pub(super) fn client_position(&self, client: NodeId) -> usize {
        client.index().saturating_sub(self.n)
    }

    /// The client's request that a server has accepted in a slot, if it has accepted one.
    pub(super) fn request_at(&self, disk: &ServerDisk, slot: Slot) -> Option<Request> {
        let Command::Client { client, sequence, call } = disk.accepted(slot)?.command else { return None };
        Some(Request { client: self.client_position(client), sequence, call })
    }

    /// Handles ClientRequest: a leader queues the command unless it is a duplicate; other servers redirect. Reads also go through the log.
    pub(super) fn on_client_request(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ask: ClientRequest,
    ) {
        let ClientRequest { sequence, call } = ask;
        let Role::Leader(leader) = &mut s.role else {
            return Self::redirect(ctx, s, from, sequence);
        };
        let client = from.index().saturating_sub(self.n);
        if let Some(answer) = s.machine.answered(client, sequence) {
            ctx.why(&rules::REPLY_AGAIN, [false], (from, sequence));
            return Self::reply(ctx, from, sequence, ReplyOutcome::Applied(answer));
        }
        if sequence <= s.machine.last_sequence(client) {
            return ctx.why(&rules::IGNORE_OLD_COMMAND, [false], (from, sequence));
        }
        if let Some(open) = leader.open.iter().find(|open| open.command.is(from, sequence)) {
            return ctx.why(&rules::IGNORE_OPEN, [], (from, sequence, open.slot));
        }
        if let Some(vote) = leader.adopted.iter().find(|vote| vote.command.is(from, sequence)) {
            return ctx.why(&rules::IGNORE_OPEN, [], (from, sequence, vote.slot));
        }
        if leader.waiting.iter().any(|command| command.is(from, sequence)) {
            return ctx.why(&rules::IGNORE_WAITING, [], (from, sequence));
        }
        if leader.waiting.len() >= WAITING_MAX {
            return ctx.why(&rules::WAITING_FULL, [false], (from, sequence));
        }
        leader.waiting.push_back(Command::Client { client: from, sequence, call });
        self.propose_all(ctx, s);
    }

    fn redirect(ctx: &mut Ctx<'_, Self>, s: &Server, client: NodeId, sequence: u32) {
        match s.leader {
            Some(leader) => ctx.why(&rules::REDIRECT, [false], (client, leader)),
            None => ctx.why(&rules::REDIRECT_UNKNOWN, [false], client),
        }
        Self::reply(ctx, client, sequence, ReplyOutcome::NotLeader { hint: s.leader });
    }

    /// Answers a client whose command was just applied.
    pub(super) fn reply_applied(&self, ctx: &mut Ctx<'_, Self>, done: Applied) {
        ctx.why(&rules::REPLY_APPLIED, [], (done.client, done.sequence));
        Self::reply(ctx, done.client, done.sequence, ReplyOutcome::Applied(done.answer));
    }

    fn reply(ctx: &mut Ctx<'_, Self>, client: NodeId, sequence: u32, outcome: ReplyOutcome) {
        ctx.send(client, Msg::ClientReply(ClientReply { sequence, outcome }));
    }
}
