//! The anomalies of primary-backup replication, and the history that detects them.

use super::message::MESSAGES;
use super::stale_reads::StaleReads;
use super::state::{Store, Update, View};
use super::{Node, PrimaryBackup};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Anomaly, AnomalyKind, DiskLoss, Nodes, Observation, kind_named};
use playground_engine::toolkit::client::Client;
use playground_engine::toolkit::log::Log;
use playground_engine::toolkit::registers::{CLIENTS_MAX, Call};
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::view::{ExampleDetails, ExampleSource, Status};

type All = Nodes<PrimaryBackup>;

/// Maximum number of executed writes that are remembered to recognise a retry.
const EXECUTED_MAX: usize = 16;

/// The kinds of message that carry updates.
const CARRIERS: [u8; 3] =
    [kind_named(MESSAGES, "update"), kind_named(MESSAGES, "copy"), kind_named(MESSAGES, "resync")];

pub(super) const ANOMALIES: &[Anomaly<PrimaryBackup>] = &[
    Anomaly {
        kind: AnomalyKind::LostWrite,
        note: "Under async, a failover loses the writes that the new primary had not received. Sync and semi-sync prevent that, \
               unless a disk loses data or a faulty variant is on.",
        detect: lost_write,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::StaleRead,
        note: "Under async, a read can reach a new primary that lacks a write, or an old primary that does not know of its \
               successor. Sync and semi-sync prevent both, unless a disk loses data or a faulty variant is on.",
        detect: |step| step.ghost.tracker.0.stale_read.clone(),
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::TwoLeaders,
        note: "An old primary does not know that it was replaced until another node tells it. Under sync and semi-sync, fencing keeps \
               it from acknowledging writes that its successor lacks; under async nothing does.",
        detect: two_primaries,
        ..Anomaly::DEFAULT
    },
    Anomaly {
        kind: AnomalyKind::DuplicateEffect,
        note: "A primary recognises a retry only if its own log has the request. One that lacks it executes it again: clients may \
               see both executions, but only one remains once the logs agree.",
        detect: |step| step.ghost.tracker.0.duplicate.clone(),
        ..Anomaly::DEFAULT
    },
];

fn lost_write(step: &Observation<'_, PrimaryBackup>) -> Option<String> {
    let tracker = &step.ghost.tracker.0;
    tracker.lost_write.clone().or_else(|| {
        let (count, first) = tracker.on_no_disk?;
        // An update in flight may still reach a disk.
        (!step.is_in_flight(&CARRIERS))
            .then(|| format!("no server has {} any more", describe(step.nodes, count, first)))
    })
}

/// Declares the nodes of a lost write, because its text does not name the server that acknowledged it.
pub(super) fn example(
    step: &Observation<'_, PrimaryBackup>,
    source: ExampleSource,
) -> Option<ExampleDetails> {
    let ExampleSource::Anomaly(index) = source else { return None };
    let mut nodes =
        step.ghost.tracker.0.lost_among.filter(|_| ANOMALIES[index].kind == AnomalyKind::LostWrite)?.to_vec();
    nodes.sort_unstable();
    nodes.dedup();
    let mut details = ExampleDetails::default();
    details.nodes = Some(nodes);
    Some(details)
}

fn two_primaries(step: &Observation<'_, PrimaryBackup>) -> Option<String> {
    let mut primaries = step.nodes.up().filter_map(|(id, node)| {
        let server = node.server().filter(|server| server.leads && step.status(id) != Status::Paused)?;
        Some((id, server.store.view.number))
    });
    let [first, second] =
        [primaries.next()?, primaries.next()?].map(|(id, view)| format!("{} (view {view})", step.say(id)));
    Some(format!("{first} and {second} both act as the primary"))
}

/// Names the first of `count` lost writes.
fn describe(nodes: &All, count: u64, first: Update) -> String {
    let write = format!("the acknowledged write “{}” of {}", first.call, nodes.say(first.client));
    if count > 1 { format!("{write} and {} more", count - 1) } else { write }
}

const fn is_write(update: &Update) -> bool {
    !matches!(update.call, Call::Get { .. })
}

/// Returns how many writes a log has after a number, and the first of them.
fn writes_after(log: &Log<Update>, number: u64) -> Option<(u64, Update)> {
    let mut writes = log.iter_from(number + 1).map(|(_, update)| *update).filter(is_write);
    let first = writes.next()?;
    Some((1 + writes.count() as u64, first))
}

/// The history that the detectors need.
#[derive(Debug, Clone, Default)]
pub(super) struct Tracker {
    /// The acknowledged updates that are not lost.
    acknowledged: Log<Update>,
    /// For each server, the number of the last log entry that it knew to be acknowledged after its last step.
    acknowledged_by: Vec<u64>,
    /// The view that the monitor last put in force, even if the monitor's disk has lost that view since.
    view: View,
    /// The view in force on the monitor's disk.
    recorded_view: View,
    /// Servers whose disks have lost data during `view`.
    damaged: ServerSet,
    /// The last writes that primaries executed, each with its primary.
    executed: Vec<(NodeId, Update)>,
    /// Clients whose disks have lost data, so that they may use a sequence number again.
    reuses_numbers: [bool; CLIENTS_MAX],
    reads: StaleReads,
    /// The number of acknowledged writes that a primary was found to lack.
    lost_count: u64,
    /// How many acknowledged writes no disk has at present, and the first of them.
    on_no_disk: Option<(u64, Update)>,
    /// Description of the write that was lost in the last step, if any.
    lost_write: Option<String>,
    /// The server that acknowledged that write, the primary that lacks it, and its client.
    lost_among: Option<[NodeId; 3]>,
    /// Description of the stale read that ended in the last step, if any.
    stale_read: Option<String>,
    /// Description of the write that was executed a second time in the last step, if any.
    duplicate: Option<String>,
}

impl Tracker {
    /// Returns how many acknowledged writes are lost.
    pub(super) fn lost_count(&self) -> u64 {
        self.lost_count + self.on_no_disk.map_or(0, |(count, _)| count)
    }

    /// Returns the acknowledged updates that the primary is not known to lack.
    pub(super) const fn acknowledged(&self) -> &Log<Update> {
        &self.acknowledged
    }

    /// Records the step that `actor` has just taken.
    pub(super) fn observe(&mut self, own: &PrimaryBackup, nodes: &All, actor: NodeId) {
        (self.lost_write, self.stale_read, self.duplicate) = (None, None, None);
        self.lost_among = None;
        let loss = nodes.disk_loss().map(|(_, loss)| loss);
        if actor == own.monitor() {
            self.observe_monitor(own.in_force(nodes), loss);
        } else if !own.servers().has(actor) {
            return self.observe_client(own, nodes, actor, loss);
        } else if loss == Some(DiskLoss::Unwritten) {
            self.acknowledged.truncate(own.acknowledged_on_disks(nodes, &self.acknowledged));
            let log = own.store(nodes, actor).map(|store| &store.log);
            let has =
                |update: &Update| log.is_some_and(|log| log.iter_from(1).any(|(_, logged)| logged == update));
            self.executed.retain(|(server, update)| *server != actor || has(update));
        } else if loss.is_some() {
            self.damaged.insert(actor);
        }
        self.check_primary(own, nodes);
        if own.servers().has(actor) {
            self.observe_acknowledgements(own, nodes, actor);
        }
        if loss.is_some() || self.on_no_disk.is_some() {
            let stores = own.servers().iter().filter_map(|id| own.store(nodes, id));
            let kept = stores.map(|store| store.log.common_prefix(&self.acknowledged)).max();
            self.on_no_disk = writes_after(&self.acknowledged, kept.unwrap_or(0));
        }
    }

    fn observe_monitor(&mut self, in_force: View, loss: Option<DiskLoss>) {
        let is_new = in_force != self.recorded_view && in_force.number > 0 && loss.is_none();
        if is_new || (loss == Some(DiskLoss::Unwritten) && self.view == self.recorded_view) {
            (self.view, self.damaged) = (in_force, ServerSet::default());
        }
        self.recorded_view = in_force;
    }

    /// Returns the primary's disk, which decides which updates survive. A disk that has lost data counts only while its server leads.
    fn primary<'a>(&self, own: &PrimaryBackup, nodes: &'a All) -> Option<&'a Store> {
        let View { number, primary, .. } = self.view;
        let leads = nodes
            .state(primary)
            .and_then(Node::server)
            .is_some_and(|server| server.leads || own.is_resuming(server));
        let decides = number > 0 && (leads || !self.damaged.has(primary));
        own.store(nodes, primary).filter(|store| decides && store.view.number >= number)
    }

    /// Finds acknowledged writes that the primary lacks.
    fn check_primary(&mut self, own: &PrimaryBackup, nodes: &All) {
        let Some(Store { log, view, .. }) = self.primary(own, nodes) else { return };
        if log.digest_at(self.acknowledged.last_index()) == Some(self.acknowledged.digest()) {
            return;
        }
        let kept = log.common_prefix(&self.acknowledged);
        if let Some((count, first)) = writes_after(&self.acknowledged, kept) {
            self.report_loss(nodes, *view, count, first);
        }
        self.acknowledged.truncate(kept);
    }

    fn report_loss(&mut self, nodes: &All, view: View, count: u64, first: Update) {
        let (primary, writes) = (nodes.say(view.primary), describe(nodes, count, first));
        self.lost_write = Some(format!("{primary}, the primary of view {}, lacks {writes}", view.number));
        let executed = self.executed.iter().find(|(_, update)| *update == first);
        self.lost_among = executed.map(|(server, _)| [*server, view.primary, first.client]);
        self.lost_count += count;
    }

    /// Records the updates that a primary has just acknowledged. The updates of a replaced primary may be lost at once.
    fn observe_acknowledgements(&mut self, own: &PrimaryBackup, nodes: &All, actor: NodeId) {
        self.acknowledged_by.resize(own.n, 0);
        let now = own.store(nodes, actor).map_or(0, |store| store.acknowledged);
        let before = std::mem::replace(&mut self.acknowledged_by[actor.index()], now);
        let Some(server) = nodes.state(actor).and_then(Node::server).filter(|server| server.leads) else {
            return;
        };
        let (log, primary) = (&server.store.log, self.primary(own, nodes));
        for (number, update) in log.iter_from(before + 1).take_while(|(number, _)| *number <= now) {
            let is_executed = is_write(update) && update.view == server.store.view.number;
            let is_first = is_executed && !self.is_retry(nodes, actor, *update);
            let successor = primary.filter(|primary| primary.log.digest_at(number) != log.digest_at(number));
            if let Some(successor) = successor.filter(|_| is_first) {
                self.report_loss(nodes, successor.view, 1, *update);
            }
        }
        let known = self.acknowledged.last_index();
        if now > known && log.digest_at(known) == Some(self.acknowledged.digest()) {
            let kept = primary.map_or(now, |primary| now.min(primary.log.common_prefix(log)));
            let new = log.iter_from(known + 1).take_while(|(number, _)| *number <= kept);
            new.for_each(|(_, update)| self.acknowledged.append(*update));
        }
    }

    /// Records that a primary executes a write. Returns whether the same request was executed before.
    fn is_retry(&mut self, nodes: &All, primary: NodeId, update: Update) -> bool {
        let request = |update: &Update| (update.client, update.sequence, update.call);
        let earlier = self.executed.iter().find(|(_, other)| request(other) == request(&update)).copied();
        if let Some((first, _)) = earlier {
            let [primary, client, first] = [primary, update.client, first].map(|id| nodes.say(id));
            let Update { sequence, call, .. } = update;
            self.duplicate = Some(format!(
                "{primary} executes request {sequence} of {client}, “{call}”, which {first} has executed before"
            ));
        }
        self.executed.push((primary, update));
        self.executed.drain(..self.executed.len().saturating_sub(EXECUTED_MAX));
        earlier.is_some()
    }

    fn observe_client(&mut self, own: &PrimaryBackup, nodes: &All, actor: NodeId, loss: Option<DiskLoss>) {
        let (at, client) = (own.client_position(actor), nodes.playing::<Client>(actor));
        if loss.is_some_and(|loss| loss != DiskLoss::Unwritten) {
            self.reuses_numbers[at] = true;
            self.executed.retain(|(_, update)| update.client != actor);
        }
        let Some(ended) = self.reads.observe(at, client.map(Client::seen)) else { return };
        if let Some((answer, missed)) = ended.stale {
            self.stale_read = Some(format!(
                "{} gets {answer} for “{}”, although “{missed}” was acknowledged before the read began",
                nodes.say(actor),
                ended.call.verb_phrase()
            ));
        }
        if !self.reuses_numbers[at] || matches!(ended.call, Call::Get { .. }) {
            return;
        }
        // A primary takes a reused sequence number for a retry, and repeats the answer to the earlier command.
        let is_other = |(_, update): (u64, &Update)| {
            (update.client, update.sequence) == (actor, ended.sequence) && update.call != ended.call
        };
        if self.acknowledged.iter_from(1).any(is_other) {
            self.lost_count += 1;
            self.lost_write = Some(format!(
                "“{}” of {} is acknowledged and never executed: an earlier request had its sequence number",
                ended.call,
                nodes.say(actor)
            ));
        }
    }
}
