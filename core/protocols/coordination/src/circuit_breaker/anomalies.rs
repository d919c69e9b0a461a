//! Calls that the server executes more than once.

use super::{CircuitBreaker, Part};
use playground_engine::prelude::*;
use playground_engine::protocol::DiskLoss;
use playground_engine::toolkit::busy_server::BusyServer;
use playground_engine::toolkit::keys::Keys;

pub(super) const ANOMALIES: &[Anomaly<CircuitBreaker>] = &[Anomaly {
    kind: AnomalyKind::DuplicateEffect,
    note: "A breaker limits load, not duplicates. This server has no idempotency keys, so it executes every copy of a call that it accepts; the system Retries shows how keys prevent this.",
    detect: |step| {
        let (server, (client, number)) = (step.actor?, step.ghost.0.repeated?);
        Some(format!("{} executes call {number} of {} again", step.say(server), step.say(client)))
    },
    ..Anomaly::DEFAULT
}];

/// Tracks which of each client's last 64 call numbers the server has executed, to detect duplicate execution.
#[derive(Debug, Clone, Default)]
pub struct Ghost {
    executed: Keys,
    /// The number of jobs that the server had finished since its last start, as of the last observation.
    finished: u32,
    /// For each node, the numbers that it has given its calls.
    numbers: Vec<Numbers>,
    /// The client and the number of a call that the last step executed again.
    repeated: Option<(NodeId, u32)>,
}

#[derive(Debug, Clone, Copy, Default)]
struct Numbers {
    highest: u32,
    /// Call numbers up to this value may each identify two calls, because the client's disk has lost its call counter.
    reused: u32,
}

impl Ghost {
    pub(super) fn observe(&mut self, nodes: &Nodes<CircuitBreaker>, actor: NodeId) {
        self.repeated = None;
        self.numbers.resize(nodes.len(), Numbers::default());
        let numbers = &mut self.numbers[actor.index()];
        match nodes.state(actor) {
            Some(Part::Server(server)) => self.observe_server(server),
            Some(Part::Client(client)) => numbers.highest = numbers.highest.max(client.calls),
            None if nodes.disk_loss().is_some_and(|(_, loss)| loss != DiskLoss::Unwritten) => {
                numbers.reused = numbers.highest;
            }
            None => {}
        }
    }

    fn observe_server(&mut self, server: &BusyServer) {
        let Some((count, client, number)) = server.tally.finished() else {
            self.finished = 0;
            return;
        };
        let is_new = std::mem::replace(&mut self.finished, count) < count;
        if is_new && number > self.numbers[client.index()].reused {
            self.repeated = self.executed.remembers(client, number).then_some((client, number));
            self.executed.note(client, number);
        }
    }
}
