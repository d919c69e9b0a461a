//! A client of a leader-based cluster. It has one command outstanding and retries it until it is answered (Ongaro and Ousterhout
//! 2014 §8; van Renesse and Altinbuken 2015 §2).
//!
//! It sends to the presumed leader, follows leader hints, and tries the next server after a timeout. A retry carries the same
//! serial number, so the state machine's sessions ([`super::registers`]) apply the command only once.
//!
//! A protocol configures its clients with [`Clients`], or with [`Doubters`] if servers may be Byzantine. A protocol that implements
//! [`Hires`] needs no client handlers of its own.

pub mod acknowledged;
pub mod anomalies;
mod doubter;
mod message;
mod params;
mod rules;
mod state;
mod view;

pub use doubter::{Doubter, Doubters, Told};
pub use message::{ClientReply, ClientRequest, ReplyOutcome};
pub use params::{LOAD, LOAD_MS, READS, START_MS};
pub use rules::ClientRules;
pub use state::{Answered, Client, Pending};
pub use view::{down_view, memory_panel, up_view};

use super::load::Load;
use super::registers::{Answer, Call, KEYS};
use crate::base::id::{NodeId, OperationId};
use crate::base::operation::{Operation, Outcome};
use crate::protocol::{Ctx, Plays, Protocol};
use std::collections::VecDeque;

/// Index of the put operation.
const PUT: u8 = 0;
/// Index of the get operation.
const GET: u8 = 1;

/// Index of the operation that points a client at another server. Lower indices are state machine commands.
pub const TURN: u8 = 4;

/// Maximum number of commands that a client queues.
pub const QUEUE_MAX: usize = 16;

/// The timers of a client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientTimer {
    /// When a request times out and the client tries another server.
    Request,
    /// When a busy client generates its next command.
    Load,
}

/// A protocol that uses the clients of this module.
pub trait Serves: Protocol {
    /// Wraps a request in the protocol's message type, signing it if the protocol signs messages.
    fn client_request(&self, client: NodeId, request: ClientRequest) -> Self::Msg;
    /// Converts a client timer to the protocol's timer type.
    fn client_timer(timer: ClientTimer) -> Self::Timer;
}

/// A protocol that uses the standard client handlers. It only has to list `Client(Client) = CLIENT` in its [`crate::parts!`].
pub trait Hires: Serves {
    /// Returns the clients' configuration.
    fn asking(&self) -> Clients;
    /// Returns the reply that a message contains, if any.
    fn client_reply(msg: Self::Msg) -> Option<ClientReply>;
}

impl<P: Hires> Plays<Client> for P {
    type Disk = u32;

    fn on_start(&self, ctx: &mut Ctx<'_, P>, sequence: u32) -> Client {
        self.asking().start(ctx, sequence)
    }

    fn durable(&self, c: &Client) -> u32 {
        c.sequence
    }

    fn on_message(&self, ctx: &mut Ctx<'_, P>, c: &mut Client, from: NodeId, msg: P::Msg) {
        if let Some(reply) = P::client_reply(msg) {
            self.asking().on_reply(ctx, c, from, reply);
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, P>, c: &mut Client, timer: P::Timer) {
        if timer == P::client_timer(ClientTimer::Load) {
            self.asking().on_load(ctx, c);
        } else {
            self.asking().on_request_timeout(ctx, c);
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, P>, c: &mut Client, operation: &Operation) {
        self.asking().on_operation(ctx, c, operation);
    }
}

/// Sends a request.
fn send<P: Serves>(ctx: &mut Ctx<'_, P>, server: NodeId, request: ClientRequest) {
    let msg = ctx.protocol.client_request(ctx.me, request);
    ctx.send(server, msg);
}

/// Sets a timer that fires after exactly `us` microseconds on the client's clock.
fn wait<P: Serves>(ctx: &mut Ctx<'_, P>, timer: ClientTimer, us: u64) {
    ctx.set_timer(P::client_timer(timer), us, us);
}

/// The configuration and handlers shared by all clients of a cluster.
#[derive(Debug, Clone, Copy)]
pub struct Clients {
    /// Number of servers. They are the first nodes.
    pub servers: usize,
    /// Time before a client tries another server, in microseconds.
    pub request_timeout_us: u64,
    /// Interval at which each client generates commands, in microseconds; 0 for never.
    pub load_us: u64,
    /// Time from a client's start until that interval begins, in microseconds.
    pub start_us: u64,
    /// Whether the generated load is closed-loop, open-loop or Poisson.
    pub load: Load,
    /// The share of reads among the generated commands, in per cent.
    pub read_percent: u64,
    /// The rules that explain the client's steps.
    pub rules: &'static ClientRules,
}

impl Clients {
    /// Starts a client with the serial number from its disk. A reused number would get an old command's answer.
    pub fn start<P: Serves>(&self, ctx: &mut Ctx<'_, P>, sequence: u32) -> Client {
        ctx.why(&self.rules.starts, [], ());
        self.set_load_timer(ctx, self.start_us);
        Client { sequence, leader: NodeId(0), outstanding: None, queue: VecDeque::new(), answered: None }
    }

    /// Handles an operation submitted to the client.
    pub fn on_operation<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &mut Client, operation: &Operation) {
        if operation.operation == TURN {
            return self.turn(ctx, c, operation);
        }
        let at = operation.args.last().and_then(|at| self.server_asked(*at));
        let pending = call_of(operation).map(|call| Pending { operation: operation.id, call, at });
        self.take(ctx, c, operation.id, pending);
    }

    /// Sends a command, queues it, or refuses it.
    fn take<P: Serves>(
        &self,
        ctx: &mut Ctx<'_, P>,
        c: &mut Client,
        id: OperationId,
        pending: Option<Pending>,
    ) {
        let waiting = c.queue.len();
        match pending {
            Some(pending) if c.outstanding.is_none() => self.ask(ctx, c, pending),
            Some(pending) if waiting < QUEUE_MAX => {
                c.queue.push_back(pending);
                ctx.why(&self.rules.queue, [], waiting + 1);
            }
            _ => {
                ctx.why(&self.rules.queue_full, [], waiting);
                ctx.returned(id, Outcome::Fail);
            }
        }
    }

    /// Returns the server that an `at` argument selects, counting from 1. Returns `None` for 0 or an unknown server.
    fn server_asked(&self, at: u64) -> Option<NodeId> {
        let server = at.checked_sub(1)? as usize;
        (server < self.servers).then(|| NodeId::at(server))
    }

    /// Handles [`TURN`]: changes the presumed leader and resends the outstanding request. This stands in for service discovery.
    fn turn<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &mut Client, operation: &Operation) {
        let server = operation.args.first().map_or(0, |server| *server as usize);
        c.leader = NodeId::at(server % self.servers);
        ctx.why(&self.rules.turn, [], c.leader);
        ctx.returned(operation.id, Outcome::Ok(Vec::new()));
        self.send_request(ctx, c);
    }

    /// Generates a busy client's next command. Under open-loop load it does so even while one is outstanding: the new command is
    /// queued, and its latency includes the time in the queue.
    pub fn on_load<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &mut Client) {
        self.set_load_timer(ctx, 0);
        if c.outstanding.is_some() && self.load == Load::Closed {
            return ctx.why(&self.rules.busy, [], ());
        }
        let next = c.sequence.wrapping_add(1 + c.queue.len() as u32);
        let (key, value) = (next % KEYS.len() as u32, next);
        let (operation, call) = if draws_read(ctx, self.read_percent) {
            (ctx.invoke(GET, vec![key.into(), 0]), Call::Get { key: key as u8 })
        } else {
            (ctx.invoke(PUT, vec![key.into(), value.into(), 0]), Call::Put { key: key as u8, value })
        };
        self.take(ctx, c, operation, Some(Pending { operation, call, at: None }));
    }

    /// Sends a command under the next serial number.
    fn ask<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &mut Client, pending: Pending) {
        c.sequence = c.sequence.wrapping_add(1);
        c.leader = pending.at.unwrap_or(c.leader);
        c.outstanding = Some(pending);
        ctx.why(&self.rules.request, [], (c.leader, c.sequence, pending.call));
        self.send_request(ctx, c);
    }

    fn send_request<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &Client) {
        if let Some(Pending { call, .. }) = c.outstanding {
            wait(ctx, ClientTimer::Request, self.request_timeout_us);
            send(ctx, c.leader, ClientRequest { sequence: c.sequence, call });
        }
    }

    /// Handles a timeout by trying the next server. The last one may be down, partitioned, or no longer the leader.
    pub fn on_request_timeout<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &mut Client) {
        c.leader = NodeId::at((c.leader.index() + 1) % self.servers);
        ctx.why(&self.rules.retry, [], (c.leader, c.sequence));
        self.send_request(ctx, c);
    }

    /// Handles a server's reply.
    pub fn on_reply<P: Serves>(
        &self,
        ctx: &mut Ctx<'_, P>,
        c: &mut Client,
        from: NodeId,
        reply: ClientReply,
    ) {
        let number = reply.sequence;
        if c.outstanding.is_none() || number != c.sequence {
            return ctx.why(&self.rules.ignore_late, [], from);
        }
        match reply.outcome {
            ReplyOutcome::Applied(answer) => {
                match answer {
                    Answer::Value(value) => {
                        ctx.why(&self.rules.answered_value, [], (from, number, value));
                    }
                    _ => ctx.why(&self.rules.answered, [], (from, number)),
                }
                self.accept(ctx, c, from, answer);
            }
            ReplyOutcome::NotLeader { .. } if from != c.leader => {
                ctx.why(&self.rules.ignore_late, [], from);
            }
            ReplyOutcome::NotLeader { hint: Some(hint) } => {
                c.leader = hint;
                ctx.why(&self.rules.follow_hint, [], (from, hint, number));
                self.send_request(ctx, c);
            }
            ReplyOutcome::NotLeader { hint: None } => ctx.why(&self.rules.no_hint, [], from),
        }
    }

    /// Completes the outstanding command, takes `leader` as the presumed leader, and sends the next queued command.
    fn accept<P: Serves>(&self, ctx: &mut Ctx<'_, P>, c: &mut Client, leader: NodeId, answer: Answer) {
        let Some(pending) = c.outstanding.take() else { return };
        ctx.cancel_timer(P::client_timer(ClientTimer::Request));
        c.leader = leader;
        c.answered = Some(Answered { call: pending.call, answer });
        ctx.returned(pending.operation, Outcome::Ok(values_of(answer)));
        if let Some(next) = c.queue.pop_front() {
            self.ask(ctx, c, next);
        }
    }

    fn set_load_timer<P: Serves>(&self, ctx: &mut Ctx<'_, P>, delay_us: u64) {
        if self.load_us > 0 {
            let (least, most) = match self.load {
                Load::Poisson => self.load.next_us(self.load_us, |count| ctx.choose(count)),
                Load::Open | Load::Closed => (self.load_us, self.load_us),
            };
            ctx.set_timer(P::client_timer(ClientTimer::Load), delay_us + least, delay_us + most);
        }
    }
}

/// Returns whether a generated request is a read, for this value of [`READS`]. A load without reads draws no random number.
pub fn draws_read<P: Protocol>(ctx: &mut Ctx<'_, P>, read_percent: u64) -> bool {
    read_percent > 0 && u64::from(ctx.choose(100)) < read_percent
}

/// Returns the command that an operation stands for. Operations 0 to 3 are put, get, add and compare-and-swap; the last argument of
/// each selects the server.
pub fn call_of(operation: &Operation) -> Option<Call> {
    match (operation.operation, operation.args.as_slice()) {
        (0, &[key, value, _]) => Some(Call::Put { key: key as u8, value: value as u32 }),
        (1, &[key, _]) => Some(Call::Get { key: key as u8 }),
        (2, &[key, by, _]) => Some(Call::Add { key: key as u8, by: by as u32 }),
        (3, &[key, expected, value, _]) => {
            Some(Call::Cas { key: key as u8, expected: expected as u32, value: value as u32 })
        }
        _ => None,
    }
}

/// Returns an answer as the values that a history records.
pub fn values_of(answer: Answer) -> Vec<u64> {
    match answer {
        Answer::Done => Vec::new(),
        Answer::Value(value) => vec![value.into()],
        Answer::Swapped(swapped) => vec![swapped.into()],
    }
}
