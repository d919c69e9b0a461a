//! Detects updates that were accepted and then lost.

use super::Gossip;
use super::properties::known;
use super::state::{News, Topic};
use playground_engine::prelude::*;
use playground_engine::toolkit::write_history::{KeyStep, Versioned, WriteHistory};

pub(super) const ANOMALIES: &[Anomaly<Gossip>] = &[Anomaly {
    kind: AnomalyKind::LostWrite,
    note: "A node accepts an update before any other node has it. The update is lost if every node that has it loses its disk or takes an \
           older version. Being replaced by a later update on the same topic does not count.",
    detect: |step| step.ghost.writes.0.history.lost_write(step),
    ..Anomaly::DEFAULT
}];

/// The news that nodes have accepted.
#[derive(Debug, Clone, Default)]
pub(super) struct Writes {
    history: WriteHistory<News>,
    /// The highest version of each topic so far. Versions follow the true order of writes, so a higher one is a new write.
    highest: [u32; 3],
}

impl Writes {
    pub(super) fn observe(&mut self, protocol: &Gossip, nodes: &Nodes<Gossip>, actor: NodeId) {
        self.history.begin_step();
        for (index, (&name, known)) in Topic::ALL.iter().zip(known(nodes, actor)).enumerate() {
            let version = (known.version.into(), NodeId(0));
            let held = known.news.map(|news| Versioned { version, value: Some(news) });
            // With `begin`, version 1 is initial state, not a write.
            let is_written = known.version > self.highest[index].max(protocol.begins.into());
            if is_written {
                self.highest[index] = known.version;
                self.history.supersede(index);
            }
            let written = held.filter(|_| is_written);
            self.history.observe(nodes, actor, &KeyStep { index, name, held, written, is_monotonic: false });
        }
    }
}
