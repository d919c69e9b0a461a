//! A client: it sends each write once to its home server, and trusts the reply.

use super::message::Msg;
use super::state::{Answer, Client, Timer, Wish};
use super::writes::{Dish, Dot};
use super::{Cx, Partition, rules};
use playground_engine::id::NodeId;
use playground_engine::param::Choice;
use playground_engine::protocol::{Operation, Outcome, Plays};

/// Maximum number of its own writes that a client remembers.
pub(super) const WISHES_MAX: usize = 12;

impl Plays<Client> for Partition {
    /// The writes that the client asked for.
    type Disk = Vec<Wish>;

    fn on_start(&self, _: Cx<'_, '_>, wishes: Vec<Wish>) -> Client {
        Client { wishes, ..Client::default() }
    }

    fn durable(&self, c: &Client) -> Vec<Wish> {
        c.wishes.clone()
    }

    fn on_message(&self, ctx: Cx<'_, '_>, c: &mut Client, from: NodeId, msg: Msg) {
        match msg {
            Msg::Accepted { number, write } => self.on_answer(ctx, c, from, number, Some(write)),
            Msg::Refused { number } => self.on_answer(ctx, c, from, number, None),
            _ => {}
        }
    }

    fn on_timer(&self, ctx: Cx<'_, '_>, c: &mut Client, _: Timer) {
        (c.open, c.moves) = (None, (c.moves + 1) % self.servers);
        ctx.why(&rules::HEARS_NOTHING, [!ctx.is_early()], self.home(ctx.me(), c.moves));
    }

    /// Sends a write to the client's home server. The client never retries, because a retry could overwrite a later write.
    fn on_operation(&self, ctx: Cx<'_, '_>, c: &mut Client, operation: &Operation) {
        let (operation, dish) = (operation.id, Dish::at(operation.args.first().copied().unwrap_or(0)));
        if c.open.is_some() {
            ctx.why(&rules::BUSY, [], ());
            return ctx.returned(operation, Outcome::Fail);
        }
        let (home, number) = (self.home(ctx.me(), c.moves), operation.0);
        ctx.why(&rules::WANTS, [], (dish, home));
        c.open = Some(number);
        c.wishes.push(Wish { operation, dish, answer: Answer::None });
        c.wishes.drain(..c.wishes.len().saturating_sub(WISHES_MAX));
        ctx.send(home, Msg::Put { client: ctx.me(), number, dish });
        ctx.set_timer(Timer::Patience, self.patience_us, self.patience_us);
    }
}

impl Partition {
    /// Returns the server that a client asks. Clients are spread evenly over the servers, and each timeout (`moves`) shifts to the next.
    pub(super) fn home(&self, client: NodeId, moves: usize) -> NodeId {
        let place = client.index() - self.members().count();
        NodeId::at((place * self.servers / self.clients.max(1) + moves) % self.servers)
    }

    fn on_answer(&self, ctx: Cx<'_, '_>, c: &mut Client, from: NodeId, number: u64, write: Option<Dot>) {
        let is_open = |wish: &&mut Wish| wish.operation.0 == number && wish.answer == Answer::None;
        let Some(wish) = c.wishes.iter_mut().find(is_open) else {
            return ctx.why(&rules::TOO_LATE, [false], from);
        };
        if c.open == Some(number) {
            c.open = None;
            ctx.cancel_timer(Timer::Patience);
        }
        wish.answer = write.map_or(Answer::Refused, Answer::Accepted);
        ctx.why(if write.is_some() { &rules::HEARS_YES } else { &rules::HEARS_NO }, [], wish.dish);
        ctx.returned(wish.operation, if write.is_some() { Outcome::Ok(vec![]) } else { Outcome::Fail });
    }
}
