//! Clients at a server: redirecting, appending once, answering (§8; thesis §6.3).

use super::machine::{Answer, Call};
use super::message::{ClientReply, ClientRequest, Command, Entry, Msg, ReplyOutcome};
use super::state::{Index, Leader, ReadAsked, Role, Server, ServerSet};
use super::{Raft, Reads, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::toolkit::client::acknowledged::Request;

impl Raft {
    /// Position of a client among the clients.
    pub(super) fn client_position(&self, client: NodeId) -> usize {
        client.index().saturating_sub(self.n)
    }

    /// The client's request in an entry, if it has one.
    pub(super) fn request_of(&self, entry: &Entry) -> Option<Request> {
        let Command::Client { client, sequence, call } = entry.command else { return None };
        Some(Request { client: self.client_position(client), sequence, call })
    }

    /// ClientRequest, receiver (§8; thesis Figure 6.1).
    pub(super) fn on_client_request(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Server,
        from: NodeId,
        ask: ClientRequest,
    ) {
        let ClientRequest { sequence, call } = ask;
        if !s.leads() {
            return match (call, s.leader) {
                (Call::Get { .. }, Some(leader)) if self.reads == Reads::Anywhere => {
                    self.on_read_at_follower(ctx, s, leader, ReadAsked::new(from, ask))
                }
                _ => Self::redirect(ctx, s, from, sequence),
            };
        }
        if let (Call::Get { .. }, true) = (call, self.reads_locally) {
            // This faulty variant skips the guards of thesis §6.4. Only a leader that is the sole voter may skip confirming its
            // leadership.
            let is_alone = s.config.has_majority(ServerSet::only(ctx.me()));
            ctx.why(&rules::LOCAL_READ, [is_alone, s.has_committed_own()], (from, s.last_applied));
            return Self::reply(ctx, from, sequence, ReplyOutcome::Applied(s.machine.read(call)));
        }
        let client = self.client_position(from);
        if let Some(answer) = s.machine.answered(client, sequence) {
            ctx.why(&rules::REPLY_AGAIN, [false], (from, sequence));
            return Self::reply(ctx, from, sequence, ReplyOutcome::Applied(answer));
        }
        if sequence <= s.machine.last_sequence(client) {
            return ctx.why(&rules::IGNORE_OLD_COMMAND, [false], (from, sequence));
        }
        let is_same = |command: &Command| command.is(from, sequence);
        let waiting = s.disk.log.iter_from(s.last_applied + 1).find(|(_, entry)| is_same(&entry.command));
        if let Some((index, _)) = waiting {
            return ctx.why(&rules::IGNORE_IN_LOG, [false], (from, sequence, index));
        }
        if let Role::Leader(Leader { transfer: Some(target), .. }) = &s.role {
            ctx.why(&rules::HANDING_OVER, [false], (from, *target));
            return Self::reply(ctx, from, sequence, ReplyOutcome::NotLeader { hint: None });
        }
        if let (Call::Get { .. }, true) = (call, self.counts_rounds()) {
            return self.on_read(ctx, s, ReadAsked::new(from, ask));
        }
        let index = self.append_own(ctx.me(), s, Command::Client { client: from, sequence, call });
        ctx.proposed(index, &s.disk.current_term);
        ctx.why(&rules::APPEND, [true, true], (from, index, s.disk.current_term, sequence));
        self.send_to_all(ctx, s);
        self.advance_commit_index(ctx, s);
    }

    fn redirect(ctx: &mut Ctx<'_, Self>, s: &Server, client: NodeId, sequence: u32) {
        match s.leader {
            Some(leader) => ctx.why(&rules::REDIRECT, [false], (client, leader)),
            None => ctx.why(&rules::REDIRECT_UNKNOWN, [false], client),
        }
        Self::reply(ctx, client, sequence, ReplyOutcome::NotLeader { hint: s.leader });
    }

    /// Answers a client whose command was just applied.
    pub(super) fn reply_applied(
        &self,
        ctx: &mut Ctx<'_, Self>,
        client: NodeId,
        sequence: u32,
        answer: Answer,
        index: Index,
    ) {
        ctx.why(&rules::REPLY_APPLIED, [true], (client, sequence, index));
        Self::reply(ctx, client, sequence, ReplyOutcome::Applied(answer));
    }

    pub(super) fn reply(ctx: &mut Ctx<'_, Self>, client: NodeId, sequence: u32, outcome: ReplyOutcome) {
        ctx.send(client, Msg::ClientReply(ClientReply { sequence, outcome }));
    }
}
