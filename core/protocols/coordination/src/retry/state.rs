//! The memory of clients and the server.

use playground_engine::id::{NodeId, OperationId};
use playground_engine::timers;
use playground_engine::toolkit::budget::Budget;
use playground_engine::toolkit::busy_server::{BusyServer, ServerTimer};
use playground_engine::toolkit::keys::Keys;
use playground_engine::toolkit::shown::Shown;

/// Orders of one client that may be open at a time.
pub(super) const OPEN_MAX: usize = 16;

timers! { Timer;
    /// When it fires, a client orders by itself.
    Next = "next order";
    /// When it fires, a client waits no longer for an answer to this order.
    Patience(number: u32) = "timeout";
    /// When it fires, a client sends this order again.
    Again(number: u32) = "back-off";
    /// One of the server's timers.
    Server(timer: ServerTimer) = timer.label();
    /// When it fires, a client looks up its data. It replaces `Next` in a run with lookups.
    NextLookup = "next request";
}

impl From<ServerTimer> for Timer {
    fn from(timer: ServerTimer) -> Self {
        Self::Server(timer)
    }
}

/// A client.
#[derive(Debug, Clone, Hash)]
pub struct Client {
    /// Orders so far. The number of an order is its key.
    pub orders: u32,
    /// The orders in progress.
    pub open: Vec<Order>,
    /// The number of tickets that the client has received.
    pub tickets: u32,
    /// The number of orders that the client has given up.
    pub given_up: u32,
    /// Whether the retry budget limits the client's retries.
    pub has_budget: bool,
    /// The client's retry budget.
    pub budget: Budget,
    /// The outcome of the client's recent orders. Only the first retry or abandoned order of a series is explained prominently.
    pub mood: Mood,
    /// The number of the last order that was answered since the client started. Only the detector of lost writes reads it.
    pub last_ticket: Shown<Option<u32>>,
}

/// How a client's recent orders have fared.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mood {
    /// The last answer came in time.
    #[default]
    Fine,
    /// The client has had to retry since it last received a successful reply.
    AsksAgain,
    /// The client has abandoned an order since it last received a successful reply.
    GaveUp,
}

/// An order that has not ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Order {
    /// The order's number, which also serves as its idempotency key.
    pub number: u32,
    /// The number of times that the order has been sent.
    pub attempt: u32,
    /// Whether the client is waiting for the answer to the last attempt. If not, it is backing off before the next attempt.
    pub is_sent: bool,
    /// How long the client waited before the last retry, or is waiting. Microseconds.
    pub waited_us: u64,
    /// The user operation that started the order; `None` if the client ordered by itself.
    pub operation: Option<OperationId>,
}

/// The server.
#[derive(Debug, Clone, Hash)]
pub struct Server {
    /// The server's request queue, health and load statistics.
    pub busy: BusyServer,
    /// The keys of all orders that took effect.
    pub keys: Keys,
    /// Tickets sold.
    pub sold: u32,
    /// The client and the number of the last order that got a second ticket.
    pub sold_twice: Option<(NodeId, u32)>,
}
