//! Keeps to the rate of operations, and measures how far the run departs from the planned times.

use super::{MS, S};
use playground_engine::internal::Stream;
use playground_recording::text::{duration, grouped};

/// The furthest that clients may fall behind schedule and still catch up. Catching up on more would cause an unintended burst of requests.
const BACKLOG_MAX_US: u64 = 100 * MS;

/// The times of operations. As in Jepsen, a gap is uniform between 0 and twice the mean.
#[derive(Default)]
pub(super) struct Pace {
    rate: f64,
    started_us: u64,
    /// When the next operation is due.
    due_us: u64,
    /// The total time that was dropped from the schedule of operations because the clients fell too far behind.
    skipped_us: u64,
    /// Since when an operation has been waiting for a free client.
    blocked_since_us: Option<u64>,
    /// The total time for which operations have waited for a free client.
    blocked_us: u64,
    /// Whether any request has timed out. If so, the low-rate warning does not suggest adding clients, since they would be stuck waiting too.
    pub(super) has_timeouts: bool,
}

impl Pace {
    pub(super) fn new(rate: f64, now_us: u64) -> Self {
        Self { rate, started_us: now_us, due_us: now_us, ..Self::default() }
    }

    /// Returns when the operation after the present one is due.
    pub(super) fn next_us(&mut self, now_us: u64, random: &mut Stream) -> u64 {
        self.skip_backlog(now_us);
        let gap_us = (2.0 * random.unit() * S as f64 / self.rate).round();
        self.due_us = self.due_us.saturating_add(gap_us as u64);
        self.due_us
    }

    fn skip_backlog(&mut self, now_us: u64) {
        let excess_us = now_us.saturating_sub(self.due_us).saturating_sub(BACKLOG_MAX_US);
        self.skipped_us += excess_us;
        self.due_us += excess_us;
    }

    pub(super) fn block(&mut self, now_us: u64) {
        self.blocked_since_us = Some(now_us);
    }

    /// Records that a client is available again, adding any wait to `blocked_us`. Returns whether an operation was waiting for a client.
    pub(super) fn unblock(&mut self, now_us: u64) -> bool {
        let Some(since_us) = self.blocked_since_us.take() else { return false };
        self.blocked_us += now_us.saturating_sub(since_us);
        true
    }

    /// Returns a warning if delays have cost more than a tenth of the operations.
    pub(super) fn stop(&mut self, length_us: u64, operations: usize) -> Option<String> {
        let answered_us = self.blocked_us;
        self.unblock(self.started_us + length_us);
        self.skip_backlog(self.started_us + length_us);
        let reached = operations as f64 * S as f64 / length_us as f64;
        let cause = match (self.blocked_us > self.skipped_us / 2, self.has_timeouts) {
            (true, true) => "all clients were waiting for their nodes, and requests timed out",
            (true, false) if answered_us < self.blocked_us / 2 => {
                "all clients were still waiting for a reply at its end"
            }
            (true, false) => {
                "all clients were waiting for their nodes. If the nodes were up and reachable, raise --concurrency"
            }
            (false, _) => "the machine was too busy",
        };
        (self.skipped_us > length_us / 10 && reached < 0.9 * self.rate).then(|| {
            format!("The test reached {reached:.1} of {} operations a second, because {cause}.", self.rate)
        })
    }
}

/// How much later than planned the messages have arrived.
#[derive(Default)]
pub(super) struct Lateness {
    tolerance_us: u64,
    messages: u64,
    late_messages: u64,
    max_us: u64,
}

impl Lateness {
    pub(super) fn new(latency_us: u64) -> Self {
        Self { tolerance_us: (latency_us / 10).max(10 * MS), ..Self::default() }
    }

    pub(super) fn add(&mut self, late_us: u64) {
        self.messages += 1;
        self.late_messages += u64::from(late_us > self.tolerance_us);
        self.max_us = self.max_us.max(late_us);
    }

    /// Returns a warning if one message in 20 was late, or one was late enough to change a maximum.
    pub(super) fn warning(&self) -> Option<String> {
        (self.late_messages * 20 > self.messages || self.max_us > 10 * self.tolerance_us).then(|| {
            format!(
                "The machine distorted the latencies: it delayed {} of {} messages by more than {}, and one by {}.",
                grouped(self.late_messages),
                grouped(self.messages),
                duration(self.tolerance_us),
                duration(self.max_us)
            )
        })
    }
}
