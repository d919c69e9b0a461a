//! Clients (§4.1): a client sends its request to the primary, retries at all replicas, and waits for f + 1 matching replies.

use super::message::{Msg, Reply, Request};
use super::signing::Signed;
use super::state::{Client, Timer};
use super::{Pbft, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Ctx, Operation};
use playground_engine::toolkit::client::acknowledged;
use playground_engine::toolkit::client::{ClientRequest, ClientTimer, Clients, Doubters, QUEUE_MAX, Serves};

impl Serves for Pbft {
    fn client_request(&self, client: NodeId, request: ClientRequest) -> Msg {
        let request = Request { timestamp: request.sequence, call: request.call };
        Msg::Request(Signed::new(&self.keys, client, request))
    }

    fn client_timer(timer: ClientTimer) -> Timer {
        match timer {
            ClientTimer::Request => Timer::Request,
            ClientTimer::Load => Timer::Load,
        }
    }
}

impl Pbft {
    /// Returns the clients' configuration: timeouts, load, and the number of matching replies needed.
    pub(super) const fn asking(&self) -> Doubters {
        Doubters {
            clients: Clients {
                servers: self.n,
                request_timeout_us: self.request_timeout_us,
                load_us: self.client_load_us,
                load: self.client_load,
                read_percent: self.read_percent,
                start_us: self.client_start_us,
                rules: &rules::CLIENT,
            },
            equal: self.faulty_max() + 1,
            takes_first: self.takes_first_reply,
            retry: &rules::RETRY,
            count: &rules::COUNT_REPLY,
            accept: if self.takes_first_reply { &rules::ACCEPT_FIRST } else { &rules::ACCEPT },
        }
    }

    /// A signed request as anomaly detectors compare it; `None` for the null request.
    pub(super) fn request_of(&self, signed: Option<&Signed<Request>>) -> Option<acknowledged::Request> {
        let request = signed?;
        let client = self.client_position(request.signer());
        Some(acknowledged::Request { client, sequence: request.timestamp, call: request.call })
    }

    /// Handles an operation invoked at a client.
    pub(super) fn on_client_operation(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, operation: &Operation) {
        let has_room = c.asks.queue.len() < QUEUE_MAX;
        self.asking().clients.on_operation(ctx, &mut c.asks, operation);
        let wished = operation.args.last().copied().unwrap_or(0);
        if has_room && wished > self.n as u64 {
            ctx.why(&rules::NO_SUCH_REPLICA, [], wished);
        }
    }

    /// Handles REPLY: counts a validly signed reply to the client's outstanding request, and ignores any other reply.
    pub(super) fn on_reply(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, reply: &Signed<Reply>) {
        if !self.is_of_replica(ctx, reply) {
            return;
        }
        let replica = reply.signer();
        let is_mine = reply.client == ctx.me() && reply.timestamp == c.asks.sequence;
        if !is_mine || c.asks.outstanding.is_none() {
            return ctx.why(&rules::LATE_REPLY, [], (replica, reply.timestamp));
        }
        self.asking().on_reply(ctx, c, (replica, reply.view.0, reply.answer));
    }
}
