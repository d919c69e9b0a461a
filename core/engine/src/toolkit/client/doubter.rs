//! A client of Byzantine servers: it accepts an answer once enough servers have given it (Castro and Liskov 1999 §4.1).
//!
//! It sends a request to the primary of its current view. After a timeout it sends it to all servers, so that they can detect a
//! primary that ignores it.

use super::{Client, ClientRequest, ClientTimer, Clients, Pending, Serves, send, wait};
use crate::base::id::NodeId;
use crate::protocol::Ctx;
use crate::spec::rule::Rule;
use crate::toolkit::registers::Answer;
use std::hash::{Hash, Hasher};

/// The configuration and handlers of clients of Byzantine servers.
#[derive(Debug, Clone, Copy)]
pub struct Doubters {
    /// The configuration shared with ordinary clients.
    pub clients: Clients,
    /// How many servers must give the same answer: f + 1, so that one of them is correct.
    pub equal: usize,
    /// Whether the first answer is accepted without confirmation. Only a twin sets this.
    pub takes_first: bool,
    /// The rule for resending to all servers. Its value is the serial number.
    pub retry: &'static Rule<0, u32>,
    /// The rule for awaiting more matching replies. Its values are the server, the serial number, and the replies received and
    /// needed.
    pub count: &'static Rule<0, (NodeId, u32, usize, usize)>,
    /// The rule for accepting an answer. Its values are the serial number and the matching replies received and needed; its guard
    /// is that there are enough.
    pub accept: &'static Rule<1, (u32, usize, usize)>,
}

/// A reply: the server, its view, and the answer.
pub type Told = (NodeId, u64, Answer);

/// The state of a client that trusts no single server.
#[derive(Debug, Clone, Default)]
pub struct Doubter {
    /// The state shared with ordinary clients.
    pub asks: Client,
    /// The view whose primary it contacts first.
    pub view: u64,
    /// A command's serial number and the replies to it, at most one per server.
    pub heard: (u32, Vec<Told>),
    /// Serial number of the last command whose answer it accepted.
    pub believed: u32,
}

impl Hash for Doubter {
    /// Omits the replies to earlier commands and the server that ordinary clients ask first, because neither affects a later step.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Client { sequence, outstanding, queue, answered, .. } = &self.asks;
        let answered = answered.map(|answered| (self.believed, answered));
        (sequence, self.view, outstanding, self.replies(), queue, answered).hash(hasher);
    }
}

impl Doubter {
    /// Returns the replies to its last command, at most one per server.
    pub fn replies(&self) -> &[Told] {
        if self.heard.0 == self.asks.sequence { &self.heard.1 } else { &[] }
    }
}

impl Doubters {
    /// Handles a timeout by sending the request to all servers.
    pub fn on_request_timeout<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &Doubter) {
        let Some(Pending { call, .. }) = c.asks.outstanding else { return };
        let sequence = c.asks.sequence;
        ctx.why(self.retry, [], sequence);
        for server in (0..self.clients.servers).map(NodeId::at) {
            send(ctx, server, ClientRequest { sequence, call });
        }
        wait(ctx, ClientTimer::Request, self.clients.request_timeout_us);
    }

    /// Handles a reply to the outstanding command.
    pub fn on_reply<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &mut Doubter, told: Told) {
        let (from, _, answer) = told;
        let sequence = c.asks.sequence;
        let (heard, mut replies) = std::mem::take(&mut c.heard);
        if heard != sequence {
            replies.clear();
        }
        replies.retain(|(server, ..)| *server != from);
        replies.push(told);
        let alike = || replies.iter().filter(|(.., other)| *other == answer);
        let count = alike().count();
        let is_enough = count >= self.equal;
        if is_enough || self.takes_first {
            ctx.why(self.accept, [is_enough], (sequence, count, self.equal));
            // Take the lowest view among the matching replies: a correct server has reached at least that one.
            c.view = alike().map(|(_, view, _)| *view).min().unwrap_or(c.view);
            c.believed = sequence;
            let primary = NodeId::at((c.view % self.clients.servers as u64) as usize);
            self.clients.accept(ctx, &mut c.asks, primary, answer);
        } else {
            ctx.why(self.count, [], (from, sequence, count, self.equal));
        }
        c.heard = (sequence, replies);
    }
}
