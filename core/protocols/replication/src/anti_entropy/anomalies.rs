//! Detects lost writes and resurrected keys.

use super::AntiEntropy;
use super::properties::store;
use super::state::{Entry, Key, Word};
use playground_engine::prelude::*;
use playground_engine::toolkit::write_history::{KeyStep, Versioned, WriteHistory};

pub(super) const ANOMALIES: &[Anomaly<AntiEntropy>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "Anti-entropy makes replicas converge; it does not keep every write. Of two concurrent writes only one survives, and a \
               write is acknowledged before any other replica has it.",
        detect: |step| step.ghost.writes.0.history.lost_write(step),
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::ResurrectedKey,
        note: "A tombstone protects only against lower versions, and only while it is kept. A concurrent write with a higher version \
               wins even if it was made before the deletion.",
        detect: |step| step.ghost.writes.0.history.resurrected_key(step),
        ..Anomaly::DEFAULT
    },
];

/// The writes that replicas have acknowledged.
#[derive(Debug, Clone, Default)]
pub(super) struct Writes {
    history: WriteHistory<Word>,
    /// For each replica, the number of its writes observed since it started.
    counts: Vec<u32>,
}

impl Writes {
    pub(super) fn observe(&mut self, protocol: &AntiEntropy, nodes: &Nodes<AntiEntropy>, actor: NodeId) {
        self.counts.resize(nodes.len(), 0);
        self.history.begin_step();
        let count = &mut self.counts[actor.index()];
        let written = nodes.state(actor).and_then(|replica| replica.last_write.0.since(count));
        for &key in Key::ALL {
            let step = KeyStep {
                index: key as usize,
                name: key,
                held: store(nodes, actor).get(key).map(versioned),
                written: written.filter(|pair| pair.0 == key).map(|pair| versioned(pair.1)),
                is_monotonic: !protocol.takes_all,
            };
            self.history.observe(nodes, actor, &step);
        }
    }
}

fn versioned(Entry { version, value }: Entry) -> Versioned<Word> {
    Versioned { version: (version.count.into(), version.by), value }
}
