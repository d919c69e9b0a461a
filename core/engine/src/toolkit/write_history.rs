//! Tracks writes to replicated keys where the highest version wins, to detect lost writes and resurrected keys.

use super::lost_writes::{LostWrites, Missing};
use crate::base::id::NodeId;
use crate::base::time::Time;
use crate::base::value::{Say, or};
use crate::protocol::{Nodes, Observation, Protocol};

/// Number of writes remembered per key. It is exceeded only while replicas still hold all of them.
const WRITES_MAX: usize = 16;

/// A value with its version.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Versioned<V> {
    /// A counter or timestamp, and the node that breaks ties.
    pub version: (u64, NodeId),
    /// `None` is a tombstone.
    pub value: Option<V>,
}

/// One key at the replica that has just acted.
pub struct KeyStep<K, V> {
    /// Index of the key among all keys.
    pub index: usize,
    /// The key's display name.
    pub name: K,
    /// What the replica holds after the step.
    pub held: Option<Versioned<V>>,
    /// The write that the node acknowledged in the step.
    pub written: Option<Versioned<V>>,
    /// Whether a write that a higher version has replaced can never return. Only a twin makes this false.
    pub is_monotonic: bool,
}

/// The recent writes of all keys, and which of them each replica holds.
#[derive(Debug, Clone)]
pub struct WriteHistory<V> {
    keys: Vec<KeyHistory<V>>,
    /// Id of the last write. Ids count from 1 in the true order of writes; 0 stands for none.
    last_id: u32,
    lost: LostWrites<u32>,
    /// Describes the deleted key that reappeared in the last observed step.
    resurrected: Option<String>,
}

#[derive(Debug, Clone)]
struct KeyHistory<V> {
    writes: Vec<Write<V>>,
    /// What each replica holds, by node index.
    replicas: Vec<Held>,
    /// Id of the last write that was not a deletion.
    last_put: u32,
}

#[derive(Debug, Clone)]
struct Write<V> {
    id: u32,
    entry: Versioned<V>,
    by: NodeId,
    at: Time,
    /// The number of replicas that hold it.
    holders: u16,
    /// Whether a replica other than its writer has ever held it.
    is_replicated: bool,
    /// Whether the write no longer needs checking for loss, because a later write replaced it or its loss was already reported.
    is_settled: bool,
}

#[derive(Debug, Clone, Copy, Default)]
struct Held {
    /// Id of the write that the replica holds.
    write: u32,
    /// Id of the latest deletion that it has held since it last held a value.
    deletion: u32,
}

impl<V> Default for WriteHistory<V> {
    fn default() -> Self {
        Self { keys: vec![], last_id: 0, lost: LostWrites::default(), resurrected: None }
    }
}

impl<V: Copy + Eq + Say> WriteHistory<V> {
    /// Clears the previous step's findings. Call it before [`Self::observe`].
    pub fn begin_step(&mut self) {
        self.lost.begin_step();
        self.resurrected = None;
    }

    /// Counts all earlier writes of a key as replaced, whether or not the next writer has seen them.
    pub fn supersede(&mut self, index: usize) {
        if let Some(key) = self.keys.get_mut(index) {
            key.writes.iter_mut().for_each(|write| write.is_settled = true);
        }
    }

    /// Records what a step did to one key at the replica that acted.
    pub fn observe<P: Protocol, K: Say + Copy>(
        &mut self,
        nodes: &Nodes<P>,
        actor: NodeId,
        step: &KeyStep<K, V>,
    ) {
        if self.keys.len() <= step.index {
            let empty =
                KeyHistory { writes: vec![], replicas: vec![Held::default(); nodes.len()], last_put: 0 };
            self.keys.resize(step.index + 1, empty);
        }
        let key = &mut self.keys[step.index];
        let old = key.replicas[actor.index()].write;
        if let Some(entry) = step.written {
            self.last_id += 1;
            let write = key.append(self.last_id, entry, actor, nodes.now().unwrap_or_default());
            if let Some(kept) = step.held.filter(|held| *held != entry) {
                write.is_settled = true;
                if kept.value != entry.value {
                    let (write, kept) =
                        (write.describe(nodes, step.name), nodes.say(or(kept.value, "a deletion")));
                    self.lost.discard(format!("{write}, but keeps {kept}, whose timestamp is not lower"));
                }
                return;
            }
        } else if key.write(old).map(|write| write.entry) == step.held {
            return;
        }
        if let Some(write) = key.write(old) {
            write.holders -= 1;
            write.is_settled |= step.written.is_some();
            write.check_removal(&mut self.lost, nodes, actor, step);
        }
        let new = key.writes.iter_mut().rfind(|write| Some(write.entry) == step.held).map_or(0, |write| {
            write.holders += 1;
            write.is_replicated |= write.by != actor;
            write.id
        });
        self.lost.recover(|id| *id == new);
        let held = &mut key.replicas[actor.index()];
        held.write = new;
        match step.held.map(|held| held.value) {
            Some(None) => held.deletion = held.deletion.max(new),
            Some(Some(value)) if std::mem::take(&mut held.deletion) > key.last_put => {
                let (node, value, name) = (nodes.say(actor), nodes.say(value), nodes.say(step.name));
                self.resurrected = Some(format!(
                    "{name} is {value} on {node}, although nobody wrote it after it was deleted"
                ));
            }
            _ => {}
        }
    }

    /// Describes a write that is lost at this step.
    pub fn lost_write<P: Protocol>(&self, step: &Observation<'_, P>) -> Option<String> {
        self.lost.detect(step)
    }

    /// Describes a deleted key that reappeared in this step.
    pub fn resurrected_key<P: Protocol>(&self, step: &Observation<'_, P>) -> Option<String> {
        step.actor.and_then(|_| self.resurrected.clone())
    }
}

impl<V> KeyHistory<V> {
    fn write(&mut self, id: u32) -> Option<&mut Write<V>> {
        self.writes.iter_mut().rfind(|write| write.id == id)
    }

    fn append(&mut self, id: u32, entry: Versioned<V>, by: NodeId, at: Time) -> &mut Write<V> {
        if entry.value.is_some() {
            self.last_put = id;
        }
        if self.writes.len() >= WRITES_MAX
            && let Some(oldest) = self.writes.iter().position(|write| write.holders == 0)
        {
            self.writes.remove(oldest);
        }
        let last = self.writes.len();
        self.writes.push(Write { id, entry, by, at, holders: 0, is_replicated: false, is_settled: false });
        &mut self.writes[last]
    }
}

impl<V: Copy + Eq + Say> Write<V> {
    fn describe<P: Protocol>(&self, nodes: &Nodes<P>, key: impl Say) -> String {
        let (by, key) = (nodes.say(self.by), nodes.say(key));
        match self.entry.value {
            Some(value) => format!("{by} acknowledged writing {} to {key}", nodes.say(value)),
            None => format!("{by} acknowledged deleting {key}"),
        }
    }

    /// Decides whether this write is lost, now that a replica holds something else.
    fn check_removal<P: Protocol, K: Say + Copy>(
        &mut self,
        lost: &mut LostWrites<u32>,
        nodes: &Nodes<P>,
        actor: NodeId,
        step: &KeyStep<K, V>,
    ) {
        if self.is_settled {
            return;
        }
        let is_by_protocol = nodes.disk_loss().is_none();
        match step.held {
            // A dropped tombstone leaves the key deleted.
            None if is_by_protocol => self.is_settled = true,
            Some(winner) if is_by_protocol && step.is_monotonic && winner.version > self.entry.version => {
                self.is_settled = true;
                if winner.value != self.entry.value {
                    let (write, node) = (self.describe(nodes, step.name), nodes.say(actor));
                    let winner = nodes.say(or(winner.value, "a deletion"));
                    lost.discard(format!(
                        "{write}, but {node} replaces that with {winner} from a writer that did not have it"
                    ));
                }
            }
            _ if self.holders == 0 => lost.miss(Missing {
                id: self.id,
                sender: (!self.is_replicated).then_some(self.by),
                sent: self.at..=nodes.now().unwrap_or_default(),
                text: format!("{}, but no replica has that write any more", self.describe(nodes, step.name)),
            }),
            _ => {}
        }
    }
}
