//! The anomalies of quorum storage, and the history that detects them.

use super::message::MESSAGES;
use super::state::{Client, Held, Round, TOMBSTONE, Version, name};
use super::{Part, Quorum, Versions};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Anomaly, AnomalyKind, Nodes, Observation, kind_named};
use playground_engine::toolkit::registers::{CLIENTS_MAX, Call};

type All = Nodes<Quorum>;

/// The kinds of message that carry a value to a replica.
const CARRIERS: [u8; 3] =
    [kind_named(MESSAGES, "write"), kind_named(MESSAGES, "repair"), kind_named(MESSAGES, "hint")];

pub(super) const ANOMALIES: &[Anomaly<Quorum>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "Replicas keep the highest version, which need not be the last write: a clock that is behind, for example, gives a \
               later write a lower version. A write is also lost when every replica that had it loses it.",
        detect: lost_write,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::StaleRead,
        note: "A read is guaranteed to overlap a write only if R + W > N, no stand-in is counted and replicas keep what they stored. Even \
               then it returns the highest version, which a wrong clock can give to an earlier write.",
        detect: |step| step.ghost.tracker.0.stale_read.clone(),
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::ResurrectedKey,
        note: "Only its tombstone keeps a deleted value from returning. Once that is purged or lost, a late hint, a late message or a replica \
               that missed the delete brings the value back.",
        detect: |step| step.ghost.tracker.0.resurrection.clone(),
        ..Anomaly::DEFAULT
    },
];

fn lost_write(step: &Observation<'_, Quorum>) -> Option<String> {
    let tracker = &step.ghost.tracker.0;
    tracker.lost_write.clone().or_else(|| {
        let (value, _) = tracker.on_no_disk.as_ref()?;
        // A copy in flight may still reach a disk.
        (!step.is_in_flight(&CARRIERS))
            .then(|| format!("no replica has the acknowledged write of {value} any more"))
    })
}

/// Returns `the write of 20` or `the delete`.
fn operation_name(held: &Held) -> String {
    if held.is_deleted() { "the delete".into() } else { format!("the write of {}", held.value()) }
}

/// The history that the detectors need.
#[derive(Debug, Clone, Default)]
pub(super) struct Tracker {
    /// The operations that have ended so far.
    now: Past,
    /// For each client, the value of `now` when its latest operation began.
    began: [Past; CLIENTS_MAX],
    /// The highest acknowledged versions, and the tombstones that have replaced some of those versions.
    acknowledged: Held,
    /// An acknowledged write for which no disk currently has the same or a higher version.
    on_no_disk: Option<(u32, Version)>,
    /// The newest tombstones that each replica has stored, purged or not.
    tombstones: Vec<Held>,
    /// The client of the first operation that counted a stand-in towards its quorum.
    pub(super) sloppy: Option<NodeId>,
    /// The replica that purged a tombstone in the last step.
    pub(super) purged_by: Option<NodeId>,
    /// Whether a write has ever lost to an earlier one by its version.
    pub(super) has_misordered_versions: bool,
    /// Description of the write that was lost in the last step, if any.
    lost_write: Option<String>,
    /// Description of the stale read that ended in the last step, if any.
    stale_read: Option<String>,
    /// Description of the deleted value that came back in the last step, if any.
    resurrection: Option<String>,
}

/// The operations that had ended at some moment.
#[derive(Debug, Clone, Default)]
struct Past {
    /// The highest versions that these operations wrote or read.
    highest: Held,
    /// The write that ended last, and the highest versions when it began.
    last_write: Option<(Held, Held)>,
    /// The version of an acknowledged delete that no put overlaps or follows.
    deleted: Option<Version>,
}

impl Tracker {
    /// Forgets the anomalies of the step before.
    pub(super) fn begin_step(&mut self) {
        (self.lost_write, self.stale_read, self.resurrection, self.purged_by) = (None, None, None, None);
    }

    /// Records that a client begins an operation.
    pub(super) fn on_begin(&mut self, client: usize, call: Call) {
        if is_put(call) {
            self.now.deleted = None;
        }
        self.began[client].clone_from(&self.now);
    }

    /// Records that a write or a delete is acknowledged. The write is lost at once if an earlier write has a higher version.
    pub(super) fn on_written(
        &mut self,
        quorum: &Quorum,
        nodes: &All,
        (id, at): (NodeId, usize),
        held: &Held,
    ) {
        let earlier = &self.began[at].highest;
        let Some((value, version)) = held.0.first() else { return };
        let wins = |(other, own): &&(u32, Version)| other != value && own.covers(version) && earlier.has(own);
        if let Some((winner, _)) = quorum.stores(nodes).flat_map(|store| &store.0).find(wins) {
            self.has_misordered_versions = true;
            self.lost_write = Some(format!(
                "{} by {} is acknowledged, but {} was written earlier and wins by its version",
                operation_name(held),
                nodes.say(id),
                name(*winner)
            ));
        }
        if let Some(lost) = self.on_no_disk.take() {
            self.acknowledged.0.retain(|entry| *entry != lost);
        }
        // A purged tombstone no longer hides lower versions.
        self.acknowledged
            .0
            .retain(|(value, _)| *value != TOMBSTONE || quorum.stores(nodes).any(Held::has_tombstone));
        self.acknowledged.merge(held);
        self.now.last_write = Some((held.clone(), earlier.clone()));
        self.now.highest.merge(held);
        let is_putting = |client: &Client| client.round.as_ref().is_some_and(|round| is_put(round.wish.1));
        let overlaps = nodes.up().any(|(_, part)| matches!(part, Part::Client(client) if is_putting(client)));
        self.now.deleted = (held.is_deleted() && !overlaps).then(|| version.clone());
        self.check_disks(quorum, nodes);
    }

    /// Records the end of a read, and detects a stale read or a resurrected value. `missed` is the last write that
    /// was acknowledged before the read began and whose version the read does not cover.
    pub(super) fn on_read(
        &mut self,
        quorum: &Quorum,
        nodes: &All,
        (id, at): (NodeId, usize),
        done: &Round,
        missed: Option<&Held>,
    ) {
        let (began, read) = (&self.began[at], &done.held);
        let last = began.last_write.as_ref();
        // Versions may contradict the order in which writes happened. Siblings have no order.
        let has_last = quorum.versions != Versions::Vectors && last.is_some_and(|(write, _)| write == read);
        let is_earlier =
            |earlier: &Held| !read.0.is_empty() && read.0.iter().all(|entry| earlier.0.contains(entry));
        let overruled = last.filter(|(_, earlier)| is_earlier(earlier)).map(|(write, _)| write);
        let missed = missed.filter(|_| !has_last).or(overruled);
        if let Some(write) = missed.filter(|write| !read.values().contains(&write.value().into())) {
            self.stale_read = Some(format!(
                "{} reads {}, although {} was acknowledged before the read began",
                nodes.say(id),
                name(read.shown()),
                operation_name(write)
            ));
        }
        let has_forgotten = |version| done.answers.iter().any(|(from, _)| self.has_deleted(*from, version));
        let deleted =
            self.deleted_entry(read).filter(|(_, version)| began.deleted.is_some() && has_forgotten(version));
        if let Some((value, _)) = deleted {
            self.resurrection = Some(format!("{} reads {value}, which was deleted", nodes.say(id)));
        }
        self.now.highest.merge(read);
    }

    /// Records a step of a replica or a stand-in: notes its tombstones, and checks that acknowledged writes are still on some disk.
    pub(super) fn on_store(&mut self, quorum: &Quorum, nodes: &All, id: NodeId) {
        let held = quorum.store(nodes, id);
        let tombstones = held.tombstones();
        self.acknowledged.merge(&tombstones);
        self.tombstones.resize(quorum.n, Held::default());
        if let Some(own) = self.tombstones.get_mut(id.index()) {
            if nodes.disk_loss().is_some() {
                *own = Held::default();
            }
            own.merge(&tombstones);
        }
        self.check_disks(quorum, nodes);
    }

    /// Whether a replica has ever stored a tombstone that is newer than a version.
    fn has_deleted(&self, replica: NodeId, version: &Version) -> bool {
        self.tombstones.get(replica.index()).is_some_and(|tombstones| tombstones.has(version))
    }

    /// Returns a value that the last delete should have removed, in a copy without a tombstone.
    fn deleted_entry<'a>(&self, held: &'a Held) -> Option<&'a (u32, Version)> {
        let delete = self.now.deleted.as_ref().filter(|_| !held.has_tombstone())?;
        held.0.iter().find(|(_, version)| !version.covers(delete))
    }

    fn check_disks(&mut self, quorum: &Quorum, nodes: &All) {
        let is_gone = |(value, version): &&(u32, Version)| {
            *value != TOMBSTONE && !quorum.stores(nodes).any(|store| store.has(version))
        };
        self.on_no_disk = self.acknowledged.0.iter().find(is_gone).cloned();
    }

    /// Looks for a deleted value at a replica that has had the tombstone, or at any replica once no tombstone is left.
    pub(super) fn end_step(&mut self, quorum: &Quorum, nodes: &All) {
        let Some(delete) = self.now.deleted.as_ref().filter(|_| self.resurrection.is_none()) else { return };
        let is_forgotten = !quorum.stores(nodes).any(|store| store.has_tombstone() || store.has(delete));
        self.resurrection = quorum.homes(nodes).enumerate().find_map(|(at, held)| {
            let id = NodeId::at(at);
            let (value, _) = self
                .deleted_entry(held)
                .filter(|(_, version)| is_forgotten || self.has_deleted(id, version))?;
            Some(format!("x was deleted, but {} has {value} and no tombstone", nodes.say(id)))
        });
    }
}

const fn is_put(call: Call) -> bool {
    matches!(call, Call::Put { value, .. } if value != TOMBSTONE)
}
