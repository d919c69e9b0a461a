//! Bounds a test's memory. A heavy run loses detail, a flood is its node's error, and a run that fills the recording is stopped.

use super::network::Packet;
use super::{Harness, Warning, wire};
use playground_recording::text::{counted, time};
use playground_recording::{Ending, EndpointId, Outcome};

const MB: usize = 1_000_000;
/// Estimated memory overhead of a pending message or a recorded operation, added to its text size when enforcing memory limits.
const OVERHEAD_BYTES: usize = 200;
/// Once half of the memory budget for recorded message bodies is used, bodies larger than this are recorded truncated.
const SMALL_BODY_BYTES: usize = 256;
/// How many messages a node may send for each that it receives.
const SENDS_PER_DELIVERY: u64 = 100;
/// Rate limit for detecting floods: a node may send one message per this interval, plus `SENDS_PER_DELIVERY` per message it receives.
const SEND_INTERVAL_US: u64 = 200;
/// A full recording with more messages than this for each operation is a flood.
const MESSAGES_PER_OPERATION_MAX: usize = 2_000;

#[derive(Clone, Copy)]
pub(super) struct Limits {
    /// Recorded standard error.
    pub(super) log_bytes: usize,
    /// Recorded bodies that are not truncated.
    pub(super) body_bytes: usize,
    /// Recorded operations.
    pub(super) history_bytes: usize,
    /// Recorded messages, operations and endpoints. With the lines of standard error, they must fit in a file.
    pub(super) records: usize,
    /// Messages that are neither delivered nor lost.
    pub(super) pending_bytes: usize,
    /// The services' keys and values.
    pub(super) stored_bytes: usize,
    /// A node's messages beyond what its deliveries and the time allow.
    pub(super) excess_messages: u64,
}

impl Limits {
    pub(super) const DEFAULT: Self = Self {
        log_bytes: 32 * MB,
        body_bytes: 128 * MB,
        history_bytes: 256 * MB,
        records: 2_000_000,
        pending_bytes: 256 * MB,
        stored_bytes: 512 * MB,
        excess_messages: 200_000,
    };
}

/// How much of each limit is used.
pub(super) struct Usage {
    limits: Limits,
    senders: Vec<Sender>,
    body_bytes: usize,
    history_bytes: usize,
    pending_bytes: usize,
    /// The size of the requests to services since their data was last measured.
    unmeasured_bytes: usize,
}

/// What a node has sent.
#[derive(Clone, Default)]
struct Sender {
    messages: usize,
    bytes: u64,
    /// A leaky bucket, as the time when it will be empty.
    drained_us: u64,
}

impl Usage {
    pub(super) fn new(node_count: usize, limits: Limits) -> Self {
        let senders = vec![Sender::default(); node_count];
        Self { limits, senders, body_bytes: 0, history_bytes: 0, pending_bytes: 0, unmeasured_bytes: 0 }
    }

    pub(super) fn count_dequeued(&mut self, packet: &Packet) {
        self.pending_bytes -= packet.body.len() + OVERHEAD_BYTES;
    }

    pub(super) fn count_delivered(&mut self, node: EndpointId) {
        let sender = &mut self.senders[node.index()];
        sender.drained_us = sender.drained_us.saturating_sub(SENDS_PER_DELIVERY * SEND_INTERVAL_US);
    }

    fn busiest_node(&self) -> EndpointId {
        let index = (0..self.senders.len()).max_by_key(|index| self.senders[*index].bytes);
        EndpointId(index.unwrap_or(0) as u32)
    }
}

impl Harness {
    /// Charges `body` to the memory budget for recorded messages, or returns a truncated copy to record if it does not fit.
    /// Returns `None` if the whole body should be recorded.
    pub(super) fn truncate_if_over_budget(&mut self, body: &str) -> Option<String> {
        let budget = self.usage.limits.body_bytes / if body.len() > SMALL_BODY_BYTES { 2 } else { 1 };
        if self.usage.body_bytes + body.len() <= budget {
            self.usage.body_bytes += body.len();
            return None;
        }
        let truncated = Some(wire::truncate(body)).filter(|truncated| truncated.len() < body.len())?;
        self.warnings.entry(Warning::TruncatedBodies).or_insert_with(|| {
            let since = time(self.now_us);
            format!("From {since} on, the recording has only the type and ids of some messages. They were sent whole.")
        });
        Some(truncated)
    }

    pub(super) fn count_sent(&mut self, packet: &Packet) {
        let (limits, bytes) = (self.usage.limits, packet.body.len() + OVERHEAD_BYTES);
        self.usage.pending_bytes += bytes;
        if let Some(sender) = self.usage.senders.get_mut(packet.from.index()) {
            sender.messages += 1;
            sender.bytes += bytes as u64;
            sender.drained_us = sender.drained_us.max(self.now_us) + SEND_INTERVAL_US;
            if sender.drained_us - self.now_us > limits.excess_messages * SEND_INTERVAL_US {
                self.fail_for_flood(packet.from, "far more than it had received");
            }
        }
        let (messages, operations) = (self.recording.messages.len(), self.recording.operations.len());
        if self.usage.pending_bytes > limits.pending_bytes {
            let detail = format!("and over {} MB were waiting for delivery", limits.pending_bytes / MB);
            self.fail_for_flood(self.usage.busiest_node(), &detail);
        } else if messages + operations + self.recording.endpoints.len() >= limits.records {
            if messages / MESSAGES_PER_OPERATION_MAX >= operations {
                self.fail_for_flood(
                    self.usage.busiest_node(),
                    &format!("for {}", counted(operations, "operation")),
                );
            } else {
                self.stop_at_limit(&counted(limits.records, "event"));
            }
        }
    }

    pub(super) fn count_stored(&mut self, request_bytes: usize) {
        let limit = self.usage.limits.stored_bytes;
        self.usage.unmeasured_bytes += request_bytes;
        if self.usage.unmeasured_bytes > limit / 16 {
            self.usage.unmeasured_bytes = 0;
            if self.network.services.stored_bytes() > limit {
                self.stop_at_limit(&format!("{} MB in its services", limit / MB));
            }
        }
    }

    pub(super) fn count_completed(&mut self, index: usize) {
        let operation = &self.recording.operations[index];
        let outcome_bytes = match &operation.outcome {
            Outcome::Ok(value) => value.len(),
            Outcome::Error { text, .. } | Outcome::Malformed(text) => text.len(),
            Outcome::NoReply => 0,
        };
        self.usage.history_bytes += operation.input.len() + outcome_bytes + OVERHEAD_BYTES;
        if self.usage.history_bytes > self.usage.limits.history_bytes {
            self.stop_at_limit(&format!("{} MB of operations", self.usage.limits.history_bytes / MB));
        }
    }

    fn fail_for_flood(&mut self, node: EndpointId, detail: &str) {
        let messages = counted(self.usage.senders[node.index()].messages, "message");
        self.fail(
            node,
            &format!("flooded the network: by {} it had sent {messages}, {detail}.", time(self.now_us)),
        );
    }

    fn stop_at_limit(&mut self, limit: &str) {
        let sentence = format!("The test stopped at its limit of {limit}. Lower --time-limit or --rate.");
        self.warn(Warning::RecordingFull, sentence);
        self.end(Ending::Interrupted);
    }
}
