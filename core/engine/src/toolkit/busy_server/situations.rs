//! The situations that all systems with a busy server share.

use super::{Busy, BusyServer, Capacity, RECOVERS, TURNS_AWAY};
use crate::protocol::{Situation, StateTest};

/// The shortest queue that can count as a retry storm.
const REQUESTS_MIN: usize = 4;

/// Returns the retry storm. `test` must apply [`is_storm`] to the protocol's server.
pub const fn retry_storm<P: Busy>(test: StateTest<P>) -> Situation<P> {
    Situation::state(
        &[
            "there is a retry storm",
            "a retry storm begins",
            "a retry storm starts",
            "storm of retries",
            "retries overload the server",
            "retries flood the server",
        ],
        "The server’s queue holds at least four requests, more than half of them are retries, and even at \
         normal speed serving them takes at least the clients’ timeout.",
        test,
    )
}

/// Returns whether a server's queue is as [`retry_storm`] describes it.
pub fn is_storm(server: &BusyServer, capacity: &Capacity) -> bool {
    let queued = server.line.len();
    queued >= REQUESTS_MIN
        && queued as u64 * capacity.work_us >= capacity.patience_us
        && 2 * server.line.iter().filter(|job| job.attempt > 1).count() > queued
}

/// Returns the situation in which the server's queue is full.
pub const fn full_queue<P: Busy>() -> Situation<P> {
    Situation::rule(
        &["the queue is full", "the queue overflows", "the queue fills up"],
        "The server rejects a request because its queue is full.",
        |why| why.is(&TURNS_AWAY),
    )
}

/// Returns the situation in which the server recovers.
pub const fn recovery<P: Busy>() -> Situation<P> {
    Situation::rule(
        &["the server recovers", "the service recovers", "the backend recovers"],
        "The server is back to normal, after it was slow or failing.",
        |why| why.is(&RECOVERS),
    )
}
