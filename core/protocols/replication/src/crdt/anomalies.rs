//! Detects lost writes, removed elements that come back, and increments that count twice.

use super::Crdt;
use super::data::{Data, Word};
use super::operation::Op;
use super::properties::{others, replica};
use playground_engine::prelude::*;
use playground_engine::protocol::DiskLoss;
use playground_engine::toolkit::crdt::LwwRegister;
use playground_engine::toolkit::lost_writes::{LostWrites, Missing};
use playground_engine::toolkit::shown::Shown;
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::toolkit::write_history::{KeyStep, Versioned, WriteHistory};
use std::sync::Arc;

pub(super) const ANOMALIES: &[Anomaly<Crdt>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "A CRDT guarantees that replicas converge, not that every write survives. Last writer wins keeps one of two writes, a 2P-set \
               never lets a removed element be added again, and an update is acknowledged before any other replica has it.",
        detect: |step| {
            let past = &step.ghost.0.0;
            past.registers.lost_write(step).or_else(|| past.lost.detect(step))
        },
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::ResurrectedKey,
        note: "A removal lasts only while the state keeps a record of it. In an OR-set it also covers only the additions that its replica \
               had seen: a concurrent addition wins by design.",
        detect: |step| step.actor.and_then(|_| step.ghost.0.0.resurrected.clone()),
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::DuplicateEffect,
        note: "A counter counts each update once only if a merge takes the maximum for each replica and no operation is applied twice.",
        detect: |step| step.actor.and_then(|_| step.ghost.0.0.duplicated.clone()),
        ..Anomaly::DEFAULT
    },
];

/// The number of words.
const WORDS: usize = Word::ALL.len();

/// What the anomaly detectors remember. No property reads it.
#[derive(Debug, Clone, Default, Hash)]
pub struct Ghost(Shown<Arc<Past>>);

impl Ghost {
    pub(super) fn observe(&mut self, protocol: &Crdt, nodes: &Nodes<Crdt>, actor: NodeId) {
        if nodes.now().is_some() {
            Arc::make_mut(&mut self.0.0).observe(protocol, nodes, actor);
        }
    }
}

#[derive(Debug, Clone, Default)]
struct Past {
    /// The last observed state of each replica, indexed by node.
    replicas: Vec<ReplicaPast>,
    /// The writes of the last-writer-wins types.
    registers: WriteHistory<Word>,
    /// The lost updates of all other types, by their replica and number.
    lost: LostWrites<(NodeId, u32)>,
    /// For each word, the replica that last added the word to a set; `None` if a replica has removed the word since.
    added_by: [Option<NodeId>; WORDS],
    /// Description of the removed element that came back in the last observed step, if any.
    resurrected: Option<String>,
    /// Description of the update that was counted twice in the last observed step, if any.
    duplicated: Option<String>,
}

/// A replica as it was last observed.
#[derive(Debug, Clone, Default)]
struct ReplicaPast {
    /// The write counter of the replica's `last_write` when it was last observed, used to detect a new write.
    observed: u32,
    /// The number of changes that the replica has acknowledged in the whole run.
    changes: u32,
    /// Whether the replica has lost updates that others may have received, and so will reuse their sequence numbers.
    reuses_numbers: bool,
    updates: VectorClock,
    /// For each word, whether the replica's set contains the word.
    contains: [bool; WORDS],
    /// For each word, whether the replica has removed the word and no replica has added it since.
    removed: [bool; WORDS],
    /// For each source replica, how many more updates this replica's counter has counted than it should have.
    excess: VectorClock,
}

impl Past {
    fn observe(&mut self, protocol: &Crdt, nodes: &Nodes<Crdt>, actor: NodeId) {
        self.replicas.resize_with(nodes.len(), ReplicaPast::default);
        self.registers.begin_step();
        self.lost.begin_step();
        (self.resurrected, self.duplicated) = (None, None);
        let (now, past) = (replica(nodes, actor), &mut self.replicas[actor.index()]);
        let op = now.last_write.0.since(&mut past.observed).filter(|_| nodes.disk_loss().is_none());
        past.changes += u32::from(op.is_some());
        past.reuses_numbers |= nodes.disk_loss().is_some_and(|(_, loss)| loss != DiskLoss::Unwritten);
        let empty = Data::of(protocol.kind);
        match now.data.as_ref().unwrap_or(&empty) {
            Data::Lww(register) => {
                let written = if let Some(Op::Write(written)) = op { Some(written) } else { None };
                self.registers.observe(nodes, actor, &key_step(0, "the register", Some(register), written));
            }
            Data::LwwMap(map) => {
                for &key in Word::ALL {
                    let written = match op {
                        Some(Op::Map(changed, written)) if *changed == key => Some(written),
                        _ => None,
                    };
                    self.registers.observe(
                        nodes,
                        actor,
                        &key_step(key as usize, key, map.get(&key), written),
                    );
                }
            }
            data => {
                self.observe_updates(nodes, actor);
                self.observe_set(nodes, actor, data, op);
                self.observe_counter(nodes, actor, data);
                if let Some(op) = op {
                    self.observe_reused_number(protocol, nodes, actor, data, op);
                }
            }
        }
    }

    /// Looks for updates whose last copy was lost in a disk fault.
    fn observe_updates(&mut self, nodes: &Nodes<Crdt>, actor: NodeId) {
        let updates = &replica(nodes, actor).updates;
        self.lost.recover(|(by, number)| updates.get(*by) >= *number);
        let before = std::mem::replace(&mut self.replicas[actor.index()].updates, updates.clone());
        let Some((_, loss)) = nodes.disk_loss() else { return };
        for (by, number) in before.iter() {
            let is_kept = nodes.iter().map(|(id, _)| replica(nodes, id)).any(|other| {
                other.updates.get(by) >= number
                    || other.bits.early.iter().any(|told| (told.by, told.number()) == (by, number))
            });
            if is_kept {
                continue;
            }
            let text =
                format!("{} acknowledged its update {number}, but no replica has it any more", nodes.say(by));
            if loss == DiskLoss::Unwritten && by == actor {
                self.lost.discard(text);
            } else {
                let sent = Time(0)..=nodes.now().unwrap_or_default();
                self.lost.miss(Missing { id: (by, number), sender: None, sent, text });
            }
        }
    }

    /// Looks for a word that returns to the replica that removed it, or vanishes from the replica that added it last.
    fn observe_set(&mut self, nodes: &Nodes<Crdt>, actor: NodeId, data: &Data, op: Option<&Op>) {
        match op {
            Some(Op::Add(word, _)) => {
                self.added_by[*word as usize] = Some(actor);
                self.replicas.iter_mut().for_each(|past| past.removed[*word as usize] = false);
            }
            Some(Op::Remove(word, _)) => {
                self.added_by[*word as usize] = None;
                let past = &mut self.replicas[actor.index()];
                past.removed[*word as usize] |= past.contains[*word as usize];
            }
            _ => {}
        }
        let past = &mut self.replicas[actor.index()];
        for (at, &word) in Word::ALL.iter().enumerate() {
            let has = contains(data, word);
            let had = std::mem::replace(&mut past.contains[at], has);
            if has && std::mem::take(&mut past.removed[at]) {
                let (node, word) = (nodes.say(actor), nodes.say(word));
                self.resurrected = Some(format!(
                    "{node} has {word} again, although nobody added it after {node} removed it"
                ));
            } else if had && !has && nodes.disk_loss().is_none() && self.added_by[at] == Some(actor) {
                let (node, word) = (nodes.say(actor), nodes.say(word));
                self.lost.discard(format!(
                    "{node} acknowledged adding {word}, but drops it, although nobody has removed it since"
                ));
            }
        }
    }

    /// Looks for a counter that has counted more updates of some replica than were received from that replica.
    fn observe_counter(&mut self, nodes: &Nodes<Crdt>, actor: NodeId, data: &Data) {
        let (up, down) = match data {
            Data::GCounter(counter) => (counter, None),
            Data::PnCounter(counter) => (&counter.up, Some(&counter.down)),
            _ => return,
        };
        for (by, _) in nodes.iter() {
            let counted = up.counts().get(by).saturating_add(down.map_or(0, |down| down.counts().get(by)));
            let source = &self.replicas[by.index()];
            let made =
                if source.reuses_numbers { source.changes } else { replica(nodes, actor).updates.get(by) };
            let (excess, known) = (counted.saturating_sub(made), &mut self.replicas[actor.index()].excess);
            if excess > known.get(by) {
                let (node, by) = (nodes.say(actor), nodes.say(by));
                self.duplicated =
                    Some(format!("{node} has counted {counted} updates of {by} instead of {made}"));
            }
            known.set(by, excess);
        }
    }

    /// Looks for a new update with a reused number, which another replica mistakes for an old update and discards when merging.
    fn observe_reused_number(
        &mut self,
        protocol: &Crdt,
        nodes: &Nodes<Crdt>,
        actor: NodeId,
        data: &Data,
        op: &Op,
    ) {
        if !self.replicas[actor.index()].reuses_numbers {
            return;
        }
        let delta = data.delta(protocol.kind, op, actor);
        let absorbs = |other: &Data| {
            let is_missed = match (op, other) {
                (Op::Up | Op::Down | Op::Insert(_), _) => true,
                (Op::Replace(new), Data::Mv(old)) => {
                    new.values().all(|word| old.values().all(|kept| kept != word))
                }
                _ => false,
            };
            is_missed && protocol.joined(other, &delta) == *other
        };
        if let Some((other, _)) =
            others(nodes, actor).find(|(_, other)| other.data.as_ref().is_some_and(absorbs))
        {
            let (node, other) = (nodes.say(actor), nodes.say(other));
            self.lost.discard(format!(
                "{node} acknowledged an update that {other} mistakes for one from before {node} lost its disk"
            ));
        }
    }
}

fn contains(data: &Data, word: Word) -> bool {
    match data {
        Data::OrSet(set) => set.tagged().any(|(element, _)| *element == word),
        Data::GSet(set) => set.contains(&word),
        Data::TwoPhaseSet(set) => set.added.contains(&word) && !set.removed.contains(&word),
        _ => false,
    }
}

fn key_step<K>(
    index: usize,
    name: K,
    held: Option<&LwwRegister<Word>>,
    written: Option<&LwwRegister<Word>>,
) -> KeyStep<K, Word> {
    let versioned =
        |register: &LwwRegister<Word>| Some(Versioned { version: register.at, value: Some(register.value?) });
    KeyStep {
        index,
        name,
        held: held.and_then(versioned),
        written: written.and_then(versioned),
        is_monotonic: true,
    }
}
