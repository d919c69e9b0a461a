//! False suspicions and lost writes.

use super::FailureDetector;
use super::message::MESSAGES;
use super::properties::data;
use super::state::{Key, Node, Pair, Peer};
use playground_engine::prelude::*;
use playground_engine::toolkit::servers::ServerSet;

pub(super) const ANOMALIES: &[Anomaly<FailureDetector>] = &[
    Anomaly {
        kind: AnomalyKind::FalseSuspicion,
        note: "Neither detector promises accuracy: a node that is slow, paused or cut off is as silent as one that has crashed.",
        detect: false_suspicion,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "A write is acknowledged before it is replicated, and the higher version wins even if it was written earlier. This system promises no durability.",
        detect: lost_write,
        ..Anomaly::DEFAULT
    },
];

/// The history that the anomaly detectors need.
#[derive(Debug, Clone, Default)]
pub struct Ghost {
    /// What was last seen of each node.
    watchers: Vec<Watcher>,
    /// The number of false suspicions by each detector.
    pub(super) false_suspicions: [u64; 2],
    /// A node that the last actor began to suspect falsely, and by which detectors.
    new_suspect: Option<(NodeId, [bool; 2])>,
    /// For each key, the write that was acknowledged last.
    newest_writes: [Option<Pair>; Key::ALL.len()],
}

/// What was last observed of a node since its last start.
#[derive(Debug, Clone, Copy, Default)]
struct Watcher {
    /// The suspects of each detector.
    suspects: [ServerSet; 2],
    /// The nodes that have been down at some time since this node started.
    were_down: ServerSet,
    last_write: Option<Pair>,
}

impl Ghost {
    pub(super) fn observe(&mut self, nodes: &Nodes<FailureDetector>, actor: NodeId) {
        self.watchers.resize(nodes.len(), Watcher::default());
        self.new_suspect = None;
        let Some(node) = nodes.state(actor) else {
            self.watchers[actor.index()] = Watcher::default();
            return self.note_crashed(nodes);
        };
        self.note_crashed(nodes);
        let watcher = &mut self.watchers[actor.index()];
        let before = std::mem::take(&mut watcher.suspects);
        for peer in &node.peers {
            for by in (0..2).filter(|by| peer.suspected[*by]) {
                watcher.suspects[by].insert(peer.node);
            }
            let is_new = [0, 1].map(|by| peer.suspected[by] && !before[by].has(peer.node));
            if is_new != [false; 2] && watcher.has_not_crashed(peer, nodes.state(peer.node)) {
                self.new_suspect.get_or_insert((peer.node, is_new));
                (0..2).for_each(|by| self.false_suspicions[by] += u64::from(is_new[by]));
            }
        }
        if let Some(write) = node.last_write.0.filter(|write| watcher.last_write != Some(*write)) {
            watcher.last_write = Some(write);
            self.newest_writes[write.0 as usize] = Some(write);
        }
    }

    /// Adds the crashed nodes to `were_down` of every running node.
    fn note_crashed(&mut self, nodes: &Nodes<FailureDetector>) {
        for (down, _) in nodes.iter().filter(|(id, _)| nodes.state(*id).is_none()) {
            nodes.up().for_each(|(up, _)| self.watchers[up.index()].were_down.insert(down));
        }
    }
}

impl Watcher {
    /// Returns whether `peer` has not crashed since its last heartbeat that this node received or, if there is none, since this
    /// node started.
    fn has_not_crashed(&self, peer: &Peer, state: Option<&Node>) -> bool {
        state.is_some_and(|state| match peer.newest {
            Some((life, _)) => life == state.started,
            None => !self.were_down.has(peer.node),
        })
    }
}

fn false_suspicion(step: &Observation<'_, FailureDetector>) -> Option<String> {
    let (watcher, (suspect, by)) = (step.actor?, step.ghost.0.new_suspect?);
    let by = match by {
        [true, true] => "timeout and by phi",
        [true, false] => "timeout",
        _ => "phi",
    };
    Some(format!("{} suspects {} by {by}, although it has not crashed", step.say(watcher), step.say(suspect)))
}

/// Describes the lost writes, if any. A key's newest write is lost if no node has it, and either a higher version has replaced it
/// or no message can bring it back.
fn lost_write(step: &Observation<'_, FailureDetector>) -> Option<String> {
    let describe = |Pair(key, written): Pair| {
        let stored = || step.nodes.iter().filter_map(|(id, _)| data(step.nodes, id).get(key));
        if stored().any(|entry| entry == written) {
            return None;
        }
        let fate =
            match stored().filter(|entry| entry.version >= written.version).max_by_key(|entry| entry.version)
            {
                Some(winner) => format!("the earlier write of {} has replaced it", step.say(winner.value)),
                None if is_data_in_flight(step) => return None,
                None => "no node has it any more".into(),
            };
        let write = step.say((written.version.by, " acknowledged ", written.value, " for ", key));
        Some(format!("{write}, but {fate}"))
    };
    let losses: Vec<String> =
        step.ghost.0.newest_writes.iter().flatten().copied().filter_map(describe).collect();
    (!losses.is_empty()).then(|| losses.join("; "))
}

fn is_data_in_flight(step: &Observation<'_, FailureDetector>) -> bool {
    step.is_in_flight(&[kind_named(MESSAGES, "data")])
}
