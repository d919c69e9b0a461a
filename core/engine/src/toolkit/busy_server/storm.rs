//! The situation “there is a retry storm”, which all systems with a busy server share.

use super::{Busy, BusyServer, Capacity};
use crate::protocol::{Situation, StateTest};

/// The shortest queue that can count as a retry storm.
const REQUESTS_MIN: usize = 4;

/// Returns the situation. `test` must apply [`is_storm`] to the protocol's server.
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
