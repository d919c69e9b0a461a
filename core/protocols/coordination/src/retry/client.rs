//! A client: it orders, waits, and orders again.

use super::state::{Client, Mood, OPEN_MAX, Order, Timer};
use super::{Retry, SERVER, rules};
use playground_engine::id::{NodeId, OperationId};
use playground_engine::protocol::{Ctx, Operation, Outcome, Plays};
use playground_engine::rule::Rule;
use playground_engine::time::S;
use playground_engine::toolkit::backoff::{Backoff, DRAWS, Jitter};
use playground_engine::toolkit::budget::Budget;
use playground_engine::toolkit::busy_server::{Cause, Defence, Msg};
use playground_engine::toolkit::load::Load;
use playground_engine::toolkit::shown::Shown;
use std::time::Duration;

/// The backoff cap of the faulty variant without limits, in microseconds.
const FOR_EVER_US: u64 = 3_600 * S;

impl Plays<Client> for Retry {
    /// The client's order counter. It survives a crash, so that no idempotency key is reused.
    type Disk = u32;

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, orders: u32) -> Client {
        if self.think_us > 0 {
            let first_us = if self.is_together { self.think_us } else { 0 };
            ctx.set_timer(self.next_timer(), first_us, self.think_us);
        }
        let (has_budget, budget) = (self.has_budget, Budget::default());
        Client {
            orders,
            open: vec![],
            tickets: 0,
            given_up: 0,
            has_budget,
            budget,
            mood: Mood::Fine,
            last_ticket: Shown(None),
        }
    }

    fn durable(&self, c: &Client) -> u32 {
        c.orders
    }

    /// Handles a message from the server: an answer, an error, a rejection, or advice on which defence to use.
    fn on_message(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, _: NodeId, msg: Msg) {
        if let Msg::Advice { defence } = msg {
            ctx.why(&rules::HEEDS, [], defence);
            (c.has_budget, c.budget, c.mood) = (defence != Defence::Nothing, Budget::default(), Mood::Fine);
        }
        let Some(([number, attempt], cause)) = msg.ends() else { return };
        // The client ignores the answer to an attempt that it no longer waits for.
        let is_awaited = |order: &Order| order.number == number && order.attempt == attempt && order.is_sent;
        match (c.open.iter().position(is_awaited), cause) {
            (None, _) if self.is_lookup => ctx.why(&rules::DATA_TOO_LATE, [false], (number, attempt)),
            (None, _) => ctx.why(&rules::TOO_LATE, [false], (number, attempt)),
            (Some(at), Some(cause)) => self.fail(ctx, c, at, cause),
            (Some(at), None) => self.succeed(ctx, c, at),
        }
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, timer: Timer) {
        let find = |c: &Client, number| c.open.iter().position(|order| order.number == number);
        match timer {
            Timer::Next | Timer::NextLookup => {
                if self.load != Load::Closed {
                    self.think(ctx);
                }
                self.order(ctx, c, None);
            }
            Timer::Patience(number) => {
                let cause = if ctx.is_early() { Cause::Early } else { Cause::Silence };
                if let Some(at) = find(c, number) {
                    self.fail(ctx, c, at, cause);
                }
            }
            Timer::Again(number) => {
                if let Some(at) = find(c, number) {
                    let rule = if self.is_lookup { &rules::REPEATS_LOOKUP } else { &rules::SENDS_AGAIN };
                    ctx.why(rule, [], (number, c.open[at].attempt.saturating_add(1)));
                    self.send(ctx, c, at);
                }
            }
            Timer::Server(_) => {}
        }
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, operation: &Operation) {
        self.order(ctx, c, Some(operation.id));
    }
}

impl Retry {
    /// Returns the timer that starts a client's next order or lookup.
    const fn next_timer(&self) -> Timer {
        if self.is_lookup { Timer::NextLookup } else { Timer::Next }
    }

    /// Returns the policy for how long a client waits between attempts (Brooker 2015).
    pub(super) const fn backoff(&self) -> Backoff {
        let cap_us = if self.is_unlimited { FOR_EVER_US } else { self.cap_us };
        Backoff { base_us: self.base_us, cap_us, jitter: self.jitter }
    }

    fn think(&self, ctx: &mut Ctx<'_, Self>) {
        if self.think_us > 0 {
            let (least_us, most_us) = match self.is_together {
                true => (self.think_us, self.think_us),
                false => self.load.next_us(self.think_us, |count| ctx.choose(count)),
            };
            ctx.set_timer(self.next_timer(), least_us, most_us);
        }
    }

    /// Starts an order or lookup. `operation` is the user operation that requested it; `None` if the client orders by itself.
    fn order(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, operation: Option<OperationId>) {
        if c.open.len() >= OPEN_MAX {
            ctx.why(&rules::TOO_MANY, [false], OPEN_MAX);
            return self.end(ctx, operation, false);
        }
        c.orders = c.orders.wrapping_add(1);
        let number = c.orders;
        let rule = match operation {
            _ if self.is_lookup => &rules::LOOKS_UP,
            Some(_) => &rules::ORDERS,
            None => &rules::ORDERS_TOO,
        };
        ctx.why(rule, [], number);
        ctx.proposed(key(ctx, number), &number);
        c.open.push(Order { number, attempt: 0, is_sent: false, waited_us: 0, operation });
        self.send(ctx, c, c.open.len() - 1);
    }

    /// Sends an order, for the first time or again. Its key stays the same.
    fn send(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, at: usize) {
        let order = &mut c.open[at];
        order.attempt = order.attempt.saturating_add(1);
        order.is_sent = true;
        let Order { number, attempt, .. } = *order;
        ctx.send(SERVER, Msg::Request { number, attempt });
        ctx.set_timer(Timer::Patience(number), self.patience_us, self.patience_us);
    }

    fn succeed(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, at: usize) {
        let Order { number, operation, .. } = c.open.remove(at);
        ctx.cancel_timer(Timer::Patience(number));
        let rule = match (operation, c.mood) {
            _ if self.is_lookup => &rules::GETS_DATA,
            (_, Mood::GaveUp) => &rules::GETS_AGAIN,
            (Some(_), _) => &rules::GETS,
            _ => &rules::GETS_TOO,
        };
        ctx.why(rule, [], number);
        ctx.decided(key(ctx, number), &number);
        c.tickets = c.tickets.saturating_add(1);
        c.last_ticket = Shown((!self.is_lookup).then_some(number));
        c.mood = Mood::Fine;
        c.budget.earn(self.budget_per_cent);
        self.end(ctx, operation, true);
    }

    /// Handles a failed attempt: schedules a retry if attempts are left and the retry budget allows it, and gives up otherwise.
    fn fail(&self, ctx: &mut Ctx<'_, Self>, c: &mut Client, at: usize, cause: Cause) {
        let Order { number, attempt, waited_us, operation, .. } = c.open[at];
        ctx.cancel_timer(Timer::Patience(number));
        let holds =
            [self.is_lookup || u64::from(attempt) < self.attempts, !c.has_budget || c.budget.has_token()];
        let goes_on = (holds[0] || self.is_unlimited) && (holds[1] || self.is_overdrawn);
        if !goes_on {
            let (first, more): (&Rule<1, _>, _) = if holds[0] {
                (&rules::SPARES, &rules::SPARES_TOO)
            } else {
                (&rules::GIVES_UP, &rules::GIVES_UP_TOO)
            };
            ctx.why(if c.mood < Mood::GaveUp { first } else { more }, [false], (number, cause, attempt));
            c.mood = Mood::GaveUp;
            c.given_up = c.given_up.saturating_add(1);
            c.open.remove(at);
            return self.end(ctx, operation, false);
        }
        let drawn = if self.jitter == Jitter::No { 0 } else { ctx.choose(DRAWS) };
        let wait_us = self.backoff().wait_us(attempt.saturating_sub(1), waited_us, drawn);
        let values = (number, cause, attempt, Duration::from_micros(wait_us));
        match holds {
            [true, true] if self.is_lookup => {
                let rule =
                    if c.mood == Mood::Fine { &rules::LOOKUP_FAILS } else { &rules::LOOKUP_FAILS_AGAIN };
                ctx.why(rule, [], values);
            }
            [true, true] if c.mood == Mood::Fine => ctx.why(&rules::ASKS_AGAIN, holds, values),
            [true, true] => ctx.why(&rules::ASKS_AGAIN_TOO, holds, values),
            _ => ctx.why(&rules::ASKS_ANYWAY, holds, values),
        }
        c.mood = c.mood.max(Mood::AsksAgain);
        if c.has_budget {
            c.budget.spend();
        }
        c.open[at] = Order { is_sent: false, waited_us: wait_us, ..c.open[at] };
        ctx.set_timer(Timer::Again(number), wait_us, wait_us);
    }

    /// Reports the outcome of an order. Under closed-loop load, also schedules the client's next order.
    fn end(&self, ctx: &mut Ctx<'_, Self>, operation: Option<OperationId>, is_ok: bool) {
        ctx.returned(operation, if is_ok { Outcome::Ok(vec![]) } else { Outcome::Fail });
        if self.load == Load::Closed {
            self.think(ctx);
        }
    }
}

/// Returns an id for this client's order `number` that is unique across clients. The measures use it.
fn key(ctx: &Ctx<'_, Retry>, number: u32) -> u64 {
    u64::from(ctx.me().0) << 24 | u64::from(number & 0xff_ffff)
}
