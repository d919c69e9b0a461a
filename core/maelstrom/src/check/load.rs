//! Finds the periods in which a busy machine delayed a run.
//!
//! Maelstrom's stores and recordings of version 1 list no delays, but late messages and gaps between operations reveal most delays.
//!
//! A delay is a period in which an event of the test was overdue, a node waited for a core, a message took longer than the network's
//! constant latency, or a client was free and its next operation was late. Delays can turn a missed threshold into an unknown verdict,
//! but never make a run valid.

use super::operations::{Event, end_us, events};
use playground_engine::time::MS;
use playground_recording::follow::{delivered_us, is_between_servers};
use playground_recording::{Delays, Recording};
use std::collections::BTreeSet;

/// A gap between operations counts as a delay once it exceeds this multiple of the mean gap.
/// Scheduled gaps are at most twice the mean, so this leaves a safety margin.
const GAP_FACTOR: u64 = 3;
/// How late an operation must start to count as a stall. Shorter delays are ignored, because the clients catch up afterwards.
const STALL_MIN_US: u64 = 100 * MS;

/// The delays and skipped operations that a busy machine caused in a run without faults.
pub(super) struct Load {
    pub delays: Delays,
    /// The estimated fraction of scheduled operations that were skipped because the test stalled.
    pub skipped_share: f64,
}

impl Load {
    /// Measures the effects of machine load on a run. `latency_us` is the network latency that the run's challenge requires.
    pub(super) fn of(recording: &Recording, latency_us: u64) -> Self {
        let mut load = Self { delays: recording.delays.clone(), skipped_share: 0.0 };
        load.add_late_messages(recording, latency_us);
        load.add_stalls(recording);
        load
    }

    fn add_late_messages(&mut self, recording: &Recording, latency_us: u64) {
        let messages = recording.messages.iter().filter(|own| is_between_servers(recording, own));
        let flights = messages.filter_map(|own| Some((own.sent_us, delivered_us(own)?)));
        let fastest_us =
            flights.clone().map(|(sent_us, arrival_us)| arrival_us.saturating_sub(sent_us)).min();
        // A much faster message shows that latencies were drawn at random, so a slow one need not be late.
        if let Some(planned_us) = fastest_us.filter(|fastest_us| *fastest_us >= latency_us / 10 * 9) {
            flights.for_each(|(sent_us, arrival_us)| {
                self.delays.add(sent_us + planned_us.max(latency_us), arrival_us)
            });
        }
    }

    /// Finds the stalls, which are long periods in which no operation began although a client was idle, and adds them to `delays` and
    /// `skipped_share`.
    fn add_stalls(&mut self, recording: &Recording) {
        let count = recording.operations.iter().take_while(|own| !own.is_final).count();
        let operations @ [first, .., last] = &recording.operations[..count] else { return };
        let length_us = last.invoked_us - first.invoked_us;
        let gap_max_us = GAP_FACTOR * length_us / (count as u64 - 1);
        // Each client asks only one node, so the number of nodes asked is a lower bound on the number of clients.
        let clients = BTreeSet::from_iter(operations.iter().map(|own| own.node)).len();
        let (mut open, mut free_us) = (0, first.invoked_us);
        for event in events(recording) {
            match event {
                Event::Completion(index) => {
                    if open >= clients {
                        free_us = end_us(&recording.operations[index]);
                    }
                    open -= 1;
                }
                Event::Invocation(index) => {
                    let Some(next) = operations.get(index) else { return };
                    let late_us = next.invoked_us.saturating_sub(free_us + gap_max_us);
                    if late_us > STALL_MIN_US {
                        self.delays.add(free_us + gap_max_us, next.invoked_us);
                        self.skipped_share += late_us as f64 / length_us as f64;
                    }
                    (open, free_us) = (open + 1, next.invoked_us);
                }
            }
        }
    }
}
